/**
 * Runs tools of the operating system, such as `ss` and `ps`, and returns their output.
 *
 * Node.js copies its page tables for each child, which blocks its event loop for 10 ms and more. So `askSoon` goes
 * through shells that stay open. A shell needs a fraction of that, and exits when this process closes its input.
 */
import { type ChildProcessByStdio, spawn, spawnSync } from 'node:child_process'
import type { Socket } from 'node:net'
import type { Readable, Writable } from 'node:stream'
import { quote } from 'shlex'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'

export type Tool = readonly [program: string, ...args: string[]]

export interface ToolOutput {
  /** the exit code; null = the tool or its shell could not start, or was killed */
  code: number | null
  text: string
}

/** Blocks this process until the tool has ended. */
export function runTool([program, ...args]: Tool): ToolOutput {
  const run = () => spawnSync(program, args, { ...setting(), encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX })
  const first = run()
  const { status, stdout } = first.signal === null ? first : run() // Ctrl-C reaches the tool too
  return { code: status, text: stdout ?? '' }
}

export function askSoon(tool: Tool): Promise<ToolOutput> {
  const [shell = startShell()] = idle
  const output = shell.stdout as Socket
  idle.delete(shell)
  return new Promise((resolve) => {
    let text = ''
    const fail = (): void => resolve({ code: null, text })
    const read = (part: string): void => {
      text += part
      const [end, code] = END.exec(text.slice(-END_CHARS_MAX)) ?? []
      if (end === undefined) return
      output.off('data', read).off('close', fail).unref()
      idle.add(shell)
      resolve({ code: Number(code), text: text.slice(0, -end.length) })
    }
    output.on('data', read).on('close', fail).ref()
    shell.stdin.write(`${tool.map(quote).join(' ')} </dev/null; printf '\\000%s\\n' $?\n`)
  })
}

/**
 * Returns what a tool has found. `ps` and `lsof` exit with 1 if they don't find all that was asked for.
 * @throws FaultlineError if the tool didn't work, because that must not be taken for "there is no such process"
 */
export const search = (tool: Tool): string => foundBy(tool, runTool(tool))
export const searchSoon = async (tool: Tool): Promise<string> => foundBy(tool, await askSoon(tool))

function foundBy([program]: Tool, { code, text }: ToolOutput): string {
  if (code === 0 || code === 1) return text
  throw new FaultlineError('missing', message.platform.toolFailed(program), message.platform.checkTool(program))
}

/** `ps` can list the environments of a thousand processes. */
const OUTPUT_BYTES_MAX = 64 * 2 ** 20

/** Tools get no mark of a lab, and print the same in every locale and time zone. */
const setting = () => ({
  cwd: '/',
  env: { PATH: [process.env['PATH'], '/usr/bin:/bin:/usr/sbin'].filter(Boolean).join(':'), LC_ALL: 'C', TZ: 'UTC' },
})

type Shell = ChildProcessByStdio<Writable, Readable, null>

/** follows the output, with the exit code */
const END = /\0(\d+)\n$/
const END_CHARS_MAX = 5
const idle = new Set<Shell>()

/** An idle shell doesn't keep this process alive. It has its own process group, so that Ctrl-C doesn't reach it. */
function startShell(): Shell {
  const shell = spawn('sh', { ...setting(), detached: true, stdio: ['pipe', 'pipe', 'ignore'] })
  shell.on('error', () => shell.stdout.destroy()).unref()
  ;(shell.stdin as Socket).on('error', () => shell.stdout.destroy()).unref()
  shell.stdout.setEncoding('utf8').on('close', () => idle.delete(shell))
  return shell
}
