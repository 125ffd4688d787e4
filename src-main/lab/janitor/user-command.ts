/**
 * Runs the commands with which a user stops and starts a service that the lab didn't start. They get no mark of the lab,
 * so no cleanup ends them or what they start.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { pidsWithVariable } from '../platform'

/** Its texts have `${env.NAME}` in place of secrets, because the ledger stores them. */
export const userCommand = z.object({
  program: z.string(),
  args: z.array(z.string()),
  env: z.record(z.string(), z.string()),
  dir: z.string(),
})
export type UserCommand = z.infer<typeof userCommand>

/** A `stop` command has the lab's token in this variable, so that the cleanup can wait for it. */
export const STOPS_ENV = 'FAULTLINE_STOPS'
/** Docker waits 10 s before it kills a container. */
export const STOPPED_WITHIN_MS = 30_000
const LOOK_EVERY_MS = 100
const OF_LAB = /^(?:FAULTLINE_(?:TOKEN|NODE|PROCESS|\w+_CONFIG)|ELECTRON_RUN_AS_NODE|NODE_CHANNEL_\w+)$/

/** Returns the environment of this process without what Faultline has added to it. */
export const userEnvironment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !OF_LAB.test(name))) as NodeJS.ProcessEnv

/** Its `pid` is undefined if the command could not be started. @param output an open file */
export function runUserCommand({ program, args, env, dir }: UserCommand, output: number | 'ignore'): ChildProcess {
  const filled = (text: string): string =>
    text.replace(/\$\{env\.(\w+)\}/g, (_, name: string) => process.env[name] ?? '')
  const given = Object.entries(env).map(([name, value]) => [name, filled(value)])
  const child = spawn(program, args.map(filled), {
    detached: true,
    cwd: dir,
    stdio: ['ignore', output, output],
    env: { ...userEnvironment(), ...Object.fromEntries(given) },
  })
  child.on('error', () => undefined).unref()
  return child
}

/** Waits for the `stop` commands that a dead engine has left running. A start before their end would be undone. */
export async function untilStopsEnded(token: string): Promise<void> {
  const deadlineMs = performance.now() + STOPPED_WITHIN_MS
  while (pidsWithVariable(STOPS_ENV, token).length > 0 && performance.now() < deadlineMs) await delay(LOOK_EVERY_MS)
}
