/** Watches the links and the data: while the system is idle, or during one try of a request with its faults. */
import type { CallByCall, FaultOnCall } from '@shared/plan/call-by-call'
import { linkNames } from '@shared/plan/topology/services'
import type { Snapshot } from '@shared/run/data/snapshot'
import type { IdleAttempt, Observation, RequestOrder, SeenCall, TriedFault, Try } from '@shared/run/records/attempt'
import { backgroundOf } from '../../analysis/call-by-call/background'
import type { HeldRequest } from '../../workload/named/sender'
import type { Cluster } from '../cluster/cluster'
import { withoutSecrets } from '../processes/logs'
import type { Nodes, Waiting } from './nodes'
import { type Knowledge, learnedPace, type Pace, quietFromMs, UNKNOWN_PACE } from './pace'
import { CallNames } from './seen-calls'
import { TimeWindow } from './time-window'

/** The taps are asked this often while a call waits, and at least so often during a longer silence. */
const [ASK_EVERY_MS, ASK_WITHIN_MS] = [5, 50]

export interface TryOrder {
  /** absent = none */
  faults?: readonly FaultOnCall[]
  until: RequestOrder['until']
  /** `repeat`: the same bytes were sent before. `aside`: it prepares or checks an attempt, so the data isn't read */
  role: 'first' | 'repeat' | 'aside'
}

export class Observer {
  private background = backgroundOf([])
  private readonly paces = new Map<string, Pace>()
  private readonly names: CallNames
  private readonly ofWorkers: Set<string>
  /** links on which the taps have found calls, or on which the idle system sends data. Their bytes say nothing new */
  private readonly explained = new Set<string>()
  /** the data as it is now; null = it may have changed since */
  private snapshot: Snapshot | null = null

  constructor(
    private readonly cluster: Cluster,
    private readonly nodes: Nodes,
    private readonly section: CallByCall,
    private readonly halt: Waiting,
  ) {
    this.names = new CallNames((text) => withoutSecrets(cluster.lab.credentials.scrub(text)))
    this.ofWorkers = new Set(linkNames({ services: cluster.settings.services.filter(({ isWorker }) => isWorker) }))
  }

  paceOf(request: string): Pace {
    return this.paces.get(request) ?? UNKNOWN_PACE
  }

  /** From now on, the calls of these attempts don't keep a try from being quiet. */
  learnIdle(attempts: readonly IdleAttempt[]): void {
    this.background = backgroundOf(attempts)
  }

  async idle(forMs: number): Promise<Observation> {
    const before = await this.read()
    using window = await this.open([])
    await this.halt.orAfter(forMs)
    const calls = await window.look()
    for (const link of window.trafficMs.keys()) this.explained.add(link)
    return window.observation(calls, before, (this.snapshot = await this.read()))
  }

  /** Sends a request once, and resolves when its work is over, all faults are disarmed and all nodes run. */
  async try(request: HeldRequest, order: TryOrder): Promise<{ sent: Try; faults: TriedFault[] }> {
    const { halt, nodes, section } = this
    const { faults = [], until, role } = order
    if (await nodes.bringBack()) this.snapshot = null
    const read = async (): Promise<Snapshot> => (role === 'aside' ? {} : this.read())
    const before = (role !== 'aside' && this.snapshot) || (await read())
    this.snapshot = null
    using window = await this.open(faults)
    let restartedMs: number | null = null
    const answer = await request.send(section.timeoutMs)
    const answeredMs = window.nowMs()
    const isPlain = answer.outcome === 'ok' && faults.length === 0 && role !== 'repeat'
    const knowledge = this.knowledgeOf(request.name)
    let calls: SeenCall[] = []
    const look = async (): Promise<number> => {
      if (await nodes.bringBack()) restartedMs = window.nowMs()
      const nowMs = window.nowMs()
      calls = await window.look()
      for (const { link } of calls) this.explained.add(link)
      const unread = [...window.trafficMs].flatMap(([link, atMs]) => (this.explained.has(link) ? [] : atMs))
      const moment = { nowMs, answeredMs, calls, unreadMs: Math.max(0, ...unread), restartedMs, isPlain }
      const settledMs = until === 'settled' ? Math.max(answeredMs, restartedMs ?? 0) + section.settleMs : 0
      return Math.max(quietFromMs(moment, knowledge), settledMs) - nowMs
    }
    /** The data is read while the links are quiet, which a last look confirms. */
    const untilQuiet = async (sinceMs: number): Promise<Snapshot | null> => {
      const isOver = (): boolean =>
        halt.reason !== null || window.nowMs() > Math.max(sinceMs, restartedMs ?? 0) + this.limitMs
      while (!isOver()) {
        const leftMs = await look()
        if (leftMs > 0) await halt.orAfter(leftMs === Infinity ? ASK_EVERY_MS : Math.min(leftMs, ASK_WITHIN_MS))
        else {
          const after = await read()
          if (role === 'aside' || (await look()) <= 0) return after
        }
      }
      return null
    }
    let after = await untilQuiet(answeredMs)
    const hits = await window.disarm()
    // The end of a silence resets its connection, and the caller may act on that.
    if (hits.some(({ isHit, as }) => isHit && as === 'silence')) after = await untilQuiet(window.nowMs())
    else if (hits.some(({ killed }) => killed)) await look() // only now has the tap recorded the held call
    const seen = window.observation(calls, before, after ?? (await read()))
    const sent = { ...seen, answer, isQuiet: after !== null }
    if (isPlain && after) this.paces.set(request.name, learnedPace(sent, knowledge))
    if (role !== 'aside') this.snapshot = after
    return { sent, faults: hits }
  }

  /** how long the engine waits for quiet. A silent call has to outlast its caller's timeout */
  private get limitMs(): number {
    return this.section.timeoutMs + this.section.settleMs
  }

  private knowledgeOf(request: string): Knowledge {
    const { background, ofWorkers, section } = this
    return { pace: this.paceOf(request), background, ofWorkers, settleMs: section.settleMs }
  }

  private async read(): Promise<Snapshot> {
    return (await this.cluster.system.data?.snapshot()) ?? {}
  }

  private open(faults: readonly FaultOnCall[]): Promise<TimeWindow> {
    const { cluster, nodes, names, background } = this
    return TimeWindow.open({ cluster, nodes, names, background }, faults)
  }
}
