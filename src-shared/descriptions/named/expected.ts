/** Reads what a named request does with its answer: `ok`, `redirect`, `okErrors`, `contains`, `has`, `lacks` and `keep`. */
import { isMap, isScalar, isSeq, type Node } from 'yaml'
import { message } from '../../languages/message'
import { describeValue, text } from '../../yaml/field'
import { openAnyMap, openList, type PlanMap, valuesIn } from '../../yaml/map'
import { type Source, writtenText } from '../../yaml/source'
import { namesIn } from '../texts/placeholders'
import { isFreeName } from './lists'
import { splitTarget, targetOf } from './pages'
import { type FieldCheck, type FieldPath, KEPT_PLACES, type KeptFrom, type NamedRequest } from './request'
import { isNull } from './sent'
import { readRequestText, type RequestNames } from './texts'

const say = message.requests.read

const STEP = /\.?(?:([^.[\]]+)|\[(\d+)\]|\[["']([^"']*)["']\])/gy
/** Aliases can make a short text stand for a huge value, or an endless one. */
const CHECKS_MAX = 500
const DEPTH_MAX = 50

/** Returns the value of a key, or its items if it is a list. */
export function oneOrMore(map: PlanMap, key: string): { path: string; node: Node | null }[] {
  if (!map.has(key)) return []
  return isSeq(map.node(key)) ? map.items(key) : [{ path: map.at(key), node: map.node(key) }]
}

/** Reads statuses such as `201`, `2xx` and `200-204`. */
export function readStatuses(map: PlanMap): NamedRequest['ok'] {
  const ranges = oneOrMore(map, 'ok').flatMap(({ path, node }) =>
    (writtenText(node) ?? '').split(/\s*[,|]\s*/).map((word): [number, number] => {
      const [, hundreds, from, to = from] = /^(?:([2-5])xx|([2-5]\d\d)(?:\s*-\s*([2-5]\d\d))?)$/i.exec(word) ?? []
      if (hundreds) return [Number(hundreds) * 100, Number(hundreds) * 100 + 99]
      if (!(Number(from) <= Number(to)))
        map.source.error(path, say.notStatus(describeValue(node)), /[2-5]\d\d/.exec(word)?.[0] ?? '200 | 2xx', node)
      return [Number(from), Number(to)]
    }),
  )
  return ranges.length > 0 ? ranges : [map.has('redirect') ? [300, 399] : [200, 299]]
}

export function readRedirect(map: PlanMap): string | null {
  const written = map.readOptional('redirect', text({ help: message.requests.help.redirect, maxLength: 1_000 }))
  if (written !== null && namesIn(written).length > 0) map.source.error(map.at('redirect'), say.placeholderInPattern)
  return written && targetOf(written)
}

export const readContains = (map: PlanMap, names: RequestNames): string[] =>
  oneOrMore(map, 'contains').map(({ path, node }) => readRequestText(path, node, names))

/** Reads fields that must exist (`has: id`), and fields with their values (`has: { status: paid }`). */
export function readHas(map: PlanMap, names: RequestNames): FieldCheck[] {
  const { source } = map
  const checks: FieldCheck[] = []
  let isTooLarge = false
  const add = (field: FieldPath, path: string, node: Node | null): void => {
    isTooLarge ||= checks.length > CHECKS_MAX || field.length > DEPTH_MAX
    if (isTooLarge) return
    if (isMap(node)) {
      const inner = openAnyMap(source, path, node)!
      if (inner.keys.length === 0) checks.push({ path: field, is: null })
      for (const key of inner.keys)
        add([...field, ...readPath(source, inner.at(key), inner.keyNode(key))], inner.at(key), inner.node(key))
    } else if (isSeq(node)) {
      checks.push({ path: [...field, 'length'], is: String(node.items.length) })
      openList(source, path, node).forEach((item, index) => add([...field, String(index)], item.path, item.node))
    } else if (isNull(node)) checks.push({ path: field, is: isScalar(node) && node.source ? 'null' : null })
    else if (isScalar(node) && typeof node.value === 'boolean') checks.push({ path: field, is: String(node.value) })
    else checks.push({ path: field, is: readRequestText(path, node, names) })
  }
  for (const { path, node } of oneOrMore(map, 'has')) {
    if (isMap(node)) add([], path, node)
    else checks.push({ path: readPath(source, path, node), is: null })
  }
  if (isTooLarge) source.error(map.at('has'), say.tooLarge)
  return checks
}

export const readLacks = (map: PlanMap): FieldPath[] =>
  oneOrMore(map, 'lacks').map(({ path, node }) => readPath(map.source, path, node))

export const readOkErrors = (map: PlanMap): string[] =>
  oneOrMore(map, 'okErrors').map(({ path, node }) => {
    const written = writtenText(node) ?? ''
    if (!/^[\w.-]+$/.test(written) || /^(?:true|false)$/.test(written))
      map.source.error(path, say.notRpcError(describeValue(node)), 'NOT_FOUND | -32001 | any', node)
    return written
  })

/** Returns the names under `keep`, before any request is read: each request can use those of all others. */
export function keptNamesIn(source: Source, request: Node | null): string[] {
  const keep = valuesIn(source, request).get('keep') ?? null
  if (isMap(keep)) return [...valuesIn(source, keep).keys()]
  return (isSeq(keep) ? keep.items.map((item) => source.resolve(item)) : [keep]).flatMap(
    (one) => writtenText(one) ?? [],
  )
}

/** `keep: id` is short for `keep: { id: id }`. */
export function readKeep(map: PlanMap, names: RequestNames, taken: readonly string[]): NamedRequest['keep'] {
  if (!isMap(map.node('keep')))
    return Object.fromEntries(
      oneOrMore(map, 'keep').map(({ path, node }) => {
        const name = writtenText(node) ?? ''
        if (!/^[A-Za-z]\w{0,39}$/.test(name) || taken.includes(name))
          map.source.error(path, say.keepNeedsName(describeValue(node)), `{ value: ${name || 'id'} }`, node)
        return [name, { kind: 'field', path: [name] }]
      }),
    )
  const keep = map.openMap('keep')!
  const free = keep.keys.filter((name) => isFreeName(keep, name, taken))
  return Object.fromEntries(free.map((name) => [name, readKeptFrom(keep, name, names)]))
}

function readKeptFrom(keep: PlanMap, name: string, names: RequestNames): KeptFrom {
  const [path, node] = [keep.at(name), keep.node(name)]
  if (isMap(node)) {
    const from = keep.map(name, { known: KEPT_PLACES })
    const kind = KEPT_PLACES.find((one) => from.has(one)) ?? 'header'
    const written = writtenText(from.node(kind))?.trim()
    if (!written || from.keys.length > 1) {
      if (!keep.source.isBroken(path)) keep.source.error(path, say.onePlace(KEPT_PLACES), '{ header: Location }', node)
    } else if (kind === 'cookies' && written !== 'all')
      keep.source.error(path, say.allCookies, '{ cookies: all }', node)
    else if ((kind === 'link' || kind === 'location') && !splitTarget(written).includes('*'))
      keep.source.error(path, say.noStar, `{ ${kind}: /orders/* }`, node)
    return { kind, name: written ?? '' }
  }
  if (namesIn(writtenText(node) ?? '').length > 0) return { kind: 'sent', text: readRequestText(path, node, names) }
  return { kind: 'field', path: readPath(keep.source, path, node) }
}

/** Reads `id`, `order.id`, `items[0].id`, `$.id` or `["a.b"]`. `$` alone is the whole answer. */
function readPath(source: Source, path: string, node: Node | null): FieldPath {
  const written = writtenText(node)?.trim() ?? ''
  const rest = written.replace(/^\$(?=$|[.[])/, '')
  const steps = [...rest.matchAll(STEP)]
  if (written === '' || steps.map(([step]) => step).join('') !== rest)
    source.error(path, say.notField(describeValue(node)), 'items[0].id', node)
  return steps.map(([, key, index, quoted]) => (key ?? index ?? quoted)!)
}
