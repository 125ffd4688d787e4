/** Simulated connections between nodes: byte streams over directed links, each with its own delay and bandwidth. */
import type { Connection, Network } from '../node/host'
import type { EventQueue } from './event-queue'
import type { SimulatedProcess } from './process'

/** Bytes that the system takes from a connection before they leave. */
const SYSTEM_BUFFER_BYTES = 128 * 1024
/** Bytes that arrive at once. */
const PIECE_BYTES = 16 * 1024
/** Share of writes that arrive in two parts. */
const SPLIT_SHARE = 0.02
const USUAL_DELAY_MS = 0.1

interface Transfer {
  bytes: number
  left: () => void
  arrived: () => void
}

/** One direction between two nodes. All connections share its bandwidth, and bytes keep their order. */
export class SimulatedLink {
  delayMs = USUAL_DELAY_MS
  /** Each transfer takes up to this much longer. */
  jitterMs = 0
  private rate = Infinity
  private cuts = 0
  /** in order; the first one is leaving */
  private waiting: Transfer[] = []
  /** increases when the first transfer begins again */
  private attempt = 0
  private arrivalMs = 0

  constructor(
    private readonly queue: EventQueue,
    private readonly random: () => number,
  ) {}

  get bytesPerMs(): number {
    return this.rate
  }

  set bytesPerMs(rate: number) {
    this.rate = rate
    this.sendFirst()
  }

  /** Whether something waits for the end of a cut, or for bandwidth. */
  get isHolding(): boolean {
    return this.waiting.length > 0
  }

  /** @param left called when the bytes have left the sender */
  send(bytes: number, left: () => void, arrived: () => void): void {
    if (this.cuts === 0 && this.waiting.length === 0 && this.rate === Infinity) return this.release(left, arrived)
    this.waiting.push({ bytes, left, arrived })
    if (this.waiting.length === 1) this.sendFirst()
  }

  /** Ends all cuts and restores delay and bandwidth. */
  reset(): void {
    this.delayMs = USUAL_DELAY_MS
    this.jitterMs = 0
    this.rate = Infinity
    this.cuts = 0
    this.sendFirst()
  }

  /** Nothing leaves until `heal`. Cuts may overlap. */
  cut(): void {
    this.cuts++
    this.attempt++
  }

  /** Ends one cut. After the last one, everything that waits leaves. */
  heal(): void {
    this.cuts = Math.max(0, this.cuts - 1)
    this.sendFirst()
  }

  private sendFirst(): void {
    const attempt = ++this.attempt
    if (this.cuts > 0) return
    while (this.rate === Infinity && this.waiting.length > 0) {
      const { left, arrived } = this.waiting.shift()!
      this.release(left, arrived)
    }
    const [first] = this.waiting
    if (first === undefined) return
    this.queue.after(first.bytes / this.rate, () => {
      if (attempt !== this.attempt) return
      this.waiting.shift()
      this.release(first.left, first.arrived)
      this.sendFirst()
    })
  }

  private release(left: () => void, arrived: () => void): void {
    this.arrivalMs = Math.max(
      this.arrivalMs,
      this.queue.nowMs + this.delayMs + (this.jitterMs === 0 ? 0 : this.random() * this.jitterMs),
    )
    this.queue.at(this.arrivalMs, arrived)
    left()
  }
}

const ignore = (): void => undefined

export class SimulatedNetwork {
  /** the most bytes that a connection ever held back */
  backlogBytesMax = 0
  private readonly links = new Map<string, SimulatedLink>()
  private readonly listeners = new Map<
    number,
    { process: SimulatedProcess; accept: (connection: Connection) => void }
  >()
  private readonly open = new Set<SimulatedConnection>()

  constructor(
    private readonly queue: EventQueue,
    readonly random: () => number,
  ) {}

  link(from: string, to: string): SimulatedLink {
    const name = `${from}>${to}`
    let link = this.links.get(name)
    if (link === undefined) this.links.set(name, (link = new SimulatedLink(this.queue, this.random)))
    return link
  }

  /** Returns the network functions of a process. */
  of(process: SimulatedProcess): Network {
    return {
      connect: (port) => this.connect(process, port),
      listen: async (port, _connectionsMax, accept) => {
        if (this.listeners.has(port)) throw new Error(`EADDRINUSE: ${port}`)
        this.listeners.set(port, { process, accept })
        return { close: () => this.listeners.delete(port) }
      },
    }
  }

  /** Closes the connections of a process that has died. */
  onDeath(process: SimulatedProcess): void {
    for (const [port, listener] of this.listeners) if (listener.process === process) this.listeners.delete(port)
    for (const connection of this.open) if (connection.process === process) connection.destroy()
  }

  /** Breaks the connections over which one node sends to another. What is on its way is lost. */
  reset(from: string, to: string): void {
    for (const connection of this.open) {
      if (connection.process.node === from && connection.isTo(to)) connection.break()
    }
  }

  /** Connects as through a local proxy, which accepts at once, whatever the delay to the peer. */
  private connect(process: SimulatedProcess, port: number): Connection {
    const near = this.add(process)
    const listener = this.listeners.get(port)
    if (listener === undefined) {
      this.queue.after(USUAL_DELAY_MS, () => near.fail())
      return near
    }
    this.queue.after(USUAL_DELAY_MS, () => near.emit('connect'))
    const far = this.add(listener.process)
    const there = this.link(process.node, listener.process.node)
    near.join(far, there)
    far.join(near, this.link(listener.process.node, process.node))
    const arrived = (): void => {
      if (listener.process.isDead) near.fail()
      else listener.process.serve('socket', () => listener.accept(far))
    }
    there.send(0, ignore, arrived)
    return near
  }

  private add(process: SimulatedProcess): SimulatedConnection {
    const connection = new SimulatedConnection(process, this, () => this.open.delete(connection))
    this.open.add(connection)
    return connection
  }
}

type Event = 'connect' | 'drain' | 'error' | 'close' | 'data'

class SimulatedConnection implements Connection {
  destroyed = false
  bytesRead = 0
  private readonly listeners: { event: Event; listener: (chunk: Buffer) => void }[] = []
  private peer: SimulatedConnection | null = null
  private link: SimulatedLink | null = null
  private corked: Buffer[] | null = null
  private unsentBytes = 0
  private isDrainDue = false
  private idle: { ms: number; onTimeout: () => void } = { ms: 0, onTimeout: ignore }
  private activeMs = 0
  private isWatched = false

  constructor(
    readonly process: SimulatedProcess,
    private readonly network: SimulatedNetwork,
    private readonly onDestroyed: () => void,
  ) {}

  join(peer: SimulatedConnection, link: SimulatedLink): void {
    this.peer = peer
    this.link = link
  }

  isTo(node: string): boolean {
    return this.peer?.process.node === node
  }

  get writableLength(): number {
    return Math.max(0, this.unsentBytes - SYSTEM_BUFFER_BYTES)
  }

  write(bytes: Buffer): void {
    if (this.destroyed) return
    this.unsentBytes += bytes.length
    if (this.corked === null) this.send(bytes)
    else this.corked.push(bytes)
  }

  cork(): void {
    this.corked ??= []
  }

  uncork(): void {
    const { corked } = this
    this.corked = null
    if (corked !== null && corked.length > 0 && !this.destroyed)
      this.send(corked.length === 1 ? corked[0]! : Buffer.concat(corked))
  }

  setTimeout(ms: number, onTimeout?: () => void): void {
    this.idle = { ms, onTimeout: onTimeout ?? this.idle.onTimeout }
    if (ms > 0) this.watchIdleness()
  }

  on(event: Event, listener: (chunk: Buffer) => void): void {
    this.listeners.push({ event, listener })
  }

  emit(event: Event, chunk: Buffer = NOTHING): void {
    this.process.serve('socket', () => this.handle(event, chunk))
  }

  private handle(event: Event, chunk: Buffer): void {
    if (this.destroyed && event !== 'close' && event !== 'error') return
    this.bytesRead += chunk.length
    if (this.idle.ms > 0) this.watchIdleness()
    for (const one of this.listeners) if (one.event === event) one.listener(chunk)
  }

  fail(): void {
    if (this.destroyed) return
    this.emit('error')
    this.destroy()
  }

  /** Ends both ends at once. */
  break(): void {
    this.fail()
    this.peer?.fail()
  }

  destroy(): void {
    if (this.destroyed) return
    this.destroyed = true
    this.onDestroyed()
    this.process.queue.after(0, () => this.emit('close'))
    this.link?.send(0, ignore, () => this.peer?.destroy())
  }

  private send(bytes: Buffer): void {
    this.isDrainDue ||= this.writableLength > 0
    this.network.backlogBytesMax = Math.max(this.network.backlogBytesMax, this.writableLength)
    const splitAt = this.network.random() < SPLIT_SHARE ? Math.floor(bytes.length / 3) : PIECE_BYTES
    if (bytes.length <= splitAt || splitAt === 0) return this.sendPiece(bytes)
    for (let at = 0; at < bytes.length; at += splitAt) this.sendPiece(bytes.subarray(at, at + splitAt))
  }

  private sendPiece(bytes: Buffer): void {
    const left = (): void => {
      this.unsentBytes -= bytes.length
      if (!this.isDrainDue || this.writableLength > 0) return
      this.isDrainDue = false
      this.emit('drain')
    }
    this.link?.send(bytes.length, left, () => this.peer?.emit('data', bytes))
  }

  private watchIdleness(): void {
    const { queue } = this.process
    this.activeMs = queue.nowMs
    if (this.isWatched) return
    this.isWatched = true
    const check = (): void => {
      const { ms, onTimeout } = this.idle
      const leftMs = this.activeMs + ms - queue.nowMs
      this.isWatched = ms > 0 && !this.destroyed && leftMs > 0
      if (this.isWatched) queue.after(leftMs, check)
      else if (ms > 0 && !this.destroyed) this.process.serve('timer', onTimeout)
    }
    queue.after(this.idle.ms, check)
  }
}

const NOTHING = Buffer.alloc(0)
