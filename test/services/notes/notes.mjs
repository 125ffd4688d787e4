/**
 * Notes in PostgreSQL, with known answers for runs that go call by call. A note has a tag, and both are written in one
 * transaction only with ATOMIC. Sessions are in memory, so a kill ends them. `GET /ranking` asks another service, and has
 * a breaker that never closes. With FRAGILE, the process exits when a statement fails. With STRICT, it doesn't
 * start while a note lacks its tag.
 */
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import pg from 'pg'

const { ATOMIC, DATABASE_URL, FRAGILE, HOST = '127.0.0.1', PORT, RANKING_URL, STRICT } = process.env
const pool = new pg.Pool({ connectionString: DATABASE_URL, query_timeout: 300 })
pool.on('error', () => undefined).on('connect', (client) => client.on('error', () => undefined))
await pool.query('CREATE TABLE IF NOT EXISTS notes (id text PRIMARY KEY); CREATE TABLE IF NOT EXISTS tags (note text)')
if (STRICT === 'true' && (await pool.query('SELECT id FROM notes EXCEPT SELECT note FROM tags')).rowCount > 0) {
  process.stderr.write('a note lacks its tag\n')
  process.exit(1)
}

const sessions = new Set()
let isBreakerOpen = false

/** Runs statements on one connection, which is dropped after an error. */
async function together(work) {
  const client = await pool.connect()
  try {
    if (ATOMIC === 'true') await client.query('BEGIN')
    const result = await work(client)
    if (ATOMIC === 'true') await client.query('COMMIT')
    client.release()
    return result
  } catch (error) {
    client.release(true)
    throw error
  }
}

const add = (id) =>
  together(async (client) => {
    const { rowCount } = await client.query('INSERT INTO notes VALUES ($1) ON CONFLICT DO NOTHING', [id])
    if (rowCount === 1) await client.query('INSERT INTO tags VALUES ($1)', [id])
    return [201, { id }]
  })

const remove = (id) =>
  together(async (client) => {
    await client.query('DELETE FROM tags WHERE note = $1', [id])
    const { rowCount } = await client.query('DELETE FROM notes WHERE id = $1', [id])
    return [rowCount === 1 ? 200 : 404, {}]
  })

async function rank() {
  try {
    if (!isBreakerOpen) await (await fetch(`${RANKING_URL}/ranks`)).text()
  } catch {
    isBreakerOpen = true
  }
  return [200, { rank: 1 }]
}

async function answer({ method, url, headers }) {
  if (url === '/health') return [200, {}]
  if (url === '/ranking') return rank()
  if (url === '/login') {
    const token = randomUUID()
    sessions.add(token)
    return [200, { token }]
  }
  if (!sessions.has(headers['authorization']?.slice('Bearer '.length))) return [401, {}]
  return method === 'POST' ? add(headers['idempotency-key']) : remove(url.split('/').at(-1))
}

createServer(async (request, response) => {
  const [status, body] = await answer(request).catch(() => (FRAGILE === 'true' ? process.exit(1) : [500, {}]))
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
}).listen(Number(PORT), HOST)
