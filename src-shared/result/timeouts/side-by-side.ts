/** What has changed between runs that measured timeouts, as the first page of their comparison. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import type { Report } from '../../run/report'
import { letterOf } from '../charts/shared-timeline'
import { type Cell, note, type Section, table, type Table } from '../document'
import { firstPage } from '../studies/first-page'
import { duration } from '../words/numbers'
import { findChanges, type TimeoutChange } from './changes'
import { conclusiveTimeouts } from './headline'

const say = texts.timeoutReport.changes

/** Returns the changes of each further run from the first one; null = not all have conclusive timeouts. */
export function changesOfRuns(reports: readonly Report[]): TimeoutChange[][] | null {
  const [first, ...others] = reports.map(conclusiveTimeouts)
  return first && others.every(Boolean) ? others.map((one) => findChanges(first, one!)) : null
}

/** @param sides the names of the earlier and the later result */
export function changesTable(changes: readonly TimeoutChange[], sides: readonly [string, string]): Table {
  const rows = changes.map(({ link, call, what, before, after }): Cell[] => [
    link,
    call ?? '',
    ...[what, before, after].map(translated),
  ])
  return { isWide: true, ...table(`changes-${sides[1]}`, [...Object.values(say.columns), ...sides], rows) }
}

/** @param changes as `changesOfRuns` returns them */
export function changesPage(reports: readonly Report[], changes: TimeoutChange[][], warnings: string[]): Section {
  const all = changes.flat()
  const longest = [...new Set(reports.map(({ timeouts }) => duration(timeouts!.longest_ms)))]
  const gaps = reports.flatMap(({ blind_spots = [] }) => blind_spots.map(({ sentence }) => translated(sentence)))
  const answer = {
    tone: all.length + gaps.length === 0 ? ('good' as const) : ('weak' as const),
    headline: say.headline(all.length),
    sentences: all.length > 0 ? [say.found([...new Set(all.map(({ link }) => link))])] : [...new Set(gaps), say.none],
    story: longest.length > 1 ? [say.otherLongest(longest)] : [],
    next: [say.next[all.length > 0 ? 'found' : 'none']],
  }
  const tables = changes.flatMap((own, i) => (own.length > 0 ? changesTable(own, [letterOf(0), letterOf(i + 1)]) : []))
  return firstPage(answer, { warnings, picture: null, glance: [...tables, note(say.tolerance)] })
}
