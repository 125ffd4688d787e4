/** The time in which an attempt watches the links, from arming its faults to the last look. */
import { callFault, type FaultOnCall, restartedBy } from '@shared/call-by-call/settings'
import type { Observation, SeenCall, TriedFault } from '@shared/run/records/attempt'
import type { Background } from '../search/background'
import { nameKey } from '../search/calls'
import { type ArmedFault, type ArmedHit, CallWatch } from '../../cluster/call-watch'
import type { Cluster } from '../../cluster/cluster'
import type { CallNames } from './call-names'
import type { Nodes } from './nodes'
import type { DataSeen } from './row-changes'
import { keptCalls, rounded, seenCalls, withKilledCallers } from './seen-calls'

interface Setting {
  cluster: Cluster
  nodes: Nodes
  names: CallNames
  background: Background
}

/** Its times are ms since it has opened. */
export class TimeWindow implements Disposable {
  /** by link: when it last carried data */
  readonly trafficMs = new Map<string, number>()
  /** the faults that have not been ended yet */
  armed: readonly FaultOnCall[]
  private readonly openedNs: number
  private readonly stopListening: () => void
  private isTruncated = false

  private constructor(
    private readonly setting: Setting,
    private readonly faults: readonly TriedFault[],
    private readonly watch: CallWatch,
    armedNs: number,
  ) {
    this.openedNs = armedNs
    this.armed = faults
    this.stopListening = setting.cluster.relay.listen(({ traffic }) => {
      for (const { link } of traffic) this.trafficMs.set(link, this.nowMs())
    })
  }

  /** Resolves when the faults are armed. */
  static async open(setting: Setting, faults: readonly FaultOnCall[]): Promise<TimeWindow> {
    const { cluster, nodes } = setting
    const tried = faults.map((fault): TriedFault => ({ ...fault, isHit: false }))
    const needsTap = ({ fault, link }: FaultOnCall): boolean => {
      const { takes, kills } = callFault(fault)
      return takes !== null && (kills !== 'caller' || nodes.callersOf([link]).length > 0)
    }
    const armed = faults.flatMap((fault, index) => (needsTap(fault) ? armedFault(fault, index, setting) : []))
    const onHit = ({ id, caller }: ArmedHit): void => {
      const fault = tried[Number(id)]!
      fault.isHit = true
      if (callFault(fault.fault).kills !== 'caller') return
      fault.killed = [caller]
      void nodes.kill(caller)
    }
    const watch = await CallWatch.begin(cluster.relay, armed, onHit, cluster.relay.salt)
    return new TimeWindow(setting, tried, watch, cluster.clock.nowNs())
  }

  nowMs(): number {
    return rounded(this.setting.cluster.clock.nowNs() - this.openedNs)
  }

  /** Kills the services that are to be restarted, unless their faults still wait for a call. The user has a good answer. */
  async restartCallees(): Promise<void> {
    const { nodes } = this.setting
    for (const [index, fault] of this.faults.entries()) {
      const [service, holdsCall] = [restartedBy(fault), callFault(fault.fault).takes !== null]
      if (service === null || fault.killed || (holdsCall && !fault.isHit)) continue
      fault.killed = nodes.ofServices([service])
      fault.isHit = fault.killed.length > 0
      await Promise.all(fault.killed.map((node) => nodes.kill(node)))
      // Behind the silence, the caller would not notice the crash.
      if (holdsCall) await this.watch.disarm([String(index)], true)
    }
  }

  /** Returns all calls so far, also those that still wait. */
  async look(): Promise<SeenCall[]> {
    const { cluster, nodes, names, background } = this.setting
    const watched = await this.watch.read()
    this.isTruncated = watched.isTruncated
    const times = { sentNs: this.openedNs, nowNs: cluster.clock.nowNs() }
    return seenCalls(withKilledCallers(watched, this.faults, names), {
      ...times,
      names,
      background,
      wasStarting: nodes.wasStarting,
    })
  }

  /** Ends the faults, and returns what has become of them. */
  async disarm(): Promise<TriedFault[]> {
    if (this.faults.length > 0) await this.watch.disarm()
    this.armed = []
    return [...this.faults]
  }

  observation(calls: SeenCall[], data: DataSeen): Observation {
    const changes = this.setting.names.ofChanges(data.changes)
    const kept = keptCalls(calls)
    const leftOut = this.isTruncated && { leftOut: kept.leftOut ?? 1 }
    return { ...kept, ...leftOut, ...data, changes, watchedMs: this.nowMs() }
  }

  /** An error that leaves faults armed ends the run, and the taps with it. */
  [Symbol.dispose](): void {
    this.armed = []
    this.stopListening()
    this.watch.end()
  }
}

/** A service that is to be killed gets nothing more, so it can't act on the call however long the kill takes. */
function armedFault(wanted: FaultOnCall, index: number, { names, background }: Setting): ArmedFault {
  const { link, call, nth, fault, as = 'reset' } = wanted
  const { takes, kills, refuses } = callFault(fault)
  const loss = {
    fault: takes === 'request' ? 'lost-call' : 'lost-answer',
    values: { as: kills ? 'silence' : as },
  } as const
  return {
    id: String(index),
    link,
    call: names.inTap(call),
    words: [...names.words],
    nth,
    ...(refuses ? { fault: 'broker-error', values: { error: 'nack' } } : loss),
    isPoll: takes === 'answer' && background.calls.get(nameKey(wanted))?.isPoll === true,
  }
}
