/**
 * Tells from the traffic on a link whether a worker is at work again, or a feed flows again. That doesn't show that any
 * job was done. The judge and the run in progress use the same rule, so a run waits for what its judge looks for.
 */
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import { traitsOf } from '@shared/protocols/protocols'
import { firstIndex } from '@shared/stats/search'
import { type Call, Pushes, PUSHES_MIN, type Reading } from '../links/feeds'

export type Resumed = 'workers.resumed' | 'feeds.resumed'

/** The readings of one link that show its use. All times are in ascending order. */
interface Uses {
  add(reading: Reading, atMs: number): void
  addCall(call: Call, atMs: number): void
  /** Returns the times of all uses, and of those before a fault that should go on after it. */
  around(isBefore: (ms: number) => boolean): { allMs: number[]; beforeMs: number[] }
}

const WORKER_USES_MIN = 4

/** Where calls can be read, only readings with one count. A pool also sends bytes to close idle connections. */
class Sendings implements Uses {
  private readonly all: { atMs: number; hasCall: boolean }[] = []
  private hasUnread = false

  add({ sentBytes, unread }: Reading, atMs: number): void {
    if (unread) this.hasUnread = true
    if (sentBytes > 0) this.all.push({ atMs, hasCall: false })
  }

  addCall({ request, protocol, isLogin }: Call, atMs: number): void {
    const use = this.all[firstIndex(this.all.length, (i) => this.all[i]!.atMs >= atMs)]
    if (use && request !== undefined && request !== traitsOf(protocol).goodbye && !isLogin) use.hasCall = true
  }

  around(isBefore: (ms: number) => boolean): ReturnType<Uses['around']> {
    const withCallMs = this.all.filter(({ hasCall }) => hasCall).map(({ atMs }) => atMs)
    const goesByCalls = !this.hasUnread && withCallMs.filter(isBefore).length >= WORKER_USES_MIN
    const allMs = goesByCalls ? withCallMs : this.all.map(({ atMs }) => atMs)
    return { allMs, beforeMs: allMs.filter(isBefore) }
  }
}

interface Rule {
  callers(plan: Plan): Plan['cluster']['services']
  newUses(): Uses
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
    newUses: () => new Sendings(),
    ...{ usesBefore: WORKER_USES_MIN, beforeMs: 2_000, usesAfter: 3 },
    withinMs: (before) => PACE_FACTOR * (before.at(-1)! - before[0]!),
  },
  'feeds.resumed': {
    callers: ({ cluster }) => cluster.services,
    newUses: () => new Pushes(),
    ...{ usesBefore: PUSHES_MIN, beforeMs: 5_000, usesAfter: PUSHES_MIN },
    withinMs: () => Infinity, // events come in bursts, so a feed has no pace
  },
}

export class RegularLinks {
  private readonly rule: Rule
  private readonly links: Map<string, Uses>

  /** It keeps nothing unless the plan expects the metric. */
  constructor(plan: Plan, metric: Resumed) {
    this.rule = RULES[metric]
    const services = plan.expect.some((one) => one.metric === metric) ? this.rule.callers(plan) : []
    this.links = new Map(linkNames({ services }).map((link) => [link, this.rule.newUses()]))
  }

  add(reading: Reading, atMs: number): void {
    this.links.get(reading.link)?.add(reading, atMs)
  }

  /** The readings of its time must have been added. @param atMs when the call began */
  addCall(call: Call, atMs: number): void {
    this.links.get(call.link)?.addCall(call, atMs)
  }

  /**
   * Returns each link that was in regular use before the faults, with the time at which it was so again.
   *
   * @param fromMs when the first fault was due
   * @param sinceMs when the fault ended
   */
  resumed(fromMs: number, sinceMs: number): { link: string; atMs: number | null }[] {
    const { usesBefore, beforeMs, usesAfter } = this.rule
    return [...this.links].flatMap(([link, uses]) => {
      const own = uses.around((ms) => ms < fromMs && ms >= fromMs - beforeMs)
      const before = own.beforeMs.slice(-usesBefore)
      if (before.length < usesBefore) return []
      const withinMs = this.rule.withinMs(before)
      const after = own.allMs.filter((ms) => ms >= sinceMs)
      return { link, atMs: after.find((ms, at) => (after[at + usesAfter - 1] ?? NaN) - ms <= withinMs) ?? null }
    })
  }
}
