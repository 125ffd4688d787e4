/** Runs the command that sends the requests of `faultline record`, such as a project's own tests. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { FaultlineError, messageOf } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { endProcess, identify, TOKEN_ENV } from '../lab/janitor/identity'
import { userEnvironment } from '../lab/janitor/user-command'
import { pidsWithVariable } from '../lab/platform'
import { findOnPath } from '../setup/run.mjs'
import type { Output } from './output'

/** Cypress and Playwright read their own variable without being told to. */
const URL_VARIABLES = ['BASE_URL', 'CYPRESS_BASE_URL', 'PLAYWRIGHT_TEST_BASE_URL']
/** All processes of the command have the lab's token in it. */
const TESTS_ENV = 'FAULTLINE_TESTS'

/** @throws FaultlineError `missing` if there is no such program */
export function requireProgram(program: string): void {
  if (program.includes('/') ? existsSync(program) : findOnPath(program) !== null) return
  throw new FaultlineError('missing', message.recording.notFound(program), message.recording.separateWords)
}

/**
 * Runs the command in the foreground, and tells it the address. An interrupt ends all its processes.
 *
 * @param token the lab's, so that the janitor ends them too if Faultline is killed
 * @returns how it has failed; null = it has not
 */
export async function runTests(
  command: readonly string[],
  { url, token, interrupt, out }: { url: string; token: string; interrupt: AbortSignal; out: Output },
): Promise<string | null> {
  const [program, ...args] = command.map((word) => word.replaceAll('{url}', url))
  const urls = Object.fromEntries(URL_VARIABLES.map((name) => [name, url]))
  const child = spawn(program!, args, {
    stdio: ['inherit', out.stream, 'inherit'],
    env: { ...userEnvironment(), ...urls, [TOKEN_ENV]: token, [TESTS_ENV]: token },
  })
  try {
    const [code, signal] = (await once(child, 'exit', { signal: interrupt })) as [number | null, string | null]
    return code === 0 ? null : (signal ?? texts.processes.exitCode(code))
  } catch (error) {
    return messageOf(error)
  } finally {
    const left = interrupt.aborted ? pidsWithVariable(TESTS_ENV, token) : []
    await Promise.all(left.flatMap((pid) => identify(pid, token) ?? []).map(endProcess))
  }
}
