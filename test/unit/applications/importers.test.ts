/** All importers of requests withhold the same requests, and hide the same secrets. */
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { withRequests } from '@shared/drafts/more-requests'
import { parseDescription } from '@shared/descriptions/parse'
import { drafted, source } from './imported'
import { draftOf, entry } from './recorded-setup'

interface Sent {
  line: string
  json?: object
  headers?: Record<string, string>
  title?: string
}

const HOST = 'http://localhost:8000'

const FILES: Record<string, (sent: Sent) => unknown> = {
  HAR: ({ line, json, headers }) => ({ log: { entries: [entry(line, { json, headers, answer: 'ok' })] } }),
  curl: ({ line, json, headers = {} }) =>
    [
      `curl -X ${line.replace(' ', ` '${HOST}`)}'`,
      ...Object.entries(headers).map(([name, value]) => `-H '${name}: ${value}'`),
      ...(json ? [`--json '${JSON.stringify(json)}'`] : []),
    ].join(' '),
  Postman({ line, json, headers = {}, title = 'a' }) {
    const [method, path] = line.split(' ')
    const header = Object.entries(headers).map(([key, value]) => ({ key, value }))
    const body = json && { mode: 'raw', raw: JSON.stringify(json), options: { raw: { language: 'json' } } }
    return { item: [{ name: title, request: { method, url: HOST + path, header, body } }] }
  },
  OpenAPI({ line, json, headers = {}, title }) {
    const [method, path, query] = line.split(/[ ?]/)
    const parameters = Object.entries({
      header: Object.entries(headers),
      query: [...new URLSearchParams(query)],
    }).flatMap(([place, all]) => all.map(([name, example]) => ({ name, in: place, required: true, example })))
    const requestBody = json && { content: { 'application/json': { example: json } } }
    return {
      openapi: '3.1.0',
      paths: { [path!]: { [method!.toLowerCase()]: { summary: title, parameters, requestBody } } },
    }
  },
}

function draftBy(importer: string, sent: Sent) {
  const { requests, text, leftOut } = drafted(source(FILES[importer]!(sent)))
  return { weight: Object.values<{ weight?: number }>(requests)[0]!.weight, text, leftOut }
}

// Made up, and put together here so that no scanner takes them for real ones.
const JWT = ['{"alg":"HS256"}', '{"sub":"a"}', 'made-up']
  .map((part) => Buffer.from(part).toString('base64url'))
  .join('.')
const KEY = ['sk', 'live', 'madeup'.repeat(4)].join('_')
const RANDOM = 'q7Zr2LmX9vB4nK8sW1dT'

describe.each(Object.keys(FILES))('a draft from %s', (importer) => {
  it.each([
    ['DELETE /users', undefined, 'its method is DELETE'],
    ['POST /admin/deleteAllUserAccounts', {}, 'the word "delete"'],
    ['POST /users/remove-all-saved-cards', { why: 'a' }, 'the word "remove"'],
    ['POST /admin/db/drop', {}, 'the word "drop"'],
    ['POST /account/close', { why: 'a' }, 'the word "close"'],
    ['POST /api/seed', {}, 'the word "seed"'],
    ['POST /admin/mode', { to: 'a' }, '"admin" in its path'],
    ['POST /tabula-rasa', { confirm: true }, 'it is a command without data'],
    ['POST /users/7/promote', { to: 'a' }, 'it may change something that the load has not created'],
    ['PUT /settings', { theme: 'a' }, 'it may change something that the load has not created'],
  ])('withholds %s, and says why', (line, json, reason) => {
    const { weight, text, leftOut } = draftBy(importer, { line, json })
    expect([weight, leftOut]).toEqual([0, expect.stringContaining('may harm your data')])
    expect(text).toContain(`# Not sent: ${reason}`)
  })

  it.each([
    ['GET /admin/users', undefined],
    ['POST /orders', undefined],
    ['POST /checkout', {}],
    ['POST /transfer', { amount: 5 }],
  ])('sends %s', (line, json) => expect(draftBy(importer, { line, json }).weight).toBeUndefined())

  it.each<[string, Sent]>([
    [JWT, { line: 'GET /a', headers: { 'X-Who': JWT } }],
    [KEY, { line: 'GET /a', headers: { 'X-Pay': KEY } }],
    [KEY, { line: `GET /a?k=${KEY}` }],
    [RANDOM, { line: 'GET /a', headers: { 'X-Session': RANDOM } }],
    [RANDOM, { line: 'GET /a', headers: { 'X-CSRF-Token': RANDOM } }],
    [RANDOM, { line: `GET /a?sid=${RANDOM}` }],
    [RANDOM, { line: `GET /a?app_key=${RANDOM}` }],
    [RANDOM, { line: 'GET /a', headers: { 'X-Authorization': `Negotiate ${RANDOM}` } }],
    [RANDOM, { line: 'POST /notes', json: { forward: `Bearer ${RANDOM}` } }],
    [RANDOM, { line: 'POST /notes', json: { model: `hf_${RANDOM}${RANDOM}` } }],
    [JWT, { line: 'POST /notes', json: { deep: [{ list: [JWT] }] } }],
    [KEY, { line: 'POST /notes', json: { text: `pay with ${KEY}` } }],
    [RANDOM, { line: 'POST /notes', json: { url: `https://ann:${RANDOM}@a.example` } }],
    [RANDOM, { line: 'POST /notes', json: { xml: `<a><sessionId>${RANDOM}</sessionId></a>` } }],
  ])('hides the secret of case %#', (secret, sent) => {
    const { text } = draftBy(importer, sent)
    expect(text).not.toContain(secret)
    expect(text).toContain('${env.')
  })

  it('takes no article number for a key', () =>
    expect(draftBy(importer, { line: 'GET /a?item=sk-blue-winter-jacket-large' }).text).not.toContain('${env.'))

  it('asks about a random value, and about no other', () => {
    const { text } = draftBy(importer, { line: `GET /a?sig=${RANDOM}&topic=summer-sale-2024-shoes` })
    expect(text.match(/The value of \w+ looks random/g)).toEqual(['The value of sig looks random'])
  })
})

it.each(['Postman', 'OpenAPI'])('the title of a request in %s can withhold it', (importer) => {
  const weightOf = (title: string) => draftBy(importer, { line: 'POST /jobs', json: { n: 1 }, title }).weight
  expect(
    ['Drop database', 'Admin: delete all users', '删除所有用户', 'Order with an empty cart'].map(weightOf),
  ).toEqual([0, 0, 0, undefined])
})

it('a variable of Postman with a key is named after the variable', () => {
  const file = FILES['Postman']!({ line: 'GET /{{hook}}?k={{maps}}' }) as object
  const variable = Object.entries({ hook: JWT, maps: KEY }).map(([key, value]) => ({ key, value }))
  expect(drafted(source({ ...file, variable })).requests.a.http).toBe('GET /${env.HOOK}?k=${env.MAPS}')
})

it.each([
  `localhost/hooks/${KEY}`,
  `'localhost/a;jsessionid=${RANDOM}'`,
  `${KEY}@localhost/a`,
  `-u ann:${RANDOM} localhost/a`,
  `-d passwort=${RANDOM} localhost/a`,
  `-d 'user%5Bpassword%5D=${RANDOM}&a=1&a=2' localhost/a`,
  `-H 'Content-Type: text/plain' -d 'token: ${RANDOM}' localhost/a`,
  `--json '{"n": \${counter}, "sid": "${RANDOM}"}' localhost/a`,
])('a draft has no secret of curl %s', (command) =>
  expect(drafted(source(`curl ${command}`)).text).not.toMatch(new RegExp(`${KEY}|${RANDOM}`)),
)

it('a typed request may change what a request of the description has created, and nothing else', () => {
  const text = 'requests:\n  order: { http: POST /orders, keep: id }\n  list: { http: GET /users, keep: user }\n'
  const { requests } = parse(withRequests(text, 'POST /orders/${id}/cancel\nPUT /users/${user}', null))
  expect([requests.post_cancel.weight, requests.put_users.weight]).toEqual([undefined, 0])
})

it('a request that needs the value of a withheld one is withheld too', () => {
  const entries = [entry('POST /seed', { answer: { id: 'a1b2c3d4' } }), entry('GET /shops/a1b2c3d4')]
  expect(drafted(source({ log: { entries } })).text).toMatch(/it needs another request that is not sent.*\n *get_shop:/)
})

describe('a destructive request', () => {
  const weightOf = (command) => {
    const { text } = draftOf(`curl ${command}`)
    expect(parseDescription(text).description).not.toBeNull()
    return Object.values(parse(text).requests)[0].weight
  }

  it.each([
    '-X DELETE localhost/orders/1',
    'localhost/notes/1/delete/',
    '-X POST localhost/users/sign_out',
    'localhost/index.php?action=logout',
    '-d _method=delete localhost/notes/1',
    '-d old_password=a -d new_password=b localhost/settings',
    '-d a=1 localhost/account/change-password',
    `--json '{"query": "mutation { deleteNote(id: 1) }"}' localhost/graphql`,
    `--json '{"query": "mutation { add(a: {b: 1}) { id } r: deleteNote(id: 1) }"}' localhost/graphql`,
    `--json '[{"jsonrpc": "2.0", "method": "note.delete"}]' localhost/rpc`,
    '-X POST -H "X-HTTP-Method-Override: DELETE" localhost/notes/1',
    '-d a=1 localhost/cart/clear',
    '-d password=a localhost/auth/password',
    '-d password=a localhost/login/change-password',
    'localhost/admin/deleteAllUserAccounts',
    '-d a=1 localhost/dropdb',
    ...[
      'deleteitem',
      'bulkdelete',
      'clearcart',
      'factory-reset-all-data',
      'deletions',
      'usuarios/eliminarTodos',
      'nutzer/l%C3%B6schen',
      '用户/删除',
    ].map((path) => `-d a=1 localhost/${path}`),
    'localhost/user/del?id=1',
    'localhost/db/seed',
    'localhost/?query=DROP%20TABLE%20users',
    '-d name=a -d delete=1 localhost/users',
    '-d "sql=TRUNCATE users" localhost/query',
    '-H "Content-Type: text/plain" -d "DROP TABLE users" localhost',
    '-d a=1 localhost/settings/update',
    '-d id=7 localhost/promote',
    '-d "sql=DROP TABLE users" localhost/query',
    `--json '{"query": "mutation { updateUser(id: 7) { id } }"}' localhost/graphql`,
  ])('gets the weight 0: %s', (command) => expect(weightOf(command)).toBe(0))

  it.each([
    'localhost/blog/how-to-delete-a-branch',
    'localhost/search?q=delete',
    'localhost/notes/deleted',
    'localhost/providers/dropbox',
    '-X POST localhost/cart/checkout',
    '-X POST localhost/place-order',
    '-d "text=Truncate long lines" -d delete=false localhost/notes',
    '-d text=a localhost/blog/how-to-delete-a-branch/comments',
    '-d text=a localhost/products/7/reviews',
    "-X PUT -d a=1 'localhost/notes/${uuid}'",
    `--json '{"jsonrpc": "2.0", "id": 1, "method": "note.add"}' localhost/rpc`,
    '-d password=a localhost/login',
    '-d password=a localhost/login/password',
    `--json '{"query": "{ resetAt }"}' localhost/graphql`,
  ])('is not %s', (command) => expect(weightOf(command)).toBeUndefined())
})
