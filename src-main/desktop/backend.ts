/**
 * The processes behind the window: the engine, which measures, and the files process, which handles everything that
 * would disturb it.
 */
import { contract, type EngineStatus } from '@shared/api/contract'
import type { EngineLink } from './engine-link'

export class Backend {
  private isClosing = false
  /** settles when the engine has opened the database, which it may have to update first */
  private opened: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly engine: EngineLink,
    private readonly files: EngineLink,
  ) {}

  get status(): EngineStatus {
    return this.engine.status
  }

  /** Starts what isn't running. */
  start(): EngineStatus {
    const status = this.engine.start()
    this.opened = this.engine.call('run:current', {}).then(() => this.startFiles())
    return status
  }

  readonly call: EngineLink['call'] = async (channel, request, withinMs) => {
    if (contract[channel].by !== 'files') return this.engine.call(channel, request, withinMs)
    await this.opened
    this.startFiles() // it may have ended unexpectedly
    return this.files.call(channel, request, withinMs)
  }

  /** Resolves when both have exited, or after `boundMs`. */
  async shutdown(boundMs: number): Promise<void> {
    this.isClosing = true
    await Promise.all([this.engine.shutdown(boundMs), this.files.shutdown(boundMs)])
  }

  private startFiles(): void {
    if (!this.isClosing) this.files.start()
  }
}
