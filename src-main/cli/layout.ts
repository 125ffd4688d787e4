/** Lays out cells for the terminal by their display width, in which a Chinese character takes two columns. */
import { terminalCells, padded, widthOf, wrapped } from '@shared/result/words/width'

/** Number of columns for running text. */
export const WIDTH = Math.min(process.stdout.columns || 100, 120)

/** A description gets this many columns even in a narrow terminal. */
const DESCRIPTION_WIDTH_MIN = 30

/** Returns a line for each row of a table. */
export function aligned(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]!)))) ?? []
  return rows.map((row) =>
    row
      .map((text, column) => padded(text, widths[column]!))
      .join('  ')
      .trimEnd(),
  )
}

/** Returns an indented list of names, each with a description that wraps in its own column. */
export function definitionList(rows: readonly (readonly [name: string, text: string])[], width = WIDTH): string[] {
  const nameWidth = Math.max(...rows.map(([name]) => widthOf(name)))
  const textWidth = Math.max(DESCRIPTION_WIDTH_MIN, width - nameWidth - 4)
  return aligned(
    rows.flatMap(([name, text]) => wrapped(text, textWidth).map((line, i) => [i === 0 ? name : '', line])),
  ).map((line) => `  ${line}`)
}

export const rightAligned = (text: string, width: number): string =>
  ' '.repeat(Math.max(0, width - widthOf(text))) + text

/** Returns the part of a text that fits into `width` columns. */
export function cut(text: string, width: number): string {
  const columns = terminalCells(text)
  return columns.slice(0, columns[width] === '' ? width - 1 : width).join('')
}
