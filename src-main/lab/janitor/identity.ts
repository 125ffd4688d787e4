/**
 * Identifies processes reliably. Pids are reused, so a process is signalled only if its pid, start time, boot and lab
 * token all match the values recorded when the lab started it.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { platform, stateOf } from '../platform'

/** Environment variable with the lab's token. Every process of a lab has it. */
export const TOKEN_ENV = 'FAULTLINE_TOKEN'

/** `token`: null if unknown; then start time and boot decide */
export const identity = z.object({
  pid: z.number().int(),
  startTime: z.string(),
  bootId: z.string(),
  token: z.string().nullable(),
})
export type Identity = z.infer<typeof identity>

/**
 * @param token the lab's token, if the caller passed it to the process. Otherwise it is read from the process's
 *   environment, which is
 *   not available directly after a spawn.
 * @returns null if there is no such process; a zombie counts as ended
 */
export function identify(pid: number, token: string | null = null): Identity | null {
  const state = stateOf(pid)
  if (!state) return null
  return {
    pid,
    startTime: state.startTime,
    bootId: platform.bootId(),
    token: token ?? platform.variableOf(pid, TOKEN_ENV)?.value ?? null,
  }
}

/** @returns true only if the recorded process still exists, and false for another process with its pid */
export function isSameProcess(identity: Identity): boolean {
  if (!Number.isSafeInteger(identity.pid) || identity.pid <= 1) return false
  const state = stateOf(identity.pid)
  if (!state || state.startTime !== identity.startTime || identity.bootId !== platform.bootId()) return false
  if (identity.token === null) return true
  const token = platform.variableOf(identity.pid, TOKEN_ENV)
  return token === null || token.value === identity.token
}

/** @returns true while the process is stopped by a signal (state T) */
export function isStopped(pid: number): boolean {
  return stateOf(pid)?.isStopped ?? false
}

/**
 * gone: the process has ended, now or earlier (`wasThere`).
 * alive: it still exists after SIGKILL (stuck in the kernel), or this user may not signal it.
 */
export type KillResult = { result: 'gone'; wasThere: boolean } | { result: 'alive'; why: Text }

const POLL_MS = 5
/** SIGKILL does not take effect immediately while a process writes to disk. */
const KILL_WAIT_MS = 3000

/**
 * Kills the recorded process and waits until it is gone. The process could still end between the last check and the
 * signal, and its pid be reused. That is very unlikely, since pids are assigned in a cycle.
 */
export async function endProcess(identity: Identity): Promise<KillResult> {
  if (!isSameProcess(identity)) return { result: 'gone', wasThere: false }
  const refused = sendSignal(identity, 'SIGKILL')
  if (refused) return { result: 'alive', why: refused }
  const deadline = performance.now() + KILL_WAIT_MS
  while (isSameProcess(identity)) {
    if (performance.now() >= deadline)
      return { result: 'alive', why: message.janitor.survived(identity.pid, KILL_WAIT_MS) }
    await delay(POLL_MS)
  }
  return { result: 'gone', wasThere: true }
}

/** @returns why the signal could not be sent; null if it was sent, or if the process has ended */
export function sendSignal(identity: Identity, name: NodeJS.Signals): Text | null {
  if (!isSameProcess(identity)) return null
  try {
    process.kill(identity.pid, name)
    return null
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return null
    return message.janitor.signalRefused(name, identity.pid, (error as Error).message)
  }
}
