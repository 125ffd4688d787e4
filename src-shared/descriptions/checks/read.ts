/** Reads the key `checks` of a description, and adds the checks that follow from its requests. */
import { message } from '../../languages/message'
import { routeParameter } from '../../protocols/route'
import { choice, duration, text } from '../../yaml/field'
import { missing } from '../../yaml/format'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import type { NamedRequest } from '../named/request'
import { addressOf, type DeclaredCheck, hasOneValue, placeholdersIn, type Question } from './check'
import { impliedChecks } from './implied'
import { QUERY_LANGUAGES } from './kinds'
import { type CheckContext, QUERY_KEYS, readQuery, readQuestion } from './questions'
import { placeholderHead, isOfSetup, OWN_VALUES, valuesLeftBy } from './values'

const { help, read: say } = message.declaredChecks

const CHECK_NAME = /^[A-Za-z][\w-]{0,59}$/
const KINDS = ['then', 'atMostOnce', 'finally'] as const
const CALL_KEYS = ['link', 'call']
const WITHIN = { ...duration({ help: help.within, min: 0, max: 600_000, usual: 's' }), initial: 1_000 }

export function readChecks(root: PlanMap, context: CheckContext): DeclaredCheck[] {
  const all = root.openMap('checks')
  const written = (all?.keys ?? []).flatMap((name) => {
    if (!CHECK_NAME.test(name))
      root.source.error(all!.at(name), message.requests.read.notName(name), null, all!.keyNode(name))
    return readCheck(all!.map(name, { known: ['each', ...KINDS, 'within', 'by'] }), name, context) ?? []
  })
  return [...written, ...impliedChecks(context.requests, written)]
}

/** Returns null after reporting a problem. */
function readCheck(map: PlanMap, name: string, context: CheckContext): DeclaredCheck | null {
  const { source } = map
  const [kind, ...others] = KINDS.filter((key) => map.has(key))
  const common = { name, withinMs: map.readOr('within', WITHIN) }
  for (const other of others) source.error(map.at(other), say.notBeside(other, kind!), null, map.keyNode(other))
  if (kind === undefined) {
    if (!source.isBroken(map.path)) source.error(map.path, say.noKind, '{ each: order, then: view }')
    return null
  }
  if (kind === 'finally') {
    if (map.has('each')) source.error(map.at('each'), say.notBeside('each', kind), null, map.keyNode('each'))
    const asks = readQuestion(map, kind, context)
    if (asks) checkValues(map.at(kind), asks, null, map, context)
    return asks && { ...common, kind, asks, ...readLaterWork(map, asks, context) }
  }
  const each = readEach(map, context)
  if (kind === 'then') {
    const asks = readQuestion(map, kind, context)
    if (asks?.kind === 'command') source.error(map.at(kind), say.commandForEach)
    if (!each || !asks || asks.kind === 'command') return null
    checkValues(map.at(kind), asks, each, map, context)
    return { ...common, kind: 'effect', each: each.name, asks, ...readLaterWork(map, asks, context) }
  }
  const once = map.map(kind, { known: [...CALL_KEYS, ...QUERY_KEYS] })
  const language = QUERY_LANGUAGES.find((key) => once.has(key))
  for (const other of once.keys.filter((key) => !(language ? [language, 'in'] : CALL_KEYS).includes(key)))
    source.error(once.at(other), say.notBeside(other, language ?? 'link'), null, once.keyNode(other))
  if (language === undefined) {
    if (map.has('within')) source.error(map.at('within'), say.callsOfLoad, null, map.keyNode('within'))
    if (map.has('by')) source.error(map.at('by'), say.notBeside('by', 'link'), null, map.keyNode('by'))
    const call = source.isBroken(once.path) ? null : readCall(once, context)
    return each && call && { ...common, kind: 'one-call', each: each.name, ...call }
  }
  const asks = readQuery(once, context)
  if (!each || !asks) return null
  if (hasOneValue(asks)) source.error(once.at(language), say.oneValue)
  checkValues(once.path, asks, each, map, context)
  return { ...common, kind: 'one-row', each: each.name, asks, ...readLaterWork(map, asks, context) }
}

/** `within` or `by` says that a check is about work that is done later. */
function readLaterWork(map: PlanMap, asks: Question, { services }: CheckContext): Pick<DeclaredCheck, 'later'> {
  if (!map.has('within') && !map.has('by')) return {}
  const workers = services.filter(({ kind }) => kind === 'worker').map(({ name }) => name)
  const by = map.readOptional('by', text({ help: help.by, maxLength: 100 }))
  // The workers of a compose project are known only after it was surveyed.
  const isWorker = services.some(({ name, kind, composed }) => name === by && (kind === 'worker' || composed))
  if (by !== null && !isWorker)
    map.source.error(map.at('by'), say.notWorker(by), nearestWord(by, workers) ?? workers[0] ?? null)
  const readIn = asks.kind === 'request' ? asks.request.to : asks.kind === 'query' ? asks.store : null
  return { later: { ...(readIn !== null && { readIn }), ...(by !== null && { by }) } }
}

function readEach(map: PlanMap, { requests }: CheckContext): NamedRequest | null {
  if (requests.length === 0) {
    map.source.error(map.path, say.needsRequests)
    return null
  }
  const name = map.read('each', choice({ help: help.each, options: requests.map((one) => one.name) }))
  return requests.find((one) => one.name === name) ?? null
}

function readCall(map: PlanMap, { services }: CheckContext): { link: string; call: string } | null {
  if (!map.has('link')) {
    missing(map, 'link', help.link, '{ link: orders->payments, call: POST /charges }')
    return null
  }
  const link = map.read('link', text({ help: help.link, maxLength: 100 }))?.replace(/\s*(?:->|→)\s*/, '->')
  // The links of a container are known only after its project was surveyed.
  const links = services.flatMap(({ name, calls, composed }) =>
    (composed?.isContainer ? services.map((other) => other.name) : calls.map(({ to }) => to)).map(
      (to) => `${name}->${to}`,
    ),
  )
  if (link !== undefined && !links.includes(link))
    map.source.error(map.at('link'), say.noSuchLink(link), nearestWord(link, links) ?? links[0] ?? null)
  const call = map.read('call', text({ help: help.call, maxLength: 200 }))
  if (call !== undefined && /^(?:(?:post|put|patch|head|options) +|\/|get +\/|delete +\/)/i.test(call))
    map.read('call', { ...routeParameter, help: help.call })
  return link === undefined || call === undefined ? null : { link, call }
}

/** Reports the placeholders that will have no value, and a question that would be the same for all requests. */
function checkValues(
  path: string,
  question: Question,
  each: NamedRequest | null,
  { source }: PlanMap,
  { requests, reading }: CheckContext,
): void {
  const left = each ? valuesLeftBy(each, requests) : new Set<string>()
  const isKept = (name: string): boolean => requests.some(({ keep }) => Object.hasOwn(keep, name))
  const isDrawn = (name: string): boolean => [...OWN_VALUES, 'key', ...reading.lists].includes(placeholderHead(name))
  const isLogin = (name: string): boolean => question.kind === 'request' && isOfSetup(name, requests)
  // A request may draw values of its own for its headers, and for all of it if it isn't about another request.
  const isRequest = question.kind === 'request'
  const ofEach = !isRequest ? placeholdersIn(question) : each ? placeholdersIn(withoutHeaders(question)) : []
  const lacking = placeholdersIn(question).find(
    (name) =>
      !left.has(placeholderHead(name)) &&
      ((isKept(name) && !isLogin(name)) || (isDrawn(name) && ofEach.includes(name))),
  )
  if (lacking !== undefined)
    return source.error(path, each ? say.notLeft(lacking, each.name) : say.ofNoRequest(lacking))
  const telling = question.kind === 'query' ? addressOf(question) : ofEach
  if (each && !telling.some((name) => isDrawn(name) || (isKept(name) && !isOfSetup(name, requests))))
    source.error(path, say.sameForAll(each.name))
}

function withoutHeaders(question: Extract<Question, { kind: 'request' }>): Question {
  const { request } = question
  return { ...question, request: { ...request, http: request.http && { ...request.http, headers: {} } } }
}
