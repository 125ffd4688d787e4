/** The parameter `route`, which chooses HTTP calls by their method and path, such as `/charges` or `GET /orders/*`. An operation of GraphQL or JSON-RPC may follow. */
import { message } from '../languages/message'
import { splitOperations } from './call-name'
import { type Field, text } from '../yaml/field'
import { writtenText } from '../yaml/source'

const say = message.links.calls

const ROUTE = /^(?:([A-Z]+) +)?(\/[^\s?#]*)(?: +([\w.$:/*+-]+))?$/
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
 * Splits a valid route into its method (null = any), the segments of its path, encoded as in a request, and its
 * operations. A placeholder such as `:id` or `{id}` is null.
 */
export function parseRoute(written: string): {
  method: string | null
  segments: (string | null)[]
  operations: string[]
} {
  const [, method = null, path = '', operations] = ROUTE.exec(written)!
  const encoded = (segment: string): string => segment.replace(/[^\0-\x7f]+/g, encodeURI)
  const segments = path.split('/').map((segment) => (PLACEHOLDER.test(segment) ? null : encoded(segment)))
  return { method, segments, operations: operations?.split('+') ?? [] }
}

/**
 * Returns a test for the names of calls, such as `GET /orders/7`. In a route, `*` stands for any text, and `:id` or
 * `{id}` for one segment. A slash at the end makes no difference. A route without an operation fits all of them, and
 * one with an operation also fits a batch that has it.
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
  const { method, segments, operations } = parseRoute(written)
  const source = segments.map((segment) => (segment === null ? '([^/]+)' : patternOf(segment)))
  const wanted = operations.map((operation) => new RegExp(`^${patternOf(operation)}$`))
  const pattern = new RegExp(`^${method ?? '[^ ]+'} ${source.join('/').replace(/\/$/, '')}/?$`)
  return (name) => {
    const call = splitOperations(name)
    if (!wanted.every((one) => call.operations.some((operation) => one.test(operation)))) return null
    const found = pattern.exec(call.route)
    return found && names.map((parameter, index) => [parameter, found[index + 1]!])
  }
}

const patternOf = (written: string): string => written.replace(/[.+^${}()|[\]\\]/g, '\\$&').replace(/\*+/g, '.*')

/** Returns the names of the placeholders in a valid route: `id` for `/orders/:id`. */
export const parameterNamesOf = (written: string): string[] =>
  (ROUTE.exec(written)?.[2] ?? '')
    .split('/')
    .flatMap((segment) => (PLACEHOLDER.test(segment) ? segment.replace(/[:${}]/g, '') : []))
