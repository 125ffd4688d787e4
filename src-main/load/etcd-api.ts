/**
 * etcd's JSON gateway, as a client uses it. Keys and values are in base64, 64-bit numbers are strings, and fields that
 * are 0, false or empty are left out. The revision of an answer is its place in the order of all writes.
 *
 * The meaning of errors is that of etcd 3.4 to 3.6 (`api/v3rpc/rpctypes/error.go`, `etcdserver/v3_server.go`,
 * `etcdserver/apply`). The gateway turns their gRPC codes into HTTP statuses, and several errors share a status, so
 * some are known by their message only.
 */
import type { RaftSettings } from '@shared/raft'
import type { OperationKind } from '@shared/run/records/operation'
import { jsonOf } from '@shared/text'
import { lostVerdict, type ServiceApi, unansweredOutcome } from './api'
import type { ExchangeResult, Exchange } from './attempt'
import type { ClientRequest, Verdict } from './outcome'

export const etcdApi = (reads: RaftSettings['reads']): ServiceApi => ({
  exchangeOf: (request, isLocal, signal) => exchangeOf(request, isLocal || reads === 'local', signal),
  verdictOf,
  redirectOf,
  isServedByAll: true,
  hasSessions: false,
})

function exchangeOf(request: ClientRequest, isLocal: boolean, signal?: AbortSignal): Exchange {
  const { path, body } = callOf(request, isLocal)
  const text = JSON.stringify(body)
  return {
    method: 'POST',
    path,
    headers: { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(text) },
    body: text,
    signal,
  }
}

function callOf({ op, key: name, value, expect }: ClientRequest, isLocal: boolean): { path: string; body: object } {
  const key = encoded(name)
  const put = { key, value: encoded(value ?? ''), prev_kv: true }
  switch (op) {
    case 'get':
      return { path: '/v3/kv/range', body: { key, ...(isLocal && { serializable: true }) } }
    case 'put':
      return { path: '/v3/kv/put', body: put }
    case 'delete':
      return { path: '/v3/kv/deleterange', body: { key, prev_kv: true } }
    case 'cas': {
      const isAbsent = { key, target: 'CREATE', create_revision: '0' }
      const compare = [expect === null ? isAbsent : { key, target: 'VALUE', value: encoded(expect) }]
      return {
        path: '/v3/kv/txn',
        body: { compare, success: [{ request_put: put }], failure: [{ request_range: { key } }] },
      }
    }
    case 'append':
      throw new Error('etcd has no append; the plan should have been refused')
  }
}

/**
 * Statuses of requests that etcd refuses before they are in the log, or applies without effect: invalid, too large,
 * without permission.
 */
const REFUSED = new Set([400, 401, 403, 404, 405, 413, 429, 501])
/**
 * Errors with the same meaning that arrive as 500 or 503: the member is overloaded, has no leader, is a learner, or
 * found its data corrupt.
 */
const REFUSED_BY_MESSAGE =
  /too many requests|raft proposal dropped|etcdserver: no leader|not supported for learner|corrupt cluster/
/**
 * The write that reaches the quota is stored and answered with this error. Later ones are refused with the same error.
 */
const NO_SPACE = /database space exceeded/

const isRefused = (status: number, body: string): boolean =>
  (REFUSED.has(status) && !NO_SPACE.test(body)) || (status >= 500 && REFUSED_BY_MESSAGE.test(body))

function verdictOf(op: OperationKind, attempt: ExchangeResult): Verdict {
  if (attempt.kind === 'lost') return lostVerdict(op, attempt)
  const { status, body } = attempt
  if (isRefused(status, body)) return { outcome: 'fail', isTimedOut: false, error: String(status) }
  const answer = status === 200 ? readAnswer(op, body) : null
  if (answer) return { outcome: 'ok', isTimedOut: false, ...answer }
  // etcd reports its own time limit as 503, and so also a write that may still take effect.
  return {
    outcome: unansweredOutcome(op),
    isTimedOut: status === 504 || /timed out/.test(body),
    error: status === 200 ? 'malformed answer' : String(status),
  }
}

interface KeyValue {
  value?: string
}

interface Answer {
  header?: { revision?: string }
  kvs?: KeyValue[]
  prev_kv?: KeyValue
  prev_kvs?: KeyValue[]
  succeeded?: boolean
  responses?: { response_put?: { prev_kv?: KeyValue }; response_range?: { kvs?: KeyValue[] } }[]
}

/** @returns null if the body is not an answer to this operation */
function readAnswer(
  op: OperationKind,
  body: string,
): Pick<Verdict, 'result' | 'swapped' | 'index' | 'prior' | 'stalenessMs'> | null {
  const answer = jsonOf(body) as Answer | null
  const index = Number(answer?.header?.revision)
  if (answer === null || !Number.isSafeInteger(index)) return null
  switch (op) {
    case 'get':
      return { index, result: valueOf(answer.kvs?.[0]), stalenessMs: null }
    case 'put':
      return { index, prior: valueOf(answer.prev_kv) }
    // A write that changes nothing makes no revision: its answer has that of another write, so it has no place in the
    // order.
    case 'delete': {
      const prior = valueOf(answer.prev_kvs?.[0])
      return prior === null ? { prior } : { index, prior }
    }
    case 'cas': {
      const { response_put: put, response_range: range } = answer.responses?.[0] ?? {}
      return answer.succeeded === true
        ? { index, swapped: true, prior: valueOf(put?.prev_kv) }
        : { swapped: false, prior: valueOf(range?.kvs?.[0]) }
    }
    case 'append':
      return null
  }
}

/** A member that stops cancels its requests: 408, or 499 since etcd 3.6. */
const CANCELED = new Set([408, 499])

/**
 * The next operation tries another member if this one has no quorum, is overloaded, stops, has just started, or is a
 * learner.
 */
function redirectOf(attempt: ExchangeResult): ReturnType<ServiceApi['redirectOf']> {
  if (attempt.kind === 'lost') return 'elsewhere'
  const { status, body } = attempt
  const canServe = status < 500 && !CANCELED.has(status) && !/not supported for learner|not capable/.test(body)
  return canServe ? null : 'elsewhere'
}

const encoded = (text: string): string => Buffer.from(text).toString('base64')

/** @returns null for an absent key; an empty value has no field */
const valueOf = (found: KeyValue | undefined): string | null =>
  found === undefined ? null : Buffer.from(found.value ?? '', 'base64').toString()
