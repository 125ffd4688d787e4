/**
 * The way of one connection through its proxy: from the tap to Toxiproxy, and from there back to the tap.
 *
 * A detour begins with a random key, by which the tap recognizes it at the proxy's other side. No service sees the key.
 */
import { randomBytes } from 'node:crypto'
import { createServer, type Server, type Socket } from 'node:net'
import { dial } from '../../processes/sockets'
import type { RoutePorts, Way } from './protocol'
import { standIn } from './stand-in'

/** No HTTP request begins with it, so it tells a detour from a connection to the stand-in. */
const MARK = 0xfa
const KEY_BYTES = 7

export type Ending = 'end' | 'reset'

export interface DetourListener {
  /** the key has passed the proxy, and no data came with it */
  paired(): void
  /** data has passed the proxy, and was read from this socket */
  arrived(way: Way, chunk: Buffer, source: Socket): void
  /** the proxy has closed the side at which this direction arrives */
  closed(way: Way, ending: Ending): void
}

/** The port at which the detours of a route come back. */
export class ProxyEnd {
  readonly server: Server = createServer({ noDelay: true }, (socket) => this.accept(socket))
  /** by key: the detours that have not come back yet */
  readonly awaited = new Map<string, (socket: Socket, rest: Buffer) => void>()

  constructor(readonly ports: RoutePorts) {}

  private accept(socket: Socket): void {
    let first = Buffer.alloc(0)
    const read = (chunk: Buffer): void => {
      first = Buffer.concat([first, chunk])
      if (first[0] === MARK && first.length < KEY_BYTES) return // a fault may slice the key
      socket.off('data', read)
      if (first[0] !== MARK) return standIn(socket, first)
      const pair = this.awaited.get(first.toString('hex', 0, KEY_BYTES))
      if (pair) pair(socket, first.subarray(KEY_BYTES))
      else drain(socket)
    }
    socket.on('error', () => undefined).on('data', read)
  }
}

export class Detour {
  private readonly key: string
  /** the sockets into which each direction is written. The other direction arrives at the same socket */
  private readonly entries: { up: Socket; down: Socket | null }
  /** what waits for the detour to come back; null = the end of the connection */
  private early: (Buffer | null)[] = []
  private onPaired: (() => void) | null = null
  private isOver = false

  constructor(
    private readonly proxyEnd: ProxyEnd,
    private readonly listener: DetourListener,
  ) {
    const key = Buffer.concat([Buffer.of(MARK), randomBytes(KEY_BYTES - 1)])
    this.key = key.toString('hex')
    this.entries = { up: dial(proxyEnd.ports.proxy), down: null }
    this.entries.up.write(key)
    this.read('down', this.entries.up)
    proxyEnd.awaited.set(this.key, (socket, rest) => this.pair(socket, rest))
  }

  get isPaired(): boolean {
    return this.entries.down !== null
  }

  /** @param source is paused while the proxy takes no more */
  write(way: Way, chunk: Buffer, source: Socket): void {
    const entry = this.entries[way]
    if (entry) return pass(chunk, source, entry)
    this.early.push(chunk)
    source.pause()
    this.onPaired = () => source.resume()
  }

  /** Toxiproxy then closes both directions. */
  end(way: Way): void {
    if (this.entries[way]) this.entries[way].end()
    else this.early.push(null)
  }

  /** Closes the detour without telling the listener. */
  destroy(): void {
    this.isOver = true
    this.proxyEnd.awaited.delete(this.key)
    for (const socket of [this.entries.up, this.entries.down]) if (socket) drain(socket)
  }

  private pair(socket: Socket, rest: Buffer): void {
    this.proxyEnd.awaited.delete(this.key)
    this.entries.down = socket
    this.read('up', socket)
    for (const chunk of this.early.splice(0))
      if (chunk) socket.write(chunk)
      else socket.end()
    this.onPaired?.()
    if (rest.length > 0) this.listener.arrived('up', rest, socket)
    else this.listener.paired()
  }

  private read(way: Way, exit: Socket): void {
    let isClosed = false
    const close = (ending: Ending): void => {
      if (isClosed || this.isOver) return
      isClosed = true
      this.listener.closed(way, ending)
      if (this.entries.down === null) this.listener.closed('up', ending) // no other socket would tell
    }
    exit.on('data', (chunk: Buffer) => this.isOver || this.listener.arrived(way, chunk, exit))
    exit.on('end', () => close('end')).on('error', () => close('reset'))
  }
}

/**
 * Ends a connection to the proxy, and reads what is still on its way. If one of Toxiproxy's writes fails while a toxic
 * is being changed, that toxic waits for ever to pass its data on, and Toxiproxy hangs (`UpdateToxic` in link.go).
 */
function drain(socket: Socket): void {
  socket.end().resume()
}

/** Writes data, and pauses its source until the receiver has taken it. */
export function pass(chunk: Buffer, source: Socket, sink: Socket): void {
  if (!sink.writable || sink.write(chunk) || source.isPaused()) return
  const resume = (): void => {
    sink.off('drain', resume).off('close', resume)
    source.resume()
  }
  source.pause()
  sink.on('drain', resume).on('close', resume)
}
