/** How the load generator uses a described system, with all placeholders filled in, except `${key}` and `${value}`. */
import type { Ask, ClientRequests } from '../description'
import type { NamedWorkload } from '../named/request'
import { fill, filledHeaders, literally, type PlaceholderContext } from '../texts/placeholders'
import type { StartableProgram } from './program'

export type { StartableProgram }

export type DescribedClient = NodeRequests | StartableProgram | NamedWorkload

/** The requests to each node. Those beside `byNode` are for a node that it doesn't name. */
export interface NodeRequests extends ClientRequests {
  byNode?: Record<string, ClientRequests>
}

/** They stay in the text, because each request has its own. */
const LATER = { key: '${key}', value: '${value}' }

/** Returns the requests with the placeholders of the node that is asked, as `system try` sends them. */
export function requestsOf(requests: ClientRequests, context: PlaceholderContext): NodeRequests {
  const byNode = context.places.map(({ id }) => [id, requestsTo(id, requests, context)] as const)
  return { ...byNode[0]![1], byNode: Object.fromEntries(byNode) }
}

function requestsTo(
  node: string,
  { kind, write, read, elsewhere }: ClientRequests,
  context: PlaceholderContext,
): ClientRequests {
  const filled = (text: string): string => fill(text, context, node, LATER)
  const pattern = (text: string): string =>
    fill(text, context, node, LATER, (part) => (Object.values(LATER).includes(part) ? part : literally(part)))
  const optional = (text: string | null): string | null => (text === null ? null : pattern(text))
  const askOf = (ask: Ask): Ask =>
    ask.kind === 'http'
      ? { ...ask, path: filled(ask.path), headers: filledHeaders(ask.headers, filled), body: filled(ask.body) }
      : { ...ask, send: filled(ask.send) }
  return {
    kind,
    write: { ask: askOf(write.ask), ok: pattern(write.ok) },
    read: read && { ask: askOf(read.ask), ok: pattern(read.ok), absent: optional(read.absent) },
    elsewhere: optional(elsewhere),
  }
}
