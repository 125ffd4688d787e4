/**
 * Marks a process and its descendants with a number. The number is their soft limit of file locks, which Linux has not
 * enforced since 2.4.25 (getrlimit(2)). Limits survive `fork`, `exec` and `setsid`, and /proc shows them to every user.
 * Node.js can't set a limit, so `prlimit` of util-linux does, and then replaces itself with the program.
 */
import { existsSync } from 'node:fs'
import { delimiter, isAbsolute, join } from 'node:path'
import type { Processes } from '../platform'
import { runTool } from '../tools'
import { privateFile } from './proc'

const TRIAL_MARK = '8999999999999999999'
/** the path of prlimit; null = it is missing, or doesn't work here */
let prlimit: string | null | undefined

export function canMark(): boolean {
  if (prlimit === undefined) prlimit = workingPrlimit()
  return prlimit !== null
}

export const marked: Processes['marked'] = (mark, command) =>
  canMark() ? [prlimit!, optionFor(mark), '--', ...command] : command

/** `prlimit` then exits as a shell does, and names the program in the user's language. */
export const wasNotExecuted: Processes['wasNotExecuted'] = (program, exitCode, readOutput) =>
  (exitCode === 126 || exitCode === 127) &&
  readOutput()
    .split('\n')
    .some((line) => line.startsWith('prlimit: ') && line.includes(program))

export const markOf = (pid: number): string | null => markIn(privateFile(pid, 'limits') ?? '')

const optionFor = (mark: string): string => `--locks=${mark}:`

const markIn = (limits: string): string | null => /^Max file locks +(\d+)/m.exec(limits)?.[1] ?? null

/** It fails where the hard limit is lower than a mark. */
function workingPrlimit(): string | null {
  const folders = ['/usr/bin', '/bin', ...(process.env['PATH'] ?? '').split(delimiter).filter(isAbsolute)]
  const path = folders.map((folder) => join(folder, 'prlimit')).find(existsSync)
  if (path === undefined) return null
  return markIn(runTool([path, optionFor(TRIAL_MARK), '--', 'cat', '/proc/self/limits']).text) === TRIAL_MARK
    ? path
    : null
}
