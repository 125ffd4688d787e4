/** A part gets the accounts that its callers bring along. */
import { describe, expect, it } from 'vitest'
import { fill } from '@shared/system/texts/placeholders'
import { scenesOf } from '@shared/system/texts/scenes'
import { Secrets } from '@shared/system/texts/secrets'
import { parseSystem } from '../../../src-main/engine/plans'

const parsed = (db: string, callers: Record<string, string>[]) =>
  parseSystem(
    `system: 1\nname: T\nrequests: { home: { to: web0, http: GET / } }\nservices:\n  db: { ${db} }\n` +
      callers.map((env, index) => `  web${index}: { run: ./web, env: ${JSON.stringify(env)} }\n`).join(''),
  )

/** Fills in a text for the part, or for the first caller. */
function filled(text: string, node: 'db' | 'web0', db: string, ...callers: Record<string, string>[]): string {
  const { description, problems } = parsed(db, callers)
  expect(problems).toEqual([])
  const scenes = scenesOf({ description: description!, home: '/', settings: {} }, [], {
    placeOf: (id) => ({ id, dir: '/', ports: {} }),
    portOf: () => 1,
    secrets: new Secrets({ KEY: 'p@ss/word' }),
  })
  return fill(text, scenes[node === 'db' ? 0 : 1]!, node)
}

const accountsOf = (db: string, ...callers: Record<string, string>[]): string[] => [
  ...new Set(filled('${accounts}', 'db', db, ...callers).split('\n')),
]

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
    expect(accountsOf('use: mysql', env)).toEqual(['shop orders s3!'])
  })

  it.each<[string, string, string[]]>([
    ['use: mysql', '${db.url}', ['app app faultline']],
    ['use: mysql', 'mysql://root@${db}/orders', ['root orders ']],
    ['use: mysql, password: given', 'mysql://root@${db}/orders', ['root orders given']],
    ['use: mysql', 'mysql://shop:${db.password}@${db}', ['shop app faultline']],
    ['use: mysql', 'mysql://shop:${env.KEY}@${db}', ['shop app p@ss/word']],
    ['use: mysql, user: shop, password: a', 'mysql://root:b@${db}', ['shop app a', 'root app b']],
    ['use: mysql', 'mysql://shop:%24%7Bid%7D@${db}', ['shop app %24%7Bid%7D']],
    ['use: mongodb', 'mongodb://root:example@${db}/?authSource=admin', ['root app example']],
    ['use: rabbitmq', 'amqp://guest:guest@${db}/%2F', ['guest / guest']],
    ['use: rabbitmq', 'amqp://${db}//', ['guest / guest']],
    ['use: rabbitmq', 'amqp://shop:a@${db}/eu.orders', ['shop eu.orders a']],
  ])('with { %s } and %s, has %j', (db, url, accounts) => {
    expect(accountsOf(db, { URL: url })).toEqual(accounts)
  })

  it('has an account for each caller, and one password for each user', () => {
    const urls = ['a:1@${db}/x', 'b:2@${db}/y', 'a:3@${db}/z'].map((rest) => ({ URL: `mysql://${rest}` }))
    expect(accountsOf('use: mysql', ...urls)).toEqual(['a x 1', 'b y 2', 'a z 1'])
  })

  it('does not take the name of a queue for a virtual host', () => {
    expect(accountsOf('use: rabbitmq', { QUEUE_URL: 'amqp://${db}', QUEUE_NAME: 'jobs' })).toEqual(['guest / guest'])
  })

  it('takes no name that a script could mistake for code', () => {
    const env = { DB_HOST: '${db.host}', DB_USER: "a'; rm x", DB_NAME: '`b`' }
    expect(accountsOf('use: mysql', env)).toEqual(['app app faultline'])
  })

  it('escapes the account in its URL, and nowhere else', () => {
    expect(filled('${db.url} ${db.password}', 'web0', 'use: rabbitmq, password: "${env.KEY}"', {})).toBe(
      'amqp://guest:p%40ss%2Fword@127.0.0.1:1/%2F p@ss/word',
    )
  })
})

describe('a server with one account', () => {
  it('takes it from variables too', () => {
    const env = { PGHOST: '${db.host}', PGUSER: 'shop', PGDATABASE: 'orders' }
    expect(filled('${user} ${database}', 'db', 'use: postgresql', env)).toBe('shop orders')
  })

  it('refuses URLs that differ in their user', () => {
    const { problems } = parsed('use: postgresql', [{ A: 'postgres://a@${db}' }, { A: 'postgres://b@${db}' }])
    expect(problems.map(({ message }) => String(message))).toEqual([expect.stringContaining('differ in their user')])
  })
})
