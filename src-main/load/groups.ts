/**
 * All client groups of a load. They share a clock, an outbox and the per-second counts; each group has its own open
 * loop.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { LoadChange } from '@shared/plan/load/load-change'
import { seededRandom, shuffled } from '@shared/stats/random'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { ServiceApi } from './api'
import { createClient } from './client'
import type { ClientPrograms } from './client-programs'
import { describedApi } from './described-api'
import { etcdApi } from './etcd-api'
import { faultlineApi } from './faultline-api'
import { Generator, type Totals } from './generator'
import { LoadIntervals } from './intervals'
import type { LongWaits } from './long-waits'
import { NamedLoad } from './named/load'
import { type Draws, NamedRequests } from './named/requests'
import type { UsualAnswers } from './named/usual-answers'
import type { GeneratorHealth, Outbox } from './outbox'
import { programApi } from './program-api'
import type { GroupConfig, WorkloadConfig } from './protocol'
import { RegisterWorkload } from './register'
import type { WorkloadDriver } from './workload'

const OVERDUE_MS = 1_000

/** Returns the api through which the register's requests reach the system. */
export function apiOf({ described, system, reads }: WorkloadConfig): ServiceApi {
  if (described?.kind === 'program') return programApi
  if (described?.kind === 'requests') return describedApi(described)
  return system === 'etcd' ? etcdApi(reads) : faultlineApi
}

/** Returns the workload of a client group. */
export type WorkloadOf = (group: GroupConfig) => WorkloadDriver

/** Reads all that the workload needs, so that none of it delays a request. */
export function loadWorkload(
  config: WorkloadConfig,
  secrets?: Secrets,
  draws?: Draws,
  usual?: UsualAnswers,
): WorkloadOf {
  const { described, seed } = config
  if (described?.kind !== 'named') {
    const api = apiOf(config)
    return () => new RegisterWorkload(api)
  }
  const requests = new NamedRequests(described, seed, secrets, draws, usual)
  return ({ load, nodes }) => new NamedLoad(requests, nodes, seededRandom(seed, `kept/${load.name}`))
}

export class ClientGroups {
  private readonly generators: Map<string, Generator>
  private readonly intervals = new LoadIntervals()
  private readonly goodWithinMs: number | null
  /** end of the load, ns since its start: as planned, or earlier if it was stopped */
  private endNs: number

  /**
   * @param now ns since the start of the load
   * @param programs the client programs of each group, if the system needs them
   */
  constructor(
    config: WorkloadConfig,
    workloadOf: WorkloadOf,
    private readonly outbox: Outbox,
    private readonly now: () => number,
    programs: ReadonlyMap<string, ClientPrograms>,
    longWaits?: LongWaits,
  ) {
    const { seed, durationMs, groups, traces } = config
    this.endNs = durationMs * 1e6
    this.goodWithinMs = config.goodWithinMs
    const generatorOf = (group: GroupConfig): Generator => {
      const workload = workloadOf(group)
      const nodes =
        config.system === 'etcd' ? shuffled(group.nodes, seededRandom(seed, `members/${group.load.name}`)) : group.nodes
      // A request that waits on would exceed a limit of connections.
      const mayWaitOn = longWaits && config.described?.kind === 'named' && group.load.client.pool === null
      const client = createClient(
        nodes,
        group.load.client,
        now,
        seededRandom(seed, `retries/${group.load.name}`),
        mayWaitOn ? longWaits.sampling(workload.api) : workload.api,
        programs.get(group.load.name),
      )
      return new Generator(
        seed,
        durationMs,
        group,
        workload,
        client,
        this.intervals,
        outbox,
        now,
        traceIds(traces, seed, group.load.name),
      )
    }
    this.generators = new Map(groups.map((group) => [group.load.name, generatorOf(group)]))
  }

  /**
   * Sends a few due requests of each group.
   *
   * @returns when to call this again, ns since the start of the load: a past time while requests wait, null if there
   *   are no more
   */
  sendDue(): number | null {
    let nextNs: number | null = null
    for (const generator of this.generators.values()) {
      generator.sendDue()
      const ownNs = generator.nextSendNs()
      if (ownNs !== null && (nextNs === null || ownNs < nextNs)) nextNs = ownNs
    }
    return nextNs
  }

  /** @returns the first time after `ns` at which a request will probably be due; null if there is none */
  dueAfter(ns: number): number | null {
    let firstNs = Infinity
    for (const generator of this.generators.values()) firstNs = Math.min(firstNs, generator.dueAfter(ns))
    return firstNs === Infinity ? null : firstNs
  }

  /** @returns why the change can't be applied, or null */
  change(group: string, id: string, change: LoadChange | null): Message | null {
    const generator = this.generators.get(group)
    if (!generator) return message.processes.load.noGroup(group)
    generator.change(id, change)
    return null
  }

  /** Names the current leader, for clients that follow it. */
  follow(leader: string): void {
    for (const generator of this.each()) generator.follow(leader)
  }

  stop(): void {
    for (const generator of this.each()) generator.stop()
    this.endNs = Math.min(this.endNs, Math.max(0, this.now()))
  }

  /** Passes all complete seconds to the outbox. @returns whether all requests of the load have settled */
  reportIntervals(): boolean {
    const due = this.each().flatMap((generator) => generator.nextNs() ?? [])
    // Before the end a higher rate may still add requests. The last second may be incomplete.
    const isOver = due.length === 0 && this.now() >= this.endNs
    const untilNs = isOver ? Math.ceil(this.endNs / 1e9) * 1e9 : Math.min(...due, this.now())
    this.outbox.addIntervals(this.intervals.takeComplete(untilNs))
    return isOver && this.each().every((generator) => generator.isDone())
  }

  /** @returns the current state of all groups */
  reading(): Omit<GeneratorHealth, 'loopLagMsMax' | 'cpuMs' | 'rssBytes'> {
    const groups = this.each().map((generator) => generator.reading())
    const sum = (numbers: number[]): number => numbers.reduce((total, number) => total + number, 0)
    const atNs = this.now()
    const oldestNs = this.each().flatMap((generator) => generator.oldestNs() ?? [])
    const oldestMs = oldestNs.length === 0 ? null : Math.max(0, (atNs - Math.min(...oldestNs)) / 1e6)
    const waitingFor = (ms: number | null): number =>
      ms === null ? 0 : sum(this.each().map((generator) => generator.waitingFor(ms)))
    return {
      atNs,
      oldestMs,
      inFlight: sum(groups.map(({ inFlight }) => inFlight)),
      overdue: waitingFor(OVERDUE_MS),
      late: waitingFor(this.goodWithinMs),
      groups,
    }
  }

  totals(): Totals {
    const all = this.each().map(({ totals }) => totals)
    return all.reduce((sum, { intended, notSent }) => ({
      intended: sum.intended + intended,
      notSent: sum.notSent + notSent,
    }))
  }

  close(): void {
    for (const generator of this.each()) generator.close()
  }

  private each(): Generator[] {
    return [...this.generators.values()]
  }
}

/**
 * Creates trace ids: the run's half, then a half drawn from the seed, so that the same seed samples the same requests.
 */
const WORD = 2 ** 32

/** @param runHalf 16 hex digits; undefined if tracing is off */
export function traceIds(runHalf: string | undefined, seed: number, group: string): () => string | undefined {
  if (runHalf === undefined) return () => undefined
  const random = seededRandom(seed, `traces/${group}`)
  const word = (): string =>
    Math.floor(random() * WORD)
      .toString(16)
      .padStart(8, '0')
  return () => `${runHalf}${word()}${word()}`
}
