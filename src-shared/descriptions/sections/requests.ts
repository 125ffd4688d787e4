/** Reads the parts of a description that talk to the system: `ready`, `status` and `client`. */
import { isMap, type Node } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { choice, describeValue, integer, text } from '../../yaml/field'
import { missing } from '../../yaml/format'
import { PlanMap } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import type {
  Ask,
  ClientDescription,
  ClientProgram,
  ClientRequests,
  Pattern,
  ReadyCheck,
  StatusQuery,
} from '../description'
import { namesIn } from '../texts/placeholders'
import { type PlaceholderNames, readCommand, readText } from '../texts/texts'

const ASK_KEYS = ['port', 'http', 'headers', 'body', 'send']
const METHODS = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (\/\S*)$/
const READY_KEYS = ['on', ...ASK_KEYS, 'ok']

export const readReady = (root: PlanMap, names: PlaceholderNames, ports: readonly string[]): ReadyCheck[] =>
  openReady(root, READY_KEYS).map((map) => readCheck(map, names, ports))

/** A service can also wait for a line of its output, instead of a request or beside it. */
export function readReadyOfService(
  service: PlanMap,
  names: PlaceholderNames,
  ports: readonly string[],
): { ready: ReadyCheck[]; readyLine: Pattern | null } {
  const { logsOfOthers, logsTwice } = message.workers.description
  const maps = openReady(service, [...READY_KEYS, 'logs'])
  const [withLogs, second] = maps.filter((map) => map.has('logs'))
  if (withLogs && service.has('at')) names.source.error(withLogs.at('logs'), logsOfOthers, 'ready: GET /health')
  if (second) names.source.error(second.at('logs'), logsTwice)
  return {
    ready: maps.filter(({ keys }) => keys.join() !== 'logs').map((map) => readCheck(map, names, ports)),
    readyLine: withLogs ? readPattern(withLogs, 'logs', names) : null,
  }
}

function openReady(root: PlanMap, known: readonly string[]): PlanMap[] {
  if (!root.has('ready')) return []
  const node = root.node('ready')
  // `ready: GET /health` is short for a list with this request.
  if (writtenText(node) !== null) return [new PlanMap(root.source, root.at('ready'), new Map([['http', node]]))]
  return isMap(node) ? [root.map('ready', { known })] : root.maps('ready', known)
}

function readCheck(map: PlanMap, names: PlaceholderNames, ports: readonly string[]): ReadyCheck {
  const on = map.readOptional('on', choice({ help: message.descriptions.help.on, options: ['all', ...names.nodes] }))
  const ask = readAsk(map, names, ports)
  const ok = ask.kind === 'http' && !map.has('ok') ? '^2' : readPattern(map, 'ok', names)
  return { node: on === 'all' ? null : on, ask, ok }
}

export function readStatus(root: PlanMap, names: PlaceholderNames, ports: readonly string[]): StatusQuery | null {
  if (!root.has('status')) return null
  const map = root.map('status', { known: [...ASK_KEYS, 'leader', 'follower', 'term'] })
  const status = {
    ask: readAsk(map, names, ports),
    leader: readPattern(map, 'leader', names),
    follower: readPattern(map, 'follower', names),
    term: map.has('term') ? readPattern(map, 'term', names) : null,
  }
  if (status.term !== null) needsGroup(map, 'term', status.term, message.descriptions.parts.term)
  return status
}

const programFields = {
  copies: {
    ...integer({ help: message.descriptions.help.copies, min: 1, max: 64 }),
    initial: 8,
  },
  atOnce: { ...integer({ help: message.descriptions.help.atOnce, min: 1, max: 10_000 }), initial: 1 },
}

export function readClientSection(root: PlanMap, names: PlaceholderNames, ports: readonly string[]): ClientDescription {
  if (!root.has('client'))
    missing(
      root,
      'client',
      message.descriptions.parts.client,
      'client: { write: { http: "PUT /kv/${key}", body: "${value}", ok: "^200" } }',
    )
  const client = root.map('client', {
    known: ['node', 'port', 'write', 'read', 'elsewhere', 'program', 'copies', 'atOnce'],
  })
  const node = client.readOptional('node', choice({ help: message.descriptions.help.node, options: names.nodes }))
  const port = client.has('port') ? readPort(client, ports) : (ports[0] ?? '')
  const program = readProgram(client, names)
  if (program === null) {
    const requests = readRequests(root, client, names, ports, port)
    return { node, port: requests.write.ask.port, ...requests }
  }
  for (const key of ['write', 'read', 'elsewhere'])
    if (client.has(key)) names.source.error(client.at(key), message.descriptions.requests.madeByProgram)
  return { node, port, ...program }
}

/** Returns null if the client is not a program. */
export function readProgram(client: PlanMap, names: PlaceholderNames): ClientProgram | null {
  if (!client.has('program')) {
    for (const key of Object.keys(programFields))
      if (client.has(key))
        names.source.error(client.at(key), message.descriptions.requests.onlyForProgram(key), 'program')
    return null
  }
  const command = readCommand(client.at('program'), client.node('program'), names)
  if (command.trim() === '')
    names.source.error(
      client.at('program'),
      message.descriptions.requests.noProgram,
      'python3 ${home}/client.py',
      client.node('program'),
    )
  return { kind: 'program', command, ...client.values(programFields) }
}

/** @param port the one that clients use */
function readRequests(
  root: PlanMap,
  client: PlanMap,
  names: PlaceholderNames,
  ports: readonly string[],
  port: string,
): ClientRequests {
  const ofRequest: PlaceholderNames = { ...names, known: [...names.known, 'key', 'value'] }
  const ofRead: PlaceholderNames = { ...names, known: [...names.known, 'key'] } // the value is not known before it is read
  const request = (key: 'write' | 'read', more: string[]): { map: PlanMap; ask: Ask; ok: Pattern } => {
    const map = client.map(key, { known: [...ASK_KEYS, 'ok', ...more] })
    return {
      map,
      ask: readAsk(map, ofRequest, ports, port),
      ok: readPattern(map, 'ok', key === 'read' ? ofRead : ofRequest),
    }
  }
  if (root.has('client') && !client.has('write'))
    missing(
      client,
      'write',
      message.descriptions.parts.write,
      'write: { http: "PUT /kv/${key}", body: "${value}", ok: "^200" }',
    )
  const write = client.has('write') ? request('write', []) : { ask: { port, kind: 'text' as const, send: '' }, ok: '' }
  const read = client.has('read') ? request('read', ['absent']) : null
  if (read) needsGroup(read.map, 'ok', read.ok, message.descriptions.parts.value)
  if (read && !names.source.isBroken(read.map.path) && !searchedText(read.ask).includes('${key}'))
    names.source.error(read.map.path, message.descriptions.requests.noKey, '${key}')
  if (read && 'map' in write && !names.source.isBroken(write.map.path) && !searchedText(write.ask).includes('${value}'))
    names.source.warn(write.map.path, message.descriptions.requests.noValue)
  return {
    kind: 'requests',
    write: { ask: write.ask, ok: write.ok },
    read: read && {
      ask: read.ask,
      ok: read.ok,
      absent: read.map.has('absent') ? readPattern(read.map, 'absent', ofRead) : null,
    },
    elsewhere: client.has('elsewhere') ? readPattern(client, 'elsewhere', names) : null,
  }
}

const searchedText = (ask: Ask): string =>
  ask.kind === 'http' ? [ask.path, ...Object.values(ask.headers), ask.body].join(' ') : ask.send

export function readPort(map: PlanMap, ports: readonly string[]): string {
  return map.read('port', choice({ help: message.descriptions.help.port, options: ports })) ?? ports[0] ?? ''
}

/** @param first the port without `port` */
function readAsk(map: PlanMap, names: PlaceholderNames, ports: readonly string[], first = ports[0] ?? ''): Ask {
  const { source } = names
  const port = map.has('port') ? readPort(map, ports) : first
  if (map.has('http') === map.has('send')) {
    source.error(
      map.path,
      map.has('http') ? message.descriptions.requests.httpOrSend : message.descriptions.requests.noRequest,
      'http: GET /health',
    )
    return { port, kind: 'text', send: '' }
  }
  if (map.has('send')) {
    const send = readText(map.at('send'), map.node('send'), names)
    // In single quotes, YAML keeps the backslash.
    if (/\\[rn]/.test(send))
      source.error(
        map.at('send'),
        message.descriptions.requests.lineEnd,
        JSON.stringify(send.replaceAll('\\r', '\r').replaceAll('\\n', '\n')),
        map.node('send'),
      )
    for (const key of ['headers', 'body'])
      if (map.has(key)) source.error(map.at(key), message.descriptions.requests.onlyForHttp(key))
    return { port, kind: 'text', send }
  }
  const written = readText(map.at('http'), map.node('http'), names)
  const [, method, path] = METHODS.exec(written) ?? []
  if (method === undefined && !source.isBroken(map.at('http')))
    source.error(
      map.at('http'),
      message.descriptions.requests.notMethodAndPath(describeValue(map.node('http'))),
      written.startsWith('/') ? `GET ${written}` : 'GET /health',
      map.node('http'),
    )
  const headers = map.openMap('headers')
  return {
    port,
    kind: 'http',
    method: method ?? 'GET',
    path: path ?? '/',
    headers: Object.fromEntries((headers?.keys ?? []).map((name) => [name, readHeader(headers!, name, names)])),
    body: map.has('body') ? readText(map.at('body'), map.node('body'), names) : '',
  }
}

function readHeader(headers: PlanMap, name: string, names: PlaceholderNames): string {
  const value = headers.read(name, text({ help: message.descriptions.help.header, maxLength: 1_000 }))
  return value === undefined ? '' : readText(headers.at(name), headers.node(name), names)
}

function readPattern(map: PlanMap, key: string, names: PlaceholderNames): Pattern {
  const { source } = names
  const node: Node | null = map.node(key)
  if (!map.has(key)) {
    missing(map, key, message.descriptions.parts.pattern, `${key}: "^200"`)
    return ''
  }
  if (writtenText(node) === '') source.error(map.at(key), message.descriptions.requests.emptyPattern, '"^200"', node)
  const pattern = readText(map.at(key), node, names)
  const problem = problemOf(pattern)
  if (problem !== null) source.error(map.at(key), message.descriptions.requests.invalidPattern(problem), null, node)
  return pattern
}

/** A value that is read needs a place in the pattern. */
function needsGroup(map: PlanMap, key: string, pattern: Pattern, what: Message): void {
  if (map.source.isBroken(map.at(key)) || pattern === '') return
  if (new RegExp(`${withoutNames(pattern)}|`, 's').exec('')!.length < 2)
    map.source.error(
      map.at(key),
      message.descriptions.requests.noGroup(what),
      key === 'term' ? '"term":(\\d+)' : '"^200 (.*)$"',
      map.node(key),
    )
}

const withoutNames = (pattern: Pattern): string =>
  namesIn(pattern).reduce((text, name) => text.replace(`\${${name}}`, 'x'), pattern)

function problemOf(pattern: Pattern): string | null {
  try {
    ''.search(new RegExp(withoutNames(pattern), 's'))
    return null
  } catch (error) {
    return (error as Error).message.replace(/^Invalid regular expression: /, '')
  }
}
