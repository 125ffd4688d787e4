/** Reads what a check asks: a request by its name, a request that is written in place, a query or a command. */
import { isMap, isScalar } from 'yaml'
import { message } from '../../languages/message'
import { type ConditionMetric, parseCondition } from '../../yaml/condition'
import { choice } from '../../yaml/field'
import { type PlanMap, valuesIn } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import type { Service } from '../description'
import type { NamedRequest } from '../named/request'
import { readRequestText } from '../named/texts'
import { READER_KEYS, readReader, type RequestContext } from '../sections/named-requests'
import { type PlaceholderNames, readCommand } from '../texts/texts'
import type { ExpectedValue, Query, Question } from './check'
import { QUERY_LANGUAGES } from './kinds'

const { help, read: say } = message.declaredChecks

export const QUERY_KEYS = [...QUERY_LANGUAGES, 'in']
const QUESTION_KEYS = [...READER_KEYS, ...QUERY_KEYS, 'is']
const NUMBER: ConditionMetric = { name: 'is', unit: 'factor', usual: '==', isSigned: true }

export interface CheckContext {
  requests: readonly NamedRequest[]
  /** for reading further requests */
  reading: RequestContext
  /** the placeholders of the description itself */
  names: PlaceholderNames
  services: readonly Service[]
}

/** Returns null after reporting a problem. */
export function readQuestion(check: PlanMap, key: string, context: CheckContext): Question | null {
  const { source } = check
  const [node, path] = [check.node(key), check.at(key)]
  const word = writtenText(node)
  if (word !== null && !/[\s/]/.test(word)) return namedRequest(check, key, word, context)
  const kind = ([...QUERY_LANGUAGES, 'command'] as const).find((one) => valuesIn(source, node).has(one))
  const map = isMap(node)
    ? check.map(key, { known: [...QUESTION_KEYS, ...(key === 'finally' || kind === 'command' ? ['command'] : [])] })
    : null
  const own = kind === 'command' ? [kind, 'is'] : kind ? [kind, 'in', 'is'] : READER_KEYS
  for (const other of map?.keys.filter((one) => !own.includes(one)) ?? [])
    source.error(map!.at(other), say.notBeside(other, kind ?? 'http'), null, map!.keyNode(other))
  if (kind === undefined) {
    const request = readReader(check, key, map, context.reading)
    return source.isBroken(path) ? null : { kind: 'request', request }
  }
  if (kind !== 'command') return readQuery(map!, context)
  const unchecked = context.services.map(({ name }) => name)
  const text = readCommand(map!.at('command'), map!.node('command'), { ...context.names, unchecked })
  if (text.trim() === '' && !source.isBroken(path)) source.error(map!.at('command'), say.empty('command'))
  if (unchecked.length === 0) source.error(map!.at('command'), say.needsServices('command'))
  return { kind, text, is: readExpected(map!, context) }
}

/** Returns null after reporting a problem. */
export function readQuery(map: PlanMap, context: CheckContext): Query | null {
  const { source } = map
  const language = QUERY_LANGUAGES.find((key) => map.has(key)) ?? 'sql'
  const text = readRequestText(map.at(language), map.node(language), context.reading.names)
  if (text.trim() === '' && !source.isBroken(map.path)) source.error(map.at(language), say.empty(language))
  if (context.services.length === 0) {
    source.error(map.at(language), say.needsServices(language))
    return null
  }
  const options = context.services.map(({ name }) => name)
  const store = map.read('in', choice({ help: help.in, options }))
  if (context.services.some(({ name, at }) => name === store && at !== null))
    source.error(map.at('in'), say.notOurStore(store!))
  const is = readExpected(map, context)
  return store === undefined || source.isBroken(map.path) ? null : { kind: 'query', language, store, text, is }
}

function namedRequest(check: PlanMap, key: string, name: string, { requests }: CheckContext): Question | null {
  const request = requests.find((one) => one.name === name)
  if (request?.isRead) return { kind: 'request', request }
  const names = requests.filter(({ isRead }) => isRead).map((one) => one.name)
  if (request) check.source.error(check.at(key), say.notRead(name))
  else check.source.error(check.at(key), say.noSuchRequest(name), nearestWord(name, names) ?? names[0] ?? null)
  return null
}

/** Reads `is`: `null`, a number, a comparison such as `">= 1"`, or a text. */
function readExpected(map: PlanMap, { reading }: CheckContext): ExpectedValue | null {
  if (!map.has('is')) return null
  const node = map.node('is')
  if (node === null || (isScalar(node) && node.value === null)) return { kind: 'nothing' }
  if (isScalar(node) && typeof node.value === 'number' && Number.isSafeInteger(Math.trunc(node.value)))
    return { kind: 'number', relation: '==', value: node.value }
  const text = readRequestText(map.at('is'), node, reading.names)
  if (!/^\s*(?:[<>=]|!=)/.test(text)) return { kind: 'text', text }
  const condition = parseCondition(text, NUMBER)
  if (condition.ok) return { kind: 'number', ...condition.value }
  map.source.error(map.at('is'), condition.message, condition.suggestion)
  return null
}
