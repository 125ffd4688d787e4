/**
 * Follows whether a port accepts connections. A port that listens is not polled, because some services count empty
 * connections as errors. Its owner says when it may have closed.
 */
import { connect, type Socket } from 'node:net'

const CONNECT_WITHIN_MS = 2_000
/** The pause between two attempts is 1 % of the time waited, within these bounds. */
export const PAUSE_MS_MIN = 5
const PAUSE_MS_MAX = 100

export class PortWatch {
  isListening = false
  /** resolves when `isListening` is known */
  readonly firstCheck: Promise<void>
  protected timer: NodeJS.Timeout | undefined
  protected isFollowed = true
  protected checkedMs = -Infinity
  private attempt: Socket | null = null
  private downSinceMs = performance.now()

  /** @param isLocal false = the port is on another computer, so the pause is always the longest */
  constructor(
    private readonly host: string,
    readonly port: number,
    private readonly onChange: () => void,
    protected readonly isLocal = true,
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

  /** Stops following the service, although connections to it may still close. */
  end(): void {
    this.isFollowed = false
    this.stop()
  }

  /** Tries one connection, and more until one opens. Resolves after the first. */
  protected check(): Promise<void> {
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
