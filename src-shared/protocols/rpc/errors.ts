/**
 * GraphQL and JSON-RPC report a failure in the body of an answer with the status 200. This finds such errors, words them
 * for a record, and says which status a record of one stands for.
 */
import { type Fields, isFields, jsonOf } from '../../text'
import type { RpcKind } from './request'

export interface RpcError {
  kind: RpcKind
  /** such as `NOT_FOUND` or `-32603`; null = it has none that is safe to record */
  code: string | null
  /** may hold values */
  message: string
  /** the keys that lead to `errors` or `error` in the answer, after an index in a batch */
  at: string[]
  /** GraphQL: the field that has failed, without indexes, such as `product.reviews`; empty = the whole operation */
  field: string
}

const CODE = /^(?:[A-Za-z][A-Za-z_-]{0,39}|-?\d{1,5})$/
/** Spares the load from parsing every answer. */
const BEGINS_WITH_NULL = /"(?:data|result)"\s*:\s*(?:\{\s*"[^"]*"\s*:\s*){0,20}null/
const RECORDED = /^(?:\d+ with )?(?:GraphQL|JSON-RPC) error(?: ([\w-]+))?(?::|$)/

/** The codes with which a service refuses a request, in capitals and without separators. Any other one is a failure. */
const REFUSALS: [status: number, codes: RegExp][] = [
  [400, /^(?:BADUSERINPUT|BADREQUEST|GRAPHQL(?:PARSE|VALIDATION)FAILED|VALIDATION(?:ERROR|FAILED)|INVALIDSYNTAX)$/],
  [400, /^(?:PERSISTEDQUERYNOT(?:FOUND|SUPPORTED)|32700|3260[012])$/],
  [401, /^UNAUTH(?:ENTICATED|ORIZED)$/],
  [403, /^(?:FORBIDDEN|PERMISSIONDENIED)$/],
  [404, /^NOTFOUND$/],
]

/**
 * Returns the errors in an answer: also those beside partial data, in a batch, and in a stream of events or parts.
 *
 * @param asked what the request was; null = neither, so only an answer that declares itself as GraphQL counts
 */
export function findRpcErrors(asked: RpcKind | null, contentType: string, body: string): RpcError[] {
  const kind = asked ?? (isGraphqlAnswer(contentType) ? 'GraphQL' : null)
  if (kind === null || !body.includes('"error')) return []
  const isStream = /^(?:text\/event-stream|multipart\/mixed)/i.test(contentType)
  const parts = isStream ? body.split('\n').map((line) => line.replace(/^data:/, '')) : [body]
  return parts.flatMap((part) => {
    const json = part.includes('"error') ? jsonOf(part) : null
    const isBatch = Array.isArray(json)
    return [json].flat().flatMap((result, index) => {
      const at = isBatch ? [String(index)] : []
      return !isFields(result) ? [] : kind === 'GraphQL' ? graphqlErrors(result, at) : jsonRpcErrors(result, at)
    })
  })
}

export const isGraphqlAnswer = (contentType: string): boolean => /^application\/graphql-response\b/i.test(contentType)

/** Whether an answer has found nothing, as `{ "data": { "order": null } }` has, where another API would answer 404. */
export function isNullResult(body: string): boolean {
  const answer = BEGINS_WITH_NULL.test(body) ? jsonOf(body) : null
  const isNull = (value: unknown): boolean =>
    value === null || (isFields(value) && Object.keys(value).length > 0 && Object.values(value).every(isNull))
  return isFields(answer) && isNull('data' in answer ? answer.data : answer.result)
}

/** Returns the error of a call on a link, such as `GraphQL error NOT_FOUND`. It has no message, which may hold values. */
export const rpcErrorName = ({ kind, code }: Pick<RpcError, 'kind' | 'code'>): string =>
  `${kind} error${code === null ? '' : ` ${code}`}`

/** Returns the error of a user's request, such as `200 with JSON-RPC error -32603: pool is empty`. */
export const rpcErrorText = (status: number, error: Pick<RpcError, 'kind' | 'code'>, said = ''): string =>
  `${status} with ${rpcErrorName(error)}${said && `: ${said}`}`

/** Returns the error that says most about an answer: a failure comes before a refusal. */
export const gravestError = (errors: readonly RpcError[]): RpcError | undefined =>
  errors.find(({ code }) => statusOfCode(code) >= 500) ?? errors[0]

/**
 * Returns the status that the record of a request or a call stands for; 0 = it has none. An error of GraphQL or JSON-RPC
 * stands for 500, or for a 4xx if its code refuses the request.
 */
export function meantStatus({ status = 0, error }: { status?: number | undefined; error?: unknown }): number {
  const recorded = typeof error === 'string' ? RECORDED.exec(error) : null
  return recorded ? statusOfCode(recorded[1] ?? null) : status
}

function statusOfCode(code: string | null): number {
  if (code === null) return 500
  if (/^4\d\d$/.test(code)) return Number(code)
  const plain = code.toUpperCase().replace(/[_-]/g, '')
  return REFUSALS.find(([, codes]) => codes.test(plain))?.[0] ?? 500
}

/** A part that follows `@defer` has its results under `incremental` or `completed`. */
function graphqlErrors(result: Fields, at: string[]): RpcError[] {
  const results = [result, result.incremental, result.completed].flat().filter(isFields)
  const errors = results.flatMap((one) => one.errors).filter(isGiven)
  return errors.map((error) => {
    const { message, path, extensions, errorType } = isFields(error) ? error : ({ message: error } as Fields)
    const more = isFields(extensions) ? extensions : {}
    return {
      kind: 'GraphQL',
      code: codeOf(more.code ?? more.errorType ?? more.classification ?? errorType),
      message: typeof message === 'string' ? message : '',
      at: [...at, 'errors'],
      field: Array.isArray(path) ? path.filter((step) => typeof step === 'string').join('.') : '',
    }
  })
}

function jsonRpcErrors({ error }: Fields, at: string[]): RpcError[] {
  if (!isGiven(error)) return []
  const { code, message } = isFields(error) ? error : ({ message: error } as Fields)
  const said = typeof message === 'string' ? message : ''
  return [{ kind: 'JSON-RPC', code: codeOf(code), message: said, at: [...at, 'error'], field: '' }]
}

/** Servers write null, an empty list or an empty object where there is no error. */
const isGiven = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value)

const codeOf = (code: unknown): string | null =>
  (typeof code === 'string' || typeof code === 'number') && CODE.test(String(code)) ? String(code) : null
