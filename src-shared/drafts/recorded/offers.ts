/** Finds the values in a recorded answer that a later request could send, and how `keep` would get each of them. */
import { setCookieOf } from '../../descriptions/named/cookies'
import { decoded, findInPage, splitTarget, targetOf, wordFollowing } from '../../descriptions/named/pages'
import { AUTH_SCHEME } from '../../descriptions/texts/secret-names'
import type { KeptAs } from '../types'
import { type RecordedAnswer, headersOf, isPage, locationOf } from './exchange'
import { keysTo, type Leaf, leavesOf } from '../json-leaves'
import {
  isCredentialName,
  isCsrfName,
  isIdName,
  isKeyName,
  isIdWord,
  looksRandom,
  nounOf,
  wordsOf,
} from '../../descriptions/texts/words'

export interface Offer {
  value: string
  from: KeptAs
  /** for its placeholder */
  name: string
  /**
   * What it is the id of. A short id means the same in a request only under the same noun. The noun '' says that
   * the value is too unusual to be there by chance.
   */
  nouns: string[]
  /** `token` proves who the client is. `listed` is an id among others, which is there only if something was created */
  kind: 'token' | 'id' | 'listed'
  isNumber?: boolean
  /** whether the kept value begins with a scheme such as `Bearer` */
  hasScheme?: boolean
}

export interface Asked {
  /** what its path is about */
  noun: string
  isRead: boolean
  /** the slugs of the titles that were created so far */
  slugs: ReadonlySet<string>
}

/** The load generator reads no larger answer. */
const BODY_CHARS_MAX = 16 * 1024 * 1024
const LINK_CHARS_MAX = 300
/** Keys around the thing that was asked for. */
const WRAPPER = /^(?:|data|result|item|record|row|content|node|payload|value|attribute|hit|doc|entry)$/
/** as in `data-csrf-token="` and `csrfToken: '` */
const BEFORE_TOKEN = /(?:[cx]srf|token|nonce)[\w-]{0,20}["']? ?[:=] ?["']/gi
/** `<sid>`, `"sid":"` and `sid=` */
const LABEL = /<([a-z][\w:-]{0,40})>|(?<![\w-])"?([a-z][\w-]{0,40})(?:" ?: ?"|="?)/gi
const TOKENS_MAX = 10

/** Returns the offers in the order in which they are preferred. */
export function offersOf(answer: RecordedAnswer, asked: Asked): Offer[] {
  const body = answer.body !== null && answer.body.length <= BODY_CHARS_MAX ? answer.body : ''
  const leaves = leavesOf(body)
  return [
    ...(leaves ? inJson(leaves, asked) : []),
    ...inAddress(locationOf(answer) ?? '', 'location', asked),
    ...(leaves ? [] : isPage(answer) ? inPage(body, asked) : inText(body)),
    ...inHeaders(answer),
  ]
}

/** Returns an address as a pattern, with `*` for each word that may be different next time. */
export const addressPattern = (pieces: readonly string[], slugs: ReadonlySet<string>): string =>
  pieces.map((piece) => (isVarying(decoded(piece), slugs) ? '*' : piece)).join('')

const isVarying = (word: string, slugs: ReadonlySet<string>): boolean =>
  isIdWord(word) || looksRandom(word) || slugs.has(word.toLowerCase())

const token = (name: string, value: string, from: KeptAs): Offer => ({
  value,
  from,
  name: isCsrfName(name) ? 'csrf' : wordsOf(name).join('_'),
  nouns: [''],
  kind: 'token',
})

const isToken = (name: string, value: string): boolean =>
  looksRandom(value) || (isCredentialName(name) && /^\S{8,}$/.test(value))

/** A number below 10,000 can be anything. */
const isUnusualId = (value: string): boolean => looksRandom(value) || /\d{5}|\d[a-z]|[a-z][_-]?\d/i.test(value)

function idOf(value: string, from: KeptAs, nouns: string[], word = 'id'): Offer {
  const known = nouns.filter(Boolean)
  const name = [...known.slice(0, 1), word].join('_')
  return { value, from, name, nouns: isUnusualId(value) ? [...known, ''] : known, kind: 'id' }
}

function inJson(leaves: readonly Leaf[], asked: Asked): Offer[] {
  const outerFirst = leaves.toSorted((a, b) => a.path.length - b.path.length)
  const isOwnId = (leaf: Leaf): boolean => isKeyName(keysTo(leaf).at(-1) ?? '') && nounOf(keysTo(leaf).at(-1)!) === ''
  const outerDepth = outerFirst.find(isOwnId)?.path.length
  return outerFirst.flatMap((leaf): Offer[] => {
    const { value, isNumber, path } = leaf
    const [key = '', parent = ''] = keysTo(leaf).toReversed()
    if (!isKeyName(key) && (isNumber || !isToken(key, value))) return []
    // A fresh database may have only one row.
    const isListed = asked.isRead && path.some((step) => typeof step === 'number')
    const from = pathOf(isListed ? path.map((step) => (typeof step === 'number' ? 0 : step)) : path)
    if (from === null || value === '') return []
    if (!isKeyName(key) || isCredentialName(key))
      return isToken(key, value) ? [{ ...token(key, value, from), ...(isListed && { kind: 'listed' }) }] : []
    const isAsked = path.length === outerDepth && WRAPPER.test(nounOf(parent))
    const nouns = isOwnId(leaf) ? [isAsked ? asked.noun : '', nounOf(parent)] : [nounOf(key)]
    return [{ ...idOf(value, from, nouns, wordsOf(key).at(-1)), isNumber, ...(isListed && { kind: 'listed' }) }]
  })
}

/** Writes a path as `keep` reads it; null if it has no way to write a key. */
function pathOf(path: Leaf['path']): string | null {
  if (path.some((step) => /["'{]/.test(String(step)))) return null
  const steps = path.map((step) =>
    typeof step === 'number' ? `[${step}]` : /^[\w-]+$/.test(step) ? `.${step}` : `["${step}"]`,
  )
  return steps.join('').replace(/^\./, '')
}

function inAddress(address: string, place: 'location' | 'link', { slugs, isRead }: Asked): Offer[] {
  const pieces = address.length > LINK_CHARS_MAX ? [] : splitTarget(targetOf(address))
  return pieces.flatMap((piece, index): Offer[] => {
    const [value, name] = [decoded(piece), pieces[index - 2] ?? '']
    const isInQuery = pieces[index - 1] === '='
    if (!isVarying(value, slugs) || nounOf(name) === 'page') return []
    if (isInQuery && !isIdName(name) && !looksRandom(value)) return []
    const from = { [place]: addressPattern(pieces.slice(0, index + 1), slugs) }
    if (isInQuery && !isIdName(name)) return [token(name, value, from)]
    const noun = nounOf(name) || (isInQuery ? nounOf(pieces[pieces.indexOf('?') - 1] ?? '') : '')
    return [{ ...idOf(value, from, [noun]), ...(place === 'link' && isRead && { kind: 'listed' }) }]
  })
}

/** Of the fields with one name, `keep` gets the first. */
function inPage(html: string, asked: Asked): Offer[] {
  const [offers, seen] = [[] as Offer[], new Set<string>()]
  findInPage(html, (found) => {
    const key = `${found.kind} ${found.kind === 'link' ? found.value : found.name}`
    if (seen.has(key)) return false
    seen.add(key)
    if (found.kind === 'link') offers.push(...inAddress(found.value, 'link', asked))
    else if (isIdName(found.name) && !isCredentialName(found.name)) {
      const offer = idOf(found.value, { [found.kind]: found.name }, [nounOf(found.name) || asked.noun])
      offers.push({ ...offer, ...(asked.isRead && { kind: 'listed' }) })
    } else if (isToken(found.name, found.value))
      offers.push(token(found.name, found.value, { [found.kind]: found.name }))
    return false
  })
  const starts = [...new Set(html.match(BEFORE_TOKEN))].slice(0, TOKENS_MAX)
  const inScripts = starts.map((following) => token(following, wordFollowing(html, following)!, { following }))
  return [...offers, ...inScripts.filter(({ value }) => value.length >= 8)]
}

/** Finds the random values in another text, such as XML, or JSON behind a prefix. Of those with one label, `keep` gets the first. */
function inText(text: string): Offer[] {
  const labels = new Map<string, Offer>()
  for (const { 0: following, 1: tag, 2: key, index } of text.matchAll(LABEL)) {
    const value = wordFollowing(text.slice(index, index + LINK_CHARS_MAX), following)!
    if (labels.has(following) || !looksRandom(value)) continue
    const name = tag ?? key!
    const isId = isIdName(name) && !isCredentialName(name)
    const offer = token(name, value, { following })
    labels.set(following, isId ? { ...offer, kind: 'id' } : offer)
    if (labels.size === TOKENS_MAX) break
  }
  return [...labels].flatMap(([following, offer]) => (wordFollowing(text, following) === offer.value ? offer : []))
}

function inHeaders(answer: RecordedAnswer): Offer[] {
  const own = answer.headers.flatMap(([header, written]): Offer[] => {
    const value = written.replace(AUTH_SCHEME, '')
    const isOffered = /^x-/i.test(header) || (isCredentialName(header) && !/cookie/i.test(header))
    const offer = { ...token(value === written ? header : 'token', value, { header }), hasScheme: value !== written }
    return isOffered && isToken(header, value) ? [offer] : []
  })
  const cookies = headersOf(answer, 'set-cookie')
    .map(setCookieOf)
    .filter(({ name, value }) => isToken(name, value))
  return [
    ...own,
    ...cookies.map(({ name, value }) => token(name, value, { cookie: name })),
    ...cookies.map(({ name, value }) => token(name, decoded(value), { decodedCookie: name })),
  ]
}
