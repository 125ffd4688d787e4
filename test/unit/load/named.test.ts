/** Named requests against small real servers: what is sent, what an answer means, and what is kept. */
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { NamedSender } from '../../../src-main/load/named/sender'
import { bodyTemplate, pathTemplate } from '../../../src-main/load/named/template'
import { certificateFor } from '../../certificate'
import { folderWith, type Reply, serviceOf, usersOf, workloadOf } from './named-setup'

afterEach(() => void vi.unstubAllEnvs())

async function start(text: string, reply?: Reply, settings?: Parameters<typeof usersOf>[2]) {
  const service = await serviceOf(reply)
  return { calls: service.calls, send: usersOf(workloadOf(text), [service], settings) }
}

async function times<T>(count: number, act: () => Promise<T>): Promise<T[]> {
  const results: T[] = []
  while (results.length < count) results.push(await act())
  return results
}

describe('what is sent', () => {
  it('has each value encoded for its place', async () => {
    const odd = 'a b/c?d&e=é"\r\nX-Evil: 1'
    const { send, calls } = await start(`
    lists: { odd: [${JSON.stringify(odd)}] }
    requests:
      json: { http: "POST /\${prefix}/\${odd}?q=\${odd}&n=ü x", headers: { X-A: "\${odd}" }, json: { a: "<\${odd}>" } }
      form: { http: POST /, form: { a: "\${odd}", b c: [1, 2] } }
      text: { http: POST /, body: '{"a": "\${odd}"}' }`)
    for (const name of ['json', 'form', 'text']) expect((await send(name)).outcome).toBe('ok')
    const [json, form, text] = calls
    expect(json!.url).toBe(`/api/v1/${encodeURIComponent(odd)}?q=${encodeURIComponent(odd)}&n=%C3%BC%20x`)
    expect(json!.headers['x-a']).toContain('%0D%0AX-Evil')
    expect(json!.headers).not.toHaveProperty('x-evil')
    expect(JSON.parse(json!.body)).toEqual({ a: `<${odd}>` })
    expect([...new URLSearchParams(form!.body)]).toEqual([
      ['a', odd],
      ['b c', '1'],
      ['b c', '2'],
    ])
    expect(JSON.parse(text!.body)).toEqual({ a: odd })
    expect(calls.map(({ headers }) => headers['content-type'])).toEqual([
      'application/json',
      'application/x-www-form-urlencoded',
      'application/json',
    ])
  })

  it('carries any text through a query, a form and JSON', () => {
    const query = pathTemplate('/s?q=${v}&end', new Map())
    const form = bodyTemplate({ kind: 'form', fields: [['q', '${v}']] }, '', new Map())
    const json = bodyTemplate({ kind: 'text', text: '["${v}"]' }, 'application/json', new Map())
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        const values = new Map([['v', text]])
        expect(new URL(query(values), 'http://x').searchParams.get('q')).toBe(text)
        expect(new URLSearchParams(form(values)).get('q')).toBe(text)
        expect(JSON.parse(json(values))).toEqual([text])
      }),
    )
  })

  it('keeps the types and the digits of JSON values', async () => {
    const { send, calls } = await start(`
    lists: { zip: [01067], size: [2] }
    requests:
      a: { http: POST /, json: { id: 12345678901234567890, n: "\${counter}", q: "\${qty}", z: "\${zip}", s: ["\${size}", null, true, "1"], k: "\${key}" } }`)
    await send('a')
    expect(calls[0]!.body).toBe('{"id":12345678901234567890,"n":1,"q":3,"z":"01067","s":[2,null,true,"1"],"k":"k7"}')
  })

  it('has the common headers, unless the request replaces or removes them', async () => {
    const { send, calls } = await start(`
    client: { headers: { X-A: all, X-B: all }, basicAuth: "ann:pä" }
    requests: { a: GET /, b: { http: GET /, headers: { x-a: own, X-B: null, Authorization: own } } }`)
    await send('a')
    await send('b')
    expect(calls.map(({ headers }) => [headers['x-a'], headers['x-b'], headers.authorization])).toEqual([
      ['all', 'all', `Basic ${Buffer.from('ann:pä').toString('base64')}`],
      ['own', undefined, 'own'],
    ])
  })

  it('has the same values for the same seed, and each row once before any is repeated', async () => {
    const urlsOf = async (seed: number): Promise<string[]> => {
      const text =
        'lists: { u: [{ a: 1, b: 1 }, { a: 2, b: 2 }, { a: 3, b: 3 }] }\nrequests: { a: "GET /${u.a}${u.b}/${uuid}" }'
      const { send, calls } = await start(text, undefined, { seed })
      await times(6, () => send('a'))
      return calls.map(({ url }) => url)
    }
    const urls = await urlsOf(1)
    expect(await urlsOf(1)).toEqual(urls)
    expect(await urlsOf(2)).not.toEqual(urls)
    for (const round of [urls.slice(0, 3), urls.slice(3)])
      expect(round.map((url) => url.slice(1, 3)).toSorted()).toEqual(['11', '22', '33'])
    for (const url of urls)
      expect(url).toMatch(/^\/\d\d\/[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/)
    expect(new Set(urls).size).toBe(6)
  })
})

describe('an answer', () => {
  const paid = JSON.stringify({ status: 'paid' })
  it.each<[string, ReturnType<Reply>, string, string?]>([
    ['http: GET /', [204], 'ok'],
    ['http: GET /, ok: [404, 3xx]', [404], 'ok'],
    ['http: GET /, ok: 201', [200], 'fail', '200, but 201 was expected'],
    ['http: GET /', [500], 'fail', '500 Internal Server Error'],
    ['http: POST /', [500, { error: { message: 'pool is empty' } }], 'unknown', '500 pool is empty'],
    ['http: POST /, read: true', [500, 'boom\n  at f (a.js:1)'], 'fail', '500 boom'],
    ['http: POST /', [503, { error: 'Breaker is open' }], 'fail', '503 Breaker is open'],
    ['http: POST /', [429, { n: 1 }], 'fail', '429 Too Many Requests'],
    ['http: POST /', [502, '<html><title>x</title><h1>502 Bad Gateway</h1>'], 'unknown', '502 Bad Gateway'],
    [
      'http: POST /',
      [504, 'call 0f8fad5b-d9cb-469f-a165-70867728950e to 127.0.0.1:40123'],
      'unknown',
      '504 call … to 127.0.0.1:…',
    ],
    ['http: "GET /${counter}"', [404, 'no order 1'], 'fail', '404 no order ${counter}'],
    ['http: GET /', [302, '', { location: '/login?next=1' }], 'fail', '302 redirect to /login'],
    ['http: POST /', [303, '', { location: '/done' }], 'unknown', '303 redirect to /done'],
    ['http: POST /, has: { status: paid }', [200, paid], 'ok'],
    ['http: POST /, has: { status: paid }', [200, { status: 'failed' }], 'unknown', '200, but status is "failed"'],
    ['http: GET /, has: { status: paid }', [200, { status: 'failed' }], 'fail', '200, but status is "failed"'],
    ['http: GET /, has: { status: paid }', [200, 'paid'], 'fail', '200, but the answer is not JSON'],
    [
      'http: GET /, has: { a: { b: [1.50, true] }, "c[0].d": null }',
      [200, { a: { b: [1.5, true] }, c: [{ d: null }] }],
      'ok',
    ],
    ['http: GET /, has: { a: [1] }', [200, { a: [1, 2] }], 'fail', '200, but a.length is 2'],
    ['http: GET /, has: [id, "items[0]"]', [200, { id: 0, items: [] }], 'fail', '200, but items[0] is missing'],
    ['http: GET /, has: constructor', [200, {}], 'fail', '200, but constructor is missing'],
    ['http: GET /, has: { n: "${counter}", k: "${key}" }', [200, { n: 1, k: 'k7' }], 'ok'],
    ['http: GET /, has: { n: "${counter}" }', [200, { n: 2 }], 'fail', '200, but n is not ${counter}'],
    ['http: GET /, contains: [hits, "${key}"]', [200, 'hits for k8'], 'fail', '200, but the answer lacks "${key}"'],
    [
      'http: GET /, contains: für',
      [200, Buffer.from('für', 'latin1'), { 'content-type': 'text/html; charset=ISO-8859-1' }],
      'ok',
    ],
    ['http: POST /, keep: id', [201, {}], 'unknown', '201, but id is missing'],
    ['http: GET /, has: status', [200, gzipSync(paid), { 'content-encoding': 'gzip' }], 'ok'],
    ['http: GET /, has: status', [200, deflateSync(paid), { 'content-encoding': 'deflate' }], 'ok'],
    ['http: GET /, has: status', [200, deflateRawSync(paid), { 'content-encoding': 'deflate' }], 'ok'],
    ['http: GET /, has: status', [200, brotliCompressSync(paid), { 'content-encoding': 'br' }], 'ok'],
    [
      'http: GET /, has: status',
      [200, paid, { 'content-encoding': 'gzip' }],
      'fail',
      "200, but the body can't be decompressed as gzip",
    ],
    ['http: GET /', [200, Buffer.alloc(20 * 2 ** 20)], 'ok'],
  ])('is judged (%#): %s', async (request, answer, outcome, error) => {
    const { send, calls } = await start(`requests: { a: { ${request} } }`, () => answer)
    const settled = await send('a')
    expect([settled.outcome, settled.status, settled.error]).toEqual([outcome, answer?.[0], error])
    expect(calls).toHaveLength(1)
  })

  it('that does not come leaves a write unknown only if it was sent', async () => {
    const service = await serviceOf(() => undefined)
    const send = usersOf(workloadOf('requests: { write: POST /, read: GET / }'), [service], { readTimeoutMs: 50 })
    expect(await send('write')).toMatchObject({ outcome: 'unknown', error: 'timeout', isTimedOut: true })
    expect(await send('read')).toMatchObject({ outcome: 'fail', error: 'timeout' })
    service.close()
    expect(await send('write')).toMatchObject({ outcome: 'fail', error: 'ECONNREFUSED' })
  })

  it('with ever new messages is recorded by its status in the end', async () => {
    let count = 0
    const { send } = await start('requests: { a: GET / }', () => [500, `case ${++count}`])
    expect(new Set((await times(120, () => send('a'))).map(({ error }) => error)).size).toBe(101)
  })
})

describe('kept values', () => {
  const SHOP = `
    client: { headers: { Authorization: "Bearer \${token}" } }
    lists: { item: [book, pen, cup] }
    requests:
      view: { http: "GET /orders/\${id}", has: { item: "\${item}" } }
      cancel: DELETE /orders/\${id}
      order: { http: POST /orders, json: { item: "\${item}" }, keep: id }
      login: { http: POST /login, setup: true, keep: token }`

  /** Each user sees only the own orders, whose ids are too long for a double. */
  function shop(): Reply & { tokens: Set<string> } {
    const tokens = new Set<string>()
    const orders = new Map<string, { item: string; token: string }>()
    let made = 0
    const reply: Reply = ({ method, url, headers, body }) => {
      if (url === '/login') return [200, { token: [...tokens.add(`secret-${++made}`)].at(-1) }]
      const token = headers.authorization!.slice('Bearer '.length)
      if (!tokens.has(token)) return [401, { error: `${token} has expired` }]
      const id = method === 'POST' ? String(2n ** 62n + BigInt(++made)) : url.slice('/orders/'.length)
      if (method === 'POST') orders.set(id, { ...JSON.parse(body), token })
      const order = orders.get(id)
      if (method === 'DELETE') orders.delete(id)
      return order?.token === token ? [200, `{"id":${id},"item":"${order.item}"}`] : [404]
    }
    return Object.assign(reply, { tokens })
  }

  it('are fetched first, by a request that is recorded under its own name', async () => {
    const { send, calls } = await start(SHOP, shop())
    const results = await times(4, () => send('view'))
    expect(results.map(({ op, outcome }) => `${op} ${outcome}`)).toEqual(['login ok', 'order ok', 'view ok', 'view ok'])
    expect(calls[0]!.headers.authorization).toBeUndefined()
  })

  it('never make a healthy service look bad, in any order and at the same time', async () => {
    const bursts = fc.array(fc.array(fc.constantFrom('view', 'view', 'cancel', 'order', 'login'), { maxLength: 8 }))
    const { send } = await start(SHOP, shop())
    await fc.assert(
      fc.asyncProperty(bursts, async (all) => {
        for (const names of all) {
          const results = await Promise.all(names.map((name) => send(name)))
          expect(results.flatMap(({ error }) => error ?? [])).toEqual([])
        }
      }),
      { numRuns: 30 },
    )
  }, 60_000)

  it('are fetched again after a 401, which does not show the token', async () => {
    const reply = shop()
    const { send } = await start(SHOP, reply)
    await times(3, () => send('view'))
    reply.tokens.clear()
    const results = await times(4, () => send('view'))
    expect(results.map(({ op, error }) => error ?? op)).toEqual(['401 ${token} has expired', 'login', 'order', 'view'])
  })

  it('come from headers, cookies and what was sent', async () => {
    const { send, calls } = await start(
      `
    requests:
      make: { http: "PUT /\${uuid}", keep: { place: { header: Location }, sid: { cookie: sid }, name: "\${uuid}" } }
      look: { http: "GET \${place}", headers: { Cookie: "sid=\${sid}", X-Name: "\${name}" } }`,
      () => [
        201,
        '',
        { location: 'http://elsewhere.invalid/a%20b/1?c=d', 'set-cookie': ['xsid=0', 'sid=a=b; HttpOnly'] },
      ],
    )
    await times(2, () => send('look'))
    expect(calls[1]).toMatchObject({
      url: '/a%20b/1?c=d',
      headers: { cookie: 'sid=a=b', 'x-name': calls[0]!.url.slice(1) },
    })
  })

  it('are the newest thousand', async () => {
    let made = 0
    const { send, calls } = await start('requests: { a: { http: POST /, keep: id }, b: "GET /${id}" }', () => [
      200,
      { id: ++made },
    ])
    await times(1_200, () => send('a'))
    await times(60, () => send('b'))
    const ids = calls.slice(1_200).map(({ url }) => Number(url.slice(1)))
    expect(Math.min(...ids)).toBeGreaterThan(200)
    expect(new Set(ids).size).toBeGreaterThan(30)
  }, 60_000)
})

describe('replicas and policies', () => {
  const retry = { times: 2, backoff: 'fixed', waitMs: 1, maxWaitMs: 1, jitter: 'none', budget: null } as const

  it("the replicas of the request's service take turns, and one that does not listen is skipped", async () => {
    const all = await Promise.all([serviceOf(), serviceOf(), serviceOf()])
    const services = { web: { nodes: ['web1', 'web2'], isHttps: false, host: null } }
    const send = usersOf(workloadOf('requests: { a: POST / }', { services }), all)
    const nodes = async (one: typeof send) => (await times(4, () => one('a'))).map(({ node }) => node)
    expect(await nodes(send)).toEqual(['web1', 'web2', 'web1', 'web2'])
    all[0].close()
    expect(await nodes(usersOf(workloadOf('requests: { a: POST / }', { services }), all))).toEqual(
      Array(4).fill('web2'),
    )
    expect(all[2].calls).toEqual([])
  })

  it.each([
    ['http: GET /', 500, 3],
    ['http: GET /', 404, 1],
    ['http: POST /', 429, 3],
    ['http: POST /', 500, 1],
    ['http: PUT /', 500, 3],
    ['http: POST /, idempotent: true', 500, 3],
    ['http: POST /, headers: { Idempotency-Key: "${uuid}" }', 500, 3],
  ])('%s that gets %i is sent %i times, with the same values', async (request, status, attempts) => {
    const { send, calls } = await start(`requests: { a: { ${request} } }`, () => [status], { retry })
    expect(await send('a')).toMatchObject({ attempts, status })
    expect(calls).toEqual(Array(attempts).fill(calls[0]))
  })

  it('a hedged read goes to the next replica', async () => {
    const all = await Promise.all([serviceOf(() => undefined), serviceOf()])
    const send = usersOf(workloadOf('requests: { a: GET / }'), all, { hedge: { afterMs: 5 } })
    expect(await send('a')).toMatchObject({ outcome: 'ok', node: 'web2', attempts: 2 })
  })

  it.each([
    [500, 'circuit open'],
    [404, '404 Not Found'],
  ])('after many answers with %i, the breaker gives "%s"', async (status, error) => {
    const { send } = await start('requests: { a: GET / }', () => [status], {
      breaker: { failures: 0.5, of: 4, openMs: 60_000 },
    })
    expect((await times(8, () => send('a'))).at(-1)!.error).toBe(error)
  })
})

describe('HTTPS', () => {
  const [local, named, expired] = [
    certificateFor('localhost'),
    certificateFor('shop.test'),
    certificateFor('localhost', 2001),
  ]
  async function ask(client: string, tls: typeof local | undefined, host: string | null) {
    const service = await serviceOf(undefined, tls)
    const home = folderWith({ 'ca.pem': [local, named].map(({ cert }) => cert).join(''), 'old.pem': expired.cert })
    const services = { web: { nodes: null, isHttps: true, host } }
    const send = usersOf(workloadOf(`client: { ${client} }\nrequests: { a: POST / }`, { home, services }), [service])
    return { results: await times(2, () => send('a')), calls: service.calls }
  }

  it.each([
    ['ca: ca.pem', local, null, 'localhost'],
    ['ca: ca.pem', named, 'shop.test:8443', 'shop.test'],
    ['ca: ca.pem, headers: { Host: shop.test }', named, null, 'shop.test'],
    ['insecure: true', expired, 'shop.test', 'shop.test'],
  ])('works with %s, through a port of this computer (%#)', async (client, tls, host, servername) => {
    const { results, calls } = await ask(client, tls, host)
    expect(results.map(({ outcome }) => outcome)).toEqual(['ok', 'ok'])
    expect(calls[0]).toMatchObject({ servername, headers: host === null ? {} : { host } })
  })

  it.each([
    ['', local, null, /^certificate refused: self.signed certificate$/],
    ['ca: ca.pem', named, null, /^certificate refused: it is for another host$/],
    ['ca: ca.pem', local, 'shop.test', /^certificate refused: it is for another host$/],
    ['ca: old.pem', expired, null, /^certificate refused: certificate has expired$/],
    ['insecure: true', undefined, null, /^not HTTPS$/],
  ])('names the cause of a failed handshake, and sends nothing (%#)', async (client, tls, host, error) => {
    const { results, calls } = await ask(client, tls, host)
    for (const result of results) expect(result).toMatchObject({ outcome: 'fail', error: expect.stringMatching(error) })
    expect(calls).toEqual([])
  })
})

describe('secrets', () => {
  const SECRET = 'p@ss/wörd "1"'
  const TEXT =
    'requests: { a: { http: "POST /?k=${env.PASS}", basicAuth: "ann:${env.PASS}", json: { p: "${env.PASS}" } } }'

  it('that are missing are named before anything is sent', () => {
    vi.stubEnv('PASS', '')
    expect(() => workloadOf(TEXT)).toThrow('environment variable PASS')
  })

  it('reach the service, and neither the configuration nor an error that repeats them', async () => {
    vi.stubEnv('PASS', `${SECRET}\n`)
    const echoes = ['url', 'body', 'auth', 'cut'] as const
    const service = await serviceOf(({ url, body, headers }) => {
      const all = { url, body: `got ${body}`, auth: headers.authorization, cut: `${'x '.repeat(37)}${SECRET}` }
      return [400, all[echoes[service.calls.length - 1]!]]
    })
    const workload = workloadOf(TEXT)
    const sender = new NamedSender(workload, [{ id: 'web', port: service.port }])
    const sent = await times(4, () => sender.send('a', 20_000))
    expect(JSON.parse(service.calls[0]!.body)).toEqual({ p: SECRET })
    expect(sent.slice(0, 3).map(({ error }) => error)).toEqual([
      '400 /?k=${env.PASS}',
      '400 got {"p":"${env.PASS}"}',
      '400 Basic ${basicAuth}',
    ])
    expect(sent[0]).toMatchObject({ asked: 'POST /?k=${env.PASS}', answer: '400 /?k=${env.PASS}', node: 'web' })
    expect(JSON.stringify([workload, sent])).not.toMatch(/p@ss|p%40ss/)
  })

  it('of a list are filled in, and those of the service itself are hidden too', async () => {
    vi.stubEnv('PASS', 'of-the-user')
    vi.stubEnv('DB', 'of-the-service')
    const service = await serviceOf(({ body }) => [500, `${body === 'of-the-user'} of-the-service`])
    const text = 'lists: { u: [{ p: "${env.PASS}" }] }\nrequests: { a: { http: POST /, body: "${u.p}" } }'
    const send = usersOf(workloadOf(text, { variables: ['DB', 'NOT_SET'] }), [service])
    expect((await send('a')).error).toBe('500 true ${env.DB}')
  })

  it('that are short are replaced only as whole words', () => {
    const secrets = new Secrets({ A: '1', B: 'env' })
    expect(secrets.scrub(secrets.scrub('pin 1 of 127.0.0.1 in 100 ms'))).toBe('pin ${env.A} of 127.0.0.1 in 100 ms')
    expect(JSON.stringify(secrets)).toBe('{}')
  })
})

it('a client program serves named requests, whose checks read its value', async () => {
  const script = `require('readline').createInterface(process.stdin).on('line', (line) => {
    const { id, op, input } = JSON.parse(line)
    const answers = {
      order: { outcome: 'ok', value: { id: 7, qty: input?.qty } },
      read: { outcome: 'ok', value: { status: 'open ' + input?.id } },
      pay: { outcome: 'unknown', error: 'DEADLINE_EXCEEDED' },
    }
    console.log(JSON.stringify({ id, ...answers[op] }))
  })`
  const program = {
    kind: 'program' as const,
    program: process.execPath,
    args: ['-e', script],
    env: {},
    dir: '.',
    copies: 1,
    atOnce: 1,
  }
  const workload = workloadOf(
    `
    client: { program: node client.js }
    requests:
      order: { json: { qty: "\${qty}" }, has: { qty: 3 }, keep: id }
      read: { read: true, json: { id: "\${id}" }, has: { status: paid } }
      pay:`,
    { program },
  )
  const sender = new NamedSender(workload, [{ id: 'web', port: 1 }])
  onTestFinished(() => sender.close())
  expect(await sender.send('order', 20_000)).toMatchObject({ outcome: 'ok', asked: 'order {"qty":3}' })
  expect(await sender.send('read', 20_000)).toMatchObject({ outcome: 'fail', error: 'ok, but status is "open ${id}"' })
  expect(await sender.send('pay', 20_000)).toMatchObject({ outcome: 'unknown', error: 'DEADLINE_EXCEEDED' })
}, 60_000)
