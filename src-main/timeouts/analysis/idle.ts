/** Finds out who closes the idle connections of a link. */
import type { Round, RoundCall, RoundIdle } from '@shared/run/records/round'
import type { IdleConnections } from '@shared/timeouts/timeouts'
import { endOf } from './traces'
import { AT_ONCE_MS, isLonger } from './waits'

/** A connection that is closed sooner after its last call was not meant to be used again. */
const KEPT_FROM_MS = 400

/**
 * Returns null if nothing was seen. A server's close counts even if the caller closes other connections first, because
 * one race is enough.
 *
 * @param longestMs a later close is seen only by chance, so it doesn't count
 */
export function measureIdle(rounds: readonly Round[], link: string, longestMs: number): IdleConnections | null {
  // A process that exits closes its connections at any age.
  const calm = rounds.filter(({ exits }) => exits.length === 0)
  const seen = calm.flatMap((round) =>
    round.idle.filter((one) => one.link === link).map((one) => asIdle(one, round, longestMs)),
  )
  // A pool that is full closes its surplus early, so the longest time is the limit.
  const longestOf = (by: RoundIdle['closedBy']): number =>
    Math.max(0, ...seen.flatMap(({ closedBy, idleMs }) => (closedBy === by && idleMs >= KEPT_FROM_MS ? idleMs : [])))
  const [serverMs, callerMs, openMs] = [longestOf('server'), longestOf('caller'), longestOf(undefined)]
  if (serverMs > 0) {
    const isDiscarded = calm.some((round) => discards(round, link, serverMs))
    return { closed_by: 'server', after_ms: serverMs, ...(isDiscarded && { is_discarded: true }) }
  }
  if (callerMs > 0) return { closed_by: 'caller', after_ms: callerMs }
  if (isLonger(longestMs, openMs) && rounds.some((round) => isKeptBusy(round, link)))
    return { closed_by: 'never-idle', after_ms: null }
  if (openMs > 0) return { closed_by: 'neither', after_ms: openMs }
  const answered = rounds.flatMap(({ calls }) => calls.filter((call) => call.link === link && isDone(call)))
  const connections = new Set(answered.map(({ connection }) => connection))
  // One call that can't be read may consist of several exchanges.
  const isNeverReused = connections.size === answered.length || answered[0]!.call === null
  const isClosed = seen.some(({ closedBy }) => closedBy) || answered.some(({ call }) => call !== null)
  return connections.size > 1 && isNeverReused && isClosed ? { closed_by: 'not-kept', after_ms: null } : null
}

/** Housekeeping doesn't count, because a connection for one call may have to open and close a channel for it. */
const isDone = ({ ending, kind }: RoundCall): boolean =>
  (ending === 'answered' || ending === 'sent') && kind !== 'housekeeping'

/** A caller that closes a connection while it is busy with calls or faults has not done so because of its age alone. */
function asIdle(seen: RoundIdle, { calls, idleFromMs = Infinity }: Round, longestMs: number): RoundIdle {
  const { link, atMs, idleMs, closedBy } = seen
  const isNear = (ms: number): boolean => Math.abs(ms - atMs) <= AT_ONCE_MS
  const isSetOff =
    closedBy === 'caller' &&
    idleMs >= KEPT_FROM_MS &&
    (atMs < idleFromMs || calls.some((call) => call.link === link && [call.atMs, endOf(call)].some(isNear)))
  return isSetOff || idleMs > longestMs ? { link, atMs, idleMs: Math.min(idleMs, longestMs) } : seen
}

/** Whether calls that no fault has hit go on long after the last request of a round. */
export const isKeptBusy = ({ calls, sendings }: Pick<Round, 'calls' | 'sendings'>, link: string): boolean =>
  calls.filter((call) => call.link === link && call.isBackground && call.atMs > (sendings.at(-1)?.atMs ?? Infinity))
    .length > 1

/** Whether the caller has opened a new connection, although one that the server had not closed yet was left. */
function discards({ calls, idle, reused = [] }: Round, link: string, serverMs: number): boolean {
  const own = calls.filter((call) => call.link === link)
  const index = own.findIndex((call, at) => at > 0 && call.atMs - endOf(own[at - 1]!) > serverMs / 2)
  if (!reused.includes(link) || index < 0) return false
  const { atMs, connection } = own[index]!
  const wasClosed = idle.some(
    (one) => one.link === link && one.closedBy === 'server' && one.atMs >= one.idleMs && one.atMs < atMs + AT_ONCE_MS,
  )
  return !wasClosed && own.slice(0, index).every((earlier) => earlier.connection! < connection!)
}
