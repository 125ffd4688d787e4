/**
 * /kv/{key}: reads and writes of the key-value store. Every answer says whether the write took effect, or that this is
 * unknown.
 *
 * A request arrives as a `KeyValueCall`, either from `fast-path.ts` or, through the route below, from `node:http`.
 */
import { isUtf8 } from 'node:buffer'
import { TRACEPARENT } from '@shared/run/records/trace'
import type { Outcome } from '@shared/run/records/operation'
import type { ReadAnswer, Refused, WriteAnswer } from '../answers'
import type { Op } from '../metrics'
import { type CommandOp, encodeCommand, type Session } from '../state/command'
import { VALUE_BYTES_MAX } from '../state/machine'
import { type ReceivedBody, BODY_BYTES_MAX, receiveBody } from './body'
import { type HttpExchange, type NodeApi, type HttpRoute, respond, sendError, sendMethodNotAllowed } from './route'

const PREFIX = '/kv/'
const KEY_BYTES_MAX = 512
const CLIENT_BYTES_MAX = 128
const TOO_LARGE = `a value has at most ${VALUE_BYTES_MAX} bytes`

/** One request, independent of how it was read from the connection. */
export interface KeyValueCall {
  node: NodeApi
  op: Op
  /** still percent-encoded */
  key: string
  /** without the question mark */
  query: string
  /** @param name in lower case */
  header: (name: string) => string | undefined
  /** @param done called once; not called if the client disconnects first */
  readBody: (keptBytesMax: number, done: (body: ReceivedBody) => void) => void
  /** called once */
  answer: (status: number, json: string) => void
}

export function serveKeyValue(call: KeyValueCall): void {
  const reply = new Reply(call)
  const parsed = parseKey(call.key)
  if ('problem' in parsed) return reply.error(400, parsed.problem)
  if (call.op === 'get') read(call, reply, parsed.key)
  else write(call, reply, call.op, parsed.key)
}

/** Takes requests that came through `node:http`. */
export const kv: HttpRoute = {
  prefix: PREFIX,
  handle(exchange) {
    const [encodedKey, action, ...more] = exchange.path.slice(PREFIX.length).split('/')
    if (more.length > 0 || (action !== undefined && action !== 'append' && action !== 'cas')) {
      return sendError(exchange.response, 404, `unknown path ${exchange.path}; write a slash in a key as %2F`)
    }
    const op = operationOf(exchange.method, action)
    if (op === null)
      return sendMethodNotAllowed(exchange.response, action === undefined ? ['GET', 'PUT', 'DELETE'] : ['POST'])
    const { node, query, request, response } = exchange
    serveKeyValue({
      node,
      op,
      key: encodedKey ?? '',
      query,
      header: (name) => {
        const value = request.headers[name]
        return Array.isArray(value) ? value.join(', ') : value
      },
      readBody: (keptBytesMax, done) => {
        receiveBody(request, keptBytesMax, (body) => {
          if (body.kind === 'endless') closeAfterAnswer(exchange)
          done(body)
        })
      },
      answer: (status, json) => respond(response, status, 'application/json', json),
    })
  },
}

function operationOf(method: string, action: string | undefined): Op | null {
  if (action !== undefined) return method === 'POST' ? (action as 'append' | 'cas') : null
  if (method === 'GET') return 'get'
  if (method === 'PUT') return 'put'
  return method === 'DELETE' ? 'delete' : null
}

/** Closes the connection after the answer, because the client is still sending. */
function closeAfterAnswer({ request, response }: HttpExchange): void {
  response.setHeader('connection', 'close')
  response.on('finish', () => request.destroy())
}

function write(call: KeyValueCall, reply: Reply, op: CommandOp, key: string): void {
  const { node } = call
  const headers = parseSession(call.header('faultline-client'), call.header('faultline-seq'))
  if ('problem' in headers) return reply.error(400, headers.problem)
  call.readBody(op === 'cas' ? BODY_BYTES_MAX : VALUE_BYTES_MAX, (body) => {
    const command = commandOf(op, key, headers.session, body, reply)
    if (command === null) return
    const { parts, phase } = node
    if (parts === null || phase !== 'serving') return reply.error(503, `the node is ${phase}`)
    parts.driver.write(
      command,
      traced(call, op, (answer) => reply.write(answer), command),
    )
  })
}

/** @returns the bytes for the log; null if the request was invalid and has been answered */
function commandOf(
  op: CommandOp,
  key: string,
  session: Session | null,
  body: ReceivedBody,
  reply: Reply,
): Buffer | null {
  const refuse = (status: number, error: string): null => {
    reply.error(status, error)
    return null
  }
  if (body.kind === 'no-room') return refuse(429, 'overloaded: too many request bodies at once')
  if (body.kind !== 'whole') return refuse(413, TOO_LARGE)
  if (op === 'cas') {
    const cas = parseCas(body.bytes)
    if (cas.kind === 'malformed') return refuse(400, cas.problem)
    if (cas.kind === 'too-large') return refuse(413, TOO_LARGE)
    return encodeCommand({ op, key, value: cas.value, expect: cas.expect, session })
  }
  const value = op === 'delete' ? Buffer.alloc(0) : body.bytes
  if (!isUtf8(value)) return refuse(400, 'the value is not valid UTF-8')
  return encodeCommand({ op, key, value, expect: null, session })
}

function read(call: KeyValueCall, reply: Reply, key: string): void {
  const { node, query } = call
  const { reads } = node.config.raft
  const consistency = query === '' ? reads : (new URLSearchParams(query).get('consistency') ?? reads)
  if (consistency !== 'linearizable' && consistency !== 'lease' && consistency !== 'local') {
    return reply.error(400, 'consistency must be linearizable, lease or local')
  }
  const { parts, phase } = node
  if (parts === null || phase !== 'serving') return reply.error(503, `the node is ${phase}`)
  const settle = traced(call, 'get', (answer: ReadAnswer) => reply.read(answer), null)
  if (consistency === 'local') settle(parts.driver.readLocal(key))
  else parts.driver.read(key, consistency, settle)
}

/** Returns `settle`, wrapped to record the answer if the request is traced. */
function traced<Answer extends { kind: string }>(
  call: KeyValueCall,
  op: Op,
  settle: (answer: Answer) => void,
  command: Uint8Array | null,
): (answer: Answer) => void {
  const { traces } = call.node
  return traces === null ? settle : traces.follow(call.header(TRACEPARENT), op, settle, command)
}

/** Turns the node's answer into status and JSON, and counts it in the metrics. */
class Reply {
  private readonly startedMs = performance.now()

  constructor(private readonly call: KeyValueCall) {}

  write(answer: WriteAnswer): void {
    switch (answer.kind) {
      case 'done': {
        const swapped = answer.swapped === null ? '' : `,"swapped":${answer.swapped}`
        return this.json(
          200,
          'ok',
          `{"index":${answer.index},"term":${answer.term},"prior":${jsonOf(answer.prior)}${swapped}}`,
        )
      }
      case 'too-large':
        return this.error(413, TOO_LARGE)
      case 'old-sequence':
        return this.error(409, 'old sequence')
      case 'session-expired':
        return this.error(409, 'session expired')
      case 'unknown':
        return this.json(504, 'unknown', JSON.stringify({ error: answer.reason }))
      default:
        return this.refused(answer)
    }
  }

  read(answer: ReadAnswer): void {
    if (answer.kind !== 'read') return this.refused(answer)
    const { value, index, stalenessMs } = answer
    const staleness =
      stalenessMs === undefined ? '' : `,"staleness_ms":${stalenessMs === null ? null : Math.round(stalenessMs)}`
    this.json(value === null ? 404 : 200, 'ok', `{"value":${jsonOf(value)},"index":${index}${staleness}}`)
  }

  error(status: number, error: string): void {
    this.json(status, 'fail', JSON.stringify({ error }))
  }

  private refused(refused: Refused): void {
    switch (refused.kind) {
      case 'not-leader': {
        const { leader, term } = refused
        if (leader !== null) this.call.node.metrics.redirects.inc()
        return this.json(421, 'fail', JSON.stringify({ error: 'not the leader', leader, term }))
      }
      case 'overloaded':
        return this.error(429, 'overloaded')
      case 'unavailable':
        return this.error(503, refused.reason)
    }
  }

  private json(status: number, outcome: Outcome, body: string): void {
    const { node, op } = this.call
    node.metrics.observeRequest(op, outcome, performance.now() - this.startedMs)
    this.call.answer(status, body)
  }
}

/** Returns the value as a JSON string. It was checked to be UTF-8 when it was written, so no byte is lost. */
function jsonOf(value: Uint8Array | null): string {
  return value === null
    ? 'null'
    : JSON.stringify(Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('utf8'))
}

/** @param encoded 1 to 512 bytes of UTF-8, percent-encoded. @returns the key, or what is wrong with it */
function parseKey(encoded: string): { key: string } | { problem: string } {
  if (encoded === '') return { problem: 'the key is empty' }
  if (!/^[\x21-\x7e]*$/.test(encoded)) return { problem: 'the key is not percent-encoded' }
  let key: string
  try {
    key = decodeURIComponent(encoded)
  } catch {
    return { problem: 'the key is not valid UTF-8' }
  }
  const bytes = Buffer.byteLength(key)
  return bytes <= KEY_BYTES_MAX
    ? { key }
    : { problem: `the key has ${bytes} bytes, at most ${KEY_BYTES_MAX} are allowed` }
}

type Cas =
  | { kind: 'cas'; expect: Buffer | null; value: Buffer }
  | { kind: 'malformed'; problem: string }
  | { kind: 'too-large' }

/** Parses the body of a cas: {"expect": string or null, "value": string} and no other fields. */
function parseCas(bytes: Buffer): Cas {
  const malformed = (problem: string): Cas => ({ kind: 'malformed', problem })
  if (!isUtf8(bytes)) return malformed('the body is not valid UTF-8')
  let body: unknown
  try {
    body = JSON.parse(bytes.toString('utf8'))
  } catch (error) {
    return malformed(`the body is not valid JSON: ${(error as Error).message}`)
  }
  if (typeof body !== 'object' || body === null || Array.isArray(body))
    return malformed('the body is not a JSON object')
  const { expect, value, ...others } = body as Record<string, unknown>
  const [unknown] = Object.keys(others)
  if (unknown !== undefined)
    return malformed(`unknown field ${JSON.stringify(unknown)}; a cas has the fields expect and value`)
  if (typeof value !== 'string') return malformed('value must be a string')
  if (expect !== null && typeof expect !== 'string') return malformed('expect must be a string or null')
  if (hasLoneSurrogate(value) || (expect !== null && hasLoneSurrogate(expect)))
    return malformed('expect and value must not contain lone surrogates')
  const wanted = { expect: expect === null ? null : Buffer.from(expect), value: Buffer.from(value) }
  if (wanted.value.length > VALUE_BYTES_MAX || (wanted.expect?.length ?? 0) > VALUE_BYTES_MAX)
    return { kind: 'too-large' }
  return { kind: 'cas', ...wanted }
}

/** Parses Faultline-Client and Faultline-Seq. Both are required, or neither. */
function parseSession(
  client: string | undefined,
  seq: string | undefined,
): { session: Session | null } | { problem: string } {
  if (client === undefined && seq === undefined) return { session: null }
  if (client === undefined || seq === undefined)
    return { problem: 'send Faultline-Client and Faultline-Seq together, or neither' }
  if (client === '' || client.length > CLIENT_BYTES_MAX || !/^[\x20-\x7e]+$/.test(client)) {
    return { problem: `Faultline-Client must be 1 to ${CLIENT_BYTES_MAX} printable ASCII characters` }
  }
  const number = /^[1-9]\d{0,15}$/.test(seq) ? Number(seq) : Number.NaN
  return Number.isSafeInteger(number)
    ? { session: { client, seq: number } }
    : { problem: 'Faultline-Seq must be an integer from 1 to 2^53 - 1' }
}

function hasLoneSurrogate(text: string): boolean {
  return /\p{Surrogate}/u.test(text)
}
