/** Runs the command of a check. Its output may have values of rows, so it goes to no log. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import { isInScript } from '@shared/descriptions/texts/command'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { CommandAnswer, Values } from '../../cluster/data'
import type { Lab } from '../../lab/lab'
import { clientCommand } from '../nodes/commands'

const say = message.stores.command

const WITHIN_MS = 30_000
const OUTPUT_CHARS_MAX = 65_536
/** what a shell leaves as it is, with or without quotes around it */
const PLAIN = /^[\w@%+=:,./-]*$/

/** @param context has the values too. @param signal kills the command */
export async function runCheckCommand(
  command: string,
  values: Values,
  { context, lab, signal }: { context: PlaceholderContext; lab: Lab; signal: AbortSignal },
): Promise<CommandAnswer> {
  const unsafe = Object.keys(values).find((name) => !PLAIN.test(values[name]!) && isInScript(command, name))
  if (unsafe !== undefined) return { kind: 'unknown', why: say.inScript(unsafe) }
  const late = AbortSignal.timeout(WITHIN_MS)
  const ended = AbortSignal.any([signal, late])
  try {
    ended.throwIfAborted()
    const { program, args, env, dir } = clientCommand(command, context, lab)
    const { ELECTRON_RUN_AS_NODE: _run, ...inherited } = process.env
    const child = spawn(program, args, {
      cwd: dir,
      env: { ...inherited, ...env },
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    })
    let output = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(0, OUTPUT_CHARS_MAX)))
    // What it has left running would keep its output open.
    child.once('exit', () => killGroup(child.pid!))
    try {
      const [code, killedBy] = await once(child, 'close', { signal: ended })
      return code === null ? { kind: 'unknown', why: say.killed(killedBy) } : { kind: 'exited', code, output }
    } finally {
      if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) killGroup(child.pid)
      child.stdout.destroy()
    }
  } catch (error) {
    if (signal.aborted) return { kind: 'unknown', why: message.stores.store.closed }
    return { kind: 'unknown', why: late.aborted ? say.late(WITHIN_MS) : say.failed(errorText(error)) }
  }
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch (error) {
    // macOS answers EPERM for a group of zombies.
    if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  }
}
