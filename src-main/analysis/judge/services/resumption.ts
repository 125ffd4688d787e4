/**
 * Tells from the traffic on a link whether a worker is at work again, or a feed flows again. That doesn't show that any
 * job was done. The judge and the run in progress use the same rule, so a run waits for what its judge looks for.
 */
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import { GOODBYE } from '@shared/run/records/call-outcomes'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import { firstIndex } from '@shared/stats/search'
import { PUSHES_MIN, pushTest, type Reading } from '../links/feeds'

export type Resumed = 'workers.resumed' | 'feeds.resumed'

interface Rule {
  callers(plan: Plan): Plan['cluster']['services']
  /** Returns the test for the readings of one link that show its use. */
  useTest(): (reading: Reading, atMs: number) => boolean
  /** Where calls can be read, only readings with one count. A pool also sends bytes to close idle connections. */
  needsCalls: boolean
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
    needsCalls: true,
    ...{ usesBefore: 4, beforeMs: 2_000, usesAfter: 3 },
    withinMs: (before) => PACE_FACTOR * (before.at(-1)! - before[0]!),
  },
  'feeds.resumed': {
    callers: ({ cluster }) => cluster.services,
    useTest: pushTest,
    needsCalls: false,
    ...{ usesBefore: PUSHES_MIN, beforeMs: 5_000, usesAfter: PUSHES_MIN },
    withinMs: () => Infinity, // events come in bursts, so a feed has no pace
  },
}

interface Uses {
  isUse: ReturnType<Rule['useTest']>
  /** the readings that show a use, in their order */
  all: { atMs: number; hasCall: boolean }[]
  hasUnread: boolean
}

export class RegularLinks {
  private readonly rule: Rule
  private readonly links: Map<string, Uses>

  /** It keeps nothing unless the plan expects the metric. */
  constructor(plan: Plan, metric: Resumed) {
    this.rule = RULES[metric]
    const services = plan.expect.some((one) => one.metric === metric) ? this.rule.callers(plan) : []
    const unused = (): Uses => ({ isUse: this.rule.useTest(), all: [], hasUnread: false })
    this.links = new Map(linkNames({ services }).map((link) => [link, unused()]))
  }

  add(reading: Reading & Pick<LinkTraffic, 'unread'>, atMs: number): void {
    const own = this.links.get(reading.link)
    if (own === undefined) return
    if (reading.unread) own.hasUnread = true
    if (own.isUse(reading, atMs)) own.all.push({ atMs, hasCall: false })
  }

  /** The reading that has counted the call must have been added. @param atMs when the call began */
  addCall({ link, request, isLogin }: Pick<LinkCall, 'link' | 'request' | 'isLogin'>, atMs: number): void {
    const all = this.links.get(link)?.all ?? []
    const use = all[firstIndex(all.length, (i) => all[i]!.atMs >= atMs)]
    if (use && request !== undefined && request !== GOODBYE && !isLogin) use.hasCall = true
  }

  /**
   * Returns each link that was in regular use before the faults, with the time at which it was so again.
   *
   * @param fromMs when the first fault was due
   * @param sinceMs when the fault ended
   */
  resumed(fromMs: number, sinceMs: number): { link: string; atMs: number | null }[] {
    const { needsCalls, usesBefore, beforeMs, usesAfter } = this.rule
    const isBefore = (ms: number): boolean => ms < fromMs && ms >= fromMs - beforeMs
    return [...this.links].flatMap(([link, { all, hasUnread }]) => {
      const withCallMs = all.filter(({ hasCall }) => hasCall).map(({ atMs }) => atMs)
      const goesByCalls = needsCalls && !hasUnread && withCallMs.filter(isBefore).length >= usesBefore
      const usesMs = goesByCalls ? withCallMs : all.map(({ atMs }) => atMs)
      const before = usesMs.filter(isBefore).slice(-usesBefore)
      if (before.length < usesBefore) return []
      const withinMs = this.rule.withinMs(before)
      const after = usesMs.filter((ms) => ms >= sinceMs)
      return { link, atMs: after.find((ms, at) => (after[at + usesAfter - 1] ?? NaN) - ms <= withinMs) ?? null }
    })
  }
}
