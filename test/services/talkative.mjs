// A service in debug mode: it logs the headers and bodies of its requests, and repeats them in its errors.
// A login passes its new token to the service at CALLS, in a path, long before it answers.
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'

const { PORT, CALLS } = process.env
let issued = 0
let lastUsed

createServer(async (request, response) => {
  const { url, headers } = request
  const said = `${url} ${headers.authorization} ${await text(request)} \x1b]0;title\x07\x1b[2J\r\x9b`
  console.log(said)
  if (url.startsWith('/orders/')) lastUsed = headers.authorization.split(' ')[1]
  if (url !== '/login') return response.writeHead(url === '/fail' ? 500 : 200).end(`${lastUsed} ${said}`)
  const token = `HIDDEN-token-${issued++}`
  console.log(`issued ${token}`)
  await fetch(`${CALLS}/sessions/${token}`)
  await delay(600)
  response.end(JSON.stringify({ token, order: 'order-4711' }))
}).listen(Number(PORT), '127.0.0.1')
