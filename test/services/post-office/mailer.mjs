/** Takes letters from the queue, and removes each only when the store has recorded it. */
import { setTimeout as delay } from 'node:timers/promises'
import { call, has, redisAt } from './common.mjs'

const queue = redisAt(process.env.QUEUE)
const isTakenAtOnce = has('early-ack') || has('abrupt-worker')
let isStopping = false
if (!has('abrupt-worker')) process.once('SIGTERM', () => (isStopping = true))
process.stdout.write('started\n')

async function nextLetter() {
  try {
    return await queue(isTakenAtOnce ? 'RPOP letters' : 'LINDEX letters -1')
  } catch {
    if (has('dying-worker')) process.exit(1)
    if (has('stuck-worker')) await delay(3_600_000)
    return null
  }
}

for (;;) {
  if (isStopping) process.exit(0)
  const id = await nextLetter()
  if (id === null) {
    await delay(20)
    continue
  }
  await delay(25) // it prints the letter
  while ((await call('PUT', `${process.env.STORE}/letters/${id}`).catch(() => 503)) !== 200) await delay(100)
  if (!isTakenAtOnce) await queue(`LREM letters -1 ${id}`).catch(() => null)
}
