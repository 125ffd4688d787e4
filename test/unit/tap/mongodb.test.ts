/** The reader of MongoDB's protocol on made-up conversations, including the operations that no current server takes. */
import { once } from 'node:events'
import { createServer } from 'node:net'
import { crc32, deflateSync } from 'node:zlib'
import { Binary, BSONRegExp, Code, Decimal128, deserialize, MaxKey, ObjectId, serialize, Timestamp, UUID } from 'bson'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { mongodbLogins } from '../../../src-main/applications/data/logins'
import { MongodbReader } from '../../../src-main/applications/data/mongodb'
import { expectedOf } from '../../../src-main/tap/protocols'
import { unpack } from '../../../src-main/tap/protocols/mongodb/compression'
import { Fields } from '../../../src-main/tap/protocols/mongodb/fields'
import { frame, OP } from '../../../src-main/tap/protocols/mongodb/messages'
import { mongodb } from '../../../src-main/tap/protocols/mongodb/mongodb'
import { itReads, kindsAndTransactions, play, type Script, type Turn } from './reader-properties'
import { served, waited } from './tapped'

const int32 = (...values: number[]): Buffer => Buffer.from(new Int32Array(values).buffer)
const int64 = (value: bigint): Buffer => Buffer.from(new BigInt64Array([value]).buffer)
const cstring = (text: string): Buffer => Buffer.from(`${text}\0`)
const [CHECKSUM, MORE_TO_COME] = [1, 2]

function message(id: number, responseTo: number, body: object, flags = 0, ...before: Buffer[]): Buffer {
  const content = Buffer.concat([int32(flags), ...before, Buffer.of(0), serialize(body)])
  return frame({ id, responseTo, operation: OP.message }, content, flags & CHECKSUM ? int32(crc32(content)) : int32())
}
function sequence(name: string, ...documents: object[]): Buffer {
  const content = Buffer.concat([cstring(name), ...documents.map((one) => serialize(one))])
  return Buffer.concat([Buffer.of(1), int32(content.length + 4), content])
}
const legacy = (operation: number, flags: number, collection: string, ...rest: Uint8Array[]): Buffer =>
  frame({ id: 1, responseTo: 0, operation }, int32(flags), cstring(`app.${collection}`), ...rest)
const query = (collection: string, body: object, flags = 0): Buffer =>
  legacy(OP.query, flags, collection, int32(0, -1), serialize(body))
const reply = (documents: object[], cursor = 0n, flags = 0, responseTo = 1): Buffer =>
  frame(
    { id: 2, responseTo, operation: OP.reply },
    ...[int32(flags), int64(cursor), int32(0, documents.length), ...documents.map((one) => serialize(one))],
  )

function compressed(bytes: Buffer, compressor = 2): Buffer {
  const [head, content] = [{ id: bytes.readInt32LE(4), responseTo: bytes.readInt32LE(8) }, bytes.subarray(16)]
  const about = Buffer.concat([int32(bytes.readInt32LE(12), content.length), Buffer.of(compressor)])
  return frame({ ...head, operation: OP.compressed }, about, compressor === 2 ? deflateSync(content) : content)
}

const exchange = (call: string | null, request: Buffer, ...answers: Buffer[]): Script => ({
  turns: [['caller', request], ...answers.map((answer): Turn => ['service', answer])],
  calls: call === null ? [] : [call],
})
const command = (call: string | null, body: object, answer: object = {}): Script =>
  exchange(call, message(1, 0, { ...body, $db: 'app' }), message(2, 1, { ...answer, ok: 1, ...answer }))
const batch = (name: string, documents: object[], id = 0n) => ({ cursor: { [name]: documents, id, ns: 'app.t' } })

const HANDSHAKE = exchange(null, query('$cmd', { isMaster: 1 }), reply([{ ok: 1 }]))
const AWAITED_HELLO = message(1, 0, { hello: 1, maxAwaitTimeMS: 10_000 }, 1 << 16)
const EXCHANGES = [
  command(
    'find orders',
    { find: 'orders', filter: { ref: 'secret' } },
    batch('firstBatch', [{ a: 'x'.repeat(5_000) }]),
  ),
  command('find orders → empty', { find: 'orders' }, batch('firstBatch', [])),
  command('drop events_?', { drop: 'events_20240131' }),
  command('update orders → empty', { update: 'orders' }, { n: 0 }),
  command('update orders', { update: 'orders' }, { n: 1, nModified: 0 }),
  command('findAndModify jobs → empty', { findandmodify: 'jobs' }, { lastErrorObject: { n: 0 }, value: null }),
  command('insert orders → 11000', { insert: 'orders' }, { n: 0, writeErrors: [{ index: 0, code: 11000 }] }),
  command('delete orders → 64', { delete: 'orders' }, { n: 1, writeConcernError: { code: 64 } }),
  command('createUser → 13', { createUser: 'secret' }, { ok: 0, code: 13 }),
  command('aggregate orders', { aggregate: 'orders', pipeline: [{ $merge: 'x' }] }, batch('firstBatch', [])),
  command('LOGIN → 18', { saslStart: 1 }, { ok: 0, code: 18 }),
  command(null, { saslContinue: 1 }),
  command(null, { endSessions: [] }),
  command(null, { killCursors: 'orders' }),
  exchange(null, AWAITED_HELLO, message(2, 1, { ok: 1 }, MORE_TO_COME), message(3, 2, { ok: 1 })),
  exchange(
    'insert orders',
    message(1, 0, { insert: 'orders' }, CHECKSUM, sequence('documents', { find: 'secret' }, {})),
    message(2, 1, { n: 2, ok: 1 }, CHECKSUM),
  ),
  exchange('insert log → sent', message(1, 0, { insert: 'log' }, MORE_TO_COME)),
  exchange(
    'getMore orders',
    message(1, 0, { getMore: 5n, collection: 'orders' }, 1 << 16),
    message(2, 1, { ...batch('nextBatch', [{}], 5n), ok: 1 }, MORE_TO_COME),
    message(3, 2, { ...batch('nextBatch', []), ok: 1 }),
  ),
  exchange(
    'count orders',
    query('$cmd', { $query: { count: 'orders' }, $readPreference: {} }),
    reply([{ n: 1, ok: 1 }]),
  ),
  exchange('find a.b', query('a.b', {}), reply([{ ok: 0 }])),
  exchange('find orders → 2', query('orders', {}), reply([{ $err: 'secret', code: 2 }], 0n, 2)),
  exchange('find orders', query('orders', {}, 64), reply([{}], 5n), reply([], 0n, 0, 2)),
  exchange('getMore orders → empty', legacy(OP.getMore, 0, 'orders', int32(0), int64(5n)), reply([])),
  exchange('getMore orders → 43', legacy(OP.getMore, 0, 'orders', int32(0), int64(5n)), reply([], 0n, 1)),
  exchange('insert orders → sent', legacy(OP.insert, 0, 'orders', serialize({}))),
  exchange('update orders → sent', legacy(OP.update, 0, 'orders', int32(0), serialize({}), serialize({}))),
  exchange('delete orders → sent', legacy(OP.delete, 0, 'orders', int32(0), serialize({}))),
  exchange('getLastError → 11000', query('$cmd', { getlasterror: 1 }), reply([{ err: 'x', code: 11000, ok: 1 }])),
  exchange(null, frame({ id: 1, responseTo: 0, operation: OP.killCursors }, int32(0, 1), int64(5n))),
]

const joined = (...parts: Script[]): Script => ({
  turns: parts.flatMap(({ turns }) => turns),
  calls: parts.flatMap(({ calls }) => calls),
})
const played = (...parts: Script[]) => play([mongodb], joined(HANDSHAKE, ...parts).turns)

describe('the reader of MongoDB', () => {
  const packed = fc
    .tuple(fc.constantFrom(...EXCHANGES), fc.constantFrom(null, 0, 2))
    .map(([{ turns, calls }, how]) => ({
      turns: turns.map(([sender, bytes]): Turn => [sender, how === null ? bytes : compressed(bytes, how)]),
      calls,
    }))
  const large = { text: 'x'.repeat(10e6) }
  itReads(mongodb, {
    scripts: fc.array(packed, { maxLength: 8 }).map((parts) => joined(HANDSHAKE, ...parts)),
    floods: {
      *'large documents'() {
        const { turns } = command(null, { insert: 't', documents: [large] }, batch('firstBatch', [large]))
        for (let times = 0; times < 6; times++) yield* turns
      },
      *'transactions that never end'() {
        const { turns } = command(null, { find: 't', lsid: { id: new UUID() }, autocommit: false, txnNumber: 0n })
        const request = turns[0]![1]
        const at = request.indexOf('txnNumber') + 'txnNumber\0'.length
        for (let number = 0; number < 100_000; number++) {
          request.writeInt32LE(number, at)
          yield* turns
        }
      },
    },
  })
})

it('finds a field behind values of every type, and none in a part of its bytes', () => {
  const others = [new ObjectId(), new Date(), new BSONRegExp('a', 'i'), new Code('a', { b: 1 }), new Code('a')]
  const typed = [...others, new Binary(Buffer.of(0)), new Decimal128('1'), new Timestamp(1n), new MaxKey(), 1n]
  fc.assert(
    fc.property(fc.array(fc.oneof(fc.constantFrom(...typed), fc.string(), fc.double(), fc.boolean())), (values) => {
      const bytes = Buffer.from(serialize({ ...values, within: values, nothing: null, last: 'found' }))
      expect(new Fields(bytes).text('last')).toBe('found')
      for (let end = 0; end < bytes.length - 1; end++)
        expect(new Fields(bytes.subarray(0, end)).text('last')).toBe(undefined)
    }),
  )
})

it('unpacks Snappy, and leaves a connection with an unknown compressor unread', () => {
  // a literal, and a copy that overlaps itself
  expect(String(unpack(1, Buffer.from([9, 4, 97, 98, 13, 2]), 9))).toBe('ababababa')
  expect(unpack(1, Buffer.from([9, 13, 2]), 9)).toBe(null)
  expect(unpack(2, deflateSync(Buffer.alloc(1e6)), 100)).toBe(null)
  expect(played(exchange(null, compressed(message(1, 0, { find: 't' }), 9))).unread).toEqual(['other'])
})

it('knows a tailable cursor and a transaction on any connection', () => {
  played(command(null, { find: 'log', tailable: true }, batch('firstBatch', [], 71n)))
  played(exchange(null, query('log', {}, 2), reply([], 72n)))
  const more = [71n, 72n, 73n].map((getMore) => command(null, { getMore, collection: 'log' }))
  expect(kindsAndTransactions(played(...more).records)).toEqual(['delivery', 'delivery', 'read'])

  const [one, other] = [{ id: new UUID() }, { id: new UUID() }]
  const records = [one, other, one].flatMap(
    (lsid) => played(command(null, { insert: 't', lsid, txnNumber: 1n, autocommit: false })).records,
  )
  expect(kindsAndTransactions(records)).toEqual(['write 1', 'write 2', 'write 1'])
})

it('records no wait when a monitor, or a caller that expects no answer, closes its connection', async () => {
  const requests = [AWAITED_HELLO, message(1, 0, { insert: 'log' }, MORE_TO_COME), message(1, 0, { endSessions: [] })]
  const all = requests.map((request) => played(exchange(null, request)))
  expect(all.map(({ filter }) => [filter.isWaiting, filter.isMonitoring])).toEqual([
    [false, true],
    [false, false],
    [false, false],
  ])
  await waited(60)
  for (const { filter } of all) filter.callerClosed('reset')
  expect(all.flatMap(({ waits, calls }) => [...waits, ...calls])).toEqual(['insert log → sent'])
})

it('records no handshake that is given up, since it may be a monitor’s', () => {
  const { filter, calls, waits } = play([mongodb], HANDSHAKE.turns.slice(0, 1))
  expect(filter.waiting()).toEqual([])
  filter.callerClosed('reset')
  expect([calls, waits]).toEqual([[], []])
})

it.each(['mongodb', 'tcp'] as const)('reads a handshake of any length with speaks: %s', (speaks) => {
  const { turns } = command(null, { find: 'orders' })
  for (let length = 0; length < 1_024; length++) {
    const handshake = exchange(null, query('$cmd', { isMaster: 1, client: 'x'.repeat(length) }), reply([{ ok: 1 }]))
    const { calls, unread } = play(expectedOf(speaks), [...handshake.turns, ...turns])
    expect([calls, unread], `${handshake.turns[0]![1].length} bytes`).toEqual([['find orders'], []])
  }
})

it('fails a legacy query in the legacy form', () => {
  const fail = (request: Buffer) => {
    let answer: Buffer | undefined
    const conversation = mongodb.open({
      requestBegan: (one: never) => {
        answer = conversation.failure(one, { database: 'timeout' })!.answer(Buffer.alloc(0), false)
      },
      requestEnded: () => undefined,
    } as never)
    conversation.requests.read(request, 0)
    return [answer!.readInt32LE(12), answer!.readInt32LE(16), deserialize(answer!.subarray(36))]
  }
  expect(fail(query('$cmd', { count: 't' }))).toMatchObject([OP.reply, 0, { ok: 0, code: 50 }])
  expect(fail(query('t', {}))).toMatchObject([OP.reply, 2, { $err: 'operation exceeded time limit', code: 50 }])
})

describe('the reader of data', () => {
  it('says that a server is too old for the driver', async () => {
    const old = createServer(async (socket) => {
      const [request] = (await once(socket, 'data')) as [Buffer]
      const [id, hello] = [request.readInt32LE(4), { ismaster: true, maxWireVersion: 6, minWireVersion: 0, ok: 1 }]
      socket.write(request.readInt32LE(12) === OP.query ? reply([hello], 0n, 0, id) : message(2, id, hello))
    })
    const { port } = await served(old)
    const connecting = new MongodbReader().connect(port, { user: '', password: '', database: '' }, AbortSignal.any([]))
    await expect(connecting).rejects.toThrow('MongoDB 4.4 and later, and this server is older')
  })

  it('doesn’t try again and again if the server closes the connection, as one that demands TLS does', async () => {
    let connections = 0
    const { port } = await served(createServer((socket) => socket.once('data', () => (connections++, socket.end()))))
    const connecting = new MongodbReader().connect(port, { user: '', password: '', database: '' }, AbortSignal.any([]))
    await expect(connecting).rejects.toThrow('closed')
    expect(connections).toBe(1)
  })

  it('tries the accounts in the variables of a container, and then none', async () => {
    const loginsOf = async (variables: Record<string, string>) =>
      (await mongodbLogins({ variables, words: [], linesOf: async () => 'of-file\n' })).map((one) =>
        Object.values(one).join(),
      )
    expect(await loginsOf({})).toEqual([',,'])
    expect(
      await loginsOf({
        MONGO_INITDB_ROOT_USERNAME: 'a',
        MONGO_INITDB_ROOT_PASSWORD_FILE: '/p',
        MONGO_INITDB_DATABASE: 'd',
      }),
    ).toEqual(['a,of-file,d', ',,d'])
    expect(await loginsOf({ MONGODB_ROOT_PASSWORD: 'r', MONGODB_USERNAME: 'u', MONGODB_PASSWORD: 'p' })).toEqual([
      ...['root,r,', 'u,p,', ',,'],
    ])
  })
})
