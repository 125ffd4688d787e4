/** Real drivers of PostgreSQL, MariaDB and MySQL through the tap, with and without faults. */
import { join } from 'node:path'
import { describe, expect, it, type TestContext, vi } from 'vitest'
import { condaFolderOf } from '../../runner/conda.mjs'
import { type Language, programs, server, tapBefore } from './drivers'
import { mysqlWires } from './mysql-wires'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

interface Driver {
  name: string
  language: Language
  /** how it writes a parameter; `$` is numbered */
  mark: '$' | '?' | '%s'
  /** the type of its error for a deadlock */
  deadlock: string
}

const OF_POSTGRESQL: Driver[] = [
  { name: 'pg', language: 'node', mark: '$', deadlock: 'DatabaseError' },
  { name: 'psycopg', language: 'python', mark: '%s', deadlock: 'DeadlockDetected' },
  { name: 'asyncpg', language: 'python', mark: '$', deadlock: 'DeadlockDetectedError' },
  { name: 'pgjdbc', language: 'java', mark: '?', deadlock: 'PSQLException' },
  { name: 'pgx', language: 'go', mark: '$', deadlock: 'PgError' },
]
const OF_MYSQL: Driver[] = [
  { name: 'mysql2', language: 'node', mark: '?', deadlock: 'ER_LOCK_DEADLOCK' },
  { name: 'PyMySQL', language: 'python', mark: '%s', deadlock: 'OperationalError' },
  { name: 'connector-j', language: 'java', mark: '?', deadlock: 'MySQLTransactionRollbackException' },
  { name: 'connector-j-cursors', language: 'java', mark: '?', deadlock: 'MySQLTransactionRollbackException' },
  { name: 'mariadb-j', language: 'java', mark: '?', deadlock: 'SQLTransactionRollbackException' },
  { name: 'go-sql-driver', language: 'go', mark: '?', deadlock: 'MySQLError' },
]

const POSTGRESQL = {
  speaks: 'postgresql',
  drivers: OF_POSTGRESQL,
  codes: { deadlock: '40P01', serialization: '40001', timeout: '57014', 'read-only': '25006', 'disk-full': '53100' },
  duplicate: '23505',
  shutdown: '57P01',
  tooMany: /53300|too many clients/,
} as const
const MYSQL = {
  speaks: 'mysql',
  drivers: OF_MYSQL,
  codes: { deadlock: '1213', serialization: '1213', timeout: '1205', 'read-only': '1290', 'disk-full': '1114' },
  duplicate: '1062',
  shutdown: '1053',
  tooMany: /1040/,
} as const
const SERVERS = [
  { ...POSTGRESQL, title: 'PostgreSQL', build: undefined },
  { ...MYSQL, title: 'MariaDB', build: ['mariadbd', '/usr/sbin'] as [string, string] },
  { ...MYSQL, title: 'MySQL', build: ['mysqld', condaFolderOf('mysqld')] as [string, string] },
]

const INSERT = 'INSERT INTO orders (id, note) VALUES (?, ?)'
const INSERT_ID = 'INSERT INTO orders (id) VALUES (?)'
const SELECT = 'SELECT id, note FROM orders WHERE id = ?'
const UPDATE = 'UPDATE orders SET note = ? WHERE id = ?'
const DIGITS = `(${Array.from({ length: 12 }, (_, digit) => `SELECT ${digit} AS d`).join(' UNION ')})`
/** 1,728 rows, whose sequence numbers in MySQL's protocol wrap around */
const MANY = `SELECT a.d, b.d, c.d, note FROM ${DIGITS} a, ${DIGITS} b, ${DIGITS} c, orders WHERE id = ? ORDER BY 1, 2, 3`
/** more than the tap reads of a statement */
const LONG = 'secret'.repeat(12_000)

const programOf = programs()

describe.for(SERVERS)('$title', ({ speaks, build, drivers, codes, duplicate, shutdown, tooMany }) => {
  const portOf = server(speaks, build)
  if (speaks === 'mysql') mysqlWires(portOf)

  describe.for(drivers)('with $name', ({ name, language, mark, deadlock }) => {
    /** Connects the driver through a tap, to an empty table. */
    async function connected(context: TestContext) {
      const [direct, order] = [portOf(context), programOf(language, context)]
      const tap = await tapBefore(direct, speaks)
      const marked = (sql: string, count = 0) => sql.replaceAll('?', () => (mark === '$' ? `$${++count}` : mark))
      const run = (sql: string, ...values: string[]) => order('run', marked(sql), ...values)
      const batch = (sql: string, ...values: string[]) => order('batch', marked(sql), ...values)
      const ids = () => order('plain', 'SELECT id FROM orders ORDER BY id')
      async function begin(port: number): Promise<void> {
        expect(await order('connect', name, port)).toBe('ok')
        const text = speaks === 'mysql' ? 'mediumtext' : 'text'
        await order('plain', `CREATE TABLE IF NOT EXISTS orders (id varchar(40) PRIMARY KEY, note ${text})`)
        expect(await order('plain', 'DELETE FROM orders')).toBe('ok')
        await tap.taken()
      }
      await begin(tap.port)
      return { tap, direct, order, run, batch, ids, begin }
    }

    it('gives the same results as directly, and records names without values', async (context) => {
      const { tap, direct, order, run, batch, ids, begin } = await connected(context)
      const tour = async () => [
        await run(INSERT, 'secret-1', "secret's \\"),
        await run(INSERT, 'secret-1', 'secret'),
        await run(SELECT, 'secret-1'),
        await run(SELECT, 'secret-2'),
        await run(UPDATE, 'secret', 'secret-2'),
        await order('begin'),
        await order('plain', "insert into orders (id, note) values ('secret-2', 'secret')"),
        await order('commit'),
        await batch(INSERT_ID, 'secret-3', 'secret-4', 'secret-5'),
        await run(MANY, 'secret-1'),
        await run(UPDATE, LONG, 'secret-1'),
        await run(SELECT, 'secret-1'),
        await ids(),
      ]
      const results = await tour()
      const calls = await tap.taken()
      await begin(direct)
      expect(results).toEqual(await tour())
      expect(results.filter((result) => !result.startsWith('ok'))).toEqual([expect.stringContaining(duplicate)])
      expect(results.at(-1)).toBe('ok secret-1;secret-2;secret-3;secret-4;secret-5')

      expect(calls.join()).not.toContain('secret')
      const own = calls.filter((call) => /orders|^COMMIT/.test(call))
      // A cursor's rows come with a FETCH, so the statement itself is not known to be empty.
      const nothing = name === 'connector-j-cursors' ? expect.stringContaining(SELECT) : `${SELECT}: empty`
      const start = [
        INSERT,
        `${INSERT}: ${duplicate}`,
        SELECT,
        nothing,
        `${UPDATE}: empty`,
        INSERT,
        'COMMIT',
        INSERT_ID,
      ]
      expect(own.slice(0, start.length)).toEqual(start)
      expect(own.slice(-2)).toEqual([SELECT, 'SELECT id FROM orders ORDER BY id'])
      expect(tap.unread()).toBe(0)
    })

    it('raises its own error for a deadlock, which has rolled back the transaction', async (context) => {
      const { tap, order, run, ids } = await connected(context)
      for (const statement of ['UPDATE', 'COMMIT']) {
        await tap.once('database-error', { error: 'deadlock', statement })
        await order('begin')
        expect(await run(INSERT, 'a', 'new')).toBe('ok')
        const [updated, committed] = [await run(UPDATE, 'paid', 'a'), await order('commit')]
        expect(statement === 'UPDATE' ? updated : committed).toBe(`error ${deadlock} ${codes.deadlock}`)
        await order('rollback')
        expect(await ids()).toBe('ok')
      }
      expect(await tap.taken()).toEqual(
        expect.arrayContaining([`${UPDATE}: ${codes.deadlock}`, `COMMIT: ${codes.deadlock}`]),
      )
      expect([await run(INSERT, 'a', 'new'), await run(UPDATE, 'paid', 'a')]).toEqual(['ok', 'ok'])
      expect(await run(SELECT, 'a')).toBe('ok a,paid')
    })

    it('can repeat a statement after each error, and it then acts once', async (context) => {
      const { tap, run, batch, ids } = await connected(context)
      for (const [error, code] of Object.entries(codes)) {
        const note = error === 'timeout' ? LONG : error
        await tap.once('database-error', { error, statement: 'INSERT' })
        expect(await run(INSERT, error, note)).toMatch(new RegExp(`^error \\w+ ${code}$`))
        expect(await run(INSERT, error, note)).toBe('ok')
        expect(await run(SELECT, error)).toBe(`ok ${error},${note}`)
      }
      await run('DELETE FROM orders WHERE id <> ?', '-')
      await tap.once('database-error', { error: 'read-only', statement: 'INSERT' })
      expect(await batch(INSERT_ID, 'a', 'b')).toMatch(/^error/)
      expect(await ids()).not.toContain('a')
    })

    it('loses its connection in a shutdown, and is refused by a full server', async (context) => {
      const { tap, order, run, ids } = await connected(context)
      await tap.once('database-error', { error: 'shutdown', statement: 'INSERT' })
      expect(await run(INSERT, 'a', 'new')).toMatch(/^error/)
      expect(await ids()).toMatch(/^error/)
      await tap.once('database-error', { error: 'too-many-connections' })
      expect(await order('connect', name, tap.port)).toMatch(tooMany)
      const failed = (await tap.taken()).filter((call) => call.includes(': '))
      expect(failed).toEqual([`${INSERT}: ${shutdown}`, expect.stringMatching(tooMany)])
      expect([await order('connect', name, tap.port), await ids()]).toEqual(['ok', 'ok'])
    })

    it('has written the row if the answer is lost or cut, and not if the call is lost', async (context) => {
      const { tap, direct, order, run, ids } = await connected(context)
      for (const fault of ['cut-answer', 'lost-answer', 'lost-call'])
        for (const statement of ['INSERT', 'COMMIT']) {
          await tap.once(fault, { as: 'reset', statement })
          if (statement === 'COMMIT') await order('begin')
          const inserted = await run(INSERT, `${fault} ${statement}`, 'new')
          expect(statement === 'COMMIT' ? await order('commit') : inserted).toMatch(/^error/)
          await order('connect', name, tap.port)
        }
      await order('connect', name, direct)
      expect(await ids()).toBe('ok cut-answer COMMIT;cut-answer INSERT;lost-answer COMMIT;lost-answer INSERT')
    })

    it('waits for a stalled answer although the row is written, and the tap knows what the server has answered', async (context) => {
      const { tap, direct, order, run, ids } = await connected(context)
      for (const fault of ['stalled-answer', 'lost-answer']) {
        await tap.once(fault, { as: 'silence', statement: 'INSERT' })
        const inserted = run(INSERT, 'a', 'new')
        await tap.endSilence()
        expect(await inserted).toMatch(/^error/)
        await order('connect', name, tap.port)
      }
      expect(tap.lostAnswers()).toEqual([{}, { error: duplicate }])
      await order('connect', name, direct)
      expect(await ids()).toBe('ok a')
    })
  })
})
