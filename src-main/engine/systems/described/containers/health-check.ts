/**
 * Runs the health check of a container while it starts. The engine would run it only after its first interval, which is
 * 30 s by default. Many projects have a check that never passes, and work all the same. Such a check is given up.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { withoutSecrets } from '../../../processes/logs'
import type { Container, Inspection } from './container'
import { isRefusal } from './engine-watch'

const say = message.containerNodes.health

/** Docker's default */
const TIMEOUT_MS = 30_000
/** Each run waits this long for a broken check, besides its start period. */
const PATIENCE_MS = 30_000
/** Each attempt starts a process, and takes processor time from the container. */
const PAUSE_MS = 250
const SHOWN_CHARS = 300
/** what the runtime, sh and bash say of a program that the image lacks */
const NO_PROGRAM = /executable file .*not found|exec: .*no such file|: (?:command )?not found\s*$/m

export class HealthCheck {
  private isGivenUp = false

  /**
   * @param isRequired Compose would not start the project while the check fails
   * @param onGivenUp gets the last failure
   */
  constructor(
    private readonly container: Container,
    private readonly isRequired: boolean,
    private readonly onGivenUp: (failure: Message) => void,
  ) {}

  /**
   * Returns why the check fails; null = it passes, was given up, or there is none.
   * @param failingMs the time since its first attempt in this start
   */
  async failure({ Healthcheck: check, Shell }: Inspection['Config'], failingMs: number): Promise<Message | null> {
    const [form, ...words] = check?.Test ?? []
    if (!check || this.isGivenUp || (form !== 'CMD' && form !== 'CMD-SHELL')) return null
    const command = form === 'CMD' ? words : [...(Shell ?? ['/bin/sh', '-c']), ...words]
    const withinMs = msOf(check.Timeout) || TIMEOUT_MS
    const result = await this.container.run(command, withinMs).catch((error: unknown) => ({
      code: null,
      output: String(isRefusal(error) ? error.reason : errorText(error)),
    }))
    if (result?.code === 0) return null
    const failure = result
      ? say.failed(message.processes.exitCode(result.code), shown(result.output))
      : say.late(withinMs)
    const patienceMs = msOf(check.StartPeriod) + PATIENCE_MS
    this.isGivenUp = !this.isRequired && (failingMs > patienceMs || NO_PROGRAM.test(result?.output ?? ''))
    if (!this.isGivenUp) return delay(PAUSE_MS, failure)
    this.onGivenUp(failure)
    return null
  }
}

const msOf = (ns: number): number => Math.ceil(ns / 1e6)

const shown = (output: string): string => withoutSecrets(output).trim().replaceAll(/\s+/g, ' ').slice(-SHOWN_CHARS)
