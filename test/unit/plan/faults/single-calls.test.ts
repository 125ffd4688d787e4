/** Faults on single calls in plans: their calls, their routes and statements, and where they are refused. */
import { describe, expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { routeMatcher } from '@shared/protocols/route'
import { statementMatcher } from '@shared/protocols/statement'
import { parsePlan } from '@shared/plan/parse'
import { callName } from '@shared/protocols/call-name'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { planOfShop } from './shop'

const entry = (rest: string): string => `{ id: e, at: 1s, for: 2s, fault: http-error, ${rest} }`
const scheduled = (rest: string) => expand(planOfShop(entry(rest)).plan!, 7).schedule[0]!
const errors = ({ problems }: ReturnType<typeof parsePlan>): string[] =>
  problems.flatMap(({ severity, message, suggestion }) => (severity === 'error' ? [`${message} | ${suggestion}`] : []))

describe('the dry run of http-error', () => {
  it('sets the error on the link to each replica, and clears it in reverse order', () => {
    const { calls, undo } = scheduled('target: web->payments, status: 429, share: 25%, route: /charges, retryAfter: 2s')
    const values = { status: 429, share: 0.25, route: '/charges', first: null, nth: null, retryAfter: 2_000 }
    const hook = { fault: 'http-error', values, seed: 7 }
    expect(calls).toEqual(
      ['web-payments1', 'web-payments2'].map((path) => ({ method: 'TAP', path, body: { id: 'e', hook } })),
    )
    expect(undo).toEqual(
      ['web-payments2', 'web-payments1'].map((path) => ({ method: 'TAP', path, body: { id: 'e', hook: null } })),
    )
  })

  it.each([
    ['payments', ['web-payments1', 'web-payments2']],
    ['payments2', ['web-payments2']],
    ['web<->payments1', ['web-payments1']],
    ['"web->*"', ['web-payments1', 'web-payments2']],
  ])('answers only the HTTP calls to %s', (target, proxies) => {
    expect(scheduled(`target: ${target}`).calls.map(({ path }) => path)).toEqual(proxies)
  })
})

describe('http-error is refused', () => {
  it.each(['web->db', 'db', 'payments->web', 'web'])('on %s, with the links that would do', (target) => {
    expect(errors(planOfShop(entry(`target: ${target}`)))).toEqual([
      expect.stringMatching(/http-error acts on HTTP and gRPC calls.*web->payments and payments->bank/),
    ])
  })

  it('on a cluster', () => {
    const text = `faultline: 1\ntitle: T\ntimeline:\n  - ${entry('target: n1->n2')}\n`
    expect(errors(parsePlan(text, noDescriptions))).toEqual([expect.stringContaining('HTTP')])
  })

  it.each([
    ['status: 200', /400$/],
    ['retryAfter: 1500ms', /whole seconds \| 2s$/],
    ['route: charges', /\| \/charges$/],
    ['route: "post http://payments/charges?id=1"', /\| POST \/charges$/],
  ])('with %s', (value, problem) => {
    expect(errors(planOfShop(entry(`target: payments, ${value}`)))).toEqual([expect.stringMatching(problem)])
  })
})

it.each([
  ['/charges', ['GET /charges', 'POST /charges/'], ['GET /charges/1', 'GET /v1/charges', 'GET /chargesx']],
  ['POST /charges', ['POST /charges'], ['GET /charges']],
  ['/orders/*', ['GET /orders/1', 'GET /orders/1/items'], ['GET /orders', 'GET /stock/1']],
  ['/orders/:id/items', ['GET /orders/7/items'], ['GET /orders/7/8/items']],
  ['/orders/{id}', ['GET /orders/7'], ['GET /orders/']],
  ['/a.json', ['GET /a.json'], ['GET /aXjson']],
  ['/订单', ['GET /%E8%AE%A2%E5%8D%95'], []],
  ['/', ['GET /'], ['GET /a']],
])('the route %s matches %j, but not %j', (route, matched, others) => {
  expect([...matched, ...others].filter(routeMatcher(route))).toEqual(matched)
})

describe('the other faults on single calls', () => {
  const planWith = (rest: string) => planOfShop(`{ id: e, at: 1s, for: 2s, fault: ${rest} }`)

  it.each([
    ['lost-answer', ['web-payments1', 'web-payments2', 'web-db']],
    ['lost-answer, as: 504', ['web-payments1', 'web-payments2']],
    ['lost-call, route: /charges', ['web-payments1', 'web-payments2']],
    ['cut-answer, statement: COMMIT', ['web-db']],
    ['database-error', ['web-db']],
  ])('%s is set only on the links whose calls it can hit', (fault, proxies) => {
    const { calls, undo } = expand(planWith(`${fault}, target: "web->*"`).plan!, 7).schedule[0]!
    for (const all of [calls, undo]) expect(all.map(({ path }) => path).toSorted()).toEqual(proxies.toSorted())
  })

  it.each([
    [
      'lost-answer, as: 504, target: db',
      /^lost-answer with "as: 504" acts on HTTP and gRPC calls, and db .* web->payments/,
    ],
    ['lost-call, route: /a, target: web->db', /^lost-call with "route: \/a" acts on HTTP and gRPC calls/],
    [
      'lost-call, statement: COMMIT, target: bank',
      /"statement: COMMIT" acts on PostgreSQL, MySQL, Redis, MongoDB and AMQP calls/,
    ],
    ['broker-error, target: payments', /^broker-error acts on AMQP calls/],
    ['redelivery, target: payments', /^redelivery acts on AMQP calls/],
    ['database-error, error: read-only, target: payments', /^database-error acts on Postgre.* \| web->db$/],
    ['lost-answer, as: 504, statement: COMMIT, target: db', /cannot answer a statement \| reset$/],
    ['lost-call, as: 504, target: payments', /silence.*reset/],
    ['lost-call, first: 2, nth: 3, target: db', /"nth" cannot be combined with "first"/],
    ['http-error, share: 10%, first: 2, target: payments', /"first" cannot be combined with "share"/],
    ['lost-call, route: /a, statement: COMMIT, target: db', /"statement" cannot be combined with "route"/],
    ['database-error, error: too-many-connections, statement: COMMIT, target: db', /refuses new connections/],
    ['lost-call, statement: ";", target: db', /not a valid statement/],
    ['lost-call, nth: 0, target: db', /\| 1$/],
  ])('refuses %s', (fault, problem) => {
    expect(errors(planWith(fault))).toEqual([expect.stringMatching(problem)])
  })
})

it.each([
  ['commit;', ['COMMIT'], ['COMMITTED', 'BEGIN', 'SELECT commit FROM log']],
  [
    'insert  into orders',
    ['INSERT INTO orders (id) VALUES (?)', 'INSERT INTO "orders"(id)'],
    ['INSERT INTO orders_log (id)'],
  ],
  ['INSERT INTO orders*', ['INSERT INTO orders (id)', 'INSERT INTO orders_log (id)'], ['INSERT INTO tickets (id)']],
  [
    'select * from jobs',
    ['SELECT * FROM jobs', 'SELECT a, b FROM jobs_old, c FROM `jobs` WHERE a = ?'],
    ['SELECT a FROM jobs_old'],
  ],
  ['*FOR UPDATE', ['SELECT id FROM jobs FOR UPDATE SKIP LOCKED'], ['UPDATE jobs SET a = ?']],
  ['update t set a=$1', ['UPDATE t SET a = ? WHERE id = ?'], ['UPDATE t SET ab = ?']],
  ['set order:*', ['SET order:*'], ['SET cart:*', 'SETEX order:*']],
])('the statement %s matches %j, but not %j', (statement, matching, others) => {
  expect([...matching, ...others].filter(statementMatcher(statement))).toEqual(matching)
})

it.each([
  ['GET /orders/17/items', 'GET /orders/{id}/items'],
  ['PUT /api/v1/repos/user7/3f2b8c1e-9d4a-4b6f-8a2e-1c5d7e9f0a3b/', 'PUT /api/v1/repos/{id}/{id}/'],
  ['GET /users/ada%40example.org', 'GET /users/{id}'],
  ['GET /files/deadbeefcafe', 'GET /files/{id}'],
  ['POST /oauth2/v2beta1/paymentAuthorizations', 'POST /oauth2/v2beta1/paymentAuthorizations'],
  ['SELECT a1 / b2 FROM t3', 'SELECT a1 / b2 FROM t3'],
])('the call %s is named %s', (request, name) => {
  expect([callName(request), callName(name)]).toEqual([name, name])
})
