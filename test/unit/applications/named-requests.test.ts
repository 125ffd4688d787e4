/** The reader of `requests` and `lists`: defaults, and a message with a suggestion for each mistake. */
import { describe, expect, it } from 'vitest'
import { outlineOf, parsePlan } from '@shared/plan/parse'
import { outlineOfSystem, outlineText } from '@shared/plan/sections/services'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'
import { read } from '../load/named-setup'

it('a request goes to the service that nobody calls, and is a read by its method', () => {
  const services = [
    { name: 'db', calls: [] },
    { name: 'web', calls: ['db'] },
    { name: 'mail', calls: [] },
  ]
  const { value } = read('requests: { a: /, b: { http: post /b, to: mail, ok: "200-204, 3xx" } }', services)
  expect(value!.requests).toMatchObject([
    { name: 'a', to: 'web', isRead: true, http: { method: 'GET', path: '/' }, ok: [[200, 299]] },
    {
      name: 'b',
      to: 'mail',
      isRead: false,
      http: { method: 'POST' },
      ok: [
        [200, 204],
        [300, 399],
      ],
    },
  ])
})

it('a request needs `to` if several services could be meant, and has none in a cluster', () => {
  const two = ['a', 'b'].map((name) => ({ name, calls: [] }))
  expect(String(read('requests: { x: / }', two).problems[0]!.message)).toContain('could go to a or b')
  expect(read('requests: { x: / }', []).value!.requests[0]!.to).toBeNull()
})

it.each([
  ['a: "GET /${id}"', '${id} has no value', null],
  ['a: "GET /${TOKEN}"', '${TOKEN} has no value', '${env.TOKEN}'],
  ['a: "GET /${user}"', '${user} has no value', '${user.email}'],
  ['a: "GET /${user.emial}"', '${user.emial} has no value', '${user.email}'],
  ['a: GET https://shop.test/a?b', 'only the path', 'GET /a?b'],
  ['a: GET orders', 'is not a method and a path', 'GET /orders'],
  ['a: { json: {} }', 'http', 'http: GET /health'],
  ['a: { http: /, to: wbe }', 'wbe', 'web'],
  ['a: { http: /, ok: "^200" }', 'is not a status', '200'],
  ['a: { http: /, body: { a: 1 } }', 'body is a text', 'json'],
  [`a: { http: /, json: '{"a": 1}' }`, 'one JSON string', 'body'],
  ['a: { http: /, json: {}, form: {} }', "can't be used together", null],
  ['a: { http: /, headers: { "X A": b } }', 'not a valid name of a header', null],
  ['a: { http: /, headers: { X: "a\\r\\nY: b" } }', 'line end', null],
  ['a: { http: /, has: "a[" }', 'not the path of a JSON field', 'items[0].id'],
  ['a: { http: /, keep: { qty: id } }', 'already has a meaning', null],
  ['a: { http: /, keep: order.id }', 'another name', '{ value: order.id }'],
  ['a: { http: /, setup: true }', 'would never be sent', null],
  ['a: { http: "/${x}", keep: x }', 'can never be sent', null],
  ['a: { http: /, forget: x }', "can't forget", null],
  ['a: { http: /, keep: { x: { link: /orders } } }', 'needs a *', '{ link: /orders/* }'],
  ['a: { http: /, keep: { x: { cookies: sid } } }', 'keeps all of them', '{ cookies: all }'],
  ['a: { http: /, keep: { x: { input: a, meta: a } } }', 'name one place', null],
  ['a: { http: /, redirect: "/a/${uuid}" }', 'Write * for a segment', null],
  ['a: { http: /, after: a }', 'it comes after a', null],
  ['a: { http: /, keep: x, setup: true, weight: 2 }', "can't be used together", null],
  ['a b: /', 'not a valid name', null],
])('%s is a mistake', (request, problem, suggestion) => {
  const { value, problems } = read(`lists: { user: [{ email: a }] }\nrequests:\n  ${request}`)
  expect(value).toBeNull()
  expect(problems.map((one) => [one.line, String(one.message)])).toEqual([[4, expect.stringContaining(problem)]])
  if (suggestion !== null) expect(problems[0]!.suggestion).toBe(suggestion)
})

it.each([
  ['a: { http: /, weight: 0 }', 'no request would be sent'],
  ['a: { http: /, weight: 0, keep: x }, b: "/${x}"', 'can never be sent'],
  ['first: /, b: { http: /, after: frist }', 'there is no request "frist"'],
])('the requests %s are a mistake', (requests, problem) => {
  expect(read(`requests: { ${requests} }`).problems.map((one) => String(one.message))).toEqual([
    expect.stringContaining(problem),
  ])
})

it('weights make the mix of a plan that has none, also when only its outline is left', () => {
  const { description } = parseDescription(`system: 1
name: Shop
services: { web: { run: node web.mjs } }
requests: { view: { http: /, weight: 3 }, order: POST /, wipe: { http: DELETE /, weight: 0 } }`)
  const start = 'faultline: 1\ntitle: t\ncluster:\n  system: ./shop.yaml\n'
  const mixOf = (text: string) => parsePlan(text, () => ({ description })).plan!.loads[0]!.mix
  const mix = { view: 150, order: 50, wipe: 0 }
  expect(mixOf(start)).toEqual(mix)
  expect(mixOf(`${start}load: { mix: { wipe: 1 } }`)).toEqual({ view: 0, order: 0, wipe: 1 })
  const stored = `${start}  outline: ${outlineText(outlineOfSystem(description))}`
  expect(outlineOf(stored, noDescriptions).plan.loads[0].mix).toEqual(mix)
})

describe('a plan for named requests', () => {
  const { description } = parseDescription(`system: 1
name: Shop
services: { web: { run: node web.mjs } }
requests: { login: { http: POST /login, keep: token, setup: true }, view: "GET /\${token}", order: POST / }`)
  const planOf = (text: string) =>
    parsePlan(`faultline: 1\ntitle: t\ncluster: { system: ./shop.yaml }\n${text}`, () => ({
      description: description!,
    }))

  it('sends a request for setup by itself only if the mix names it', () => {
    expect(planOf('').plan!.loads[0]!.mix).toEqual({ login: 0, view: 50, order: 50 })
    expect(planOf('load: { mix: { login: 1 } }').plan!.loads[0]!.mix).toEqual({ login: 1, view: 0, order: 0 })
  })

  it.each([
    ['load: { client: { fallback: local } }', ['load.client.fallback']],
    ['timeline: [{ id: a, at: 1s, for: 2s, fault: hot-key, share: 80% }]', ['timeline[0].fault']],
    ['timeline: [{ id: a, at: 1s, for: 2s, fault: large-values, size: 32KB }]', ['timeline[0].fault']],
    ['timeline: [{ id: a, at: 1s, for: 2s, fault: spike, rate: 2x }]', []],
    ['load: { client: { retry: {}, breaker: {}, hedge: { after: 50ms }, pool: 4 } }', []],
  ])('with %s has errors at %j', (text, paths) => {
    const errors = planOf(text).problems.filter(({ severity }) => severity === 'error')
    expect(errors.map(({ path }) => path)).toEqual(paths)
  })
})

it.each([
  ['node web.mjs --key ${env.KEY}', [expect.stringContaining('list of processes')]],
  ['KEY=${env.KEY} node web.mjs', []],
])('a secret in the arguments of a command gets a warning: %s', (command, warnings) => {
  const { problems } = parseDescription(
    `system: 1\nname: a\nservices: { web: { run: "${command}" } }\nrequests: { a: / }`,
  )
  expect(problems.map((problem) => String(problem.message))).toEqual(warnings)
})
