/** A real PostgreSQL server behind a tap, with the driver `pg`, `psql` and `pgbench`. The server itself says what is true. */
import { execFile } from 'node:child_process'
import { chownSync, statSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { delimiter, join } from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { FaultValues } from '@shared/plan/plan'
import type { SeenCall } from '@shared/run/records/attempt'
import type { Speaks } from '@shared/protocols/protocols'
import { CallNames } from '../../../src-main/call-by-call/attempts/call-names'
import { seenCalls } from '../../../src-main/call-by-call/attempts/seen-calls'
import { backgroundOf } from '../../../src-main/call-by-call/search/background'
import { wasCommitted } from '../../../src-main/call-by-call/search/calls'
import { postgresqlFolders } from '../../../src-main/setup/environment.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { certificateFor } from '../../certificate'
import { kindsAndTransactions, summaryOf } from '../../unit/tap/reader-properties'
import { tapped } from '../../unit/tap/tapped'
import { until } from '../../until'
import { Sandbox } from '../engine/command-line'
import { withStores } from '../engine/stores'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const programOf = (name: string): string | null =>
  findOnPath(name, [...postgresqlFolders(), process.env['PATH']].join(delimiter))
const SYSTEM = `system: 1
name: Orders
requests: { view: { to: web, http: GET / } }
services:
  web: { answers: { GET /: 200 } }
  db: { use: postgresql, settings: { fsync: false } }
`
const ADD = 'INSERT INTO orders VALUES (?)'

describe.skipIf(['initdb', 'psql', 'pgbench'].some((name) => !programOf(name)))('PostgreSQL behind a tap', () => {
  const sandbox = new Sandbox()
  let serverPort: number
  /** beside the tap */
  let direct: pg.Client
  let stop: () => Promise<void>

  const clientAt = (port: number, more: pg.ClientConfig = {}): pg.Client =>
    new pg.Client({ host: '127.0.0.1', port, user: 'app', ...more }).on('error', () => undefined)

  beforeAll(async () => {
    serverPort = await new Promise((started, failed) => {
      const running = withStores(sandbox.dir, SYSTEM, ({ cluster }) => {
        started(cluster.node('db').http)
        return new Promise((end) => (stop = () => (end(), running)))
      })
      running.catch(failed)
    })
    await (direct = clientAt(serverPort)).connect()
    await direct.query('CREATE TABLE orders (id int UNIQUE DEFERRABLE)')
  }, 120_000)
  beforeEach(async () => void (await direct.query('DELETE FROM orders')))
  afterAll(async () => {
    await direct?.end()
    await stop?.()
    await sandbox.close()
  })

  const rows = async (): Promise<number[]> => (await direct.query('TABLE orders ORDER BY 1')).rows.map(({ id }) => id)

  async function link(speaks: Speaks = 'postgresql') {
    const tap = await tapped([serverPort], speaks)
    /** Resolves with all that a program prints. */
    const run = (program: string, args: string[], input = '', env = {}): Promise<string> =>
      new Promise((resolve) => {
        const options = { env: { PGHOST: '127.0.0.1', PGPORT: String(tap.port), PGUSER: 'app', LC_ALL: 'C', ...env } }
        execFile(programOf(program)!, args, options, (_, out, errors) => resolve(out + errors)).stdin!.end(input)
      })
    return {
      ...tap,
      async client(more?: pg.ClientConfig): Promise<pg.Client> {
        const client = clientAt(tap.port, more)
        await client.connect()
        onTestFinished(() => void client.connection.stream.destroy())
        return client
      },
      psql: (input: string, env = {}) => run('psql', ['-XAtq', '-v', 'VERBOSITY=sqlstate'], input, env),
      /** Sends the statements of each list with one Sync. */
      pipeline(...batches: string[][]) {
        const script = batches.map((batch) => `\\startpipeline\n${batch.join(';\n')};\n\\endpipeline\n`).join('')
        return run('pgbench', ['-n', '-t1', '-Mextended', '-f-'], script)
      },
      begin: (fault: string, values: FaultValues) =>
        tap.order({ type: 'hook', proxy: 'web-pay1', id: 'f', hook: { fault, values, seed: 1 } }),
      seen: (count: number) => tap.recorded(count).then(() => tap.calls.map(summaryOf)),
    }
  }

  it.each(['postgresql', 'tcp'] as const)('has its statements recorded without values, as %s', async (speaks) => {
    const { client, seen, calls, traffic } = await link(speaks)
    const db = await client()
    const notified = new Promise((resolve) => db.on('notification', resolve))
    await db.query("LISTEN jobs; NOTIFY jobs, 'secret'")
    for (const id of [1, 2, 2])
      await db.query({ name: 'add', text: 'insert into orders values ($1)', values: [id] }).catch(() => undefined)
    const large = await db.query('SELECT repeat($1, 1000) FROM generate_series(1, 2000)', ['secret'])
    await db.query(`SELECT 1 WHERE 'a' IN (${"'secret', ".repeat(20_000)} 'b')`)
    await expect(db.query('SELECT $1 FROM absent', ['secret'])).rejects.toMatchObject({ code: '42P01' })
    expect(await notified).toMatchObject({ payload: 'secret' })
    expect(large.rowCount).toBe(2000)
    expect(await seen(7)).toEqual([
      'LISTEN jobs; NOTIFY jobs, ?',
      ...[ADD, ADD, `${ADD} → 23505`],
      'SELECT repeat(?, ?) FROM generate_series(?, ?)',
      'SELECT ? WHERE ? IN (? … → empty',
      'SELECT ? FROM absent → 42P01',
    ])
    expect(calls[1]).toMatchObject({ protocol: 'postgresql', isChanging: true })
    expect(JSON.stringify([calls, traffic])).not.toMatch(/secret|unread/)
  })

  it('has the connection, the kind and the transaction of each statement recorded', async () => {
    const { client, seen, calls } = await link()
    const [one, other] = [await client(), await client()]
    const expected = [
      [one, 'BEGIN', 'transaction 1'],
      [other, 'INSERT INTO orders VALUES (1)', 'write'],
      [other, 'SET jit = off; BEGIN', 'housekeeping'],
      [one, 'TABLE orders', 'read 1'],
      [other, 'DELETE FROM orders', 'write 2'],
      [one, 'COMMIT AND CHAIN', 'transaction 1'],
      [one, 'SAVEPOINT a', 'housekeeping 3'],
      [one, 'ROLLBACK TO a', 'housekeeping 3'],
      [one, 'ROLLBACK', 'transaction 3'],
      [other, 'DELETE FROM orders; COMMIT', 'write 2'],
      [other, 'TABLE orders', 'read'],
    ] as const
    for (const [db, sql] of expected) await db.query(sql)
    await seen(expected.length)
    expect(kindsAndTransactions(calls)).toEqual(expected.map(([, , facts]) => facts))
    expect(calls.map(({ connection }) => connection === calls[0]!.connection)).toEqual(
      expected.map(([db]) => db === one),
    )
  })

  it.each([
    { where: 'on another connection', times: 2 },
    { where: 'on the same connection', times: 1 },
  ])(
    'counts a debit $where as the server does, if a transaction is rolled back and repeated',
    async ({ where, times }) => {
      const { client, order, calls } = await link()
      const db = await client()
      const debiting = where === 'on the same connection' ? db : await client()
      const background = backgroundOf([])
      /** Makes one transaction for each of these ends. Resolves with the record of that, and with the real debits. */
      async function send(...ends: string[]): Promise<[SeenCall[], number]> {
        const before = (await rows())[0]!
        for (const end of ends) {
          await db.query('BEGIN')
          await debiting.query('UPDATE orders SET id = id - 1')
          await db.query(end)
        }
        await order({ type: 'waiting' })
        const watched = { calls: calls.splice(0), open: [], hits: [], lastTrafficNs: null, isTruncated: false }
        const view = { sentNs: 0, nowNs: 0, names: new CallNames(String), background, wasStarting: () => false }
        return [seenCalls(watched, view), before - (await rows())[0]!]
      }
      await direct.query('INSERT INTO orders VALUES (100)')
      const [repeated, debits] = await send('ROLLBACK', 'COMMIT')
      const counted = repeated.filter((call) => call.kind === 'write' && wasCommitted(call, repeated)).length
      expect({ debits, counted }).toEqual({ debits: times, counted: times })
    },
  )

  it('is read from psql, which first asks for TLS and then copies', async () => {
    const { psql, seen } = await link('tcp')
    const printed = await psql(
      'COPY orders FROM STDIN;\n1\n2\n\\.\nCOPY orders FROM STDIN;\nx\n\\.\nCOPY orders TO STDOUT;',
    )
    expect(printed).toBe('1\n2\nERROR:  22P02\n')
    expect(await seen(3)).toEqual(['COPY orders FROM STDIN', 'COPY orders FROM STDIN → 22P02', 'COPY orders TO STDOUT'])
  })

  it('gets a request to cancel, and a wait that its caller gives up is timed', async () => {
    const { client, seen, calls, port } = await link('tcp')
    const [db, other] = [await client(), await client({ query_timeout: 200 })]
    const sleeping = db.query('SELECT pg_sleep(30)').catch(({ code }) => code)
    await expect(other.query('SELECT pg_sleep(1), 2')).rejects.toThrow(/timeout/)
    other.connection.stream.destroy()
    await seen(1)
    const { processID, secretKey } = db as unknown as { processID: number; secretKey: number }
    const cancel = Buffer.alloc(16)
    for (const [index, value] of [16, 80877102, processID, secretKey].entries()) cancel.writeInt32BE(value, 4 * index)
    connect(port, '127.0.0.1').resume().write(cancel)
    expect(await sleeping).toBe('57014')
    expect(await seen(2)).toEqual(['SELECT pg_sleep(?), ? → given-up', 'SELECT pg_sleep(?) → 57014'])
    expect(calls[0]!.tookMs).toBeGreaterThan(100)
  })

  describe.each(['simple', 'extended'])('with %s queries', (form) => {
    const send = (db: pg.Client, text: string): Promise<string> =>
      db.query({ text, ...(form === 'extended' && { name: text }) }).then(
        ({ command }) => command,
        ({ code, message }) => code ?? message,
      )
    async function sendAll(db: pg.Client, ...texts: string[]): Promise<string[]> {
      const results: string[] = []
      for (const text of texts) results.push(await send(db, text))
      return results
    }
    const order = ['BEGIN', 'INSERT INTO orders VALUES (1)', 'UPDATE orders SET id = 2', 'COMMIT']

    it.each([
      ['deadlock', '40P01'],
      ['serialization', '40001'],
      ['timeout', '57014'],
      ['read-only', '25006'],
      ['disk-full', '53100'],
    ])('%s aborts the transaction on the server, and the driver can try again', async (error, code) => {
      const { client, begin, seen } = await link()
      const db = await client()
      await begin('database-error', { error, statement: 'UPDATE', first: 1 })
      expect(await sendAll(db, ...order.slice(0, 3), 'SELECT 1', 'COMMIT')).toEqual([
        'BEGIN',
        'INSERT',
        code,
        '25P02',
        'ROLLBACK',
      ])
      expect(await rows()).toEqual([])
      expect(await sendAll(db, ...order)).toEqual(['BEGIN', 'INSERT', 'UPDATE', 'COMMIT'])
      expect(await rows()).toEqual([2])
      expect((await seen(9)).slice(2, 5)).toEqual([
        `UPDATE orders SET id = ? → ${code}`,
        'SELECT ? → 25P02',
        'COMMIT → empty',
      ])
    })

    it('a COMMIT that fails ends its transaction, as one does that violates a constraint', async () => {
      const { client, begin } = await link()
      const db = await client()
      const twice = ['BEGIN', 'SET CONSTRAINTS ALL DEFERRED', order[1]!, order[1]!, 'COMMIT', 'SELECT 1']
      expect((await sendAll(db, ...twice)).slice(-2)).toEqual(['23505', 'SELECT'])
      await begin('database-error', { error: 'serialization', statement: 'COMMIT', first: 1 })
      expect((await sendAll(db, ...order, 'SELECT 1')).slice(-2)).toEqual(['40001', 'SELECT'])
      expect(await rows()).toEqual([])
      await sendAll(db, ...order)
      expect(await rows()).toEqual([2])
    })

    it.each([
      ['lost-call', { as: 'reset' }, []],
      ['database-error', { error: 'shutdown' }, []],
      ['lost-answer', { as: 'reset' }, [2]],
      ['cut-answer', {}, [2]],
    ])('%s %j on COMMIT gives the driver an error, and leaves the rows %j', async (fault, values, left) => {
      const { client, begin } = await link()
      const db = await client()
      await begin(fault, { ...values, statement: 'COMMIT' })
      expect((await sendAll(db, ...order))[3]).toMatch(/ECONNRESET|57P01|terminated/)
      expect(await rows()).toEqual(left)
    })
  })

  it.each([
    ['deadlock', 'BEGIN; FAIL; COMMIT'],
    ['deadlock', "BEGIN ISOLATION LEVEL SERIALIZABLE; SET LOCAL application_name = '茶;'; SAVEPOINT s; FAIL"],
    ['deadlock', 'SET lock_timeout = 7; FAIL; BEGIN'],
    ['read-only', 'BEGIN; SELECT 1; SAVEPOINT s; FAIL'],
    ['read-only', "BEGIN; SELECT repeat('x', 1000) FROM generate_series(1, 500); FAIL"],
  ])('%s in one query %j leaves what a real error leaves', async (injected, text) => {
    const { client, begin } = await link()
    const outcomeOf = (db: pg.Client, sql: string): Promise<unknown> =>
      db.query(sql).then(
        ({ command, rows: found }) => [command, found],
        ({ code }) => code,
      )
    const after = async (statement: string): Promise<unknown[]> => {
      const db = await client()
      const results: unknown[] = []
      const later = [
        'INSERT INTO orders VALUES (5)',
        'ROLLBACK TO s',
        'SHOW transaction_isolation',
        'SHOW lock_timeout',
      ]
      await expect(db.query(text.replace('FAIL', statement))).rejects.toHaveProperty('code')
      for (const one of [...later, 'COMMIT']) results.push(await outcomeOf(db, one))
      return [...results, (await direct.query('DELETE FROM orders')).rowCount]
    }
    const real = await after('INSERT INTO orders VALUES (1 / 0)')
    await begin('database-error', { error: injected, first: 1 })
    expect(await after('INSERT INTO orders VALUES (1)')).toEqual(real)
  })

  describe('in a pipeline', () => {
    const batch = ['INSERT INTO orders VALUES (1)', 'UPDATE orders SET id = 2', 'INSERT INTO orders VALUES (3)']

    it('has each statement recorded, also those that it skips after an error', async () => {
      const { pipeline, seen } = await link()
      await pipeline(batch, ['SELECT 1 / 0', 'DELETE FROM orders'])
      expect(await seen(5)).toEqual([
        ADD,
        'UPDATE orders SET id = ?',
        ADD,
        'SELECT ? / ? → 22012',
        'DELETE FROM orders → SKIPPED',
      ])
      expect(await rows()).toEqual([2, 3])
    })

    it.each([
      ['database-error', { error: 'deadlock' }, ['40P01', 'SKIPPED']],
      ['database-error', { error: 'shutdown' }, ['57P01', 'cut']],
      ['lost-call', { as: 'reset' }, ['cut', 'cut']],
    ])('commits nothing after %s %j on its second statement', async (fault, values, outcomes) => {
      const { pipeline, begin, seen } = await link()
      await begin(fault, { ...values, statement: 'UPDATE' })
      await pipeline(batch)
      expect(await seen(3)).toEqual([ADD, `UPDATE orders SET id = ? → ${outcomes[0]}`, `${ADD} → ${outcomes[1]}`])
      expect(await rows()).toEqual([])
    })

    it('skips what follows a COMMIT that fails', async () => {
      const { pipeline, begin, seen } = await link()
      await begin('database-error', { error: 'serialization', statement: 'COMMIT' })
      expect(await pipeline(['BEGIN', batch[0]!, 'COMMIT', batch[2]!])).toMatch(
        /serialization failures: 1|failed transactions: 1/,
      )
      expect((await seen(4)).slice(0, 4)).toEqual(['BEGIN', ADD, 'COMMIT → 40001', `${ADD} → SKIPPED`])
      expect(await rows()).toEqual([])
    })
  })

  it.each(['postgresql', 'tcp'] as const)(
    'refuses new connections as too many, and serves open ones, as %s',
    async (speaks) => {
      const { client, psql, begin, seen } = await link(speaks)
      const db = await client()
      await begin('database-error', { error: 'too-many-connections' })
      await expect(client()).rejects.toMatchObject({ code: '53300', severity: 'FATAL' })
      expect(await psql('SELECT 1')).toContain('FATAL:  sorry, too many clients already')
      await db.query('SELECT 1')
      expect(await seen(3)).toEqual(['LOGIN → 53300', 'LOGIN → 53300', 'SELECT ?'])
    },
  )

  it('passes TLS unchanged, beyond the reach of faults on calls, and says so', async () => {
    const folder = (await direct.query('SHOW data_directory')).rows[0].data_directory as string
    const { key, cert } = certificateFor('localhost')
    for (const [name, text] of [
      ['server.key', key],
      ['server.crt', cert],
    ] as const) {
      writeFileSync(join(folder, name), text, { mode: 0o600 })
      chownSync(join(folder, name), statSync(folder).uid, statSync(folder).gid)
    }
    await direct.query('ALTER SYSTEM SET ssl = on')
    await direct.query('SELECT pg_reload_conf()')
    await until('TLS', async () => (await direct.query('SHOW ssl')).rows[0].ssl === 'on')
    const { psql, begin, order, calls, traffic } = await link()
    await begin('database-error', { error: 'deadlock' })
    const isEncrypted = 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()'
    expect(await psql(isEncrypted)).toBe('t\n')
    await order({ type: 'waiting' })
    expect(calls.filter(({ request }) => request)).toEqual([])
    expect(traffic.map(({ unread }) => unread)).toContain('tls')
    expect(await psql(isEncrypted, { PGSSLMODE: 'disable' })).toBe('ERROR:  40P01\n')
  })
})
