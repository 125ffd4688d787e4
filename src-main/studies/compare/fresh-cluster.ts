/**
 * A cluster of a described system, for one trial. It can't be suspended between trials: Sentinel, for example, stops
 * working for a while after a pause, and needs time between two failovers. So each trial starts its own cluster and
 * ends it.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { parseDuration } from '@shared/yaml/units'
import type { NodeProcess } from '../../cluster/node-process'
import { type RoleEvent, TrialCluster } from './trial-cluster'

/** A trial ends after three times the longest duration among the settings, but not before. */
const LIMIT_MS_MIN = 60_000
/** The crash comes at a random moment of the longest duration among the settings, or of this. */
const MOMENTS_MS_MAX = 10_000

/** Returns the longest duration among the settings of a described system, in ms. */
function longestMs({ described }: Plan['cluster']): number {
  const durations = Object.values(described?.settings ?? {}).map((value) => parseDuration(value))
  return Math.max(0, ...durations.map((one) => (one.ok ? one.value : 0)))
}

export const freshLimitMs = (cluster: Plan['cluster']): number =>
  has({ cluster }, 'raft') ? 0 : Math.max(LIMIT_MS_MIN, 3 * longestMs(cluster))

export class FreshCluster extends TrialCluster {
  /** Counts the leaders, because not every system has terms. */
  private leaders = 0
  private lastLeader = ''

  override suspend(): void {}

  override async resume(): Promise<void> {
    await this.cluster.ready(() => this.isAborted)
  }

  protected override get term(): number {
    return this.leaders
  }

  protected override termOf({ node }: RoleEvent): number {
    if (node !== this.lastLeader) this.leaders++
    this.lastLeader = node
    return this.leaders
  }

  protected override async steadyLeader(random: number): Promise<NodeProcess> {
    await this.holdsWithin(random * Math.min(MOMENTS_MS_MAX, longestMs(this.plan.cluster)), () => false)
    const leader = this.cluster.leader()
    if (!leader) throw new FaultlineError('instrument', message.configurations.errors.noLeader)
    return leader
  }

  /** Returns whether the leader has acknowledged a write. */
  protected override async writeOnce(): Promise<string | null> {
    const leader = this.cluster.leader()
    return leader && (await this.cluster.system.readiness.isServing(leader)) ? 'written' : null
  }

  /** `ready` waits for the first leader. */
  protected override async ensureLeader(): Promise<void> {}

  /** No described system can be asked for this. */
  protected override async transferLeadership(): Promise<void> {}
}
