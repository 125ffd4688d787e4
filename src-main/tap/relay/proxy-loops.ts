/**
 * Moves an open connection onto its proxy, for the tap and for the router. Such a process is on both sides of the proxy.
 * It opens a loop: a second connection that leads through Toxiproxy and back to the process. The data of the open
 * connection can then take this loop, and neither of its ends notices.
 *
 * A loop begins with a line that holds a key, by which it is recognized behind the proxy. No system sees that line.
 */
import type { Socket } from 'node:net'
import { dial, drain } from '../../lab/processes/sockets'

/** The first byte of a line of the lab's own. No probe begins with it: neither an HTTP request nor a frame. */
const MARK = '>'
const LINE_BYTES_MAX = 1_000
/** A key is short, because toxics count its bytes too. */
const KEY_DIGITS = 5
const KEY_RADIX = 36

/** Returns the line with which a connection tells the process behind its proxy what it is. Only a key is one word. */
export const firstLine = (...words: string[]): string => `${MARK}${words.join(' ')}\n`

export class ProxyLoops {
  /** by key: the loops that have not come back yet */
  private readonly awaited = new Map<string, (exit: Socket) => void>()
  private opened = 0

  /**
   * Opens a loop, and returns the socket that leads into the proxy.
   *
   * @param onBack gets the paused socket at which the loop leaves the proxy; is not called if the loop closes first
   */
  open(proxyPort: number, onBack: (exit: Socket) => void): Socket {
    const key = (this.opened++ % KEY_RADIX ** KEY_DIGITS).toString(KEY_RADIX).padStart(KEY_DIGITS, '0')
    this.awaited.set(key, onBack)
    const entry = dial(proxyPort).on('close', () => this.awaited.delete(key))
    entry.write(firstLine(key))
    return entry
  }

  /**
   * Takes a connection that comes from a proxy.
   *
   * @param onOther is called if it is no loop, with the words of its first line, or none. The socket is then paused
   */
  accept(socket: Socket, onOther: (words: string[]) => void): void {
    readFirstLine(socket, (words) => {
      if (words.length !== 1) return onOther(words)
      const onBack = this.awaited.get(words[0]!) ?? drain
      this.awaited.delete(words[0]!)
      onBack(socket)
    })
  }
}

/** Reads the lab's own line, if the connection begins with one, and leaves all other data in the paused socket. */
function readFirstLine(socket: Socket, onWords: (words: string[]) => void): void {
  let first = Buffer.alloc(0)
  const read = (chunk: Buffer): void => {
    first = Buffer.concat([first, chunk])
    const hasLine = first[0] === MARK.charCodeAt(0)
    const lineBytes = hasLine ? first.indexOf('\n') + 1 : 0
    if (hasLine && lineBytes === 0) return void (first.length > LINE_BYTES_MAX && socket.destroy()) // a fault may slice it
    socket.off('data', read).pause()
    if (lineBytes < first.length) socket.unshift(first.subarray(lineBytes))
    onWords(hasLine ? first.toString('latin1', 1, lineBytes - 1).split(' ') : [])
  }
  socket.on('error', () => undefined).on('data', read)
}
