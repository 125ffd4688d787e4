/** GraphQL and JSON-RPC fail with the status 200. A request can also require that a field is absent. */
import { gzipSync } from 'node:zlib'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import { recognizeRpc } from '@shared/protocols/rpc/request'
import { NamedReader } from '../../../src-main/load/named/reader'
import { read, type Reply, serviceOf, usersOf, workloadOf } from './named-setup'

const recognized = (sent: unknown, target = '/api', contentType = 'application/json'): string | null => {
  const rpc = recognizeRpc({ target, contentType, body: typeof sent === 'string' ? sent : JSON.stringify(sent) })
  return rpc && [rpc.kind, ...rpc.operations, ...(rpc.isRead ? ['(read)'] : [])].join(' ')
}

async function resultOf(request: string, ...answer: Exclude<ReturnType<Reply>, void>) {
  const send = usersOf(workloadOf(`requests: { one: { ${request} } }`), [await serviceOf(() => answer)])
  return send('one')
}

const HASH = 'ecf4edb46db40b5132295c0291d62fb65d6759a9eedfa4d5d612dd5ec54a6b38'
const QUERY = 'http: POST /api, json: { query: "{ gene(id: ${counter}) { name links } }" }'
const CALL = 'http: POST /api, json: { jsonrpc: "2.0", method: pay, id: 1 }'
const DOWN = { message: 'cache is down', path: ['gene', 'links', 0], extensions: { code: 'UNAVAILABLE' } }

describe('a request is recognized by what it sends', () => {
  it.each([
    [{ query: 'query Gene($id: ID = "}") { gene(id: $id) { id } }' }, 'GraphQL Gene (read)'],
    [{ query: '# a\n{ first: gene(where: { id: 1 }) @cached { ...on Gene { id } } }' }, 'GraphQL gene (read)'],
    [{ query: 'fragment F on Order { id } mutation { pay { ...F } }' }, 'GraphQL pay'],
    [{ query: 'query A { a } mutation B { b }', operationName: 'B' }, 'GraphQL B'],
    [[{ query: '{ a }' }, { query: 'mutation { b }' }, { query: '{ a }' }], 'GraphQL a b'],
    [{ extensions: { persistedQuery: { version: 1, sha256Hash: HASH } } }, 'GraphQL persisted-ecf4edb4'],
    [{ operationName: 'Cart', documentId: 'abc' }, 'GraphQL Cart'],
    [{ doc_id: '7', variables: {} }, 'GraphQL'],
    [{ jsonrpc: '2.0', method: 'tools/call', id: 1 }, 'JSON-RPC tools/call'],
    [{ method: 'getblock', params: [], id: 1 }, 'JSON-RPC getblock'],
  ])('%j is %s', (sent, expected) => expect(recognized(sent)).toBe(expected))

  it('also in the address, in a form, and as a bare document', () => {
    expect(recognized('', '/q?query=%7Bme%7Bid%7D%7D')).toBe('GraphQL me (read)')
    expect(recognized('', '/q?operationName=Me&extensions={"persistedQuery":{}}')).toBe('GraphQL Me')
    expect(recognized('query=%7Bme%7D', '/q', 'application/x-www-form-urlencoded')).toBe('GraphQL me (read)')
    expect(recognized('mutation Pay { pay }', '/q', 'application/graphql')).toBe('GraphQL Pay')
  })

  it.each([
    { query: 'query builder' },
    { query: '{app="web"}' },
    { query: '{"name":"tea"}' },
    { query: 'select { a }' },
    { query: { match: { name: 'tea' } } },
    { method: 'card', amount: 5, id: 1 },
    { id: 'welcome-mail', variables: { name: 'Ann' } },
    { documentId: '7' },
  ])('%j is neither, even on the path /graphql', (sent) => expect(recognized(sent, '/graphql')).toBeNull())

  it.each([
    ['user.17.get', 'JSON-RPC user.*.get'],
    ['load_550e8400-e29b-41d4-a716-446655440000', 'JSON-RPC load_*'],
    ['Me__accounts__0', 'JSON-RPC Me__accounts__0'],
    ['web3_sha3', 'JSON-RPC web3_sha3'],
    ['mail ann@example.com', 'JSON-RPC'],
  ])('the name %s holds no value', (method, expected) => expect(recognized({ jsonrpc: '2.0', method })).toBe(expected))

  it('a query counts as a read, and a mutation as a write', () => {
    const { value } = read(`requests: { a: { ${QUERY} }, b: { ${QUERY.replace('"{', '"mutation {')} } }`)
    expect(value!.requests.map(({ isRead }) => isRead)).toEqual([true, false])
  })
})

describe('an answer with the status 200', () => {
  it.each([
    [QUERY, { data: null, errors: [{ message: 'no' }] }, '200 with GraphQL error: no'],
    [QUERY, { data: { gene: { name: 'a' } }, errors: [DOWN] }, '200 with GraphQL error UNAVAILABLE: cache is down'],
    [QUERY, [{ data: {} }, { errors: [{ message: 'no' }] }], '200 with GraphQL error: no'],
    [CALL, { error: { code: -32603, message: 'no' } }, '200 with JSON-RPC error -32603: no'],
  ])('fails if it reports an error, which is no wrong answer: %s, %j', async (request, body, error) => {
    const result = await resultOf(request, 200, body)
    expect(result).toMatchObject({ outcome: request === CALL ? 'unknown' : 'fail', error })
    expect(isWrongAnswer(result)).toBe(false)
  })

  it('fails if the error follows long data, is compressed, or comes in a stream', async () => {
    const long = JSON.stringify({ data: 'x'.repeat(500_000), errors: [DOWN] })
    const events = `event: next\ndata: {"data":{}}\n\ndata: ${JSON.stringify({ incremental: [{ errors: [DOWN] }] })}\n\n`
    const results = [
      await resultOf(QUERY, 200, long),
      await resultOf(QUERY, 200, gzipSync(long), { 'Content-Encoding': 'gzip' }),
      await resultOf(QUERY, 200, events, { 'Content-Type': 'text/event-stream' }),
    ]
    expect(results.map(({ outcome }) => outcome)).toEqual(['fail', 'fail', 'fail'])
  })

  it.each([
    [QUERY, { data: {}, errors: [] }],
    [QUERY, { data: {}, errors: null }],
    [QUERY, { data: { pay: { errors: ['declined'] } } }],
    [CALL, { result: 1, error: null }],
    ['http: POST /graphql, json: { rows: 3 }', { data: [], errors: [{ message: 'row 2 is empty' }] }],
    [`${QUERY}, okErrors: UNAVAILABLE`, { errors: [DOWN] }],
    [`${QUERY}, okErrors: gene.links`, { errors: [DOWN] }],
    [`${QUERY}, okErrors: any`, { errors: [DOWN] }],
    [`${QUERY}, has: { "errors[0].extensions.code": UNAVAILABLE }`, { errors: [DOWN] }],
    [`${CALL}, okErrors: [-32001]`, { error: { code: -32001 } }],
  ])('is good: %s, %j', async (request, body) => expect((await resultOf(request, 200, body)).outcome).toBe('ok'))

  it.each(['okErrors: NOT_FOUND', 'okErrors: gene.link', 'has: { errors: null }', 'has: data'])(
    'fails with an error that %s does not allow',
    async (key) => {
      const { error } = await resultOf(`${QUERY}, ${key}`, 200, { data: {}, errors: [DOWN] })
      expect(error).toMatch(/^200 with GraphQL error/)
    },
  )

  it.each([
    ['', { data: { order: { id: 1 } } }, 'holds'],
    ['', { data: { me: { order: null } } }, 'unreadable'],
    [', has: data.order', { data: { order: null } }, 'fails'],
    [', has: { data.order: null }', { data: { order: null } }, 'holds'],
    ['', { errors: [{ extensions: { code: 'NOT_FOUND' } }] }, 'fails'],
    [', has: data.order', { errors: [DOWN] }, 'unreadable'],
  ])('to a check%s, %j: the check %s', async (keys, body, found) => {
    const workload = workloadOf(`requests: { one: { ${QUERY}${keys} } }`)
    const { port } = await serviceOf(() => [200, body])
    const reader = new NamedReader(workload, [{ id: 'web', port }], () => undefined)
    onTestFinished(() => reader.close())
    const finding = await reader.read({ kind: 'request', request: workload.requests[0]! }, new Map(), 0)
    expect(finding.found).toBe(found)
  })

  it('lets the user log in again after UNAUTHENTICATED', async () => {
    const body = { errors: [{ message: 'expired', extensions: { code: 'UNAUTHENTICATED' } }] }
    expect(await resultOf(QUERY, 200, body)).toMatchObject({ isLoggedOut: true, isRequestError: true })
  })
})

it.each([
  ['has: { problems: null }', { id: 1 }, undefined],
  ['has: { problems: null }', { problems: null }, undefined],
  ['has: { problems: null }', { problems: 2 }, '200, but problems is 2'],
  ['has: { problems: null }', '<html>', '200, but the answer is not JSON'],
  ['has: { user.locked: null }', {}, '200, but user.locked is missing'],
  ['lacks: [problems, user.password]', { user: {} }, undefined],
  ['lacks: [problems, user.password]', { user: { password: null } }, '200, but user.password is present'],
  ['lacks: problems', '<html>', '200, but the answer is not JSON'],
])('%s judges %j', async (key, body, error) => {
  expect((await resultOf(`http: GET /, ${key}`, 200, body)).error).toBe(error)
})
