/**
 * Finds the data that a service sends without being asked, as on a subscription, a stream of events or a WebSocket.
 * The evidence is the order of the bytes, so it holds for any protocol.
 */
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'

export type Reading = Pick<LinkTraffic, 'link' | 'connections' | 'sentBytes' | 'receivedBytes' | 'unread'>
export type Call = Pick<LinkCall, 'link' | 'tookMs' | 'ending' | 'request' | 'protocol' | 'isLogin' | 'isPushed'>

/** The tap reads its counters every 200 ms, so an answer can go on in the next reading. */
const NEXT_READING_MS = 250
/** A single push may be the notice with which a server closes an idle connection. */
export const PUSHES_MIN = 2
/** With fewer pushes among the data, they may be answers to calls that overlap, and can stay away by chance. */
const PUSH_SHARE_MIN = 1 / 3

/** The pushes on one link. It takes the readings in their order, and each call after the readings of its time. */
export class Pushes {
  /** the readings that look like a push; ascending */
  private readonly timesMs: number[] = []
  /** all readings with data from the service */
  private readonly dataMs: number[] = []
  /** by the time of a push: when a call was answered to which it may belong */
  private readonly answeredMs = new Map<number, number>()
  private askedMs = -Infinity
  private isAnswerDue = false

  add({ connections, sentBytes, receivedBytes }: Reading, atMs: number): void {
    if (connections + sentBytes > 0) [this.askedMs, this.isAnswerDue] = [atMs, true]
    if (receivedBytes === 0) return
    if (!this.isAnswerDue && atMs - this.askedMs > NEXT_READING_MS) this.timesMs.push(atMs)
    this.dataMs.push(atMs)
    this.isAnswerDue = false
  }

  /** A download looks like pushes, and so do the answers to slow or blocking calls that overlap. */
  addCall({ tookMs, ending, isPushed }: Call, atMs: number): void {
    if (ending !== 'answered' || isPushed || tookMs <= NEXT_READING_MS) return
    const endMs = atMs + tookMs
    for (const ms of this.timesMs.slice(this.timesMs.findLastIndex((one) => one < atMs) + 1)) {
      if (ms > endMs + NEXT_READING_MS) break
      if (!this.answeredMs.has(ms)) this.answeredMs.set(ms, endMs)
    }
  }

  /**
   * Returns the pushes that no call explains.
   *
   * @param isCalm selects the times that count. A stream that a fault has ended is no answer to a call
   */
  unasked(isCalm: (ms: number) => boolean): number[] {
    const isAnswer = (ms: number): boolean => this.answeredMs.has(ms) && isCalm(this.answeredMs.get(ms)!)
    return this.timesMs.filter((ms) => isCalm(ms) && !isAnswer(ms))
  }

  /** Returns all that looks like a push, and the pushes before a fault, unless the link then mostly carried answers. */
  around(isBefore: (ms: number) => boolean): { allMs: number[]; beforeMs: number[] } {
    const pushes = this.unasked(isBefore)
    const isFeed = pushes.length >= PUSH_SHARE_MIN * this.dataMs.filter(isBefore).length
    return { allMs: this.timesMs, beforeMs: isFeed ? pushes : [] }
  }
}
