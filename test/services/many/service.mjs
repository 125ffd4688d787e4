/** Answers each request after it has called all addresses in CALLS. It fails if one of them does. */
import { createServer, get } from 'node:http'

const { CALLS = '', HOST = '127.0.0.1', PORT } = process.env

const isOk = (url) =>
  new Promise((resolve) =>
    get(url, (answer) => resolve(answer.resume().statusCode === 200)).on('error', () => resolve(false)),
  )

createServer(async (_, response) => {
  const answers = await Promise.all(CALLS.split(' ').filter(Boolean).map(isOk))
  response.writeHead(answers.every(Boolean) ? 200 : 502).end()
}).listen(PORT, HOST)
process.on('SIGTERM', () => process.exit())
