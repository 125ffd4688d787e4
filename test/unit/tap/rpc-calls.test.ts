/** The tap names calls of GraphQL and JSON-RPC by their operation, and records the errors in their answers. */
import { createServer, type RequestListener } from 'node:http'
import { text } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { routeMatcher } from '@shared/protocols/route'
import { callName, withOperations } from '@shared/protocols/call-name'
import { isErrorAnswer } from '@shared/run/records/call-outcomes'
import type { LinkCall } from '@shared/run/records/calls'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { Recorder } from '../../../src-main/run/recorder'
import type { Store } from '../../../src-main/store/store'
import { until } from '../../until'
import { caller, served, tapped } from './tapped'

const query = (document: string): string => JSON.stringify({ query: document })
const head = (length: number): string =>
  `POST /api HTTP/1.1\r\nHost: pay\r\nContent-Type: application/json\r\nContent-Length: ${length}\r\n\r\n`

/** By default, the service answers with what the header `answer` says, compressed and in chunks. */
async function service(handle?: RequestListener) {
  const arrived: string[] = []
  const echo: RequestListener = async (request, response) => {
    arrived.push(await text(request).catch(() => ''))
    const packed = gzipSync(request.headers.answer?.toString() ?? '{}')
    response.setHeader('Content-Encoding', 'gzip').write(packed.subarray(0, 9))
    response.end(packed.subarray(9))
  }
  const tap = await tapped([(await served(createServer(handle ?? echo))).port], 'http')
  const post = async (body: string, answer: unknown = {}): Promise<number> => {
    const headers = { 'Content-Type': 'application/json', answer: JSON.stringify(answer) }
    const response = await fetch(`http://127.0.0.1:${tap.port}/api`, { method: 'POST', headers, body })
    expect(await response.text()).not.toBe('')
    return response.status
  }
  const fail = (route: string) => {
    const values = { status: 503, share: 1, route, retryAfter: null }
    return tap.order({ type: 'hook', proxy: 'web-pay1', id: 'down', hook: { fault: 'http-error', values, seed: 1 } })
  }
  return { ...tap, arrived, post, fail }
}

it('records the operation and the code of an error, and leaves other calls with a field `errors` alone', async () => {
  const { post, recorded, calls } = await service()
  const failure = (code: string) => ({ errors: [{ message: 'ann@example.com', extensions: { code } }] })
  await post(query('query Gene { gene(id: 7) { id } }'), { data: {}, errors: [] })
  await post(query('mutation { pay }'), failure('INTERNAL_SERVER_ERROR'))
  await post(query('{ gene }'), failure('NOT_FOUND'))
  await post('[{"jsonrpc":"2.0","method":"put"},{"jsonrpc":"2.0","method":"get"}]', [{}, { error: { code: -32000 } }])
  await post('{"rows":3}', failure('EMPTY_ROW'))
  await recorded(5)
  expect(calls.map((call) => [call.request, call.error, isErrorAnswer(call), call.isChanging ?? false])).toEqual([
    ['POST /api Gene', undefined, false, false],
    ['POST /api pay', 'GraphQL error INTERNAL_SERVER_ERROR', true, true],
    ['POST /api gene', 'GraphQL error NOT_FOUND', false, false],
    ['POST /api get+put', 'JSON-RPC error -32000', true, true],
    ['POST /api', undefined, false, true],
  ])
})

it('a route without an operation hits all of them, and one with an operation only that one', async () => {
  const { post, fail, arrived } = await service()
  const both = async () => [await post(query('{ gene }')), await post(query('mutation { pay }'))]
  await fail('POST /api')
  expect(await both()).toEqual([503, 503])
  await fail('POST /api pay')
  expect(await both()).toEqual([200, 503])
  expect(arrived).toEqual([query('{ gene }')])
})

it.each(['POST /api pay', 'POST /api'])('a fault of call by call finds its call by the name %s', async (call) => {
  const { post, order } = await service()
  const hook = { fault: 'http-error', values: { status: 503 }, seed: 1, call }
  await order({ type: 'hook', proxy: 'web-pay1', id: 'down', hook })
  expect(await post(query('mutation { pay }'))).toBe(503)
})

it('a fault holds a request until its body has named it, and passes on a long one whole', async () => {
  const { port, fail, post, arrived, traffic, order } = await service()
  await fail('/api pay')
  const [body, { socket, reads }] = [query('mutation { pay }'), await caller(port)]
  socket.write(head(body.length) + body.slice(0, 5))
  await until('the head', () => order({ type: 'waiting' }).then(() => traffic.some((one) => one.sentBytes > 0)))
  socket.write(body.slice(5))
  await reads(/^HTTP\/1.1 503/)
  const long = JSON.stringify({ text: 'x'.repeat(600_000) })
  await post(long)
  expect(arrived).toEqual([long])
})

it('records a call whose body never ends', async () => {
  let heads = 0
  const { port, recorded } = await service(
    (_request, response) => void (heads++ === 0 && response.writeHead(413).end()),
  )
  const [refused, leaving] = [await caller(port), await caller(port)]
  refused.socket.write(`${head(100)}{`)
  await refused.reads(/413/)
  leaving.socket.write(`${head(100)}{`)
  await until('the second head', () => heads === 2)
  leaving.socket.resetAndDestroy()
  expect(await recorded(2)).toEqual(['answered POST /api 413', 'given-up POST /api'])
})

describe('a query of GraphQL is no changing call', () => {
  const raw = (body: string, more = '', target = '/api', type = 'application/json'): string =>
    head(body.length).replace('/api', target).replace('application/json', type).replace(/\r\n$/, `${more}\r\n${body}`)
  const stored = (hash: string, document?: string): string =>
    raw(JSON.stringify({ query: document, extensions: { persistedQuery: { sha256Hash: hash.repeat(64) } } }))
  const both = 'query A { a } mutation B { b }'

  /** Sends each request on a connection of its own, with fingerprints on. */
  async function areChanging(requests: string[], lose = false): Promise<boolean[]> {
    const { port, order, recorded, calls } = await service()
    await order({ type: 'fingerprint', salt: 'salt' })
    const hook = { fault: 'lost-call', values: { as: 'reset' }, seed: 1, call: 'POST /api' }
    if (lose) await order({ type: 'hook', proxy: 'web-pay1', id: 'lost', hook })
    for (const [index, request] of requests.entries()) {
      const { socket } = await caller(port)
      socket.write(request)
      await recorded(index + 1)
    }
    return calls.map(({ isChanging = false }) => isChanging)
  }

  it.each([
    ['after a fragment', raw(query('fragment F on A { id } query { a { ...F } }'))],
    ['in a batch', raw(`[${query('{ a }')},${query('query B { b }')}]`)],
    [
      'in chunks',
      head(0).replace('Content-Length: 0', 'Transfer-Encoding: chunked') + `9\r\n{"query":\r\n6\r\n"{a}"}\r\n0\r\n\r\n`,
    ],
    ['with a description', raw(query('"Finds a." query A { a }'))],
    ['with quotes in a block string', raw(query('{ a(text: """ \\""" ) """) }'))],
    ['as a subscription', raw(query('subscription { a }'))],
    ['chosen in the address', raw(query(both), '', '/api?operationName=A')],
    ['as a bare document that the address chooses from', raw(both, '', '/api?operationName=A', 'application/graphql')],
    ['in the address, with its variables in the body', raw('{"variables":{}}', '', '/api?query=%7Ba%7D')],
    ['as JSON that is declared as a document', raw(query('{ a }'), '', '/api', 'application/graphql')],
    ['in a media type of its own', raw(query('{ a }'), '', '/api', 'application/vnd.shop+json')],
    ['with long variables', raw(JSON.stringify({ query: '{ a }', variables: { ids: 'x'.repeat(300_000) } }))],
  ])('%s', async (_how, request) => expect(await areChanging([request])).toEqual([false]))

  it.each([false, true])('if its body follows 100 Continue (lost: %s)', async (lose) => {
    const requests = ['{ a }', 'mutation { b }'].map((one) => raw(query(one), 'Expect: 100-continue\r\n'))
    expect(await areChanging(requests, lose)).toEqual([false, true])
  })

  it('as a hash, once its document has passed', async () => {
    const requests = [stored('a'), stored('a', '{ a }'), stored('a'), stored('b', 'mutation { b }'), stored('b')]
    expect(await areChanging(requests)).toEqual([true, false, false, true, true])
  })

  it('but a mutation in the body is one, whatever the address says', async () => {
    const request = raw(query('mutation { b }'), 'Expect: 100-continue\r\n', '/api?query=%7Ba%7D')
    expect(await areChanging([request])).toEqual([true])
  })
})

it('a link records only so many different operations, and further calls by their path', () => {
  const stored: LinkCall[] = []
  const store = { append: (_run: string, _kind: string, records: LinkCall[]) => stored.push(...records) }
  const recorder = new Recorder(store as unknown as Store, 'run', () => undefined)
  const call = { link: 'a->b', protocol: 'http', atNs: 0, tookMs: 1, ending: 'answered' } as const
  const calls = [...Array(300).keys(), 0].map((number) => ({ ...call, request: `POST /rpc get${number}` }))
  recorder.addCalls(calls, new Secrets(), false)
  recorder.close()
  expect(new Set(stored.map(({ request }) => request)).size).toBe(201)
  expect(stored.slice(-2).map(({ request }) => request)).toEqual(['POST /rpc', 'POST /rpc get0'])
})

it('names stay short, keep their operation when ids are hidden, and fit the routes of their path', () => {
  expect(withOperations('POST /rpc', ['d', 'c', 'b', 'a'])).toBe('POST /rpc a+b+c+…')
  expect(callName('POST /shops/7/rpc web3/get')).toBe('POST /shops/{id}/rpc web3/get')
  const routes = ['/shops/:id', 'POST /shops/*', '/shops/7/ put', '/shops/7 g*', '/shops/7 delete']
  expect(routes.map((route) => routeMatcher(route)('POST /shops/7 get+put'))).toEqual([true, true, true, true, false])
})
