/** Reads the named requests of a description: `requests`, `lists`, and what `client` says about all of them. */
import { isMap } from 'yaml'
import { readIntended } from '../../workload/intended'
import { sendable } from '../../workload/workload'
import { message } from '../../languages/message'
import { choice, flag, integer, text } from '../../yaml/field'
import { missing } from '../../yaml/format'
import { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import type { Service } from '../description'
import {
  keptNamesIn,
  oneOrMore,
  readContains,
  readHas,
  readKeep,
  readLacks,
  readOkErrors,
  readRedirect,
  readStatuses,
} from '../named/expected'
import { namesOfLists, readLists } from '../named/lists'
import {
  BUILT_IN,
  inOrderOfNeeds,
  isMixed,
  keptValuesOf,
  type NamedClient,
  type NamedRequest,
  successOf,
} from '../named/request'
import { type Common, readBody, readCommon, readLine, recognizeWritten } from '../named/sent'
import type { RequestNames } from '../named/texts'
import { namesIn } from '../texts/placeholders'
import type { PlaceholderNames } from '../texts/texts'
import { readPort, readProgram } from './requests'

export type { Endpoint, NamedClient, NamedRequest, NamedWorkload } from '../named/request'

/** A service, as far as requests are concerned. */
export interface RequestTarget {
  name: string
  kind: Service['kind']
  /** names of the services that it calls */
  calls: readonly string[]
  /** whether users come in here; absent = the calls decide */
  isEntry?: boolean
}

const { help, read: say } = message.requests

const CLIENT_KEYS = ['headers', 'basicAuth', 'https', 'ca', 'insecure', 'program', 'copies', 'atOnce']
const SENT_KEYS = ['to', 'http', 'headers', 'basicAuth', 'body', 'json', 'form']
const GOOD_KEYS = ['ok', 'okErrors', 'redirect', 'contains', 'has', 'lacks']
const ANSWER_KEYS = [...GOOD_KEYS, 'keep', 'forget']
const REQUEST_KEYS = [...SENT_KEYS, ...ANSWER_KEYS, 'read', 'idempotent', 'setup', 'after', 'weight', 'intended']
/** of a request that only a check sends */
export const READER_KEYS = [...SENT_KEYS, ...GOOD_KEYS]
/** They differ between the nodes, and a request is the same for all of them. So `id` is free for a kept value. */
const OF_NODE = ['id', 'number', 'dir', 'port']
const REQUEST_NAME = /^[A-Za-z][\w-]{0,39}$/
const WEIGHT = integer({ help: help.weight, min: 0, max: 1_000 })
const READS = ['GET', 'HEAD', 'OPTIONS']

export interface RequestContext {
  names: RequestNames
  lists: readonly string[]
  /** names that a kept value can't have */
  taken: readonly string[]
  common: Common
  services: readonly RequestTarget[]
  hasProgram: boolean
}

/**
 * @param names the placeholders of the description itself, such as settings
 * @param services empty for a cluster
 * @param ports for a cluster: the names of its ports
 * @returns also what it takes to read further requests, which checks may have
 */
export function readNamedRequests(
  root: PlanMap,
  names: PlaceholderNames,
  services: readonly RequestTarget[],
  ports: readonly string[] = [],
): { client: NamedClient; reading: RequestContext } {
  const { source } = root
  const client = root.map('client', { known: [...CLIENT_KEYS, ...(services.length === 0 ? ['node', 'port'] : [])] })
  const written = root.openMap('requests') ?? new PlanMap(source, 'requests')
  if (written.keys.length === 0 && !root.has('compose') && !source.isBroken('requests'))
    missing(root, 'requests', help.requests, 'requests: { home: GET / }')

  const own = names.known.filter((name) => ![...OF_NODE, ...ports].includes(name.split('.')[0]!))
  const reserved = [...own, ...BUILT_IN, 'env']
  const lists = readLists(root, reserved)
  const kept = written.keys.flatMap((name) => keptNamesIn(source, written.node(name)))
  const requestNames: RequestNames = {
    source,
    known: [...own, ...BUILT_IN, ...namesOfLists(lists), ...kept],
    files: Object.keys(lists).filter((name) => 'file' in lists[name]!),
  }
  const program = readProgram(client, names)
  const context: RequestContext = {
    names: requestNames,
    lists: Object.keys(lists),
    taken: [...reserved, ...Object.keys(lists)],
    common: readCommon(client, requestNames),
    services,
    hasProgram: program !== null,
  }
  const requests = withSuccesses(
    written.keys.map((name) => readRequest(written, name, context)),
    written,
  )
  if (!source.isBroken('requests')) checkKeptValues(written, requests)
  if (requests.length > 0 && !requests.some(isMixed) && !source.isBroken('requests'))
    source.error('requests', requests.every(({ isSetup }) => isSetup) ? say.onlySetup : say.noWeight)
  if (client.has('ca') && client.has('insecure')) source.error(client.at('insecure'), say.caOrInsecure)
  const named: NamedClient = {
    kind: 'named',
    requests: requests.map((request) => ({ ...request, forget: forgottenBy(request, requests, written) })),
    lists,
    program: requests.some(({ http }) => http === null) ? program : null,
    node: client.readOptional('node', choice({ help: message.descriptions.help.node, options: names.nodes })),
    port: client.has('port') ? readPort(client, ports) : (ports[0] ?? ''),
    isHttps: client.readOptional('https', flag({ help: help.https })) ?? false,
    ca: client.readOptional('ca', text({ help: help.ca, maxLength: 1_000 })),
    isInsecure: client.readOptional('insecure', flag({ help: help.insecure })) ?? false,
  }
  return { client: named, reading: context }
}

/**
 * Reads a request that is written in a check. It counts as a read, whatever its method is.
 * @param map its keys; null = it is only a method and a path
 */
export function readReader(check: PlanMap, key: string, map: PlanMap | null, context: RequestContext): NamedRequest {
  const request = requestIn(check, key, map, { ...context, hasProgram: false })
  return { ...request, name: check.path, isRead: true, isIdempotent: true }
}

/** `home: GET /` is short for `home: { http: GET / }`. */
function readRequest(requests: PlanMap, name: string, context: RequestContext): NamedRequest {
  const { source } = requests
  if (!REQUEST_NAME.test(name)) source.error(requests.at(name), say.notName(name), null, requests.keyNode(name))
  const isShort = writtenText(requests.node(name)) !== null
  return requestIn(requests, name, isShort ? null : requests.map(name, { known: REQUEST_KEYS }), context)
}

function requestIn(requests: PlanMap, name: string, opened: PlanMap | null, context: RequestContext): NamedRequest {
  const { source } = requests
  const { names, hasProgram } = context
  const map = opened ?? new PlanMap(source, requests.at(name))
  const line = !opened
    ? readLine(map.path, requests.node(name), names)
    : map.has('http')
      ? readLine(map.at('http'), map.node('http'), names)
      : null
  if (line === null && !hasProgram && !source.isBroken(map.path)) missing(map, 'http', help.http, 'http: GET /health')
  const keep = readKeep(map, names, context.taken)
  if (line === null && hasProgram) checkForProgram(map, keep)

  const http = line && { ...line, ...readCommon(map, names, withoutOwnValues(context.common, keep)) }
  const body = readBody(map, names)
  const isQuery = recognizeWritten(http, body)?.isRead === true
  const isRead = map.readOptional('read', flag({ help: help.read })) ?? (isQuery || READS.includes(line?.method ?? ''))
  const isRepeatable =
    ['PUT', 'DELETE'].includes(line?.method ?? '') ||
    Object.keys(http?.headers ?? {}).some((header) => /^(?:x-)?idempotency-key$/i.test(header))
  const isSetup = map.readOptional('setup', flag({ help: help.setup })) ?? false
  if (isSetup && map.has('weight')) source.error(map.at('weight'), say.weightOfSetup, null, map.keyNode('weight'))
  const intended = readIntended(map)
  const [lacks, okErrors] = [readLacks(map), readOkErrors(map)]
  return {
    name,
    to: readService(map, context.services),
    isRead,
    isIdempotent: isRead || (map.readOptional('idempotent', flag({ help: help.idempotent })) ?? isRepeatable),
    isSetup,
    weight: map.readOptional('weight', WEIGHT) ?? 1,
    after: oneOrMore(map, 'after').map(({ node }) => writtenText(node) ?? ''),
    http,
    body,
    ok: readStatuses(map),
    redirect: readRedirect(map),
    contains: readContains(map, names),
    has: readHas(map, names),
    ...(lacks.length > 0 && { lacks }),
    ...(okErrors.length > 0 && { okErrors }),
    keep,
    forget: oneOrMore(map, 'forget').map(({ node }) => writtenText(node) ?? ''),
    ...(intended.length > 0 && { intended }),
  }
}

/** Lets each request that others come `after` keep the sign of its success. */
function withSuccesses(requests: readonly NamedRequest[], written: PlanMap): NamedRequest[] {
  const { source, keys } = written
  return requests.map((request) => {
    const { name, after, isSetup, keep } = request
    const path = written.at(name)
    for (const other of after.filter((one) => !keys.includes(one)))
      source.error(`${path}.after`, say.noSuchRequest(other), nearestWord(other, keys))
    if (requests.some((other) => other.after.includes(name)))
      return { ...request, keep: { ...keep, [successOf(name)]: { kind: 'sent', text: '' } } }
    if (isSetup && Object.keys(keep).length === 0 && !source.isBroken(`${path}.keep`))
      source.error(`${path}.setup`, say.setupKeepsNothing)
    return request
  })
}

/** A login can't send the token that it is about to get, so it goes without the common headers that contain it. */
function withoutOwnValues({ headers, basicAuth }: Common, keep: NamedRequest['keep']): Common {
  const isUsable = (value: string): boolean => !namesIn(value).some((name) => Object.hasOwn(keep, name))
  return {
    headers: Object.fromEntries(Object.entries(headers).filter(([, value]) => isUsable(value))),
    basicAuth: basicAuth !== null && isUsable(basicAuth) ? basicAuth : null,
  }
}

function checkForProgram(map: PlanMap, keep: NamedRequest['keep']): void {
  for (const key of ['headers', 'basicAuth', 'body', 'form', 'ok', 'okErrors', 'redirect'].filter((one) =>
    map.has(one),
  ))
    map.source.error(map.at(key), say.onlyForHttp(key), null, map.keyNode(key))
  for (const [name, { kind }] of Object.entries(keep))
    if (kind !== 'field' && kind !== 'sent') map.source.error(`${map.at('keep')}.${name}`, say.onlyForHttp(kind))
}

/** Without `to`, a request goes to the server that no other one calls. Workers and steps get no requests. */
function readService(map: PlanMap, targets: readonly RequestTarget[]): string | null {
  if (targets.length === 0) {
    if (map.has('to')) map.source.error(map.at('to'), say.noServices, null, map.keyNode('to'))
    return null
  }
  const services = targets.filter(({ kind }) => kind !== 'worker' && kind !== 'step')
  const all = services.map(({ name }) => name)
  const named = targets.find(({ name }) => name === writtenText(map.node('to')))
  if (named?.kind === 'worker' || named?.kind === 'step') {
    map.source.error(map.at('to'), message.workers.description.noRequests[named.kind](named.name), null, map.node('to'))
    return named.name
  }
  if (map.has('to')) return map.read('to', choice({ help: help.to, options: all })) ?? all[0]!
  const isCalledBy = (callers: readonly RequestTarget[], { name }: RequestTarget): boolean =>
    callers.some(({ calls }) => calls.includes(name))
  const uncalled = services.filter((one) => !isCalledBy(targets, one))
  // A worker or a step may call the server that users call too, but a part that it uses is hardly that one.
  const entries = uncalled.some(({ kind }) => kind === 'server')
    ? uncalled
    : services.filter((one) => !isCalledBy(one.kind === 'nodes' ? targets : services, one))
  const callers = entries.filter(({ calls }) => calls.length > 0)
  const marked = services.filter(({ isEntry }) => isEntry)
  const candidates = [marked, callers, entries, services].find((some) => some.length > 0)!.map(({ name }) => name)
  if (candidates.length > 1) map.source.error(map.at('to'), say.whichService(candidates), `to: ${candidates[0]}`)
  return candidates[0]!
}

function checkKeptValues(written: PlanMap, requests: readonly NamedRequest[]): void {
  const { source } = written
  const possible = inOrderOfNeeds(requests)
  const sent = inOrderOfNeeds(sendable(requests))
  for (const request of requests) {
    const needs = keptValuesOf(request, requests)
    const lackingIn = (keepers: readonly NamedRequest[]): string | undefined =>
      needs.find((name) => !keepers.some(({ keep }) => Object.hasOwn(keep, name)))
    const lacking = lackingIn(possible) ?? (request.weight > 0 ? lackingIn(sent) : undefined)
    const before = request.after.find((name) => successOf(name) === lacking)
    if (lacking !== undefined)
      source.error(written.at(request.name), before === undefined ? say.neverKept(lacking) : say.neverAfter(before))
    for (const name of request.forget.filter((one) => !needs.includes(one)))
      source.error(`${written.at(request.name)}.forget`, say.forgetsUnused(name), needs[0] ?? null)
  }
}

/** Without `forget`, a DELETE uses up the kept value with which its path ends. */
function forgottenBy(request: NamedRequest, requests: readonly NamedRequest[], written: PlanMap): string[] {
  const node = written.node(request.name)
  if (request.http?.method !== 'DELETE' || (isMap(node) && node.has('forget'))) return request.forget
  const last = /\$\{(\w+)\}\/?(?:\?|$)/.exec(request.http.path)?.[1]
  return keptValuesOf(request, requests).filter((name) => name === last)
}
