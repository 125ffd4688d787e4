/** What happened inside the cluster: leadership, and the log of events. */
import { words } from '../../languages'
import { had, leaderlessOf, type ReportModel } from '../../run/report'
import { leaderIn } from '../charts/timeline'
import { columnsOf, facts, note, paragraph, type Section, section, table } from '../document'
import { logLines } from '../words/events'
import { count, duration } from '../words/numbers'

const CHANGES_MAX = 40

/** Returns null if no node of the system leads. */
export function leadership({ report, timeline }: ReportModel): Section | null {
  const say = words.cluster
  const { leaderless_nominal_ms: nominal, elections, stale_leader_ms: stale, split_brain_ms: splitBrain } = report
  const leaderless = leaderlessOf(report)
  if (leaderless === undefined || elections === undefined) return null
  /** Without requests, zero doesn't mean that all was well. */
  const measured = (text: string): string => (report.requests?.total ? text : words.outcome.notMeasured)
  const shown = timeline.leadership
    .slice(0, CHANGES_MAX)
    .map((span) => [span.fromMs, span.toMs, span.toMs - span.fromMs, leaderIn(timeline, span)])
  const more = timeline.leadership.length - shown.length
  return section(
    'leadership',
    say.title,
    [
      facts([
        [say.elections, measured(count(elections))],
        [say.total, measured(duration(leaderless.total))],
        [say.longest, measured(duration(leaderless.longest))],
        had(report, 'raft') && nominal && [say.nominal, measured(duration(nominal.total))],
        stale && [say.stale, measured(duration(stale.total))],
        splitBrain && [say.splitBrain, measured(duration(splitBrain.total))],
      ]),
      table('leaders', columnsOf(say.columns, { from: 'moment', to: 'moment', time: 'duration', leader: null }), shown),
      more > 0 && note(say.more(count(more))),
      note(had(report, 'raft') ? say.note : say.noteClaimed),
    ],
    { summary: measured(say.summary(elections, duration(leaderless.longest))) },
  )
}

export function events({ timeline }: ReportModel): Section {
  const log = logLines(timeline.log).map((line) => [line.atMs, line.source, line.text])
  const say = words.events
  return section(
    'events',
    say.title,
    [
      log.length === 0
        ? paragraph(say.none)
        : table('log', columnsOf(say.columns, { at: 'moment', source: null, event: null }), log),
    ],
    { summary: say.summary(log.length) },
  )
}
