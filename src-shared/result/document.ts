/**
 * A result as a document: parts, sections and blocks, without any layout.
 *
 * Each output (window, HTML, Markdown, CSV, terminal) knows how to draw a block, and nothing about its meaning. So a
 * new section is written once, and a new format is one file.
 */
import { words } from '../languages'
import type { Violation } from '../run/figures/data-checks'
import type { Timeline } from '../run/timeline'
import type { Plot } from './charts/plot'
import type { Sequence } from './charts/sequence'
import type { TimelineChart } from './charts/timeline'
import type { Waterfall } from './charts/waterfall'
import type { MarkedMap } from './maps/marked-map'
import { NONE, type Quantity, quantities, utcTime } from './words/numbers'

/**
 * good, bad and open are the states of an expectation or a check, and `weak` lies between good and bad. `invalid` marks
 * a run that allows no conclusions.
 */
export type Tone = 'good' | 'weak' | 'bad' | 'open' | 'invalid'

/** For outputs without colours, and for readers who can't tell them apart. */
export const toneSigns: Record<Tone, string> = { good: '✓', weak: '△', bad: '✕', open: '?', invalid: '!' }

/** A piece of text. Outputs without links show the text only. */
export type Inline =
  | string
  /** opens the details of a fault */
  | { kind: 'fault'; id: string }
  /** opens the result of a run */
  | { kind: 'run'; id: string }
  /** shows this time on the timeline; ms since load start */
  | { kind: 'moment'; atMs: number }
  /** date and time in ISO 8601; window and terminal show it in the local time zone, files in UTC */
  | { kind: 'time'; iso: string }
  | { kind: 'code' | 'strong' | 'note'; text: string }
  | { kind: 'tone'; tone: Tone; text: string }

export type RichText = Inline | readonly Inline[]

/** A number is formatted by the quantity of its column or figure. null = there is no value. */
export type Cell = number | RichText | null

export interface Column {
  name: string
  /** absent = text */
  quantity?: Quantity
}

/** Returns the columns of a table, with the quantity of each; null = text. */
export const columnsOf = <Id extends string>(
  names: Readonly<Record<Id, string>>,
  quantities: Partial<Record<Id, Quantity | null>>,
): Column[] =>
  (Object.entries(quantities) as [Id, Quantity | null][]).map(([id, quantity]) => ({
    name: names[id],
    ...(quantity && { quantity }),
  }))

export interface Table {
  kind: 'table'
  /** unique in the document */
  id: string
  /** absent = the table is the only one of its section */
  title?: string
  /** It has a column for each of any number of things. Its first column names the rows. */
  isWide?: true
  /** It is what the page is about, so it has no scroll bar of its own. Its last column has sentences. */
  isMain?: true
  columns: readonly Column[]
  rows: readonly (readonly Cell[])[]
}

export interface Figure {
  name: string
  quantity: Quantity
  value: Cell
  /** what the value covers */
  note: string
}

export interface Details {
  kind: 'details'
  id: string
  /** the line that is always visible, in columns */
  summary: readonly RichText[]
  blocks: readonly Block[]
}

export interface VerdictBlock {
  kind: 'verdict'
  tone: Tone
  sign: string
  headline: string
  sentence: string
  end: string
  /** the result in one line, in several wordings, the fullest first. With them, it opens as `first-screen.ts` says */
  lines?: readonly string[]
}

export type Block =
  | VerdictBlock
  | { kind: 'text'; text: RichText; look?: 'note' | 'warning' | 'quote' | 'advice' }
  | { kind: 'list'; items: readonly RichText[]; isNumbered?: true }
  /** text to copy; with a title, it is also part of a table in CSV */
  | { kind: 'code'; text: string; title?: string }
  | { kind: 'figures'; figures: readonly Figure[] }
  | { kind: 'facts'; facts: readonly { name: string; value: RichText }[] }
  | { kind: 'timeline'; chart: TimelineChart }
  | { kind: 'plot'; plot: Plot }
  /** operations on lanes, which show why a history is not linearizable, with the faults of the run */
  | { kind: 'operations'; violation: Violation; faults: Timeline['faults'] }
  /** the calls of one request */
  | { kind: 'sequence'; sequence: Sequence }
  /** for each request, its inner waits inside the outer ones */
  | { kind: 'waterfalls'; waterfalls: readonly Waterfall[] }
  /** services and their links, with the weak ones marked. Outputs without pictures show `asText` */
  | { kind: 'map'; map: MarkedMap; asText?: Table }
  /** a whole page that a file carries inside, such as a film. `script` is the only one in it */
  | { kind: 'page'; title: string; html: string; script: string }
  | Table
  | Details

export interface Section {
  /** unique in the document; also the anchor in HTML */
  id: string
  title: string
  /** the section in one line, for readers who don't open it */
  summary?: RichText
  /** in the first part: below the timeline and as wide as the window, not beside other blocks */
  isBelow?: true
  /** in the first part: its blocks need its title, so the window, the terminal and Markdown show that too */
  isTitled?: true
  blocks: readonly Block[]
}

/** A group of sections that answer one question. */
export interface Part {
  id: string
  /** null = the first part, which is always open */
  question: string | null
  sections: readonly Section[]
}

export interface Document {
  title: string
  /** what it is about: run, start, seed */
  facts: readonly RichText[]
  parts: readonly Part[]
}

/** A part that may not apply, so that its condition can stand before it: `alerts.length > 0 && note(…)`. */
type Optional<T> = T | null | false | undefined

export const present = <T extends object>(parts: readonly Optional<T>[]): T[] =>
  parts.filter((part): part is T => Boolean(part))

export const section = (
  id: string,
  title: string,
  blocks: readonly Optional<Block>[],
  more: Pick<Section, 'summary' | 'isBelow' | 'isTitled'> = {},
): Section => ({ id, title, ...more, blocks: present(blocks) })
/** Leaves out sections without blocks, and parts without sections. */
export const partsOf = (
  all: readonly (readonly [id: string, question: string | null, sections: readonly (Section | null)[]])[],
): Part[] =>
  all
    .map(([id, question, sections]): Part => ({
      id,
      question,
      sections: present(sections).filter(({ blocks }) => blocks.length > 0),
    }))
    .filter(({ sections }) => sections.length > 0)

/** @param columns a name alone is a column of texts */
export const table = (
  id: string,
  columns: readonly (Column | string)[],
  rows: Table['rows'],
  title?: string,
): Table => ({
  kind: 'table',
  id,
  ...(title !== undefined && { title }),
  columns: columns.map((column) => (typeof column === 'string' ? { name: column } : column)),
  rows,
})
export const facts = (all: readonly Optional<readonly [name: string, value: RichText]>[]): Block => ({
  kind: 'facts',
  facts: present(all).map(([name, value]) => ({ name, value })),
})
export const verdictBlock = (tone: Tone, headline: string, sentence: string, end = ''): VerdictBlock => ({
  kind: 'verdict',
  tone,
  sign: toneSigns[tone],
  headline,
  sentence,
  end,
})
export const signed = (tone: Tone, text: string): Inline => ({ kind: 'tone', tone, text: `${toneSigns[tone]} ${text}` })
export const paragraph = (text: RichText): Block => ({ kind: 'text', text })
export const note = (text: RichText): Block => ({ kind: 'text', look: 'note', text })
export const warning = (text: RichText): Block => ({ kind: 'text', look: 'warning', text })
/** Says what to do. */
export const advice = (text: string): Block => ({
  kind: 'text',
  look: 'advice',
  text: [strong(words.summary.next), ` ${text}`],
})
export const list = (items: readonly RichText[]): Block => ({ kind: 'list', items })
/** Returns the mark before an item of a list, in outputs that have only text. */
export const markOf = ({ isNumbered }: { isNumbered?: true }, index: number): string =>
  isNumbered ? `${index + 1}.` : '-'
export const code = (text: string): { kind: 'code'; text: string } => ({ kind: 'code', text })
export const strong = (text: string): Inline => ({ kind: 'strong', text })

/** What stands between backticks becomes code. @param kind that of the rest */
export const withCode = (sentence: string, kind?: 'note'): Inline[] =>
  sentence.split('`').map((text, i) => (i % 2 === 1 ? code(text) : kind ? { kind, text } : text))

/** Returns the word for an answer with its tone. @param open the word for null */
export function toned(isGood: boolean | null, good: string, bad: string, open = ''): Inline {
  return isGood === null
    ? { kind: 'tone', tone: 'open', text: open }
    : { kind: 'tone', tone: isGood ? 'good' : 'bad', text: isGood ? good : bad }
}

/** Formats a cell, with a dash for a missing value. */
export function cellText(cell: Cell, quantity?: Quantity): RichText {
  if (cell === null) return NONE
  if (typeof cell !== 'number') return cell
  if (quantity === 'moment') return { kind: 'moment', atMs: cell }
  return quantity === undefined ? String(cell) : quantities[quantity].text(cell)
}

/** Returns a function that removes links and emphasis from a text, and formats times with `timeText`. */
export function plainWith(timeText: (iso: string) => string): (text: RichText) => string {
  return function plain(text): string {
    if (typeof text === 'string') return text
    if ('length' in text) return text.map(plain).join('')
    if (text.kind === 'fault' || text.kind === 'run') return text.id
    if (text.kind === 'time') return timeText(text.iso)
    return text.kind === 'moment' ? quantities.moment.text(text.atMs) : text.text
  }
}

/** Returns a text without links and emphasis, for files. */
export const plain = plainWith(utcTime)

/** Returns the blocks of a document in reading order, including those inside details. */
export function blocksOf({ parts }: Document): Block[] {
  const within = (block: Block): Block[] =>
    block.kind === 'details' ? [block, ...block.blocks.flatMap(within)] : [block]
  return parts.flatMap(({ sections }) => sections.flatMap(({ blocks }) => blocks.flatMap(within)))
}
