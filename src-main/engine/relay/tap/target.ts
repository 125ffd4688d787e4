/**
 * Follows whether a service listens, so that the addresses in front of it refuse connections when it would.
 *
 * A service that listens is not polled, because some count empty connections as errors. The tap learns of its end from
 * the engine, from a connection that it closes, or at the latest from a connection that it refuses.
 */
import { connect, type Socket } from 'node:net'
import { platform } from '../../../platform'

const CONNECT_WITHIN_MS = 2_000
/** The pause between two attempts is 1 % of the time waited, within these bounds. */
const [PAUSE_MS_MIN, PAUSE_MS_MAX] = [5, 100]
const CHECK_EVERY_MS = 1_000

export class Target {
  isListening = false
  /** resolves when `isListening` is known */
  readonly firstCheck: Promise<void>
  private timer: NodeJS.Timeout | undefined
  private attempt: Socket | null = null
  private downSinceMs = performance.now()
  private isFollowed = true
  private checkedMs = -Infinity

  constructor(
    private readonly host: string,
    private readonly port: number,
    private readonly onChange: () => void,
  ) {
    this.firstCheck = this.check()
  }

  /** Begins a connection to the service. An error only closes the socket. */
  connect(): Socket {
    return connect({ host: this.host, port: this.port, noDelay: true, allowHalfOpen: true }).on(
      'error',
      () => undefined,
    )
  }

  /** Tries one connection, and more until one opens. Resolves after the first. */
  private check(): Promise<void> {
    this.stop()
    const socket = (this.attempt = this.connect().setTimeout(CONNECT_WITHIN_MS))
    this.checkedMs = performance.now()
    return new Promise((resolve) => {
      const settle = (isListening: boolean): void => {
        socket.destroy()
        resolve()
        if (this.attempt !== socket) return
        this.attempt = null
        this.become(isListening)
      }
      socket.on('connect', () => settle(true)).on('close', () => settle(false))
      socket.on('timeout', () => settle(this.isListening)) // a service with a full queue still listens
    })
  }

  /** The service has exited or refused a connection. */
  lost(): void {
    this.stop()
    this.become(false)
  }

  /** The service is starting, and may listen any moment. */
  expect(): void {
    this.downSinceMs = performance.now()
    if (!this.isListening) void this.check()
  }

  /** The service has closed a connection without an obvious reason. */
  suspect(): void {
    if (!this.isFollowed || !this.isListening || this.timer !== undefined) return
    const waitMs = Math.max(PAUSE_MS_MIN, this.checkedMs + CHECK_EVERY_MS - performance.now())
    this.timer = setTimeout(() => void this.lookUp(), waitMs)
  }

  /** Asks the kernel first, so that a service that still listens gets no empty connection. */
  private async lookUp(): Promise<void> {
    const { timer } = this
    const isListening = this.isLocal && (await platform.hasListener(this.port))
    if (this.timer !== timer) return
    if (!isListening) return this.check()
    this.timer = undefined
    this.checkedMs = performance.now()
  }

  private get isLocal(): boolean {
    return this.host === 'localhost' || this.host === '::1' || this.host.startsWith('127.')
  }

  /** Stops following the service, although connections to it may still close. */
  end(): void {
    this.isFollowed = false
    this.stop()
  }

  private stop(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.attempt?.destroy()
    this.attempt = null
  }

  private become(isListening: boolean): void {
    if (isListening !== this.isListening) {
      this.isListening = isListening
      this.downSinceMs = performance.now()
      this.onChange()
    }
    if (isListening || !this.isFollowed) return
    const pauseMs = this.isLocal ? Math.max(PAUSE_MS_MIN, (performance.now() - this.downSinceMs) / 100) : Infinity
    this.timer = setTimeout(() => void this.check(), Math.min(PAUSE_MS_MAX, pauseMs))
  }
}
