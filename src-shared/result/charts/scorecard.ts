/**
 * The picture that opens a comparison: a row for each configuration, and a column of bars for each figure that has
 * ranked them. One figure alone can favour a loser. The shortest timeout, for example, always has the shortest waits.
 */
import { grammar, texts } from '../../languages'
import type { Mark, Plot } from './plot'

const say = texts.comparisonAnswers.scorecard

export interface Score {
  /** null = it has no bar, as for a time that was not reached */
  value: number | null
  text: string
  /** absent = nothing is expected of it, or no run could tell */
  isMet?: boolean | undefined
}

export interface ScoreColumn {
  title: string
  /** one for each row */
  scores: readonly Score[]
  /** what an expectation allows */
  limit?: number | undefined
  /** the value of a whole bar, unless a score or the limit is larger */
  full?: number | undefined
}

/** colours of a plot's series */
const LOOK = { met: 2, missed: 1, other: 0, limit: 7 }
/** the share of a column that stays empty */
const GAP = 0.1

/** @param winner null = there is none */
export function scorecardPlot(
  names: readonly string[],
  winner: string | null,
  columns: readonly ScoreColumn[],
): Plot | null {
  if (columns.length === 0) return null
  const heightAt = (row: number, share: number): number => 1 - (row + share) / names.length
  const textOf = ({ text, isMet }: Score): string => (isMet === undefined ? text : `${isMet ? '✓' : '✕'} ${text}`)
  const startOf = (column: number): number => column / columns.length
  const width = (1 - GAP) / columns.length
  const marksOf = ({ scores, limit, full = 0 }: ScoreColumn, column: number): Mark[] => {
    const most = Math.max(full, limit ?? 0, ...scores.map(({ value }) => value ?? 0)) || 1
    const place = (value: number): number => startOf(column) + (width * Math.max(0, value)) / most
    return scores.flatMap((score, row): Mark[] => {
      const [top, bottom] = [heightAt(row, 0.5), heightAt(row, 0.85)]
      const series = score.isMet === undefined ? LOOK.other : score.isMet ? LOOK.met : LOOK.missed
      const marks: Mark[] = [{ kind: 'label', at: [place(0), top], text: textOf(score), side: 'right' }]
      if (score.value !== null)
        marks.push({ kind: 'box', series, from: [place(0), bottom], to: [place(score.value), top] })
      if (limit === undefined) return marks
      const points = [0.42, 0.95].map((share) => [place(limit), heightAt(row, share)] as const)
      return [...marks, { kind: 'line', series: LOOK.limit, points, isDashed: true }]
    })
  }
  const summaryOf = ({ title, scores }: ScoreColumn): string =>
    grammar.labelled(title, grammar.series(scores.map((score, row) => grammar.noted(textOf(score), names[row]!))))
  return {
    id: 'scorecard',
    title: say.title,
    caption: say.caption(columns.some(({ limit }) => limit !== undefined)),
    summary: grammar.separate(columns.map(summaryOf)),
    x: { name: '', ticks: [] },
    y: {
      name: '',
      ticks: names.map((name, row) => ({ at: heightAt(row, 0.675), label: name === winner ? `✓ ${name}` : name })),
    },
    headings: columns.map(({ title }, column) => ({ from: startOf(column), to: startOf(column) + width, text: title })),
    marks: columns.flatMap(marksOf),
    series: [],
  }
}
