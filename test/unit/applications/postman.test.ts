import { describe, expect, it } from 'vitest'
import { withRequests, withRequestsOf } from '../../../src-shared/drafts/more-requests'
import { readScript } from '../../../src-shared/drafts/postman/scripts'
import { drafted, expectAnyChangeToBeHandled, source } from './imported'

const pairs = (values) => Object.entries(values).map(([key, value]) => ({ key, value }))
const raw = (text) => ({ mode: 'raw', raw: text, options: { raw: { language: 'json' } } })
const bearer = (token) => ({ type: 'bearer', bearer: pairs({ token }) })

function item(name, line, { test = '', prerequest = '', ...more } = {}) {
  const [method, path] = line.split(' ')
  const event = Object.entries({ test, prerequest }).map(([listen, text]) => ({ listen, script: { exec: [text] } }))
  return { name, event, request: { method, url: path.startsWith('/') ? `{{base}}${path}` : path, ...more } }
}

const collection = (items, more = {}) => ({
  info: { name: 'Shop' },
  item: items,
  variable: pairs({ base: 'http://localhost:3000/api' }),
  ...more,
})
const requestsOf = (items, more = {}) => drafted(source(collection(items, more))).requests
const sentWith = (more) => requestsOf([item('one', 'POST /a', more)]).one

const SHOP = collection(
  [
    {
      name: 'Orders',
      item: [
        item('Create order', 'POST /orders', {
          body: raw('{"ref": "{{$guid}}", // new each time\n "link": "http://a/b"}'),
          test: 'pm.test("made", () => pm.response.to.have.status(201)); pm.environment.set("order-id", pm.response.json().id)',
        }),
        item('View', 'GET /orders/{{order-id}}', { header: [{ key: 'X-Old', value: '1', disabled: true }] }),
        { ...item('Old', 'GET /old'), disabled: true },
      ],
    },
    item('Login', 'POST /login', {
      body: raw('{"email": "ann@example.com", "password": "hunter2"}'),
      test: 'const { token } = pm.response.json(); pm.collectionVariables.set("token", token)',
    }),
    { name: 'Open', auth: { type: 'noauth' }, item: [item('Health', 'GET /health')] },
  ],
  { auth: bearer('{{token}}') },
)

describe('a collection', () => {
  it('becomes named requests that inherit their credentials and keep what scripts set', () => {
    const { services, requests, leftOut } = drafted(source(SHOP))
    const common = { to: 'api', headers: { Authorization: 'Bearer ${token}' } }
    expect(services).toEqual({ api: { at: 'http://localhost:3000' } })
    expect(requests).toEqual({
      Create_order: {
        ...common,
        http: 'POST /api/orders',
        json: { ref: '${uuid}', link: 'http://a/b' },
        ok: 201,
        keep: { order_id: 'id' },
      },
      View: { ...common, http: 'GET /api/orders/${order_id}' },
      Login: {
        to: 'api',
        http: 'POST /api/login',
        json: { email: 'ann@example.com', password: '${env.PASSWORD}' },
        keep: 'token',
        setup: true,
      },
      Health: { to: 'api', http: 'GET /api/health' },
    })
    expect(leftOut).toMatch(/disabled: Old.*\n.*Scripts were read, not run/)
  })

  it('takes values from an environment, but none of its secrets', () => {
    const values = [
      ...pairs({ base: 'http://localhost:4000', city: 'Oslo', apiKey: 'k-123' }),
      { key: 'pin', value: '9876', type: 'secret' },
    ]
    const file = source(collection([item('one', 'GET /a?c={{city}}&k={{apiKey}}&p={{pin}}&u={{unknown}}')]))
    const { services, requests } = drafted(source({ name: 'Local', values }), file)
    expect(services.api.at).toBe('http://localhost:4000')
    expect(requests.one.http).toBe('GET /a?c=Oslo&k=${env.APIKEY}&p=${env.PIN}&u=${env.UNKNOWN}')
  })

  it('aims no load at another computer, and leaves out other hosts', () => {
    const urls = ['https://shop.example.com/a', 'https://shop.example.com/b', 'https://pay.example.com/c']
    const { services, requests, leftOut } = drafted(
      source(collection(urls.map((url) => item(url.at(-1), `GET ${url}`)))),
    )
    expect([services, Object.keys(requests)]).toEqual([{ api: { at: '' } }, ['a', 'b']])
    expect(leftOut).toMatch(/shop.example.com is not on this computer.*\n.*other hosts were left out: c/)
  })

  it('has one service for each port, also if all its requests stay out of the mix', () => {
    const deleting = (...hosts) => drafted(source(collection(hosts.map((host) => item('a', `DELETE ${host}/a`)))))
    expect(deleting('localhost:4000', '127.0.0.1:4000').services).toEqual({ api: { at: 'http://localhost:4000' } })
    expect(deleting('example.com').requests.home.to).toBe('api')
  })

  it('is read in format 2.0, and by the parts of its URLs', () => {
    const query = [...pairs({ a: '1' }), { key: 'b', value: '2', disabled: true }]
    const url = { raw: 'old', host: ['{{base}}'], path: ['users', ':name'], query, variable: pairs({ name: 'ann' }) }
    const auth = { type: 'basic', basic: { username: 'ann', password: 'hunter2' } }
    expect(sentWith({ url, auth })).toMatchObject({ http: 'POST /api/users/ann?a=1', basicAuth: 'ann:${env.PASSWORD}' })
  })

  it('signs up with a fresh name, which its login then uses', () => {
    const body = () => raw('{"email": "ann@example.com", "password": "x"}')
    const { up, login } = requestsOf([
      item('up', 'POST /register', { body: body() }),
      item('login', 'POST /login', { body: body() }),
    ])
    expect(up.json.email).toContain('${counter}')
    expect([up.keep, login.json.email]).toEqual([{ email: up.json.email }, '${email}'])
  })

  it('is added to a description with its environment', () => {
    const text = 'system: 1\nservices: { web: { run: a } }\nrequests:\n  home: GET /\n'
    const files = [source(SHOP), source({ values: pairs({ base: 'https://example.com/v2' }) })]
    expect(withRequestsOf(text, files, 'web')).toContain('Health: { to: web, http: GET /v2/health }')
    expect(() => withRequestsOf(text, [source('web: node a.js')], 'web')).toThrow('has no requests')
  })
})

describe('servers', () => {
  const sending = (urls, base) =>
    drafted(
      source(
        collection(
          urls.map((url, index) => item(`r${index}`, `GET ${url}`)),
          { variable: pairs({ base }) },
        ),
      ),
    )

  it.each([
    ['{{slack_webhook}}', '{{slack_webhook}}'],
    ['{{stripe}}/v1/charges', '{{stripe}}'],
    ['https://{{tenant}}.auth0.com/oauth/token', '{{tenant}}'],
    ['localhost:{{port}}/a', '{{port}}'],
  ])('%s is left out, and its variable is named', (url, variable) => {
    for (const base of ['http://localhost:3000', '']) {
      const { requests, leftOut } = sending([url, '/a', '/b'], base)
      expect(Object.keys(requests)).toEqual(['r1', 'r2'])
      expect(leftOut).toContain(`without a value were left out: r0 (${variable}).`)
    }
  })

  it('the variable of the main one is named if it has no value', () =>
    expect(sending(['localhost:{{port}}/a'], '').leftOut).toContain('depends on {{port}}'))

  it('the main one has the most requests', () => {
    const { services, requests, leftOut } = sending(['localhost:8025/mail', '/a', '/b'], 'https://api.example.com')
    expect([services, Object.keys(requests)]).toEqual([{ api: { at: '' } }, ['r1', 'r2']])
    expect(leftOut).toContain('other hosts were left out: r0')
  })

  it('a URL from an answer goes to the main one, without a doubt', () => {
    const test = 'pm.environment.set("next", pm.response.headers.get("Location"))'
    const { requests, doubts } = drafted(
      source(collection([item('a', 'POST /a', { test }), item('b', 'GET {{next}}')])),
    )
    expect([requests.b, doubts]).toEqual([{ to: 'api', http: 'GET ${next}' }, 0])
  })

  it('an @ in a query does not end an account', () => {
    const { services, requests } = sending(['http://localhost:3000?email=a@b.com'], '')
    expect([services.api.at, requests.r0]).toEqual([
      'http://localhost:3000',
      { to: 'api', http: 'GET /?email=a@b.com' },
    ])
  })
})

describe('what exists already', () => {
  const account = () => raw('{"email": "ann@example.com", "password": "x"}')
  const keeps = (name) => `pm.environment.set("${name}", pm.response.json().${name})`

  it.each([
    ['GET /users', 'PUT /users/{{id}}', 0],
    ['POST /login', 'PUT /users/{{id}}', 0],
    ['POST /orders', 'PUT /orders/{{other}}', 0],
    ['POST /orders', 'PATCH /orders/7', 0],
    ['POST /login', 'PUT /me', 0],
    ['POST /register', 'PUT /me', undefined],
    ['POST /orders', 'PUT /orders/{{id}}/state', undefined],
    ['POST /orders', 'PUT /orders?id={{id}}', undefined],
  ])('is not overwritten: after %s, %s has the weight %s', (first, line, weight) =>
    expect(requestsOf([item('a', first, { body: account(), test: keeps('id') }), item('b', line)]).b.weight).toBe(
      weight,
    ),
  )

  it('keeps its password, also if the reset answers with a token', () => {
    const reset = item('a', 'POST /auth/reset-password', { body: account(), test: keeps('token') })
    const { a, b } = requestsOf([reset, item('b', 'GET /me', { auth: bearer('{{token}}') })])
    expect([a.setup, a.weight, b.headers.Authorization]).toEqual([undefined, 0, 'Bearer ${env.TOKEN}'])
  })

  it.each([
    ['POST /users', { auth: bearer('{{admin}}') }, 'ann@example.com'],
    ['POST /users', {}, 'ann@example.com'],
    ['POST /register', { header: pairs({ Authorization: '{{admin}}' }) }, 'ann@example.com'],
    ['POST /users', { auth: { type: 'noauth' } }, '${email}'],
    ['POST /register', {}, '${email}'],
  ])('logs in unless the sign-up needs no credentials: %s %j', (line, more, email) => {
    const items = [item('a', line, { body: account(), ...more }), item('b', 'POST /login', { body: account() })]
    expect(requestsOf(items, { auth: bearer('{{token}}') }).b.json.email).toBe(email)
  })
})

it('a secret in a path is not copied', () => {
  const url = { host: ['{{base}}'], path: ['invites', ':token'], variable: pairs({ token: 'abc123' }) }
  expect(sentWith({ url }).http).toBe('POST /api/invites/${env.TOKEN}')
})

it('a pasted file may have comments and CRLF, and a line of dashes is none', () => {
  const text = 'system: 1\nservices: { web: { run: a } }\nrequests:\n  home: GET /\n'
  const pasted = '# Ours\r\n---\r\nopenapi: 3.0.0\r\npaths: { /a: { get: {} } }\r\n'
  expect(withRequests(text, pasted, 'web')).toContain('get_a:')
  expect(() => withRequests(text, '-'.repeat(200_000), 'web')).toThrow()
})

describe('bodies', () => {
  it('are forms, without disabled fields and secrets', () => {
    const fields = [...pairs({ a: 'x & {{$guid}}', client_secret: 's3' }), { key: 'b', disabled: true }]
    expect(sentWith({ body: { mode: 'urlencoded', urlencoded: fields } }).form).toEqual({
      a: 'x & ${uuid}',
      client_secret: '${env.CLIENT_SECRET}',
    })
  })

  it('are multipart forms that a server can read', async () => {
    const { headers, body } = sentWith({ body: { mode: 'formdata', formdata: pairs({ a: '1', b: 'two\r\nlines' }) } })
    expect([...(await new Response(body, { headers }).formData())]).toEqual([
      ['a', '1'],
      ['b', 'two\r\nlines'],
    ])
  })

  it('are GraphQL, where a query is a read', () => {
    const graphql = (query) => sentWith({ body: { mode: 'graphql', graphql: { query, variables: '{"n": 1}' } } })
    expect(graphql('{ a }')).toMatchObject({ json: { query: '{ a }', variables: { n: 1 } }, read: true })
    expect(graphql('mutation { a }').read).toBeUndefined()
  })

  it('have no password in GraphQL, XML or an address', () => {
    const query = 'mutation { login(name: "ann", password:"hunter2") { id } }'
    const xml = '<a:Login><Name>ann</Name><a:Password Type="text">hunter2</a:Password></a:Login>'
    expect([
      sentWith({ body: { mode: 'graphql', graphql: { query } } }).json.query,
      sentWith({ body: { mode: 'raw', raw: xml } }).body,
      sentWith({ body: raw('{"db": "postgres://u:hunter2@h/db"}') }).json.db,
    ]).toEqual([
      query.replace('hunter2', '${env.PASSWORD}'),
      xml.replace('hunter2', '${env.PASSWORD}'),
      'postgres://u:${env.DB_PASSWORD}@h/db',
    ])
  })

  it('keep a variable without quotes, and no foreign placeholder', () => {
    expect(sentWith({ body: raw('{"n": {{$randomInt}}, "t": "${x}"}') }).body).toBe('{"n": ${counter}, "t": "${$}{x}"}')
  })
})

describe('scripts', () => {
  it.each([
    ['pm.environment.set("v", pm.response.json().id)', { field: ['id'] }],
    [
      'var d = JSON.parse(responseBody); postman.setEnvironmentVariable("v", d.items[0]["a b"])',
      { field: ['items', '0', 'a b'] },
    ],
    ['const a = pm.response.json().user || {}; if (a) pm.globals.set(`v`, a?.token)', { field: ['user', 'token'] }],
    [
      'const { data: [first] } = pm.response.json(); pm.variables.set("v", first.id.toString())',
      { field: ['data', '0', 'id'] },
    ],
    ['pm.environment.set("v", pm.response.headers.get("Location"))', { header: 'Location' }],
    ['pm.environment.set("v", pm.cookies.get("sid"))', { cookie: 'sid' }],
    ['pm.environment.set("v", `u${Date.now()}@` + pm.environment.get("host"))', { text: 'u{{$randomInt}}@{{host}}' }],
    ['pm.environment.set("v", pm.response.json().id.split("/")[1])', null],
    ['// pm.environment.set("v", pm.response.json().id)', undefined],
  ])('%s sets %j', (text, value) => expect(readScript(text).sets.get('v')).toEqual(value))

  it.each([
    ['pm.expect(pm.response.code).to.be.oneOf([200, 204])', [200, 204]],
    ['pm.expect(pm.response.code).to.eql(404)', [404]],
    ['tests["made"] = responseCode.code === 201', [201]],
    ['pm.response.to.be.accepted', [202]],
    ['pm.response.to.not.have.status(500)', []],
    ['pm.expect(pm.response.json().code).to.eql(404)', []],
    ['if (pm.response.code === 409) pm.response.to.have.status(409)', []],
  ])('%s expects %j', (text, statuses) => expect(readScript(text).statuses).toEqual(statuses))

  it('are never run, and what they would do is marked', () => {
    const prerequest = 'globalThis.wasRun = true; pm.sendRequest("http://localhost:1"); pm.variables.set("sig", sign())'
    const { text } = drafted(source(collection([item('one', 'GET /a?s={{sig}}', { prerequest })])))
    expect(text).toMatch(/TODO A script computes \{\{sig\}\}.*\n.*TODO Its script sends/)
    expect('wasRun' in globalThis).toBe(false)
  })
})

it.each([
  [{ name: 'Local', values: [] }, 'Name its collection too'],
  [{ order: [], requests: [] }, 'format 1'],
  [collection([]), 'has no requests'],
  [collection([item('one', 'GET /{{a}}')], { variable: pairs({ a: '{{a}}x'.repeat(50) }) }), 'too much text'],
])('a file that gives no draft is refused with its cause (%#)', (content, cause) =>
  expect(() => drafted(source(content))).toThrow(cause),
)

it('any value in any place gives a valid draft or a refusal', () => expectAnyChangeToBeHandled(SHOP))
