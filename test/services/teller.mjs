/**
 * For each request, charges a card over HTTP and writes a row in a transaction, both with the request's number. It
 * appends to the file `LOG` how each step has ended, and whether the database then has the row.
 */
import { appendFileSync } from 'node:fs'
import { createServer, request } from 'node:http'
import pg from 'pg'

const { PORT, PAYMENTS, DATABASE_URL, LOG } = process.env
const TIMEOUT_MS = 500

async function withDatabase(work) {
  const client = new pg.Client({ connectionString: DATABASE_URL, query_timeout: TIMEOUT_MS }).on('error', () => {})
  try {
    await client.connect()
    return await work(client)
  } finally {
    client.connection.stream.destroy()
  }
}

/** Resolves with the status, and with how the answer has ended if it was not complete. */
const charge = (number) =>
  new Promise((resolve) => {
    let status = null
    const ended = (how) => resolve([status, how].filter(Boolean).join(' '))
    const call = request(`${PAYMENTS}/charges/${number}`, { method: 'POST', agent: false, timeout: TIMEOUT_MS })
    call.on('response', (answer) => {
      status = answer.statusCode
      answer.on('error', () => ended('incomplete'))
      answer.on('end', () => ended(null)).resume()
    })
    call.on('timeout', () => {
      ended('timeout')
      call.destroy()
    })
    call.on('error', ({ code }) => ended(code)).end()
  })

/** Commits even after an error of the database, which must then have aborted the transaction. */
async function write(number) {
  let failure = null
  const note = (step) => (error) => void (failure ??= `${step} ${error.code ?? error.message}`)
  const steps = async (client) => {
    await client.query('BEGIN')
    await client.query('INSERT INTO entries (number) VALUES ($1)', [number])
    await client.query('INSERT INTO notes (number) VALUES ($1)', [number]).catch(note('INSERT'))
    await client.query('COMMIT').catch(note('COMMIT'))
  }
  await withDatabase(steps).catch(note('LOGIN'))
  return failure ?? 'ok'
}

// No fault on logins or on the statements above hits this connection.
const auditor = new pg.Client(DATABASE_URL).on('error', () => {})
await auditor.connect()
await auditor.query('CREATE TABLE entries (number int); CREATE TABLE notes (number int)')

let count = 0
createServer(async ({ method }, response) => {
  if (method !== 'POST') return void response.end()
  const number = ++count
  const [charged, written] = await Promise.all([charge(number), write(number)])
  const { rowCount } = await auditor.query('SELECT FROM entries WHERE number = $1', [number])
  appendFileSync(LOG, `${JSON.stringify({ number, charged, written, isStored: rowCount > 0 })}\n`)
  response.end()
}).listen(Number(PORT), '127.0.0.1')
