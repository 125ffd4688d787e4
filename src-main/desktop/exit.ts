/**
 * Controls how the app exits. A run or study in progress is stopped only with the user's consent. The app then
 * waits until the engine has undone all faults and saved the records.
 */
import type { EngineLink } from './engine-link'

/** longest time for the engine to end its run and clean up */
const SHUTDOWN_MS_MAX = 10_000
/** an engine that does not respond within this time may be busy with a run */
const ANSWER_MS_MAX = 2_000

export type InProgress = 'run' | 'comparison' | 'checkup'

export interface ExitParts {
  engine: Pick<EngineLink, 'call' | 'shutdown'>
  /** asks the user whether to stop what is in progress */
  confirm: (what: InProgress) => Promise<boolean>
  /** quits the app; this calls `request` again, which then allows it */
  quit: () => void
}

export class AppExit {
  #state: 'open' | 'asking' | 'leaving' | 'free' = 'open'

  constructor(private readonly parts: ExitParts) {}

  /** Handles a closed window and "quit": prevents the event until the app may exit. */
  request(event: { preventDefault(): void }): void {
    if (this.#state === 'free') return
    event.preventDefault()
    if (this.#state === 'open') void this.#ask()
  }

  /** Exits without asking the user. */
  now(): void {
    if (this.#state === 'leaving' || this.#state === 'free') return
    this.#state = 'leaving'
    void this.parts.engine.shutdown(SHUTDOWN_MS_MAX).finally(() => {
      this.#state = 'free'
      this.parts.quit()
    })
  }

  async #ask(): Promise<void> {
    this.#state = 'asking'
    const what = await this.#inProgress()
    const mayLeave = what === null || (await this.parts.confirm(what))
    if (this.#state !== 'asking') return // a signal has ended the app meanwhile
    this.#state = 'open'
    if (mayLeave) this.now()
  }

  async #inProgress(): Promise<InProgress | null> {
    const current = await this.parts.engine.call('run:current', {}, ANSWER_MS_MAX)
    if (!current.ok) return current.error.code === 'timeout' ? 'run' : null
    if (current.value.run !== null) return 'run'
    const { study } = current.value
    return study === null || study === 'checkup' ? study : 'comparison'
  }
}
