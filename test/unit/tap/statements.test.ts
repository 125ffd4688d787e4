/** The shapes of SQL statements. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { CALL_NAME_CHARS_MAX } from '@shared/run/records/calls'
import { failingIn } from '../../../src-main/tap/protocols/sql/kinds'
import { STATEMENT_BYTES_MAX, statementOf, textBefore } from '../../../src-main/tap/protocols/sql/statement'
import type { Dialect } from '../../../src-main/tap/protocols/sql/tokens'
import '../../seed'

const POSTGRES: Dialect = { name: 'postgresql', hasBackslashEscapes: false }
const MYSQL: Dialect = { name: 'mysql', hasBackslashEscapes: true }
const shape = (text: string, dialect = POSTGRES): string => statementOf(text, dialect).name

describe('the shape of a statement', () => {
  it.each([
    ['insert into orders(id,total)\n values ($1, 9.5e-3);', 'INSERT INTO orders (id, total) VALUES (?, ?)'],
    [
      "INSERT INTO t VALUES (1, 'a', NULL), (2, now(), DEFAULT) RETURNING id",
      'INSERT INTO t VALUES (?, ?, ?) RETURNING id',
    ],
    [
      'select count(*) from t where a in (1,2,-3) and b is not null',
      'SELECT count(*) FROM t WHERE a IN (?) AND b IS NOT NULL',
    ],
    ["SELECT 1 WHERE (a, b) IN ((1, 'x'), (2, 'y'))", 'SELECT ? WHERE (a, b) IN ((?, ?))'],
    ["SELECT ARRAY['a'::uuid, 'b'::uuid], t.end - 1, true", 'SELECT ARRAY[?::uuid], t.end - ?, ?'],
    ["SELECT E'it\\'s', 'c:\\', $a$ $$ ' $a$, U&'d\\0061', X'1F', 0x1F, .5", 'SELECT ?, ?, ?, ?, ?, ?, ?'],
    ["SELECT E'a'\n'b\\' secret', c", 'SELECT ?, c'],
    ['SELECT /* a /* b */ secret */ "x""y" -- secret\nFROM t', 'SELECT "x""y" FROM t'],
    ["CREATE USER alice WITH PASSWORD 'secret'", 'CREATE USER ?'],
    ['SET LOCAL app.tenant = acme', 'SET LOCAL app.tenant = ?'],
    ['SET ROLE "alice"', 'SET ROLE ?'],
    ['SAVEPOINT "s1_x3"; ROLLBACK TO SAVEPOINT sa_1; RELEASE sa_2', 'SAVEPOINT ?; ROLLBACK TO SAVEPOINT ?; RELEASE ?'],
    ['FETCH FORWARD 100 FROM "_django_curs_1"', 'FETCH FORWARD ? FROM ?'],
    ['SELECT * FROM events_20240131, md5sums', 'SELECT * FROM events_?, md5sums'],
    ['BEGIN; DELETE FROM t WHERE a = 1; DELETE FROM t WHERE a = 2; COMMIT', 'BEGIN; DELETE FROM t WHERE a = ?; COMMIT'],
    ['-- ping', ';'],
    [
      'insert into t (show, locked, transaction) values (1, 2, 3)',
      'INSERT INTO t (show, locked, transaction) VALUES (?, ?, ?)',
    ],
    ['select copy from t for update skip locked', 'SELECT copy FROM t FOR UPDATE SKIP LOCKED'],
    ['insert into t values (1) on conflict do nothing', 'INSERT INTO t VALUES (?) ON CONFLICT DO NOTHING'],
    ['show timezone; start transaction', 'SHOW timezone; START TRANSACTION'],
    ['REVOKE ALL ON t FROM alice', 'REVOKE ALL ON t FROM ?'],
  ])('of %j is %j in PostgreSQL', (text, name) => expect(shape(text)).toBe(name))

  it.each([
    ['SELECT `a``b` FROM t WHERE c = "it\\"s" # secret', 'SELECT `a``b` FROM t WHERE c = ?'],
    ["SELECT _utf8mb4'a', 5--3, @@version /* a /* b */", 'SELECT ?, ? - ?, @@version'],
    ['/*!40101 SET NAMES utf8 */', 'SET NAMES utf8'],
    [
      'INSERT INTO t (a) VALUES (1), (2) ON DUPLICATE KEY UPDATE a = VALUES(a), b = 2',
      'INSERT INTO t (a) VALUES (?) ON DUPLICATE KEY UPDATE a = VALUES (a), b = ?',
    ],
    ['SELECT 1 # a\rsecret\nFROM t', 'SELECT ? FROM t'],
    ['SELECT /*!40001 SQL_NO_CACHE */ */* secret */ FROM t', 'SELECT SQL_NO_CACHE * FROM t'],
    ['CREATE OR REPLACE USER alice', 'CREATE OR REPLACE USER ?'],
    ['SET STATEMENT max_statement_time=5 FOR delete from t', 'DELETE FROM t'],
    ["GRANT ALL ON db.* TO bob IDENTIFIED BY 'secret'", 'GRANT ALL ON db.* TO ?'],
  ])('of %j is %j in MySQL', (text, name) => expect(shape(text, MYSQL)).toBe(name))

  const quotings: [string, Dialect, (value: string) => string][] = [
    ['a standard string', POSTGRES, (value) => `'${value.replaceAll("'", "''")}'`],
    ['an escape string', POSTGRES, (value) => `E'${value.replace(/['\\]/g, '\\$&')}'`],
    ['dollar quotes', POSTGRES, (value) => `$tag$${value}$tag$`],
    ['a string of MySQL', MYSQL, (value) => `'${value.replace(/['"\\]/g, '\\$&')}'`],
    ['double quotes of MySQL', MYSQL, (value) => `"${value.replace(/['"\\]/g, '\\$&')}"`],
  ]
  const pieces = ["'", '"', '`', '\\', '$$', '--', '/*', '*/', '#', '\n', ';', '(', ')', ',', ' ', 'secret', '密']
  const values = fc.array(fc.string({ unit: fc.constantFrom(...pieces) }), { minLength: 1 })

  it.each(quotings)('is the same for any values in %s, and shows none if it is cut', (_name, dialect, quoted) => {
    fc.assert(
      fc.property(values, fc.nat(), (some, cut) => {
        const text = `UPDATE t SET a = ${quoted(some[0]!)} WHERE b IN (${some.map(quoted).join()})`
        expect(shape(text, dialect)).toBe('UPDATE t SET a = ? WHERE b IN (?)')
        expect(statementOf(text.slice(0, cut % text.length), dialect, true).name).not.toMatch(/sec|密/)
      }),
      { numRuns: 300 },
    )
  })

  it('ends before the first string if the quotes do not add up', () => {
    expect(shape("UPDATE t SET a = 'it\\'s secret' WHERE b = 1")).toBe('UPDATE t SET a = …')
  })

  it('ends there too if they add up by chance', () => {
    expect(shape("SELECT 'O'Secret', 'D'Secret'")).toBe('SELECT …')
    // In GBK, the second byte of a character can be that of a backslash.
    for (const value of ['secret', ' secret']) {
      const sent = Buffer.from(`SELECT '\x95\\', '${value}', '\x95\\'`, 'latin1').toString()
      expect([shape(sent, MYSQL), statementOf(sent, MYSQL, true).name]).toEqual(['SELECT …', 'SELECT …'])
    }
  })

  it('follows the dialect, also for a text that it has seen before', () => {
    expect([shape('SELECT "a"'), shape('SELECT "a"', MYSQL)]).toEqual(['SELECT "a"', 'SELECT ?'])
  })

  it('keeps the table of a long statement, and differs from that of another', () => {
    const columns = Array.from({ length: 60 }, (_, index) => `u.column${index}`)
    const [one, other] = [columns, columns.slice(0, -1)].map((some) => shape(`SELECT ${some} FROM u WHERE id = 1`))
    expect(one).toMatch(/^SELECT u.column0, … FROM u WHERE id = \? #[\da-f]{6}$/)
    expect(other).not.toBe(one)
  })

  it('is the same wherever a long list is cut', () => {
    for (const [start, element, name] of [
      ['INSERT INTO t VALUES ', "(1, 'ab'), ", 'INSERT INTO t VALUES (?, ?) …'],
      ['SELECT a IN (', "'ab'::text, ", 'SELECT a IN (?::text …'],
    ] as const)
      for (let length = 100; length < 130; length++)
        expect(statementOf((start + element.repeat(20)).slice(0, length), POSTGRES, true).name).toBe(name)
  })

  it('is short for any text of the greatest length', () => {
    for (const unit of [...pieces, 'IN (', 'VALUES (', '$a', '$a ', '1e', 'a1', "E'", 'a,', 'a;b;', '-'])
      for (const dialect of [POSTGRES, MYSQL])
        expect(shape(unit.repeat(STATEMENT_BYTES_MAX / unit.length), dialect).length).toBeLessThanOrEqual(
          CALL_NAME_CHARS_MAX,
        )
  })
})

it.each([
  ['SELECT * FROM t FOR UPDATE', 'primary-read', false],
  ['WITH a AS (SELECT 1 FROM t FOR UPDATE) SELECT * FROM a', 'primary-read', false],
  ['WITH a AS (DELETE FROM t RETURNING *) SELECT * FROM a', 'write', true],
  ['with a as (select 1) merge into t using a on true when matched then delete', 'write', true],
  ['COPY t FROM STDIN', 'write', true],
  ['COPY (SELECT * FROM t) TO STDOUT', 'read', false],
  ['start transaction', 'control', false],
  ['BEGIN; SELECT 1; UPDATE t SET a = 1', 'control read write', true],
  ['end', 'commit', true],
])('%j is a %s', (text, kinds, isChanging) =>
  expect(statementOf(text, POSTGRES)).toMatchObject({ kinds: kinds.split(' '), isChanging }),
)

it('a statement fails only with errors that a server has for it', () => {
  const failing = (error: Parameters<typeof failingIn>[1]): string[] =>
    ['ROLLBACK', 'SELECT 1', 'DELETE FROM t', 'COMMIT'].filter(
      (text) => failingIn(statementOf(text, POSTGRES).kinds, error) !== null,
    )
  expect(failing('deadlock')).toEqual(['SELECT 1', 'DELETE FROM t', 'COMMIT'])
  expect(failing('read-only')).toEqual(['DELETE FROM t'])
  expect(failing('too-many-connections')).toEqual([])
})

// As answered by a standby of PostgreSQL 15, and by MySQL and MariaDB with `read_only`.
it.each<[string, boolean | null, boolean | null]>([
  ['select * from t for update', true, true],
  ['select * from t for share', true, false],
  ['select * from t for key share', true, null],
  ['select * from t for no key update', true, null],
  ['select * from t lock in share mode', null, false],
  ['select 1 for update', false, false],
  ["select * from t where note = 'for update'", false, false],
  ["select nextval('s')", true, null],
  ['select next value for s', null, true],
  ['select nextval from t', false, false],
  ['select * into u from t', true, null],
  ['select id into @a from t', null, false],
  ['select txid_current()', true, null],
  ['select pg_advisory_lock(1)', false, null],
  ['listen jobs', true, null],
  ['lock table t', true, null],
  ['lock t in row exclusive mode', false, null],
  ['lock tables t write', null, true],
  ['lock tables t read', null, false],
  ['vacuum t', true, null],
  ['analyze table t', null, true],
  ['explain delete from t', false, true],
  ['explain select * from t for update', false, null],
  ['explain analyze delete from t', true, null],
  ['declare c cursor for select * from t for update', true, null],
  ['copy (delete from t returning *) to stdout', true, null],
  ['create temporary table u (a int)', true, false],
  ['start transaction read write', null, true],
])('a read-only server refuses %j: %s in PostgreSQL, %s in MySQL', (text, ...expected) => {
  for (const [at, dialect] of [POSTGRES, MYSQL].entries())
    if (expected[at] !== null)
      expect(failingIn(statementOf(text, dialect).kinds, 'read-only') !== null).toBe(expected[at])
})

it('finds the statements before the one that fails, past strings, comments and empty statements', () => {
  const before = `; BEGIN; /* ; */ SET a = '茶;' ;; SELECT $$;$$;`
  const text = `${before} DELETE FROM t; COMMIT`
  const index = failingIn(statementOf(text, POSTGRES).kinds, 'read-only')!
  expect(String(textBefore(Buffer.from(text), index, POSTGRES))).toBe(before)
})
