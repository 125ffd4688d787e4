// Carries out orders with amqplib. test/integration/tap/amqp-drivers.test.ts describes the orders.
import { createInterface } from 'node:readline'
import amqp from 'amqplib'

let [connection, channel, latest, closed] = []
let [mode, inbox, notices] = ['plain', [], []]
let wake = () => undefined

const textOf = (message) => ((latest = message), `${message.content}${message.fields.redelivered ? ' again' : ''}`)

const orders = {
  async connect(port, chosen, password = 'guest', heartbeat = '0') {
    connection?.removeAllListeners().on('error', () => undefined)
    connection?.connection.stream.destroy()
    connection = await amqp.connect(`amqp://guest:${password}@127.0.0.1:${port}?heartbeat=${heartbeat}`, {
      noDelay: true,
    })
    ;[mode, inbox, notices] = [chosen, [], []]
    const own = connection
    closed = new Promise((resolve) => own.on('error', resolve).on('close', resolve))
    for (const notice of ['blocked', 'unblocked']) connection.on(notice, () => notices.push(notice))
    channel = await (mode === 'confirms' ? connection.createConfirmChannel() : connection.createChannel())
    closed = Promise.race([closed, new Promise((resolve) => channel.on('error', resolve))])
  },
  declare: async (queue) => void (await channel.assertQueue(queue, { durable: true })),
  async publish(exchange, key, body) {
    let isReturned = false
    channel.removeAllListeners('return').on('return', () => (isReturned = true))
    const publish = (done) =>
      channel.publish(exchange, key, Buffer.from(body), { persistent: true, mandatory: true }, done)
    if (mode !== 'confirms') return void publish()
    const error = await new Promise(publish)
    if (error && !/nacked/.test(error.message)) throw error
    return error ? 'nack' : isReturned ? 'returned' : ''
  },
  async consume(queue, how) {
    await channel.prefetch(10)
    await channel.consume(queue, (message) => (inbox.push(message), wake()), { noAck: how === 'auto' })
  },
  async next() {
    if (inbox.length === 0) await Promise.race([new Promise((resolve) => (wake = resolve)), closed])
    return textOf(inbox.shift())
  },
  get: (queue) => channel.get(queue).then((message) => (message ? textOf(message) : 'empty')),
  ack: (how) => channel.ack(latest, how === 'multiple'),
  nack: (how) => channel.nack(latest, false, how === 'requeue'),
  notices: () => notices.join(','),
  close: () => connection.close(),
}

for await (const line of createInterface(process.stdin)) {
  const [, verb, ...fields] = line.split('\t')
  let result
  try {
    result = await orders[verb](...fields)
  } catch (error) {
    const code = verb === 'connect' ? /\d{3}/.exec(error.message)?.[0] : (await closed)?.code
    result = `closed ${/^\d+$/.test(code) ? code : ''}`
  }
  process.stdout.write(`ok ${result ?? ''}\n`)
}
