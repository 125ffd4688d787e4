/**
 * Sends the requests of one round. As soon as one request's call is held, the next request is sent. A request without
 * a fault in between shows whether a held call is in the way of others.
 */
import { callerOf } from '@shared/call-by-call/settings'
import type { Question } from '@shared/run/records/round'
import { isLinkWait, showsReaction } from '@shared/vocabulary/timeouts'
import type { HeldRequest } from '../../load/named/sender'
import { isOver } from '../analysis/reactions'
import { refusedBefore } from '../analysis/targets'
import { endOf, keyOf, LATE_WITHIN_MS, type TracedCall } from '../analysis/traces'
import { AT_ONCE_MS } from '../analysis/waits'
import type { Bench } from './bench'
import type { LiveRound } from './live-round'

/** A request that gets nowhere for this long, beyond a multiple of its usual time, is blocked by a held call. */
export const BLOCKED_AFTER_MS = 2_000
const BRIEFLY_BLOCKED_AFTER_MS = 1_000
const BLOCKED_AFTER_TIMES = 5
/** After this many requests were blocked, the system's workers are used up, and the round takes no further ones. */
const BLOCKED_MAX = 2
/** how long a poll may take to come again */
const POLL_WITHIN_MS = 6_000
/** The tap takes a quicker close for a half-close. */
const LEAVE_AFTER_MS = 40
/** A fault that waits for a retry must have ended before the next request times out, and passes its link. */
const STAGGER_MS = 200
/** A pool may hand out a closed connection without a check if it was used lately: within 500 ms in HikariCP. */
const POOL_CHECKS_AFTER_MS = 500

/** A question that has no answer yet. */
export interface Pending {
  question: Question
  /** how long its call is held */
  patienceMs: number
  /** no other request may be under way */
  isAlone: boolean
  /** it is dropped if it would need a round of its own */
  isOptional?: boolean
  /** the first pause of its caller, for which a retry is awaited after the fault has ended */
  pauseMs?: number
  /** only for `connect` and `refused`: the longest time that can be its own, and the links that the request goes on to after a failure */
  afterwards?: { timeoutMs: number; links: readonly string[] }
  /** how often its call has not come */
  misses?: number
  /** how often its hit could not be dated */
  undated?: number
}

export interface Launched {
  pending: Pending
  /** of its sending */
  index: number
}

/** What happens after a silence counts only if no other held call is in its way. */
export const needsControl = ({ question: { kind, target }, isAlone }: Pending): boolean =>
  kind === 'silence' && !isAlone && target.request !== null

export class Launcher {
  readonly launched: Launched[] = []
  /** the questions that need another round */
  readonly deferred: Pending[] = []
  /** the questions whose call has not come */
  readonly missed: Pending[] = []
  private blockedCount = 0

  /** @param requests by name: those that are ready to be sent */
  constructor(
    private readonly bench: Bench,
    private readonly round: LiveRound,
    private readonly requests: ReadonlyMap<string, HeldRequest[]>,
  ) {}

  /** Resolves when the question is in one of the three lists. */
  async launch(pending: Pending): Promise<void> {
    const { bench, round } = this
    const { target } = pending.question
    const isCutOff = [target.link, ...target.before].some((link) => round.isUnreachable(link))
    const isFull = this.blockedCount >= BLOCKED_MAX || round.exits.length > 0
    if (isCutOff || isFull || this.needsBusyConnection(pending.question) || bench.halt.reason)
      return void this.deferred.push(pending)
    const request = target.request === null ? null : this.take(target.request)
    if (request === undefined) return void this.missed.push(pending)
    const others = this.launched.flatMap(({ index }) =>
      round.traces[index]!.hits.filter(({ ending }) => ending === 'open'),
    )
    const index = await this.send(pending, request)
    if (bench.halt.reason) return
    const { hits, root } = round.traces[index]!
    const isInTheWay = hits.length > 0 && needsControl(pending) && (await this.isInTheWay(index, others))
    if (round.exits.length > 0 || (hits.length > 0 && !isInTheWay)) {
      this.launched.push({ pending, index })
      return void (await this.endFinished())
    }
    await this.withdraw(index)
    // A consumer that takes one message at a time is blocked although the user has had the answer.
    const isBlocked =
      root?.ending === 'open' || others.some(({ link }) => target.isLate && callerOf(link) === callerOf(target.link))
    if (!isInTheWay && (others.length === 0 || !isBlocked)) return void this.missed.push(pending)
    const isAlone = others.length === 0 || round.sendings[index]!.blocksOthers === true
    if (!isAlone) this.blockedCount++
    this.deferred.push({ ...pending, isAlone })
  }

  /**
   * Sends each request once, so that each link has a connection that is idle from now on.
   * @returns false if a fault that waits for a retry has hit one of them, so that a link may have no such connection
   */
  async useAllLinks(): Promise<boolean> {
    const { round } = this
    round.idleFromMs = round.nowMs()
    let haveAllPassed = true
    for (const name of this.requests.keys()) {
      const request = this.take(name)
      if (!request) continue
      await this.endFinished()
      const index = round.send(request)
      await round.until(() => round.isAnswered(index), this.blockedAfterMs(name))
      haveAllPassed &&= !this.wasHit(index)
    }
    return haveAllPassed
  }

  /** Stops watching the questions that have shown all they can, and returns whether all have. */
  async endFinished(): Promise<boolean> {
    const { round } = this
    const isWatched = ({ index }: Launched): boolean =>
      round.sendings[index]!.endMs === undefined && round.traces[index]!.hits.length > 0
    const watched = this.launched.filter(isWatched)
    const over = watched.filter(({ pending, index }) => isOver(round.traces[index]!, pending.patienceMs))
    for (const { index } of over) {
      // The end of a call that still waits would set off calls, which would use idle connections.
      if (isOver(round.traces[index]!, Infinity)) await round.release(index)
      else round.stopWatching(index)
    }
    return over.length === watched.length
  }

  /**
   * Whether a question would break the connection of a call that waits for another one. To let a connection hang, the lab
   * closes only those that a new call could use.
   */
  private needsBusyConnection({ kind, target }: Question): boolean {
    const links = [...(isLinkWait(kind) ? [target.link] : []), ...refusedBefore(target)]
    const isInTheWay = ({ link, ending, stream, isPushed }: TracedCall): boolean =>
      links.includes(link) &&
      ending === 'open' &&
      !isPushed &&
      (kind !== 'connect' || link !== target.link || stream !== undefined)
    return this.launched.some(({ index }) => this.round.traces[index]!.calls.some(isInTheWay))
  }

  /** Whether a usual call of a request without a fault was only seen as the hit of another request's fault. */
  private wasHit(index: number): boolean {
    const { request, atMs } = this.round.sendings[index]!
    const usual = this.bench.survey.requests.get(request!)!.traces.flatMap(({ calls }) => calls.map(keyOf))
    const since = this.round.calls.filter((call) => call.atMs >= atMs && usual.includes(keyOf(call)))
    return [...Map.groupBy(since, keyOf).values()].some((same) => same.every(({ hitFor }) => hitFor !== undefined))
  }

  private take(name: string): HeldRequest | undefined {
    return this.requests.get(name)!.shift()
  }

  /** Sends the request of a question, and resolves with its index when its call is held, or won't come. */
  private async send({ question, isAlone, patienceMs }: Pending, request: HeldRequest | null): Promise<number> {
    const { bench, round } = this
    const { kind, target, isRetried } = question
    const hitsRetries = showsReaction(kind) && request !== null && !target.noWait && (isAlone || isRetried)
    if (kind === 'connect' && isAlone) await round.watch(POOL_CHECKS_AFTER_MS)
    const index = await round.ask(question, request, hitsRetries ? (isAlone ? 'always' : 'after-give-up') : undefined)
    Object.assign(round.sendings[index]!, { patienceMs }, isAlone && { isAlone }, bench.isBrief && { isBrief: true })
    const lateMs = target.isLate ? LATE_WITHIN_MS : AT_ONCE_MS
    const isDecided = (): boolean => {
      const { hits, root, untilMs } = round.traces[index]!
      return hits.length > 0 || (root !== null && untilMs - endOf(root) > lateMs) || round.exits.length > 0
    }
    const withinMs = request === null ? POLL_WITHIN_MS : this.blockedAfterMs(request.name) + lateMs
    // The way to a fallback leads through all attempts of the call before it.
    await round.until(isDecided, withinMs + target.behind.length * bench.section.longestMs)
    if (!isAlone) await round.disarmBefore(index)
    if (kind === 'dead' && round.traces[index]!.hits.length > 0) await round.makeDead(target.link)
    // No tap shows when the request gets to a link that refuses, and the next question may cut off its way there.
    if (kind === 'refused') await round.until(() => round.isAnswered(index), 2 * (target.atMs + AT_ONCE_MS))
    if (kind === 'leave') await round.watch(LEAVE_AFTER_MS).then(() => round.leave(index))
    if (hitsRetries && !isAlone) await round.watch(STAGGER_MS)
    return index
  }

  /**
   * Sends the same request without a fault, and returns whether the held call keeps it from passing.
   * @param others the calls that are held for other questions
   */
  private async isInTheWay(heldIndex: number, others: readonly TracedCall[]): Promise<boolean> {
    const { round } = this
    const sending = round.sendings[heldIndex]!
    const request = this.take(sending.request!)
    if (!request) return false
    const { link, connection } = round.traces[heldIndex]!.hits[0]!
    const sharesConnection = (): boolean =>
      round.calls.some(
        (call) => call.connection === connection && call.isWithheld && call.hitFor === undefined && call.atMs > sentMs,
      )
    const sentMs = round.nowMs()
    const index = round.send(request)
    await round.until(() => round.isAnswered(index) || sharesConnection(), this.blockedAfterMs(request.name))
    if (this.bench.halt.reason) return false
    const { root, untilMs } = round.traces[index]!
    const { hits } = round.traces[heldIndex]!
    const heldMs = Math.min(endOf(hits[0]!), untilMs) - sentMs
    const hasWaited = endOf(root!) >= endOf(hits[0]!) && heldMs > 2 * AT_ONCE_MS + this.usualMs(request.name)
    const isOnlyCause = others.every((other) => callerOf(other.link) !== callerOf(link))
    if (sharesConnection() || (hasWaited && isOnlyCause)) sending.blocksOthers = true
    return hits.at(-1)!.ending === 'open' && (sharesConnection() || round.sendings[index]!.answer?.outcome !== 'ok')
  }

  /** Ends a question early, and lets the requests finish that it has held up. */
  private async withdraw(index: number): Promise<void> {
    const { round } = this
    const wasHit = round.traces[index]!.hits.length > 0
    round.sendings[index]!.isWithdrawn = true
    await round.release(index)
    if (wasHit) await round.until(() => round.sendings.slice(index).every(({ answer }) => answer), BLOCKED_AFTER_MS)
    else round.leave(index)
  }

  private usualMs(request: string): number {
    return this.bench.survey.requests.get(request)!.answer?.tookMs ?? 0
  }

  private blockedAfterMs(request: string): number {
    const leastMs = this.bench.isBrief ? BRIEFLY_BLOCKED_AFTER_MS : BLOCKED_AFTER_MS
    return leastMs + BLOCKED_AFTER_TIMES * this.usualMs(request)
  }
}
