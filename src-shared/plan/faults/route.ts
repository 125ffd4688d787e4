/** The parameter `route`, which chooses HTTP calls by their method and path, such as `/charges` or `GET /orders/*`. */
import { message } from '../../languages/message'
import { type Field, text } from '../field'
import { writtenText } from '../source'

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

/**
 * Returns a test for the names of calls, such as `GET /orders/7`. In a route, `*` stands for any text, and `:id` or
 * `{id}` for one segment. A slash at the end makes no difference.
 *
 * @param written null = all calls
 */
export function routeMatcher(written: string | null): (name: string) => boolean {
  if (written === null) return () => true
  const [, method = '[^ ]+', whole = ''] = ROUTE.exec(written)!
  const segments = whole.replace(/\/$/, '').split('/')
  const source = segments.map((segment) =>
    PLACEHOLDER.test(segment)
      ? '[^/]+'
      : segment
          .replace(/[^\0-\x7f]+/g, encodeURI)
          .replace(/[.+^${}()|[\]\\]/g, '\\$&')
          .replace(/\*+/g, '.*'),
  )
  const pattern = new RegExp(`^${method} ${source.join('/')}/?$`)
  return (name) => pattern.test(name)
}
