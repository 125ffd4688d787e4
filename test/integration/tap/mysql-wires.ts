/** The rarer parts of MySQL's protocol, on a real server. `sql-drivers.test.ts` runs these for MariaDB and for MySQL. */
import { Readable } from 'node:stream'
import mysql, { type ConnectionOptions } from 'mysql2/promise'
import { expect, it, onTestFinished, type TestContext } from 'vitest'
import { isErrorAnswer } from '@shared/run/records/call-outcomes'
import { kindsAndTransactions } from '../../unit/tap/reader-properties'
import { until } from '../../until'
import { tapBefore } from './drivers'

const LOGIN = { host: '127.0.0.1', user: 'app', password: 'faultline', database: 'app', rowsAsArray: true }

async function connection(port: number, options: ConnectionOptions = {}) {
  const client = (await mysql.createConnection({ ...LOGIN, port, ...options })).on('error', () => undefined)
  onTestFinished(() => client.destroy())
  const rows = async (sql: string): Promise<unknown> => (await client.query(sql))[0]
  return { client, rows }
}

export function mysqlWires(portOf: (context: TestContext) => number): void {
  async function through(context: TestContext, options?: ConnectionOptions) {
    const direct = await connection(portOf(context))
    await direct.rows('CREATE TABLE IF NOT EXISTS items (id int PRIMARY KEY, note longtext)')
    await direct.rows('DELETE FROM items')
    const tap = await tapBefore(portOf(context), 'mysql')
    return { tap, direct, ...(await connection(tap.port, options)) }
  }

  it('reads several results as one answer, and an error after the first', async (context) => {
    const { tap, rows, direct } = await through(context, { multipleStatements: true })
    await direct.rows('CREATE PROCEDURE twice() BEGIN SELECT 1; SELECT 2 FROM items; END')
    expect(await rows('CALL twice()')).toMatchObject([[[1]], [], {}])
    await expect(rows('SELECT 1; SELECT * FROM absent')).rejects.toMatchObject({ errno: 1146 })
    await rows('DELETE FROM items; SELECT * FROM items')
    expect(await tap.taken()).toEqual([
      'CALL twice()',
      'SELECT ?; SELECT * FROM absent: 1146',
      'DELETE FROM items; SELECT * FROM items: empty',
    ])
  })

  it('follows a file of more than 256 packets, and can lose the answer after it', async (context) => {
    const lines = Array.from({ length: 600 }, (_, id) => Buffer.from(`${id}\tsecret\n`))
    const { tap, rows, direct } = await through(context, { infileStreamFactory: () => Readable.from(lines) as never })
    await direct.rows('SET GLOBAL local_infile = 1')
    const load = () => rows("LOAD DATA LOCAL INFILE 'secret' INTO TABLE items")
    await load()
    await rows('DELETE FROM items')
    await tap.once('lost-answer', { as: 'reset' })
    await expect(load()).rejects.toMatchObject({ fatal: true })
    const name = 'LOAD DATA LOCAL INFILE ? INTO TABLE items'
    expect(await tap.taken()).toEqual([name, 'DELETE FROM items', `${name}: cut`])
    expect(await direct.rows('SELECT count(*) FROM items')).toEqual([[600]])
  })

  it('follows a statement and a row of more than 16 MB', async (context) => {
    await (await connection(portOf(context))).rows('SET GLOBAL max_allowed_packet = 67108864')
    const { tap, client, rows } = await through(context)
    const note = 'x'.repeat(2 ** 24 + 10)
    await client.execute('INSERT INTO items VALUES (1, ?)', [note])
    expect(((await rows('SELECT note FROM items')) as string[][])[0]![0] === note).toBe(true)
    await client.ping()
    expect(await tap.taken()).toEqual(['INSERT INTO items VALUES (?, ?)', 'SELECT note FROM items', 'PING'])
  })

  it('leaves the attributes of a query out of its name', async (context) => {
    const { tap, client } = await through(context)
    const attributes = { text: 'secret', number: 1.5, none: null, at: new Date(), flag: true }
    await client.query({ sql: 'SELECT id FROM items', attributes } as never)
    expect(await tap.taken()).toEqual(['SELECT id FROM items: empty'])
  })

  it('follows a change of the user, and records a login only if it fails', async (context) => {
    const { tap, client, rows } = await through(context)
    await client.changeUser({ user: 'root', password: 'faultline' })
    await rows('SELECT 1')
    const wrong = { password: 'wrong', allowPublicKeyRetrieval: true }
    await expect(connection(tap.port, wrong)).rejects.toMatchObject({ errno: 1045 })
    expect(await tap.taken()).toEqual(['SELECT ?', 'LOGIN: 1045'])
  })

  it('keeps values out of a name when a backslash escapes nothing', async (context) => {
    const { tap, rows } = await through(context)
    await rows("SET sql_mode = 'NO_BACKSLASH_ESCAPES'")
    await rows("SELECT 'a\\', 'secret', 'b\\'")
    expect((await tap.taken())[1]).toBe('SELECT ?, ?, ?')
  })

  it('knows the transaction of each statement, also without a BEGIN and after an implicit end', async (context) => {
    const { tap, rows } = await through(context)
    await tap.once('database-error', { error: 'deadlock', statement: 'DELETE' })
    const expected = [
      ['BEGIN', 'transaction 1'],
      ['DELETE FROM items', 'write 1'],
      ['INSERT INTO items VALUES (1, NULL)', 'write'],
      ['SET autocommit = 0', 'housekeeping'],
      ['INSERT INTO items VALUES (2, NULL)', 'write 2'],
      ['SELECT id FROM items', 'read 2'],
      ['COMMIT', 'transaction 2'],
      ['INSERT INTO items VALUES (3, NULL)', 'write 3'],
      ['SET autocommit = 1', 'housekeeping 3'],
      ['SELECT id FROM items', 'read'],
    ] as const
    for (const [sql] of expected) await rows(sql).catch(() => undefined)
    await tap.order({ type: 'waiting' })
    expect(kindsAndTransactions(tap.calls)).toEqual(expected.map(([, facts]) => facts))
  })

  it('releases the locks in a deadlock, and keeps the transaction after a lock timeout', async (context) => {
    const { tap, rows, direct } = await through(context)
    for (const [id, error] of ['deadlock', 'timeout'].entries()) {
      await tap.once('database-error', { error, statement: 'SELECT' })
      await rows('BEGIN')
      await rows(`INSERT INTO items VALUES (${id}, '${error}')`)
      await expect(rows('SELECT 1')).rejects.toThrow(/try restarting transaction/)
      if (error === 'deadlock') await direct.rows(`INSERT INTO items VALUES (${id}, 'other')`)
      await rows('COMMIT')
    }
    expect(await direct.rows('SELECT note FROM items ORDER BY id')).toEqual([['other'], ['timeout']])
  })

  it.for([
    ['timeout', 'START TRANSACTION; INSERT INTO items VALUES (1, NULL); COMMIT', 1205],
    ['deadlock', 'SET autocommit = 0; INSERT INTO items VALUES (1, NULL)', 1213],
    ['read-only', 'BEGIN; SELECT 1; SELECT * FROM items FOR UPDATE', 1290],
    ['read-only', "BEGIN; SELECT repeat('x', 200000); DELETE FROM items", 1290],
  ] as const)(
    'has run the statements before %s in %j, so that a later write is not committed',
    async ([error, text, errno], context) => {
      const { tap, client, rows, direct } = await through(context, { multipleStatements: true })
      const warnings: unknown[] = []
      client.connection.on('warn', (warning: unknown) => warnings.push(warning)) // of packets out of order
      await tap.once('database-error', { error })
      await expect(rows(text)).rejects.toMatchObject({ errno })
      await rows('INSERT INTO items VALUES (2, NULL)')
      expect(await direct.rows('SELECT id FROM items')).toEqual([])
      await rows('COMMIT')
      expect([await direct.rows('SELECT id FROM items'), warnings]).toEqual([[[2]], []])
    },
  )

  it('counts the real errors of a lock, a read-only transaction, a timeout and a kill as failures', async (context) => {
    const { tap, rows, direct } = await through(context)
    const isMariadb = String(await rows('SELECT version()')).includes('MariaDB')
    await direct.rows("INSERT INTO items VALUES (1, 'a')")
    await direct.rows('BEGIN')
    await direct.rows('SELECT id FROM items FOR UPDATE')
    for (const sql of [
      'SELECT id FROM absent',
      'SELECT id FROM items FOR UPDATE NOWAIT',
      ...['START TRANSACTION READ ONLY', 'DELETE FROM items', 'ROLLBACK'],
      isMariadb ? 'SET max_statement_time = 0.2' : 'SET max_execution_time = 200',
      'SELECT id FROM items FOR UPDATE',
      'KILL CONNECTION_ID()',
    ])
      await rows(sql).catch(() => undefined)
    await tap.order({ type: 'waiting' })
    expect(tap.calls.filter(isErrorAnswer).map(({ error }) => error)).toEqual(
      isMariadb ? ['1205', '1792', '1969', '1927'] : ['3572', '1792', '3024', '1317'],
    )
  })

  it('passes the error of a preparation, which is no call', async (context) => {
    const { tap, client, rows } = await through(context)
    await expect(client.execute('SELECT id FROM absent WHERE id = ?', [1])).rejects.toMatchObject({ errno: 1146 })
    await rows('SELECT 1')
    expect(await tap.taken()).toEqual(['SELECT ?'])
  })

  it.for([
    { way: 'compression', options: { compress: true } },
    { way: 'TLS', options: { ssl: { rejectUnauthorized: false } } },
  ])('passes a connection with $way unread, and counts that', async ({ options }, context) => {
    const { tap, rows } = await through(context, options).catch((error: { code?: string }) =>
      error.code === 'HANDSHAKE_NO_SSL_SUPPORT'
        ? context.skip('this server has no certificate')
        : Promise.reject(error),
    )
    await tap.once('lost-call', { as: 'reset' })
    expect(await rows('SELECT 1')).toEqual([[1]])
    await until('it is counted', async () => (await tap.taken()).length === 0 && tap.unread() > 0)
  })
}
