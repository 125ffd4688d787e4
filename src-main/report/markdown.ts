/**
 * Draws a result as Markdown for a pull request, with the verdict first. A section that would make it too long is left
 * out.
 */
import { texts, words } from '@shared/languages'
import { escapeText } from '@shared/markup'
import { sequenceLines } from '@shared/result/charts/sequence-drawing'
import { laneLines } from '@shared/result/charts/violation-lanes'
import { waterfallLines } from '@shared/result/charts/waterfall-drawing'
import { describeRun } from '@shared/result/describe'
import {
  type Block,
  type Document,
  type Inline,
  markOf,
  plain,
  type Table,
  type RichText,
  cellText,
} from '@shared/result/document'
import type { ReportModel } from '@shared/run/report'
import { timelineText } from './timeline-text'

/** GitHub refuses a comment of more than 64 KB as a whole. The rest is for text around the report. */
const BYTES_MAX = 60_000

export const renderMarkdown = (model: ReportModel): string => markdownOf(describeRun(model))

/** People read about this much of a comment on a pull request, with what is folded. */
const COMMENT_BYTES_MAX = 8_000

/** Leaves only the opening unfolded, and keeps as many of the other sections as a comment can take. */
export function commentOf({ parts, ...rest }: Document): string {
  const [opening, ...others] = parts[0]!.sections
  const folded = { id: 'details', question: words.files.details, sections: others }
  const all = [{ ...parts[0]!, sections: [opening!] }, folded, ...parts.slice(1)]
  return markdownOf({ ...rest, parts: all }, COMMENT_BYTES_MAX)
}

/** @param bytesMax the first section may exceed it */
export function markdownOf({ title, facts, parts }: Document, bytesMax = BYTES_MAX): string {
  const pages = [`# ${escaped(title)}`, ...(facts.length === 0 ? [] : [facts.map(text).join(' · ')])]
  const leftOut: string[] = []
  let bytes = 0
  for (const { question, sections } of parts) {
    let heading = question === null ? '' : `## ${escaped(question)}\n\n`
    for (const { title: name, summary = '', isTitled, blocks } of sections) {
      const open = (): string => `${isTitled ? `### ${escaped(name)}\n\n` : ''}${drawn(blocks)}`
      const page = `${heading}${question === null ? open() : folded([{ kind: 'strong', text: name }, summary], blocks)}`
      if (bytes + Buffer.byteLength(page) > (bytes === 0 ? BYTES_MAX : bytesMax)) leftOut.push(name)
      else {
        pages.push(page)
        bytes += Buffer.byteLength(page)
        heading = ''
      }
    }
  }
  return `${[...pages, ...(leftOut.length === 0 ? [] : [words.files.leftOut(inShort(leftOut))])].join('\n\n')}\n`
}

const NAMED_MAX = 8

const inShort = (titles: string[]): string[] =>
  titles.length <= NAMED_MAX
    ? titles.map(escaped)
    : [...titles.slice(0, NAMED_MAX - 1).map(escaped), words.files.others(titles.length - NAMED_MAX + 1)]

const drawn = (blocks: readonly Block[]): string => blocks.map(block).filter(Boolean).join('\n\n')

function block(one: Block): string {
  switch (one.kind) {
    case 'verdict':
      return `## ${one.sign} ${escaped(one.headline)}\n\n**${escaped(one.sentence)}**${one.end === '' ? '' : ` (${escaped(one.end)})`}`
    case 'text':
      return one.look === 'quote' || one.look === 'warning' ? `> ${opening(one.text)}` : opening(one.text)
    case 'list':
      return one.items.map((item, i) => `${markOf(one, i)} ${opening(item)}`).join('\n')
    case 'code':
      return one.title === undefined ? fenced(one.text) : `**${escaped(one.title)}**\n\n${fenced(one.text)}`
    case 'figures':
      return one.figures
        .map(
          ({ name, value, quantity, note }) =>
            `- ${texts.grammar.labelled(escaped(name), texts.grammar.noted(`**${text(cellText(value, quantity))}**`, escaped(note)))}`,
        )
        .join('\n')
    case 'facts':
      return one.facts.map(({ name, value }) => `- ${texts.grammar.labelled(escaped(name), text(value))}`).join('\n')
    case 'table':
      return one.title === undefined ? markdownTable(one) : `**${escaped(one.title)}**\n\n${markdownTable(one)}`
    case 'details':
      return folded(one.summary, one.blocks)
    case 'timeline':
      return fenced(timelineText(one.chart).join('\n'))
    case 'plot':
      return `**${escaped(one.plot.title)}**: ${escaped(one.plot.summary)}`
    case 'waterfalls':
      return fenced(waterfallLines(one.waterfalls).join('\n'))
    case 'map':
      return one.asText ? markdownTable(one.asText) : ''
    case 'page':
      return ''
    case 'sequence':
      return fenced(sequenceLines(one.sequence).join('\n'))
    case 'operations':
      return fenced(laneLines(one.violation).join('\n'))
  }
}

export function markdownTable({ columns, rows }: Table): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  return [
    line(columns.map(({ name }) => escaped(name))),
    `|${columns.map(({ quantity }) => (quantity === undefined ? '---' : '--:')).join('|')}|`,
    ...rows.map((row) => line(row.map((cell, i) => text(cellText(cell, columns[i]!.quantity))))),
  ].join('\n')
}

/** A summary is HTML: Markdown has no effect there. */
function folded(summary: readonly RichText[], blocks: readonly Block[]): string {
  const [first = '', ...others] = summary
    .map((part) => inert(plain(part), escapeText, (word) => `<code>${escapeText(word)}</code>`))
    .filter((part) => part !== '')
  return `<details>\n<summary><b>${first}</b> ${others.join(' · ')}</summary>\n\n${drawn(blocks)}\n\n</details>`
}

const text = (whole: RichText): string =>
  typeof whole !== 'string' && 'length' in whole ? whole.map(inline).join('') : inline(whole)

/** A text at the start of a line must not look like an item of a list, or like a rule. */
const opening = (whole: RichText): string =>
  text(whole)
    .trimStart()
    .replace(/^(\d+(?=[.)](?: |$))|(?=[-+](?:[- ]|$)))/, '$1\\')

function inline(part: Inline): string {
  if (typeof part === 'string') return escaped(part)
  // A space before the closing mark would make it no mark.
  if (part.kind === 'strong') return escaped(part.text).replace(/\S(?:.*\S)?/, (words) => `**${words}**`)
  return part.kind === 'code' && /^[^`|\r\n]+$/.test(part.text) ? `\`${part.text}\`` : escaped(plain(part))
}

const escaped = (value: string): string =>
  inert(
    value,
    (other) => other.replace(/[\\`*_~[\]<>|#&]/g, '\\$&'),
    (word) => `\`${word}\``,
  )

/** printable ASCII without the backtick and the bar, which would end a code span or a cell */
const WORD = /([!-_a-{}~]+)/
/** A mention or an e-mail address, an issue or a merge request, a URL, an emoji, or a formula. */
const LIVE = /@\w|[#!]\d|\bGH-\d|:\/\/|\bwww\.|(?<![\w:]):[a-z_+-][\w+-]{0,40}:|\$(?!\{)/i

/**
 * Returns a text as one line in which nothing notifies a person or becomes a link. GitHub looks for `@name` and `#123`
 * after it has rendered the Markdown, so a backslash doesn't stop it. It skips only code.
 */
function inert(value: string, asText: (other: string) => string, asCode: (word: string) => string): string {
  const line = value.replace(/\s+/g, (blanks) => (/[\r\n]/.test(blanks) ? ' ' : blanks))
  const pieces = line.split(WORD).map((piece) => {
    if (!LIVE.test(piece)) return asText(piece)
    const word = piece.replace(/[.,;]$/, '')
    return asCode(word) + piece.slice(word.length)
  })
  return pieces.join('')
}

/** The fence is longer than any in the text. */
function fenced(value: string): string {
  const fence = '`'.repeat(Math.max(3, ...[...value.matchAll(/`+/g)].map(([run]) => run.length + 1)))
  return `${fence}\n${value}\n${fence}`
}
