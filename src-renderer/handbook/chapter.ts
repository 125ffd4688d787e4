/** Divides a page of the handbook into its sections, and says where its links lead. */
import { Lexer, type MarkedToken, type Token } from 'marked'
import type { HandbookPage } from '@shared/api/handbook'

/** A heading, and all up to the next one. */
export interface Section {
  /** as GitHub forms it */
  anchor: string
  heading: string
  depth: number
  /** the heading is the first */
  tokens: Token[]
}

/** A page with its sections. */
export interface Chapter extends HandbookPage {
  sections: Section[]
}

/** A page, and a heading on it; no `anchor` = its top. */
export interface Place {
  name: string
  anchor?: string | undefined
}

export const parsePage = (page: HandbookPage): Chapter => ({ ...page, sections: splitAtHeadings(page.text) })

function splitAtHeadings(text: string): Section[] {
  const sections: Section[] = []
  const uses = new Map<string, number>()
  for (const token of Lexer.lex(text) as MarkedToken[]) {
    if (token.type === 'heading') {
      const heading = plainText(token.tokens)
      const slug = heading
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
        .replaceAll(' ', '-')
      const earlier = uses.get(slug) ?? 0
      uses.set(slug, earlier + 1)
      sections.push({ anchor: earlier === 0 ? slug : `${slug}-${earlier}`, heading, depth: token.depth, tokens: [] })
    }
    sections.at(-1)?.tokens.push(token)
  }
  return sections
}

/**
 * Returns the section of an anchor. That of an English heading also works on a translated page, if both have the same
 * outline.
 */
export function findSection({ sections, original }: Chapter, anchor: string): Section | undefined {
  const own = sections.find((section) => section.anchor === anchor)
  if (own || original === null) return own
  const english = splitAtHeadings(original)
  const outline = (all: readonly Section[]): string => all.map(({ depth }) => depth).join()
  return outline(english) === outline(sections)
    ? sections[english.findIndex((one) => one.anchor === anchor)]
    : undefined
}

/** the end of a link to a page, such as `../guides/plans.md#load` */
const PAGE_LINK = /^(?:[\w./-]*\/)?([\w-]+)\.md(?:#(.*))?$/

/**
 * Returns the place to which a link leads; null = outside the handbook, such as a file of the source code.
 * @param from the name of the page that has the link
 */
export function resolveLink(address: string, from: string, names: readonly string[]): Place | null {
  if (address.startsWith('#')) return { name: from, anchor: address.slice(1) }
  const [, name = '', anchor] = PAGE_LINK.exec(address) ?? []
  return names.includes(name) ? { name, anchor } : null
}

/** The pages have comments that mark generated parts. */
export const withoutComments = (html: string): string => html.replaceAll(/<!--[\s\S]*?-->\s*/g, '')

/** Returns what a reader sees of these tokens, without pictures. */
export const plainText = (tokens: readonly Token[]): string => (tokens as MarkedToken[]).map(tokenText).join('')

function tokenText(token: MarkedToken): string {
  switch (token.type) {
    case 'image':
    case 'def':
      return ''
    case 'html':
      return withoutComments(token.text)
    case 'code':
      return `${token.text}\n`
    case 'paragraph':
      return `${plainText(token.tokens)}\n`
    case 'list':
      return token.items.map((item) => `${plainText(item.tokens)}\n`).join('')
    case 'table':
      return token.rows.map((row) => `${row.map((cell) => plainText(cell.tokens)).join(' · ')}\n`).join('')
    default:
      if ('tokens' in token && token.tokens) return plainText(token.tokens)
      return 'text' in token ? token.text : '\n'
  }
}
