/** Does the open jobs in batches, and acknowledges a batch when it is done. */
import { setTimeout as delay } from 'node:timers/promises'
import { call, has } from '../post-office/common.mjs'

const { JOBS } = process.env
const BATCH_MS = 200

async function doBatch() {
  const ids = await (await fetch(`${JOBS}/open`, { signal: AbortSignal.timeout(1_000) })).text()
  if (has('early-ack')) await call('PUT', `${JOBS}/acknowledged/${ids}`)
  await delay(BATCH_MS)
  await call('PUT', `${JOBS}/done/${ids}`)
  if (!has('early-ack')) await call('PUT', `${JOBS}/acknowledged/${ids}`)
}

process.stdout.write('started\n')
for (;;) await doBatch().catch(() => delay(has('stuck-worker') ? 3_600_000 : BATCH_MS))
