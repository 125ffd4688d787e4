/** The time in which an attempt watches the links, from arming its faults to the last look. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import { changesBetween } from '@shared/call-by-call/data/changes'
import type { Snapshot } from '@shared/call-by-call/data/snapshot'
import type { Observation, SeenCall, TriedFault } from '@shared/run/records/attempt'
import type { Background } from '../search/background'
import { nameKey } from '../search/calls'
import { type ArmedFault, type ArmedHit, CallWatch } from '../../cluster/call-watch'
import type { Cluster } from '../../cluster/cluster'
import type { CallNames } from './call-names'
import type { Nodes } from './nodes'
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
    this.stopListening = setting.cluster.relay.listen(({ traffic }) => {
      for (const { link } of traffic) this.trafficMs.set(link, this.nowMs())
    })
  }

  /** Resolves when the faults are armed. */
  static async open(setting: Setting, faults: readonly FaultOnCall[]): Promise<TimeWindow> {
    const { cluster, nodes } = setting
    const tried = faults.map((fault): TriedFault => ({ ...fault, isHit: false }))
    const isPossible = ({ fault, link }: FaultOnCall): boolean =>
      fault !== 'kill-caller' || nodes.callersOf([link]).length > 0
    const armed = faults.flatMap((fault, index) => (isPossible(fault) ? armedFault(fault, index, setting) : []))
    const onHit = ({ id, caller }: ArmedHit): void => {
      const fault = tried[Number(id)]!
      fault.isHit = true
      if (fault.fault !== 'kill-caller') return
      fault.killed = [caller]
      nodes.kill(caller)
    }
    const watch = await CallWatch.begin(cluster.relay, armed, onHit, cluster.relay.salt)
    return new TimeWindow(setting, tried, watch, cluster.clock.nowNs())
  }

  nowMs(): number {
    return rounded(this.setting.cluster.clock.nowNs() - this.openedNs)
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
    return [...this.faults]
  }

  observation(calls: SeenCall[], before: Snapshot, after: Snapshot): Observation {
    const { tables, unseen } = changesBetween(before, after)
    const changes = this.setting.names.ofChanges(tables)
    const kept = keptCalls(calls)
    const leftOut = this.isTruncated && { leftOut: kept.leftOut ?? 1 }
    return { ...kept, ...leftOut, changes, unseen, stores: Object.keys(after), watchedMs: this.nowMs() }
  }

  /** An error that leaves faults armed ends the run, and the taps with it. */
  [Symbol.dispose](): void {
    this.stopListening()
    this.watch.end()
  }
}

/** A caller that is to be killed gets no answer, so it can't act on the call however long the kill takes. */
function armedFault(wanted: FaultOnCall, index: number, { names, background }: Setting): ArmedFault {
  const { link, call, nth, fault, as = 'reset' } = wanted
  return {
    id: String(index),
    link,
    call: names.inTap(call),
    words: [...names.words],
    nth,
    fault: fault === 'lost-call' ? fault : 'lost-answer',
    values: { as: fault === 'kill-caller' ? 'silence' : as },
    isPoll: fault !== 'lost-call' && background.calls.get(nameKey(wanted))?.isPoll === true,
  }
}
