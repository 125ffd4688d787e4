/** Passes a connection on, so that both of its ends behave as if nothing were between them. */
import { createSocket } from 'node:dgram'
import { connect, type Socket } from 'node:net'

/** How a sender has ended its direction: with FIN or with RST. */
export type Ending = 'end' | 'reset'

/**
 * Passes data between two sockets. If one of them ends, the other one does after its last data. A reset stays a reset.
 *
 * @returns a function that separates them again, and leaves both open and paused
 */
export function join(a: Socket, b: Socket): () => void {
  const stops = [forward(a, b), forward(b, a)]
  return () => stops.forEach((stop) => stop())
}

function forward(from: Socket, to: Socket): () => void {
  const reset = ({ code }: NodeJS.ErrnoException): void => {
    if (code === 'ECONNRESET' && to.readyState === 'open') to.resetAndDestroy()
  }
  const close = (): void => to.destroySoon()
  from.on('error', reset).on('close', close).pipe(to)
  return () => from.off('error', reset).off('close', close).unpipe(to)
}

/** Begins to connect to a local port. An error only closes the socket. */
export function dial(port: number, allowHalfOpen = false): Socket {
  return connect({ host: '127.0.0.1', port, noDelay: true, allowHalfOpen }).on('error', () => undefined)
}

/**
 * Connects a socket with a local port.
 *
 * @param onOpen called before data passes
 */
export function passOn(socket: Socket, port: number, onOpen?: (onward: Socket) => void): Socket {
  const onward = dial(port)
  const giveUp = (): void => {
    socket.destroy()
    onward.destroy()
  }
  for (const end of [socket, onward]) end.on('close', giveUp)
  onward.on('connect', () => {
    for (const end of [socket, onward]) end.off('close', giveUp)
    onOpen?.(onward)
    join(socket, onward)
  })
  return onward
}

export function whenRefused(socket: Socket, call: () => void): void {
  socket.on('error', (error: NodeJS.ErrnoException) => error.code === 'ECONNREFUSED' && call())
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

/**
 * Ends a connection to a proxy, and reads what is still on its way. If one of Toxiproxy's writes fails while a toxic
 * is being changed, that toxic waits for ever to pass its data on, and Toxiproxy hangs (`UpdateToxic` in link.go).
 */
export function drain(socket: Socket): void {
  socket.end().resume()
}

/** A receiver that reads nothing can't keep a closed connection for longer than this. */
const FLUSH_WITHIN_MS = 10_000

/** Closes both directions of a socket, after the data that it still has to write. */
export function close(socket: Socket | null, ending: Ending): void {
  if (!socket || socket.destroyed) return
  const now = (): unknown =>
    ending === 'reset' && socket.readyState !== 'opening' && socket.writable
      ? socket.resetAndDestroy()
      : socket.destroy()
  if (socket.writableLength === 0) return void now()
  socket.setTimeout(FLUSH_WITHIN_MS, now)
  if (socket.writable) socket.write('', now)
  else socket.once('finish', now)
}

/**
 * Keeps other labs from choosing a port while nothing listens on it. The mark is a UDP socket with the same number, which
 * ends with its process. A TCP socket that doesn't listen would not stop them, because Node sets SO_REUSEADDR.
 *
 * @returns a function that removes the mark
 */
export function markPort(port: number): () => void {
  const mark = createSocket('udp4').on('error', () => undefined) // then another socket has the number, and marks it
  // Connected to itself, it takes no datagram of others, so those are still refused.
  mark.bind(port, '127.0.0.1', () => mark.connect(port, '127.0.0.1')).unref()
  return () => void mark.close()
}
