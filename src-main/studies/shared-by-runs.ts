/** What the runs of a study hand on to each other: calibrations, the judge's thread, and a system that is still fit. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { WARM_UP_MS_MIN } from '@shared/plan/time/until-steady'
import type { Calibration } from '@shared/run/records/event'
import { JudgeThread } from '../judge/judge-in-worker'
import { canShareSystem, isFalseStart, isSameSystem, leavesSystemFit } from '../run/reuse'
import type { RunRequest, RunResult } from '../run/run'
import type { Testbed } from '../run/testbed'

/** After this many false starts in a row, each run gets a fresh system. Some loads work only once, such as a sign-up. */
const FALSE_STARTS_MAX = 2

export class SharedByRuns {
  /** the judge's thread, which starts with the first run */
  private judge: JudgeThread | null = null
  private readonly calibrations: { plan: Plan; calibration: Calibration }[] = []
  /** a system that runs, and that no run uses */
  private testbed: Testbed | null = null
  private falseStarts = 0

  /** @param warn receives what has gone wrong after the last run of a system, or could not be cleaned up */
  constructor(
    private readonly keepsSystems: boolean,
    private readonly warn: (what: Message) => void,
  ) {}

  /** Returns what the next run gets. A system that it doesn't get is ended first, so only one runs at a time. */
  async takeFor(
    plan: Plan,
    isWarm: boolean,
  ): Promise<Pick<RunRequest, 'judge' | 'calibration' | 'testbed' | 'keepsSystem'>> {
    const keepsSystem = this.keepsSystems && this.falseStarts < FALSE_STARTS_MAX && canShareSystem(plan)
    if (!(isWarm && keepsSystem && this.testbed?.canRun(plan))) await this.endSystem()
    const testbed = this.testbed ?? undefined
    this.testbed = null
    this.judge ??= new JudgeThread()
    // Calibrating also warms the proxies. Without a warm-up, a run that skips it would differ from the first one.
    const calibration = plan.phases.warmupMs >= WARM_UP_MS_MIN ? this.calibrationOf(plan) : undefined
    return { judge: this.judge, calibration, testbed, keepsSystem }
  }

  /** Takes over what a run has left. */
  async giveBack(plan: Plan, { model: { report }, testbed }: RunResult): Promise<void> {
    const { calibration, valid } = report
    if (calibration && valid && !this.calibrationOf(plan)) this.calibrations.push({ plan, calibration })
    if (isFalseStart(report)) this.falseStarts++
    else if (report.continues !== undefined) this.falseStarts = 0
    this.testbed = testbed ?? null
    if (!leavesSystemFit(report)) await this.endSystem()
  }

  async endSystem(): Promise<void> {
    const { testbed } = this
    this.testbed = null
    if (testbed?.unrecordedDamage) this.warn(message.lab.run.betweenRuns(testbed.unrecordedDamage))
    for (const { what, ok, detail } of (await testbed?.close()) ?? [])
      if (!ok) this.warn(message.events.withDetail(message.events.cleanup(what, ok), detail ?? null))
  }

  async close(): Promise<void> {
    this.judge?.end()
    await this.endSystem()
  }

  private calibrationOf(plan: Plan): Calibration | undefined {
    return this.calibrations.find((known) => isSameSystem(known.plan, plan) && isSameSystem(plan, known.plan))
      ?.calibration
  }
}
