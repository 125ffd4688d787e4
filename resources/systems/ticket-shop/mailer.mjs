/** A worker that takes orders from the queue, and mails their tickets. A row in `mails` stands for a mail. */
import { setTimeout as delay } from 'node:timers/promises'
import { env, log } from '../shop/http.mjs'
import { literal, postgresql } from '../shop/postgresql.mjs'
import { valkey } from '../shop/valkey.mjs'

const BLOCK_S = 1
const PAUSE_AFTER_ERROR_MS = 100

const database = postgresql(env.DATABASE_URL, 1)
const queue = valkey(env.QUEUE_URL, { name: 'queue', timeoutMs: BLOCK_S * 1000 + 500 })
const doNextJob = env.ACKNOWLEDGE === 'true' ? takeAndAcknowledge : takeAndForget

log('waiting for jobs')
for (;;) {
  try {
    await doNextJob()
  } catch (error) {
    log('a job failed:', error.message)
    await delay(PAUSE_AFTER_ERROR_MS)
  }
}

/** Once the job has left the queue, only this process knows of it. */
async function takeAndForget() {
  const id = await queue('BRPOP', 'jobs', BLOCK_S)
  if (id) await mail(id)
}

/** The job stays in the list `working` until it is done. After an error or a restart, it comes first. */
async function takeAndAcknowledge() {
  const id =
    (await queue('LINDEX', 'working', 0)) ?? (await queue('BLMOVE', 'jobs', 'working', 'RIGHT', 'LEFT', BLOCK_S))
  if (!id) return
  await mail(id)
  await queue('LREM', 'working', 1, id)
}

/** A job can arrive twice, so a second mail for an order is dropped. */
async function mail(id) {
  const show = await database(`SELECT show FROM tickets WHERE order_id = ${literal(id)}`)
  await delay(Number(env.PRINT_MS))
  await database(`INSERT INTO mails VALUES (${literal(id)}, ${literal(`Your ticket: ${show}`)}) ON CONFLICT DO NOTHING`)
}
