import { describe, expect, it } from 'vitest'
import { requestsOfExchanges } from '@shared/drafts/recorded/requests'
import { serviceOf, usersOf, workloadOf } from '../load/named-setup'
import { drafted, entry, redirect, TOKEN, UUID } from './recorded-setup'

const posted = (line, mimeType, text) => {
  const one = entry(line)
  return { ...one, request: { ...one.request, postData: { mimeType, text } } }
}

describe('a secret inside a text', () => {
  const PASSWORD = '${env.PASSWORD}'

  it.each([
    ['<a><Password>Tr0ub@dor!X</Password>b</a>', `<a><Password>${PASSWORD}</Password>b</a>`],
    ['<w:Password Type="t">a b</w:Password>', `<w:Password Type="t">${PASSWORD}</w:Password>`],
    ['<password><![CDATA[a<b]]></password>', `<password><![CDATA[${PASSWORD}]]></password>`],
    ['<login user="a" password="b @c"/>', `<login user="a" password="${PASSWORD}"/>`],
    ['password=my long phrase\nuser=a', `password=${PASSWORD}\nuser=a`],
    ['password=b!c&user=a', `password=${PASSWORD}&user=a`],
    ['to postgres://u:hush@db/x', 'to postgres://u:${env.URL_PASSWORD}@db/x'],
  ])('is replaced as a whole: %s', (body, written) =>
    expect(drafted(posted('POST /rpc', 'text/plain', body)).requests.post_rpc.body).toBe(written),
  )

  it('is found in a value of JSON, a form or a query', () => {
    const { requests } = drafted(
      entry('POST /graphql', { json: { query: 'mutation { enter(password:"hush") { id } }' } }),
      entry('POST /sources', { json: { url: 'postgres://u:hush@db/x' } }),
      entry('POST /forms', { form: { payload: '{"password":"hush"}' } }),
      entry('GET /back?next=%2Fx%3Faccess_token%3Dhush'),
    )
    expect(requests.enter.json.query).toBe(`mutation { enter(password:"${PASSWORD}") { id } }`)
    expect(requests.post_sources.json.url).toBe('postgres://u:${env.URL_PASSWORD}@db/x')
    expect(requests.post_forms.form.payload).toBe(`{"password":"${PASSWORD}"}`)
    expect(requests.get_back.http).toBe('GET /back?next=%2Fx%3Faccess_token%3D${env.ACCESS_TOKEN}')
  })

  it('may be a random value that no answer has', () => {
    const { text, doubts } = drafted(entry(`GET /maps?key=${TOKEN}`), entry(`GET /verify?code=${UUID}`))
    expect(text).toMatch(/TODO The value of key looks random[^]*TODO The value of code looks random/)
    expect(doubts).toBe(2)
    expect(drafted(entry(`GET /t/a+${TOKEN}`)).doubts).toBe(1)
  })

  it('is not a date, a slug, a hint or a boarding pass', () => {
    const json = { password_hint: 'my cat', boarding_pass: 'ABCDE', tag: 'summer-sale-of-2024' }
    const { requests, doubts } = drafted(
      entry('GET /r/2024-01-05'),
      entry('GET /r/2024-01-06'),
      entry('POST /trips', { json }),
    )
    expect([Object.keys(requests), requests.post_trips.json, doubts]).toEqual([['get_r', 'post_trips'], json, 0])
  })
})

describe('what a recorded request does', () => {
  const sets = (value) => ({ 'Set-Cookie': `sid=${value}` })

  it('is a login at /login/password', () => {
    const { requests } = drafted(
      entry('POST /login/password', { form: { username: 'a', password: 'hunter22' }, ...redirect('/', sets(TOKEN)) }),
      entry('GET /', { headers: { Cookie: `sid=${TOKEN}` } }),
    )
    expect(requests.post_password.setup).toBe(true)
    expect(requests.get_home.headers).toEqual({ Cookie: '${session}' })
  })

  it.each(['/authors', '/catalogindex', '/tokens'])('is no login at %s, whose answer renews the cookie', (path) => {
    const { requests } = drafted(
      entry('POST /login', { json: { user: 'a', password: 'hunter22' }, sets: sets(TOKEN) }),
      entry(`POST ${path}`, { headers: { Cookie: `sid=${TOKEN}` }, json: { a: 1 }, sets: sets(UUID) }),
      entry('GET /', { headers: { Cookie: `sid=${UUID}` } }),
    )
    expect(Object.keys(requests).filter((name) => requests[name].setup)).toEqual(['post_login'])
  })

  it('is told by its action, if several share a path', () => {
    const { requests } = drafted(
      ...['list', 'create', 'create'].map((action) => entry('POST /api', { json: { action } })),
      ...['cart', 'orders', 2, 3].map((page) => entry(`GET /shop?page=${page}`)),
      entry('POST /search', { json: { query: 'a {b} c' } }),
    )
    expect(Object.keys(requests).join(' ')).toBe(
      'post_api_list post_api_create get_shop_cart get_shop_orders get_shop post_search',
    )
  })

  it('is a deletion by a field of a multipart form', () => {
    const body = '--B\r\nContent-Disposition: form-data; name="_method"\r\n\r\nDELETE\r\n--B--\r\n'
    expect(drafted(posted('POST /notes', 'multipart/form-data; boundary=B', body)).requests.delete_notes.weight).toBe(0)
  })

  it('refunds only what was paid', async () => {
    const { requests } = drafted(
      entry('POST /orders', { status: 201, answer: { id: 1 } }),
      ...['POST /orders/1/pay', 'GET /orders/1', 'POST /orders/1/refund'].map((line) => entry(line)),
    )
    const states = []
    const service = await serviceOf(({ url }) => {
      const [, , id, verb] = url.split('/')
      if (id === undefined) return [201, { id: states.push('') - 1 }]
      if (verb === undefined) return [200]
      return states[id] === { pay: '', refund: 'pay' }[verb] ? ((states[id] = verb), [200]) : [409]
    })
    const send = usersOf(workloadOf(`requests: ${JSON.stringify(requests)}`.replaceAll('"api"', '"web"')), [service])
    for (let round = 0; round < 10; round++)
      for (const name of Object.keys(requests)) expect((await send(name)).error).toBeUndefined()
    expect(states).toContain('refund')
  })
})

describe('the requests that count', () => {
  it('are those of the site that has answered, also for a path like that of a script', () => {
    const { requests, leftOut } = drafted(
      entry('GET https://shop.example.com/api/packages/chart.js', { answer: { id: 3 } }),
      entry('GET http://127.0.0.1:19999/ping', { status: 0 }),
    )
    expect(Object.values(requests)).toMatchObject([{ http: 'GET /api/packages/chart.js' }])
    expect(leftOut).toEqual(['Left out the requests to other hosts: 127.0.0.1:19999.'])
  })

  it('go to all services of a recording, and have their bodies', () => {
    const answer = { status: 200, headers: [], body: null }
    const sent = (url, ...headers) => ({ method: 'POST', url, headers, body: null, answer })
    const { requests, leftOut } = requestsOfExchanges([
      sent('http://127.0.0.1:8000/a'),
      sent('https://api.example.com/b'),
      sent('http://127.0.0.1:8000/c', ['Content-Length', '5']),
      sent('http://127.0.0.1:8000/d', ['Transfer-Encoding', 'chunked']),
    ])
    expect(requests.map(({ path }) => path)).toEqual(['/a', '/b'])
    expect(leftOut.map(String)).toEqual([expect.stringContaining('not recorded: POST /c and POST /d')])
  })
})
