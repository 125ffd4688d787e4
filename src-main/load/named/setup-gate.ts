/** Lets one request with `setup: true`, such as a login, be in flight for all requests that need its value. */
import { setTimeout as delay } from 'node:timers/promises'
import { SETUP_PAUSE_MS } from '@shared/plan/load/loads'

export class SetupGate {
  /** null = no request is in flight */
  private answer: Promise<string | null> | null = null
  private announce: (error: string | null) => void = () => undefined
  /** ends a while after the last request began; null = it has ended */
  private pause: Promise<null> | null = null
  private isRefused = false

  /** Returns what to wait for, which resolves to the error of the request if it fails; null = it may be sent now. */
  awaited(): Promise<string | null> | null {
    return this.answer ?? (this.isRefused ? this.pause : null)
  }

  begin(): void {
    this.answer ??= new Promise((resolve) => (this.announce = resolve))
    this.isRefused = false
    this.pause ??= delay(SETUP_PAUSE_MS, null, { ref: false }).then(() => (this.pause = null))
  }

  /** @param error null = the request has succeeded */
  end(error: string | null): void {
    this.isRefused = error !== null
    this.announce(error)
    this.answer = null
  }

  /** The service has refused the value, so the next request may be in vain too. */
  refuse(): void {
    this.isRefused = true
  }
}
