/**
 * The janitor process. It waits for the engine to exit and then undoes within seconds what the engine left behind.
 *
 * The engine starts it with an IPC channel, which closes as soon as the engine dies for any reason. The janitor ignores
 * signals from a terminal or to a process group. It exits when the engine reports that everything is undone, or after
 * its own cleanup. Until then it limits the size of the lab's logs and notes when their lines arrive. Both would disturb
 * the engine's timing.
 */
import { appendFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { CUT_EVERY_MS, cutLogs } from './log-limit'
import { LogFollower, TIMED_BYTES_MAX } from './log-times'
import { JANITOR_CONFIG_ENV, type JanitorConfig } from './protocol'
import { sweep } from './sweep'

z.config({ jitless: true })

/** The channel of a dying engine can close slightly before its lock is released. */
const LOCK_WAIT_MS = 3000
const LOCK_POLL_MS = 20

for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => {})

const config = JSON.parse(process.env[JANITOR_CONFIG_ENV] ?? 'null') as JanitorConfig | null
if (!config || !process.send) {
  console.error(
    `janitor: this process is started by the engine. It needs an IPC channel and ${JANITOR_CONFIG_ENV} = {"labDir": …}`,
  )
  process.exit(2)
}
const { labDir, timedLogs = [] } = config

const followers = timedLogs.map((file) => new LogFollower(file, TIMED_BYTES_MAX / timedLogs.length))
const cutting = setInterval(tendLogs, CUT_EVERY_MS)

process.on('message', () => {
  tendLogs(true)
  process.exit(0)
})
process.once('disconnect', () => {
  clearInterval(cutting)
  cleanUp().then(
    (isClean) => process.exit(isClean ? 0 : 1),
    (error: unknown) => {
      log(`the cleanup failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`)
      process.exit(1)
    },
  )
})
process.send({ type: 'ready' }, undefined, undefined, () => {}) // if the engine has just died, `disconnect` follows

function tendLogs(isLast = false): void {
  const looks = followers.map((follower) => () => follower.look(process.hrtime.bigint, isLast))
  for (const step of [...looks, () => cutLogs(join(labDir, 'logs'))]) {
    try {
      step()
    } catch {
      // The folder is gone, or the disk is full. Neither may end the janitor, and the next turn tries again.
    }
  }
}

/** @returns false if something could not be undone; the next start of the app tries again */
async function cleanUp(): Promise<boolean> {
  const deadline = performance.now() + LOCK_WAIT_MS
  for (;;) {
    const swept = await sweep(labDir)
    for (const { kind, what, why } of swept.failed) log(`${kind} ${what}: ${why}`)
    if (!swept.held) return swept.failed.length === 0
    // If the lock stays held, the engine is still alive and will start another janitor, or another process is cleaning
    // up.
    if (performance.now() >= deadline) return true
    await delay(LOCK_POLL_MS)
  }
}

function log(text: string): void {
  if (existsSync(labDir)) appendFileSync(join(labDir, 'janitor.log'), `${new Date().toISOString()} ${text}\n`)
}
