/**
 * Tells from the traffic on its links whether a worker is at work again. That doesn't show that any job was done. The
 * judge and the run in progress use the same rule, so a run waits for what its judge looks for.
 */
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import type { LinkTraffic } from '@shared/run/records/calls'

/** A link was in regular use if this many readings of the tap showed data from the worker, this soon before a fault. */
const USES_BEFORE = 4
const BEFORE_MS = 2_000
/** A login or a heartbeat is no work, so it takes this many readings, at no less than a third of the former pace. */
const USES_AFTER = 3
const PACE_FACTOR = 3

export class WorkerLinks {
  /** the times of the readings that showed data from a worker, by link; ascending */
  private readonly usesMs: Map<string, number[]>

  /** It keeps nothing unless the plan expects `workers.resumed`. */
  constructor({ cluster, expect }: Plan) {
    const isAsked = expect.some(({ metric }) => metric === 'workers.resumed')
    const workers = cluster.services.filter(({ isWorker }) => isAsked && isWorker)
    this.usesMs = new Map(linkNames({ services: workers }).map((link) => [link, []]))
  }

  add({ link, sentBytes }: Pick<LinkTraffic, 'link' | 'sentBytes'>, atMs: number): void {
    if (sentBytes > 0) this.usesMs.get(link)?.push(atMs)
  }

  /**
   * Returns each link that was in regular use before the faults, with the time at which it was so again.
   *
   * @param fromMs when the first fault was due
   * @param sinceMs when the fault ended
   */
  resumed(fromMs: number, sinceMs: number): { link: string; atMs: number | null }[] {
    return [...this.usesMs].flatMap(([link, usesMs]) => {
      const before = usesMs.filter((ms) => ms < fromMs && ms >= fromMs - BEFORE_MS).slice(-USES_BEFORE)
      if (before.length < USES_BEFORE) return []
      const withinMs = PACE_FACTOR * (before.at(-1)! - before[0]!)
      const after = usesMs.filter((ms) => ms >= sinceMs)
      return { link, atMs: after.find((ms, at) => (after[at + USES_AFTER - 1] ?? Infinity) - ms <= withinMs) ?? null }
    })
  }
}
