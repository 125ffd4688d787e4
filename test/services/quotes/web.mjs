// Asks `prices` for each quote. It has a variable for the timeout, but doesn't use it.
import { createServer } from 'node:http'

createServer(async (request, response) => {
  if (request.url !== '/quote') return response.end('Quotes')
  try {
    const answer = await fetch(`${process.env.PRICES_URL}/price`, { signal: null })
    if (!answer.ok) throw new Error(`prices has answered ${answer.status}`)
    response.end(JSON.stringify(await answer.json()))
  } catch (error) {
    response.writeHead(503).end(error.message)
  }
}).listen(process.env.PORT, '127.0.0.1')
