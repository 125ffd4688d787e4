/** What a real MongoDB has committed, and the queries of checks in it. */
import { join } from 'node:path'
import { type Collection, type Db, Decimal128, Long, MongoClient, ObjectId } from 'mongodb'
import { expect, it, type TestContext, vi } from 'vitest'
import { MongodbReader } from '../../../src-main/applications/data/mongodb'
import { COPY } from '../../../src-main/applications/data/mongodb-copies'
import { ServerStore } from '../../../src-main/applications/data/store'
import { meaningOfSql } from '../../../src-main/checks/sql-answers'
import { until } from '../../until'
import { emptySandbox } from './command-line'
import { committedBy, describing, needs, type Stores, withStores } from './stores'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const TIME = { timeout: 120_000 }

interface Followed extends Stores {
  client: MongoClient
  db: Db
  accounts: Collection<{ _id: number; n?: number }>
  /** Returns what was committed since the last time, once this is done. */
  after(writing: Promise<unknown>): Promise<string[]>
}

async function withMongodb(context: TestContext, replicaSet: boolean, use: (followed: Followed) => Promise<void>) {
  needs(context, 'mongodb')
  const text = describing(`db: { use: mongodb, settings: { replicaSet: ${replicaSet} } }`)
  await withStores(sandbox.dir, text, async (stores) => {
    const client = new MongoClient(`mongodb://127.0.0.1:${stores.cluster.node('db').http}/app?directConnection=true`)
    const after = (writing: Promise<unknown>) => writing.then(async () => (await committedBy(stores.data)).sort())
    const db = client.db()
    await use({ ...stores, client, db, accounts: db.collection('accounts'), after }).finally(() => client.close())
  })
}

it('reports old and new values after each kind of write, and leaves a single server as it is', TIME, (context) =>
  withMongodb(context, false, async ({ cluster, data, client, db, accounts, after, changesOf }) => {
    await accounts.insertOne({ _id: 7, n: 100 })
    expect(await data.committed()).toEqual({ writes: { db: [] }, tables: [], unseen: [], stores: ['db'] })
    const step = (from: number, to: number) => [`accounts [7] _id=7 n=${from} -> _id=7 n=${to}`]
    const [filter, update] = [{ _id: 7 }, { $inc: { n: -10 } }]
    const debit = () => accounts.updateOne(filter, update)
    expect(await after(debit())).toEqual(step(100, 90))
    expect(await after(debit().then(debit))).toEqual(step(90, 70))
    expect(await after(accounts.findOneAndUpdate(filter, update))).toEqual(step(70, 60))
    expect(await after(client.bulkWrite([{ namespace: 'app.accounts', name: 'updateOne', filter, update }]))).toEqual(
      step(60, 50),
    )
    await after(db.collection('source').insertOne({ _id: 7, n: 1 } as never))
    const aggregate = (...stages: object[]) => db.collection('source').aggregate(stages).toArray()
    expect(await after(aggregate({ $merge: 'accounts' }))).toEqual(step(50, 1))
    for (const n of [2, 3])
      expect(await after(aggregate({ $set: { n } }, { $out: 'accounts' }))).toEqual(step(n - 1, n))
    expect(await after(accounts.updateOne(filter, { $set: { n: 3 } }))).toEqual([])
    expect(await after(accounts.insertOne(filter).catch(String))).toEqual([])
    expect(await after(accounts.deleteOne(filter))).toEqual(['accounts [7] _id=7 n=3 -> none'])
    expect(await after(db.collection('source').rename('moved'))).toEqual([
      'moved [7] none -> _id=7 n=1',
      'source [7] _id=7 n=1 -> none',
    ])
    await db.createCollection('view', { viewOn: 'moved', pipeline: [] })
    const [_id, price, big] = [
      new ObjectId('a'.repeat(24)),
      new Decimal128('9.50'),
      Long.fromString('9007199254740993'),
    ]
    const order = { _id, price, big, at: new Date(0), stats: { likes: 1, price }, items: [_id], note: null }
    expect(await after(client.db('shop').collection('orders').insertOne(order))).toEqual([
      `shop.orders [${_id}] none -> _id=${_id} price=9.50 big=${big} at=1970-01-01T00:00:00.000Z stats={"likes":1,"price":"9.50"} items=["${_id}"] note=null`,
    ])
    const notes = client.db('admin').collection('notes')
    for (const _id of [1, 2])
      expect(await after(notes.insertOne({ _id } as never))).toEqual([`admin.notes [${_id}] none -> _id=${_id}`])
    expect(await data.query('db', 'db.notes.countDocuments()')).toMatchObject({ rows: [['2']] })
    expect(await changesOf(() => accounts.insertOne({ _id: 8 }))).toEqual(['db accounts +1 -0 ~0'])
    expect(await db.command({ hello: 1 })).not.toHaveProperty('setName')

    // A document that expires is no change.
    const sessions = db.collection('sessions')
    await sessions.insertMany([{ at: new Date(0) }, { _id: 1, at: new Date() } as never])
    await committedBy(data)
    await sessions.createIndex({ at: 1 }, { expireAfterSeconds: 3_600 })
    await sessions.deleteMany({})
    expect(await after(Promise.resolve())).toEqual([expect.stringMatching(/^sessions \[1\] .* -> none$/)])

    // A large collection is unseen only when it is written.
    const large = db.collection('large')
    const text = 'x'.repeat(8e6)
    for (let bytes = 0; bytes <= COPY.bytes; bytes += text.length) await large.insertOne({ text })
    const unseen = 'large updates: it is large, so its rows are only counted'
    expect(await after(Promise.resolve())).toEqual(['large +9 -0 ~0', unseen])
    expect(await after(accounts.deleteOne({ _id: 8 }))).toEqual(['accounts [8] _id=8 -> none'])
    expect(await after(large.updateOne({}, { $set: { n: 1 } }))).toEqual([unseen])

    // An account may be defined in its own database, and one that is refused gives way to the next.
    await client.db('shop').command({ createUser: 'clerk', pwd: 'right', roles: ['read'] })
    const storeWith = (...passwords: string[]) =>
      new ServerStore({
        reader: new MongodbReader(),
        port: () => cluster.node('db').http,
        logins: async () => passwords.map((password) => ({ user: 'clerk', password, database: 'shop' })),
      })
    const stores = [storeWith('wrong'), storeWith('wrong', 'right')]
    const answers = await Promise.all(stores.map((store) => store.query('db.orders.countDocuments()', () => null)))
    for (const store of stores) store.close()
    expect(answers).toMatchObject([{ why: expect.stringContaining('refused') }, { rows: [['1']] }])
  }),
)

it('reports a transaction when it commits, and goes on after a crash', TIME, (context) =>
  withMongodb(context, true, async ({ cluster, data, client, accounts, after }) => {
    await after(accounts.insertOne({ _id: 7, n: 1 }))
    const session = client.startSession()
    const begin = () => (session.startTransaction(), accounts.updateOne({ _id: 7 }, { $inc: { n: 1 } }, { session }))
    expect([await after(begin()), await after(session.abortTransaction())]).toEqual([[], []])
    expect([await after(begin()), await committedBy(data)]).toEqual([[], []])
    expect(await after(session.commitTransaction())).toEqual(['accounts [7] _id=7 n=1 -> _id=7 n=2'])

    cluster.signal('db', 'SIGKILL')
    await until('its end', () => cluster.node('db').state === 'down')
    expect(await committedBy(data)).toEqual(['null all: db is not running'])
    cluster.startNode('db')
    await until('the server', async () => (await committedBy(data)).length === 0, 60_000)
    expect(await after(accounts.deleteOne({ _id: 7 }))).toEqual(['accounts [7] _id=7 n=2 -> none'])
  }),
)

it('answers the queries of checks, whose placeholders stay values', TIME, (context) =>
  withMongodb(context, false, async ({ data, client, db }) => {
    const id = new ObjectId()
    await client
      .db('shop')
      .collection('orders')
      .insertMany([
        {
          _id: id,
          ref: 'a',
          n: 1,
          state: 'paid',
          mailed: false,
          to: { city: 'Bonn' },
          items: [{ sku: 'x' }, { sku: 'y' }],
        },
        { ref: 'b', n: 2, state: 'open' },
        { ref: 'b', n: 3, state: 'open' },
      ])
    async function ask(query: string, value = ''): Promise<string> {
      const answer = await data.query('db', query, { id: value })
      if (answer.kind === 'unknown') return typeof answer.why === 'string' ? answer.why : answer.why.english
      const { presence, rows } = meaningOfSql(answer)
      return `${answer.rows.join(' ')}: ${presence}, ${rows}`
    }
    const cases = [
      ['db.orders.countDocuments({ ref: "${id}" })', 'b', '2: there, 2'],
      ['db.orders.find({ ref: "${id}" }).count();', 'c', '0: nothing, 0'],
      ['db.orders.find({ _id: ObjectId("${id}") })', `${id}`, `${id}: there, 1`],
      ['db.orders.findOne({ n: ${id} }, { _id: 1, "to.city": 1 })', '1', 'Bonn: there, 1'],
      ['db.orders.find({ ref: ${id} }, { mailed: 1 })', 'a', 'false: false, 1'],
      ['db.getCollection("orders").find({ n: { $gt: -1 } }, { n: 1 }).sort({ n: -1 }).limit(2)', '', '3 2: there, 2'],
      ['db.getSiblingDB("shop").orders.distinct("state", { ref: /^b/ })', '', 'open: there, 1'],
      ['db.orders.aggregate([{ $group: { _id: null, sum: { $sum: "$n" } } }])', '', '6: there, single'],
      ['db.orders.aggregate([{ $match: { ref: "${id}" } }, { $count: "n" }])', 'c', '0: nothing, 0'],
      ['db.orders.find({ n: 1 }, { "items.sku": 1 })', '', '["x","y"]: there, 1'],
      ['db.orders.find({ "items.sku": "y" }, { "items.$": 1 })', '', '[{"sku":"y"}]: there, 1'],
      ['db.orders.find({ n: 1 }, { n: { $size: "$items" } })', '', '2: there, single'],
      [
        'db.orders.aggregate([{ $match: { n: 1 } }, { $set: { n: { $size: "$items" } } }, { $project: { n: 1 } }])',
        '',
        '2: there, single',
      ],
      ['db.orders.count({ n: { $in: [NumberInt("${id}"), Long(${id}), NumberDecimal("2")] } })', '1', '2: there, 2'],
      ['db.orders.count({ $expr: { $lt: [ISODate("${id}"), new Date()] } })', '2020-01-31', '3: there, 3'],
      ...['ISODate', 'NumberLong', 'NumberInt', 'NumberDecimal'].map((type) => [
        `db.orders.find({ n: { $gt: ${type}("\${id}") } })`,
        'soon',
        `${type}(…) can’t convert its value`,
      ]),
      ['db.orders.findOne({}, { n: 1 }, { sort: { n: -1 } })', '', 'can’t pass options to findOne'],
      ['db.orders.count({ $expr: { $regexMatch: { input: "$ref", regex: "${id}" } } })', '.*', '0: nothing, 0'],
      ['db.missing.find()', '', ': nothing, 0'],
      ['db.orders.countDocuments({ ref: ${id} })', '{ "$ne": null }', '0: nothing, 0'],
      ['db.orders.countDocuments({ ref: "${id}" })', '", $or: [{}], x: "', '0: nothing, 0'],
      ['db.orders.countDocuments({ $expr: { $eq: ["$ref", "${id}"] } })', '$ref', '0: nothing, 0'],
      ['db.orders.countDocuments({ ref: { $regex: "^${id}" } })', '.*', '0: nothing, 0'],
      ['db.orders.find({ "${id}": 1 })', 'n', 'a placeholder can stand only for a value'],
      ['db.orders.find({ n: { $near2: 1 } })', '', 'unknown operator'],
      ['db.orders.find({ _id: ObjectId("${id}") })', '7', 'the statement has failed'],
      ['db.orders.aggregate([{ $project: { n: { $toInt: "$state" } } }])', '', 'failed: ConversionFailure'],
      ['db.orders.aggregate([{ $out: "orders" }])', '', 'can’t use $out'],
      ['db.orders.find({ $where: "true" })', '', 'can’t use $where'],
      ...['db.orders.deleteMany({})', 'db.orders.find(); db.orders.drop()', 'db.dropDatabase()', 'select 1'].map(
        (query) => [query, '', 'a query of MongoDB has the form'],
      ),
      ['db.orders.count()', '', '3: there, 3'],
    ]
    for (const [query, value, answer] of cases) expect.soft(await ask(query!, value), query).toContain(answer)

    for (const name of ['shop', 'archive']) await client.db(name).createCollection('twice')
    expect(await ask('db.twice.count()')).toContain('several databases have the collection twice')
    await db.collection('twice').insertOne({})
    expect(await ask('db.twice.count()')).toBe('1: there, 1')
  }),
)
