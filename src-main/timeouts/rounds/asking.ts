/**
 * Asks questions in rounds. Long waits overlap: as soon as one request's call is held, the next request is sent. A
 * question that has got in the way of another one is asked again, alone if need be.
 */
import { callerOf } from '@shared/call-by-call/settings'
import { traitsOf } from '@shared/protocols/protocols'
import type { Question, Target } from '@shared/run/records/round'
import { isFailure } from '@shared/vocabulary/timeouts'
import type { HeldRequest } from '../../load/named/sender'
import { isKeptBusy } from '../analysis/idle'
import { isOver, isWhole, QUIET_MS } from '../analysis/reactions'
import { endOf, keyOf, LATE_WITHIN_MS, type Trace, type TracedCall } from '../analysis/traces'
import { AT_ONCE_MS, isLonger, isSpoiled, readWait, wentOnAfterMs } from '../analysis/waits'
import type { Bench } from './bench'
import type { LiveRound } from './live-round'

/** A request that gets nowhere for this long, beyond a multiple of its usual time, is blocked by a held call. */
const [BLOCKED_AFTER_MS, BLOCKED_AFTER_TIMES] = [2_000, 5]
/** After this many requests were blocked, the round takes no further ones. */
const BLOCKED_MAX = 2
/** A question that has hit nothing is asked this often in all. */
const MISSES_MAX = 2
/** how long a poll may take to come again */
const POLL_WITHIN_MS = 6_000
/** The tap takes a quicker close for a half-close. */
const LEAVE_AFTER_MS = 40
/** A fault that waits for a retry must have ended before the next request times out, and passes its link. */
const STAGGER_MS = 200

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
  /** only for `connect`: the wait for an answer, and the links that the request goes on to after a failure */
  afterwards?: { timeoutMs: number; links: readonly string[] }
  misses?: number
}

interface Asked {
  pending: Pending
  index: number
}

export class Asking {
  /** whether connections have been left idle for long enough */
  hasWatchedIdle = false
  /** the keys of the calls that no request has made when they were to be hit */
  readonly missed = new Set<string>()

  constructor(private readonly bench: Bench) {}

  /**
   * Resolves when each question has its answer or was dropped, and the system works again.
   * @param watchesIdle the first round that can also leaves the connections idle
   */
  async askAll(questions: readonly Pending[], watchesIdle = false): Promise<void> {
    const { bench } = this
    let open = [...questions]
    while (!bench.isOver) {
      open = open.filter(
        ({ question: { target } }) => !bench.broken.has(target.request!) && !this.missed.has(keyOf(target)),
      )
      const together = open.filter(({ isAlone }) => !isAlone)
      const isIdleDue = watchesIdle && !this.hasWatchedIdle && (together.length > 0 || open.length === 0)
      const chosen = together.length > 0 || isIdleDue ? together : open.slice(0, 1)
      if (chosen.length === 0 && !isIdleDue) return
      const again = await this.ask(chosen, isIdleDue)
      const isKept = ({ isAlone, isOptional }: Pending): boolean => !(isAlone && isOptional)
      open = [...again.filter(isKept), ...open.filter((one) => !chosen.includes(one))]
    }
  }

  /** Makes one round, and returns the questions that have to be asked again. */
  private async ask(chosen: readonly Pending[], watchesIdle: boolean): Promise<Pending[]> {
    const { bench } = this
    const targets = chosen.map(({ question }) => question.target)
    // The requests that others need may fill a cache, and a restart may end their sessions. So both orders are tried.
    const cached = chosen.filter(({ question }) => question.target.isCached)
    const emptyCaches = (): Promise<void> => bench.restart(cached.map(({ question }) => question.target))
    const restartsFirst = cached.some(({ misses }) => misses)
    if (restartsFirst) await emptyCaches()
    const requests = await this.prepare(chosen, watchesIdle)
    if (!restartsFirst) await emptyCaches()
    using round = await bench.open('questions')
    bench.takeCrashed()
    const isShielded = chosen.some(({ question: { kind } }) => !isFailure(kind) && kind !== 'leave')
    if (isShielded) await round.hideGiveUps(true)
    const { asked, again } = await this.launchAll(round, chosen, requests)
    const isIdle = watchesIdle && round.exits.length === 0
    if (isIdle) await this.useAllLinks(round, requests)
    await this.untilOver(round, asked, isIdle)
    this.hasWatchedIdle ||= isIdle && (round.exits.length === 0 || chosen.length === 0)
    await round.releaseAll()
    const isCalm = await this.untilCalm(round, chosen)
    bench.keep(round)
    if (!isCalm) await bench.restart(targets, true)
    const leftOut = await bench.recover(targets)
    // A process may exit a moment after its answer.
    const crashed = bench.takeCrashed()
    if (round.exits.length === 0 && !round.wasCutOff && chosen[0]?.isAlone)
      round.exits.push(...crashed.map((service) => ({ service, atMs: round.nowMs() })))
    if (crashed.length === 0 && isCalm) markBreakers(round, asked, leftOut)
    bench.save()
    return [...again, ...(bench.halt.reason ? [] : unanswered(round, asked))]
  }

  /** Returns for each name the requests that the round may send. What they need is sent before anything is held. */
  private async prepare(chosen: readonly Pending[], watchesIdle: boolean): Promise<Map<string, HeldRequest[]>> {
    const { bench } = this
    const working = bench.section.requests.filter(
      (name) => bench.survey.requests.get(name)!.answer && !bench.broken.has(name),
    )
    const names = [
      ...chosen
        .flatMap((one) => (needsControl(one) ? [one, one] : one))
        .flatMap((one) => one.question.target.request ?? []),
      ...(watchesIdle ? working : []),
    ]
    const requests = new Map(names.map((name): [string, HeldRequest[]] => [name, []]))
    for (const name of names) {
      const request = await bench.prepare(name)
      if (request) requests.get(name)!.push(request)
    }
    return requests
  }

  private async launchAll(round: LiveRound, chosen: readonly Pending[], requests: Map<string, HeldRequest[]>) {
    const [asked, again]: [Asked[], Pending[]] = [[], []]
    let blocked = 0
    for (const pending of chosen) {
      const { target } = pending.question
      const isCutOff = [target.link, ...target.before].some((link) => round.isUnreachable(link))
      if (blocked >= BLOCKED_MAX || round.exits.length > 0 || isCutOff || this.bench.halt.reason) {
        again.push(pending)
        continue
      }
      const request = target.request === null ? null : requests.get(target.request)!.shift()
      const held = asked.flatMap(({ index }) => round.traces[index]!.hits.filter(({ ending }) => ending === 'open'))
      const areOthersHeld = held.length > 0
      const index = request === undefined ? null : await this.launch(round, pending, request)
      const trace = index === null ? null : round.traces[index]
      if (index === null || !trace) {
        again.push(...this.afterMiss(pending))
        continue
      }
      const isHit = trace.hits.length > 0
      const control = isHit && needsControl(pending) ? requests.get(target.request!)!.shift() : undefined
      const isInTheWay = control !== undefined && !(await this.passes(round, control, index, held))
      if (round.exits.length > 0 || (isHit && !isInTheWay)) {
        asked.push({ pending, index })
        await this.releaseFinished(round, asked)
        continue
      }
      round.sendings[index]!.isWithdrawn = true
      await round.release(index)
      const isBlocked = isInTheWay || (areOthersHeld && trace.root?.ending === 'open')
      if (isBlocked) blocked++
      again.push(...(isBlocked ? [{ ...pending, isAlone: !areOthersHeld }] : this.afterMiss(pending)))
      if (isInTheWay)
        await round.until(() => round.sendings.slice(index).every(({ answer }) => answer), BLOCKED_AFTER_MS)
      else round.leave(index)
    }
    return { asked, again }
  }

  /** Sends the request of a question, and resolves with its index when its call is held, or won't come. */
  private async launch(round: LiveRound, { question, isAlone }: Pending, request: HeldRequest | null): Promise<number> {
    const { kind, target, isRetried } = question
    const isStory = isFailure(kind) && request !== null
    const index = await round.ask(
      question,
      request,
      !isStory ? undefined : isAlone ? 'always' : isRetried ? 'after-give-up' : undefined,
    )
    if (isAlone) round.sendings[index]!.isAlone = true
    const isDecided = (): boolean => {
      const { hits, root, untilMs } = round.traces[index]!
      const isLost = root !== null && untilMs - endOf(root) > (target.isLate ? LATE_WITHIN_MS : AT_ONCE_MS)
      return hits.length > 0 || isLost || round.exits.length > 0
    }
    const { longestMs } = this.bench.section
    const withinMs =
      request === null ? POLL_WITHIN_MS : this.blockedAfterMs(request.name) + (target.isLate ? LATE_WITHIN_MS : 0)
    // The way to a fallback leads through all attempts of the call before it.
    await round.until(isDecided, withinMs + target.behind.length * Math.min(longestMs, POLL_WITHIN_MS))
    if (!isAlone) await round.disarmBefore(index)
    if (kind === 'leave') await round.until(() => false, LEAVE_AFTER_MS).then(() => round.leave(index))
    if (isStory && isRetried && !isAlone) await round.until(() => false, STAGGER_MS)
    return index
  }

  /** Sends a request without a fault while a call is held. Returns false if that call is in its way, and still held. */
  private async passes(
    round: LiveRound,
    request: HeldRequest,
    heldIndex: number,
    others: readonly TracedCall[],
  ): Promise<boolean> {
    const index = round.send(request)
    await round.until(() => round.traces[index]!.root!.ending !== 'open', this.blockedAfterMs(request.name))
    if (!round.traces[index]) return true // the run was halted
    const { root, calls, sending, untilMs } = round.traces[index]
    const { hits } = round.traces[heldIndex]!
    const waitedMs = Math.min(endOf(root!), endOf(hits[0]!), untilMs) - sending.atMs
    const hasOutlasted = endOf(root!) >= endOf(hits[0]!) && waitedMs > 2 * AT_ONCE_MS + this.usualMs(request.name)
    const isBehind = calls.some(({ isWithheld, link }) => isWithheld && link === hits[0]!.link)
    if (isBehind || (hasOutlasted && !others.some(({ link }) => callerOf(link) === callerOf(hits[0]!.link))))
      round.sendings[heldIndex]!.blocksOthers = true
    return hits.at(-1)!.ending !== 'open' || (sending.answer?.outcome === 'ok' && !isBehind)
  }

  /** Sends each request once, so that each link has a connection that is idle from now on. */
  private async useAllLinks(round: LiveRound, requests: Map<string, HeldRequest[]>): Promise<void> {
    for (const [name, own] of requests) {
      if (own.length === 0) continue
      const index = round.send(own.at(-1)!)
      await round.until(() => round.sendings[index]!.answer !== undefined, this.blockedAfterMs(name))
    }
  }

  /** A process that exits ends the round, because it has closed all its calls. */
  private async untilOver(round: LiveRound, asked: readonly Asked[], watchesIdle: boolean): Promise<void> {
    const { section } = this.bench
    const idleUntilMs = round.nowMs() + 2 * section.longestMs
    const isWatched = (link: string): boolean => (section.links?.includes(link) ?? true) && !isKeptBusy(round, link)
    const isIdleOver = (): boolean => {
      const open = round.idle.filter(({ link, closedBy }) => closedBy === undefined && isWatched(link))
      const byLink = [...Map.groupBy(open, ({ link }) => link).values()]
      return round.nowMs() > idleUntilMs || byLink.every((own) => own.some(({ idleMs }) => idleMs >= section.longestMs))
    }
    await round.until(async () => {
      const areAllOver = await this.releaseFinished(round, asked)
      if (round.exits.length > 0)
        return round.silenceMs > AT_ONCE_MS || round.nowMs() > round.exits[0]!.atMs + LATE_WITHIN_MS
      return areAllOver && (!watchesIdle || isIdleOver())
    })
  }

  /** Ends the faults that have shown all they can, and returns whether all have. */
  private async releaseFinished(round: LiveRound, asked: readonly Asked[]): Promise<boolean> {
    const open = asked.filter(
      ({ index }) => round.sendings[index]!.endMs === undefined && round.traces[index]!.hits.length > 0,
    )
    const over = open.filter(({ pending, index }) => isOver(round.traces[index]!, pending.patienceMs))
    for (const { index } of over) {
      // The end of a call that still waits would set off calls, which would use idle connections.
      if (isOver(round.traces[index]!, Infinity)) await round.release(index)
      else round.stopWatching(index)
    }
    return over.length === open.length
  }

  /** Returns false if a request is still under way, so that it could disturb the next round. */
  private async untilCalm(round: LiveRound, chosen: readonly Pending[]): Promise<boolean> {
    const pauseMs = Math.max(0, ...chosen.map((one) => one.pauseMs ?? 0))
    const quietMs = round.wasCutOff ? QUIET_MS + 1.5 * pauseMs : 0
    const releasedMs = round.nowMs()
    const isAnswered = (): boolean =>
      round.sendings.every(({ request, answer, leftMs }) => request === null || answer || leftMs !== undefined)
    const isQuiet = (): boolean => Math.min(round.silenceMs, round.nowMs() - releasedMs) >= quietMs
    await round.until(() => isAnswered() && isQuiet(), BLOCKED_AFTER_MS + 2 * quietMs)
    return isAnswered()
  }

  private afterMiss(pending: Pending): Pending[] {
    const { kind, target } = pending.question
    const misses = (pending.misses ?? 0) + 1
    if (misses < MISSES_MAX) return [{ ...pending, misses }]
    if (kind === 'reset') this.missed.add(keyOf(target))
    return []
  }

  private usualMs(request: string): number {
    return this.bench.survey.requests.get(request)!.answer?.tookMs ?? 0
  }

  private blockedAfterMs(request: string): number {
    return BLOCKED_AFTER_MS + BLOCKED_AFTER_TIMES * this.usualMs(request)
  }
}

/** What happens after a silence counts only if no other held call is in its way. */
const needsControl = ({ question: { kind, target }, isAlone }: Pending): boolean =>
  kind === 'silence' && !isAlone && target.request !== null

/** A store that is left out is more likely being connected to again. */
function markBreakers(round: LiveRound, asked: readonly Asked[], leftOut: ReadonlySet<string>): void {
  const isLeftOut = (target: Target): boolean =>
    traitsOf(target.protocol).callsApplication && leftOut.has(keyOf(target))
  for (const { pending, index } of asked)
    if (pending.isAlone && isLeftOut(pending.question.target)) round.sendings[index]!.opensBreaker = true
}

/** Returns the questions whose answers other requests may have changed. */
function unanswered(round: LiveRound, asked: readonly Asked[]): Pending[] {
  const traceOf = ({ index }: Asked): Trace => round.traces[index]!
  const overlapped = asked.filter(({ pending }) => !pending.isAlone)
  const spoiled = overlapped.filter((one) => traceOf(one).hits.length === 0 || isSpoiled(traceOf(one), round.exits))
  // Before an exit, the call that caused it has ended first, or the last question has only just been asked.
  const endMs = (one: Asked): number => (traceOf(one).hits[0] ? endOf(traceOf(one).hits.at(-1)!) : -Infinity)
  const [suspect] = spoiled.toReversed().toSorted((a, b) => endMs(a) - endMs(b) || 0)
  const unclear = overlapped.filter((one) => !spoiled.includes(one) && isUnclear(traceOf(one), one.pending, round))
  return [
    ...spoiled.map((one) => ({ ...one.pending, isAlone: one === suspect })),
    ...unclear.map(({ pending }) => ({ ...pending, isAlone: true })),
  ]
}

function isUnclear(trace: Trace, { question: { kind, target }, afterwards }: Pending, round: LiveRound): boolean {
  if (kind === 'silence') return target.request !== null && (!isWhole(trace) || wentOnAfterMs(trace) !== null)
  if (!afterwards?.links.some((link) => round.isUnreachable(link))) return false
  // The caller may have given up without a sign, and then have hung on another link.
  return isLonger(readWait(trace)?.ms ?? Infinity, afterwards.timeoutMs)
}
