/** Finds values in HTML and in addresses. Drafts look for them in the same way as the load generator does. */
import { Tokenizer } from 'htmlparser2'

/** What a page has: a field of a form, a `meta` tag, or the address of a link or a form. */
export type PageValue = { kind: 'input' | 'meta'; name: string; value: string } | { kind: 'link'; value: string }

const LINKS = ['href', 'action', 'formaction', 'hx-get', 'hx-post', 'hx-put', 'hx-patch', 'hx-delete']
const WORD = /[\w.~+/=%:-]*/y
const ignore = (): void => undefined

/** Returns the first value of a page that passes a test, and reads no further. */
export function findInPage(html: string, test: (found: PageValue) => boolean): PageValue | undefined {
  let result: PageValue | undefined
  let [tag, name, value] = ['', '', '']
  const attributes = new Map<string, string>()
  const endTag = (): void => {
    result ??= valuesOfTag(tag, attributes).find(test)
    attributes.clear()
    if (result) tokenizer.pause()
  }
  // The parser above the tokenizer takes quadratic time for tags that are not closed.
  const tokenizer: Tokenizer = new Tokenizer(
    {},
    {
      onopentagname: (from, to) => (tag = html.slice(from, to).toLowerCase()),
      onattribname: (from, to) => ([name, value] = [html.slice(from, to).toLowerCase(), '']),
      onattribdata: (from, to) => (value += html.slice(from, to)),
      onattribentity: (codePoint) => (value += String.fromCodePoint(codePoint)),
      onattribend: () => attributes.has(name) || attributes.set(name, value),
      onopentagend: endTag,
      onselfclosingtag: endTag,
      oncdata: ignore,
      onclosetag: ignore,
      oncomment: ignore,
      ondeclaration: ignore,
      onend: ignore,
      onprocessinginstruction: ignore,
      ontext: ignore,
      ontextentity: ignore,
    },
  )
  tokenizer.write(html)
  return result
}

function valuesOfTag(tag: string, attributes: ReadonlyMap<string, string>): PageValue[] {
  if (tag !== 'input' && tag !== 'meta') {
    const links = tag === 'link' ? [] : LINKS.flatMap((name) => attributes.get(name) ?? [])
    return links.map((value) => ({ kind: 'link', value }))
  }
  const [name, value] = [attributes.get('name'), attributes.get(tag === 'meta' ? 'content' : 'value')]
  return name && value ? [{ kind: tag, name, value }] : []
}

/** Returns the word after the first occurrence of a text, such as the token after `csrf: "`. */
export function wordFollowing(text: string, before: string): string | undefined {
  const at = text.indexOf(before)
  WORD.lastIndex = at + before.length
  return at < 0 ? undefined : WORD.exec(text)?.[0]
}

/** Returns the path and the query of an address. A session in it, as Java servers add one, is removed. */
export const targetOf = (address: string): string =>
  address.replace(/^(?:https?:)?\/\/[^/?#]*\/?/i, '/').replace(/;jsessionid=[^?#]*|#.*/gis, '')

/** Splits a path and its query into words. The odd items are the signs between them. */
export const splitTarget = (target: string): string[] => target.split(/([/?&=])/)

/**
 * Compares the start of an address with a pattern such as `/orders/*`, in which `*` stands for a whole word.
 * @returns the word at the last `*`, decoded; undefined if the address doesn't begin so
 */
export function starredIn(address: string, pattern: string): string | undefined {
  const [pieces, wanted] = [splitTarget(targetOf(address)), splitTarget(pattern)]
  const word = beginsWith(pieces, wanted) ? pieces[wanted.lastIndexOf('*')] : undefined
  return word && decoded(word)
}

/** Whether an address has the path of a pattern. Its query counts only if the pattern has one. */
export function leadsTo(address: string, pattern: string): boolean {
  const target = targetOf(address)
  const [pieces, wanted] = [splitTarget(pattern.includes('?') ? target : target.split('?')[0]!), splitTarget(pattern)]
  return pieces.length === wanted.length && beginsWith(pieces, wanted)
}

const beginsWith = (pieces: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((one, index) => (one === '*' ? Boolean(pieces[index]) : one === pieces[index]))

/** Returns a text without its percent-encoding, or as it is if that is not valid. */
export function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
