/**
 * Writes all tables of a result below each other as CSV, for spreadsheets: each with a title, units in the header, and
 * raw numbers.
 */
import { grammar, texts, words } from '@shared/languages'
import { seriesName, unitOf } from '@shared/result/charts/link-charts'
import { lateName } from '@shared/result/charts/timeline'
import { describeRun } from '@shared/result/describe'
import { type Block, type Cell, type Column, type Document, plain, type Table } from '@shared/result/document'
import { duration, quantities, type Quantity } from '@shared/result/words/numbers'
import type { ReportModel } from '@shared/run/report'
import type { Timeline } from '@shared/run/timeline'

export const renderCsv = (model: ReportModel): string => csvOf(describeRun(model))

export function csvOf({ title, facts, parts }: Document): string {
  const tables = parts.flatMap(({ sections }) =>
    sections.flatMap((section) => section.blocks.flatMap((block) => tablesIn(block, section.title))),
  )
  const written = tables.map(({ name, columns, rows }) =>
    [
      row([name]),
      row(columns.map(header)),
      ...rows.map((cells) => row(cells.map((cell, i) => valueOf(cell, columns[i]!)))),
    ].join(''),
  )
  // Excel reads a file as UTF-8 only if it begins with a byte order mark.
  return `\uFEFF${[row([title, ...facts.map(plain)]), ...written].join('\r\n')}`
}

type Named = Pick<Table, 'columns' | 'rows'> & { name: string }

function tablesIn(block: Block, name: string): Named[] {
  const say = words.files
  switch (block.kind) {
    case 'verdict':
      return [{ name, columns: named(say.verdictColumns), rows: [[block.headline, block.sentence, block.end]] }]
    case 'figures':
      return [
        {
          name,
          columns: named(say.figureColumns),
          rows: block.figures.map((one) => [
            one.name,
            valueOf(one.value, one),
            typeof one.value === 'number' ? quantities[one.quantity].unit : '',
            one.note,
          ]),
        },
      ]
    case 'facts':
      return [{ name, columns: named(say.factColumns), rows: block.facts.map((fact) => [fact.name, fact.value]) }]
    case 'table':
      return [{ ...block, name: block.title === undefined ? name : `${name}: ${block.title}` }]
    case 'details':
      return block.blocks.flatMap((inner) => tablesIn(inner, `${name}: ${plain(block.summary[0]!)}`))
    case 'timeline':
      return [binsOf(block.chart.timeline, name)]
    case 'code':
      return block.title === undefined
        ? []
        : [{ name, columns: named(say.factColumns), rows: [[block.title, block.text]] }]
    case 'map':
      return block.asText ? tablesIn(block.asText, name) : []
    case 'text':
    case 'list':
    case 'page':
    case 'operations':
    case 'plot':
    case 'sequence':
    case 'waterfalls':
      return []
  }
}

const named = (columns: Record<string, string>): Column[] => Object.values(columns).map((name) => ({ name }))

function binsOf({ bins, links = [] }: Timeline, name: string): Named {
  const { outcomes, availability } = words.timeline
  const { ok, failed } = words.times.series
  const late = bins.good?.map((good, i) => bins.ok[i]! - good)
  const series: [string, Quantity, (number | null)[] | undefined][] = [
    [words.files.start, 'moment', bins.startMs],
    [outcomes.ok, 'count', bins.ok],
    [outcomes.fail, 'count', bins.fail],
    [outcomes.unknown, 'count', bins.unknown],
    [availability, 'share', bins.availability],
    [ok('p50'), 'duration', bins.p50],
    [ok('p99'), 'duration', bins.p99],
    [ok('max'), 'duration', bins.max],
    [failed('p50'), 'duration', bins.failedP50],
    [failed('max'), 'duration', bins.failedMax],
    [lateName(bins), 'count', late],
    ...links.map((link): (typeof series)[number] => [
      grammar.labelled(texts.impact.links.charts[unitOf(link)], seriesName(link)),
      'factor',
      link.perRequest,
    ]),
  ]
  return {
    name: `${name}: ${words.files.bins(duration(bins.widthMs))}`,
    columns: series.map(([title, quantity]) => ({ name: title, quantity })),
    rows: bins.startMs.map((_, i) => series.map(([, , values]) => values?.[i] ?? null)),
  }
}

function header({ name, quantity }: Column): string {
  const unit = quantity === undefined ? '' : quantities[quantity].unit
  return unit === '' ? name : `${name} (${unit})`
}

/** Returns a number in the unit of its column, without digits that only come from binary fractions. */
function valueOf(cell: Cell, { quantity }: Pick<Column, 'quantity'>): string {
  if (cell === null) return ''
  if (typeof cell !== 'number') return plain(cell)
  return String(Number((quantity === undefined ? cell : quantities[quantity].inUnit(cell)).toPrecision(12)))
}

const row = (cells: readonly string[]): string => `${cells.map(quoted).join(',')}\r\n`

/**
 * A spreadsheet would execute a text that begins like a formula, such as the expectation "== 0". The apostrophe marks
 * it as text.
 */
function quoted(cell: string): string {
  const text = /^[=+@\t\r]|^-(?![\d.]+$)/.test(cell) ? `'${cell}` : cell
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
