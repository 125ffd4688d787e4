/** Each route uses one dependency, and needs one of the workers that all routes share. */
import { setTimeout as delay } from 'node:timers/promises'
import { Redis } from 'ioredis'
import pg from 'pg'
import { attempts, call, failure, has, serve } from './http.mjs'

const { env } = process
const PAY_TIMEOUT_MS = 1400
const PERMITS = 100
const RENDER_MS = 28

/** Returns a function that runs at most `size` jobs at a time, lets `queueMax` wait, and refuses the others. */
function limited(size, queueMax) {
  const waiting = []
  let busy = 0
  return async (job) => {
    if (busy < size) busy++
    else if (waiting.length < queueMax) await new Promise((resolve) => waiting.push(resolve))
    else throw failure(503, 'busy')
    try {
      return await job()
    } finally {
      if (waiting.length > 0) waiting.shift()()
      else busy--
    }
  }
}

const withWorker = limited(12, 12)
const withPayments = limited(has('no-bulkhead') ? Infinity : 6, 0)
const withDatabase = limited(4, 2)
/** It manages about 35 pages a second. */
const withRenderer = limited(1, has('endless-queue') ? Infinity : 8)

const pool = new pg.Pool({
  connectionString: env.DATABASE_URL,
  max: 4,
  connectionTimeoutMillis: 400,
  query_timeout: 400,
})
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))
await pool.query('CREATE TABLE IF NOT EXISTS notes (id serial)')

const cache = new Redis(env.REDIS_URL, {
  ...{ commandTimeout: 300, connectTimeout: 500, retryStrategy: () => 200, enableOfflineQueue: false },
  ...(!has('dead-connection') && { socketTimeout: 500 }),
}).on('error', () => {})

let permits = PERMITS
let remembered = null

async function charge() {
  if (permits === 0) throw failure(500, 'no permit')
  permits--
  const options = { isHeadOnly: has('head-timeout'), takesPart: has('partial-body') }
  const mayRepeat = ({ status }) => ({ 429: has('early-retry'), 503: has('layered-retries') })[status]
  let isLeaked = false
  try {
    return await attempts(3, mayRepeat, () => call('POST', `${env.PAYMENTS_URL}/charges`, PAY_TIMEOUT_MS, options))
  } catch (error) {
    isLeaked = has('leaked-permit') && error.status === 500
    throw error
  } finally {
    if (!isLeaked) permits++
  }
}

async function pay() {
  if (remembered && Date.now() < remembered.untilMs) throw remembered.error
  try {
    return await charge()
  } catch (error) {
    if (has('cached-error')) remembered = { error, untilMs: Date.now() + 60_000 }
    if (error.code !== 'ECONNREFUSED') throw error
    return call('POST', `${env.BACKUP_URL}/charges`, has('fallback-timeout') ? 0 : 300)
  }
}

async function save() {
  const client = await pool.connect()
  let broken
  try {
    for (const statement of ['BEGIN', 'INSERT INTO notes DEFAULT VALUES', 'COMMIT']) await client.query(statement)
    return { saved: true }
  } catch (error) {
    // Without a code, the connection itself has failed.
    if (error.code === undefined) broken = error
    else if (!has('aborted-transaction')) await client.query('ROLLBACK').catch((other) => (broken = other))
    throw error
  } finally {
    client.release(broken)
  }
}

const mayRepeatSave = ({ code }) => (code === '40P01' ? has('statement-storm') : has('reconnect-storm'))

const routes = {
  '/pay': () => withPayments(() => withWorker(pay)),
  '/save': () => withDatabase(() => withWorker(() => attempts(has('statement-storm') ? 30 : 60, mayRepeatSave, save))),
  '/look': async () => ({ value: await cache.get('key') }),
  '/about': () => withWorker(async () => ({})).then(() => withRenderer(() => delay(RENDER_MS, {}))),
}

serve(async (_, path) => routes[path]())
