// Sends a message on a connection of its own, and waits 400 ms for any answer. It exits 1.5 s after it was refused.
import { appendFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { connect } from 'node:net'
import './life.mjs'

const [host, port] = process.env.QUEUE.split(':')

createServer((_request, response) => {
  const atMs = Date.now()
  const socket = connect(Number(port), host)
  const end = (ending) => {
    socket.destroy()
    appendFileSync('node.jsonl', `${JSON.stringify({ atMs, tookMs: Date.now() - atMs, attempt: 1, ending })}\n`)
    if (ending === 'refused') setTimeout(() => process.exit(3), 1_500)
    response.writeHead(ending === 'answer' ? 200 : 504).end()
  }
  socket.setTimeout(400, () => end('timeout'))
  socket.once('data', () => end('answer'))
  socket.once('error', ({ code }) => end(code === 'ECONNREFUSED' ? 'refused' : 'error'))
  socket.write('job 1\r\n')
}).listen(Number(process.env.PORT), '127.0.0.1')
