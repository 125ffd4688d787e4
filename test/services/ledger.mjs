// A key-value store for tests that appends each write to a file. It syncs before it answers only if SYNC is true.
import { appendFileSync, existsSync, readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

const { ADDRESS, SYNC } = process.env
const lines = existsSync('ledger') ? readFileSync('ledger', 'utf8').split('\n').slice(0, -1) : []
const values = new Map(lines.map((line) => JSON.parse(line)))
readFileSync('ledger.conf', 'utf8')
  .match(/^complete$/m)
  .at(0) // fails if a power cut has damaged the file

createServer(async (request, response) => {
  const { method, url } = request
  if (method === 'GET') return response.writeHead(values.has(url) ? 200 : 404).end(values.get(url))
  const value = await text(request)
  const line = `${JSON.stringify([url, value])}\n`
  // A power cut drops nothing from a file of whole sectors, because its length may have been set in advance.
  const endsSector = ((statSync('ledger', { throwIfNoEntry: false })?.size ?? 0) + Buffer.byteLength(line)) % 512 === 0
  appendFileSync('ledger', endsSector ? ` ${line}` : line, { flush: SYNC === 'true' })
  values.set(url, value)
  response.end()
}).listen(Number(ADDRESS.split(':')[1]), '127.0.0.1')
