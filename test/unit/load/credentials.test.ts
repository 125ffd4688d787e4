/** Which values of requests are credentials, and in which forms they are recognized. */
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { base64Of, Secrets } from '@shared/descriptions/texts/secrets'
import { Recorder } from '../../../src-main/run/recorder'
import type { Store } from '../../../src-main/store/store'
import { keepsCredentials } from '../../../src-main/load/named/credentials'
import { NamedSender } from '../../../src-main/load/named/sender'
import { folderWith, serviceOf, workloadOf } from './named-setup'

/** Sends each request once. Returns what the service has got and said, as the engine would keep it in a log. */
async function loggedFor(text: string, answer: object = {}): Promise<string> {
  const service = await serviceOf(() => [200, JSON.stringify(answer)])
  const [workload, engine] = [workloadOf(text), new Secrets()]
  const sender = new NamedSender(workload, [{ id: 'web', port: service.port }], undefined, engine.hide.bind(engine))
  for (const { name } of workload.requests) expect((await sender.send(name, 20_000)).outcome).toBe('ok')
  return engine.scrub(JSON.stringify([answer, service.calls.map(({ url, headers, body }) => [url, headers, body])]))
}

describe('a credential is hidden if it is', () => {
  it.each([
    ['a literal header', 'headers: { Authorization: Bearer HIDE-1234, X-Api-Key: HIDE-5678, X-Trace: SHOW }'],
    ['a literal cookie', 'headers: { Cookie: "lang=SHOW; sid=HIDE-1234" }'],
    ['a literal field', `json: { name: SHOW, account: { newPassword: 'HIDE"&1' } }`],
    ['in a form', 'form: { author: "${u.name}", "user[pwd]": "${u.x}" }'],
    ['in a text', `body: '{"passenger": "\${u.name}", "secret": "\${u.x}"}'`],
    ['in XML', 'body: "<a><name>${u.name}</name><password>${u.x}</password></a>"'],
    ['in a column with such a name', 'json: ["${u.name}", "${u.password}"]'],
    ['the password of basicAuth', 'basicAuth: "${u.name}:${u.x}", json: ["${u.name}", "${u.x}"]'],
  ])('%s', async (_what, request) => {
    const lists = 'lists: { u: [{ name: SHOW, x: HIDE/12&34, password: HIDE-5678 }] }'
    const logged = await loggedFor(`${lists}\nrequests:\n  a: { http: POST /, ${request} }`)
    expect(logged).not.toMatch(/HIDE|Basic \w/)
    expect(logged).toContain('SHOW')
  })

  it('kept from an answer, while kept ids stay readable', async () => {
    const text = `requests:
      login: { http: POST /, setup: true, keep: { a: access_token, b: b, ticket: ticket, c: c, userId: userId, cart: cart } }
      view:
        http: GET /carts/\${cart}/\${a}?api_key=\${c}
        headers: { Authorization: "Bearer \${b}", X-Ticket: "\${ticket}", X-User: "\${userId}" }`
    const tokens = { access_token: 'HIDE-1', b: 'HIDE-2', ticket: 'HIDE-3', c: 'HIDE-4' }
    const logged = await loggedFor(text, { ...tokens, userId: 'user-12345', cart: 'cart-12345' })
    expect(logged).not.toContain('HIDE')
    for (const part of ['/carts/cart-12345/${a}?api_key=${c}', 'Bearer ${b}', '"x-user":"user-12345"'])
      expect(logged).toContain(part)
    expect(keepsCredentials(workloadOf(text).requests)).toBe(true)
    expect(keepsCredentials(workloadOf('requests: { a: { http: POST /, keep: id } }').requests)).toBe(false)
  })

  it('in a late row of a long list', async () => {
    const rows = Array.from({ length: 3_000 }, (_, row) => `HIDE${row}x`)
    const requests = Array.from({ length: 10 }, (_, n) => `r${n}: "GET /?\${password}"`)
    const file = join(folderWith({ 'all.txt': rows.join('\n') }), 'all.txt')
    expect(await loggedFor(`lists: { password: ${file} }\nrequests: { ${requests} }`)).not.toContain('HIDE')
  })
})

describe('a hidden value', () => {
  const VALUE = 'pä&ss "w/(1)'
  const secrets = new Secrets()
  secrets.hide(VALUE, '${p}')

  it.each([
    ['a URL', 'p%C3%A4%26ss%20%22w%2F(1)'],
    ['a form of Go or Python', 'p%C3%A4%26ss+%22w%2F%281%29'],
    ['a URL in lower case', 'p%c3%a4%26ss%20%22w%2f(1)'],
    ['JSON of Python', String.raw`p\u00e4&ss \"w/(1)`],
    ['JSON of Go', String.raw`pä\u0026ss \"w/(1)`],
    ['JSON inside JSON', String.raw`pä&ss \\\"w/(1)`],
    ['a log of nginx', String.raw`p\xC3\xA4&ss \x22w/(1)`],
    ['XML', 'pä&#38;ss &#34;w/(1)'],
  ])('is recognized in %s', (_where, form) => expect(secrets.scrub(`<${form}>`)).toBe('<${p}>'))

  it('is recognized anywhere in base64', () => {
    for (const user of ['', 'a:', 'an:', 'ann:'])
      expect(secrets.scrub(base64Of(`${user}${VALUE}, more`))).toMatch(/^\w{0,6}\$\{p\}/)
  })

  it('is replaced wherever it stands, and the rest of the text stays', () => {
    const values = fc.uniqueArray(fc.stringMatching(/^[ab]{6,40}$/), { minLength: 1 })
    fc.assert(
      fc.property(values, (all) => {
        const some = new Secrets()
        for (const value of all) some.hide(value, '${t}')
        expect(some.scrub(`aab ${all.join('_')}`)).toBe(`aab ${all.map(() => '${t}').join('_')}`)
      }),
    )
  })

  it('is one of any number: beyond the limit, all long words are removed', () => {
    const many = new Secrets()
    const token = (n: number): string => `eyJhbGciOiJIUzI1.${n}.x`
    const line = (n: number): string => many.scrub(`order 0123456789abcdef by ${token(n)}`)
    for (let n = 0; n < 250_000; n++) many.hide(token(n), '${token}')
    for (const n of [0, 123_456, 249_999]) expect(line(n)).toBe('order 0123456789abcdef by ${token}')
    for (let n = 250_000; n < 600_000; n++) many.hide(token(n), '${token}')
    expect([line(0), line(599_999)]).toEqual(['order … by ${token}', 'order … by …'])
  })
})

it('a path is recorded without a token that the lab learns only after the call', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const stored: { request: string }[] = []
  const store = { append: (_run: string, _kind: string, records: typeof stored) => stored.push(...records) }
  const [recorder, credentials] = [new Recorder(store as unknown as Store, 'run', () => undefined), new Secrets()]
  const token = 'T0ken'.repeat(100)
  const call = {
    link: 'a->b',
    protocol: 'http',
    atNs: 0,
    tookMs: 1,
    ending: 'answered',
    request: `PUT /sessions/${token}`,
  } as const
  recorder.addCalls([call], credentials, true)
  vi.advanceTimersByTime(5_000)
  credentials.hide(token, '${token}')
  recorder.addCalls([call], credentials, true)
  vi.advanceTimersByTime(6_000)
  expect(stored).toHaveLength(1)
  recorder.close()
  expect(stored.map(({ request }) => request)).toEqual(['PUT /sessions/${token}', 'PUT /sessions/${token}'])
})
