/**
 * A wallet on PostgreSQL and Redis, with known answers for runs that go call by call. Each route has one bug, or one
 * harmless look-alike. With MENDED, the bugs are gone.
 */
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { Redis } from 'ioredis'
import pg from 'pg'

const { CACHE_URL, DATABASE_URL, HOST = '127.0.0.1', MENDED, PORT } = process.env
const isMended = MENDED === 'true'
const pool = new pg.Pool({ connectionString: DATABASE_URL })
pool.on('error', () => undefined).on('connect', (client) => client.on('error', () => undefined))
const cache = new Redis(CACHE_URL, {
  autoResendUnfulfilledCommands: false,
  commandTimeout: 200,
  retryStrategy: () => 5,
})
cache.on('error', () => undefined)
await pool.query(`
  CREATE TABLE IF NOT EXISTS wallets (id int PRIMARY KEY, balance int, name text, revision int, votes int, paid_by text);
  INSERT INTO wallets VALUES (1, 100000, '', 0, 0) ON CONFLICT DO NOTHING;
  CREATE OR REPLACE FUNCTION pay(amount int, key text) RETURNS void LANGUAGE sql AS
    'UPDATE wallets SET balance = COALESCE(balance, 0) - amount, paid_by = key WHERE key IS NULL OR paid_by IS DISTINCT FROM key'`)

const query = (text, ...values) => pool.query(text, values).then(({ rows }) => rows[0])
const retrying = (work) => work().catch(work)
let votes = 0

const routes = {
  /** debits twice if the answer of the function is lost */
  'POST /pay': ({ amount }, key) => retrying(() => query('SELECT pay($1, $2)', amount, isMended ? key : null)),
  /** harmless: a retry raises the revision twice. The bug: the cache keeps the old name if its DEL is lost */
  async 'PUT /name'({ name }) {
    await retrying(() => query('UPDATE wallets SET name = $1, revision = revision + 1', name))
    if (!isMended) await cache.del('name').catch(() => undefined)
  },
  async 'GET /name'() {
    const cached = isMended ? null : await cache.get('name')
    if (cached !== null) return { name: cached }
    const { name } = await query('SELECT name FROM wallets')
    if (!isMended) await cache.set('name', name, 'EX', 600)
    return { name }
  },
  /** is kept only in memory */
  'POST /votes': (_, key) =>
    isMended
      ? query('UPDATE wallets SET votes = votes + 1, paid_by = $1 WHERE paid_by IS DISTINCT FROM $1', key)
      : void votes++,
  'GET /votes': () => (isMended ? query('SELECT votes FROM wallets') : { votes }),
  'GET /health': () => ({}),
}

createServer(async (request, response) => {
  try {
    const body = request.headers['content-type'] ? await json(request) : {}
    const result = await routes[`${request.method} ${request.url}`](body, request.headers['idempotency-key'])
    response.writeHead(200, { 'Content-Type': 'application/json' })
    response.end(JSON.stringify(request.method === 'GET' ? result : {}))
  } catch {
    response.writeHead(503).end()
  }
}).listen(Number(PORT), HOST)
