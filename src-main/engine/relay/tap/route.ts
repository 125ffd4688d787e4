/** The way from one caller to one replica, with one proxy: its connections, its faults, and the port for its probes. */
import { createServer, type Server, type Socket } from 'node:net'
import { type HttpError, routeMatcher } from '@shared/plan/faults/http'
import { seededRandom } from '@shared/stats/random'
import { listening } from '../../processes/ports'
import { dial } from '../../processes/sockets'
import { Gate, type GateSetting, type GateState } from '../gate'
import { ProxyLoops } from '../proxy-loops'
import { type HttpContext, CallFilter } from './call-filter'
import { type RouteState, type Destination, TappedConnection, type ConnectionListener } from './connection'
import {
  type Effects,
  isDropping,
  NO_COUNTS,
  NO_EFFECTS,
  type RouteCounts,
  type RoutePorts,
  type TapAddress,
  type Way,
} from './messages'
import { answerProbes } from './probe-responder'
import type { Target } from './target'
import { ByteFilter, type FilterOutput, type SeenCall, type Filter } from './filter'

/** Receives what passes an address. */
export interface Recording {
  call(call: SeenCall): void
  carried(way: Way, bytes: number): void
}

interface ActiveError {
  error: HttpError
  matches(method: string, path: string): boolean
  random(): number
}

/**
 * An HTTP caller speaks first, so its first data is worth waiting for. The wait has an end because a service that speaks
 * HTTP may have other ports, and because a real server sees idle connections too.
 */
const HTTP_SILENT_AFTER_MS = 100

const ignore = (): void => undefined

export class Route implements RouteState {
  effects = NO_EFFECTS
  ports: RoutePorts | null = null
  readonly loops = new ProxyLoops()
  counts = noCounts()
  private readonly connections = new Set<TappedConnection>()
  /** those of the connections that end at the probe responder */
  private readonly probes = new WeakSet<TappedConnection>()
  /** by fault */
  private readonly errors = new Map<string, ActiveError>()
  /** where the proxy connects to */
  private upstream: Server | null = null
  private probeGate: Gate | null = null

  constructor(
    readonly proxy: string,
    private readonly gates: GateSetting,
  ) {}

  /** what the faults alone do to a new connection */
  get state(): GateState {
    if (isDropping(this.effects)) return 'dropping'
    return this.effects.isRefusing ? 'refusing' : 'open'
  }

  /** Ends all faults, and serves another run or none. Open connections stay, except dead ones. */
  async configure(ports: RoutePorts | null): Promise<void> {
    this.errors.clear()
    for (const connection of this.connections) if (connection.isDead) connection.cut()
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
  async setEffects(effects: Effects, changeAddress?: () => Promise<unknown>): Promise<void> {
    this.effects = effects
    await Promise.all([changeAddress?.(), this.probeGate?.set(this.state)])
    for (const connection of this.connections) connection.follow()
  }

  setError(fault: string, error: HttpError | null): void {
    if (error === null) return void this.errors.delete(fault)
    const random = seededRandom(error.seed, `http-error/${fault}/${this.proxy}`)
    this.errors.set(fault, { error, matches: routeMatcher(error.route), random })
    this.counts.errors[fault] = { matched: 0, injected: 0 }
  }

  /** Makes the open connections dead. */
  makeDead(fault: string): void {
    const counts = (this.counts.dead[fault] = { connections: 0, met: 0, closed: 0 })
    for (const connection of this.connections) if (!this.probes.has(connection)) connection.die(counts)
  }

  serviceExited(): void {
    for (const connection of this.connections) if (!this.probes.has(connection)) connection.serviceExited()
  }

  accept(caller: Socket, target: Target, speaks: TapAddress['speaks'], recording: Recording): TappedConnection {
    this.counts.used++
    const context: HttpContext = {
      record: recording.call,
      hasErrors: () => this.errors.size > 0 && this.state === 'open' && !connection.isDead,
      errorFor: (method, path) => this.errorFor(method, path),
      unread: () => this.counts.unread++,
    }
    const isHttp = speaks === 'http'
    const connection: TappedConnection = this.open(
      caller,
      {
        connect: () => target.connect(),
        silentAfterMs: isHttp ? HTTP_SILENT_AFTER_MS : 0,
        mayBeAnswered: isHttp && this.errors.size > 0,
      },
      (output) =>
        isHttp ? new CallFilter(output, context) : new ByteFilter(output, recording.call, speaks === 'routed'),
      {
        counts: () => this.counts,
        carried: recording.carried,
        refused: () => target.lost(),
        abandoned: () => target.suspect(),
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
    const context = { record: ignore, hasErrors: () => false, errorFor: () => null, unread: ignore }
    const responder = { connect: () => dial(end, true), silentAfterMs: HTTP_SILENT_AFTER_MS, mayBeAnswered: false }
    const connection = this.open(probe, responder, (output) => new CallFilter(output, context), {
      counts: () => counts,
      carried: ignore,
      refused: ignore,
      abandoned: ignore,
    })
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

  /** Of several faults, each draws for the calls that the earlier ones have let pass. */
  private errorFor(method: string, path: string): HttpError | null {
    for (const [fault, { error, matches, random }] of this.errors) {
      if (!matches(method, path)) continue
      const counts = this.counts.errors[fault]!
      counts.matched++
      if (random() >= error.share) continue
      counts.injected++
      return error
    }
    return null
  }
}

const noCounts = (): RouteCounts => structuredClone(NO_COUNTS)
