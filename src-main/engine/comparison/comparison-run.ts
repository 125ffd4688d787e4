/**
 * Measures the configurations of a plan: crashes the leader of each cluster again and again, and compares the times to
 * recover.
 *
 * Trials run in blocks. A block has one trial of every configuration, in random order, so that whatever changes on the
 * computer affects all of them. A disturbed block is repeated. Every trial is stored at once, so a comparison that was
 * cut off can continue.
 */
import { cpus, freemem } from 'node:os'
import { textOf } from '@shared/failure'
import { listed } from '@shared/languages/en/grammar'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { PlanComparison } from '@shared/plan/comparison'
import type { Plan } from '@shared/plan/plan'
import type { Comparison, ComparisonProgress } from '@shared/run/comparison'
import type { RunEnd } from '@shared/run/report'
import { ascending, quantile } from '@shared/stats/quantiles'
import { seededRandom, shuffled } from '@shared/stats/random'
import { comparisonOf } from '../../analysis/comparison/compare'
import { SUSPENDED_LIMIT_MS } from '../../analysis/judge/fidelity'
import { type Measuring, reserveMeasuring } from '../../janitor/measuring'
import { newRunId } from '../../store/runs'
import type { Store } from '../../store/store'
import { RunClock } from '../processes/clock'
import type { DataFolder } from '../processes/paths'
import { locateToxiproxy } from '../processes/toxiproxy'
import { logWritesMs } from '../run/calibrate'
import { type LocatedSystem, locateSystem } from '../systems'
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

export interface ComparisonRequest {
  plan: Plan
  comparison: PlanComparison
  planText: string
  seed: number
  store: Store
  data: DataFolder
  /** id of a comparison to continue */
  continued?: string
  onProgress?: (progress: ComparisonProgress) => void
  onNote?: (text: Message) => void
}

export class ComparisonRun {
  readonly id: string
  private readonly clock = new RunClock()
  /** by the index of their configuration; the last one is the control */
  private readonly plans: readonly Plan[]
  private readonly clusters = new Map<number, TrialCluster>()
  private readonly invalid: Text[] = []
  /** why trials that count were disturbed */
  private readonly disturbed: Text[] = []
  private readonly limitMs: number
  private readonly isWarm: boolean
  private readonly before: { startedWallMs: number; seconds: number }
  private measuring: Measuring | null = null
  /** by the index of their configuration, like the plans */
  private readonly systems: LocatedSystem[] = []
  private fsyncMs: number | null = null
  private stoppedBy: string | null = null
  private repeated = 0
  private repeating: ComparisonProgress['repeated'] = null
  /** so that a repeated block doesn't take the progress back */
  private mostDone = 0
  /** the last trial's cluster gets its node back while the next cluster resumes */
  private recovering: Promise<void> = Promise.resolve()
  /** when the first trial of this process began, and how many it has done */
  private trialsFromMs = 0
  private trialsDone = 0
  private step: ComparisonProgress['step'] = 'starting'
  private readonly estimateMs: number | null
  private latest: Comparison | null = null

  constructor(private readonly request: ComparisonRequest) {
    const { comparison, store, continued } = request
    this.id = continued ?? newRunId(this.clock.startedWallMs, Math.random)
    this.plans = [...comparison.configurations, comparison.configurations[0]!].map(({ plan }) => plan)
    this.limitMs = Math.max(
      LIMIT_MS,
      ...this.plans.map(({ cluster }) => freshLimitMs(cluster) || 10 * cluster.raft.electionTimeoutMs[1]),
    )
    this.estimateMs = estimatedMs(comparison, store.comparisons.list())
    this.isWarm =
      !this.plans.some(({ cluster }) => cluster.described) &&
      this.plans.reduce((sum, { cluster }) => sum + cluster.nodes.length, 0) * NODE_BYTES <= freemem() / 2
    this.before = (continued === undefined ? null : store.comparisons.load(continued)) ?? {
      startedWallMs: this.clock.startedWallMs,
      seconds: 0,
    }
  }

  /** Reserves this computer for measuring and stores the comparison. @throws FaultlineError when it can't begin */
  async begin(): Promise<void> {
    const { store, plan, planText, seed, comparison, continued } = this.request
    await locateToxiproxy()
    for (const { cluster } of this.plans) this.systems.push(await locateSystem(cluster))
    this.measuring = reserveMeasuring()
    const { trials } = comparison
    try {
      if (continued !== undefined) store.comparisons.reopen(continued, trials)
      else
        store.comparisons.create({
          comparison: this.id,
          title: plan.title,
          planText,
          seed,
          trials,
          startedWallMs: Math.round(this.clock.startedWallMs),
        })
    } catch (error) {
      this.measuring.release()
      throw error
    }
  }

  /**
   * Measures, cleans up and returns the result, also of a comparison that was stopped or failed. `begin` must have
   * succeeded.
   */
  async execute(): Promise<Comparison> {
    let end: RunEnd = 'COMPLETED'
    try {
      await this.measure()
    } catch (error) {
      if (this.stoppedBy === null) {
        end = 'ERRORED'
        this.invalid.push(textOf(error))
      }
    }
    if (this.stoppedBy !== null) end = 'CANCELED'
    try {
      await this.cleanUp()
      const result = this.result(end)
      this.request.store.comparisons.close(this.id, end, result.seconds, result)
      this.step = 'ended'
      this.request.onProgress?.(this.progress(result))
      return result
    } finally {
      this.measuring!.release()
    }
  }

  /** Ends the comparison at once. What was measured is kept. */
  stop(by: string): void {
    if (this.stoppedBy !== null || this.step === 'cleanup' || this.step === 'ended') return
    this.stoppedBy = by
    this.step = 'stopping'
    this.reportTrial()
    for (const cluster of this.clusters.values()) cluster.abort()
  }

  private async measure(): Promise<void> {
    this.fsyncMs = quantile(ascending(await logWritesMs(this.request.data.root, FSYNCS_MS)), 0.99)
    this.report('starting')
    if (this.isWarm) for (const index of this.plans.keys()) await this.clusterOf(index)
    this.trialsFromMs = performance.now()
    this.report('trials')
    for (let block = 1; block <= this.request.comparison.trials && this.stoppedBy === null; block++) {
      await this.measureBlock(block)
      this.report('trials')
    }
    if (this.stoppedBy !== null) return
    this.report('calm')
    await this.countNeedlessElections()
  }

  /** Runs the trials that a block lacks, and repeats the whole block if something disturbed it. */
  private async measureBlock(block: number): Promise<void> {
    const { store, seed, comparison } = this.request
    for (;;) {
      const random = seededRandom(seed, `comparison/${block}/${this.repeated}`)
      const done = new Set(
        this.records()
          .trials.filter((trial) => trial.block === block)
          .map(({ configuration }) => configuration),
      )
      const missing = shuffled([...this.plans.keys()], random).filter((index) => !done.has(index))
      if (missing.length === 0) return void (this.repeating = null)
      const skewMs = this.clock.skewMs()
      let disturbance: Text | null = null
      const cpuMs = { free: 0, all: 0 }
      for (const configuration of missing) {
        const [cluster] = await Promise.all([this.healthyCluster(configuration), this.recovering])
        cluster.takeProblems()
        const times = await cluster.crashLeader(this.limitMs, random())
        if (this.stoppedBy !== null) return
        this.recovering = this.isWarm ? cluster.recover().catch(() => undefined) : this.end(configuration) // `resume` reports a failure
        this.trialsDone++
        store.comparisons.addTrial(this.id, { configuration, block, ...times }, this.seconds())
        cpuMs.free += cluster.cpuMs.free
        cpuMs.all += cluster.cpuMs.all
        disturbance ??= this.disturbance(cluster, cpuMs, skewMs)
        this.reportTrial()
        if (disturbance !== null) break
      }
      if (disturbance === null) return void (this.repeating = null)
      if (this.repeated >= REPEATED_SHARE * comparison.trials) {
        this.disturbed.push(disturbance)
        continue // measures the rest of the block
      }
      this.repeated++
      this.request.onNote?.(say.progress.blockRepeated(block, disturbance))
      store.comparisons.markDisturbed(this.id, block, disturbance)
      this.repeating = { block, why: disturbance }
      this.reportTrial()
    }
  }

  /** @param cpuMs of the block so far */
  private disturbance(cluster: TrialCluster, cpuMs: TrialCluster['cpuMs'], skewMs: number): Text | null {
    const [problem] = cluster.takeProblems()
    if (problem !== undefined) return problem
    if (Math.abs(this.clock.skewMs() - skewMs) > SUSPENDED_LIMIT_MS) return say.progress.suspended
    const freeCores = (cpus().length * cpuMs.free) / cpuMs.all
    return cpuMs.all >= CPU_MS_MIN && freeCores < FREE_CORES_MIN ? say.progress.busy(freeCores.toFixed(1)) : null
  }

  /** Disturbs healthy clusters, all in the same way, and counts their elections. */
  private async countNeedlessElections(): Promise<void> {
    const { store, comparison } = this.request
    const known = this.records().calm.map(({ configuration }) => configuration)
    const rest = comparison.configurations.map((_, index) => index).filter((index) => !known.includes(index))
    while (rest.length > 0 && this.stoppedBy === null) {
      await Promise.all(
        rest.splice(0, CALM_TOGETHER).map(async (configuration) => {
          const cluster = await this.clusterOf(configuration)
          await cluster.resume()
          const elections = await cluster.countElections(CALM_MS)
          if (this.stoppedBy === null)
            store.comparisons.addCalm(this.id, { configuration, elections, seconds: CALM_MS / 1_000 })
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
      this.request.onNote?.(say.progress.clusterReplaced(textOf(error)))
      await this.end(index)
      const other = await this.clusterOf(index)
      await other.resume()
      return other
    }
  }

  private async clusterOf(index: number): Promise<TrialCluster> {
    const running = this.clusters.get(index)
    if (running) return running
    const plan = this.plans[index]!
    const cluster = new (plan.cluster.described ? FreshCluster : TrialCluster)(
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
    for (const what of left) this.request.onNote?.(say.progress.notCleanedUp(what))
  }

  private async cleanUp(): Promise<void> {
    this.step = 'cleanup'
    this.reportTrial()
    await Promise.all([this.recovering, ...[...this.clusters.keys()].map((index) => this.end(index))])
  }

  private records() {
    return this.request.store.comparisons.load(this.id)!.records
  }

  private seconds(): number {
    return Math.round(this.before.seconds * 10 + this.clock.nowNs() / 1e8) / 10
  }

  private result(end: RunEnd): Comparison {
    const { plan, comparison, seed } = this.request
    const header = {
      comparison: this.id,
      title: plan.title,
      started: new Date(this.before.startedWallMs).toISOString(),
      end,
      invalid: [...this.invalid],
      warnings: this.disturbed.length === 0 ? [] : [say.disturbed(this.disturbed.length, this.disturbed[0]!)],
      seconds: this.seconds(),
      seed,
      system: listed([...new Set(this.systems.map(({ name }) => name))]),
      limit_ms: this.limitMs,
      fsync_p99_ms: this.fsyncMs === null ? null : Number(this.fsyncMs.toPrecision(3)),
    }
    return comparisonOf(header, comparison, this.records())
  }

  private report(step: ComparisonProgress['step']): void {
    if (this.stoppedBy === null) this.step = step
    this.latest = this.result('COMPLETED')
    this.request.onProgress?.(this.progress(this.latest))
  }

  /** Reports a trial without computing the statistics again, which takes long with many configurations. */
  private reportTrial(): void {
    if (this.latest) this.request.onProgress?.(this.progress(this.latest))
  }

  /** Extrapolates from the trials so far, once every configuration had one. */
  private leftMs(left: number): number | null {
    const { comparison } = this.request
    if (this.step !== 'starting' && this.step !== 'trials') return null
    if (this.trialsDone < (this.isWarm ? this.plans.length : 1)) return this.estimateMs
    return (left * (performance.now() - this.trialsFromMs)) / this.trialsDone + calmMs(comparison.configurations.length)
  }

  private progress(result: Comparison): ComparisonProgress {
    const { trials } = this.records()
    const of = this.plans.length * this.request.comparison.trials
    const measured = Math.min(of, trials.length)
    this.mostDone = Math.max(this.mostDone, measured)
    return {
      comparison: this.id,
      step: this.step,
      done: this.mostDone,
      of,
      repeated: this.repeating,
      leftMs: this.leftMs(of - measured),
      result,
      trials,
    }
  }
}
