// Calls the ledger once for each request, without a timeout, and keeps its connections open.
import { appendFileSync } from 'node:fs'
import { Agent, createServer, get } from 'node:http'

const agent = new Agent({ keepAlive: true })

createServer((_request, response) => {
  const note = { atMs: Date.now(), attempt: 1 }
  const end = (ending) => {
    appendFileSync('patient.jsonl', `${JSON.stringify({ ...note, tookMs: Date.now() - note.atMs, ending })}\n`)
    response.writeHead(ending === 'answer' ? 200 : 502).end()
  }
  get(`${process.env.LEDGER}/item`, { agent }, (answer) => answer.resume().once('end', () => end('answer')))
    .once('socket', (socket) => socket.connecting && socket.once('connect', () => (note.connectedMs = Date.now())))
    .once('error', () => end('error'))
}).listen(Number(process.env.PORT), '127.0.0.1')
