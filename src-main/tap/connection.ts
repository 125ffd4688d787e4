/**
 * One connection from a caller to a service. The tap holds the sockets at both ends.
 *
 * Data passes directly while no toxic is in its direction, and through a channel to the proxy while one is. The end
 * of a direction follows its last data, beside the proxy: Toxiproxy would turn a half-close into a full one, and a
 * reset into a close.
 *
 * The service gets the connection at once only if no fault is in the way. Otherwise it gets it with the first data,
 * because a server with one worker would wait on an empty connection. A silent caller may be waiting for a greeting, so
 * its connection reaches the service when an empty channel has passed the proxy.
 *
 * A drop closes nothing. Data and the end of a direction wait in the tap until it is over, because TCP sends them again.
 */
import type { Socket } from 'node:net'
import type { ClosingReason } from '@shared/run/figures/interventions'
import type { Side } from '@shared/run/records/calls'
import { close, type Ending, pass } from '../lab/processes/sockets'
import type { ProxyLoops } from './relay/proxy-loops'
import type { Filter, FilterOutput } from './filter'
import { HeldData } from './held-data'
import { IdleWatch } from './idle-watch'
import {
  type DeadCounts,
  type RouteEffects,
  isDropping,
  type RouteCounts,
  type RoutePorts,
  stateUnder,
  type Way,
} from './messages'
import { ProxyChannel } from './proxy-channel'

/** What a connection needs to know about its route. The values change while it is open. */
export interface RouteState {
  readonly effects: RouteEffects
  readonly ports: RoutePorts | null
  readonly loops: ProxyLoops
  /** a service doesn't learn that a waiting caller has left */
  readonly hidesGiveUps: boolean
}

export interface Destination {
  connect(): Socket
  /** under a fault, a caller counts as silent if it has sent nothing for this time */
  silentAfterMs: number
  /** the filter may answer the first call itself */
  mayBeAnswered: boolean
}

export interface ConnectionListener {
  /** returns the counts that the connection adds to */
  counts(): RouteCounts
  carried(way: Way, bytes: number): void
  /** the connection to the service did not open */
  refused(): void
  /** the service has closed the connection, and not directly after an answer */
  abandoned(): void
  /** one side has closed the connection while no call was waiting */
  closedIdle(by: Side, idleMs: number): void
  closed(): void
}

/** A close within this time after the service's last data is taken as a part of its answer. */
const AFTER_ANSWER_MS = 100

let lastNumber = 0

export class TappedConnection {
  /** is recorded with its calls. No two connections of this process have the same */
  readonly number = ++lastNumber
  readonly filter: Filter
  readonly idle = new IdleWatch(
    () => this.filter.isWaiting || this.filter.hasSilence || this.filter.isMonitoring === true,
  )
  /** how the caller has given up, while the route hides that */
  private hiddenEnding: Ending | null = null
  /** null = the service has not got the connection */
  private service: Socket | null = null
  /** the connection was closed before the service got it, so no later process may get it either */
  private isOrphaned = false
  /** the caller has sent nothing, and its connection is on the way to the service */
  private isCallerSilent = false
  private silenceTimer: NodeJS.Timeout | undefined
  private channel: ProxyChannel | null = null
  /** bytes that are in the channel */
  private readonly inFlight: Record<Way, number> = { up: 0, down: 0 }
  /** data that waits for a drop to end. It is older than that in the channel */
  private readonly held: Record<Way, HeldData> = { up: new HeldData(), down: new HeldData() }
  /** ends that wait for all this data, or for a drop to end */
  private readonly endings: Record<Way, Ending | null> = { up: null, down: null }
  /** The proxy closes the connection, so the ends of its sockets are not passed on. */
  private isEndingInProxy = false
  /** nothing reaches the service any more */
  private isOver = false
  /** the caller's node has stopped while its data was held */
  private isCallerGone = false
  /** the counts of the fault that has made it dead; null = it is alive */
  private dead: DeadCounts | null = null
  private answeredMs = -Infinity
  /** the socket from which the data came that is being delivered to the caller */
  private downSource: Socket

  constructor(
    private readonly caller: Socket,
    private readonly destination: Destination,
    private readonly route: RouteState,
    filterFor: (output: FilterOutput) => Filter,
    private readonly listener: ConnectionListener,
  ) {
    this.downSource = caller
    this.filter = filterFor({
      toService: (chunk) => this.send('up', chunk, caller),
      toCaller: (chunk) => this.toCaller(chunk, this.downSource),
      answer: (chunk, isLast) => this.answer(chunk, isLast),
      cut: (ending) => this.dead || this.cut('fault', ending),
      pauseCaller: (isPaused) => (isPaused ? caller.pause() : caller.resume()),
    })
    this.readCaller()
    const { silentAfterMs, mayBeAnswered } = destination
    const isClear = route.effects.up === 'none' && !mayBeAnswered
    if (isClear || silentAfterMs === 0) this.fallSilent()
    else this.silenceTimer = setTimeout(() => this.fallSilent(), silentAfterMs)
  }

  get isDead(): boolean {
    return this.dead !== null
  }

  /** Is called when the state of its route has changed. */
  follow(): void {
    const { effects } = this.route
    if (this.dead) return
    this.filter.follow?.()
    if (this.hiddenEnding && !this.route.hidesGiveUps) this.end('up', this.hiddenEnding)
    if (!this.route.hidesGiveUps) this.hiddenEnding = null
    if (stateUnder(effects) === 'refusing') {
      if (this.filter.isWaiting) this.listener.counts().up++
      return this.cut('fault')
    }
    for (const way of ['up', 'down'] as const) if (effects[way] !== 'dropping') this.release(way)
    this.openIfSilent()
    this.leaveChannel()
  }

  /** The caller's node has exited, or has closed its port. */
  callerExited(): void {
    this.isCallerGone = !this.held.up.isEmpty
  }

  /** The service has exited, so it would have closed this connection if it had got it. */
  serviceExited(): void {
    if (this.service) return
    this.isOrphaned = true
    this.endSilence()
    this.end('down', 'end')
  }

  /**
   * From now on, neither data nor the end of the connection gets through, and no other fault closes it. A connection
   * that one side has closed dies too, but is counted only if the caller is known to wait for an answer.
   */
  die(counts: DeadCounts): void {
    if (this.dead || this.isOver) return
    const { isWaiting } = this.filter
    this.dead = this.isOpenForCaller || isWaiting ? counts : { ...counts }
    this.dead.connections++
    if (isWaiting) this.dead.met++
    if (!this.caller.readable) this.dead.closed++
    this.stopPassing()
    for (const socket of [this.caller, this.service]) socket?.resume()
  }

  /**
   * Closes both ends.
   *
   * @param reason is counted; absent = a server would close the connection too, or the run ends
   * @param ending what the caller sees
   */
  cut(reason?: ClosingReason, ending: Ending = 'end'): void {
    if (reason) this.countClosing(reason)
    this.filter.cut()
    this.stopPassing()
    close(this.caller, ending)
    close(this.service, 'end')
    this.tidy()
  }

  private get isOpenForCaller(): boolean {
    return this.caller.readable && this.caller.writable
  }

  private readCaller(): void {
    const { caller, filter, listener } = this
    let hasEnded = false
    const ended = (ending: Ending): void => {
      if (this.dead && !hasEnded) this.dead.closed++
      hasEnded = true
      this.noteClose('caller')
      if (this.route.hidesGiveUps && filter.isWaiting && !filter.hasSilence) this.hiddenEnding = ending
      filter.callerClosed(ending)
      if (!this.hiddenEnding) this.end('up', ending)
    }
    caller.on('data', (chunk: Buffer) => {
      this.endSilence()
      this.idle.data('caller')
      listener.counts().used++
      listener.carried('up', chunk.length)
      filter.fromCaller(chunk)
    })
    caller.on('end', () => ended('end')).on('error', () => ended('reset'))
    caller.on('close', () => this.tidy())
  }

  private noteClose(from: Side): void {
    const closed = this.idle.close(from)
    if (closed && !this.isOver) this.listener.closedIdle(closed.by, closed.idleMs)
  }

  private fallSilent(): void {
    this.isCallerSilent = true
    this.openIfSilent()
  }

  private endSilence(): void {
    clearTimeout(this.silenceTimer)
    this.isCallerSilent = false
  }

  private openIfSilent(): void {
    const { effects } = this.route
    if (!this.isCallerSilent || isDropping(effects)) return
    if (effects.up !== 'none' && !this.openChannel().isOpen) return
    this.openService()
    this.passEnding('up')
  }

  private openService(): Socket {
    const { listener } = this
    const service = (this.service = this.destination.connect())
    this.endSilence()
    let hasOpened = false
    const ended = (ending: Ending): void => {
      if (this.service !== service) return
      if (hasOpened) this.noteClose('server')
      if (!hasOpened) listener.refused()
      else if (this.caller.readable && performance.now() - this.answeredMs > AFTER_ANSWER_MS) listener.abandoned()
      this.end('down', ending)
    }
    service.on('connect', () => (hasOpened = true))
    service.on('data', (chunk: Buffer) => {
      this.answeredMs = performance.now()
      this.idle.data('server')
      listener.counts().served++
      this.send('down', chunk, service)
    })
    service.on('end', () => ended('end')).on('error', () => ended('reset'))
    return service.on('close', () => this.tidy())
  }

  /** Sends the filter's own answer. A service that has got nothing on this connection would go on waiting, so it is released. */
  private answer(chunk: Buffer, isLast: boolean): void {
    if (this.dead) return
    this.idle.answeredByLab()
    const { service } = this
    if (service && !service.bytesWritten && service.bytesRead + this.inFlight.up === 0) {
      this.service = null
      service.destroy()
    }
    this.toCaller(chunk, this.caller)
    if (isLast) this.cut()
  }

  private send(way: Way, chunk: Buffer, source: Socket): void {
    if (this.dead) this.dead.met++
    if (this.isOver) return
    if (this.route.effects[way] !== 'none') this.listener.counts()[way]++
    this.forward(way, chunk, source)
  }

  private forward(way: Way, chunk: Buffer, source: Socket): void {
    const effect = this.route.effects[way]
    const needsProxy = this.inFlight[way] > 0 || (effect !== 'none' && effect !== 'dropping')
    if (this.isOrphaned || !needsProxy) this.deliver(way, chunk, source)
    else {
      this.inFlight[way] += chunk.length
      this.openChannel().write(way, chunk, source)
    }
  }

  /** Whether a direction waits for a drop. Its data is released a moment after the effects have changed. */
  private isHolding(way: Way): boolean {
    return this.route.effects[way] === 'dropping' || !this.held[way].isEmpty
  }

  /** Passes on what has waited for a drop. Nobody sends data again after a reset, or for a node that has died. */
  private release(way: Way): void {
    const [pieces, ending] = [this.held[way].take(), this.endings[way]]
    const hasLaterData = this.inFlight[way] > 0
    const isAbandoned = ending === 'reset' || (ending !== null && way === 'up' && this.isCallerGone)
    for (const { chunk, source } of pieces) {
      if (this.isOver) return
      if (hasLaterData) this.deliver(way, chunk, source)
      else if (!isAbandoned) this.forward(way, chunk, source)
    }
    if (!this.isOver) this.passEnding(way)
  }

  private deliver(way: Way, chunk: Buffer, source: Socket): void {
    if (this.isHolding(way)) return this.held[way].add(chunk, source)
    if (way === 'up' && this.isOrphaned) return this.cut()
    if (way === 'up') return pass(chunk, source, this.service ?? this.openService())
    this.downSource = source
    this.filter.toCaller(chunk)
  }

  private toCaller(chunk: Buffer, source: Socket): void {
    this.listener.carried('down', chunk.length)
    pass(chunk, source, this.caller)
  }

  private end(way: Way, ending: Ending): void {
    if (this.isEndingInProxy || this.isOver) return
    if (this.route.effects[way] === 'lingering' && ending === 'end' && !this.isHolding(way)) {
      this.listener.counts().closes++
      this.isEndingInProxy = true
      this.openChannel().end(way)
    } else {
      this.endings[way] = ending
      this.passEnding(way)
    }
  }

  private passEnding(way: Way): void {
    const ending = this.endings[way]
    if (ending === null || this.inFlight[way] > 0 || this.isHolding(way) || this.isCallerSilent) return
    this.endings[way] = null
    const sink = this.sinkOf(way)
    if (!sink && this.filter.isSilenced && this.filter.isWaiting) return // the caller has only half-closed
    if (!sink) return this.cut()
    const act = (): unknown => (ending === 'end' ? sink.end() : close(sink, 'reset'))
    if (way === 'up') act()
    else this.filter.serviceClosed(act)
  }

  private sinkOf(way: Way): Socket | null {
    return way === 'up' ? this.service : this.caller
  }

  private openChannel(): ProxyChannel {
    this.channel ??= new ProxyChannel(this.route.loops, this.route.ports!.proxy, {
      opened: () => this.openIfSilent(),
      arrived: (way, chunk, source) => {
        this.inFlight[way] -= chunk.length
        this.deliver(way, chunk, source)
        this.passEnding(way)
        this.leaveChannel()
      },
      closed: (way, ending) => {
        if (this.isCallerSilent) this.listener.counts().up++ // it has met the fault without any data
        this.endSilence()
        this.countClosing('fault')
        this.isEndingInProxy = true
        this.isOrphaned ||= this.service === null
        if (way === 'up') this.inFlight.up = 0
        else this.filter.serviceClosed(() => undefined)
        close(this.sinkOf(way), ending)
        this.tidy()
      },
    })
    return this.channel
  }

  /** Closes the channel once it is empty and not needed, so that the connection outlives the proxy. */
  private leaveChannel(): void {
    const { up, down } = this.route.effects
    if (up !== 'none' || down !== 'none' || this.isEndingInProxy || this.inFlight.up + this.inFlight.down > 0) return
    this.channel?.destroy()
    this.channel = null
  }

  /** Counts a connection that the caller still had open. */
  private countClosing(reason: ClosingReason): void {
    if (this.isOver || this.isEndingInProxy || !this.isOpenForCaller) return
    const { closedFor } = this.listener.counts()
    closedFor[reason] = (closedFor[reason] ?? 0) + 1
  }

  private stopPassing(): void {
    this.isOver = true
    this.endSilence()
    this.channel?.destroy()
    this.inFlight.up = this.inFlight.down = 0
    for (const held of Object.values(this.held)) held.take()
  }

  /** A request that is on its way still reaches the service after the caller has gone. */
  private tidy(): void {
    if (!this.caller.destroyed || !(this.service?.destroyed ?? this.inFlight.up === 0)) return
    this.filter.cut()
    this.stopPassing()
    this.listener.closed()
  }
}
