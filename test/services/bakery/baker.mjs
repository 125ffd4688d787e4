/** Stores a document for each order in the queues of QUEUES. `bakery.yaml` says what is wrong with each. */
import { MongoClient } from 'mongodb'
import { stayConnected } from './broker.mjs'

const { DATABASE_URL, QUEUES, RECONNECTS } = process.env
const db = (await MongoClient.connect(DATABASE_URL)).db()

/** With the id of its order, a message that comes again changes nothing. */
const bake = (queue, { id }) =>
  queue === 'repeated'
    ? db.collection(queue).insertOne({ order: id })
    : db.collection(queue).updateOne({ _id: id }, { $setOnInsert: { order: id } }, { upsert: true })

async function work(channel, queue, message) {
  if (queue === 'early') channel.ack(message)
  const isDone = await bake(queue, JSON.parse(message.content)).catch(() => false)
  if (queue === 'early' || queue === 'automatic') return
  if (isDone) channel.ack(message)
  else channel.nack(message)
}

await stayConnected(async (connection) => {
  const channel = await connection.createChannel()
  channel.on('error', () => undefined)
  for (const queue of QUEUES.split(' ')) {
    await channel.assertQueue(queue, { durable: true })
    const take = (message) => message && work(channel, queue, message).catch(() => undefined)
    await channel.consume(queue, take, { noAck: queue === 'automatic' })
  }
}, RECONNECTS !== 'false')
process.stdout.write('baking\n')
