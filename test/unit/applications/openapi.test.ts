import { describe, expect, it } from 'vitest'
import { OpenApiDocument } from '@shared/drafts/openapi/document'
import { schemaOf } from '@shared/drafts/openapi/schemas'
import { drafted, expectAnyChangeToBeHandled, source } from './imported'

const json = (schema) => ({ content: { 'application/json': { schema } } })
const object = (properties, required = Object.keys(properties)) => ({ type: 'object', properties, required })
const text = { type: 'string' }
const creates = (body, answer = object({ id: text }), more = {}) => ({
  post: { requestBody: json(body), responses: { 201: json(answer) }, ...more },
})
const reads = (answer = {}, more = {}) => ({ get: { responses: { 200: json(answer) }, ...more } })
const api = (paths, more = {}) => ({ openapi: '3.1.0', paths, ...more })
const requestsOf = (paths, more = {}) => drafted(source(api(paths, more))).requests
const bodyFor = (schema, more = {}) => requestsOf({ '/things': creates(schema) }, more).post_things.json

const PETS = `
openapi: 3.0.3
info:
  description: |
    curl https://api.example.com/v1/pets
servers:
  - url: https://api.example.com/v1
  - url: http://localhost:{port}/v1/
    variables: { port: { default: "8080" } }
paths:
  /pets:
    get:
      operationId: listPets
      parameters:
        - { name: kinds, in: query, required: true, schema: { type: array, items: { enum: [big cat] } } }
        - { name: limit, in: query, schema: { type: integer } }
        - { name: X-Tenant, in: header, required: true, example: acme }
      responses: { 200: { description: pets }, 400: { description: bad } }
    post:
      operationId: addPet
      requestBody: { content: { application/json: { schema: { $ref: "#/components/schemas/Pet" } } } }
      responses: { 201: { content: { application/json: { schema: { $ref: "#/components/schemas/Pet" } } } } }
  /pets/{petId}:
    parameters: [{ name: petId, in: path, required: true }]
    get: { operationId: showPet, responses: { 2XX: {} } }
components:
  schemas:
    Pet:
      required: [id, nick, age]
      properties:
        id: { type: integer, readOnly: true }
        nick: { type: string, example: Rex }
        age: { type: integer, minimum: 3 }
        note: { type: string }
`

describe('operations', () => {
  it('become named requests with required values, documented statuses and kept ids', () => {
    const { services, requests, doubts } = drafted(source(PETS))
    expect([services, doubts]).toEqual([{ api: { at: 'http://localhost:8080' } }, 0])
    expect(requests).toEqual({
      listPets: { to: 'api', http: 'GET /v1/pets?kinds=big%20cat', headers: { 'X-Tenant': 'acme' }, ok: 200 },
      addPet: { to: 'api', http: 'POST /v1/pets', json: { nick: 'Rex', age: 3 }, ok: 201, keep: { petId: 'id' } },
      showPet: { to: 'api', http: 'GET /v1/pets/${petId}' },
    })
  })

  it('are read from Swagger 2.0 too', () => {
    const { services, requests } = drafted(
      source({
        swagger: '2.0',
        host: 'localhost:9000',
        basePath: '/api',
        securityDefinitions: { key: { type: 'apiKey', in: 'query', name: 'api_key' } },
        definitions: { Note: object({ words: text }) },
        paths: {
          '/notes': {
            post: {
              parameters: [{ in: 'body', name: 'note', schema: { $ref: '#/definitions/Note' } }],
              responses: { 200: { schema: object({ data: object({ id: text }) }) } },
            },
          },
          '/notes/{id}/tags': {
            post: {
              security: [{ key: [] }],
              consumes: ['application/x-www-form-urlencoded'],
              parameters: [{ in: 'formData', name: 'tag', type: 'string', required: true }],
            },
          },
        },
      }),
    )
    expect(services.api.at).toBe('http://localhost:9000')
    expect(requests.post_notes).toMatchObject({ json: { words: 'string' }, keep: { noteId: 'data.id' } })
    expect(requests.post_tags).toMatchObject({
      http: 'POST /api/notes/${noteId}/tags?api_key=${env.API_KEY}',
      form: { tag: 'string' },
    })
  })

  it('are named if they are left out', () => {
    const file = { content: { 'multipart/form-data': { schema: object({ file: { format: 'binary' } }) } } }
    const paths = { '/a': reads(), '/old': reads({}, { deprecated: true }), '/photos': { post: { requestBody: file } } }
    const { requests, leftOut } = drafted(source(api(paths)))
    expect(Object.keys(requests)).toEqual(['get_a'])
    expect(leftOut).toMatch(/deprecated: GET \/old.*\n.*Uploads.*POST \/photos/)
  })

  it('beyond the limit of a description are left out, but not those that keep what others need', () => {
    const paths = Object.fromEntries(Array.from({ length: 150 }, (_, n) => [`/pets/{id}/part${n}`, reads()]))
    const { requests, leftOut } = drafted(source(api({ ...paths, '/pets': creates(object({})) })))
    expect(Object.keys(requests)).toHaveLength(100)
    expect(requests.post_pets.keep).toEqual({ petId: 'id' })
    expect(leftOut).toContain('51')
  })
})

describe('the server of a public API', () => {
  const file = source(api({ '/a': reads() }, { servers: [{ url: 'https://api.example.com/v2' }] }))

  it('is named, and does not become the target', () => {
    const { services, requests, leftOut } = drafted(file)
    expect([services, requests.get_a.http]).toEqual([{ api: { at: '' } }, 'GET /v2/a'])
    expect(leftOut).toContain('api.example.com is not on this computer')
  })

  it("gives way to the user's own service", () => {
    const { services, requests } = drafted(source('web: node server.js'), file)
    expect([Object.keys(services), requests.get_a.to]).toEqual([['web'], 'web'])
  })
})

describe('an operation with a server of its own', () => {
  const at = (url) => ({ servers: [{ url }] })

  it.each([[at('http://localhost:3000')], [at('https://api.example.com')], [{}]])(
    'is left out if that is another host than %j',
    (more) => {
      const { requests, leftOut } = drafted(
        source(api({ '/a': reads(), '/b': reads({}, at('https://files.other.com')) }, more)),
      )
      expect(Object.keys(requests)).toEqual(['get_a'])
      expect(leftOut).toContain('other hosts were left out: GET /b')
    },
  )

  it('goes to the same service if that is the same port, or only a path', () => {
    const paths = { '/a': reads(), '/b': reads({}, at('http://127.0.0.1:3000')), '/c': reads({}, at('/v2')) }
    const { services, doubts } = drafted(source(api(paths, at('http://localhost:3000'))))
    expect([services, doubts]).toEqual([{ api: { at: 'http://localhost:3000' } }, 0])
  })
})

describe('parameters', () => {
  it('with content are sent as JSON', () => {
    const parameters = [{ in: 'query', name: 'f', required: true, ...json(object({ n: { example: 1 } })) }]
    expect(requestsOf({ '/a': reads({}, { parameters }) }).get_a.http).toBe('GET /a?f=%7B%22n%22%3A1%7D')
  })

  it("don't name the request", () => {
    const parameters = [{ in: 'path', name: 'name', example: 'a' }]
    expect(Object.keys(requestsOf({ '/files/{name}': reads({}, { parameters }) }))).toEqual(['get_files'])
  })
})

describe('ids', () => {
  it('come from a link before any guess', () => {
    const links = { show: { operationId: 'show', parameters: { ref: '$response.body#/order/number' } } }
    const requests = requestsOf({
      '/checkout': { post: { responses: { 200: { links } } } },
      '/orders': creates(object({}), object({ ref: text })),
      '/orders/{ref}': reads({}, { operationId: 'show' }),
    })
    expect(requests.post_checkout.keep).toEqual({ checkoutNumber: 'order.number' })
    expect(requests.show.http).toBe('GET /orders/${checkoutNumber}')
  })

  it('of a list are only read: nothing that was there before is changed', () => {
    const requests = requestsOf({
      '/cities': reads(object({ items: { items: object({ id: text }) } })),
      '/cities/{id}': { ...reads(), put: {}, delete: {} },
    })
    expect(requests.get_cities.keep).toEqual({ cityId: 'items[0].id' })
    expect([requests.get_cities_2.weight, requests.put_cities.weight, requests.delete_cities.weight]).toEqual([
      undefined,
      0,
      0,
    ])
  })

  it('reach the fields of bodies, but no two requests wait for each other', () => {
    const requests = requestsOf({
      '/teams': creates(object({ owner_id: text })),
      '/owners': creates(object({ teamId: text })),
    })
    expect([requests.post_teams.json, requests.post_owners.json]).toEqual([
      { owner_id: '${ownerId}' },
      { teamId: 'string' },
    ])
  })

  it('never come from a request that is not sent', () =>
    expect(requestsOf({ '/purge': creates(object({})), '/jobs/{purgeId}': reads() }).get_jobs.http).not.toContain('${'))

  it('without a source are marked', () => {
    const { requests, text: draft } = drafted(
      source(api({ '/a/{code}': reads({}, { parameters: [{ in: 'path', name: 'code', example: 'x/y' }] }) })),
    )
    expect(requests.get_a.http).toBe('GET /a/x%2Fy')
    expect(draft).toContain('TODO No operation was found that gives {code}')
  })
})

describe('security', () => {
  const secured = (scheme, paths = {}) =>
    requestsOf(
      { '/me': reads({}, { security: [{ main: [] }] }), ...paths },
      { components: { securitySchemes: { main: scheme } } },
    )
  const account = object({ email: { format: 'email' }, password: { example: 'hunter2' } })
  const login = { '/login': creates(account, object({ access_token: text })) }

  it.each([
    [{ type: 'http', scheme: 'Bearer' }, { headers: { Authorization: 'Bearer ${env.API_TOKEN}' } }],
    [{ type: 'http', scheme: 'basic' }, { basicAuth: '${env.API_USER}:${env.PASSWORD}' }],
    [{ type: 'apiKey', in: 'header', name: 'X-Key' }, { headers: { 'X-Key': '${env.X_KEY}' } }],
    [{ type: 'apiKey', in: 'cookie', name: 'sid' }, { headers: { Cookie: 'sid=${env.SID}' } }],
  ])('%j comes from the environment', (scheme, sent) => expect(secured(scheme).get_me).toMatchObject(sent))

  it('comes from a login if there is one', () => {
    const requests = secured({ type: 'http', scheme: 'bearer' }, login)
    expect(requests.get_me.headers).toEqual({ Authorization: 'Bearer ${token}' })
    expect(requests.post_login).toMatchObject({
      json: { email: '${env.API_USER}', password: '${env.PASSWORD}' },
      keep: { token: 'access_token' },
      setup: true,
    })
  })

  it.each([
    ['/auth/reset-password', object({ token: text })],
    ['/auth/confirm', object({ token: text })],
    ['/auth/verify', object({ token: text })],
    ['/admin/login', {}],
  ])('comes from the login, and not from %s before it', (path, answer) => {
    const requests = secured({ type: 'http', scheme: 'bearer' }, { [path]: creates(account, answer), ...login })
    const setup = Object.values<{ setup?: true; http: string }>(requests).filter((one) => one.setup)
    expect(setup.map(({ http }) => http)).toEqual(['POST /login'])
  })

  it('comes from a login that has the password in its name', () =>
    expect(secured({ type: 'oauth2' }, { '/auth-with-password': login['/login'] }).get_me.headers).toEqual({
      Authorization: 'Bearer ${token}',
    }))

  it('never comes from the reset of a password', () => {
    const reset = { '/auth/reset-password': creates(account, object({ token: text })) }
    expect(secured({ type: 'http', scheme: 'bearer' }, reset)['post_reset-password'].weight).toBe(0)
  })

  it('needs no variable if the run can sign up, and keeps the password as it is', () => {
    const requests = secured(
      { type: 'oauth2' },
      { ...login, '/signup': creates(account), '/me/password': creates(account) },
    )
    expect(requests.post_signup.json.email).toContain('${counter}')
    expect(requests.post_signup).toMatchObject({ keep: { email: requests.post_signup.json.email }, setup: true })
    expect(requests.post_login.json).toEqual({ email: '${email}', password: requests.post_signup.json.password })
    expect(requests.post_password.weight).toBe(0)
    expect(JSON.stringify(requests)).not.toMatch(/env\.|hunter2/)
  })
})

describe('bodies', () => {
  it('follow allOf, alternatives, formats, patterns and limits', () => {
    const properties = {
      day: { anyOf: [{ type: 'null' }, { type: 'string', format: 'date' }] },
      phone: { type: 'string', pattern: '^\\d*$', minLength: 4 },
      pair: { type: ['array', 'null'], minItems: 2, items: { type: 'number', exclusiveMinimum: 5 } },
    }
    expect(bodyFor({ allOf: [object(properties), object({ kind: { const: 'cat' } })] })).toEqual({
      day: '2019-08-24',
      phone: '0000',
      pair: [6, 6],
      kind: 'cat',
    })
  })

  it('have unique values that fit their length, no secrets, and no foreign placeholders', () => {
    const example = { note: 'Hi ${env.HOME}', api_key: 'sk_live_1' }
    const body = bodyFor(object({ title: { maxLength: 24 }, name: { maxLength: 8 }, email: text, more: { example } }))
    expect([body.name, body.title, body.email]).toEqual([
      'string',
      expect.stringContaining('${counter}'),
      expect.stringMatching(/counter.*@/),
    ])
    expect(body.more).toEqual({ note: 'Hi ${$}{env.HOME}', api_key: '${env.API_KEY}' })
  })

  it('have no password of an address, and a made-up secret differs from other samples', () =>
    expect(bodyFor(object({ dsn: { example: 'postgres://u:hunter2@h/db' }, token: text, note: text }))).toEqual({
      dsn: 'postgres://u:${env.DSN_PASSWORD}@h/db',
      token: 'made-up-secret',
      note: 'string',
    }))

  it('are bounded for schemas that contain themselves or explode', () => {
    const self = { $ref: '#/components/schemas/Self' }
    const wide = object(Object.fromEntries(Array.from({ length: 500 }, (_, n) => [`p${n}`, self])))
    const kinds = [
      self,
      wide,
      { allOf: [self, self] },
      { items: self, minItems: 1e9 },
      { minLength: 1e9 },
      { pattern: '(a{99999}){99999}' },
    ]
    for (const Self of kinds) {
      const draft = drafted(
        source(api({ '/a': creates(self, self), '/a/{id}': reads() }, { components: { schemas: { Self } } })),
      )
      expect(draft.text.length).toBeLessThan(10_000)
    }
  })
})

describe('references', () => {
  it('lead to local files, each from its own folder, and never to a URL or another kind of file', () => {
    const files = {
      'paths/a.yaml':
        'post: { requestBody: { content: { application/json: { schema: { $ref: "../all.yaml#/A" } } } } }',
      'all.yaml': 'A: { required: [n], properties: { n: { $ref: "#/N" } } }\nN: { example: 7 }',
    }
    const refs = ['./paths/a.yaml', 'https://ann:pw@example.com/b.json', '/srv/c.yaml', '../.env']
    const asked: string[] = []
    const paths = Object.fromEntries(refs.map(($ref, index) => [`/${'abcd'[index]}`, { $ref }]))
    const { requests, leftOut } = drafted(source(api(paths), (path) => (asked.push(path), files[path] ?? null)))
    expect([requests.post_a.json, asked]).toEqual([{ n: 7 }, Object.keys(files)])
    expect(leftOut).toMatch(/not followed.*https:\/\/example.com\/b.json, \/srv\/c.yaml,? and \.\.\/\.env/)
  })
})

it.each([
  ['{"openapi": "3.0.0", "paths": {', 'not valid JSON'],
  ['openapi: 4.0.0', 'version 4.0.0'],
  ['openapi: 3.0.0\npaths: {}', 'has no requests'],
  ['openapi: 3.0.0\npaths: { /a: { get: { deprecated: true } } }', 'has no requests'],
  ['swagger: "2.0"\ndefinitions: &all { a: *all }', 'input'],
])('%j is refused with its cause', (content, cause) => expect(() => drafted(source(content))).toThrow(cause))

it('any value in any place gives a valid draft or a refusal', () => {
  const whole = api(
    {
      '/login': creates(object({ email: text, password: text }), object({ token: text })),
      '/pets': creates(object({ name: text, tags: { type: 'array', items: text } })),
      '/pets/{id}': reads(
        {},
        { parameters: [{ name: 'a', in: 'header', required: true, example: 'b' }], operationId: 'x' },
      ),
    },
    {
      security: [{ s: [] }],
      servers: [{ url: '/v1' }],
      components: { securitySchemes: { s: { type: 'apiKey', in: 'header', name: 'token' } } },
    },
  )
  expectAnyChangeToBeHandled(whole)
})

describe('an example', () => {
  const withField = (field: string) =>
    drafted(
      source(`openapi: 3.0
paths:
  /things: { post: { requestBody: { content: { application/json: { schema: { properties: { a: { ${field} } } } } } } } }`),
    ).text

  it.each([
    ['type: string, example: 01234', '"01234"'],
    ['type: string, example: +491701234567', '"+491701234567"'],
    ['type: string, example: 1.10', '"1.10"'],
    ['type: string, enum: [12e3]', '"12e3"'],
    ['type: string, default: 7', '"7"'],
    ['type: string, example: true', '"true"'],
    ['type: integer, example: 9007199254740993', '9007199254740993'],
    ['type: integer, example: "12"', '12'],
    ['type: number, example: 1.10', '1.10'],
    ['type: number, minimum: 2.0', '2'],
    ['type: boolean, example: "false"', 'false'],
    ['type: boolean, example: yes', 'true'],
    ['example: 01234', '"01234"'],
  ])('keeps its digits, and has the type of its schema: %s', (field, sent) =>
    expect(withField(field)).toContain(`{ a: ${sent} }`),
  )

  it('keeps its digits in a query, also in JSON of Swagger 2.0', () => {
    const parameter = '{"name": "n", "in": "query", "required": true, "type": "integer", "default": 9007199254740993}'
    const { requests } = drafted(
      source(`{"swagger": "2.0", "paths": {"/a": {"parameters": [${parameter}], "get": {}}}}`),
    )
    expect(requests.get_a.http).toBe('GET /a?n=9007199254740993')
  })
})

it.each([
  ['localhost:3000/api', 'http://localhost:3000', '/api/a'],
  ['//127.0.0.1:3000', 'http://127.0.0.1:3000', '/a'],
  ['api.example.com/v1', '', '/v1/a'],
  ['api/v1.2', '', '/api/v1.2/a'],
])('the server %s is read without a scheme', (url, at, path) => {
  const { services, requests } = drafted(source(api({ '/a': reads() }, { servers: [{ url }] })))
  expect([services.api.at, requests.get_a.http]).toEqual([at, `GET ${path}`])
})

it('a schema in a cycle of allOf is merged once, with the fields of all members', () => {
  const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` })
  const schemas = {
    A: { allOf: [ref('B'), ref('A')], required: ['a'] },
    B: { allOf: [ref('A')], ...object({ b: text }) },
  }
  const document = new OpenApiDocument(source(''), api({}, { components: { schemas } }))
  expect(schemaOf(document, ref('A'))).toMatchObject({ required: ['a', 'b'], properties: { b: text } })
  expect(schemaOf(document, ref('A'))).toBe(schemaOf(document, ref('A')))
})
