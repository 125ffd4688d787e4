/** Asks questions in rounds. A question that has got in the way of another one is asked again, alone if need be. */
import { traitsOf } from '@shared/protocols/protocols'
import type { Question, Target } from '@shared/run/records/round'
import { showsReaction } from '@shared/vocabulary/timeouts'
import type { HeldRequest } from '../../load/named/sender'
import { isKeptBusy } from '../analysis/idle'
import { isWhole, QUIET_MS } from '../analysis/reactions'
import { ancestorsOf, endOf, keyOf, LATE_WITHIN_MS, type Trace, type TracedCall } from '../analysis/traces'
import {
  AT_ONCE_MS,
  hasReachedDeadline,
  isLonger,
  isSpoiled,
  isUndated,
  mayBeDueToPool,
  readWait,
  TOLERANCE,
  wentOnAfterMs,
} from '../analysis/waits'
import type { Aftermath } from './aftermath'
import { type Bench, RECONNECTS_WITHIN_MS } from './bench'
import { BLOCKED_AFTER_MS, type Launched, Launcher, needsControl, type Pending } from './launcher'
import type { LiveRound } from './live-round'

/** A question that has hit nothing is asked this often in all. */
const MISSES_MAX = 2
/** So is one whose hit can't be dated. That is the computer's fault, and its round is short. */
const UNDATED_MAX = 4
/** A short wait for a connection may be off by this much. */
const BLUR_MS_MAX = 50
/** The calls of a connection that is closed end within this time. */
const TOGETHER_WITHIN_MS = 2
/** Of 8 s, this share still outlasts the common timeout of 5 s, which would otherwise look like none. */
const ALONE_SHARE = 0.75

export class Asking {
  /** whether connections have been left idle for long enough */
  private hasWatchedIdle = false
  /** whether a question has had a long round of its own */
  private hasWaitedAlone = false
  /** the keys of the calls that no request has made when they were to be hit */
  private readonly missed = new Set<string>()

  /** @param aftermath takes over the recovery after each round, and looks for damage that lasts */
  constructor(
    private readonly bench: Bench,
    private readonly aftermath?: Aftermath,
  ) {}

  /**
   * Resolves when each question has its answer or was dropped, and the system works again.
   * @param watchesIdle the first round that can also leaves the connections idle
   */
  async askAll(questions: readonly Pending[], watchesIdle = false): Promise<void> {
    const { bench } = this
    let open = [...questions]
    while (!bench.isOver) {
      open = open.filter((one) => this.isWorthAsking(one))
      const together = open.filter(({ isAlone }) => !isAlone)
      const isIdleDue = watchesIdle && !this.hasWatchedIdle && (together.length > 0 || open.length === 0)
      const chosen = together.length > 0 || isIdleDue ? together : open.slice(0, 1)
      if (chosen.length === 0 && !isIdleDue) return
      const again = await this.ask(bench.isBrief ? this.shortened(chosen) : chosen, isIdleDue)
      open = [...again, ...open.filter((one) => !chosen.includes(one))]
      if (bench.isBrief) open = withLastAlone(open.filter((one) => this.isWorthAsking(one)))
    }
  }

  /** Only one question gets a long round of its own, and further ones wait less long. None waits beyond the budget. */
  private shortened(chosen: readonly Pending[]): Pending[] {
    const { bench } = this
    const shortMs = ALONE_SHARE * bench.section.longestMs
    // A timeout that keeps the promise must not look like none.
    const isShort = chosen[0]?.isAlone && this.hasWaitedAlone && shortMs > (bench.section.promisedMs ?? 0)
    const mostMs = Math.min(bench.leftMs, isShort ? shortMs : Infinity)
    return chosen.map((one) => ({ ...one, patienceMs: Math.min(one.patienceMs, mostMs) }))
  }

  /** Lets a call be asked about again, because another way to it has been found. Returns whether it was missed. */
  forgetMiss(target: Target): boolean {
    return this.missed.delete(keyOf(target))
  }

  private isWorthAsking({ question: { target }, isAlone, isOptional }: Pending): boolean {
    return !(isAlone && isOptional) && !this.bench.broken.has(target.request!) && !this.missed.has(keyOf(target))
  }

  /** Makes one round, and returns the questions that have to be asked again. */
  private async ask(chosen: readonly Pending[], watchesIdle: boolean): Promise<Pending[]> {
    const { bench } = this
    const requests = await this.prepare(chosen, watchesIdle)
    using round = await bench.open('questions')
    bench.takeCrashed()
    if (chosen.some(({ question: { kind } }) => !showsReaction(kind) && kind !== 'leave')) await round.hideGiveUps(true)
    const launcher = new Launcher(bench, round, requests)
    for (const pending of chosen) await launcher.launch(pending)
    const { launched, deferred, missed } = launcher
    // A later round has to wait anyway.
    const isIdle = watchesIdle && round.exits.length === 0 && deferred.every(({ isAlone }) => isAlone)
    const areAllUsed = isIdle && (await launcher.useAllLinks())
    await this.untilOver(round, launcher, isIdle)
    this.hasWaitedAlone ||= chosen[0]?.isAlone === true && round.nowMs() > ALONE_SHARE * bench.section.longestMs
    this.hasWatchedIdle ||= (areAllUsed && round.exits.length === 0) || (watchesIdle && chosen.length === 0)
    await this.finish(round, chosen, launched)
    if (bench.halt.reason) return []
    // The recovery may have shown that a request fails without its fault too.
    const counted = launched.filter(({ index }) => !round.sendings[index]!.isWithdrawn)
    const lost = [...missed, ...launched.flatMap((one) => (counted.includes(one) ? [] : one.pending))]
    const again = [...lost.flatMap((one) => this.afterMiss(one)), ...undatedAlone(round, counted)]
    return [...deferred, ...again, ...unanswered(round, counted)]
  }

  /** Returns for each name the requests that the round may send. What they need is sent before anything is held. */
  private async prepare(chosen: readonly Pending[], watchesIdle: boolean): Promise<Map<string, HeldRequest[]>> {
    const { bench } = this
    const isWorking = (name: string): boolean =>
      bench.survey.requests.get(name)!.answer !== null && !bench.broken.has(name)
    const sent = chosen.flatMap((one) => (needsControl(one) ? [one, one] : one))
    const names = [
      ...sent.flatMap(({ question }) => question.target.request ?? []),
      ...(watchesIdle ? bench.section.requests.filter(isWorking) : []),
    ]
    // The requests that others need may fill a cache, and a restart may end their sessions. So both orders are tried.
    // A call that has not come may be behind a cache that has filled up meanwhile.
    const cached = chosen.filter(
      ({ question, misses }) => question.target.isCached || (bench.isBrief && misses && question.kind !== 'connect'),
    )
    const emptyCaches = (): Promise<void> => bench.restart(cached.map(({ question }) => question.target))
    const restartsFirst = cached.some(({ misses }) => misses)
    if (restartsFirst) await emptyCaches()
    const requests = new Map(names.map((name): [string, HeldRequest[]] => [name, []]))
    for (const name of names) {
      const request = await bench.prepare(name, 'uncached')
      if (request) requests.get(name)!.push(request)
    }
    if (!restartsFirst) await emptyCaches()
    return requests
  }

  /** A process that exits ends a round of several questions, because it may have closed the calls of all. */
  private async untilOver(round: LiveRound, launcher: Launcher, watchesIdle: boolean): Promise<void> {
    const { links, longestMs } = this.bench.section
    const idleUntilMs = round.nowMs() + 2 * longestMs
    const isWatched = (link: string): boolean => (links?.includes(link) ?? true) && !isKeptBusy(round, link)
    const isIdleOver = (): boolean => {
      const open = round.idle.filter(({ link, closedBy }) => closedBy === undefined && isWatched(link))
      const byLink = [...Map.groupBy(open, ({ link }) => link).values()]
      return round.nowMs() > idleUntilMs || byLink.every((own) => own.some(({ idleMs }) => idleMs >= longestMs))
    }
    await round.until(async () => {
      const areAllOver = await launcher.endFinished()
      const [exit] = round.exits
      if (exit && !launcher.launched[0]?.pending.isAlone)
        return round.silenceMs > AT_ONCE_MS || round.nowMs() > exit.atMs + LATE_WITHIN_MS
      return areAllOver && (!watchesIdle || isIdleOver())
    })
  }

  /** Ends all faults, brings the system back to work, and stores the round with what that has shown. */
  private async finish(round: LiveRound, chosen: readonly Pending[], launched: readonly Launched[]): Promise<void> {
    const { bench } = this
    const targets = chosen.map(({ question }) => question.target)
    await round.releaseAll()
    const isCalm = await this.untilCalm(round, chosen)
    bench.keep(round)
    if (!isCalm) await bench.restart(targets, true)
    const reconnecting = launched.find(({ pending }) => mayStayDisconnected(pending.question))
    const watchedMs = RECONNECTS_WITHIN_MS
    const { leftOut, hasRestarted } = await (this.aftermath?.recover(round, targets, reconnecting && watchedMs) ??
      bench.recover(targets, reconnecting && { patience: () => watchedMs }))
    // A call that a restart doesn't bring back either says nothing about the connection.
    const isBack = reconnecting && (!hasRestarted || (await bench.comesAgain(reconnecting.pending.question.target)))
    const crashed = bench.takeCrashed()
    if (chosen[0]?.isAlone) round.addLateExits(crashed)
    if (crashed.length === 0 && isCalm) {
      markBreakers(round, launched, leftOut)
      if (isBack && !(bench.isBrief ? bench.isOver : bench.halt.reason))
        round.sendings[reconnecting.index]!.reconnect = { isSeen: !hasRestarted, watchedMs }
    }
    bench.save()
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
    // Another request has left a connection that the call could use.
    const needsIdleLink = this.bench.isBrief && kind === 'connect'
    if (misses < MISSES_MAX) return [{ ...pending, misses, isAlone: pending.isAlone || needsIdleLink }]
    if (kind === 'reset') this.missed.add(keyOf(target))
    return []
  }
}

/** A question that has no other to share its round with would only risk a further one. */
function withLastAlone(open: readonly Pending[]): Pending[] {
  const [last, other] = open.filter(({ isAlone }) => !isAlone)
  return open.map((one) => (one === last && !other && !one.isOptional ? { ...one, isAlone: true } : one))
}

/** A client of a broker keeps one connection, and its library may leave it to the application to open another. */
function mayStayDisconnected({ kind, target }: Question): boolean {
  return kind === 'reset' && target.isMessage === true && !target.isCached && target.behind.length === 0
}

/** A store that is left out is more likely being connected to again. A call that looks like a poll may be overlooked. */
function markBreakers(round: LiveRound, launched: readonly Launched[], leftOut: ReadonlySet<string>): void {
  const isLeftOut = (target: Target): boolean =>
    traitsOf(target.protocol).callsApplication && !target.hasLookalikes && leftOut.has(keyOf(target))
  for (const { pending, index } of launched)
    if (pending.isAlone && isLeftOut(pending.question.target) && !round.sendings[index]!.lasts)
      round.sendings[index]!.opensBreaker = true
}

/** Returns the questions that had a round of their own, and get another because their hit can't be dated. */
function undatedAlone(round: LiveRound, launched: readonly Launched[]): Pending[] {
  return launched.flatMap(({ pending, index }) => {
    const undated = (pending.undated ?? 0) + 1
    return pending.isAlone && isUndated(round.traces[index]!) && undated < UNDATED_MAX ? { ...pending, undated } : []
  })
}

/** Returns the questions whose answers other requests may have changed. */
function unanswered(round: LiveRound, launched: readonly Launched[]): Pending[] {
  const traceOf = ({ index }: Launched): Trace => round.traces[index]!
  const overlapped = launched.filter(({ pending }) => !pending.isAlone)
  const spoiled = overlapped.filter((one) => traceOf(one).hits.length === 0 || isSpoiled(traceOf(one), round.exits))
  // Before an exit, the call that caused it has ended first, or the last question has only just been asked.
  const endMs = (one: Launched): number => (traceOf(one).hits[0] ? endOf(traceOf(one).hits.at(-1)!) : -Infinity)
  const [suspect] = spoiled.toReversed().toSorted((a, b) => endMs(a) - endMs(b) || 0)
  const unclear = overlapped.filter((one) => !spoiled.includes(one) && isUnclear(traceOf(one), one.pending, round))
  return [
    ...spoiled.map((one) => ({ ...one.pending, isAlone: one === suspect })),
    ...unclear.map(({ pending }) => ({ ...pending, isAlone: true })),
  ]
}

/**
 * Whether a held call may have ended only because it shares its connection: the lab has reset that, or the caller has
 * closed it for another call.
 */
function endsWithAnother(held: TracedCall, { traces }: LiveRound): boolean {
  if ([held, ...ancestorsOf(held)].some(({ stream, ending }) => stream !== undefined && ending === 'cut')) return true
  if (held.stream === undefined || held.ending !== 'given-up' || hasReachedDeadline(held)) return false
  const isCause = (other: TracedCall): boolean =>
    other !== held && other.connection === held.connection && Math.abs(endOf(other) - endOf(held)) <= TOGETHER_WITHIN_MS
  return traces.some(({ hits }) => hits.some(isCause))
}

function isUnclear(trace: Trace, { question: { kind, target }, afterwards }: Pending, round: LiveRound): boolean {
  if (endsWithAnother(trace.hits[0]!, round) || mayBeDueToPool(trace)) return true
  if (kind === 'silence') return target.request !== null && (!isWhole(trace) || wentOnAfterMs(trace) !== null)
  const { blurMs = 0, tookMs } = trace.hits[0]!
  // A busy computer looks up its sockets too slowly, the more so the more of them connect.
  if (blurMs > Math.max(TOLERANCE * tookMs, BLUR_MS_MAX) && trace.hits[0]!.ending !== 'open') return true
  if (!afterwards?.links.some((link) => round.isUnreachable(link))) return false
  // The caller may have given up without a sign, and then have hung on another link.
  return isLonger(readWait(trace)?.ms ?? Infinity, afterwards.timeoutMs)
}
