/** Takes orders, and publishes each to the queue that its path names. `bakery.yaml` says what is wrong with each. */
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { stayConnected } from './broker.mjs'

const { HOST = '127.0.0.1', PORT } = process.env
let channels

await stayConnected(async (connection) => {
  const [plain, confirming] = [await connection.createChannel(), await connection.createConfirmChannel()]
  for (const channel of [plain, confirming]) channel.on('error', () => undefined)
  channels = { plain, confirming }
})

async function publish(queue, id) {
  const [content, options] = [Buffer.from(JSON.stringify({ id })), { persistent: queue !== 'transient' }]
  if (queue === 'unconfirmed') {
    channels.plain.sendToQueue(queue, content, options)
    return sleep(1) // lets the driver write it
  }
  const failure = await new Promise((resolve) => channels.confirming.sendToQueue(queue, content, options, resolve))
  if (failure && queue !== 'unheeded') throw failure
}

createServer(({ method, url, headers }, response) => {
  if (method === 'GET') return response.end()
  publish(url.slice(1), headers['idempotency-key']).then(
    () => response.writeHead(202).end(),
    () => response.writeHead(503).end(),
  )
}).listen(PORT, HOST)
