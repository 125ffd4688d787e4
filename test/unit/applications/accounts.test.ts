/** A part gets the accounts that its callers bring along. */
import { describe, expect, it } from 'vitest'
import type { Description } from '@shared/descriptions/description'
import { fill } from '@shared/descriptions/texts/placeholders'
import { contextsOf } from '@shared/descriptions/texts/contexts'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { parseSystem } from '../../../src-main/applications/loading/read-system'

const parsed = (db: string, callers: Record<string, string>[]) =>
  parseSystem(
    `system: 1\nname: T\nrequests: { home: { to: web0, http: GET / } }\nservices:\n  db: { ${db} }\n` +
      callers.map((env, index) => `  web${index}: { run: ./web, env: ${JSON.stringify(env)} }\n`).join(''),
  )

/** Fills in a text for the part, or for the first caller. */
function filled(text: string, node: 'db' | 'web0', db: string, ...callers: Record<string, string>[]): string {
  const { description, problems } = parsed(db, callers)
  expect(problems).toEqual([])
  return filledIn(description!, text, node)
}

function filledIn(description: Description, text: string, node: string): string {
  const contexts = contextsOf({ description, home: '/', settings: {} }, [], {
    placeOf: (id) => ({ id, dir: '/', ports: {} }),
    portOf: () => 1,
    secrets: new Secrets({ KEY: 'p@ss/word', LINES: ' a\nroot x\\ ' }),
  })
  const context = contexts[node === 'db' ? 0 : 1]!
  return fill(text, context, context.places[0]!.id)
}

const accountsOf = (db: string, ...callers: Record<string, string>[]): string[] => [
  ...new Set(filled('${accounts}', 'db', db, ...callers).split('\n')),
]

/** Returns the accounts, and the warnings about them. */
function warnedOf(db: string, ...callers: Record<string, string>[]): [string[], string[]] {
  const { description, problems } = parsed(db, callers)
  return [filledIn(description!, '${accounts}', 'db').split('\n'), problems.map(({ message }) => String(message))]
}

const HOST = { DB_HOST: '${db.host}' }

describe('a server that checks passwords', () => {
  it.each<[string, Record<string, string>]>([
    ['a URL', { A: 'mysql://shop:s3%21@${db}/orders' }],
    ['a URL with host and port', { A: 'mysql+pymysql://shop:s3!@${db.host}:${db.port}/orders?charset=utf8' }],
    ['a query', { A: 'jdbc:mysql://${db}/orders?user=shop&password=s3%21' }],
    ['the DSN of Go', { A: 'shop:s3!@tcp(${db})/orders?parseTime=true' }],
    ['a string of .NET', { A: 'Server=${db.host};Port=${db.port};Database=orders;User Id=shop;Pwd=s3!' }],
    ['variables', { DB_HOST: '${db.host}', DB_USER: 'shop', DB_PASS: 's3!', DB_NAME: 'orders', MAIL_USER: 'x' }],
    [
      'a URL and variables',
      {
        SPRING_DATASOURCE_URL: 'jdbc:mysql://${db}/orders',
        SPRING_DATASOURCE_USERNAME: 'shop',
        SPRING_DATASOURCE_PASSWORD: 's3!',
      },
    ],
  ])('has the account in %s', (_, env) => {
    expect(accountsOf('use: mysql', env)[0]).toBe('shop orders s3!')
  })

  it.each<[string, string, string[]]>([
    ['use: mysql', '${db.url}', ['app app faultline']],
    ['use: mysql', 'mysql://root@${db}/orders', ['root orders ']],
    ['use: mysql, password: given', 'mysql://root@${db}/orders', ['root orders given']],
    ['use: mysql', 'mysql://shop:${db.password}@${db}', ['shop app faultline']],
    ['use: mysql', 'mysql://shop:${env.KEY}@${db}', ['shop app p@ss/word']],
    ['use: mysql, user: shop, password: a', 'mysql://root:b@${db}', ['shop app a', 'root app b']],
    ['use: mysql', 'mysql://shop:%24%7Bid%7D@${db}', ['shop app %24%7Bid%7D']],
    ['use: mysql', 'mysql://shop:p@ss@${db}/orders', ['shop orders p@ss']],
    ['use: mysql', 'shop:p@ss@tcp(${db})/orders', ['shop orders p@ss']],
    ['use: mysql', 'Server=${db.host};Uid=shop;Pwd=wh?at', ['shop app wh?at', 'app app faultline']],
    ['use: mysql', 'mysql://shop:a${$}{b}@${db}', ['shop app a${b}']],
    ['use: mysql', 'mysql://${db.user}:${db.password}@${db}/orders', ['app orders faultline', 'app app faultline']],
    ['use: mysql', 'mysql://shop:a%0Ab%5C@${db}', ['shop app a\\nb\\\\']],
    ['use: mysql', 'mysql://shop:${env.LINES}@${db}', ['shop app  a\\nroot x\\\\ ']],
    ['use: mysql, password: "${env.LINES}"', '${db.url}', ['app app  a\\nroot x\\\\ ']],
    ['use: mongodb', 'mongodb://root:example@${db}/?authSource=admin', ['root app example']],
    ['use: rabbitmq', 'amqp://guest:guest@${db}/%2F', ['guest / guest']],
    ['use: rabbitmq', 'amqp://${db}//', ['guest / guest']],
    ['use: rabbitmq', 'amqp://shop:a@${db}/eu.orders', ['shop eu.orders a']],
  ])('with { %s } and %s, has %j', (db, url, accounts) => {
    expect(accountsOf(db, { URL: url })).toEqual(accounts)
  })

  it('has an account for each caller, and one password for each user', () => {
    const urls = ['a:1@${db}/x', 'b:2@${db}/y', 'a:3@${db}/z'].map((rest) => ({ URL: `mysql://${rest}` }))
    expect(warnedOf('use: mysql', ...urls)).toEqual([
      ['a x 1', 'b y 2', 'a z 1'],
      [expect.stringMatching(/^the user a of db is given different passwords\D*$/)],
    ])
  })

  it('prefers the password at the part, and names neither', () => {
    const [accounts, warnings] = warnedOf('use: mysql, password: s3cret', { URL: 'mysql://shop:t0ken@${db}' })
    expect(accounts).toEqual(['shop app s3cret'])
    expect(warnings).toEqual([expect.stringMatching(/^the user shop of db is given different passwords\D*$/)])
  })

  it.each<[Record<string, string>, string]>([
    [{ MYSQL_HOST: '${db.host}', MYSQL_USER: 'root', MYSQL_ROOT_PASSWORD: 'a' }, 'root app a'],
    [{ ...HOST, DB_USER: 'shop', SECRET: '${db.password}' }, 'shop app faultline'],
  ])('finds the password in %j', (env, account) => {
    expect(accountsOf('use: mysql', env)[0]).toBe(account)
  })

  it.each<[Record<string, string>, string, string]>([
    [{ ...HOST, DB_USER: 'shop', DB_PASSWORD_FILE: 'key' }, 'password', 'shop app faultline'],
    [{ ...HOST, DB_USER: 'shop', MYSQL_PASSWORD: 'a' }, 'password', 'shop app faultline'],
    [{ URL: 'mysql://shop:${id}@${db}' }, 'password', 'shop app faultline'],
    [{ ...HOST, DB_USER: '${env.KEY}', DB_PASS: 'a' }, 'user', 'app app a'],
    [{ URL: 'mysql://shop:a@${db}/orders_${id}' }, 'database', 'shop app a'],
  ])('says that it does not understand %j', (env, key, account) => {
    const [accounts, warnings] = warnedOf('use: mysql', env)
    expect([accounts[0], warnings]).toEqual([account, [expect.stringContaining(`can't tell which ${key}`)]])
    expect(parsed(`use: mysql, ${key}: given`, [env]).problems).toEqual([])
  })

  it('does not take the name of a queue for a virtual host', () => {
    expect(accountsOf('use: rabbitmq', { QUEUE_URL: 'amqp://${db}', QUEUE_NAME: 'jobs' })).toEqual(['guest / guest'])
  })

  it('takes no name that a script could mistake for code', () => {
    const env = { DB_HOST: '${db.host}', DB_USER: "a'; rm x", DB_NAME: '`b`' }
    expect(warnedOf('use: mysql', env)).toEqual([['app app faultline'], [expect.any(String), expect.any(String)]])
  })

  it('escapes the account in its URL, and nowhere else', () => {
    expect(filled('${db.url} ${db.password}', 'web0', 'use: rabbitmq, password: "${env.KEY}"', {})).toBe(
      'amqp://guest:p%40ss%2Fword@127.0.0.1:1/%2F p@ss/word',
    )
  })
})

describe.each(['postgresql', 'postgresql-patroni'])('%s', (part) => {
  const use = `use: ${part}`

  it('takes its main account from variables too, and keeps the default', () => {
    const env = { PGHOST: '${db.host}', PGUSER: 'shop', PGDATABASE: 'orders' }
    expect(accountsOf(use, env)).toEqual(['shop orders', 'app app'])
  })

  it('has the accounts of all callers', () => {
    const callers = ['postgres', 'app'].map((DB_NAME) => ({ ...HOST, DB_USER: 'app', DB_NAME }))
    expect(accountsOf(use, ...callers)).toEqual(['app postgres', 'app app'])
    expect(accountsOf(use, { A: 'postgres://a:1@${db}' }, { A: 'postgres://b:2@${db}' })).toEqual(['a app', 'b app'])
  })

  it.each<[Record<string, string>, string]>([
    [
      { ...HOST, DB_USER: 'shop', DB_PASSWORD: 'a', DB_NAME: 'orders' },
      'app app postgresql://app:faultline@127.0.0.1:1/app',
    ],
    [{ URL: 'postgres://shop:a@${db}/orders' }, 'shop orders postgresql://shop:faultline@127.0.0.1:1/orders'],
  ])('lets only URLs change what it offers, with %j', (env, offered) => {
    const text = '${db.user} ${db.database} ${db.url}'
    expect(filled(text, 'web0', use, { TEXT: text }, env)).toBe(offered)
  })
})

it('lets a service have the name of a port of its part', () => {
  const { description } = parseSystem(
    'system: 1\nname: T\nrequests: { home: GET / }\nservices:\n  pg: { use: postgresql }\n  web: { run: "./web ${pg}" }',
  )
  expect(fill('${pg.port}', contextsOf({ description: description!, home: '/', settings: {} })[0]!, 'pg')).toBe('0')
})
