// How operations become requests to etcd's gateway, and what its answers mean.
import { expect, it } from 'vitest'
import type { ExchangeResult } from '../../../src-main/load/attempt'
import { etcdApi } from '../../../src-main/load/etcd-api'
import type { ClientRequest } from '../../../src-main/load/outcome'

const api = etcdApi('linearizable')
const request = (part: Partial<ClientRequest>): ClientRequest => ({
  op: 'get',
  key: 'k',
  value: null,
  expect: null,
  client: 'c1',
  seq: 1,
  ...part,
})
const answer = (status: number, body: object): ExchangeResult => ({
  begunNs: 1,
  startNs: 1,
  endNs: 2,
  kind: 'answer',
  status,
  body: JSON.stringify(body),
})
const encoded = (text: string): string => Buffer.from(text).toString('base64')
const header = { revision: '7' }

it('reads are linearizable, unless the plan or the client asks for local ones', () => {
  const bodyOf = (one: typeof api, isLocal: boolean) => JSON.parse(one.exchangeOf(request({}), isLocal).body!)
  expect(bodyOf(api, false)).toEqual({ key: encoded('k') })
  expect(bodyOf(api, true)).toEqual({ key: encoded('k'), serializable: true })
  expect(bodyOf(etcdApi('local'), false)).toEqual({ key: encoded('k'), serializable: true })
})

it('a cas compares the value, or for an absent key its revision', () => {
  const compareOf = (expected: string | null) =>
    JSON.parse(api.exchangeOf(request({ op: 'cas', value: 'new', expect: expected }), false).body!).compare
  expect(compareOf('old')).toEqual([{ key: encoded('k'), target: 'VALUE', value: encoded('old') }])
  expect(compareOf(null)).toEqual([{ key: encoded('k'), target: 'CREATE', create_revision: '0' }])
})

it('an answer has the revision, and the value before a write', () => {
  const kv = { value: encoded('v') }
  expect(api.verdictOf('get', answer(200, { header, kvs: [kv] }))).toMatchObject({
    outcome: 'ok',
    index: 7,
    result: 'v',
  })
  expect(api.verdictOf('get', answer(200, { header }))).toMatchObject({ outcome: 'ok', result: null })
  expect(api.verdictOf('put', answer(200, { header, prev_kv: kv }))).toMatchObject({
    outcome: 'ok',
    index: 7,
    prior: 'v',
  })
  const swapped = { header, succeeded: true, responses: [{ response_put: { prev_kv: kv } }] }
  expect(api.verdictOf('cas', answer(200, swapped))).toMatchObject({ swapped: true, prior: 'v' })
})

it('a write that changes nothing has no place in the order of writes, because etcd makes no revision for it', () => {
  expect(
    api.verdictOf('cas', answer(200, { header, responses: [{ response_range: { kvs: [{ value: encoded('v') }] } }] })),
  ).toEqual({ outcome: 'ok', isTimedOut: false, swapped: false, prior: 'v' })
  expect(api.verdictOf('delete', answer(200, { header }))).toEqual({ outcome: 'ok', isTimedOut: false, prior: null })
  expect(api.verdictOf('delete', answer(200, { header, deleted: '1', prev_kvs: [{}] }))).toMatchObject({
    index: 7,
    prior: '',
  })
})

const error = (status: number, message: string): ExchangeResult => answer(status, { code: 0, message, details: [] })

// Status and message as the gateway of etcd 3.4 to 3.6 sends them. `put`: the outcome of a write. `moves`: whether the
// client goes on to another member.
it.each([
  { status: 503, message: 'etcdserver: request timed out', put: 'unknown', moves: true },
  {
    status: 503,
    message: 'etcdserver: request timed out, possibly due to previous leader failure',
    put: 'unknown',
    moves: true,
  },
  { status: 504, message: 'context deadline exceeded', put: 'unknown', moves: true },
  { status: 503, message: 'etcdserver: leader changed', put: 'unknown', moves: true },
  { status: 503, message: 'etcdserver: server stopped', put: 'unknown', moves: true },
  { status: 408, message: 'grpc: the client connection is closing', put: 'unknown', moves: true },
  { status: 499, message: 'grpc: the client connection is closing', put: 'unknown', moves: true },
  { status: 500, message: 'etcdserver: request cancelled', put: 'unknown', moves: true },
  { status: 429, message: 'etcdserver: mvcc: database space exceeded', put: 'unknown', moves: false },
  { status: 429, message: 'grpc: received message larger than max (9 vs. 8)', put: 'fail', moves: false },
  { status: 429, message: 'etcdserver: too many requests', put: 'fail', moves: false },
  { status: 500, message: 'etcdserver: too many requests', put: 'fail', moves: true },
  { status: 500, message: 'raft proposal dropped', put: 'fail', moves: true },
  { status: 500, message: 'etcdserver: corrupt cluster', put: 'fail', moves: true },
  { status: 400, message: 'etcdserver: request is too large', put: 'fail', moves: false },
  { status: 400, message: 'etcdserver: user name is empty', put: 'fail', moves: false },
  { status: 401, message: 'etcdserver: invalid auth token', put: 'fail', moves: false },
  { status: 403, message: 'etcdserver: permission denied', put: 'fail', moves: false },
  { status: 400, message: 'etcdserver: rpc not supported for learner', put: 'fail', moves: true },
  { status: 503, message: 'etcdserver: rpc not supported for learner', put: 'fail', moves: true },
  { status: 400, message: 'etcdserver: not capable', put: 'fail', moves: true },
])('$status "$message": a write is $put', ({ status, message, put, moves }) => {
  const refusal = error(status, message)
  expect(api.verdictOf('put', refusal)).toMatchObject({ outcome: put, error: String(status) })
  expect(api.verdictOf('cas', refusal).outcome).toBe(put)
  expect(api.verdictOf('get', refusal).outcome).toBe('fail')
  expect(api.redirectOf(refusal)).toBe(moves ? 'elsewhere' : null)
})

it("etcd's own time limit counts as a timeout", () => {
  expect(api.verdictOf('put', error(503, 'etcdserver: request timed out')).isTimedOut).toBe(true)
  expect(api.verdictOf('put', error(503, 'etcdserver: leader changed')).isTimedOut).toBe(false)
})
