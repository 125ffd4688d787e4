/** The messages between the engine and a tap, which runs in the relay process or in a process that holds fixed ports. */
import type { HookSetting } from '@shared/plan/faults/call-hook'
import type { ClosingReason } from '@shared/run/figures/interventions'
import type { IdleConnection, LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { ProtocolName, Speaks } from '@shared/protocols/protocols'
import type { WaitingCall } from './filter'
import type { GateState } from './relay/gate'

export interface TapConfig {
  /** origin of the run on CLOCK_MONOTONIC, ns, as a decimal string; null = no run, so nothing is recorded */
  originNs: string | null
  addresses: TapAddress[]
  /** all data passes the proxies, because other programs may add toxics without telling the tap */
  isAlwaysProxied?: boolean
  /** for the hashes of messages. All taps of a run get the same, and it is never stored; absent = a random one */
  messageSalt?: string
}

/** The port at which one caller reaches a service. */
export interface TapAddress {
  port: number
  /** such as `web->payments`; null = a client path, whose requests the load generator records */
  link: string | null
  /** `routed`: the router sends a line of its own before the caller's data (`../cluster/peer-links`) */
  speaks: Speaks | 'routed'
  /** only the node that leads gets connections, and those to a former leader are closed */
  followsLeader?: boolean
  /** one for each replica. Addresses for different ports of a replica have the same proxy */
  routes: TapRoute[]
}

export interface TapRoute {
  /** name of its proxy, such as `web-payments1` */
  proxy: string
  /** the replica, and where it listens */
  node: string
  host: string
  port: number
  /** null = there is no proxy, as between runs */
  ports: RoutePorts | null
}

export interface RoutePorts {
  /** where the proxy listens */
  proxy: number
  /** where the proxy connects to. The probe responder answers there too */
  end: number
  /** like the address of the link, but its connections end at the probe responder and are not recorded */
  probe: number
}

/** `up`: from the caller to the service */
export type Way = 'up' | 'down'

/**
 * What the toxics of a proxy do to one direction, from the mildest to the strictest.
 * - `toxic`: data has to pass the proxy.
 * - `lingering`: so does the end of a connection.
 * - `dropping`: nothing gets through until it ends. The tap holds the data, and Toxiproxy doesn't get this toxic.
 */
export const EFFECTS = ['none', 'toxic', 'lingering', 'dropping'] as const
export type Effect = (typeof EFFECTS)[number]

export interface RouteEffects extends Record<Way, Effect> {
  /** a fault has disabled the proxy */
  isRefusing: boolean
  /** new connections hang, while those that are open go on working */
  isUnreachable?: boolean
}

export const NO_EFFECTS: RouteEffects = { up: 'none', down: 'none', isRefusing: false }

export const isDropping = ({ up, down }: RouteEffects): boolean => up === 'dropping' || down === 'dropping'

/** Returns what these effects do to a new connection. */
export const stateUnder = (effects: RouteEffects): GateState =>
  isDropping(effects) || effects.isUnreachable ? 'dropping' : effects.isRefusing ? 'refusing' : 'open'

export const stricter = (a: Effect, b: Effect): Effect => (EFFECTS.indexOf(a) > EFFECTS.indexOf(b) ? a : b)

/** Returns the effects of two sets of toxics together. */
export const together = (a: RouteEffects, b: RouteEffects): RouteEffects => ({
  up: stricter(a.up, b.up),
  down: stricter(a.down, b.down),
  isRefusing: a.isRefusing || b.isRefusing,
  ...((a.isUnreachable || b.isUnreachable) && { isUnreachable: true }),
})

export type TapOrder =
  | { type: 'effects'; proxy: string; effects: RouteEffects }
  /** begins a fault on single calls; `hook` null ends it */
  | { type: 'hook'; proxy: string; id: string; hook: HookSetting | null }
  /** begins faults on the calls of whole links, whose hits are reported at once */
  | { type: 'arm'; hooks: ArmedHook[] }
  /** ends the armed faults, or those with these `ids`, and resets the connections that they have silenced. After a crash of the service, a real network does that too */
  | { type: 'disarm'; ids?: string[]; isAfterCrash?: boolean }
  /**
   * Begins to report idle connections, and the exchanges on those that the tap can't read. With `hidesGiveUps`, no
   * service learns that a waiting caller has left, so none cancels its own calls.
   */
  | { type: 'time'; hidesGiveUps: boolean }
  /** begins to take the fingerprints of changing HTTP calls, until the run finishes */
  | { type: 'fingerprint'; salt: string }
  /** closes the connections of a link on which no call waits */
  | { type: 'close-idle'; link: string }
  /** the report before its confirmation lists the calls that wait */
  | { type: 'waiting' }
  /** the connections that are open now stay silent for the rest of the run */
  | { type: 'dead'; proxy: string; fault: string }
  /** the process of a node has exited or started */
  | { type: 'node'; node: string; isStarted: boolean }
  | { type: 'leader'; node: string }
  /** records the calls that still wait, and nothing after them. Its report says whether connections are silent */
  | { type: 'finish' }
  /** records again, for another run on the same clock */
  | { type: 'resume'; originNs: string }

export interface ArmedHook {
  id: string
  link: string
  hook: HookSetting
}

/** The name by which a hook chooses the exchanges of connections that the tap can't read. */
export const EXCHANGE = ''

/** The `fault` of a hook whose answer trickles. No plan has it, because it only serves to measure timeouts. */
export const TRICKLE = 'trickle'
/** The same for a hook whose answer takes `values.ms`. */
export const SLOW_ANSWER = 'slow-answer'

/** The orders that decide whether an address accepts connections. */
export type FollowedOrder = Extract<TapOrder, { type: 'effects' | 'node' }>

/** What has happened on a route since the run began. Probes don't count. */
export interface RouteCounts {
  /** connections and pieces of data from the caller */
  used: number
  /** pieces of data from the service. On a feed, there are no others */
  served: number
  /** pieces of data that met an effect in each direction; `up` includes connections and calls that were turned away */
  up: number
  down: number
  /** ends of connections that met the effect `lingering` */
  closes: number
  /** pieces of data from the caller that the tap could not read */
  unread: number
  /** both by the id of the fault */
  hooks: Record<string, HookCounts>
  dead: Record<string, DeadCounts>
  /** connections that the lab has closed while the caller still had them open */
  closedFor: Partial<Record<ClosingReason, number>>
}

/** What one fault on single calls has done. Each count is a part of the one before it. */
export interface HookCounts {
  /** of the latest call that was hit, if its connection may carry several */
  protocol?: ProtocolName
  /** calls that fit its `route` or `statement`, and that its hook has seen */
  offered: number
  /** those for which the hook had an action */
  matched: number
  /** those that were chosen, so that the action was carried out */
  hit: number
  /** under `first` and `nth`: the number of the route's latest call among those of its link */
  lastNumber?: number
  /** the names of some calls that did not fit, for as long as none has */
  others?: string[]
}

/** What has happened to the connections that one fault has made dead. */
export interface DeadCounts {
  connections: number
  /** pieces of data that were lost on them, and calls that were waiting when they died */
  met: number
  /** those that the caller has closed, or half-closed */
  closed: number
}

export const NO_COUNTS: Readonly<RouteCounts> = {
  used: 0,
  served: 0,
  up: 0,
  down: 0,
  closes: 0,
  unread: 0,
  hooks: {},
  dead: {},
  closedFor: {},
}

/** Sent several times a second, and before an order is confirmed. */
export interface TapReport {
  type: 'tapped'
  atNs: number
  calls: LinkCall[]
  traffic: LinkTraffic[]
  /** by proxy; only those that have changed */
  counts: Record<string, RouteCounts>
  /** absent = no replica has closed or opened a port */
  ports?: PortChange[]
  /** an armed fault has just hit a call on this route */
  hits?: { id: string; proxy: string }[]
  /** only after the order `waiting` */
  waiting?: WaitingOnLink[]
  /** only since the order `time`: those that were closed, and after the order `waiting`, those that are open */
  idle?: IdleConnection[]
  /** only after the order `finish`: a fault has left connections silent, and their callers still have them open */
  hasSilent?: boolean
}

/** A replica has begun or ceased to accept connections. */
export interface PortChange {
  node: string
  port: number
  isOpen: boolean
  atNs: number
}

export type WaitingOnLink = WaitingCall & Pick<LinkCall, 'link'>
