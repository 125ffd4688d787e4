/** Writes drafted requests and their comments as a description has them. */
import { isMap, isScalar, isSeq, parseDocument, visit } from 'yaml'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { translated } from '../languages/translated'
import { ITEMS_MAX, KEYS_MAX } from '../yaml/map'
import { DEPTH_MAX } from '../yaml/yaml'
import { namesIn, PLACEHOLDER } from '../descriptions/texts/names'
import { named, placeholderName } from './imported'
import { toDraftOperation } from './operation'
import type { DraftRequest, FoundRequests } from './types'

/** All requests together. A description may have 1 MiB, and YAML takes more room than JSON. */
const SENT_CHARS_MAX = 300_000

const textsOf = ({ path, headers, basicAuth, body, keep }: DraftRequest): string =>
  JSON.stringify([path, headers, basicAuth, body, keep])

export const valuesUsedBy = (request: DraftRequest): string[] => namesIn(textsOf(request))

/**
 * Leaves out the requests that a description has no room for, first those that stay out of the mix. A request comes
 * with those that keep its values.
 */
export function withinLimit({ requests, leftOut }: FoundRequests, room = KEYS_MAX): FoundRequests {
  const sent = new Map(requests.map((one) => [one, textsOf(one)]))
  const keepers = new Map(
    requests.toReversed().flatMap((one) => Object.keys(one.keep ?? {}).map((name) => [name, one] as const)),
  )
  const chosen = new Set<DraftRequest>()
  let charsLeft = SENT_CHARS_MAX
  for (const request of [...requests.filter((one) => !isWithheld(one)), ...requests.filter(isWithheld)]) {
    if (chosen.has(request) || chosen.size === room) continue
    const added = new Set([request])
    for (const one of added)
      for (const needed of [one.after, ...namesIn(sent.get(one)!).map((name) => keepers.get(name))])
        if (needed && sent.has(needed) && !chosen.has(needed)) added.add(needed)
    const chars = [...added].reduce((sum, one) => sum + sent.get(one)!.length, 0)
    if (chosen.size + added.size > room || chars > charsLeft) continue
    for (const one of added) chosen.add(one)
    charsLeft -= chars
  }
  if (chosen.size === requests.length) return { requests, leftOut }
  const beyond = message.drafts.leftOut.beyondLimit(requests.length - chosen.size, KEYS_MAX)
  return { requests: requests.filter((one) => chosen.has(one)), leftOut: [...leftOut, beyond] }
}

/**
 * Renames what the requests of one source keep, where others keep a value under that name too. Otherwise a request
 * could get the id of one user and the session of another.
 * @param taken gets the new names
 */
export function withOwnValues(requests: readonly DraftRequest[], taken: Set<string>): DraftRequest[] {
  const kept = [...new Set(requests.flatMap(({ keep = {} }) => Object.keys(keep)))]
  const clashing = kept.filter((name) => taken.has(name))
  for (const name of kept) taken.add(name)
  return withValuesRenamed(requests, new Map(clashing.map((name) => [name, placeholderName(name, taken)])))
}

/** @param names the new ones, by the old ones */
export function withValuesRenamed(
  requests: readonly DraftRequest[],
  names: ReadonlyMap<string, string>,
): DraftRequest[] {
  const nameOf = (name: string): string => names.get(name) ?? name
  const renamed = <T>(value: T): T =>
    JSON.parse(JSON.stringify(value), (_, one: unknown) =>
      typeof one === 'string' ? one.replace(PLACEHOLDER, (_whole, name: string) => `\${${nameOf(name)}}`) : one,
    ) as T
  const copies = requests.map((request): DraftRequest => {
    const { path, headers, basicAuth, body, keep = {}, forget = [] } = request
    return {
      ...request,
      ...renamed({ path, headers, basicAuth, body }),
      keep: Object.fromEntries(Object.entries(renamed(keep)).map(([name, from]) => [nameOf(name), from])),
      forget: forget.map(nameOf),
    }
  })
  for (const copy of copies) if (copy.after) copy.after = copies[requests.indexOf(copy.after)]!
  return copies
}

/** Returns a different name for each request: its own, or its method and path, such as `post_orders`. */
export function nameRequests(requests: readonly DraftRequest[], taken: readonly string[] = []): string[] {
  const used = new Set(taken)
  const counts = new Map<string, number>()
  return requests.map((request) => {
    const word = wordFor(request)
    for (let number = counts.get(word) ?? 1; ; number++) {
      const name = number === 1 ? word : `${word}_${number}`
      if (used.has(name)) continue
      used.add(name)
      counts.set(word, number)
      return name
    }
  })
}

function wordFor(request: DraftRequest): string {
  const { name = toDraftOperation(request).procedures[0] ?? '', method, path } = request
  const own = /[a-z].{0,34}/i.exec(name.replace(/[^\w-]+/g, '_'))?.[0].replace(/_$/, '')
  return own ?? nameByPath(method, path)
}

export function nameByPath(method: string, path: string): string {
  const steps = path.split('?')[0]!.split('/')
  const noun = steps.findLast((step) => /^[a-z][a-z_-]{0,25}$/i.test(step)) ?? 'home'
  return `${method}_${noun}`.toLowerCase()
}

/** @param after the name of `request.after`, if the description has that request */
export function requestOf(request: DraftRequest, to: string | null, after?: string): object {
  const { method, path, basicAuth, body, ok = [], keep = {}, isRead, isSetup } = request
  const { redirect, forget = [] } = request
  const kept = Object.entries(keep)
  const json = body && 'json' in body ? body.json : null
  const node = json === null ? null : nodeOf(json)
  const isText = json !== null && node === null
  const headers = isText ? { 'Content-Type': 'application/json', ...request.headers } : request.headers
  return {
    ...(to !== null && { to }),
    ...(after !== undefined && { after }),
    http: `${method} ${path}`,
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(basicAuth !== null && { basicAuth }),
    ...(isText ? { body: json } : node ? { json: node } : body),
    ...(ok.length > 0 && { ok: ok.length === 1 ? ok[0] : ok }),
    ...(redirect !== undefined && { redirect }),
    ...(kept.length > 0 && { keep: kept.length === 1 && kept[0]![0] === kept[0]![1] ? kept[0]![0] : keep }),
    ...(forget.length > 0 && { forget: forget.length === 1 ? forget[0] : forget }),
    ...(isRead && { read: true }),
    ...(isSetup && { setup: true }),
    ...(isWithheld(request) && { weight: 0 }),
  }
}

const isWithheld = (request: DraftRequest): boolean => request.withheld !== undefined

/** Whether a load would send nothing, so that a description needs the sample request. */
export const lacksLoad = (requests: readonly DraftRequest[]): boolean =>
  requests.every((request) => request.isSetup || isWithheld(request))

/** Returns what a comment says about a request, beside its doubts. */
export const remarksOn = ({ withheld }: DraftRequest): Message[] =>
  withheld ? [message.drafts.withheld.remark(withheld)] : []

/** Names the requests that the load will not send. @param names one for each request */
export function withheldAmong(requests: readonly DraftRequest[], names: readonly string[]): Message[] {
  const withheld = names.filter((_, index) => isWithheld(requests[index]!))
  return named(message.drafts.leftOut.withheld, withheld)
}

/** Returns the lines of a comment, without their `#`. */
export function commentLines(remarks: readonly Message[], doubts: readonly Message[] = []): string[] {
  const lines = [...remarks.map(translated), ...doubts.map((doubt) => `TODO ${translated(doubt)}`)]
  return [...new Set(lines)].map((line) => ` ${line.replace(/[\s\p{Cc}]/gu, ' ')}`)
}

/** Returns JSON as YAML without needless quotes. Long integers keep their digits. null = `json` can't hold it. */
function nodeOf(json: string): unknown {
  const document = parseDocument(json, { intAsBigInt: true, uniqueKeys: false })
  let isHeld = document.errors.length === 0
  visit(document, (_, node, above) => {
    if (isScalar(node)) delete node.type
    const keys = isMap(node) ? node.items.map(({ key }) => String(key)) : []
    const hasOddKeys =
      keys.length > KEYS_MAX || new Set(keys).size < keys.length || keys.some((key) => key.includes('${'))
    if (hasOddKeys || (isSeq(node) && node.items.length > ITEMS_MAX) || above.length > DEPTH_MAX - 10) isHeld = false
    return isHeld ? undefined : visit.BREAK
  })
  return isHeld ? document.contents : null
}
