/** Starts the engine's own Toxiproxy, and checks that this process, and no other program, answers on its port. */
import type { ChildProcess } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { platform } from '../platform'
import { findToxiproxy } from '../../setup/toxiproxy.mjs'
import { logTail } from './logs'
import { hasExited, launchProgram } from './processes'
import { ToxiproxyApi } from './toxiproxy-api'

const READY_WITHIN_MS = 30_000

export interface RunningToxiproxy {
  child: ChildProcess
  api: ToxiproxyApi
  port: number
}

/** @throws FaultlineError `missing` if there is no binary or it doesn't serve on `port` */
export async function startToxiproxy(
  port: number,
  options: { token: string; logFile: string },
): Promise<RunningToxiproxy> {
  const binary = await locateToxiproxy()
  const child = launchProgram(binary.path, ['-host', '127.0.0.1', '-port', String(port)], {
    name: 'toxiproxy',
    env: { LOG_LEVEL: 'info' }, // by default it traces each connection and each toxic
    ...options,
  })
  const api = new ToxiproxyApi(`http://127.0.0.1:${port}`)
  const deadline = Date.now() + READY_WITHIN_MS
  let last: Text = ''
  while (Date.now() < deadline) {
    if (hasExited(child)) break
    try {
      await api.version()
      if (await platform.isListening(child.pid!, port)) return { child, api, port }
      last = message.lab.toxiproxy.portInUse(port)
      break // if its port is in use, Toxiproxy only logs that and keeps running
    } catch (error) {
      last = errorText(error)
      await delay(20)
    }
  }
  child.kill('SIGKILL')
  throw new FaultlineError(
    'missing',
    message.lab.toxiproxy.notServing(binary.path, port, last, logTail(options.logFile)),
  )
}

/** Finds Toxiproxy. If it is missing, this downloads or builds it. */
export async function locateToxiproxy(): Promise<{ path: string; version: string }> {
  const found = await findToxiproxy({ log: (line: string) => process.stderr.write(`${line}\n`) })
  if (!found.ok) throw new FaultlineError('missing', found.message, found.remedy)
  return found
}
