/** A tap in this process, with real sockets on both sides of it. */
import { once } from 'node:events'
import { connect, type Server, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import { freePorts, listening } from '../../../src-main/lab/processes/ports'
import type { RouteCounts, TapAddress, TapOrder, TapReport } from '../../../src-main/tap/messages'
import { Tap } from '../../../src-main/tap/tap'
import { until } from '../../until'

/** Starts a server for the time of a test. Resolves with its port, and with a function that ends it as a kill does. */
export async function served(server: Server, port = 0): Promise<{ port: number; kill(): void }> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => sockets.add(socket.on('error', () => undefined)))
  const kill = (): void => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
  onTestFinished(kill)
  return { port: await listening(server, port), kill }
}

export const addressOf = (
  port: number,
  replicas: number[],
  speaks: TapAddress['speaks'],
  host = '127.0.0.1',
): TapAddress => ({
  port,
  link: 'web->pay',
  speaks,
  routes: replicas.map((own, at) => ({
    proxy: `web-pay${at + 1}`,
    node: `pay${at + 1}`,
    host,
    port: own,
    ports: null,
  })),
})

/** Starts a tap with one address in front of these ports. @param faults on single calls; absent = the catalogue's */
export async function tapped(
  replicas: number[],
  speaks: TapAddress['speaks'],
  host?: string,
  faults?: ConstructorParameters<typeof Tap>[2],
) {
  const [calls, traffic]: [LinkCall[], LinkTraffic[]] = [[], []]
  const counts: Record<string, RouteCounts> = {}
  const lostPorts: number[] = []
  const listeners = new Set<(report: TapReport) => void>()
  const listen = (listener: (report: TapReport) => void) => {
    listeners.add(listener)
    return () => void listeners.delete(listener)
  }
  const tap = new Tap(
    null,
    {
      report(report) {
        calls.push(...report.calls)
        traffic.push(...report.traffic)
        Object.assign(counts, report.counts)
        for (const listener of listeners) listener(report)
      },
      lostPort: (port) => lostPorts.push(port),
    },
    faults,
  )
  const [port] = (await freePorts(1)) as [number]
  onTestFinished(() => tap.close())
  await tap.configure({
    originNs: String(process.hrtime.bigint()),
    addresses: [addressOf(port, replicas, speaks, host)],
  })
  const order = (what: TapOrder): Promise<void> => tap.carryOut(what)
  /** Resolves with the calls so far, without their times, once there are this many. */
  const recorded = async (count: number) => {
    await until(`${count} calls`, () =>
      order({ type: 'node', node: '', isStarted: true }).then(() => calls.length >= count),
    )
    return calls.map(({ ending, request, status }) => [ending, request, status].filter(Boolean).join(' '))
  }
  return { tap, port, calls, traffic, counts, lostPorts, listen, order, recorded }
}

/** A caller's connection that keeps what it reads, and how it ended. */
export async function caller(port: number) {
  const socket = connect({ host: '127.0.0.1', port, allowHalfOpen: true, noDelay: true })
  onTestFinished(() => void socket.destroy())
  const seen = { text: '', ending: null as string | null }
  socket.setEncoding('latin1').on('data', (text: string) => (seen.text += text))
  socket
    .on('end', () => (seen.ending ??= 'end'))
    .on('error', ({ code }: NodeJS.ErrnoException) => (seen.ending ??= code!))
  await once(socket, 'connect')
  return {
    socket,
    seen,
    reads: (pattern: RegExp) => until(`${pattern} in ${seen.text}`, () => pattern.test(seen.text), 20_000),
    ends: () => until('its end', () => seen.ending !== null, 20_000).then(() => seen.ending),
  }
}

/** Resolves with `open`, or with the code of the error. */
export const attempt = (port: number): Promise<string> =>
  caller(port).then(
    ({ socket }) => socket.destroy() && 'open',
    ({ code }: NodeJS.ErrnoException) => code!,
  )

/** Resolves when this much time has passed. Only for tests whose subject is how long a caller has waited. */
export function waited(ms: number): Promise<void> {
  const sinceMs = performance.now()
  return until(`${ms} ms`, () => performance.now() - sinceMs >= ms)
}
