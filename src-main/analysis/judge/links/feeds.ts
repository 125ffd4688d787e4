/**
 * Finds the data that a service sends without being asked, as on a subscription, a stream of events or a WebSocket.
 * The evidence is the order of the bytes, so it holds for any protocol.
 */
import type { LinkTraffic } from '@shared/run/records/calls'

export type Reading = Pick<LinkTraffic, 'link' | 'connections' | 'sentBytes' | 'receivedBytes'>

/** The tap reads its counters every 200 ms, so an answer can go on in the next reading. */
const NEXT_READING_MS = 250
/** A single push may be the notice with which a server closes an idle connection. */
export const PUSHES_MIN = 2

/** Returns a function that takes the readings of one link in their order, and says whether each shows a push. */
export function pushTest(): (reading: Reading, atMs: number) => boolean {
  let [askedMs, isAnswerDue] = [-Infinity, false]
  return ({ connections, sentBytes, receivedBytes }, atMs) => {
    if (connections + sentBytes > 0) [askedMs, isAnswerDue] = [atMs, true]
    if (receivedBytes === 0) return false
    const isPush = !isAnswerDue && atMs - askedMs > NEXT_READING_MS
    isAnswerDue = false
    return isPush
  }
}
