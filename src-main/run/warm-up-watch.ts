/**
 * Decides when `warmup: until steady` ends, and at which rates. It has no clock and no effects: the same reports of the
 * load generator give the same decisions. All times are in ms since load start.
 *
 * The system is steady when its last answers are good, and their times neither fall nor rise. Rates that are written
 * as `up to` are found in trials:
 *
 *   1. A trial fails if requests pile up, or stay bad. The load then pauses until the backlog is answered.
 *   2. At first the same rate is tried again, because a cold system gets faster under load.
 *   3. Later trials get half of what the system served in the one before.
 *   4. Once a lower rate is steady, the full rate gets another trial. Only if that fails too, the load was too much.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { troubleText } from '@shared/result/words/warm-up'
import { objectiveOf, timeLimitOf } from '@shared/run/figures/slo'
import { badShareOf, type Overload, totalPerS, type Trouble, type WarmUp } from '@shared/run/records/warm-up'
import { goodOf, isOk, requestReader } from '../judge/requests'
import type { Batch } from './generator'
import { type SteadinessSample, changeIn, isSetupRequest, troublesIn } from './steadiness'

const say = message.warming.waitsFor

/** The stretch that has to be steady is a third of the warm-up so far, within these bounds. */
const [STRETCH_MS_MIN, STRETCH_MS_MAX] = [750, 3_000]
/** At low rates it is longer, to have so many requests, or those of 5 s. */
const [REQUESTS_MIN, REQUESTS_OF_S] = [10, 5]
/** Shares of bad answers: a steady system has at most the first, a bad one more than the second. */
const [STEADY_SHARE_MAX, BAD_SHARE_MIN] = [0.05, 0.1]
/** Requests pile up if those of so many seconds are in flight and too late already. */
const PILE_S = 0.5
/** No rate is lowered in this share of the limit. */
const COLD_SHARE = 0.25
const RATE_PER_S_MIN = 2
/** The chance that a request which is as bad at every rate looks good at a lower one. */
const BETTER_BY_CHANCE = 1e-4
/** Of higher rates, only a sample is kept. */
const KEPT_PER_S = 500
const KEPT_MAX = 4_000
const END_STEP_MS = 100
/** So many good answers show that a system is still steady. */
const STILL_STEADY_REQUESTS = 5

export type LoadBatch = Pick<Batch, 'operations' | 'atNs' | 'oldestMs' | 'late'>

/** A time at one rate. */
interface RateTrial {
  /** the factor, 0…1, on each rate that may be lowered */
  share: number
  fromMs: number
  /** when it failed; null = it goes on */
  toMs: number | null
  /** in the order in which they were due */
  answers: SteadinessSample[]
}

const endAfter = (atMs: number): number => Math.ceil(atMs / END_STEP_MS) * END_STEP_MS

export class WarmUpWatch {
  /** why the warm-up goes on */
  awaited: Message = say.answers
  private trial: RateTrial = { share: 1, fromMs: 0, toMs: null, answers: [] }
  private previous: RateTrial | null = null
  /** the last failure of the full rate, and how long the system took to serve that trial; 0 if it served nothing */
  private failure: { overload: Overload; tookMs: number } | null = null
  /** the last lower share that was steady */
  private steadyShare: number | null = null
  /** the full rate has failed after a lower one was steady */
  private isOverloadShown = false
  private isLastTimedOut = false
  private seen = 0
  private readonly read: ReturnType<typeof requestReader>
  private readonly limitMs: number

  /** @param wasSteady the system has just been steady in another run, so only the clients have to connect and log in */
  constructor(
    private readonly plan: Plan,
    private readonly wasSteady = false,
  ) {
    this.read = requestReader(plan)
    this.limitMs = plan.phases.steadyWithinMs!
  }

  /** The rate that each client group should have now. */
  get rates(): WarmUp['rates'] {
    return this.ratesAt(this.isPaused ? 0 : this.trial.share)
  }

  /** Whether the load waits for a backlog. A request a second shows when that is gone. */
  get isPaused(): boolean {
    return this.trial.toMs !== null
  }

  /** Takes the next report. @returns how the warm-up ends; null = it goes on */
  add({ operations, atNs, oldestMs, late }: LoadBatch): WarmUp | null {
    const atMs = atNs / 1e6
    this.keep(operations)
    if (this.isStillSteady(late)) return { ...this.ended('steady', atMs), ms: endAfter(atMs) }
    const settledMs = atMs - (oldestMs ?? 0)
    const { toMs } = this.trial
    if (toMs !== null && settledMs >= toMs && !this.isLastTimedOut) this.afterFailure(atMs)
    else if (toMs === null && this.isSteady(atMs, settledMs, late)) {
      if (!this.needsFullTrial(atMs)) return this.ended('steady', atMs)
      this.steadyShare = this.trial.share
      this.begin(1, atMs)
    } else if (toMs === null && this.hasFailed(atMs, late)) {
      this.trial.toMs = atMs
      this.awaited = say.backlog
    }
    return null
  }

  /** Returns how the warm-up ends at its limit. */
  atLimit(): WarmUp {
    const { trial, previous, limitMs, plan } = this
    const known = trial.answers.length < REQUESTS_MIN && previous ? previous : trial
    // At a low rate, the last few answers can be good by chance.
    const [ofAll = null] = this.isBetterThanAtFullRate(known) ? [] : troublesIn(known.answers, plan, this.rateOf(known))
    const trouble = this.badIn(known) ?? ofAll
    const isExplained = this.steadyShare !== null && known.share > this.steadyShare
    if (trouble === null || isExplained) return this.ended('unsettled', limitMs)
    return { end: 'bad', ms: limitMs, limit_ms: limitMs, rates: this.ratesAt(1), trouble }
  }

  /** Returns how the warm-up ends if it is cut short. */
  cutAt(atMs: number): WarmUp {
    return this.ended('cut', atMs)
  }

  private ended(end: 'steady' | 'unsettled' | 'cut', atMs: number): WarmUp {
    const { limitMs, trial, plan } = this
    const share = end === 'steady' ? trial.share : Math.min(trial.share, this.steadyShare ?? 1)
    const ms = Math.min(limitMs, Math.max(plan.phases.warmupMs, endAfter(atMs)))
    const lowered = share < 1 && { overload: this.failure!.overload }
    return { end, ms, limit_ms: limitMs, rates: this.ratesAt(share), ...lowered }
  }

  private keep(operations: LoadBatch['operations']): void {
    const { trial, step } = this
    const good = goodOf(this.plan)
    for (const operation of operations) {
      this.isLastTimedOut = operation.censored
      if (this.seen++ % step !== 0) continue
      const request = this.read(operation)
      if (request.dueMs >= trial.fromMs && request.dueMs < (trial.toMs ?? Infinity))
        trial.answers.push({ request, isGood: good(request) })
    }
    trial.answers = trial.answers.sort((a, b) => a.request.dueMs - b.request.dueMs).slice(-KEPT_MAX)
  }

  /** After a single bad answer, the usual rules apply. */
  private isStillSteady(late: number): boolean {
    const { trial, previous, plan } = this
    if (!this.wasSteady || previous !== null || this.isPaused || late > 0) return false
    const ofMix = trial.answers.filter(({ request }) => !isSetupRequest({ request: request.op }, plan))
    return ofMix.length >= STILL_STEADY_REQUESTS && trial.answers.every(({ isGood }) => isGood)
  }

  /** @param settledMs all requests that were due before it have settled */
  private isSteady(atMs: number, settledMs: number, late: number): boolean {
    const { trial, plan } = this
    // A request that is older than its time limit and still in flight counts in `late`.
    const toMs = Math.max(settledMs, atMs - (timeLimitOf(plan) ?? Infinity))
    const lengthMs = Math.min(STRETCH_MS_MAX, Math.max(STRETCH_MS_MIN, atMs / 3))
    const answers = this.lastOf(trial, toMs, lengthMs)
    const [trouble] = troublesIn(answers, plan, this.rateOf(trial))
    const shareMax = this.tolerated(STEADY_SHARE_MAX)
    if (trouble && badShareOf(trouble) > shareMax) {
      this.awaited = troubleText(trouble)
      return false
    }
    const change = changeIn(answers)
    this.awaited = change
      ? say[change.toMs < change.fromMs ? 'falling' : 'rising'](change.fromMs, change.toMs)
      : say.answers
    const isEnough = toMs - trial.fromMs >= lengthMs && answers.length >= this.requestsMin(trial)
    return !change && isEnough && late <= shareMax * answers.length * this.step && this.isBetterThanAtFullRate(trial)
  }

  /** Whether the request that was bad at the full rate has had more good answers in a row than chance explains. */
  private isBetterThanAtFullRate(trial: RateTrial): boolean {
    if (trial.share === 1) return true
    const { overload } = this.failure!
    const needed = Math.max(1, Math.ceil(Math.log(BETTER_BY_CHANCE) / Math.log(1 - badShareOf(overload))))
    const last = trial.answers.filter(({ request }) => request.op === overload.request).slice(-needed)
    return last.length === needed && last.every(({ isGood }) => isGood)
  }

  /** If the time left is too short for the backlog of the full rate, the lower one stays. */
  private needsFullTrial(atMs: number): boolean {
    if (this.trial.share === 1 || this.isOverloadShown) return false
    return atMs + this.failure!.tookMs < this.limitMs
  }

  private hasFailed(atMs: number, late: number): boolean {
    const { trial } = this
    const canLower = this.rateOf(trial) > Math.max(RATE_PER_S_MIN, totalPerS(this.ratesAt(0)))
    if (!canLower) return false
    if (late >= Math.max(REQUESTS_MIN / 2, PILE_S * this.rateOf(trial))) return true
    const isLongEnough = atMs - trial.fromMs >= STRETCH_MS_MAX && trial.answers.length >= REQUESTS_MIN
    return isLongEnough && !this.isCold(atMs) && this.badIn(trial) !== null
  }

  /** Chooses the next trial when the backlog of a failed one is gone. */
  private afterFailure(atMs: number): void {
    const { trial } = this
    const fromMs = Math.max(trial.fromMs, trial.toMs! - STRETCH_MS_MAX)
    const served = trial.answers.filter(
      ({ request }) => isOk(request) && request.settledMs >= fromMs && request.settledMs < trial.toMs!,
    )
    const answeredPerS = (served.length * this.step * 1_000) / (trial.toMs! - fromMs)
    // A login is too rare to show whether a lower rate helps.
    const trouble = this.troublesOf(trial).find((one) => !isSetupRequest(one, this.plan))
    if (!trouble) return this.begin(trial.share, atMs)
    if (trial.share === 1) {
      const overload = { ...trouble, answered_per_s: Math.round(answeredPerS) }
      this.failure = { overload, tookMs: served.length > 0 ? atMs - trial.fromMs : 0 }
      this.isOverloadShown = this.steadyShare !== null
    }
    if (this.isCold(atMs)) return this.begin(1, atMs)
    const nextPerS = Math.max(RATE_PER_S_MIN, Math.min(answeredPerS, this.rateOf(trial)) / 2)
    const share = (trial.share * nextPerS) / this.rateOf(trial)
    this.begin(trial.share === 1 ? Math.max(share, this.steadyShare ?? 0) : share, atMs)
  }

  private begin(share: number, fromMs: number): void {
    this.previous = this.trial
    this.trial = { share, fromMs, toMs: null, answers: [] }
    this.awaited = say.answers
  }

  private isCold(atMs: number): boolean {
    return atMs < COLD_SHARE * this.limitMs
  }

  /** Returns the worst request at the end of a trial, if that is bad. */
  private badIn(trial: RateTrial): Trouble | null {
    const [worst] = this.troublesOf(trial)
    return worst && badShareOf(worst) > this.tolerated(BAD_SHARE_MIN) ? worst : null
  }

  private troublesOf(trial: RateTrial): Trouble[] {
    const lastMs = trial.answers.at(-1)?.request.dueMs ?? 0
    return troublesIn(this.lastOf(trial, lastMs, STRETCH_MS_MAX), this.plan, this.rateOf(trial))
  }

  /** Returns the answers of a stretch of time, and earlier ones if those are too few. */
  private lastOf(trial: RateTrial, toMs: number, lengthMs: number): SteadinessSample[] {
    const due = trial.answers.filter(({ request }) => request.dueMs <= toMs)
    const inStretch = due.filter(({ request }) => request.dueMs >= toMs - lengthMs).length
    return due.slice(-Math.max(inStretch, this.requestsMin(trial)))
  }

  private requestsMin(trial: RateTrial): number {
    return Math.min(REQUESTS_MIN, Math.ceil(REQUESTS_OF_S * this.rateOf(trial)))
  }

  /** A lax objective allows more bad answers. */
  private tolerated(share: number): number {
    return Math.max(share, 1 - objectiveOf(this.plan))
  }

  /** One of so many requests is kept. */
  private get step(): number {
    return Math.ceil(this.rateOf(this.trial) / KEPT_PER_S)
  }

  private rateOf({ share }: RateTrial): number {
    return totalPerS(this.ratesAt(share))
  }

  /** Lowered rates are whole numbers. */
  private ratesAt(share: number): WarmUp['rates'] {
    const lowered = (perS: number): number => Math.min(perS, Math.max(1, Math.round(share * perS)))
    return Object.fromEntries(
      this.plan.loads.map(({ name, ratePerS, mayBeLowered }) => [
        name,
        mayBeLowered && share < 1 ? lowered(ratePerS) : ratePerS,
      ]),
    )
  }
}
