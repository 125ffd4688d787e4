/** How the load generator uses a described system, with all placeholders filled in, except `${key}` and `${value}`. */
import type { Ask, ClientProgram, ClientRequests } from './description'
import { fill, filledHeaders, literally, type Scene } from './placeholders'

export type DescribedClient = ClientRequests | StartableProgram

/** A client program that was found on this computer. */
export interface StartableProgram extends Pick<ClientProgram, 'kind' | 'copies' | 'atOnce'> {
  program: string
  args: string[]
  env: Record<string, string>
  dir: string
}

/** They stay in the text, because each request has its own. */
const LATER = { key: '${key}', value: '${value}' }

export function requestsOf({ kind, write, read, elsewhere }: ClientRequests, scene: Scene): ClientRequests {
  const filled = (text: string): string => fill(text, scene, scene.places[0]!.id, LATER)
  const pattern = (text: string): string =>
    fill(text, scene, scene.places[0]!.id, LATER, (part) =>
      Object.values(LATER).includes(part) ? part : literally(part),
    )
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
