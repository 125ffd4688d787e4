/** Watches the links and the data: while the system is idle, or during one try of a request with its faults. */
import type { CallByCall, FaultOnCall } from '@shared/call-by-call/settings'
import { linkNames } from '@shared/plan/topology/services'
import type { Snapshot } from '@shared/call-by-call/data/snapshot'
import type { IdleAttempt, Observation, RequestOrder, TriedFault, Try } from '@shared/run/records/attempt'
import { backgroundOf } from '../search/background'
import type { HeldRequest } from '../../load/named/sender'
import type { Cluster } from '../../cluster/cluster'
import { withoutSecrets } from '../../lab/processes/logs'
import { CallNames } from './call-names'
import type { Nodes, Waiting } from './nodes'
import {
  type Knowledge,
  learnedPace,
  type Moment,
  type RequestPace,
  quietFromMs,
  UNKNOWN_PACE,
  withAbandoned,
} from './pace'
import { readWhenQuiet, type Watching } from './quiet-reading'
import { TimeWindow } from './time-window'

export interface TryOrder {
  /** absent = none */
  faults?: readonly FaultOnCall[]
  until: RequestOrder['until']
  /** `repeat`: the same bytes were sent before. `aside`: it prepares or checks an attempt, so the data isn't read */
  role: 'first' | 'repeat' | 'aside'
  /** Whether the data shows that the work is over. Until then the try is watched on, for at most `settleMs` */
  isAtRest?: ((sent: Try) => boolean) | undefined
}

export class Observer {
  private background = backgroundOf([])
  private readonly paces = new Map<string, RequestPace>()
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

  paceOf(request: string): RequestPace {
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
    const { faults = [], until, role, isAtRest } = order
    if (await nodes.bringBack()) this.snapshot = null
    const read = async (): Promise<Snapshot> => (role === 'aside' ? {} : this.read())
    const before = (role !== 'aside' && this.snapshot) || (await read())
    this.snapshot = null
    this.names.learn(request.values)
    using window = await this.open(faults)
    const answer = await request.send(section.timeoutMs)
    const isOk = answer.outcome === 'ok'
    const isPlain = isOk && faults.length === 0 && role !== 'repeat'
    const knowledge = this.knowledgeOf(request.name)
    const answeredMs = window.nowMs()
    let moment: Moment = { nowMs: answeredMs, answeredMs, isOk, isPlain, calls: [], unreadMs: 0, restartedMs: null }
    const sentWith = (after: Snapshot, isQuiet: boolean): Try => ({
      ...window.observation([...moment.calls], before, after),
      answer,
      isQuiet,
    })
    const settledMs = (): number => Math.max(answeredMs, moment.restartedMs ?? 0) + section.settleMs
    const watching: Watching<Snapshot> = {
      nowMs: () => window.nowMs(),
      wait: (ms) => halt.orAfter(ms),
      look: async () => {
        moment = await this.look(window, moment)
        return Math.max(quietFromMs(moment, knowledge), until === 'settled' ? settledMs() : 0)
      },
      read,
      isFinal: (after, readMs) => isAtRest === undefined || readMs >= settledMs() || isAtRest(sentWith(after, true)),
      readsEarly: isAtRest !== undefined,
    }
    // A silent call has to outlast its caller's timeout.
    const limitMs = section.timeoutMs + section.settleMs
    const watchFrom = (sinceMs: number): Promise<Snapshot | null> =>
      readWhenQuiet(
        watching,
        () => halt.reason !== null || window.nowMs() > Math.max(sinceMs, moment.restartedMs ?? 0) + limitMs,
      )
    let after = await watchFrom(answeredMs)
    const hits = await window.disarm()
    // The end of a silence resets its connection, and the caller may act on that.
    if (hits.some(({ isHit, as }) => isHit && as === 'silence')) after = await watchFrom(window.nowMs())
    else if (hits.some(({ killed }) => killed)) await watching.look() // only now has the tap recorded the held call
    const sent = sentWith(after ?? (await read()), after !== null)
    if (after) this.paces.set(request.name, isPlain ? learnedPace(sent, knowledge) : withAbandoned(moment, knowledge))
    if (role !== 'aside') this.snapshot = after
    return { sent, faults: hits }
  }

  /** Brings back the nodes that are down, and asks the taps. */
  private async look(window: TimeWindow, last: Moment): Promise<Moment> {
    const restartedMs = (await this.nodes.bringBack()) ? window.nowMs() : last.restartedMs
    const nowMs = window.nowMs()
    const calls = await window.look()
    for (const { link } of calls) this.explained.add(link)
    const unread = [...window.trafficMs].flatMap(([link, atMs]) => (this.explained.has(link) ? [] : atMs))
    return { ...last, nowMs, calls, unreadMs: Math.max(0, ...unread), restartedMs }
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
