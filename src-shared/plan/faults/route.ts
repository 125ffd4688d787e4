/** The parameter `route`, which chooses HTTP calls by their method and path, such as `/charges` or `GET /orders/*`. */
import { message } from '../../languages/message'
import { type Field, text } from '../reading/field'
import { writtenText } from '../reading/source'

const say = message.links.calls

const ROUTE = /^(?:([A-Z]+) +)?(\/[^\s?#]*)$/
const PLACEHOLDER = /^(?::\w+|\$?\{[\w.]+\})$/

const routeText = text({ help: say.route, maxLength: 200 })

export const routeParameter: Field<string> = {
  ...routeText,
  read(node) {
    const reading = routeText.read(node)
    if (!reading.ok || ROUTE.test(reading.value)) return reading
    const [, method, path = ''] = /^(?:([a-z]+) +)?(?:https?:\/\/[^/]*)?\/?([^\s?#]*)/i.exec(reading.value.trim())!
    const meant = `${method === undefined ? '' : `${method.toUpperCase()} `}/${path}`
    return { ok: false, message: say.notRoute(writtenText(node)!), suggestion: meant }
  },
}

/** Whether a text is a route, unlike a statement such as `GET order:*`. */
export const isRoute = (written: string): boolean => ROUTE.test(written)

/**
 * Splits a valid route into its method (null = any) and the segments of its path, encoded as in a request. A
 * placeholder such as `:id` or `{id}` is null.
 */
export function parseRoute(written: string): { method: string | null; segments: (string | null)[] } {
  const [, method = null, path = ''] = ROUTE.exec(written)!
  const encoded = (segment: string): string => segment.replace(/[^\0-\x7f]+/g, encodeURI)
  return { method, segments: path.split('/').map((segment) => (PLACEHOLDER.test(segment) ? null : encoded(segment))) }
}

/**
 * Returns a test for the names of calls, such as `GET /orders/7`. In a route, `*` stands for any text, and `:id` or
 * `{id}` for one segment. A slash at the end makes no difference.
 *
 * @param written null = all calls
 */
export function routeMatcher(written: string | null): (name: string) => boolean {
  if (written === null) return () => true
  const read = routeReader(written)
  return (name) => read(name) !== null
}

/** The same, but a call that matches gives the name and the segment of each placeholder, and any other null. */
export function routeReader(written: string): (name: string) => [string, string][] | null {
  const names = parameterNamesOf(written)
  const { method, segments } = parseRoute(written)
  const source = segments.map(
    (segment) => segment?.replace(/[.+^${}()|[\]\\]/g, '\\$&').replace(/\*+/g, '.*') ?? '([^/]+)',
  )
  const pattern = new RegExp(`^${method ?? '[^ ]+'} ${source.join('/').replace(/\/$/, '')}/?$`)
  return (name) => {
    const found = pattern.exec(name)
    return found && names.map((parameter, index) => [parameter, found[index + 1]!])
  }
}

/** Returns the names of the placeholders in a valid route: `id` for `/orders/:id`. */
export const parameterNamesOf = (written: string): string[] =>
  written.split('/').flatMap((segment) => (PLACEHOLDER.test(segment) ? segment.replace(/[:${}]/g, '') : []))
