/** The key `checks` of a description, the checks that follow from its requests, and the metric `check`. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { outlineOfSystem, outlineText } from '@shared/plan/sections/services'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'

const REQUESTS = `
  order: { http: POST /orders, json: { ref: "\${uuid}" }, keep: id }
  view: "GET /orders/\${id}"
  ping: POST /ping`

const parsed = (checks: string, requests = REQUESTS) =>
  parseDescription(`system: 1
name: Shop
services:
  web: { run: web, env: { DB: "\${db}", OLD: "\${old}" } }
  db: { run: db }
  old: { at: "127.0.0.1:5432" }
requests:${requests}
checks: { ${checks} }
`)

it('reads every kind of check, and gives each a second after the load unless it says otherwise', () => {
  const { description, problems } = parsed(`
  a: { each: order, then: view, within: 10s },
  b: { each: order, then: { sql: "select state from orders where ref = \${uuid}", in: db, is: paid } },
  c: { finally: { redis: LLEN jobs, in: db, is: "<= 3" } },
  d: { finally: { command: "./audit \${db.url}" } },
  e: { each: order, atMostOnce: { link: web -> db, call: POST /charges } },
  f: { each: order, atMostOnce: { sql: "select 1 from charges where id = \${id}", in: db } },
  g: { finally: { http: POST /audit, has: { overdue: 0 } } }`)
  expect(problems).toEqual([])
  expect(description!.checks).toMatchObject([
    { name: 'a', kind: 'effect', each: 'order', withinMs: 10_000, asks: { request: { name: 'view' } } },
    { name: 'b', kind: 'effect', withinMs: 1_000, asks: { store: 'db', is: { kind: 'text', text: 'paid' } } },
    { name: 'c', kind: 'finally', asks: { language: 'redis', is: { kind: 'number', relation: '<=', value: 3 } } },
    { name: 'd', kind: 'finally', asks: { kind: 'command' } },
    { name: 'e', kind: 'one-call', link: 'web->db', call: 'POST /charges' },
    { name: 'f', kind: 'one-row' },
    { name: 'g', kind: 'finally', asks: { request: { to: 'web', isRead: true } } },
  ])
})

it.each([
  ['{ each: order }', /needs each with then/],
  ['{ each: ordr, then: view }', /"ordr" is not one of/],
  ['{ then: view }', /each is missing/],
  ['{ each: order, then: viev }', /no request named "viev"/],
  ['{ each: order, then: ping }', /ping may change data/],
  ['{ each: ping, then: view }', /ping neither sends nor keeps \$\{id\}/],
  ['{ each: order, then: "GET /orders/${counter}" }', /order neither sends nor keeps \$\{counter\}/],
  ['{ each: order, then: GET /orders }', /asks the same for every order/],
  ['{ each: order, then: { command: ./audit } }', /only once, under finally/],
  ['{ finally: view }', /\$\{id\} belongs to a single request/],
  ['{ each: order, finally: GET / }', /each can't be used together with finally/],
  ['{ finally: { sql: select 1 } }', /in is missing/],
  ['{ finally: { sql: select 1, in: old } }', /old runs elsewhere/],
  ['{ finally: { sql: select 1, in: db, has: id } }', /has can't be used together with sql/],
  ['{ finally: { sql: select 1, in: db, is: "> many" } }', /many/],
  ['{ each: order, atMostOnce: { redis: "GET charges:${id}", in: db } }', /returns a single value/],
  ['{ each: order, then: view, by: db }', /db is not a worker/],
  ['{ each: order, atMostOnce: { link: db->web, call: POST /a } }', /no link db->web/],
  ['{ each: order, atMostOnce: { link: web->db } }', /call is missing/],
  ['{ each: order, atMostOnce: { link: web->db, call: POST charges } }', /POST charges/],
  ['{ each: order, atMostOnce: { link: web->db, call: COMMIT }, within: 5s }', /within has no effect/],
])('says what is wrong with %s', (check, why) => {
  const { description, problems } = parsed(`mine: ${check}`)
  expect(description).toBeNull()
  expect(problems.map(({ message }) => String(message))).toEqual([expect.stringMatching(why)])
})

describe('that an id stays readable', () => {
  const implied = (requests: string, checks = '') =>
    parsed(checks, requests).description!.checks.flatMap((one) => ('isImplied' in one ? one.name : []))

  it('follows from a request that keeps it and one that reads it', () => {
    expect(implied(REQUESTS)).toEqual(['order-stays'])
  })

  it.each(['authors', 'blocks', 'releases'])(
    'follows for %s, whose name only contains that of a short-lived thing',
    (things) => {
      expect(implied(` { add: { http: POST /${things}, keep: id }, view: "GET /${things}/\${id}" }`)).toEqual([
        'add-stays',
      ])
    },
  )

  it('does not follow if the description says the same', () => {
    expect(implied(REQUESTS, 'mine: { each: order, then: view }')).toEqual([])
  })

  it.each([
    ['a session', '{ start: { http: POST /sessions, keep: id }, look: "GET /sessions/${id}" }'],
    ['a lock', '{ take: { http: POST /fileLocks, keep: id }, look: "GET /fileLocks/${id}" }'],
    ['a token', '{ share: { http: POST /shares, keep: token }, open: "GET /shares/${token}" }'],
    ['a value of a read', '{ list: { http: GET /items, keep: id }, view: "GET /items/${id}" }'],
    [
      'a reader that accepts 404',
      '{ add: { http: POST /a, keep: id }, view: { http: "GET /a/${id}", ok: [200, 404] } }',
    ],
    ['a reader that uses it up', '{ add: { http: POST /a, keep: id }, take: { http: "GET /a/${id}", forget: id } }'],
    ['a reader that is never sent', '{ add: { http: POST /a, keep: id }, view: { http: "GET /a/${id}", weight: 0 } }'],
  ])('does not follow for %s', (_, requests) => expect(implied(` ${requests}`)).toEqual([]))
})

describe('the metric check', () => {
  const description = parsed('mailed: { each: order, then: "GET /mails/${id}" }').description!
  const planWith = (expectation: string, outline = '') =>
    `faultline: 1\ntitle: T\ncluster: { system: ./shop.yaml${outline} }\nexpect: [${expectation}]\n`
  const errorsOf = (expectation: string) =>
    parsePlan(planWith(expectation), () => ({ description })).problems.flatMap(({ severity, message, suggestion }) =>
      severity === 'error' ? `${message} → ${suggestion}` : [],
    )

  it('takes a word without quotes', () => expect(errorsOf('{ metric: check, check: mailed, is: ok }')).toEqual([]))

  it('suggests the name of a check', () => {
    expect(errorsOf('{ metric: check, check: maild, is: ok }')).toEqual([
      'there is no check named "maild" (mailed, order-stays) → mailed',
    ])
  })

  it('is known to the plan of a stored run, without the description', () => {
    const outline = `, outline: ${outlineText(outlineOfSystem(description))}`
    const { plan } = parsePlan(planWith('{ metric: check, check: mailed, is: ok }', outline), noDescriptions)
    expect(plan!.workload.checks).toEqual([
      { name: 'mailed', kind: 'effect', each: 'order', withinMs: 1_000 },
      { name: 'order-stays', kind: 'effect', each: 'order', withinMs: 10_000, isImplied: true },
    ])
  })
})
