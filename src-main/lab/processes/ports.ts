/** Finds free ports on 127.0.0.1, below the range that the kernel uses for outgoing connections. */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { platform } from '../platform'

const CONNECT_WITHIN_MS = 500
const LOWEST = 10_000
/** `fetch` refuses this port (the Fetch Standard's list of bad ports has no higher one), so no API can be reached there. */
const BLOCKED = 10_080
const DEFAULT_EPHEMERAL_START = 32_768

/**
 * Returns the first port that the kernel can assign to an outgoing connection. A listener in that range could find its
 * port in use.
 */
export function ephemeralStart(): number {
  const first = platform.ephemeralStart() ?? 0
  return first > LOWEST + 1_000 ? first : DEFAULT_EPHEMERAL_START
}

/**
 * Returns `count` different ports that could be bound a moment ago. The search starts at a random port, so that labs
 * side by side rarely try the same ones.
 */
export async function freePorts(count: number): Promise<number[]> {
  const { first, last } = portRange()
  const span = last - first + 1
  const start = Math.floor(Math.random() * span)
  const found: number[] = []
  for (let step = 0; step < span && found.length < count; step++) {
    const port = first + ((start + step) % span)
    if (port !== BLOCKED && !(await isMarked(port)) && (await isFree(port))) found.push(port)
  }
  if (found.length < count) {
    throw new FaultlineError(
      'missing',
      message.processes.tooFewPorts(found.length, count, first, last),
      message.processes.closePrograms,
    )
  }
  return found
}

/**
 * Returns the ports that labs may use: `FAULTLINE_PORTS` (such as `10000-14999`), or all below the ephemeral range.
 * Labs with ranges of their own never take the port of each other's crashed nodes.
 */
function portRange(): { first: number; last: number } {
  const configured = process.env['FAULTLINE_PORTS']
  if (!configured) return { first: LOWEST, last: ephemeralStart() - 1 }
  const [first = Number.NaN, last = Number.NaN] = configured.split('-').map(Number)
  if (first >= 1 && last >= first && last <= 65_535) return { first, last }
  throw new FaultlineError('usage', message.processes.invalidPortRange(configured), message.processes.portRangeExample)
}

/** Whether another lab has called `markPort`. */
function isMarked(port: number): Promise<boolean> {
  return new Promise((settle) => {
    const socket = createSocket('udp4')
    const close = (isTaken: boolean): unknown => socket.close(() => settle(isTaken))
    socket.once('error', ({ code }: NodeJS.ErrnoException) => close(code === 'EADDRINUSE'))
    socket.bind(port, '127.0.0.1', () => close(false))
  })
}

export async function isFree(port: number): Promise<boolean> {
  return (await canListen(port)) && !(platform.canShadowListeners && (await isAccepting(port)))
}

function canListen(port: number): Promise<boolean> {
  return new Promise((settle) => {
    const server = createServer()
    server.once('error', () => settle(false))
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => settle(true)))
  })
}

/** Resolves with the port when the server listens on 127.0.0.1. @param port 0 = any */
export async function listening(server: Server, port = 0): Promise<number> {
  server.listen(port, '127.0.0.1')
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}

/** Connects to a local port. @throws if that takes too long */
export async function connectTo(port: number, host = '127.0.0.1'): Promise<Socket> {
  const socket = connect({ host, port, noDelay: true })
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECT_WITHIN_MS) })
    return socket
  } catch (error) {
    socket.destroy()
    throw error
  }
}

/** Returns whether a local port accepts a connection now. */
export const isAccepting = (port: number): Promise<boolean> => isAcceptingAt({ host: '127.0.0.1', port })

export async function isAcceptingAt({ host, port }: { host: string; port: number }): Promise<boolean> {
  try {
    const socket = await connectTo(port, host)
    socket.destroy()
    return true
  } catch {
    return false
  }
}

/**
 * Resolves with true as soon as a port accepts a connection, or with false when aborted. It is late by 5 ms, or by 1 %
 * of the time waited, because some programs never open a port.
 */
export async function untilAccepting(port: number, signal: AbortSignal, host = '127.0.0.1'): Promise<boolean> {
  const sinceMs = performance.now()
  while (!signal.aborted && !(await isAcceptingAt({ host, port })))
    await delay(Math.max(5, (performance.now() - sinceMs) / 100), undefined, { ref: false })
  return !signal.aborted
}
