/**
 * Arms faults on calls that are named by their content, and follows the calls on all links from then on. These faults
 * use the same hooks as those of a timeline.
 */
import { faultOf } from '@shared/plan/faults'
import { defaultsOf, type HookSetting } from '@shared/plan/faults/call-hook'
import type { singleCallFaults } from '@shared/plan/faults/single-calls'
import type { FaultValues } from '@shared/plan/plan'
import type { IdleConnection, LinkCall } from '@shared/run/records/calls'
import { type ArmedHook, SLOW_ANSWER, type TapReport, TRICKLE, type WaitingOnLink } from '../tap/messages'
import { routeCaller, type Relay } from './relay'

export interface ArmedFault extends Pick<HookSetting, 'repeats'> {
  /** is recorded as `fault` of the call that it hits */
  id: string
  /** such as `orders->payments`, with all replicas at both ends */
  link: string
  /** as `callName` returns it; absent = every call */
  call?: string
  /** the words that `callName` takes for ids */
  words?: readonly string[]
  /** 1 = the first request of this name since arming. Calls that other faults hit count too */
  nth: number
  fault: keyof typeof singleCallFaults | typeof TRICKLE | typeof SLOW_ANSWER
  /** the fault's parameters; absent ones have their defaults */
  values?: FaultValues
  /** For faults on answers: `nth` counts the answers that are not empty, also those of calls that were waiting already. */
  isPoll?: boolean
}

/** A fault has done its work on a call. If it has taken an answer, the service has sent that answer. */
export interface ArmedHit {
  id: string
  atNs: number
  /** the nodes at both ends */
  caller: string
  callee: string
}

/** What has happened since arming. Times are ns since the run's origin. */
export interface WatchedCalls {
  /** the calls that have ended, in the order in which they began. Some may have begun before arming */
  calls: LinkCall[]
  /** the calls that wait for an answer. One without a name is on a connection that the tap can't read */
  open: WaitingOnLink[]
  hits: ArmedHit[]
  /** while timeouts are measured: the connections that were closed while idle, and those that are idle now */
  idle: IdleConnection[]
  /** the time of the last report that showed data or a new connection on a link; null = none has */
  lastTrafficNs: number | null
  /** more calls have ended than `calls` can hold */
  isTruncated: boolean
}

const CALLS_MAX = 50_000

/** Only one may be armed at a time, and not together with faults of a timeline on single calls. */
export class CallWatch {
  private readonly calls: LinkCall[] = []
  private readonly hits: ArmedHit[] = []
  /** collects the reports to the question that `read` has asked */
  private open: WaitingOnLink[] = []
  private idle: IdleConnection[] = []
  private lastTrafficNs: number | null = null
  private isTruncated = false
  private stopListening = (): void => undefined

  private constructor(
    private readonly relay: Pick<Relay, 'tellAll' | 'listen' | 'routeOf'>,
    private readonly onHit: (hit: ArmedHit) => void,
  ) {}

  /**
   * Resolves when the faults are in force.
   *
   * @param onHit is called at once. `lost-answer` with `as: silence` holds the answer for good, so the caller can then be
   *   killed between a call and its answer
   * @param salt makes the taps take fingerprints, from now until the run finishes
   */
  static async begin(
    relay: CallWatch['relay'],
    faults: readonly ArmedFault[],
    onHit: (hit: ArmedHit) => void = () => undefined,
    salt?: string,
  ): Promise<CallWatch> {
    const watch = new CallWatch(relay, onHit)
    // The taps confirm any order with a report, which hands over the calls that have ended before.
    await relay.tellAll(salt === undefined ? { type: 'waiting' } : { type: 'fingerprint', salt })
    watch.stopListening = relay.listen((report) => watch.take(report))
    if (faults.length > 0) await watch.arm(faults)
    return watch
  }

  /** Adds faults to those that are in force. */
  arm(faults: readonly ArmedFault[]): Promise<void> {
    return this.relay.tellAll({ type: 'arm', hooks: faults.map(hookOf) })
  }

  /** Asks the taps, and resolves with all that has happened until now. Call it again only after it has resolved. */
  async read(): Promise<WatchedCalls> {
    this.open = []
    this.idle = this.idle.filter(({ closedBy }) => closedBy !== undefined)
    await this.relay.tellAll({ type: 'waiting' })
    const { open, lastTrafficNs, isTruncated } = this
    const calls = this.calls.toSorted((a, b) => a.atNs - b.atNs)
    return { calls, open, hits: [...this.hits], idle: [...this.idle], lastTrafficNs, isTruncated }
  }

  /** Ends all faults or some, and resets the connections that they have left silent. `read` goes on working. */
  disarm(ids?: string[], isAfterCrash = false): Promise<void> {
    return this.relay.tellAll({ type: 'disarm', ...(ids && { ids }), ...(isAfterCrash && { isAfterCrash }) })
  }

  /** Stops following the calls. */
  end(): void {
    this.stopListening()
  }

  private take({ atNs, calls, traffic, hits = [], waiting = [], idle = [] }: TapReport): void {
    this.isTruncated ||= this.calls.length + calls.length > CALLS_MAX
    for (const call of calls.slice(0, CALLS_MAX - this.calls.length)) this.calls.push(call)
    if (waiting.length > 0) this.open = this.open.concat(waiting)
    for (const one of idle.slice(0, CALLS_MAX - this.idle.length)) this.idle.push(one)
    if (traffic.length > 0) this.lastTrafficNs = atNs
    for (const { id, proxy } of hits) {
      const { route } = this.relay.routeOf(proxy)!
      const hit = { id, atNs, caller: routeCaller(route), callee: route.node }
      this.hits.push(hit)
      this.onHit(hit)
    }
  }
}

function hookOf({ id, link, call, words = [], nth, fault, values, isPoll = false, repeats }: ArmedFault): ArmedHook {
  const all = { ...(fault !== TRICKLE && fault !== SLOW_ANSWER && defaultsOf(faultOf(fault))), ...values, nth }
  return {
    id,
    link,
    hook: {
      fault,
      values: all,
      seed: 0,
      ...(call !== undefined && { call }),
      words,
      isPoll,
      ...(repeats && { repeats }),
    },
  }
}
