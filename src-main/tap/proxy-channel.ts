/** Carries the data of one connection through its proxy, in both directions, on a loop of `./relay/proxy-loops.ts`. */
import type { Socket } from 'node:net'
import { drain, type Ending, pass } from '../lab/processes/sockets'
import type { ProxyLoops } from './relay/proxy-loops'
import type { Way } from './messages'

export interface ChannelListener {
  /** the loop has come back from the proxy */
  opened(): void
  /** data has passed the proxy, and was read from this socket */
  arrived(way: Way, chunk: Buffer, source: Socket): void
  /** the proxy has closed the side at which this direction arrives */
  closed(way: Way, ending: Ending): void
}

export class ProxyChannel {
  /** the sockets into which each direction is written. The other direction arrives at the same socket */
  private readonly entries: { up: Socket; down: Socket | null }
  /** what waits for the loop to come back; null = the end of the connection */
  private early: (Buffer | null)[] = []
  private resumeSource: (() => void) | null = null
  private isOver = false

  constructor(
    loops: ProxyLoops,
    proxyPort: number,
    private readonly listener: ChannelListener,
  ) {
    this.entries = { up: loops.open(proxyPort, (exit) => this.cameBack(exit)), down: null }
    this.read('down', this.entries.up)
  }

  get isOpen(): boolean {
    return this.entries.down !== null
  }

  /** @param source is paused while the proxy takes no more */
  write(way: Way, chunk: Buffer, source: Socket): void {
    const entry = this.entries[way]
    if (entry) return pass(chunk, source, entry)
    this.early.push(chunk)
    source.pause()
    this.resumeSource = () => source.resume()
  }

  /** Toxiproxy then closes both directions. */
  end(way: Way): void {
    if (this.entries[way]) this.entries[way].end()
    else this.early.push(null)
  }

  /** Closes the channel without telling the listener. */
  destroy(): void {
    this.isOver = true
    for (const socket of [this.entries.up, this.entries.down]) if (socket) drain(socket)
  }

  private cameBack(exit: Socket): void {
    if (this.isOver) return drain(exit)
    this.entries.down = exit
    this.read('up', exit)
    for (const chunk of this.early.splice(0))
      if (chunk) exit.write(chunk)
      else exit.end()
    this.resumeSource?.()
    this.listener.opened()
  }

  private read(way: Way, exit: Socket): void {
    let isClosed = false
    const close = (ending: Ending): void => {
      if (isClosed || this.isOver) return
      isClosed = true
      this.listener.closed(way, ending)
      if (!this.isOpen) this.listener.closed('up', ending) // no other socket would tell
    }
    exit.on('data', (chunk: Buffer) => this.isOver || this.listener.arrived(way, chunk, exit))
    exit.on('end', () => close('end')).on('error', () => close('reset'))
    exit.resume()
  }
}
