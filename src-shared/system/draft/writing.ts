/** Writes drafted requests and their comments as a description has them. */
import { isScalar, parseDocument, visit } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { KEYS_MAX } from '../../plan/reading/map'
import type { DraftRequest, FoundRequests } from './types'

/** Leaves out the requests that a description has no room for. */
export function withinLimit({ requests, leftOut }: FoundRequests, room = KEYS_MAX): FoundRequests {
  if (requests.length <= room) return { requests, leftOut }
  const beyond = message.drafts.leftOut.beyondLimit(requests.length - room, KEYS_MAX)
  return { requests: requests.slice(0, room), leftOut: [...leftOut, beyond] }
}

/** Returns a different name for each request: its own, or its method and path, such as `post_orders`. */
export function namesOf(requests: readonly DraftRequest[], taken: readonly string[] = []): string[] {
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

function wordFor({ name = '', method, path }: DraftRequest): string {
  const own = /[a-z].{0,34}/i.exec(name.replace(/[^\w-]+/g, '_'))?.[0].replace(/_$/, '')
  const steps = path.split('?')[0]!.split('/')
  const noun = steps.findLast((step) => /^[a-z][a-z_-]{0,25}$/i.test(step)) ?? 'home'
  return own ?? `${method}_${noun}`.toLowerCase()
}

export function requestOf(request: DraftRequest, to: string | null): object {
  const { method, path, headers, basicAuth, body, ok = [], keep = {}, isSetup, isDestructive } = request
  const kept = Object.entries(keep)
  return {
    ...(to !== null && { to }),
    http: `${method} ${path}`,
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(basicAuth !== null && { basicAuth }),
    ...(body && 'json' in body ? { json: nodeOf(body.json) } : body),
    ...(ok.length > 0 && { ok: ok.length === 1 ? ok[0] : ok }),
    ...(kept.length > 0 && { keep: kept.length === 1 && kept[0]![0] === kept[0]![1] ? kept[0]![0] : keep }),
    ...(isSetup && { setup: true }),
    ...(isDestructive && { weight: 0 }),
  }
}

/** Returns what a comment says about a request, beside its doubts. */
export const remarksOn = ({ isDestructive }: DraftRequest): Message[] =>
  isDestructive ? [message.drafts.destructive] : []

/** Returns the lines of a comment, without their `#`. */
export function commentOf(remarks: readonly Message[], doubts: readonly Message[] = []): string[] {
  const lines = [...remarks.map(translated), ...doubts.map((doubt) => `TODO ${translated(doubt)}`)]
  return [...new Set(lines)].map((line) => ` ${line.replace(/[\s\p{Cc}]/gu, ' ')}`)
}

/** Returns JSON as YAML without needless quotes. Long integers keep their digits. */
function nodeOf(json: string): unknown {
  const document = parseDocument(json, { intAsBigInt: true, uniqueKeys: false })
  visit(document, (_, node) => void (isScalar(node) && delete node.type))
  return document.contents
}
