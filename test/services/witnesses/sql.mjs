// Sends one statement for each request, and closes its connection if no answer comes within 400 ms.
import { appendFileSync } from 'node:fs'
import { createServer } from 'node:http'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, query_timeout: 400 })

createServer(async (_request, response) => {
  const client = await pool.connect()
  const atMs = Date.now()
  const error = await client.query('SELECT $1::bigint', [atMs]).then(
    () => null,
    (failure) => failure,
  )
  const ending = error === null || error.code ? 'answer' : 'timeout'
  client.release(ending === 'timeout')
  const note = { atMs, tookMs: Date.now() - atMs, attempt: 1, ending, code: error?.code }
  appendFileSync('sql.jsonl', `${JSON.stringify(note)}\n`)
  response.writeHead(error ? 502 : 200).end()
}).listen(Number(process.env.PORT), '127.0.0.1')
