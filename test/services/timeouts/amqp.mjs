/** amqplib. `node amqp.mjs ROLE` publishes a message for `GET /publish/QUEUE`, or consumes a queue. */
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'amqplib'
import { call } from './call.mjs'
import { serve } from './serve.mjs'

const { broker } = process.env
const ignore = () => {}
/** All messages are equal, so that their hash alone doesn't tell the requests apart. */
const ITEM = Buffer.from('item')

await { plain, confirming, limited, worker, deaf }[process.argv[2]]()

/** Asks for no confirms, and never connects again. */
async function plain() {
  const channel = await (await connect(broker)).on('error', ignore).createChannel()
  serve({ publish: (_left, queue) => channel.sendToQueue(queue, ITEM) })
}

/** Only the heartbeat ends its wait for a confirm. */
function confirming() {
  const publish = publisher(`${broker}?heartbeat=1`)
  serve({ publish: (_left, queue) => publish(queue) })
}

/** Limits the wait for a confirm, and publishes once more after a nack. */
function limited() {
  const publish = publisher(broker, { timeout: 1100 }, Number(process.env.CONFIRM_TIMEOUT_MS))
  serve({
    publish: (_left, queue) =>
      publish(queue).catch(async (error) => {
        if (!error.message.includes('nacked')) throw error
        await sleep(200)
        await publish(queue)
      }),
  })
}

/** Takes one message at a time, and makes two calls for it. Its library connects again. */
async function worker() {
  const work = async () => {
    await call('store', 'GET /item', { timeoutMs: 600, attempts: 2, pauseMs: 200 })
    await call('store', 'POST /mails', { timeoutMs: 900 })
  }
  ;(await connect(broker, { recovery: { setup: (model) => consume(model, 'jobs', work) } })).on('error', ignore)
  process.stdout.write('started\n')
}

/** Stays alive after it has lost its connection, but consumes nothing more. */
async function deaf() {
  await consume((await connect(broker)).on('error', ignore), 'mails', async () => undefined)
  serve({})
}

async function consume(connection, queue, work) {
  const channel = await connection.createChannel()
  await channel.assertQueue(queue)
  await channel.prefetch(1)
  const handle = (message) =>
    work()
      .catch(ignore)
      .then(() => channel.ack(message))
  await channel.consume(queue, (message) => void handle(message).catch(ignore))
}

/** Returns a function that publishes and waits for the confirm. It connects if it has no connection. */
function publisher(url, socketOptions, timeoutMs) {
  let opened = null
  const open = async () => {
    const connection = await connect(url, socketOptions)
    return connection
      .on('error', ignore)
      .on('close', () => (opened = null))
      .createConfirmChannel()
  }
  return async (queue) => {
    const channel = await (opened ??= open()).catch((error) => {
      opened = null
      throw error
    })
    await new Promise((resolve, reject) => {
      channel.sendToQueue(queue, ITEM, {}, (error) => (error ? reject(error) : resolve()))
      if (timeoutMs) setTimeout(() => reject(new Error('timed out')), timeoutMs)
    })
  }
}
