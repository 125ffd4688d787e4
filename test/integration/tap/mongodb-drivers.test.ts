/**
 * Real drivers of MongoDB through the tap, with and without faults. The server is a replica set of one.
 *
 * The programs in test/services/drivers take these orders about the collection `accounts`: `connect DRIVER URL`, `close`,
 * `clear`, `insert ID…`, `send ID` without acknowledgement, `add ID AMOUNT`, `transfer FROM TO` in a transaction, `copy`
 * with `$out`, and `balances` in batches of two. An error is answered with its code, or with `network`.
 */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { MongoClient, type MongoClientOptions } from 'mongodb'
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { kindsAndTransactions } from '../../unit/tap/reader-properties'
import { until } from '../../until'
import { libsOf, programs, server, sourceOf, tapBefore } from './drivers'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const DRIVERS = [
  { name: 'mongodb', language: 'node' },
  { name: 'mongodb3', language: 'node' },
  { name: 'PyMongo', language: 'python' },
  { name: 'mongodb-driver-sync', language: 'java' },
] as const

const portOf = server('mongodb, settings: { replicaSet: true }')
const programOf = programs({
  node: [process.execPath, sourceOf('mongodb.mjs'), libsOf('node')],
  python: ['env', `PYTHONPATH=${libsOf('python')}`, 'python3', sourceOf('mongodb.py')],
  java: ['java', '-XX:TieredStopAtLevel=1', '-cp', join(libsOf('java'), '*'), sourceOf('Mongodb.java')],
})
const urlOf = (port: number, options = ''): string =>
  `mongodb://app:faultline@127.0.0.1:${port}/app?directConnection=true${options}`

describe.for(DRIVERS)('$name', ({ name, language }) => {
  const isOld = name === 'mongodb3'

  /** Begins with the accounts a and b. */
  async function connected(context: TestContext, options = '') {
    context.skip(isOld && !existsSync(libsOf('node')), 'the set-up has no old driver')
    const [direct, order] = [portOf(context), programOf(language, context)]
    const tap = await tapBefore(direct, 'mongodb')
    async function begin(port: number): Promise<void> {
      const url = urlOf(port, `${isOld ? '&useUnifiedTopology=true&retryWrites=true' : ''}`) + options
      const results = [await order('connect', name, url), await order('clear'), await order('insert', 'a', 'b')]
      expect(results).toEqual(['ok', 'ok', 'ok'])
      await tap.taken()
    }
    await begin(tap.port)
    context.onTestFinished(async () => void (await order('close')))
    /** Resolves with the calls since the last time, and their records. */
    async function seen() {
      await tap.order({ type: 'waiting' })
      const records = [...tap.calls]
      return { records, calls: (await tap.taken()).slice(0, records.length) }
    }
    return { tap, direct, order, begin, seen }
  }

  it.for(['', '&compressors=zlib'])(
    'gives the same results as directly, without values%s',
    async (options, context) => {
      const { tap, direct, order, begin, seen } = await connected(context, options)
      const tour = async () => [
        await order('insert', 'secret', 'secret2', 'secret3'),
        await order('insert', 'a'),
        await order('add', 'a', 5),
        await order('add', 'nobody', 5),
        await order('transfer', 'a', 'b'),
        await order('copy'),
        await order('balances'),
        await order('clear'),
        await order('balances'),
      ]
      const results = await tour()
      await order('close')
      const { calls, records } = await seen()
      await begin(direct)
      expect(results).toEqual(await tour())
      expect(results.slice(1, 7)).toEqual(['error 11000', 'ok 1', 'ok 0', 'ok', 'ok', 'ok 4,1,0,0,0'])
      expect(calls).toEqual([
        ...['insert accounts', 'insert accounts: 11000', 'update accounts', 'update accounts: empty'],
        ...['update accounts', 'update accounts', 'commitTransaction', 'aggregate accounts'],
        ...['find accounts', 'getMore accounts', 'getMore accounts', 'delete accounts', 'find accounts: empty'],
      ])
      expect(kindsAndTransactions(records).slice(3, 10)).toEqual([
        ...['write', 'write 1', 'write 1', 'transaction 1', 'write', 'read', 'read'],
      ])
      expect(JSON.stringify(records)).not.toContain('secret')
      expect(tap.unread()).toBe(0)
    },
  )

  it('records a write without acknowledgement as sent', async (context) => {
    const { tap, order } = await connected(context)
    await order('send', 'c')
    await until('the write', async () => (await order('balances')) === 'ok 0,0,0')
    // The old driver asks for an answer all the same.
    expect(await tap.taken()).toContain(isOld ? 'insert accounts' : 'insert accounts: sent')
  })

  it('retries a write with the same key, so that it is done once', async (context) => {
    const { tap, order, seen } = await connected(context)
    const faults = [
      ['lost-answer', { as: 'reset' }, 'cut'],
      ['lost-call', { as: 'reset' }, 'cut'],
      ['cut-answer', {}, 'cut'],
      ['database-error', { error: 'read-only' }, '10107'],
      ['database-error', { error: 'shutdown' }, '11600'],
    ] as const
    const keys = new Set<string | undefined>()
    for (const [fault, values, outcome] of faults) {
      await tap.once(fault, values)
      expect(await order('add', 'a', 1)).toBe('ok 1')
      const { calls, records } = await seen()
      expect(calls).toEqual([`update accounts: ${outcome}`, 'update accounts'])
      expect(records[1]!.keyHash).toBe(records[0]!.keyHash)
      keys.add(records[0]!.keyHash)
    }
    expect([keys.size, await order('balances')]).toEqual([faults.length, 'ok 5,0'])
  })

  it('without retries, raises each error, and has written only if the answer was lost', async (context) => {
    const { tap, order, seen } = await connected(context)
    await order('connect', name, urlOf(tap.port, `&retryWrites=false${isOld ? '&useUnifiedTopology=true' : ''}`))
    for (const [error, code] of Object.entries({
      timeout: 50,
      'read-only': 10107,
      'disk-full': 14031,
      shutdown: 11600,
    })) {
      await tap.once('database-error', { error })
      expect(await order('add', 'a', 1)).toBe(`error ${code}`)
    }
    for (const fault of ['lost-call', 'lost-answer']) {
      await tap.once(fault, { as: 'reset' })
      expect(await order('add', 'b', 1)).toBe('error network')
    }
    expect((await seen()).records.filter(({ keyHash }) => keyHash)).toEqual([])
    expect(await order('balances')).toBe('ok 0,1')
  })

  it('begins a transaction again after a conflict, and commits it once if the answer is lost', async (context) => {
    const { tap, order, seen } = await connected(context)
    // The second try would conflict with the first one, if the server had not aborted that.
    await tap.once('database-error', { error: 'deadlock', statement: 'update', first: null, nth: 2 })
    expect(await order('transfer', 'a', 'b')).toBe('ok')
    const conflict = await seen()
    expect(conflict.calls).toEqual([
      ...['update accounts', 'update accounts: 112', 'abortTransaction: 251'],
      ...['update accounts', 'update accounts', 'commitTransaction'],
    ])
    expect(kindsAndTransactions(conflict.records).map((kind) => kind.at(-1))).toEqual([...'111222'])

    await tap.once('lost-answer', { as: 'reset', statement: 'commitTransaction' })
    expect(await order('transfer', 'a', 'b')).toBe('ok')
    const [commit, retry] = (await seen()).records.slice(2)
    expect(retry).toMatchObject({ transaction: commit!.transaction, keyHash: commit!.keyHash, ending: 'answered' })

    await tap.once('database-error', { error: 'shutdown', statement: 'commitTransaction' })
    expect(await order('transfer', 'a', 'b')).toBe('ok')
    expect((await tap.taken()).slice(2, 4)).toEqual(['commitTransaction: 11600', 'commitTransaction: 251'])
    expect(await order('balances')).toBe('ok -3,3')
  })
})

describe('the rarer parts of the protocol', () => {
  async function connected(context: TestContext, options: MongoClientOptions = {}) {
    const direct = portOf(context)
    const tap = await tapBefore(direct, 'tcp')
    const client = new MongoClient(urlOf(tap.port), options)
    onTestFinished(() => client.close())
    const items = client.db().collection('items')
    await items.drop()
    await items.insertMany([{ n: 1 }, { n: 2 }, { n: 3 }])
    await tap.taken()
    return { tap, direct, client, items }
  }

  it.for(['stream', 'poll'] as const)(
    'no fault hits a monitor that does %s, and it never waits',
    async (mode, context) => {
      const { tap, client } = await connected(context, { serverMonitoringMode: mode, heartbeatFrequencyMS: 500 })
      let [beats, failures] = [0, 0]
      client.on('serverHeartbeatSucceeded', () => beats++).on('serverHeartbeatFailed', () => failures++)
      await tap.once('lost-call', { first: null })
      const waiting: unknown[] = []
      tap.listen((report) => waiting.push(...(report.waiting ?? [])))
      await until('two heartbeats', () => beats >= 2)
      await tap.order({ type: 'waiting' })
      await client.close()
      expect([failures, waiting, await tap.taken()]).toEqual([0, [], []])
    },
  )

  it('a change stream waits for deliveries', async (context) => {
    const { tap, items } = await connected(context)
    const stream = items.watch([], { maxAwaitTimeMS: 10 })
    await stream.tryNext()
    await items.insertOne({ n: 4 })
    await stream.next()
    await stream.close()
    await tap.order({ type: 'waiting' })
    expect([...new Set(tap.calls.map(({ request, kind }) => `${request} ${kind}`))]).toEqual([
      ...['aggregate items read', 'getMore items delivery', 'insert items write'],
    ])
  })

  it('an error in getMore ends the cursor on the server', async (context) => {
    const { tap, client, items } = await connected(context)
    const session = client.startSession()
    const { cursor } = await client.db().command({ find: 'items', batchSize: 1 }, { session, useBigInt64: true })
    const more = () => client.db().command({ getMore: cursor.id, collection: items.collectionName }, { session })
    await tap.once('database-error', { error: 'timeout' })
    await expect(more()).rejects.toMatchObject({ code: 50 })
    await expect(more()).rejects.toMatchObject({ codeName: 'CursorNotFound' })
  })

  it('a write concern that fails is an error, and so is a failed operation of bulkWrite', async (context) => {
    const { tap, client, items } = await connected(context)
    await items.insertOne({ _id: 1 } as never, { writeConcern: { w: 2 } }).catch(() => undefined)
    await client.bulkWrite([{ namespace: 'app.items', name: 'insertOne', document: { _id: 1 } as never }]).catch(String)
    expect(await tap.taken()).toEqual(['insert items: 100', 'bulkWrite: 11000'])
  })

  it('passes documents of several megabytes', async (context) => {
    const { tap, items } = await connected(context)
    await items.insertOne({ n: 9, text: 'x'.repeat(3e6) })
    expect((await items.findOne({ n: 9 }))!['text']).toHaveLength(3e6)
    expect(await tap.taken()).toEqual(['insert items', 'find items'])
  })

  it('a full server closes new connections', async (context) => {
    const { tap } = await connected(context, { serverMonitoringMode: 'poll' })
    await tap.once('database-error', { error: 'too-many-connections', first: null })
    await expect(MongoClient.connect(urlOf(tap.port), { serverSelectionTimeoutMS: 200 })).rejects.toThrow()
    await until('the refusal', async () => (await tap.taken()).includes('LOGIN: MAXCONNS'))
  })

  it.for(['snappy', 'zstd'])('reads the driver for Go with %s', async (compressor, context) => {
    context.skip(!findOnPath('mongoexport'), 'mongoexport is not installed')
    const { tap, items } = await connected(context)
    await items.insertOne({ text: 'word '.repeat(100_000) })
    const exported = (port: number) =>
      promisify(execFile)('mongoexport', ['--quiet', '-c', 'items', '--uri', urlOf(port, `&compressors=${compressor}`)])
    expect((await exported(tap.port)).stdout).toBe((await exported(portOf(context))).stdout)
    expect(await tap.taken()).toContain('find items')
    expect(tap.unread()).toBe(0)
  })

  it('without directConnection, a client leaves the link for the address of the replica set', async (context) => {
    const { tap } = await connected(context)
    const client = new MongoClient(`mongodb://127.0.0.1:${tap.port}/app`)
    onTestFinished(() => client.close())
    expect(await client.db().collection('items').countDocuments()).toBe(3)
    expect(await tap.taken()).toEqual([])
  })
})
