/** Ends a run early. Everything that waits during a run waits through `orAfter`, which a halt ends at once. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Text } from '@shared/languages/text'

export type HaltReason =
  /** stopped by a person or by a guard of the plan */
  | { end: 'CANCELED'; by: string }
  /** a person ended a run that has no planned end */
  | { end: 'COMPLETED'; by: null }
  /** the engine could not continue */
  | { end: 'ERRORED'; by: Text }

export class Halt {
  reason: HaltReason | null = null
  private readonly halting = new AbortController()
  /** resolves when the run is halted */
  readonly halted = new Promise<void>((resolve) => this.halting.signal.addEventListener('abort', () => resolve()))

  /** Halts the run. Only the first reason counts. */
  now(reason: HaltReason): void {
    this.reason ??= reason
    this.halting.abort()
  }

  /** Resolves after `ms`, or at once when halted. */
  async orAfter(ms: number): Promise<void> {
    if (ms > 0) await delay(ms, undefined, { signal: this.halting.signal }).catch(() => undefined)
  }
}
