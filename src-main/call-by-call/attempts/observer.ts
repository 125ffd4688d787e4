/** Watches the links and the data: while the system is idle, or during one try of a request with its faults. */
import { type CallByCall, callerOf, type FaultOnCall, restartedBy } from '@shared/call-by-call/settings'
import { linkNames } from '@shared/plan/topology/services'
import type { Committed } from '@shared/call-by-call/data/writes'
import type {
  IdleAttempt,
  Observation,
  RequestOrder,
  SeenAnswer,
  SeenCall,
  TriedFault,
  Try,
} from '@shared/run/records/attempt'
import { backgroundOf } from '../search/background'
import { linksAwaitingMessages } from '../search/messages'
import type { HeldRequest, HeldView, ViewAnswer } from '../../load/named/sender'
import type { Cluster } from '../../cluster/cluster'
import { withoutSecrets } from '../../lab/processes/logs'
import { CallNames } from './call-names'
import { normalize, type Reference } from './cells'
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
import { type DataSeen, sumUp } from './row-changes'
import { TimeWindow } from './time-window'
import type { Views } from './views'

const NO_DATA: Committed = { tables: [], unseen: [], writes: {}, stores: [] }
/** A reading request that doesn't show a write yet is sent this often. */
const VIEW_EVERY_MS = 100

/** What a try needs of a request. */
type Sendable = Pick<HeldRequest, 'name' | 'values' | 'fields' | 'send'>

export interface TryOrder {
  /** absent = none */
  faults?: readonly FaultOnCall[]
  until: RequestOrder['until']
  /** `repeat`: the same bytes were sent before. `varied`: it has another value. `aside`: it prepares or checks an attempt, so the data isn't read */
  role: 'first' | 'repeat' | 'varied' | 'aside'
  /** The system may still be broken, so the try says nothing about the pace of its request. */
  isProbe?: true
  /** Whether the data shows that the work is over. Until then the try is watched on, for at most `restMs` */
  isAtRest?: ((sent: Try) => boolean) | undefined
  /** absent = `settleMs` */
  restMs?: number
  /** the calls that the request makes without a fault, once they are known */
  usual?: readonly SeenCall[]
  /** the reading requests to ask afterwards */
  views?: Views | undefined
}

export class Observer {
  /** the latest one */
  window: TimeWindow | null = null
  private background = backgroundOf([])
  private readonly paces = new Map<string, RequestPace>()
  private readonly names: CallNames
  private readonly ofWorkers: Set<string>
  /** links on which the taps have found calls, or on which the idle system sends data. Their bytes say nothing new */
  private readonly explained = new Set<string>()
  /** Requests share the code that makes their calls, so a caller has to be seen to give up only once. */
  private abandoned = UNKNOWN_PACE.abandoned
  /** the reading requests that were seen to make no call after their answers */
  private readonly promptViews = new Set<string>()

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
    await this.read()
    using window = await this.open([])
    await this.halt.orAfter(forMs)
    const calls = await window.look()
    for (const link of window.trafficMs.keys()) this.explained.add(link)
    return window.observation(calls, sumUp([await this.read()], referenceOf({ values: [], fields: [] })))
  }

  /** Sends the reading requests that are new, all in one try, to learn whether they work on after their answers. */
  async learnViews(views: readonly HeldView[]): Promise<void> {
    const unknown = views.filter(({ name }) => !this.promptViews.has(name) && !this.paces.has(name))
    if (unknown.length === 0) return
    const name = unknown.map((view) => view.name).join(' ')
    const send = async (withinMs: number): Promise<SeenAnswer> => {
      const beganMs = performance.now()
      for (const view of unknown) await view.send(withinMs)
      return { outcome: 'ok', tookMs: performance.now() - beganMs }
    }
    await this.aside(name, send)
    if (this.paceOf(name).late.size === 0) for (const view of unknown) this.promptViews.add(view.name)
  }

  /** Sends a reading request. If it may work on after its answer, this waits for that too. */
  async view(view: HeldView): Promise<ViewAnswer> {
    const { usual, late } = this.paceOf(view.name)
    const isPrompt = usual === null ? this.promptViews.has(view.name) : late.size === 0
    if (isPrompt) return view.send(this.section.timeoutMs)
    let seen: ViewAnswer
    await this.aside(view.name, async (withinMs) => (seen = await view.send(withinMs)).answer)
    return seen!
  }

  /** Sends a request once, and resolves when its work is over, all faults are disarmed and all nodes run. */
  async try(request: Sendable, order: TryOrder): Promise<{ sent: Try; faults: TriedFault[] }> {
    const { sent, faults, settledMs } = await this.watch(request, order)
    const { views, isAtRest } = order
    if (views === undefined) return { sent, faults }
    // Their calls and their own writes are no part of the try.
    const beganMs = performance.now()
    let { watchedMs } = sent
    const changes = await views.changes(referenceOf(request), async (soFar) => {
      if (!isAtRest || isAtRest({ ...sent, views: soFar }) || this.halt.reason) return false
      watchedMs = Math.round(sent.watchedMs + performance.now() - beganMs)
      if (watchedMs >= settledMs) return false
      await this.halt.orAfter(VIEW_EVERY_MS)
      return true
    })
    return { sent: { ...sent, views: changes, watchedMs }, faults }
  }

  private async aside(name: string, send: Sendable['send']): Promise<void> {
    await this.watch({ name, values: [], fields: [], send }, { until: 'quiet', role: 'aside' })
  }

  private async watch(request: Sendable, order: TryOrder) {
    const { halt, nodes, section } = this
    const { faults = [], until, role, isAtRest, restMs, usual = [] } = order
    await nodes.bringBack()
    const readings: Committed[] = []
    const read = async (): Promise<DataSeen> => {
      readings.push(role === 'aside' ? NO_DATA : await this.read())
      return sumUp(readings, referenceOf(request))
    }
    if (role !== 'aside') await this.read()
    this.names.learn(request.values)
    using window = await this.open(faults)
    const answer = await request.send(section.timeoutMs)
    const isOk = answer.outcome === 'ok'
    const isPlain = isOk && faults.length === 0 && (role === 'first' || role === 'aside')
    const knowledge = this.knowledgeOf(request.name)
    const answeredMs = window.nowMs()
    let moment: Moment = { nowMs: answeredMs, answeredMs, isOk, isPlain, calls: [], unreadMs: 0, restartedMs: null }
    const sentWith = (after: DataSeen, isQuiet: boolean): Try => ({
      ...window.observation([...moment.calls], after),
      answer,
      isQuiet,
    })
    const settledMs = (afterMs = section.settleMs): number => Math.max(answeredMs, moment.restartedMs ?? 0) + afterMs
    const watching: Watching<DataSeen> = {
      nowMs: () => window.nowMs(),
      wait: (ms) => halt.orAfter(ms),
      look: async () => {
        moment = await this.look(window, moment)
        return Math.max(quietFromMs(moment, knowledge), until === 'settled' ? settledMs() : 0)
      },
      read,
      isFinal: (after, readMs) =>
        isAtRest === undefined || readMs >= settledMs(restMs) || isAtRest(sentWith(after, true)),
      readsEarly: isAtRest !== undefined,
    }
    // A silent call has to outlast its caller's timeout.
    const limitMs = section.timeoutMs + (restMs ?? section.settleMs)
    const watchFrom = (sinceMs: number): Promise<DataSeen | null> =>
      readWhenQuiet(
        watching,
        () => halt.reason !== null || window.nowMs() > Math.max(sinceMs, moment.restartedMs ?? 0) + limitMs,
      )
    let after = await watchFrom(answeredMs)
    const hits = await window.disarm()
    // The end of a silence resets its connection, and the caller may act on that.
    if (hits.some(({ isHit, as }) => isHit && as === 'silence')) after = await watchFrom(window.nowMs())
    else if (hits.some(({ killed }) => killed)) await watching.look() // only now has the tap recorded the held call
    // A message that waits for its consumer is not lost, and must not arrive during a later attempt.
    const restarted = hits.flatMap((fault) => (fault.killed && restartedBy(fault)) ?? [])
    const awaiting = linksAwaitingMessages(moment, usual, restarted)
    for (const node of nodes.callersOf(awaiting)) await nodes.kill(node)
    if (awaiting.length > 0) after = await watchFrom(window.nowMs())
    const stillAwaiting = linksAwaitingMessages(moment, usual, restarted)
    const notReconnected = awaiting.filter((link) => !stillAwaiting.includes(link)).map(callerOf)
    const sent = {
      ...sentWith(after ?? (await read()), after !== null),
      ...(notReconnected.length > 0 && { notReconnected }),
    }
    if (after && isPlain && !order.isProbe) this.paces.set(request.name, learnedPace(sent, knowledge))
    else if (after) this.abandoned = withAbandoned(moment, knowledge).abandoned
    return { sent, faults: hits, settledMs: settledMs() }
  }

  /** Restarts what the faults name, brings back the nodes that are down, and asks the taps. */
  private async look(window: TimeWindow, last: Moment): Promise<Moment> {
    if (last.isOk) await window.restartCallees()
    const restartedMs = (await this.nodes.bringBack()) ? window.nowMs() : last.restartedMs
    const nowMs = window.nowMs()
    const calls = await window.look()
    for (const { link } of calls) this.explained.add(link)
    const unread = [...window.trafficMs].flatMap(([link, atMs]) => (this.explained.has(link) ? [] : atMs))
    return { ...last, nowMs, calls, unreadMs: Math.max(0, ...unread), restartedMs }
  }

  private knowledgeOf(request: string): Knowledge {
    const { background, ofWorkers, section, abandoned } = this
    return { pace: { ...this.paceOf(request), abandoned }, background, ofWorkers, settleMs: section.settleMs }
  }

  /** Returns what the stores have committed since the last reading. */
  private async read(): Promise<Committed> {
    return (await this.cluster.system.data?.committed()) ?? NO_DATA
  }

  private async open(faults: readonly FaultOnCall[]): Promise<TimeWindow> {
    const { cluster, nodes, names, background } = this
    return (this.window = await TimeWindow.open({ cluster, nodes, names, background }, faults))
  }
}

const referenceOf = ({ values, fields }: Pick<Sendable, 'values' | 'fields'>): Reference => ({
  sent: new Set([...values, ...fields.map(({ value }) => value)].map(normalize)),
  nowMs: Date.now(),
})
