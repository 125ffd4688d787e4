/** The HTTP API of Faultline's own nodes, as a client uses it. */
import { isStringOrNull } from '@shared/run/records/history'
import type { OperationKind } from '@shared/run/records/operation'
import { TRACEPARENT, traceparentOf } from '@shared/run/records/trace'
import { jsonOf } from '@shared/text'
import { lostVerdict, type ServiceApi, unansweredOutcome } from './api'
import type { ExchangeResult, Exchange } from './attempt'
import type { ClientRequest, Verdict } from './outcome'

export const faultlineApi: ServiceApi = { exchangeOf, verdictOf, redirectOf, isServedByAll: false, hasSessions: true }

function exchangeOf(
  { op, key, value, expect, client, seq, trace }: ClientRequest,
  isLocal: boolean,
  signal?: AbortSignal,
): Exchange {
  const path = `/kv/${encodeURIComponent(key)}`
  const tracing: Exchange['headers'] = trace === undefined ? {} : { [TRACEPARENT]: traceparentOf(trace) }
  if (op === 'get')
    return { method: 'GET', path: isLocal ? `${path}?consistency=local` : path, headers: tracing, body: null, signal }
  const session = { 'Faultline-Client': client, 'Faultline-Seq': seq, ...tracing }
  if (op === 'delete') return { method: 'DELETE', path, headers: session, body: null }
  const isCas = op === 'cas'
  const body = isCas ? JSON.stringify({ expect, value }) : (value ?? '')
  const headers = {
    ...session,
    'Content-Type': isCas ? 'application/json' : 'text/plain; charset=utf-8',
    'Content-Length': Buffer.byteLength(body),
  }
  return { method: op === 'put' ? 'PUT' : 'POST', path: op === 'put' ? path : `${path}/${op}`, headers, body }
}

/** Statuses that mean the operation is not in the log, or was applied without effect (413). */
const NO_EFFECT = new Set([400, 409, 413, 421, 429, 503])

function verdictOf(op: OperationKind, attempt: ExchangeResult): Verdict {
  if (attempt.kind === 'lost') return lostVerdict(op, attempt)
  const { status, body } = attempt
  if (NO_EFFECT.has(status)) return { outcome: 'fail', isTimedOut: false, error: String(status) }
  const answer = status === 200 || (status === 404 && op === 'get') ? readAnswer(op, body) : null
  if (answer) return { outcome: 'ok', isTimedOut: false, ...answer }
  const error = status === 200 ? 'malformed answer' : String(status)
  return { outcome: unansweredOutcome(op), isTimedOut: status === 504, error }
}

/** @returns null if the body lacks a field that answers to this operation must have */
function readAnswer(
  op: OperationKind,
  body: string,
): Pick<Verdict, 'result' | 'swapped' | 'index' | 'prior' | 'stalenessMs'> | null {
  const { index, value, prior, swapped, staleness_ms: stalenessMs } = fieldsOf(body)
  if (!Number.isSafeInteger(index)) return null
  const answer = { index: index as number }
  if (op === 'get' && !isStringOrNull(value)) return null
  if (op === 'get')
    return {
      ...answer,
      result: value as string | null,
      ...((typeof stalenessMs === 'number' || stalenessMs === null) && { stalenessMs }),
    }
  if (!isStringOrNull(prior)) return null
  if (op !== 'cas') return { ...answer, prior }
  return typeof swapped === 'boolean' ? { ...answer, prior, swapped } : null
}

/** A node that is not the leader answers 421, and names the leader if it knows it. */
function redirectOf(last: ExchangeResult): ReturnType<ServiceApi['redirectOf']> {
  if (last.kind === 'lost') return 'elsewhere'
  if (last.status !== 421) return null
  const { leader, term } = fieldsOf(last.body)
  return typeof leader === 'string' && Number.isSafeInteger(term) ? { leader, term: term as number } : 'elsewhere'
}

/** Text that is not an object has none of the fields that the callers look for. */
const fieldsOf = (body: string): Record<string, unknown> => (jsonOf(body) ?? {}) as Record<string, unknown>
