/** The two ways to end `faultline record`, by hand or with a test command, and how its requests are saved. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { FaultlineError, messageOf } from '@shared/failure'
import { texts } from '@shared/languages'
import type { Message } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { variablesIn } from '@shared/system/texts/secrets'
import { dataFolder } from '../engine/processes/paths'
import { isTrusted, trust } from '../engine/systems/described/loading/trust'
import type { Recorded } from '../engine/systems/described/recording/record'
import { replaceFile, writeNew } from '../output/write'
import { shellWord } from './layout'
import type { Output } from './output'
import { readText } from './plan-file'

const say = texts.recording

/** Cypress and Playwright read their own variable without being told to. */
const URL_VARIABLES = ['BASE_URL', 'CYPRESS_BASE_URL', 'PLAYWRIGHT_TEST_BASE_URL']
const COMMAND_ENDS_WITHIN_MS = 5_000

/** Waits for Enter in a terminal, or for an interrupt. */
export async function untilFinished(interrupt: AbortSignal, out: Output): Promise<void> {
  const { stdin } = process
  out.line(stdin.isTTY ? say.pressEnter : say.interruptIt)
  if (interrupt.aborted) return
  await Promise.race([once(interrupt, 'abort'), ...(stdin.isTTY ? [once(stdin, 'data')] : [])])
  if (stdin.isTTY) stdin.pause()
}

/**
 * Runs the user's command in the foreground, and tells it the address.
 *
 * @returns how it has failed; null = it has not
 */
export async function runTests(
  command: readonly string[],
  url: string,
  interrupt: AbortSignal,
  out: Output,
): Promise<string | null> {
  const [program, ...args] = command.map((word) => word.replaceAll('{url}', url))
  const child = spawn(program!, args, {
    stdio: ['inherit', out.stream, 'inherit'],
    env: { ...process.env, ...Object.fromEntries(URL_VARIABLES.map((name) => [name, url])) },
  })
  interrupt.addEventListener('abort', () => {
    child.kill()
    setTimeout(() => child.kill('SIGKILL'), COMMAND_ENDS_WITHIN_MS).unref()
  })
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null]
    return code === 0 ? null : (signal ?? texts.processes.exitCode(code))
  } catch (error) {
    return messageOf(error)
  }
}

export interface SavedRequests {
  file: string
  text: string
  /** their names */
  requests: string[]
  leftOut: Message[]
}

/**
 * Adds the requests to the description as it is now. If it has been broken or removed meanwhile, they go to a copy of the
 * text that was started, so that the recording is not lost.
 */
export function saveRequests(recorded: Recorded, file: string, started: string): SavedRequests {
  const { text, names: requests, leftOut } = recorded.addTo(started)
  if (requests.length === 0) return { file, requests, leftOut, text }
  try {
    const now = readText(file)
    const added = recorded.addTo(now)
    const data = dataFolder()
    if (isTrusted(data, file, now)) trust(data, file, added.text) // it runs the same commands
    return { file: replaceFile(file, added.text), requests: added.names, leftOut: added.leftOut, text: added.text }
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    return { file: writeNew(file.replace(/(\.ya?ml)?$/i, '-recorded.yaml'), text), requests, leftOut, text }
  }
}

/** Returns what was saved and what to do next. @param shown the file as the user would type it */
export function summaryOf(count: number, { requests, leftOut, text }: SavedRequests, shown: string): string {
  const unset = variablesIn(text.replace(/^ *#.*/gm, '')).filter((name) => process.env[name] === undefined)
  const next = [
    ...(unset.length > 0 ? [texts.drafts.export(unset)] : []),
    `faultline system try ${shellWord(shown)}`,
    `faultline checkup ${shellWord(shown)}`,
  ]
  const head =
    count === 0 ? say.nothing : requests.length === 0 ? say.noneUsable(count) : say.added(count, requests, shown)
  return [head, ...leftOut.map(translated), ...(requests.length > 0 ? next : [])].join('\n  ')
}
