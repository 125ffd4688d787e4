/** Passes a connection on, so that both of its ends behave as if nothing were between them. */
import { connect, type Socket } from 'node:net'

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
