/** Both costs of a timeout in one picture: lost answers grow to the left, and waits to the right. */
import { grammar, texts } from '../../languages'
import type { ValuesResult } from '../../run/studies/value-comparison'
import { duration } from '../words/numbers'
import type { Mark, Plot } from './plot'

const say = texts.timeoutValues.plot
const { percent } = texts.timeoutValues

/** colours of a plot's series */
const LOOK = { lost: 0, waited: 1, limit: 7 }
const MIDDLE = 0.5
/** A smaller loss would fill its half of the picture, however harmless it is. */
const LOST_AXIS_MIN = 0.01

export function bothCostsPlot(result: ValuesResult): Plot | null {
  const { configurations, setting, range, recommendation } = result
  const rows = configurations.flatMap(({ costs, ...one }) => (costs ? { ...one, ...costs } : []))
  if (rows.length === 0) return null
  const promisedMs = range.upper.find(({ by }) => by !== 'outer')?.limit_ms
  const mostLost = roundEnd(Math.max(LOST_AXIS_MIN, ...rows.map(({ lost }) => lost)))
  const mostMs = roundEnd(Math.max(promisedMs ?? 1, ...rows.map(({ waited_ms }) => waited_ms)))
  const [left, right] = [(lost: number) => MIDDLE * (1 - lost / mostLost), (ms: number) => MIDDLE * (1 + ms / mostMs)]
  const heightAt = (row: number, share: number): number => 1 - (row + share) / rows.length
  const nameOf = ({ name, value_ms }: (typeof rows)[number]): string =>
    say.row(value_ms, value_ms === setting.value_ms, name === recommendation.name)
  const vertical = (x: number): Mark & { kind: 'line' } => ({
    kind: 'line',
    series: LOOK.limit,
    points: [
      [x, 0],
      [x, 1],
    ],
  })
  return {
    id: 'both-costs',
    title: say.title,
    caption: say.caption(promisedMs ?? null),
    summary: grammar.separate(
      rows.map((one) => grammar.labelled(nameOf(one), grammar.series([say.lost(one.lost), say.waited(one.waited_ms)]))),
    ),
    x: {
      name: '',
      ticks: [
        ...[mostLost, mostLost / 2].map((lost) => ({ at: left(lost), label: percent(lost) })),
        { at: MIDDLE, label: '0' },
        ...[mostMs / 2, mostMs].map((ms) => ({ at: right(ms), label: duration(ms) })),
      ],
    },
    y: { name: '', ticks: rows.map((one, row) => ({ at: heightAt(row, 0.65), label: nameOf(one) })) },
    marks: [
      vertical(MIDDLE),
      ...(promisedMs === undefined ? [] : [{ ...vertical(right(promisedMs)), isDashed: true as const }]),
      ...rows.flatMap(({ lost, waited_ms }, row): Mark[] => {
        const [top, bottom] = [heightAt(row, 0.45), heightAt(row, 0.85)]
        return [
          { kind: 'box', series: LOOK.lost, from: [left(lost), bottom], to: [MIDDLE, top] },
          { kind: 'box', series: LOOK.waited, from: [MIDDLE, bottom], to: [right(waited_ms), top] },
          { kind: 'label', at: [MIDDLE, top], text: say.lost(lost), side: 'left' },
          { kind: 'label', at: [MIDDLE, top], text: say.waited(waited_ms), side: 'right' },
        ]
      }),
    ],
    series: [say.lostSeries, say.waitedSeries],
  }
}

/** Returns a round end for an axis, whose half is round too. */
function roundEnd(most: number): number {
  const power = 10 ** Math.floor(Math.log10(most))
  return Number(([1, 2, 3, 4, 6, 8, 10].find((times) => times * power >= most * (1 - 1e-9))! * power).toPrecision(1))
}
