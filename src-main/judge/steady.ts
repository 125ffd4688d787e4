/**
 * Tells during a run whether the requests so far prove a recovery, by the rules of `recovery.ts` and
 * `request-recovery.ts`.
 *
 * It demands more than the judge does: no bin of the last hold may fail, even by stray failures. So the judge finds
 * the same recovery in the records of a run that ends then as in those of a longer one.
 *
 * Only the baseline and the last hold are kept, so that the work doesn't grow with the length of the run.
 */
import { has } from '@shared/plan/capabilities'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { holdMsOf, phaseTimes } from '@shared/plan/time/phases'
import { steadyMsOf } from '@shared/plan/time/until-recovered'
import { objectiveOf } from '@shared/run/figures/slo'
import { quantile } from '@shared/stats/quantiles'
import { recoveryBinMs } from './bins'
import type { Interval } from './intervals'
import { type Baseline, isFailing, measureBaseline, serviceWith } from './recovery'
import { BACK_REQUESTS_IF_NOISY, firstOutage, MORE_BAD, UNCLEAR_FROM } from './request-recovery'
import { type Good, goodOf, latenciesMs, type Request, requestsIn } from './requests'

/** More would hardly change the baseline, and sorting them would stall the engine. */
const BASELINE_REQUESTS_MAX = 50_000
/** The judge's hold can begin one bin after the service is back. */
const MARGIN_BINS = 1
/** Bins before the hold that are kept, because an outage that reaches into it begins there. */
const EARLIER_BINS = 2
const SPEED_MS = 1_000
/** So many messages carry more requests than the generator's queue holds. */
const ANNOUNCED_MAX = 110

/** What the load generator knew at one moment. Times are in ms since load start. */
export interface LoadReading {
  atMs: number
  /** how many requests had settled since load start */
  settled: number
  /** age of the oldest request in flight; null = there was none */
  oldestMs: number | null
}

/** `failing`: requests fail; `slow`: they succeed slowly, or some hang; `short`: they are normal, but not for long */
export type Steadiness = 'failing' | 'slow' | 'short' | 'steady'

/** What is kept of the requests of one name. */
interface Named {
  inBaseline: number
  badInBaseline: number
  /** when the last bad one was due */
  badMs: number
  /** when the last good one was due that is at least a hold ago */
  heldMs: number
}

export class SteadyService {
  /** how long no bin may fail */
  readonly neededMs: number
  private readonly good: Good
  private readonly binMs: number
  private readonly baselinePhase: Interval
  private ofBaseline: Request[] = []
  /** undefined = not measured yet; null = it has no requests */
  private baseline: Baseline | null | undefined
  private recent: Request[] = []
  /** empty unless the workload has named requests */
  private readonly named = new Map<string, Named>()
  private received = 0
  private measuredCount = 0
  /** readings of which some requests are still on their way, oldest first */
  private readonly announced: LoadReading[] = []
  private isIncomplete = false
  private reading: LoadReading = { atMs: 0, settled: 0, oldestMs: null }

  constructor(private readonly plan: Plan) {
    this.good = goodOf(plan)
    this.binMs = recoveryBinMs(totalRatePerS(plan))
    this.neededMs = (Math.ceil(steadyMsOf(plan) / this.binMs) + MARGIN_BINS) * this.binMs
    this.baselinePhase = phaseTimes(plan).find(({ phase }) => phase === 'baseline')!
  }

  /** Every request that was due before this time has settled and is known, in ms since load start. */
  get knownMs(): number {
    return this.reading.atMs - (this.reading.oldestMs ?? 0)
  }

  /** Adds settled requests. A reading counts once all requests have arrived that it announces. */
  add(requests: readonly Request[], reading: LoadReading): void {
    const { fromMs, toMs } = this.baselinePhase
    for (const request of requests) {
      this.recent.push(request)
      if (request.dueMs < fromMs) continue
      this.measuredCount++
      if (request.dueMs < toMs && this.ofBaseline.length < BASELINE_REQUESTS_MAX) this.ofBaseline.push(request)
    }
    this.received += requests.length
    this.announced.push(reading)
    while (this.announced[0] && this.announced[0].settled <= this.received) this.reading = this.announced.shift()!
    // After a request that was not sent, no reading is ever complete. The run is invalid then, and goes to its limit.
    this.isIncomplete ||= this.announced.length > ANNOUNCED_MAX
    if (this.isIncomplete) this.announced.length = 0
    if (has(this.plan, 'named-requests')) this.followNames(requests)
    const keptFromMs = this.isIncomplete ? Infinity : this.holdFromMs - EARLIER_BINS * this.binMs
    this.recent = this.recent.filter(({ dueMs }) => dueMs >= keptFromMs)
  }

  /** @param sinceMs when the last fault took effect, in ms since load start; the hold has to begin after it */
  state(sinceMs: number): Steadiness {
    const { binMs, holdFromMs, knownMs, reading } = this
    if (this.isIncomplete) return 'failing'
    if (knownMs < this.baselinePhase.toMs) return 'slow'
    const baseline = this.measuredBaseline()
    if (baseline === null || baseline.isBad) return 'failing'
    const service = serviceWith(baseline, this.plan, this.recent, this.good, this.measuredCount, reading.atMs)
    const [first, end] = [Math.max(0, Math.round(holdFromMs / binMs)), Math.ceil(reading.atMs / binMs)]
    let lastFailing: number | null = null
    for (let bin = first; bin < end; bin++) if (isFailing(service, bin)) lastFailing = bin
    if (lastFailing !== null && (lastFailing + 1) * binMs > knownMs - SPEED_MS) return 'failing'
    if (this.isSlow(baseline)) return 'slow'
    const isHeld = lastFailing === null && isFailing(service, first) === false && this.isEachNameHeld()
    return isHeld && holdFromMs >= Math.max(sinceMs, this.baselinePhase.fromMs) ? 'steady' : 'short'
  }

  private followNames(requests: readonly Request[]): void {
    const { fromMs, toMs } = this.baselinePhase
    for (const request of requests) {
      const { op, dueMs } = request
      const named = this.named.get(op) ?? { inBaseline: 0, badInBaseline: 0, badMs: -Infinity, heldMs: -Infinity }
      this.named.set(op, named)
      const [isBad, isOfBaseline] = [!this.good(request), dueMs >= fromMs && dueMs < toMs]
      if (isOfBaseline) named.inBaseline++
      if (isOfBaseline && isBad) named.badInBaseline++
      if (isBad && dueMs >= toMs) named.badMs = Math.max(named.badMs, dueMs)
    }
    const heldUntilMs = this.knownMs - holdMsOf(this.plan)
    for (const request of this.recent) {
      if (request.dueMs > heldUntilMs || !this.good(request)) continue
      const named = this.named.get(request.op)!
      named.heldMs = Math.max(named.heldMs, request.dueMs)
    }
  }

  /**
   * A rare request can fail while every bin looks normal. So each one that has failed needs a good answer, and a hold
   * after it. One that also failed in the baseline may go on failing as it did there.
   */
  private isEachNameHeld(): boolean {
    return [...this.named].every(([name, { inBaseline, badInBaseline, badMs, heldMs }]) => {
      if (badMs === -Infinity || heldMs > badMs) return true
      if (badInBaseline === 0) return false
      const usualBad = badInBaseline / inBaseline
      if (usualBad >= UNCLEAR_FROM) return true
      const own = this.recent.filter(({ op }) => op === name).sort((a, b) => a.dueMs - b.dueMs)
      const bad = own.filter((request) => !this.good(request)).length
      return bad < (usualBad + MORE_BAD) * own.length && !firstOutage(own, this.good, BACK_REQUESTS_IF_NOISY)
    })
  }

  /** The start of the last whole bins that are long enough for a hold. */
  private get holdFromMs(): number {
    return Math.floor(this.knownMs / this.binMs) * this.binMs - this.neededMs
  }

  private measuredBaseline(): Baseline | null {
    if (this.baseline !== undefined) return this.baseline
    this.baseline = measureBaseline(this.ofBaseline, this.good, this.baselinePhase, this.binMs, objectiveOf(this.plan))
    this.ofBaseline = []
    return this.baseline
  }

  /**
   * Whether a request in flight may be about to time out, or most of the last requests took longer than a normal P99.
   * The P99 itself is not awaited: a busy computer keeps it high for seconds.
   */
  private isSlow({ p99LimitMs }: Baseline): boolean {
    if ((this.reading.oldestMs ?? 0) > Math.max(this.binMs, 2 * p99LimitMs)) return true
    const last = requestsIn(this.recent, { fromMs: this.knownMs - SPEED_MS, toMs: this.knownMs })
    return (quantile(latenciesMs(last), 0.5) ?? 0) > p99LimitMs
  }
}
