/** Performs a warm-up that lasts until steady: sets the rates that `WarmUpWatch` chooses, and shows what it waits for. */
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { phaseTimes } from '@shared/plan/time/phases'
import { warmedUp } from '@shared/plan/time/until-steady'
import { totalPerS, type WarmUp } from '@shared/run/records/warm-up'
import type { LoadOrders } from '../faults/client-load'
import type { RunConditions } from './conditions'
import type { Journal } from './journal'
import type { LiveSource } from './live'
import { type LoadBatch, WarmUpWatch } from './warm-up-watch'

const say = message.warming

const CHECK_EVERY_MS = 20
/** A warm-up that takes longer gets a line in the log, and again after each of the following times. */
const [NOTED_FROM_MS, NOTED_EVERY_MS] = [3_000, 10_000]
/** If a system that was steady takes longer, a fresh one is the better choice. */
const STEADY_AGAIN_WITHIN_MS = 5_000
const CHANGE_ID = 'warm up' // no fault has a space in its id

export interface WarmingRun {
  conditions: RunConditions
  source: LiveSource
  journal: Journal
  load: LoadOrders
}

export class OpenWarmUp {
  private readonly watch: WarmUpWatch
  private result: WarmUp | null = null
  private isCut = false
  /** as the load generator has them */
  private rates: WarmUp['rates']

  /**
   * @param wasSteady the system has just been steady in another run
   * @param isHeld it waits for people, not for the system: it keeps the plan's rates until it is cut, or until its limit
   */
  constructor(
    private readonly plan: Plan,
    private readonly wasSteady: boolean,
    private readonly isHeld = false,
  ) {
    this.watch = new WarmUpWatch(plan, wasSteady)
    this.rates = this.watch.rates
  }

  add(report: LoadBatch): void {
    if (!this.isHeld) this.result ??= this.watch.add(report)
  }

  /** Ends the warm-up as soon as it has had its least length. */
  cut(): void {
    this.isCut = true
  }

  /** Resolves when the end is decided, which is at most a moment before it. A halt cuts the warm-up short. */
  async perform({ conditions, source, journal, load }: WarmingRun): Promise<WarmUp> {
    const { plan, watch } = this
    const { warmupMs: leastMs, steadyWithinMs: limitMs } = plan.phases
    let [noteAtMs, triedPerS] = [NOTED_FROM_MS, totalPerS(this.rates)]
    for (;;) {
      const nowMs = conditions.nowMs()
      if (conditions.isHalted()) return this.result ?? watch.cutAt(nowMs)
      if (nowMs >= limitMs!) this.result ??= this.isHeld ? watch.cutAt(nowMs) : watch.atLimit()
      if (this.isCut && nowMs >= leastMs) this.result ??= watch.cutAt(nowMs)
      if (this.wasSteady && nowMs >= STEADY_AGAIN_WITHIN_MS) this.result ??= watch.cutAt(nowMs)
      if (this.result) break
      if (nowMs > leastMs) {
        source.phases = phaseTimes(warmedUp(plan, { ms: nowMs, rates: {} }))
        if (!this.isHeld) source.step = say.waiting(limitMs!, watch.awaited) // only for the live view: it changes several times a second
      }
      if (nowMs >= noteAtMs && !this.isHeld) {
        journal.note('info', source.step)
        noteAtMs += NOTED_EVERY_MS
      }
      if (!watch.isPaused && totalPerS(watch.rates) !== triedPerS)
        journal.note('info', say.trying((triedPerS = totalPerS(watch.rates))))
      await this.setRates(watch.rates, load)
      await conditions.pause(CHECK_EVERY_MS)
    }
    await this.setRates(this.result.rates, load)
    return this.result
  }

  private async setRates(rates: WarmUp['rates'], load: LoadOrders): Promise<void> {
    const changed = Object.entries(rates).filter(([group, ratePerS]) => ratePerS !== this.rates[group])
    this.rates = rates
    await Promise.all(changed.map(([group, ratePerS]) => load.change(group, CHANGE_ID, { kind: 'base', ratePerS })))
  }
}
