/** Real processes and lab folders for the janitor's tests. `endSleepers` ends all processes by pid. */
import { spawn, type ChildProcess } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { identify, type Identity } from '../../../src-main/lab/janitor/identity'
import { stateOf } from '../../../src-main/lab/platform'
import { newFolder } from '../../folder'

export const TOKEN = 'token-of-the-lab-under-test'
const SLEEP = 'setInterval(() => {}, 1000); process.stdout.write("up")'
export const DEAF = `process.on('SIGTERM', () => {}); ${SLEEP}`

const children: ChildProcess[] = []

/** Starts a process that runs until it is ended, and resolves when its code runs. @param before a command that runs it */
export async function sleeper(token: string = TOKEN, code = SLEEP, before: readonly string[] = []): Promise<Identity> {
  const env = { ...process.env, FAULTLINE_TOKEN: token }
  const [program, ...args] = [...before, process.execPath, '-e', code]
  const child = spawn(program!, args, { env, stdio: ['ignore', 'pipe', 'inherit'], detached: true })
  children.push(child)
  await new Promise((resolve, reject) => {
    child.stdout?.once('data', resolve)
    child.once('error', reject)
  })
  const identity = identify(child.pid ?? 0)
  if (!identity) throw new Error('the sleeper is gone')
  return identity
}

export function endSleepers(): void {
  for (const child of children.splice(0)) child.kill('SIGKILL')
}

export const isAlive = (pid: number): boolean => stateOf(pid) !== null

export function dataFolder(): { dataDir: string; labDir: string } {
  const dataDir = newFolder()
  const labDir = join(dataDir, 'labs', 'lab-1')
  mkdirSync(labDir, { recursive: true })
  return { dataDir, labDir }
}
