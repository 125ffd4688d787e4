/**
 * Runs the health check of a container while it starts. The engine would run it only after its first interval, which is
 * 30 s by default. Many projects have a check that never passes, and work all the same. Such a check is given up,
 * but never one that has passed before.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { withoutSecrets } from '../../lab/processes/logs'
import type { Container, Inspection } from './container'
import { isRefusal } from './engine-watch'

const say = message.containerNodes.health

/** Docker's defaults */
const [TIMEOUT_MS, INTERVAL_MS, RETRIES] = [30_000, 30_000, 3]
/** Each run tries a broken check at least this long. */
const PATIENCE_MS = 30_000
/** A check is given up after this share of `readyWithin`, since the whole start would fail at its end. */
const READY_SHARE = 0.8
/** Each attempt starts a process, and takes processor time from the container. */
const PAUSE_MS = 250
const SHOWN_CHARS = 300
/** what the runtime says of a program that the image lacks */
const NO_PROGRAM = /executable file .*not found|exec: .*no such file/

export class HealthCheck {
  private hasPassed = false
  private isGivenUp = false

  /**
   * @param limits `isRequired`: Compose would not start the project while the check fails
   * @param onGivenUp gets the last failure
   */
  constructor(
    private readonly container: Pick<Container, 'run'>,
    private readonly limits: { isRequired: boolean; readyWithinMs: number },
    private readonly onGivenUp: (failure: Message) => void,
  ) {}

  /**
   * Returns why the check fails; null = it passes, was given up, or there is none.
   * @param times since the start of the container, and since the first attempt after it
   */
  async failure(
    { Healthcheck: check, Shell }: Inspection['Config'],
    times: { runningMs: number; failingMs: number },
  ): Promise<Message | null> {
    const [form, ...words] = check?.Test ?? []
    if (!check || this.isGivenUp || (form !== 'CMD' && form !== 'CMD-SHELL')) return null
    const command = form === 'CMD' ? words : [...(Shell ?? ['/bin/sh', '-c']), ...words]
    const withinMs = msOf(check.Timeout) || TIMEOUT_MS
    const result = await this.container.run(command, withinMs).catch((error: unknown) => ({
      code: null,
      output: String(isRefusal(error) ? error.reason : errorText(error)),
    }))
    this.hasPassed ||= result?.code === 0
    if (result?.code === 0) return null
    const failure = result
      ? say.failed(message.processes.exitCode(result.code), shown(result.output))
      : say.late(withinMs)
    const { isRequired, readyWithinMs } = this.limits
    const unhealthyMs = msOf(check.StartPeriod) + (msOf(check.Interval) || INTERVAL_MS) * (check.Retries || RETRIES)
    const isLate = times.failingMs > PATIENCE_MS && times.runningMs > Math.min(unhealthyMs, READY_SHARE * readyWithinMs)
    this.isGivenUp = !isRequired && !this.hasPassed && (isLate || lacksProgram(words, result?.output ?? ''))
    if (!this.isGivenUp) return delay(PAUSE_MS, failure)
    this.onGivenUp(failure)
    return null
  }
}

/** Whether the image lacks the program of a check that has no other to try, as `curl … || wget …` has. */
function lacksProgram(words: readonly string[], output: string): boolean {
  const line = words
    .join(' ')
    .trim()
    .replace(/^\S*sh -c /, '')
    .replace(/\|\| *(?:exit(?: \d+)?|false)$/, '')
  if (/\|\||[;\n]/.test(line)) return false
  const [program] = line.split(' ')
  return (
    NO_PROGRAM.test(output) || ['not found', 'command not found'].some((says) => output.includes(`${program}: ${says}`))
  )
}

const msOf = (ns: number): number => Math.ceil(ns / 1e6)

const shown = (output: string): string => withoutSecrets(output).trim().replaceAll(/\s+/g, ' ').slice(-SHOWN_CHARS)
