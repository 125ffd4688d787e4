// A service whose provider's address stands in its code. It passes each request on, and logs the answers.
import { createServer } from 'node:http'

const PROVIDER = process.env.PROVIDER ?? 'https://api.provider.example'

createServer(async ({ method, url }, response) => {
  const target = url === '/elsewhere' ? 'https://other.example/' : PROVIDER + url
  try {
    const answer = await fetch(target, { method, signal: AbortSignal.timeout(1_000) })
    const body = await answer.text()
    console.log(answer.status, answer.headers.get('location'), body)
    response.writeHead(answer.status).end(body)
  } catch (error) {
    response.writeHead(502).end(String(error.cause ?? error))
  }
}).listen(Number(process.env.PORT), '127.0.0.1')
