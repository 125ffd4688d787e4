/** The worker of the service on Knex. A job waits in a second list until it is acknowledged, and may be done twice safely. */
import { setTimeout as sleep } from 'node:timers/promises'
import { connectRedis, db, FAIL_FAST, isMended } from './knex-stores.mjs'

async function consume(name, work, { acknowledgesFirst = false } = {}) {
  const redis = connectRedis(FAIL_FAST)
  const active = `${name}:active`
  async function handle(job) {
    if (acknowledgesFirst) await redis.lrem(active, 1, job)
    await work(job)
    if (!acknowledgesFirst) await redis.lrem(active, 1, job)
  }
  for (;;) {
    try {
      for (const job of await redis.lrange(active, 0, -1)) await handle(job)
      for (;;) await handle(await redis.blmove(name, active, 'RIGHT', 'LEFT', 0))
    } catch (error) {
      console.error(error.message)
      await sleep(20)
    }
  }
}

await db.raw('SELECT 1')
void consume('welcome', (email) => db('welcome_mails').insert({ email }).onConflict().ignore())
void consume('exports', (key) => db('reports').insert({ key }).onConflict().ignore(), { acknowledgesFirst: !isMended })
process.stdout.write('waiting for jobs\n')
