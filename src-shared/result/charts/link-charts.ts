/** The charts of the links between services: calls for each request of a user, or bytes where calls can't be read. */
import { texts } from '../../languages'
import { hasCalls, type LinkSeries } from '../../run/figures/impact'
import { median } from '../../stats/quantiles'
import { byteCount } from '../words/numbers'
import { type Chart, comparedLooks, type Points, rateAxis, type Series } from './chart'

const say = texts.impact.links

/** Writes a link as one word, for sentences and charts. `->` could break at the end of a line. */
export const linkTitle = (link: string): string => link.replaceAll('->', '→')

/** Returns the name of a link's series, with the requests that it is divided by unless these are all. */
export const seriesName = ({ link, used_by: usedBy }: LinkSeries): string =>
  usedBy === null ? linkTitle(link) : say.seriesPer(linkTitle(link), usedBy)

export const unitOf = (link: LinkSeries): 'calls' | 'bytes' => (hasCalls(link) ? 'calls' : 'bytes')

/** Of more links than can be told apart, those that changed most are drawn. The tables have all. */
export function linkCharts(
  all: readonly LinkSeries[],
  pointsOf: (values: LinkSeries['perRequest']) => Points,
): Chart[] {
  const chosen = all.toSorted((a, b) => changeOf(b) - changeOf(a)).slice(0, comparedLooks.length)
  const shown = all.filter((link) => chosen.includes(link))
  return (['calls', 'bytes'] as const).flatMap((id): Chart[] => {
    const series = shown.flatMap((link, i): Series[] =>
      unitOf(link) === id
        ? [{ look: comparedLooks[i]!, name: seriesName(link), kind: 'line', points: pointsOf(link.perRequest) }]
        : [],
    )
    if (series.length === 0) return []
    const axis = rateAxis(series.flatMap(({ points }) => points))
    const named = { title: say.charts[id], caption: say.chartCaption, series }
    return [{ id, ...named, axis: id === 'calls' ? axis : { ...axis, label: byteCount } }]
  })
}

/** Whether the series of a chart are links. */
export const isOfLinks = ({ id }: Pick<Chart, 'id'>): boolean => id === 'calls' || id === 'bytes'

/** Returns the largest distance from the median, as a multiple of it. */
function changeOf({ perRequest }: LinkSeries): number {
  const known = perRequest.filter((value) => value !== null)
  const usual = median(known) ?? 0
  return Math.max(0, ...known.map((value) => Math.abs(value - usual))) / Math.max(usual, 0.01)
}
