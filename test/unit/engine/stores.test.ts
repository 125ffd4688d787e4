/** What the readers of databases decide without a server: accounts, the texts of errors, and the time limit. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { mysqlLogins, postgresqlLogins, redisLogins } from '../../../src-main/applications/data/logins'
import { failedStatement } from '../../../src-main/applications/data/reader'
import { ServerStore } from '../../../src-main/applications/data/store'

afterEach(() => void vi.useRealTimers())

const KINDS = { postgresql: postgresqlLogins, mysql: mysqlLogins, redis: redisLogins }
const FILES: Record<string, string> = { '/run/secrets/db': 'from file\n', '/etc/redis.conf': 'requirepass "in conf"\n' }

describe('the accounts of the usual images, as user:password@database', () => {
  test.each<[keyof typeof KINDS, Record<string, string>, string[], string[]]>([
    ['postgresql', { POSTGRES_PASSWORD: 'p' }, [], ['postgres:p@postgres']],
    ['postgresql', { POSTGRES_HOST_AUTH_METHOD: 'trust' }, [], ['postgres:@postgres']],
    ['postgresql', { POSTGRES_USER: 'u', POSTGRES_PASSWORD: 'p' }, [], ['u:p@u', 'u:p@postgres']],
    [
      'postgresql',
      { POSTGRES_DB: 'd', POSTGRES_PASSWORD_FILE: '/run/secrets/db' },
      [],
      ['postgres:from file@d', 'postgres:from file@postgres'],
    ],
    [
      'postgresql',
      {
        POSTGRESQL_USERNAME: 'u',
        POSTGRESQL_PASSWORD: 'p',
        POSTGRESQL_POSTGRES_PASSWORD: 'a',
        POSTGRESQL_DATABASE: 'd',
      },
      [],
      ['postgres:a@d', 'u:p@d', 'u:p@postgres'],
    ],
    ['mysql', { MYSQL_ROOT_PASSWORD: 'r', MYSQL_DATABASE: 'd' }, [], ['root:r@d']],
    ['mysql', { MYSQL_ALLOW_EMPTY_PASSWORD: 'yes' }, [], ['root:@']],
    ['mysql', { MARIADB_ROOT_PASSWORD_FILE: '/run/secrets/db', MYSQL_USER: 'u' }, [], ['root:from file@', 'u:@']],
    ['mysql', { MARIADB_RANDOM_ROOT_PASSWORD: '1', MARIADB_USER: 'u', MARIADB_PASSWORD: 'p' }, [], ['u:p@']],
    ['redis', {}, ['redis-server', '--requirepass', 'p'], [':@', ':p@']],
    ['redis', {}, ['redis-server', '/etc/redis.conf'], [':@', ':in conf@']],
    ['redis', { REDIS_ARGS: '--requirepass p' }, [], [':@', ':p@']],
    ['redis', { REDIS_PASSWORD_FILE: '/run/secrets/db' }, [], [':@', ':from file@']],
  ])('%s with %j %j', async (kind, variables, words, expected) => {
    const logins = await KINDS[kind]({ variables, words, linesOf: async (path) => FILES[path] ?? null })
    const written = logins.map(({ user, password, database }) => `${user}:${password}@${database}`)
    expect([...new Set(written)]).toEqual(expected)
  })
})

test.each([
  ['22P02', 'invalid input syntax for type integer: "ann"', 'invalid input syntax for type integer: "…"'],
  ['22P02', 'ungültige Eingabesyntax für Typ integer: »ann«', 'ungültige Eingabesyntax für Typ integer: "…"'],
  ['HY000', `Incorrect DATE value: 'ann'`, 'Incorrect DATE value: "…"'],
  ['P0001', 'ann has no balance', 'SQLSTATE P0001'],
  ['45000', 'ann has no balance', 'SQLSTATE 45000'],
  ['42P01', 'relation "orders" does not exist', 'relation "orders" does not exist'],
])('the error %s of a statement keeps no value of a row: %s', (sqlState, text, kept) =>
  expect(failedStatement(text, sqlState).message).toBe(`the statement has failed: ${kept}`),
)

test('a server that never answers is unread after the time limit, and its connection is ended', async () => {
  vi.useFakeTimers()
  const signals: AbortSignal[] = []
  const store = new ServerStore({
    port: () => 1,
    logins: async () => ['refused', 'frozen'].map((user) => ({ user, password: '', database: '' })),
    reader: {
      connect(_port, { user }, signal) {
        signals.push(signal)
        return user === 'refused' ? Promise.reject(new Error(user)) : new Promise(() => undefined)
      },
      isRefusal: () => true,
    },
  })
  const snapshot = store.snapshot()
  await vi.advanceTimersByTimeAsync(1)
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, false])
  await vi.runAllTimersAsync()
  expect(JSON.stringify(await snapshot)).toMatch(/unread.*didn’t answer within/)
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, true])
})
