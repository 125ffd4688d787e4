// Carries out orders with MongoDB's driver, or with version 3 from this folder. mongodb-drivers.test.ts describes them.
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import current from 'mongodb'

let client, accounts
const add = (_id, amount, options) => accounts.updateOne({ _id }, { $inc: { balance: Number(amount) } }, options)

const ORDERS = {
  async connect(driver, url) {
    await client?.close().catch(() => undefined)
    const { MongoClient } = driver === 'mongodb3' ? createRequire(join(process.argv[2], 'x'))(driver) : current
    client = await MongoClient.connect(url)
    accounts = client.db().collection('accounts')
  },
  close: async () => void (await client.close()),
  clear: async () => void (await accounts.deleteMany({})),
  insert: async (...ids) => void (await accounts.insertMany(ids.map((_id) => ({ _id, balance: 0 })))),
  add: async (id, amount) => (await add(id, amount)).matchedCount,
  send: async (_id) => void (await accounts.insertOne({ _id, balance: 0 }, { writeConcern: { w: 0 } })),
  balances: async () =>
    (await accounts.find().sort({ _id: 1 }).batchSize(2).toArray()).map(({ balance }) => balance).join(','),
  copy: async () => void (await accounts.aggregate([{ $match: {} }, { $out: 'copies' }]).toArray()),
  async transfer(from, to) {
    const session = client.startSession()
    await session
      .withTransaction(() => add(from, -1, { session }).then(() => add(to, 1, { session })))
      .finally(() => session.endSession())
  },
}

for await (const line of createInterface(process.stdin)) {
  const [verb, ...fields] = line.split('\t')
  const reply = await ORDERS[verb](...fields).then(
    (text) => `ok ${text ?? ''}`,
    (error) => `error ${Number.isInteger(error.code) ? error.code : 'network'}`,
  )
  process.stdout.write(`${reply}\n`)
}
process.exit()
