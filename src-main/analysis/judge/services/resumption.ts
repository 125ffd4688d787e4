/**
 * Tells from the traffic on a link whether a worker is at work again, or a feed flows again. That doesn't show that any
 * job was done. The judge and the run in progress use the same rule, so a run waits for what its judge looks for.
 */
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import { PUSHES_MIN, pushTest, type Reading } from '../links/feeds'

export type Resumed = 'workers.resumed' | 'feeds.resumed'

interface Rule {
  callers(plan: Plan): Plan['cluster']['services']
  /** Returns the test for the readings of one link that show its use. */
  useTest(): (reading: Reading, atMs: number) => boolean
  /** A link was in regular use if this many readings showed that, this soon before a fault. */
  usesBefore: number
  beforeMs: number
  /** A login or a heartbeat is no work, so it takes this many readings after the fault. */
  usesAfter: number
  /** Returns the time in which those have to come. @param before the times of the last uses before the fault */
  withinMs(before: number[]): number
}

/** A worker has to reach a third of its former pace. */
const PACE_FACTOR = 3

const RULES: Record<Resumed, Rule> = {
  'workers.resumed': {
    callers: ({ cluster }) => cluster.services.filter(({ isWorker }) => isWorker),
    useTest: () => (reading) => reading.sentBytes > 0,
    ...{ usesBefore: 4, beforeMs: 2_000, usesAfter: 3 },
    withinMs: (before) => PACE_FACTOR * (before.at(-1)! - before[0]!),
  },
  'feeds.resumed': {
    callers: ({ cluster }) => cluster.services,
    useTest: pushTest,
    ...{ usesBefore: PUSHES_MIN, beforeMs: 5_000, usesAfter: PUSHES_MIN },
    withinMs: () => Infinity, // events come in bursts, so a feed has no pace
  },
}

export class RegularLinks {
  private readonly rule: Rule
  /** by link, with the times of its uses in ascending order */
  private readonly links: Map<string, { isUse: ReturnType<Rule['useTest']>; usesMs: number[] }>

  /** It keeps nothing unless the plan expects the metric. */
  constructor(plan: Plan, metric: Resumed) {
    this.rule = RULES[metric]
    const services = plan.expect.some((one) => one.metric === metric) ? this.rule.callers(plan) : []
    this.links = new Map(linkNames({ services }).map((link) => [link, { isUse: this.rule.useTest(), usesMs: [] }]))
  }

  add(reading: Reading, atMs: number): void {
    const own = this.links.get(reading.link)
    if (own?.isUse(reading, atMs)) own.usesMs.push(atMs)
  }

  /**
   * Returns each link that was in regular use before the faults, with the time at which it was so again.
   *
   * @param fromMs when the first fault was due
   * @param sinceMs when the fault ended
   */
  resumed(fromMs: number, sinceMs: number): { link: string; atMs: number | null }[] {
    const { usesBefore, beforeMs, usesAfter } = this.rule
    return [...this.links].flatMap(([link, { usesMs }]) => {
      const before = usesMs.filter((ms) => ms < fromMs && ms >= fromMs - beforeMs).slice(-usesBefore)
      if (before.length < usesBefore) return []
      const withinMs = this.rule.withinMs(before)
      const after = usesMs.filter((ms) => ms >= sinceMs)
      return { link, atMs: after.find((ms, at) => (after[at + usesAfter - 1] ?? NaN) - ms <= withinMs) ?? null }
    })
  }
}
