/** The way from one caller to one replica, with one proxy: its connections, its faults, and the port for its probes. */
import type { Socket } from 'node:net'
import { type HttpError, routeMatcher } from '@shared/plan/faults/http'
import { seededRandom } from '@shared/stats/random'
import { listening } from '../../processes/ports'
import { dial } from '../../processes/sockets'
import { Gate, type GateSetting, type GateState } from '../gate'
import { ProxyEnd } from './detour'
import { type HttpContext, HttpWatch } from './http-watch'
import { type Course, type Destination, Passage, type PassageListener } from './passage'
import {
  type Effects,
  isDropping,
  NO_COUNTS,
  NO_EFFECTS,
  type RouteCounts,
  type RoutePorts,
  type TapAddress,
  type Way,
} from './protocol'
import type { Target } from './target'
import { BytesWatch, type Outlet, type SeenCall, type Watch } from './watch'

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

export class Route implements Course {
  effects = NO_EFFECTS
  proxyEnd: ProxyEnd | null = null
  counts = noCounts()
  private readonly passages = new Set<Passage>()
  /** those of the passages that end at the stand-in */
  private readonly probes = new WeakSet<Passage>()
  /** by fault */
  private readonly errors = new Map<string, ActiveError>()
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
    for (const passage of this.passages) if (passage.isDead) passage.cut()
    await this.setEffects(NO_EFFECTS)
    this.proxyEnd?.server.close()
    await this.probeGate?.close()
    this.counts = noCounts()
    this.proxyEnd = ports && new ProxyEnd(ports)
    this.probeGate = ports && new Gate(ports.probe, this.gates, (socket) => this.acceptProbe(socket, ports))
    if (ports) await Promise.all([listening(this.proxyEnd!.server, ports.end), this.probeGate!.set('open')])
  }

  async close(): Promise<void> {
    await this.configure(null)
    for (const passage of this.passages) passage.cut()
  }

  /** @param changeAddress changes the port of the link. It comes first, because a caller that is cut off connects again */
  async setEffects(effects: Effects, changeAddress?: () => Promise<unknown>): Promise<void> {
    this.effects = effects
    await Promise.all([changeAddress?.(), this.probeGate?.set(this.state)])
    for (const passage of this.passages) passage.follow()
  }

  setError(fault: string, error: HttpError | null): void {
    if (error === null) return void this.errors.delete(fault)
    const random = seededRandom(error.seed, `http-error/${fault}/${this.proxy}`)
    this.errors.set(fault, { error, matches: routeMatcher(error.route), random })
    this.counts.errors[fault] = { matched: 0, injected: 0 }
  }

  /** Makes the open connections dead. */
  silence(fault: string): void {
    const counts = (this.counts.dead[fault] = { connections: 0, met: 0, closed: 0 })
    for (const passage of this.passages) if (!this.probes.has(passage)) passage.die(counts)
  }

  serviceExited(): void {
    for (const passage of this.passages) if (!this.probes.has(passage)) passage.serviceExited()
  }

  accept(caller: Socket, target: Target, speaks: TapAddress['speaks'], recording: Recording): Passage {
    this.counts.used++
    const context: HttpContext = {
      record: recording.call,
      hasErrors: () => this.errors.size > 0 && this.state === 'open' && !passage.isDead,
      errorFor: (method, path) => this.errorFor(method, path),
      unread: () => this.counts.unread++,
    }
    const isHttp = speaks === 'http'
    const passage: Passage = this.open(
      caller,
      {
        connect: () => target.connect(),
        silentAfterMs: isHttp ? HTTP_SILENT_AFTER_MS : 0,
        mayBeAnswered: isHttp && this.errors.size > 0,
      },
      (outlet) =>
        isHttp ? new HttpWatch(outlet, context) : new BytesWatch(outlet, recording.call, speaks === 'routed'),
      {
        counts: () => this.counts,
        carried: recording.carried,
        refused: () => target.lost(),
        abandoned: () => target.suspect(),
      },
    )
    return passage
  }

  /** Records the calls that still wait. */
  finish(): void {
    for (const { watch } of this.passages) watch.finish()
  }

  /** A probe takes the same way as a call, and costs as much, but leaves no record. */
  private acceptProbe(probe: Socket, { end }: RoutePorts): void {
    const counts = noCounts()
    const context = { record: ignore, hasErrors: () => false, errorFor: () => null, unread: ignore }
    const standIn = { connect: () => dial(end, true), silentAfterMs: HTTP_SILENT_AFTER_MS, mayBeAnswered: false }
    const passage = this.open(probe, standIn, (outlet) => new HttpWatch(outlet, context), {
      counts: () => counts,
      carried: ignore,
      refused: ignore,
      abandoned: ignore,
    })
    this.probes.add(passage)
  }

  private open(
    caller: Socket,
    destination: Destination,
    watching: (outlet: Outlet) => Watch,
    listener: Omit<PassageListener, 'closed'>,
  ): Passage {
    const closed = (): void => void this.passages.delete(passage)
    const passage: Passage = new Passage(caller, destination, this, watching, { ...listener, closed })
    this.passages.add(passage)
    return passage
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
