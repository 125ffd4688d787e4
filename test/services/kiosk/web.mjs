/** Answers after a moment of work. If it has a dependency, it calls that, and its backup when that is down. */
import { writeFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { call, has, serve } from '../post-office/common.mjs'

const { STOCK, BACKUP, LOCK, WARM_UP_MS = 0 } = process.env
const WORK_MS = 150

// After a crash the file is still there, so this throws.
if (has('stale-lock')) writeFileSync(LOCK, '', { flag: 'wx' })
// This timer keeps the process alive after its server has closed.
if (has('endless-stop')) setInterval(() => {}, 60_000)

const hadStock = STOCK && (await call('GET', `${STOCK}/health`).then(Boolean, () => false))
if (!hadStock && has('exit-at-start')) process.exit(1)

async function askStock() {
  if (!hadStock && has('no-second-try')) return 503
  try {
    return await call('GET', `${STOCK}/items`, 1_000)
  } catch (error) {
    if (!BACKUP || error.name === 'AbortError') throw error
    return call('GET', `${BACKUP}/items`, has('fallback-timeout') ? 3_600_000 : 300)
  }
}

serve(() => (STOCK ? askStock() : delay(WORK_MS, 200)), { warmUpMs: Number(WARM_UP_MS) })
