/** Draws the first part of a result for the terminal, and derives the exit code of a run. */
import { words } from '@shared/languages'
import { sequenceLines } from '@shared/result/charts/sequence-drawing'
import { waterfallLines } from '@shared/result/charts/waterfall-drawing'
import { describeRun } from '@shared/result/describe'
import { type Block, type Document, markOf, plainWith, cellText, type Section } from '@shared/result/document'
import type { ShownModel } from '@shared/result/sections/call-by-call'
import { localTime } from '@shared/result/words/numbers'
import { widthOf, wrapped } from '@shared/result/words/width'
import type { Report } from '@shared/run/report'
import { timelineText } from '../report/timeline-text'
import { EXIT } from '../setup/exit-codes.mjs'
import { aligned, definitionList, WIDTH } from './layout'

/** The public exit codes of a run; the first that applies counts. */
export function exitOf(report: Report): number {
  if (report.end === 'CANCELED' && report.stopped_by === 'person') return EXIT.canceled
  if (report.end !== 'COMPLETED' || !report.valid || report.verdict === 'INCONCLUSIVE') return EXIT.inconclusive
  return report.verdict === 'NOT_HELD' ? EXIT.notHeld : EXIT.held
}

/** Returns a text for the terminal. Times are local, as in the list of runs. */
export const terminalText = plainWith(localTime)

/** @param width number of characters in a line */
export const terminalSummary = (model: ShownModel, width?: number): string =>
  summaryOfDocument(describeRun(model), width)

export function summaryOfDocument({ title, facts, parts }: Document, width = WIDTH): string {
  const [first, ...rest] = parts[0]!.sections.flatMap((section) => paragraphsOf(section, width))
  const head = [...first!, [title, ...facts.map(terminalText)].join(' · ')]
  return ['', ...head, ...rest.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])), ''].join('\n')
}

const paragraphsOf = ({ title, isTitled, blocks }: Section, width: number): string[][] => [
  ...(isTitled ? [['─'.repeat(width), ...wrapped(title, width)]] : []),
  ...blocks.map((block) => linesOf(block, width)),
]

/** With these, the summary of ten links fits on about one screen. */
const WATERFALL_LINES_MAX = 9

export function linesOf(block: Block, width = WIDTH): string[] {
  switch (block.kind) {
    case 'verdict':
      return [words.outcome.summary(block.headline, block.sentence), block.end]
    case 'text':
      return wrapped(terminalText(block.text), width)
    case 'list':
      return block.items.flatMap((item, i) =>
        hanging(`${markOf(block, i)} `, terminalText(item), width, block.isNumbered),
      )
    case 'code':
      return [...(block.title === undefined ? [] : [block.title]), ...block.text.split('\n')]
    case 'figures':
      return aligned(
        block.figures.map(({ name, value, quantity, note }) => [name, terminalText(cellText(value, quantity)), note]),
      )
    case 'facts':
      return definitionList(
        block.facts.map(({ name, value }) => [name, terminalText(value)]),
        width,
      )
    case 'table': {
      const rows = [
        block.columns.map(({ name }) => name),
        ...block.rows.map((row) => row.map((cell, i) => terminalText(cellText(cell, block.columns[i]!.quantity)))),
      ]
      if (block.isMain) return withSentencesBelow(rows, width)
      return block.isWide
        ? [...(block.title === undefined ? [] : [block.title]), ...inPieces(rows, width)]
        : aligned(rows)
    }
    case 'timeline':
      return timelineText(block.chart, width)
    case 'sequence':
      return sequenceLines(block.sequence, width)
    case 'waterfalls':
      return waterfallLines(block.waterfalls, width, WATERFALL_LINES_MAX)
    case 'map':
      return block.asText ? linesOf(block.asText, width) : []
    // The report shows these.
    case 'details':
    case 'page':
    case 'operations':
    case 'plot':
      return []
  }
}

/** @param isIndented whether further lines begin below the text, so that the marks stand out */
function hanging(mark: string, text: string, width: number, isIndented = false): string[] {
  if (!isIndented) return wrapped(mark + text, width)
  return wrapped(text, width - mark.length).map((line, i) => (i === 0 ? mark : ' '.repeat(mark.length)) + line)
}

/** Writes the last cell of each row below the others, where it has room. */
function withSentencesBelow(rows: readonly (readonly string[])[], width: number): string[] {
  const [head, ...lines] = aligned(rows.map((row) => row.slice(0, -1)))
  const below = (text: string): string[] => (text === '' ? [] : wrapped(text, width - 4).map((line) => `    ${line}`))
  return [head!, ...lines.flatMap((line, i) => [line, ...below(rows[i + 1]!.at(-1)!)])]
}

/** Continues a table below itself where it is too wide. Each piece begins with the first column. */
function inPieces(rows: readonly (readonly string[])[], width: number): string[] {
  const piece = (from: number, to: number): string[] => aligned(rows.map((row) => [row[0]!, ...row.slice(from, to)]))
  const lines: string[] = []
  for (let [from, to] = [1, 2]; from < rows[0]!.length; from = to++) {
    while (to < rows[0]!.length && piece(from, to + 1).every((line) => widthOf(line) <= width)) to++
    lines.push(...(from > 1 ? [''] : []), ...piece(from, to))
  }
  return lines
}
