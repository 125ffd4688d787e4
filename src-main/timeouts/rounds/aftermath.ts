/**
 * Brings the system back to work after a round, and finds the damage that lasts until a restart. A request that keeps
 * failing at once may only have met an open circuit breaker. But a breaker doesn't cause errors of the called service, nor
 * a wait, and it doesn't open for a single failure after many successes.
 */
import type { Sending, Target } from '@shared/run/records/round'
import type { LastingDamage } from '@shared/timeouts/timeouts'
import type { HeldRequest } from '../../load/named/sender'
import { userOutcome } from '../analysis/reactions'
import { causeOfRepeat, failAlike, hasFailed } from '../analysis/repeats'
import { keyOf, type Trace, type TracedCall } from '../analysis/traces'
import { AT_ONCE_MS } from '../analysis/waits'
import { type Bench, BY_ITSELF_MS, RECONNECTS_WITHIN_MS, type Recovery, type Watch } from './bench'
import type { LiveRound } from './live-round'

/** A system gets at least this long to recover by itself, however quick a restart is. */
const BY_ITSELF_MS_MIN = 1_000
/** the same, if the damage is known to last */
const KNOWN_MS = 300
/** so many requests succeed before the single failure */
const SUCCESSES = 10
/** With fewer long waits left in the budget, the other links need them more. */
const WAITS_LEFT_MIN = 3

/**
 * How a request without a fault fails.
 * - `call-fails`: the called service answers with an error, as in an aborted transaction.
 * - `waits`: it takes long, as when no permit or connection is left.
 * - `at-once`: any other way, as behind a breaker.
 */
type Symptom = 'call-fails' | 'waits' | 'at-once'

export class Aftermath {
  /** by link and symptom: whether it has lasted when it was watched for long */
  private readonly examined = new Map<string, boolean>()

  /** the links whose failure a caller keeps in a store, for however long */
  private readonly stored = new Set<string>()

  constructor(private readonly bench: Bench) {}

  /**
   * Recovers as `Bench.recover` does, and marks the sendings whose damage has lasted, or whose failure had another cause.
   * @param reconnectMs the time for which a caller is to be watched in any case
   */
  async recover(round: LiveRound, targets: readonly Target[], reconnectMs?: number): Promise<Recovery> {
    const { bench } = this
    const asked = round.sendings.filter(({ question }) => question)
    const link = this.linkToExamine(round, asked)
    const shortMs = Math.min(Math.max(bench.restartMs(targets), BY_ITSELF_MS_MIN), BY_ITSELF_MS)
    const patience = (last: Trace): number => {
      if (this.isKnown(last, targets)) return KNOWN_MS
      const symptom = link && this.symptomOf(last, link)
      if (!symptom || symptom === 'at-once' || this.examined.has(`${link} ${symptom}`)) return reconnectMs ?? shortMs
      return symptom === 'waits' ? this.longWatchMs(targets) : (reconnectMs ?? BY_ITSELF_MS)
    }
    // If the failure of a call fails its request, a good answer without that call comes from a cache.
    const isAnswerEnough =
      !targets.some(({ isLate }) => isLate) && asked.every(({ answer }) => answer?.outcome !== 'ok')
    const isNew = link && !targets.some((target) => this.isStored(target))
    const again = isNew && isAnswerEnough ? this.repeatable(round.requests.at(-1)) : undefined
    const endedMs = performance.now()
    const recovery = await bench.recover(targets, { patience, isAnswerEnough, again })
    const remembering = await this.repeatFailedReads(round)
    const repeat = again && recovery.hasRestarted ? remembering.get(again) : undefined
    if (repeat && this.isFromStore(round, repeat, recovery)) {
      await this.watchStored(asked.at(-1)!, again!, endedMs)
      return recovery
    }
    const [name, watch] = [...recovery.cured][0] ?? []
    const sending = asked.findLast(({ request }) => request === name)
    if (!link || !watch || !sending || bench.nodes.hasCrashed) return recovery
    const symptom = this.symptomOf(watch.last, link)
    if (this.examined.has(`${link} ${symptom}`) || this.isKnown(watch.last, targets)) return recovery
    const lasting = symptom === 'at-once' && reconnectMs === undefined ? await this.afterOneFailure(sending) : watch
    if (!lasting) return recovery
    this.examined.set(`${link} ${symptom}`, !lasting.works)
    // The end of the budget may have cut the watch short.
    if (!lasting.works && !bench.isOver) sending.lasts = this.damageIn(lasting, link)
    return recovery
  }

  /** Whether each failure of a call spoils the values of its request, and a restart doesn't help. */
  isStored({ link, outer }: Target): boolean {
    return [link, ...outer.map((one) => one.link)].some((one) => this.stored.has(one))
  }

  /**
   * Sends each read that has failed once more, with the same values. One that fails without its fault too is withdrawn.
   * @returns the repeats of those whose failure is remembered
   */
  private async repeatFailedReads(round: LiveRound): Promise<Map<HeldRequest, Trace>> {
    const { bench } = this
    const remembering = new Map<HeldRequest, Trace>()
    for (const [at, again] of round.requests.entries()) {
      if (bench.isOver || bench.nodes.hasCrashed || round.exits.length > 0) break
      const sending = round.sendings[at]!
      if (!again || !sending.question || !bench.readValues.hasFailed(again)) continue
      if (bench.broken.has(again.name) && !round.isAnswered(at)) continue // it would only hang again
      const { last } = await bench.untilWorking(again.name, { again })
      const cause = round.isAnswered(at) ? causeOfRepeat(sending, round.calls, last) : null
      if (cause === 'remembered') remembering.set(again, last)
      if (cause === 'unrelated' && !bench.broken.has(again.name)) sending.isWithdrawn = true
    }
    return remembering
  }

  /**
   * Whether a read that still fails after a restart does so because of a store. The restart may also have ended its
   * session, which changes the answer. A breaker may keep its state in a store too, but then no other values work, and
   * nothing is written in place of the usual entry.
   */
  private isFromStore(round: LiveRound, { sending: { request, answer } }: Trace, { cured }: Recovery): boolean {
    const before = cured.get(request!)?.last.sending
    if (before) return failAlike(answer, before.answer)
    const { sending, calls, hits } = round.traces.at(-1)!
    const { keys } = this.bench.survey.requests.get(request!)!
    const isFilling = (call: TracedCall): boolean =>
      call.kind === 'write' && !call.isBackground && call.atMs > (hits[0]?.atMs ?? Infinity) && keys.has(keyOf(call))
    return failAlike(answer, sending.answer) && calls.some(isFilling)
  }

  /** A cache may keep errors for a moment on purpose. @param endedMs when the fault has ended */
  private async watchStored(sending: Sending, again: HeldRequest, endedMs: number): Promise<void> {
    const { bench } = this
    const { target } = sending.question!
    this.stored.add(target.link)
    if (!this.canWatchLong) return
    const leftMs = endedMs + this.longWatchMs([target]) - performance.now()
    const watch = await bench.untilWorking(again.name, { again, patience: () => leftMs })
    if (watch.works || bench.isOver) return
    const damage = this.damageIn({ ...watch, watchedMs: performance.now() - endedMs }, target.link)
    sending.lasts = { ...damage, calls_again: false, outlasts_restart: true }
  }

  private get canWatchLong(): boolean {
    const { section, leftMs } = this.bench
    return section.links !== null || leftMs >= WAITS_LEFT_MIN * section.longestMs
  }

  /** Returns the time after which damage counts as lasting. A client of a broker gets the time to connect again. */
  private longWatchMs(targets: readonly Target[]): number {
    return Math.max(this.bench.section.longestMs, targets.some(({ isMessage }) => isMessage) ? RECONNECTS_WITHIN_MS : 0)
  }

  /** Whether a request fails in a way that has lasted before, after a failure of one of these calls or on the way to it. */
  private isKnown(last: Trace, targets: readonly Target[]): boolean {
    const failed = targets.flatMap((target) => [target, ...target.behind])
    return failed.some(({ link }) => this.examined.get(`${link} ${this.symptomOf(last, link)}`))
  }

  /** Returns the link that has failed in a round; null = the round can't show which failure has done harm. */
  private linkToExamine(round: LiveRound, asked: readonly Sending[]): string | null {
    const { question, isAlone } = asked.at(-1) ?? {}
    if (!question || !(isAlone || question.isOfLink) || round.exits.length > 0) return null
    // A caller that is asked to pause may refuse its own requests meanwhile.
    return ['reset', 'error', 'cut', 'garbled'].includes(question.kind) ? question.target.link : null
  }

  /** Returns a request that may be sent again with the same values. A cache may keep its error for these only. */
  private repeatable(request: HeldRequest | null | undefined): HeldRequest | undefined {
    return request && this.bench.isRead(request.name) ? request : undefined
  }

  /** Returns null for a good answer. */
  private symptomOf(last: Trace, link: string): Symptom | null {
    const { answer, request } = last.sending
    if (answer?.outcome === 'ok') return null
    if (failedCall(last, link)) return 'call-fails'
    const usualMs = this.bench.survey.requests.get(request!)?.answer?.tookMs ?? 0
    return !answer || answer.tookMs > 5 * usualMs + 2 * AT_ONCE_MS ? 'waits' : 'at-once'
  }

  /**
   * Lets a single call fail in callers that have only just been restarted, and watches its request for long.
   * @returns null if that has done no harm, or has shown nothing
   */
  private async afterOneFailure({ request: name, question }: Sending): Promise<Watch | null> {
    const { bench } = this
    const { target } = question!
    // Behind a cache, too few calls succeed before the failure.
    if (target.isCached || !this.canWatchLong) return null
    for (let left = SUCCESSES; left > 0; left--)
      if (bench.isOver || !(await bench.untilWorking(name!)).works) return null
    const request = await bench.prepare(name!, 'uncached')
    if (!request) return null
    {
      using round = await bench.open('aside')
      await round.ask(question!, request, undefined)
      await round.until(() => round.isAnswered(0), bench.shortWaitMs)
      await round.releaseAll()
      bench.keep(round)
    }
    const watch = await bench.untilWorking(name!, {
      patience: () => this.longWatchMs([target]),
      again: this.repeatable(request),
    })
    if (watch.works) return watch.watchedMs > BY_ITSELF_MS_MIN ? watch : null
    await bench.restart([target], true)
    await bench.recover([target], { isAnswerEnough: true })
    return watch
  }

  private damageIn({ last, watchedMs }: Watch, link: string): LastingDamage {
    const { error, status } = failedCall(last, link) ?? {}
    const code = error ?? status?.toString()
    return {
      watched_ms: Math.round(watchedMs),
      user: userOutcome(last, this.bench.survey.requests.get(last.sending.request!)?.answer ?? null, true),
      calls_again: last.calls.some((call) => call.link === link && call.kind !== 'housekeeping'),
      ...(code !== undefined && { error: code }),
    }
  }
}

const failedCall = ({ calls }: Trace, link: string): TracedCall | undefined =>
  calls.find((call) => call.link === link && hasFailed(call))
