/** Probes that send a small request (`GET /healthz`, or the system's own) and measure the time until the response. */
import { connect, type Socket } from 'node:net'
import type { ProbeReading } from '@shared/run/records/event'
import { usageOf } from '../platform'
import { connecting, Line } from './conversation'
import type { Probe, ProberReading } from './prober'

export const HEALTH_REQUEST = 'GET /healthz HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n'
const HEALTH_DEADLINE_MS = 1_000

/**
 * Opens a new connection for each request. Value: ms until the first bytes of any response. A node that is still
 * starting responds too.
 */
export function healthProbe(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  request = HEALTH_REQUEST,
): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, beganMs, done }) => {
    socket.on('data', () => done(performance.now() - beganMs))
    socket.write(request)
  })
}

/** The same for the second request on each new connection, whose time doesn't include setting up the way. */
export function warmHealthProbe(target: string, port: number, everyMs: number, deadlineMs: number): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, done }) => {
    let [first, askedMs] = [Buffer.alloc(0), null as number | null]
    socket.on('data', (bytes: Buffer) => {
      if (askedMs !== null) return done(performance.now() - askedMs)
      first = Buffer.concat([first, bytes])
      if (!isWhole(first)) return
      askedMs = performance.now()
      socket.write(HEALTH_REQUEST)
    })
    socket.write(HEALTH_REQUEST)
  })
}

/**
 * Keeps one connection open for all requests, and opens a new one when it is lost. Value: ms until the first bytes of
 * any response.
 *
 * This is for the control probes, which run all the time: with a new connection for each request they took 2.5 % of a
 * core.
 */
export function standingHealthProbe(target: string, port: number, everyMs: number, request = HEALTH_REQUEST): Probe {
  let line: Line | null = null
  return {
    target,
    everyMs,
    async take(signal) {
      if (line?.socket.readyState === 'open') {
        const outcome = await line.ask(request)
        if ('value' in outcome || outcome.failure === 'timeout' || signal.aborted) return outcome
      }
      line = new Line(openUntil(signal, port), HEALTH_DEADLINE_MS)
      return line.ask(request)
    },
  }
}

function openUntil(signal: AbortSignal, port: number): Socket {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true })
  const end = (): void => void socket.destroy()
  signal.addEventListener('abort', end)
  socket.on('close', () => signal.removeEventListener('abort', end))
  socket.on('data', (bytes) => isWhole(bytes) || end()) // the rest would be taken for the next response
  return socket
}

/** Whether these bytes are exactly one complete response. */
function isWhole(bytes: Buffer): boolean {
  const text = bytes.toString('latin1')
  const headEnd = text.indexOf('\r\n\r\n')
  const length = /\r\ncontent-length: *(\d+)/i.exec(text.slice(0, headEnd))
  return headEnd > 0 && length !== null && headEnd + 4 + Number(length[1]) === bytes.length
}

// The control probes: throughout a run, each node is checked directly, and once more over its client path.
/** The prober keeps the readings of these probes under this id. */
export const CONTROL_PROBES = 'control'
/** With five nodes, that is ten requests per second. */
const EVERY_MS = 1_000
const CLIENT = 'client-'

export const clientTarget = (node: string): string => CLIENT + node
export const nodeOfClientTarget = (target: string): string => target.slice(CLIENT.length)

/**
 * @param request the system's own small request; absent = HTTP, null = only its client program can make one, so there
 *   are no probes
 */
export function controlProbes(
  nodes: readonly { id: string; http: number; client: number }[],
  request?: string | null,
): Probe[] {
  if (request === null) return []
  return nodes.flatMap(({ id, http, client }) => [
    standingHealthProbe(id, http, EVERY_MS, request),
    standingHealthProbe(clientTarget(id), client, EVERY_MS, request),
  ])
}

/** Converts a reading to the form in which the run records it. */
export function controlReading(
  { target, atNs, value, failure }: ProberReading,
  pidOf: (node: string) => number | null,
): ProbeReading {
  const way = target.startsWith(CLIENT) ? 'client' : 'straight'
  const node = way === 'client' ? nodeOfClientTarget(target) : target
  const pid = way === 'straight' ? pidOf(node) : null
  const cpuMs = pid === null ? null : (usageOf(pid)?.cpuMs ?? null)
  return { atNs, node, way, answeredMs: value, failure, cpuMs }
}
