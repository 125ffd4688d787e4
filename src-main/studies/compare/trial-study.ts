/**
 * The study that crashes the leader of each configuration's cluster again and again, and compares the times to recover.
 * Its measurements are trials on warm clusters, which take a second where a run takes many.
 *
 * A round is called a block here, and also has a trial of the control. A disturbed block is repeated as a whole.
 */
import { cpus } from 'node:os'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import type { TrialComparison } from '@shared/plan/variants/comparison'
import type { Comparison } from '@shared/run/studies/comparison'
import { type Agenda, interleaved, lackingSlots, type Slot, type StudyHeader } from '@shared/run/studies/study'
import { ascending, quantile } from '@shared/stats/quantiles'
import { seededRandom } from '@shared/stats/random'
import { comparisonOf } from './analysis/compare'
import { SUSPENDED_LIMIT_MS } from '../../judge/fidelity'
import { platform } from '../../lab/platform'
import { RunClock } from '../../lab/processes/clock'
import { logWritesMs } from '../../run/calibrate'
import { Study, type StudyRequest } from '../study'
import { CALM_MS, CALM_TOGETHER, calmMs, estimatedMs } from './estimate'
import { FreshCluster, freshLimitMs } from './fresh-cluster'
import { TrialCluster } from './trial-cluster'

const say = message.configurations

/**
 * Clusters stay suspended between their trials if they fit into half of the free memory. Otherwise, and for described
 * systems, each trial starts its own cluster.
 */
const NODE_BYTES = 80e6
/**
 * While a cluster waits for its election timeout, the computer should be idle. With less free CPU time than this,
 * others delay the nodes.
 */
const FREE_CORES_MIN = 0.5
/** The system counts CPU time in steps of 10 ms, so shorter times say nothing. */
const CPU_MS_MIN = 400
/** Share of the blocks that may be repeated. After that, disturbed trials count, and the result says so. */
const REPEATED_SHARE = 0.5
const LIMIT_MS = 5_000
/** The time of an fsync is measured for this long, before the clusters start. */
const FSYNCS_MS = 500

export class TrialStudy extends Study<Comparison> {
  protected override readonly isExtensible = true
  private readonly clock = new RunClock()
  /** by the index of their configuration, which is the name of their variant; the last one is the control */
  private readonly all: readonly Plan[]
  private readonly clusters = new Map<number, TrialCluster>()
  /** why trials that count were disturbed */
  private readonly disturbed: Text[] = []
  private readonly limitMs: number
  private readonly isWarm: boolean
  private readonly estimateMs: number | null
  private fsyncMs: number | null = null
  /** number of blocks that were repeated */
  private repeated = 0
  /** the block in progress: the clock's skew at its start, and the CPU times during its elections */
  private block: { round: number; skewMs: number; cpuMs: TrialCluster['cpuMs'] } | null = null
  /** the last trial's cluster gets its node back while the next cluster resumes */
  private recovering: Promise<void> = Promise.resolve()
  private computed: { blocks: number; result: Comparison } | null = null

  constructor(
    private readonly comparison: TrialComparison,
    request: StudyRequest<Comparison>,
  ) {
    const plans = [...comparison.configurations, comparison.configurations[0]!].map(({ plan }) => plan)
    super('trials', plans, request)
    this.all = plans
    this.limitMs = Math.max(
      LIMIT_MS,
      ...plans.map(({ cluster }) => freshLimitMs(cluster) || 10 * cluster.raft.electionTimeoutMs[1]),
    )
    this.estimateMs = estimatedMs(comparison, request.store.studies.list('trials'))
    this.isWarm =
      plans.every((plan) => has(plan, 'raft')) &&
      plans.reduce((sum, { cluster }) => sum + cluster.nodes.length, 0) * NODE_BYTES <= platform.availableBytes() / 2
  }

  protected override agenda(): Agenda {
    const { seeds } = this.request
    const done = new Set(this.records().trials.map(({ configuration, block }) => `${configuration}/${block - 1}`))
    const lacking = this.all.flatMap((_, index) =>
      lackingSlots(
        String(index),
        seeds.map((_seed, round) => done.has(`${index}/${round}`)),
      ),
    )
    const first = lacking.reduce((least, { round }) => Math.min(least, round), Infinity)
    const [next = null] = interleaved(
      lacking.filter(({ round }) => round === first),
      seeds[0]!,
      String(this.repeated),
    )
    return { next, done: this.all.length * seeds.length - lacking.length, left: lacking.length }
  }

  /** Extrapolates from the trials so far, once every configuration had one. */
  protected override leftMs(left: number, { count, ms }: { count: number; ms: number }): number | null {
    if (count < (this.isWarm ? this.all.length : 1)) return this.estimateMs
    return (left * ms) / count + calmMs(this.comparison.configurations.length)
  }

  protected override async measure(): Promise<void> {
    try {
      this.fsyncMs = quantile(ascending(await logWritesMs(this.request.data.root, FSYNCS_MS)), 0.99)
      for (const index of this.all.keys()) if (this.isWarm && !this.isOver) await this.clusterOf(index)
      await super.measure()
      if (this.isOver) return
      this.report('calm')
      await this.countNeedlessElections()
    } finally {
      this.computed = null
    }
  }

  protected override async perform({ variant, round }: Slot): Promise<void> {
    const { store, seeds } = this.request
    const [configuration, block] = [Number(variant), round + 1]
    if (this.block?.round !== round) this.block = { round, skewMs: this.clock.skewMs(), cpuMs: { free: 0, all: 0 } }
    const [cluster] = await Promise.all([this.healthyCluster(configuration), this.recovering])
    cluster.takeProblems()
    const moment = seededRandom(seeds[0]!, `trial/${block}/${variant}/${this.repeated}`)()
    const times = await cluster.crashLeader(this.limitMs, moment)
    if (this.stoppedBy !== null) return
    await this.expectSamePrograms()
    this.recovering = this.isWarm ? cluster.recover().catch(() => undefined) : this.end(configuration) // `resume` reports a failure
    store.trials.add(this.id, { configuration, block, ...times })
    const disturbance = this.disturbance(cluster)
    if (disturbance === null) return
    this.block = null
    if (this.repeated >= REPEATED_SHARE * seeds.length) return void this.disturbed.push(disturbance)
    this.repeated++
    this.note(say.progress.blockRepeated(block, disturbance))
    store.trials.markDisturbed(this.id, block, disturbance)
  }

  protected override abort(): void {
    for (const cluster of this.clusters.values()) cluster.abort()
  }

  protected override async cleanUp(): Promise<void> {
    await Promise.all([this.recovering, ...[...this.clusters.keys()].map((index) => this.end(index))])
  }

  /** The statistics take long with many configurations, so they are computed once for each block, and at the end. */
  protected override combine(header: StudyHeader): Comparison {
    const records = this.records()
    const blocks = Math.floor(records.trials.length / this.all.length)
    if (this.computed?.blocks === blocks) return this.computed.result
    const conditions = {
      warnings: this.disturbed.length === 0 ? [] : [say.disturbed(this.disturbed.length, this.disturbed[0]!)],
      limit_ms: this.limitMs,
      fsync_p99_ms: this.fsyncMs === null ? null : Number(this.fsyncMs.toPrecision(3)),
    }
    this.computed = { blocks, result: comparisonOf({ ...header, ...conditions }, this.comparison, records) }
    return this.computed.result
  }

  /** Returns what has disturbed the block in progress, up to this cluster's trial; null = nothing. */
  private disturbance(cluster: TrialCluster): Text | null {
    const { cpuMs, skewMs } = this.block!
    cpuMs.free += cluster.cpuMs.free
    cpuMs.all += cluster.cpuMs.all
    const [problem] = cluster.takeProblems()
    if (problem !== undefined) return problem
    if (Math.abs(this.clock.skewMs() - skewMs) > SUSPENDED_LIMIT_MS) return say.progress.suspended
    const freeCores = (cpus().length * cpuMs.free) / cpuMs.all
    return cpuMs.all >= CPU_MS_MIN && freeCores < FREE_CORES_MIN ? say.progress.busy(freeCores.toFixed(1)) : null
  }

  /** Disturbs healthy clusters, all in the same way, and counts their elections. */
  private async countNeedlessElections(): Promise<void> {
    const { configurations, stallMs } = this.comparison
    const known = this.records().calm.map(({ configuration }) => configuration)
    const rest = configurations.map((_, index) => index).filter((index) => !known.includes(index))
    while (rest.length > 0 && this.stoppedBy === null) {
      await Promise.all(
        rest.splice(0, CALM_TOGETHER).map(async (configuration) => {
          const cluster = await this.clusterOf(configuration)
          await cluster.resume()
          const elections = await cluster.countElections(CALM_MS, stallMs)
          await this.expectSamePrograms()
          if (this.stoppedBy === null)
            this.request.store.trials.addCalm(this.id, { configuration, elections, seconds: CALM_MS / 1_000 })
          await this.end(configuration)
        }),
      )
    }
  }

  /** Resumes a cluster. One that doesn't recover from its last trial is replaced. */
  private async healthyCluster(index: number): Promise<TrialCluster> {
    const cluster = await this.clusterOf(index)
    try {
      await cluster.resume()
      return cluster
    } catch (error) {
      if (this.stoppedBy !== null) throw error
      this.note(say.progress.clusterReplaced(errorText(error)))
      await this.end(index)
      const other = await this.clusterOf(index)
      await other.resume()
      return other
    }
  }

  private async clusterOf(index: number): Promise<TrialCluster> {
    const running = this.clusters.get(index)
    if (running) return running
    const plan = this.all[index]!
    const cluster = new (has(plan, 'operators') ? TrialCluster : FreshCluster)(
      this.request.data,
      plan,
      this.systems[index]!.create,
    )
    this.clusters.set(index, cluster)
    await cluster.start()
    cluster.suspend()
    return cluster
  }

  private async end(index: number): Promise<void> {
    const cluster = this.clusters.get(index)
    this.clusters.delete(index) // so that the next trial doesn't use it
    const left = (await cluster?.stop()) ?? []
    for (const what of left) this.note(say.progress.notCleanedUp(what))
  }

  private records() {
    return this.request.store.trials.load(this.id)
  }
}
