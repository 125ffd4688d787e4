/** The way from one caller to one replica, with one proxy: its connections, its faults, and the port for its probes. */
import { createServer, type Server, type Socket } from 'node:net'
import type { HookSetting } from '@shared/plan/faults/call-hook'
import { traitsOf } from '@shared/protocols/protocols'
import type { Side } from '@shared/run/records/calls'
import { listening } from '../lab/processes/ports'
import { dial } from '../lab/processes/sockets'
import { Gate, type GateSetting, type GateState } from './relay/gate'
import { ProxyLoops } from './relay/proxy-loops'
import type { CallContext } from './call-filter'
import { type ConnectionListener, type Destination, type RouteState, TappedConnection } from './connection'
import { ByteFilter, type Filter, type FilterOutput, type FilteredCall, type WaitingCall } from './filter'
import { ActiveHooks, type HookOptions, type HookTally, type TapHook } from './hooks'
import {
  type RouteEffects,
  NO_COUNTS,
  NO_EFFECTS,
  type RouteCounts,
  type RoutePorts,
  stateUnder,
  type TapAddress,
  type Way,
} from './messages'
import { answerProbes } from './probe-responder'
import { declaredIn, expectedOf } from './protocols'
import { http1 } from './protocols/http1'
import { RecognizingFilter } from './recognizing-filter'
import type { WatchedPort } from './target'

/** Receives what passes an address. */
export interface Recording {
  call(call: FilteredCall): void
  carried(way: Way, bytes: number): void
  unread: CallContext['unread']
  closedIdle(by: Side, idleMs: number): void
  /** whether timeouts are being measured */
  isTimed(this: void): boolean
  /** the salt for fingerprints; null = none are taken */
  salt(this: void): string | null
  messageSalt(this: void): string
}

/** The wait for a caller's first data has an end, because a real server sees idle connections too. */
const SILENT_AFTER_MS = 100

const NO_HOOKS = new ActiveHooks('')

const ignore = (): void => undefined

export class Route implements RouteState {
  effects = NO_EFFECTS
  ports: RoutePorts | null = null
  hidesGiveUps = false
  readonly loops = new ProxyLoops()
  counts = noCounts()
  private readonly connections = new Set<TappedConnection>()
  /** those of the connections that end at the probe responder */
  private readonly probes = new WeakSet<TappedConnection>()
  private readonly hooks: ActiveHooks
  /** where the proxy connects to */
  private upstream: Server | null = null
  private probeGate: Gate | null = null

  constructor(
    readonly proxy: string,
    private readonly gates: GateSetting,
  ) {
    this.hooks = new ActiveHooks(proxy)
  }

  /** what the faults alone do to a new connection */
  get state(): GateState {
    return stateUnder(this.effects)
  }

  /** whether a fault has left an open connection silent */
  get hasSilent(): boolean {
    return [...this.connections].some(isSilent)
  }

  /** Ends all faults, and serves another run or none. Open connections stay, except those that a fault has left silent. */
  async configure(ports: RoutePorts | null): Promise<void> {
    this.hooks.clear()
    this.hidesGiveUps = false
    for (const connection of this.connections) if (isSilent(connection)) connection.cut()
    await this.setEffects(NO_EFFECTS)
    this.upstream?.close()
    await this.probeGate?.close()
    this.counts = noCounts()
    this.ports = ports
    this.upstream =
      ports && createServer({ noDelay: true }, (socket) => this.loops.accept(socket, () => answerProbes(socket)))
    this.probeGate = ports && new Gate(ports.probe, this.gates, (socket) => this.acceptProbe(socket, ports))
    if (ports) await Promise.all([listening(this.upstream!, ports.end), this.probeGate!.set('open')])
  }

  async close(): Promise<void> {
    await this.configure(null)
    for (const connection of this.connections) connection.cut()
  }

  /** @param changeAddress changes the port of the link. It comes first, because a caller that is cut off connects again */
  async setEffects(effects: RouteEffects, changeAddress?: () => Promise<unknown>): Promise<void> {
    this.effects = effects
    await Promise.all([changeAddress?.(), this.probeGate?.set(this.state)])
    for (const connection of this.connections) connection.follow()
  }

  addHook(id: string, hook: TapHook, setting: HookSetting, options: HookOptions): void {
    this.counts.hooks[id] = this.hooks.add(id, hook, setting, options)
  }

  /** Returns what a fault that is in force here has counted on the whole link. */
  tallyOf(id: string): HookTally | undefined {
    return this.hooks.tallyOf(id)
  }

  /** Resets the connections or streams that a fault on a call has left silent. @param ids only those on which these faults hold a call */
  endSilences(ids?: readonly string[], isAfterCrash = false): void {
    for (const connection of this.connections) {
      const { filter } = connection
      if (!filter.hasSilence || filter.resetSilentStreams?.(ids)) continue
      const faults = [filter.silencedBy, ...filter.waiting().map(({ fault }) => fault)]
      if (!ids || ids.some((id) => faults.includes(id))) connection.cut(isAfterCrash ? undefined : 'silence', 'reset')
    }
  }

  hideGiveUps(isHidden: boolean): void {
    this.hidesGiveUps = isHidden
    for (const connection of this.connections) connection.follow()
  }

  /** Returns for how long each connection on which no call waits has been idle. */
  idleTimesMs(): number[] {
    return [...this.connections].flatMap((one) => (this.probes.has(one) ? [] : (one.idle.idleMs ?? [])))
  }

  /** Closes the connections that could take a further call, so that it needs a new one. Those with streams always can. */
  closeIdle(): void {
    const hasRoom = ({ idle, filter }: TappedConnection): boolean =>
      idle.isFree || (!filter.hasSilence && filter.waiting().some(({ stream }) => stream !== undefined))
    for (const one of this.connections) if (!this.probes.has(one) && hasRoom(one)) one.cut()
  }

  resetDead(): void {
    for (const one of this.connections) if (one.isDead) one.cut(undefined, 'reset')
  }

  waiting(): WaitingCall[] {
    return [...this.connections].flatMap((one) =>
      this.probes.has(one) ? [] : one.filter.waiting().map((call) => ({ ...call, connection: one.number })),
    )
  }

  removeHook(id: string): void {
    this.hooks.remove(id)
  }

  /** Makes the open connections dead. */
  makeDead(fault: string): void {
    const counts = (this.counts.dead[fault] = { connections: 0, met: 0, closed: 0 })
    for (const connection of this.connections) if (!this.probes.has(connection)) connection.die(counts)
  }

  serviceExited(): void {
    for (const connection of this.connections) if (!this.probes.has(connection)) connection.serviceExited()
  }

  callerExited(): void {
    for (const connection of this.connections) if (!this.probes.has(connection)) connection.callerExited()
  }

  /** @param speaks null = its calls are of no interest */
  accept(
    caller: Socket,
    target: WatchedPort,
    speaks: TapAddress['speaks'] | null,
    recording: Recording,
  ): TappedConnection {
    this.counts.used++
    const record = (call: FilteredCall): void => {
      call.connection = connection.number
      if (call.request !== undefined && call.request !== traitsOf(call.protocol).goodbye)
        connection.idle.used(call.stream !== undefined)
      recording.call(call)
    }
    const context: CallContext = {
      record,
      mayHit: (before) => this.hooks.has(before) && this.state === 'open' && !connection.isDead,
      hooks: this.hooks,
      isTimed: recording.isTimed,
      salt: recording.salt,
      messageSalt: recording.messageSalt,
      service: target,
      hidesGiveUps: () => this.hidesGiveUps,
      unread: (reason, name) => {
        this.counts.unread++
        recording.unread(reason, name)
      },
    }
    const expected = speaks === 'routed' ? { ...expectedOf(null), hasFirstLine: true } : expectedOf(speaks)
    const protocol = declaredIn(expected)
    const connection: TappedConnection = this.open(
      caller,
      {
        connect: () => target.connect(),
        silentAfterMs: protocol?.opener === 'caller' ? SILENT_AFTER_MS : 0,
        mayBeAnswered: protocol !== undefined && this.hooks.has('request'),
      },
      (output) => (speaks === null ? new ByteFilter(output, record) : new RecognizingFilter(expected, output, context)),
      {
        counts: () => this.counts,
        carried: recording.carried,
        refused: () => target.lost(),
        abandoned: () => target.suspect(),
        closedIdle: recording.closedIdle,
      },
    )
    return connection
  }

  /** Records the calls that still wait. */
  finish(): void {
    for (const { filter } of this.connections) filter.finish()
  }

  /** A probe takes the same way as a call, and costs as much, but leaves no record. */
  private acceptProbe(probe: Socket, { end }: RoutePorts): void {
    const counts = noCounts()
    const context = { record: ignore, mayHit: () => false, hooks: NO_HOOKS, unread: ignore }
    const responder = { connect: () => dial(end, true), silentAfterMs: SILENT_AFTER_MS, mayBeAnswered: false }
    const connection = this.open(
      probe,
      responder,
      (output) => new RecognizingFilter({ protocols: [http1] }, output, context),
      {
        counts: () => counts,
        carried: ignore,
        refused: ignore,
        abandoned: ignore,
        closedIdle: ignore,
      },
    )
    this.probes.add(connection)
  }

  private open(
    caller: Socket,
    destination: Destination,
    filterFor: (output: FilterOutput) => Filter,
    listener: Omit<ConnectionListener, 'closed'>,
  ): TappedConnection {
    const closed = (): void => void this.connections.delete(connection)
    const connection: TappedConnection = new TappedConnection(caller, destination, this, filterFor, {
      ...listener,
      closed,
    })
    this.connections.add(connection)
    return connection
  }
}

const isSilent = ({ isDead, filter }: TappedConnection): boolean => isDead || filter.hasSilence

const noCounts = (): RouteCounts => structuredClone(NO_COUNTS)
