/**
 * Follows whether a service listens, so that the addresses in front of it refuse connections when it would. The tap
 * learns of its end from the engine, from a connection that it closes, or at the latest from a connection that it refuses.
 */
import { platform } from '../lab/platform'
import { PAUSE_MS_MIN, PortWatch } from './relay/port-watch'

const CHECK_EVERY_MS = 1_000

export class WatchedPort extends PortWatch {
  constructor(host: string, port: number, onChange: () => void) {
    super(host, port, onChange, host === 'localhost' || host === '::1' || host.startsWith('127.'))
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
}
