/** The process of a service of canned answers. It runs in the folder of its node, and its argument is a `CannedConfig`. */
import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import { unescape } from 'node:querystring'
import { routeReader } from '@shared/protocols/route'
import { withOperations } from '@shared/protocols/call-name'
import { recognizeRpc } from '@shared/protocols/rpc/request'
import { namesIn } from '@shared/descriptions/texts/names'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { contentTypeOf, fixedValues } from '../../load/named/requests'
import { bodyTemplate, headerTemplate, type TemplateValue, type TemplateValues } from '../../load/named/template'
import { pathOf } from '../../tap/protocols/http-calls'
import type { CannedConfig } from './canned'

const COUNTER_FILE = 'counter'
const COUNTER_BLOCK = 1_000
/** Only so much of a body is searched for an operation of GraphQL or JSON-RPC. */
const BODY_CHARS_MAX = 256 * 1024
const BACKLOG = 4_096

const { service, port, answers, constants } = JSON.parse(readFileSync(process.argv[2]!, 'utf8')) as CannedConfig
const fixed = fixedValues(namesIn(JSON.stringify(answers)), constants, Secrets.of(answers, process.env))
const routes = answers.map((answer) => ({ ...answer, read: routeReader(answer.route), send: senderOf(answer) }))
let counter = existsSync(COUNTER_FILE) ? Number(readFileSync(COUNTER_FILE, 'utf8')) : 0

// Idle connections stay open. Closing one just as a caller reuses it would be a failure that no fault has caused.
const server = createServer({ keepAliveTimeout: 0, noDelay: true }, (request, response) => {
  const target = request.url!
  let body = ''
  request.setEncoding('utf8').on('data', (piece: string) => body.length < BODY_CHARS_MAX && (body += piece))
  request.on('end', () => {
    const rpc = recognizeRpc({ target, contentType: request.headers['content-type'] ?? '', body })
    respond(withOperations(`${request.method} ${pathOf(target)}`, rpc?.operations ?? []), response)
  })
})
server.listen({ host: '127.0.0.1', port, backlog: BACKLOG })
process.on('SIGTERM', () => server.close())

function respond(call: string, response: ServerResponse): void {
  const route = routes.find(({ read }) => read(call) !== null)
  if (!route) {
    const message = `${service} has no canned answer for ${call} (Faultline)`
    console.error(message)
    return void response
      .writeHead(501, { 'Content-Type': 'application/json' })
      .end(JSON.stringify({ error: { message } }))
  }
  const values = new Map<string, TemplateValue>([
    ['counter', nextCount()],
    ['uuid', randomUUID()],
    ['now', new Date().toISOString()],
    ...route.read(call)!.map(([name, segment]) => [name, unescape(segment)] as const),
  ])
  if (route.delayMs === 0) return route.send(response, values)
  const timer = setTimeout(() => route.send(response, values), route.delayMs)
  response.on('close', () => clearTimeout(timer))
}

function senderOf({ status, headers, body }: CannedConfig['answers'][number]) {
  const all = Object.entries({ ...contentTypeOf(body), ...headers })
  const [, contentType = ''] = all.findLast(([name]) => name.toLowerCase() === 'content-type') ?? []
  const heads = all.map(([name, text]) => [name, headerTemplate(name, text, fixed)] as const)
  const content = body && bodyTemplate(body, contentType, fixed)
  return (response: ServerResponse, values: TemplateValues): void => {
    response.statusCode = status
    for (const [name, filled] of heads) response.setHeader(name, inAscii(filled(values)))
    if (!server.listening) response.setHeader('Connection', 'close')
    response.end(content?.(values))
  }
}

/** Node refuses most other characters in a header. */
function inAscii(text: string): string {
  return text.replace(/[^ -~]+/g, (other) => Buffer.from(other).toString('hex').toUpperCase().replace(/../g, '%$&'))
}

/** Reserves numbers in blocks, so that none comes twice after a crash. A caller may store them as unique ids. */
function nextCount(): number {
  if (counter % COUNTER_BLOCK === 0) {
    writeFileSync(`${COUNTER_FILE}.new`, String(counter + COUNTER_BLOCK), { flush: true })
    renameSync(`${COUNTER_FILE}.new`, COUNTER_FILE)
  }
  return ++counter
}
