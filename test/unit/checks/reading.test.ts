/** From real requests to the verdict: what the engine remembers, what it reads from a server afterwards, and the judge. */
import { describe, expect, it } from 'vitest'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { SettledRequest } from '@shared/run/records/operation'
import type { Query } from '@shared/descriptions/checks/check'
import type { NamedClient } from '@shared/descriptions/named/request'
import { parseDescription } from '@shared/descriptions/parse'
import { tryChecks } from '../../../src-main/applications/trial/checks'
import { Questions } from '../../../src-main/checks/questions'
import { takeCheckReadings } from '../../../src-main/checks/readings'
import { Subjects } from '../../../src-main/checks/subjects'
import { CheckWatch } from '../../../src-main/checks/watch'
import { ANSWER_ROWS_MAX, type Column, type Data } from '../../../src-main/cluster/data'
import { parseReadings, readingLines } from '../../../src-main/export/elsewhere/readings'
import { prepareNamed } from '../../../src-main/load/named/prepare'
import type { NamedReader } from '../../../src-main/load/named/reader'
import { NamedSender } from '../../../src-main/load/named/sender'
import { until } from '../../until'
import { type Reply, serviceOf } from '../load/named-setup'
import { judged } from './judged'

/** Returns the steps of a run against a server of the test. */
async function runOf(text: string, reply: Reply) {
  const { description, problems } = parseDescription(`system: 1\nname: T\nservices: { web: { run: web } }\n${text}`)
  if (!description) throw new Error(problems.map(({ message }) => message).join('\n'))
  const { checks, client } = description
  const surroundings = { home: '.', valueOf: () => '', services: {}, program: null, checks }
  const workload = { ...prepareNamed(client as NamedClient, surroundings), run: 'r1' }
  const service = await serviceOf(reply)
  const nodes = [{ id: 'web', port: service.port }]
  const [sender, subjects] = [new NamedSender(workload, nodes), new Subjects(workload)]
  const operations: SettledRequest[] = []
  sender.onSettled = (operation) => {
    subjects.add(operation)
    operations.push(operation)
  }
  return {
    service,
    nodes,
    subjects,
    judge(readings: CheckReading[]) {
      const result = judged(checks[0]!, { readings, requests: operations.map(({ op, outcome }) => ({ op, outcome })) })
      return { ...result, summary: String(result.summary) }
    },
    async send(...names: string[]) {
      for (const name of names) await sender.send(name, 20_000)
    },
    watch() {
      const now = () => operations.at(-1)!.settled_ns + (performance.now() - beganMs) * 1e6
      const beganMs = performance.now()
      return new CheckWatch(subjects, { nodes, now, onBroken: () => undefined })
    },
    async tried() {
      const steps: unknown[] = []
      const trial = { report: (step) => steps.push(step), isAborted: () => false, lab: { hide: () => undefined } }
      await tryChecks(trial as Parameters<typeof tryChecks>[0], workload.checks!, subjects, { nodes })
      return steps
    },
    async check(isHalted = () => false) {
      const now = () => performance.now() * 1e6
      const readings = await takeCheckReadings(subjects, { nodes, now, isHalted, onBroken: () => undefined })
      const requests = operations.map(({ op, outcome }) => ({ op, outcome }))
      return { readings, ...judged(checks[0]!, { readings, requests }) }
    },
  }
}

const ORDERS = `requests:
  order: { http: POST /orders, keep: id }
  view: "GET /orders/\${id}"
  remove: "DELETE /orders/\${id}"
checks:
  stays: { each: order, then: view, within: 100ms }`

/** @param answers replace the usual one for a path */
function orders(answers: Record<string, number> = {}) {
  const stored = new Set<string>()
  let count = 0
  const reply: Reply = ({ method, url }) => {
    if (method === 'POST') return stored.add(`/orders/${++count}`) && [201, { id: count }]
    if (method === 'DELETE') return stored.delete(url) ? [204] : [404]
    return [answers[url] ?? (stored.has(url) ? 200 : 404)]
  }
  return { stored, reply }
}

it('names the acknowledged request whose effect is gone, and no other', async () => {
  const { stored, reply } = orders()
  const run = await runOf(ORDERS, reply)
  await run.send('order', 'order', 'order')
  expect(await run.check()).toMatchObject({ verdict: 'ok', of: 3 })
  stored.delete('/orders/2')
  const { readings, ...result } = await run.check()
  expect(result).toMatchObject({ verdict: 'violated', violations: 1, examples: [{ request: 'id=2' }] })
  expect(readings.find(({ found }) => found === 'fails')!.waitedMs).toBeGreaterThanOrEqual(100)
})

it('during the load, finds an effect that was late although it is there in the end', async () => {
  const { stored, reply } = orders()
  let reads = 0
  const run = await runOf(ORDERS, (...request) => {
    if (request[0].method === 'GET') reads++
    return reply(...request)
  })
  await run.send('order', 'order')
  stored.delete('/orders/1')
  const watch = run.watch()
  await until('both were read', () => reads === 2)
  stored.add('/orders/1')
  await run.send('order')
  const readings = await watch.finish()
  expect(Object.fromEntries(readings.map(({ request, found }) => [request!.label, found]))).toEqual({
    'id=1': 'fails',
    'id=2': 'holds',
    'id=3': 'holds',
  })
})

describe('at the end of a drill', () => {
  /** Returns when three orders were found, and forgotten as after a minute. */
  async function watched() {
    const answers: Record<string, number> = {}
    const { stored, reply } = orders(answers)
    let reads = 0
    const run = await runOf(ORDERS, (...request) => {
      if (request[0].method === 'GET') reads++
      return reply(...request)
    })
    await run.send('order', 'order', 'order')
    const watch = run.watch()
    await until('all were read', () => reads === 3)
    await run.send('view') // the answers have arrived by then
    run.subjects.forget(Infinity)
    return { run, watch, stored, answers }
  }

  it('finds an effect that was there and is lost, and none that a user has deleted', async () => {
    const { run, watch, stored } = await watched()
    await run.send('remove')
    const [lost] = stored
    stored.delete(lost!)
    await watch.readAgain()
    expect(run.judge(await watch.finish())).toMatchObject({
      ...{ verdict: 'violated', violations: 1, excused: 1, examples: [{ request: `id=${lost!.at(-1)}` }] },
      summary: expect.stringContaining('had its effect at first, but no longer at the end'),
    })
  })

  it('takes neither an answer that a fault fakes nor a loss by the clean-up for a loss', async () => {
    const { run, watch, stored, answers } = await watched()
    answers['/orders/1'] = 404
    await watch.readAgain()
    delete answers['/orders/1']
    stored.delete('/orders/2')
    const { verdict, summary } = run.judge(await watch.finish())
    expect([verdict, summary]).toEqual(['ok', 'No effect was missing for 3 acknowledged order requests.'])
  })

  it('says what could not be read again', async () => {
    const { run, watch, answers } = await watched()
    answers['/orders/1'] = 503
    await watch.readAgain()
    expect(run.judge(await watch.finish()).summary).toContain('1 effect was not read again at the end')
  })
})

it('waits for an effect that comes late, and asks with the values that the request has sent', async () => {
  const asked: string[] = []
  const run = await runOf(
    `requests: { submit: "POST /jobs/\${run}-\${uuid}" }
checks: { done: { each: submit, then: { http: "GET /jobs/\${run}-\${uuid}", has: { done: true } }, within: 1m } }`,
    ({ url }) => [200, { done: asked.push(url) > 3 }],
  )
  await run.send('submit')
  const { verdict, summary } = await run.check()
  expect([verdict, String(summary)]).toEqual(['ok', expect.stringContaining('after the load')])
  expect([asked.length, new Set(asked).size]).toEqual([4, 1])
})

it.each([
  ['count', 2, true, 'a count that should be 1 was higher (200, but count is 2)'],
  ['count', 0, undefined, 'still lacked its effect'],
  ['status', 2, undefined, 'still lacked its effect'],
])('tells work done twice from lost work, if %s is %i instead of 1', async (field, value, doubled, words) => {
  const run = await runOf(
    `requests: { ship: "POST /parcels/\${uuid}" }
checks: { once: { each: ship, then: { http: "GET /pickups/\${uuid}", has: { ${field}: 1 } }, within: 100ms } }`,
    () => [200, { [field]: value }],
  )
  await run.send('ship')
  const result = await run.check()
  expect([result.verdict, result.doubled]).toEqual(['violated', doubled])
  expect(String(result.summary)).toContain(words)
})

it('asks the next replica for a thing that one of them lacks', async () => {
  const [{ reply }, empty] = [orders(), await serviceOf(() => [404])]
  const run = await runOf(ORDERS.replace('100ms', '1s'), reply)
  await run.send('order', 'order', 'order', 'order')
  run.nodes.push({ id: 'lagging', port: empty.port })
  expect(await run.check()).toMatchObject({ verdict: 'ok' })
  expect(empty.calls).toHaveLength(2)
})

it('is unknown if the run is stopped before `within` has passed', async () => {
  const { stored, reply } = orders()
  const run = await runOf(ORDERS.replace('100ms', '1m'), reply)
  await run.send('order')
  stored.clear()
  const { readings, verdict } = await run.check(() => run.service.calls.length > 1)
  expect([readings[0]!.found, verdict]).toEqual(['fails', 'unknown'])
})

it('is unknown, not violated, if a reading gets an error of the server', async () => {
  const run = await runOf(ORDERS, orders({ '/orders/1': 500 }).reply)
  await run.send('order', 'order')
  const { verdict, unread, summary } = await run.check()
  expect([verdict, unread, String(summary)]).toEqual(['unknown', 1, expect.stringContaining('500')])
})

it('leaves out what another request has deleted', async () => {
  const run = await runOf(ORDERS, orders().reply)
  await run.send('order', 'order', 'order', 'remove')
  expect(await run.check()).toMatchObject({ verdict: 'ok', of: 3, excused: 1 })
})

it('leaves out what another request may have deleted, if nobody has written the check', async () => {
  let isCanceled = false
  const run = await runOf(
    `requests: { order: { http: POST /orders, keep: id }, view: "GET /orders/\${id}", cancel: "POST /orders/\${id}/cancel" }`,
    ({ method, url }) => {
      isCanceled ||= url.endsWith('cancel')
      return method === 'GET' && isCanceled ? [404] : [200, { id: 1 }]
    },
  )
  await run.send('order', 'cancel')
  expect(await run.check()).toMatchObject({ name: 'order-stays', verdict: 'unknown', violations: 0, excused: 1 })
})

it.each([
  ['another value of the same thing', 'POST /archive/${slug}'],
  ['the thing that it belongs to', 'POST /posts/${post}/archive'],
])('leaves out a thing after a request has changed %s, if nobody has written the check', async (_, archive) => {
  const run = await runOf(
    `requests:
  post: { http: POST /posts, keep: post }
  comment: { http: "POST /posts/\${post}/comments", keep: [id, slug] }
  view: "GET /comments/\${id}"
  archive: "${archive}"`,
    ({ method }) => (method === 'GET' ? [404] : [200, { post: 1, id: 2, slug: 'a' }]),
  )
  await run.send('post', 'comment', 'archive')
  expect(await run.check()).toMatchObject({ name: 'comment-stays', excused: 1 })
})

it.each([
  ['warns of a written check', ORDERS, [{ warning: true }]],
  ['leaves out a check that nobody has written', ORDERS.replace(/checks:[^]*/, ''), []],
])('a trial %s if it has nothing to read', async (_, text, steps) => {
  const run = await runOf(text, orders().reply)
  await run.send('order', 'remove')
  expect(await run.tried()).toMatchObject(steps)
})

it('stops at a 429 if nobody has written the check, which is unknown then', async () => {
  const run = await runOf(ORDERS.replace(/checks:[^]*/, ''), orders({ '/orders/1': 429 }).reply)
  await run.send('order')
  expect(await run.check()).toMatchObject({ name: 'order-stays', verdict: 'unknown' })
  expect(run.service.calls).toHaveLength(2)
})

it('reads on more slowly after a 429', async () => {
  const { reply } = orders()
  let refusals = 3
  const run = await runOf(ORDERS, (call) => (call.method === 'GET' && refusals-- > 0 ? [429] : reply(call)))
  await run.send('order')
  expect(await run.check()).toMatchObject({ verdict: 'ok' })
})

const answering = (type: Column['type'], isStored: boolean, ...values: (string | null)[]): Questions => {
  const answer = { kind: 'rows', columns: [{ type, isStored }], rows: values.map((value) => [value]) }
  return new Questions({} as NamedReader, { query: async () => answer } as unknown as Data)
}
const queryOf = (language: Query['language'], text: string, is?: string): Query => ({
  kind: 'query',
  language,
  store: 'db',
  text,
  is: is ? { kind: 'text', text: is } : null,
})

it.each<['stored' | 'computed', Column['type'], string | null, string, string?]>([
  ['computed', 'boolean', 'false', 'fails'],
  ['computed', 'boolean', '1', 'holds'],
  ['computed', 'boolean', null, 'fails'],
  ['stored', 'boolean', '0', 'fails'],
  ['stored', 'tiny', '0', 'unreadable'],
  ['stored', 'integer', '0', 'holds'],
  ['stored', 'other', null, 'unreadable'],
  ['computed', 'other', 'false', 'unreadable'],
  ['computed', 'count', '0', 'fails'],
  ['stored', 'count', '0', 'unreadable'],
  ['computed', 'integer', '0', 'fails'],
  ['computed', 'integer', '-1', 'unreadable'],
  ['computed', 'number', null, 'fails'],
  ['computed', 'number', '0.00', 'unreadable'],
  ['computed', 'number', '-1', 'holds'],
  ['computed', 'number', '0.00', 'holds', '0'],
  ['stored', 'number', '9.50', 'holds', '9.5'],
  ['stored', 'number', '100', 'fails', '1'],
])('reads a %s %s of SQL, %s, as an answer that %s', async (origin, type, value, found, is) => {
  const finding = await answering(type, origin === 'stored', value).ask(queryOf('sql', 'select x', is), new Map(), 0)
  expect(finding).toMatchObject({ found })
})

it('takes only a count above 1 for work that was done twice', async () => {
  const ask = (type: Column['type']) => answering(type, false, '2').ask(queryOf('sql', 'select x', '1'), new Map(), 0)
  expect(await ask('count')).toMatchObject({ found: 'fails', isDoubled: true })
  expect(await ask('number')).not.toHaveProperty('isDoubled')
})

it('takes neither one row nor two from a count in a view', async () => {
  const finding = await answering('count', true, '2').count(queryOf('sql', 'select x'), new Map())
  expect(finding).toMatchObject({ found: 'unreadable' })
})

it('does not call a condition true for all rows if only the first ones were kept', async () => {
  const questions = answering('boolean', false, ...Array<string>(ANSWER_ROWS_MAX).fill('true'))
  expect(await questions.ask(queryOf('sql', 'select x'), new Map(), 0)).toMatchObject({ found: 'unreadable' })
})

it.each<[string, Column['type'], string, string]>([
  ['TYPE order:1', 'other', 'none', 'fails'],
  ['TTL order:1', 'integer', '-2', 'fails'],
  ['TTL order:1', 'integer', '-1', 'holds'],
  ['STRLEN order:1', 'integer', '0', 'fails'],
  ['BF.EXISTS orders 1', 'integer', '0', 'fails'],
  ['GET order:1', 'other', '0', 'holds'],
])('reads the reply to %s, the %s %s, as one that %s', async (text, type, value, found) => {
  expect(await answering(type, true, value).ask(queryOf('redis', text), new Map(), 0)).toMatchObject({ found })
})

it('does not ask about a request whose outcome is unknown', async () => {
  let count = 0
  const run = await runOf(
    `requests: { submit: "POST /jobs/\${counter}" }\nchecks: { done: { each: submit, then: "GET /jobs/\${counter}" } }`,
    ({ method, url }) => (method === 'POST' ? [++count === 1 ? 504 : 200] : [url === '/jobs/1' ? 404 : 200]),
  )
  await run.send('submit', 'submit')
  expect(await run.check()).toMatchObject({ verdict: 'ok', of: 1 })
})

it('holds only the last PUT of a key to its content', async () => {
  let stored = ''
  const run = await runOf(
    `requests: { set: { http: "PUT /keys/\${key}", body: "\${uuid}" } }
checks: { kept: { each: set, then: { http: "GET /keys/\${key}", contains: "\${uuid}" }, within: 0s } }`,
    ({ method, body }) => [200, method === 'PUT' ? (stored = body) : stored],
  )
  await run.send('set', 'set', 'set')
  expect(await run.check()).toMatchObject({ verdict: 'ok', excused: 2 })
  stored = 'an older one'
  expect(await run.check()).toMatchObject({ verdict: 'violated', violations: 1 })
})

const WITH_LOGIN = `lists: { user: [ann, bob] }
requests:
  login: { http: POST /login, json: { name: "\${user}" }, keep: token, setup: true }
  order: { http: POST /orders, headers: { Authorization: "Bearer \${token}" }, keep: id }
checks:
  stays: { each: order, then: { http: "GET /orders/\${id}", headers: { Authorization: "Bearer \${token}" } }, within: 0s }`

/** Each user sees only the own orders. */
function accounts(userOf = (body: string) => body, withoutSession = 401) {
  const [sessions, owners] = [new Map<string, string>(), new Map<string, string>()]
  let count = 0
  const reply: Reply = ({ method, url, headers, body }) => {
    if (url === '/login') {
      const token = `secret-token-${++count}`
      sessions.set(`Bearer ${token}`, userOf(body))
      return [200, { token }]
    }
    const user = sessions.get(headers.authorization!)
    if (user === undefined) return [withoutSession, { error: `unknown ${headers.authorization}` }]
    if (method === 'POST') return owners.set(`/orders/${owners.size + 1}`, user) && [201, { id: owners.size }]
    return [owners.get(url) === user ? 200 : 404]
  }
  return { sessions, owners, reply }
}

it('logs in again as the same user if the service has forgotten its sessions, and stores no token', async () => {
  const { sessions, owners, reply } = accounts()
  const run = await runOf(WITH_LOGIN, reply)
  await run.send('login', 'order', 'order', 'order')
  sessions.clear()
  owners.delete('/orders/3')
  const result = await run.check()
  expect(result).toMatchObject({ verdict: 'violated', violations: 1, unread: 0, examples: [{ request: 'id=3' }] })
  expect(JSON.stringify(result)).not.toContain('secret-token')
})

it('does not take a thing for lost that the service hides from an expired session', async () => {
  const { sessions, owners, reply } = accounts(undefined, 404)
  const run = await runOf(WITH_LOGIN, reply)
  await run.send('login', 'order', 'order')
  sessions.clear()
  expect(await run.check()).toMatchObject({ verdict: 'ok' })
  owners.clear()
  expect(await run.check()).toMatchObject({ verdict: 'violated', violations: 2 })
})

it('does not accuse if the new login is that of another user', async () => {
  let guests = 0
  const { sessions, reply } = accounts(() => `guest ${++guests}`)
  const run = await runOf(WITH_LOGIN, reply)
  await run.send('login', 'order', 'order')
  sessions.clear()
  expect(await run.check()).toMatchObject({ verdict: 'unknown', violations: 0, unread: 2 })
})

it('reads `finally` with a login of its own', async () => {
  const { reply } = accounts()
  const audit =
    '  audit: { finally: { http: GET /orders/1, headers: { Authorization: "Bearer ${token}" } }, within: 0s }'
  const run = await runOf(
    WITH_LOGIN.replace(/ {2}stays:.*/, () => audit),
    reply,
  )
  expect(await run.check()).toMatchObject({ verdict: 'violated' })
})

it('passes its readings from `load` to `judge`, unless the history is another one', async () => {
  const { stored, reply } = orders()
  const run = await runOf(ORDERS, reply)
  await run.send('order', 'order')
  stored.delete('/orders/1')
  const { readings } = await run.check()
  const load = { operations: [], startedWallMs: 5_000 }
  const text = readingLines({ ...load, readings }).join('')
  const later = parseReadings(text, 'f', { ...load, startedWallMs: 5_020 })!
  expect(later.map(({ found, atNs }) => [found, atNs + 20e6])).toEqual(readings.map(({ found, atNs }) => [found, atNs]))
  expect(parseReadings(text, 'f', { ...load, startedWallMs: 9e9 })).toBeNull()
  expect(() => parseReadings(`${text}{}`, 'f', load)).toThrow(/4/)
})
