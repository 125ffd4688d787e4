/**
 * What a node uses of its computer: files, sockets, clock, timers and randomness. Everything below `assemble.ts` and
 * `start-state.ts` gets them from here. The process passes the real ones. The simulator runs several nodes in one
 * process, on simulated ones.
 */
import { once } from 'node:events'
import files from 'node:fs/promises'
import { connect, createServer } from 'node:net'

export interface NodeHost {
  readonly files: Files
  readonly network: Network
  readonly timers: HostTimers
  /** monotonic time since the run's origin */
  readonly clock: Clock
  /** uniform in [0, 1) */
  random(): number
}

/** The part of `node:fs/promises` that a node uses. */
export interface Files {
  open(path: string, flags: string | number, mode?: number): Promise<FileHandle>
  readFile(path: string): Promise<Buffer>
  readdir(path: string): Promise<string[]>
  mkdir(path: string, options: { recursive: true }): Promise<unknown>
  rename(from: string, to: string): Promise<void>
  unlink(path: string): Promise<void>
  rm(path: string, options?: { recursive?: boolean; force?: boolean }): Promise<void>
}

export interface FileHandle {
  read(buffer: Buffer, offset: number, length: number, position: number): Promise<{ bytesRead: number }>
  write(buffer: Buffer, offset: number, length: number, position: number): Promise<{ bytesWritten: number }>
  readFile(): Promise<Buffer>
  writeFile(data: string | Buffer): Promise<void>
  truncate(length: number): Promise<void>
  stat(): Promise<{ size: number }>
  sync(): Promise<void>
  datasync(): Promise<void>
  close(): Promise<void>
}

/** Connections between the nodes. All ports are on 127.0.0.1. */
export interface Network {
  connect(port: number): Connection
  /** @throws if the port is taken */
  listen(port: number, connectionsMax: number, accept: (connection: Connection) => void): Promise<{ close(): unknown }>
}

/** The part of a `net.Socket` that a node uses. */
export interface Connection {
  readonly destroyed: boolean
  /** bytes that were written and not yet passed to the system */
  readonly writableLength: number
  readonly bytesRead: number
  write(bytes: Buffer): unknown
  cork(): void
  uncork(): void
  destroy(): unknown
  /** @param ms idle time until `onTimeout`; 0: no limit */
  setTimeout(ms: number, onTimeout?: () => void): unknown
  on(event: 'connect' | 'drain' | 'error' | 'close', listener: () => void): unknown
  on(event: 'data', listener: (chunk: Buffer) => void): unknown
}

/** What the timer functions return. */
export type TimerHandle = object

/** The global timer functions. */
export interface HostTimers {
  setTimeout(run: () => void, ms: number): TimerHandle
  clearTimeout(timer: TimerHandle): void
  setInterval(run: () => void, ms: number): TimerHandle
  clearInterval(timer: TimerHandle): void
  /** Runs `run` after the sockets were read. */
  setImmediate(run: () => void): void
}

/** Monotonic time since the run's origin. All processes of a run share this time axis. */
export interface Clock {
  /** ms since the run's origin, with fractions */
  nowMs(): number
  /** ns since the run's origin, an integer */
  nowNs(): number
  /** how long a system timer must run until `ms` have passed on this clock */
  realMs(ms: number): number
}

/** @param originNs the run's origin on CLOCK_MONOTONIC, ns */
export function monotonicClock(originNs: bigint): Clock {
  const originSeconds = Number(originNs / 1_000_000_000n)
  const originRestNs = Number(originNs % 1_000_000_000n)
  const nowNs = (): number => {
    const [seconds, ns] = process.hrtime()
    return (seconds - originSeconds) * 1e9 + (ns - originRestNs)
  }
  return { nowNs, nowMs: () => nowNs() / 1e6, realMs: (ms) => ms }
}

/** @param originNs the run's origin on CLOCK_MONOTONIC, ns */
export function realHost(originNs = 0n): NodeHost {
  return { files, network, timers, clock: monotonicClock(originNs), random: Math.random }
}

/** Lets the event loop run once, for example to answer heartbeats during a long computation. */
export function nextTurn({ timers }: Pick<NodeHost, 'timers'>): Promise<void> {
  return new Promise((resolve) => timers.setImmediate(resolve))
}

const LOCAL = '127.0.0.1'

const network: Network = {
  connect: (port) => connect({ host: LOCAL, port, noDelay: true }),
  async listen(port, connectionsMax, accept) {
    const server = createServer({ noDelay: true }, accept)
    server.maxConnections = connectionsMax
    await once(server.listen(port, LOCAL), 'listening')
    return server
  },
}

/** The functions are looked up at each call, so that tests can replace them. */
const timers: HostTimers = {
  setTimeout: (run, ms) => setTimeout(run, ms),
  clearTimeout: (timer) => clearTimeout(timer as NodeJS.Timeout),
  setInterval: (run, ms) => setInterval(run, ms),
  clearInterval: (timer) => clearInterval(timer as NodeJS.Timeout),
  setImmediate: (run) => void setImmediate(run),
}
