// Runs other programs.
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'

/** Time between SIGTERM and SIGKILL. */
const tidyMs = 5_000

/**
 * @typedef {object} Ended
 * @property {number | null} code null = it was ended by a signal, or could not be started
 * @property {NodeJS.Signals | null} signal
 * @property {string} stdout empty unless captured
 * @property {string} stderr empty unless captured
 * @property {boolean} timedOut
 * @property {string | null} error why it could not be started; null = it was started
 */

/**
 * Runs a program and waits for its end.
 * @param {string} command
 * @param {string[]} args
 * @param {object} options
 * @param {number} options.timeoutMs then the program is ended, and with `ownGroup` also all processes that it has
 *   started
 * @param {string} [options.cwd]
 * @param {NodeJS.ProcessEnv} [options.env]
 * @param {string} [options.input] its stdin
 * @param {boolean} [options.show] print its output; otherwise it is captured
 * @param {boolean} [options.ownGroup] start it in its own process group, and send signals to the whole group. The group
 *   never outlives this process
 * @param {boolean} [options.outlastsCtrlC] with `ownGroup`: Ctrl-C is not passed on, so the program goes on if this
 *   process does
 * @param {string} [options.scratch] with `ownGroup`: a folder to remove if this process dies before the program has ended
 * @param {(line: string) => void} [options.onLine] gets each line of its output
 * @param {AbortSignal} [options.stop] ends the program early, like the timeout
 * @returns {Promise<Ended>}
 */
export function run(
  command,
  args,
  { timeoutMs, cwd, env, input, show, ownGroup, outlastsCtrlC, scratch, onLine, stop },
) {
  const grouped = ownGroup === true && process.platform !== 'win32'
  return new Promise((resolve) => {
    const watchdog = grouped ? startWatchdog(scratch) : null // first, since starting it takes a while
    const toWatchdog = watchdog?.pid !== undefined && canStart(command, env) ? watchdog.stdin : null
    const [program, words] = toWatchdog
      ? ['/bin/sh', ['-c', announcingScript, 'sh', command, ...args]]
      : [command, args]
    const output = show ? 'inherit' : 'pipe'
    const child = spawn(program, words, {
      cwd,
      env: env ?? process.env,
      detached: grouped,
      stdio: [input === undefined ? 'ignore' : 'pipe', output, output, toWatchdog ?? 'ignore'],
    })
    let stdout = ''
    let stderr = ''
    let timedOut = false
    child.stdout?.setEncoding('utf8').on('data', (text) => (stdout = keepEnd(stdout + text)))
    child.stderr?.setEncoding('utf8').on('data', (text) => (stderr = keepEnd(stderr + text)))
    child.stdin?.on('error', () => {}).end(input) // a program that fails may not read it
    for (const stream of [child.stdout, child.stderr])
      if (onLine && stream) createInterface({ input: stream }).on('line', onLine)
    /** @type {NodeJS.Timeout | undefined} */
    let lastDeadline
    const end = () => {
      if (lastDeadline !== undefined) return
      signalTree(child, grouped, 'SIGTERM')
      lastDeadline = setTimeout(() => signalTree(child, grouped, 'SIGKILL'), tidyMs)
    }
    const untie = watchdog && tie(watchdog, child.pid, outlastsCtrlC ? () => {} : end)
    const deadline = setTimeout(() => {
      timedOut = true
      end()
    }, timeoutMs)
    stop?.addEventListener('abort', end, { once: true })
    /** @param {Partial<Ended>} how */
    const finish = (how) => {
      untie?.()
      clearTimeout(deadline)
      clearTimeout(lastDeadline)
      stop?.removeEventListener('abort', end)
      resolve({ code: null, signal: null, stdout, stderr, timedOut, error: null, ...how })
    }
    child.once('error', (error) => finish({ error: error.message }))
    child.once('close', (code, signal) => finish({ code, signal }))
  })
}

/**
 * Tells the watchdog its process group, and then becomes the program. On a busy computer, the program would otherwise
 * be running before this process gets to tell the watchdog, and would outlive a signal in between.
 */
const announcingScript = '(echo $$ >&3) 2>/dev/null; exec "$@" 3>&-'

/** A shell would hide the reason why a program can't be started. @param {string} command @param {NodeJS.ProcessEnv} [env] */
const canStart = (command, env = process.env) =>
  path.isAbsolute(command) ? isProgram(command) : findOnPath(command, env['PATH'] ?? '') !== null

/** Reads a process group from stdin, then waits for an empty line. Without one, it ends the group and removes the folder $1. */
const watchdogScript = `
group=
while read -r line; do [ -n "$line" ] || exit; group=$line; done
[ -n "$group" ] || exit
kill -s TERM -- "-$group"
waited=0
while kill -s 0 -- "-$group" && [ $((waited += 1)) -le ${tidyMs / 100} ]; do sleep 0.1; done
kill -s KILL -- "-$group"
[ -z "$1" ] || rm -rf -- "$1"`

/** @param {string} [scratch] */
function startWatchdog(scratch = '') {
  const watchdog = spawn('/bin/sh', ['-c', watchdogScript, 'faultline-watchdog', scratch], {
    env: { PATH: `${process.env['PATH'] ?? ''}:/usr/bin:/bin` },
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  for (const part of [watchdog, watchdog.stdin]) part?.on('error', () => {}) // the program also works without a watchdog
  return watchdog
}

/**
 * Ties a process group to this process. Ctrl-C no longer reaches the group, so it is passed on. The watchdog ends the
 * group if this process dies in any way, even by SIGKILL.
 * @param {import('node:child_process').ChildProcess} watchdog
 * @param {number | undefined} group undefined = the program could not be started
 * @param {() => void} end ends the group
 * @returns {() => void} unties it
 */
function tie(watchdog, group, end) {
  watchdog.stdin?.write(`${group ?? ''}\n`)
  const interrupt = () => {
    end()
    if (process.listenerCount('SIGINT') === 0) process.kill(process.pid, 'SIGINT') // as without this listener
  }
  process.prependOnceListener('SIGINT', interrupt)
  return () => {
    process.off('SIGINT', interrupt)
    watchdog.stdin?.end('\n')
  }
}

/**
 * Describes in one line why a program failed, with the last line of its output.
 * @param {Ended} ended
 */
export function describeFailure(ended) {
  if (ended.error) return ended.error
  const lines = `${ended.stdout}\n${ended.stderr}`.split('\n').filter((line) => line.trim() !== '')
  const lastLine = lines.at(-1)?.trim().slice(0, 300) ?? 'no output'
  if (ended.timedOut) return `timeout (${lastLine})`
  return `${ended.signal ? `ended by ${ended.signal}` : `exit code ${ended.code}`} (${lastLine})`
}

/**
 * @param {import('node:child_process').ChildProcess} child
 * @param {boolean} grouped
 * @param {NodeJS.Signals} signal
 */
function signalTree(child, grouped, signal) {
  if (child.pid === undefined) return
  if (!grouped) return void child.kill(signal)
  try {
    process.kill(-child.pid, signal)
  } catch (error) {
    // the group has ended already
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ESRCH') throw error
  }
}

/** Limits the memory for the output of a program. @param {string} text */
const keepEnd = (text) => (text.length > 1_000_000 ? text.slice(-500_000) : text)

/**
 * Finds a program in the folders of PATH, like a shell.
 * @param {string} program without folder and without .exe
 * @param {string} [searchPath]
 * @returns {string | null} its path; null = it was not found
 */
export function findOnPath(program, searchPath = process.env['PATH'] ?? '') {
  const name = process.platform === 'win32' ? `${program}.exe` : program
  for (const folder of searchPath.split(path.delimiter).filter((entry) => path.isAbsolute(entry))) {
    const file = path.join(folder, name)
    if (isProgram(file)) return file
  }
  return null
}

/**
 * Returns false for files that this user can't access, so that the search continues as in a shell.
 * @param {string} file
 */
function isProgram(file) {
  try {
    fs.accessSync(file, fs.constants.X_OK)
    return fs.statSync(file).isFile()
  } catch {
    return false
  }
}

/**
 * Replaces this process with another program, like `exec` in a shell: forwards signals, and exits as the program does.
 * @param {string} program
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 */
export function replacedBy(program, args, env = process.env) {
  const child = spawn(program, args, { stdio: 'inherit', env })
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
    process.on(signal, () => child.kill(signal))
  child.once('error', (error) => {
    process.stderr.write(`faultline: ${program} could not be started: ${error.message}\n`)
    process.exit(1)
  })
  child.once('exit', (code, signal) => {
    if (signal === null) process.exit(code ?? 1)
    process.removeAllListeners(signal)
    process.kill(process.pid, signal)
  })
}
