/**
 * Runs the health check of a container while it starts. The engine would run it only after its first interval, which is
 * 30 s by default.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { withoutSecrets } from '../../../processes/logs'
import type { Container, Inspection } from './container'
import { isRefusal } from './engine-watch'

const say = message.containerNodes.health

/** Docker's default for `timeout` */
const WITHIN_MS = 30_000
/** Each attempt starts a process, and takes processor time from the container. */
const PAUSE_MS = 250
const SHOWN_CHARS = 300
/** what the runtime, sh and bash say of a program that the image lacks */
const NO_PROGRAM = /executable file .*not found|exec: .*no such file|: (?:command )?not found\s*$/m

export class HealthCheck {
  private isUsable = true

  /** @param onUnusable gets the output of a check that can never pass. `docker compose up` works with such a check too */
  constructor(
    private readonly container: Container,
    private readonly onUnusable: (output: Text) => void,
  ) {}

  /** Returns why the check fails; null = it passes, or there is none. */
  async failure({ Healthcheck, Shell }: Inspection['Config']): Promise<Message | null> {
    const [form, ...words] = Healthcheck?.Test ?? []
    if (!this.isUsable || (form !== 'CMD' && form !== 'CMD-SHELL')) return null
    const command = form === 'CMD' ? words : [...(Shell ?? ['/bin/sh', '-c']), ...words]
    const withinMs = Math.ceil((Healthcheck!.Timeout ?? 0) / 1e6) || WITHIN_MS
    const result = await this.container.run(command, withinMs).catch((error: unknown) => ({
      code: null,
      output: String(isRefusal(error) ? error.reason : errorText(error)),
    }))
    // Its arguments may have passwords that are written in the compose file.
    const [program = ''] = words.join(' ').trim().split(/\s/)
    if (result === null) return say.late(program, withinMs)
    if (result.code === 0) return null
    const output = withoutSecrets(result.output).trim().replaceAll(/\s+/g, ' ').slice(-SHOWN_CHARS)
    if (NO_PROGRAM.test(result.output)) {
      this.isUsable = false
      this.onUnusable(output)
      return null
    }
    await delay(PAUSE_MS)
    return say.failed(program, message.processes.exitCode(result.code), output)
  }
}
