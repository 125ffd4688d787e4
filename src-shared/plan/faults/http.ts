/** Faults of single HTTP calls between services. Toxiproxy knows only bytes, so the tap in front of it makes them. */
import { message } from '../../languages/message'
import { duration, type Field, integer, optional, percentage, text } from '../field'
import type { Call } from '../schedule'
import { writtenText } from '../source'
import { faultsWith } from './fault'
import { peerProxy } from './proxy-calls'

const say = message.links.httpError

/** The body of a `TAP` call. */
export type TapBody = { id: string } & ({ error: HttpError | null } | { silence: boolean })

export interface HttpError {
  status: number
  /** probability for each call, 0…1 */
  share: number
  /** null = all calls */
  route: string | null
  retryAfterS: number | null
  seed: number
}

const ROUTE = /^(?:([A-Z]+) +)?(\/[^\s?#]*)$/
const PLACEHOLDER = /^(?::\w+|\$?\{[\w.]+\})$/

const routeText = text({ help: say.route, maxLength: 200 })
const route: Field<string> = {
  ...routeText,
  read(node) {
    const reading = routeText.read(node)
    if (!reading.ok || ROUTE.test(reading.value)) return reading
    const [, method, path = ''] = /^(?:([a-z]+) +)?(?:https?:\/\/[^/]*)?\/?([^\s?#]*)/i.exec(reading.value.trim())!
    const meant = `${method === undefined ? '' : `${method.toUpperCase()} `}/${path}`
    return { ok: false, message: say.notRoute(writtenText(node)!), suggestion: meant }
  },
}

export const httpFaults = {
  'http-error': faultsWith({ family: 'network', targets: 'nodes or links', touches: () => 'links' })({
    help: say.help,
    everyday: say.everyday,
    caution: say.caution,
    needs: ['http-links'],
    cause: 'error-answers',
    alsoCalled: ['http-chaos', 'http-status', 'status-code', 'error-response', '5xx', '503', '500', '429'],
    parameters: {
      status: integer({ help: say.status, initial: 503, min: 400, max: 599 }),
      share: percentage({ help: say.share, initial: 1, min: 0.001, max: 1 }),
      route: optional(route),
      retryAfter: optional(duration({ help: say.retryAfter, min: 0, max: 86_400_000, usual: 's' })),
    },
    conflict: ({ retryAfter }) =>
      retryAfter === null || retryAfter % 1_000 === 0
        ? null
        : { parameter: 'retryAfter', message: say.wholeSeconds, suggestion: `${Math.ceil(retryAfter / 1_000)}s` },
    calls({ id, drawn: { nodes, links }, seed, values: { retryAfter, ...values } }) {
      const error: HttpError = { ...values, retryAfterS: retryAfter === null ? null : retryAfter / 1_000, seed }
      // A service as the target answers with errors. Its own calls to others are not affected.
      const proxies = links.filter(({ to }) => nodes.length === 0 || nodes.includes(to)).map(peerProxy)
      const set = (path: string, to: HttpError | null): Call => ({ method: 'TAP', path, body: { id, error: to } })
      return {
        calls: proxies.map((proxy) => set(proxy, error)),
        undo: proxies.toReversed().map((proxy) => set(proxy, null)),
      }
    },
  }),
}

/**
 * Returns a test for the calls of a route, such as `/charges` or `GET /orders/*`. A `*` stands for any text, and `:id`
 * or `{id}` for one segment. A slash at the end makes no difference.
 */
export function routeMatcher(written: string | null): (method: string, path: string) => boolean {
  if (written === null) return () => true
  const [, only, whole = ''] = ROUTE.exec(written)!
  const segments = whole.replace(/\/$/, '').split('/')
  const source = segments.map((segment) =>
    PLACEHOLDER.test(segment)
      ? '[^/]+'
      : segment
          .replace(/[^\0-\x7f]+/g, encodeURI)
          .replace(/[.+^${}()|[\]\\]/g, '\\$&')
          .replace(/\*+/g, '.*'),
  )
  const pattern = new RegExp(`^${source.join('/')}/?$`)
  return (method, path) => (only === undefined || only === method) && pattern.test(path)
}
