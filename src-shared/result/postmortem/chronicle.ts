/** The timeline of a postmortem, as a table and as a picture. Its sentences name roles, and never people. */
import { drillWords, grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Debrief, type DrillEntry, entriesOf, type DrillLogEntry } from '../../run/drills/drill'
import { roleNames, type Roles } from '../../run/drills/game-day'
import type { DrillModel, ServiceHistory } from '../../run/drills/outages'
import type { Timeline } from '../../run/timeline'
import { withoutControls } from '../../visible'
import { type Lane, type LaneSpan, timelineChart } from '../charts/timeline'
import { type Block, type Cell, columnsOf, table } from '../document'
import { evidenceText } from '../sections/causes'
import { hypothesisText } from '../words/drill-words'
import { moment } from '../words/numbers'
import { actionName, faultText, tenths } from './words'

const say = texts.postmortems.timeline

type Source = keyof typeof say.sources
type Line = [source: Source, text: string]

export function chronicle(drill: Debrief, { faults, outages }: ServiceHistory): Block {
  const lines: (readonly [atMs: number, ...Line])[] = [
    ...faults.flatMap((fault) => [
      [fault.fromMs, 'truth', say.faultBegan(faultText(fault))] as const,
      ...(fault.toMs < drill.overMs
        ? [[fault.toMs, 'truth', say[fault.endedBy ? 'faultUndone' : 'faultEnded'](faultText(fault))] as const]
        : []),
    ]),
    ...outages.flatMap(({ fromMs, toMs, isOver }) => [
      [fromMs, 'signal', say.outageBegan] as const,
      ...(isOver ? [[toMs, 'signal', say.outageEnded] as const] : []),
    ]),
    ...drill.signals
      .filter(({ kind }) => kind !== 'requests')
      .map(({ atMs, kind, text, evidence }) => {
        const what = drillWords.story.signals[kind](evidence ? evidenceText(evidence) : translated(text))
        return [atMs, 'signal', what] as const
      }),
    ...drill.entries.flatMap((entry) => {
      const line = lineOf(entry, drill)
      return line ? [[entry.atMs, ...line] as const] : []
    }),
  ]
  const rows = lines
    .toSorted((a, b) => a[0] - b[0])
    .map(([atMs, source, text]): Cell[] => [tenths(atMs), say.sources[source], withoutControls(text)])
  const columns = columnsOf(say.columns, { time: 'moment', source: null, what: null })
  return { ...table('chronicle', columns, rows), isMain: true }
}

/** Returns the role if somebody had it at that time, and else "the team". */
function actor(role: keyof Roles, atMs: number, { entries }: Debrief): string {
  const roles = entriesOf(entries, 'roles').findLast((entry) => entry.atMs <= atMs)?.roles
  return say.actors[roles?.[role] ? role : 'team']
}

const lines: { [W in DrillEntry['what']]: (entry: DrillLogEntry<W>, drill: Debrief) => Line | null } = {
  begun: () => null,
  ready: () => null,
  look: () => null,
  message: ({ from, text }) => ['message', drillWords.story.entries.message(translated(from), translated(text))],
  roles: (entry, drill) => {
    // Names are entered one by one. Only the last entry of such a series counts.
    if (drill.entries[drill.entries.indexOf(entry) + 1]?.what === 'roles') return null
    const filled = roleNames.filter((role) => entry.roles[role] !== '').map((role) => drillWords.roles[role])
    return filled.length === 0 ? null : ['team', say.roles(filled)]
  },
  declared: ({ atMs }, drill) => ['team', say.declared(actor('commander', atMs, drill))],
  severity: ({ atMs, severity }, drill) => ['team', say.severity(actor('commander', atMs, drill), severity)],
  hypothesis: ({ hypothesis }) => [
    'team',
    hypothesis.causes.length === 0 ? say.nothingWrong : say.suspected(hypothesisText(hypothesis), hypothesis.text),
  ],
  action: (entry, drill) => [
    'team',
    entry.refused === null
      ? say.acted(actor('operator', entry.atMs, drill), actionName(entry))
      : texts.postmortems.draft.refused(actionName(entry), translated(entry.refused)),
  ],
  'action-ended': ({ id, atMs }, drill) => {
    const action = entriesOf(drill.entries, 'action').find((one) => one.id === id)
    return action ? ['team', say.actionEnded(actor('operator', atMs, drill), actionName(action))] : null
  },
  status: ({ atMs, text }, drill) => ['update', say.wrote(actor('communicator', atMs, drill), text)],
  hint: ({ text }) => ['hint', translated(text)],
  note: ({ text }) => ['note', text],
  over: ({ why }) => ['end', why === 'trainee' ? say.endedByTeam : drillWords.over[why]],
}

const lineOf = (entry: Debrief['entries'][number], drill: Debrief): Line | null =>
  lines[entry.what](entry as never, drill)

/** The picture begins this long before the first fault could come, and not with the wait for the players. */
const LEAD_MS = 15_000

/** Returns the hidden faults, the alerts, the team's moves and the requests on one axis; null = there was no load. */
export function picture({ timeline, drill }: DrillModel, history: ServiceHistory): Block | null {
  const faults = history.faults.flatMap(({ id, fromMs, toMs }) =>
    timeline.faults.flatMap((one): Timeline['faults'] =>
      one.id === id ? [{ ...one, planned: null, effective: [fromMs, toMs] }] : [],
    ),
  )
  const chart = timelineChart(since({ ...timeline, faults }, history.fromMs - LEAD_MS))
  if (chart === null) return null
  const named = (span: LaneSpan): LaneSpan => ({
    ...span,
    label: faultText(history.faults.find(({ id }) => id === span.key)!),
  })
  const lanes = [
    ...chart.lanes.filter(({ group }) => group === 'faults').map((lane) => ({ ...lane, spans: lane.spans.map(named) })),
    ...chart.lanes.filter(({ group }) => group === 'alerts'),
    teamLane(drill, chart.timeline),
  ]
  return { kind: 'timeline', chart: { ...chart, lanes, caption: say.caption } }
}

/** Returns the timeline from the bin of this moment on, without its nodes and links. */
function since({ bins, links: _links, alerts = [], ...timeline }: Timeline, atMs: number): Timeline {
  const first = Math.max(0, Math.floor((atMs - timeline.fromMs) / bins.widthMs))
  const fromMs = timeline.fromMs + first * bins.widthMs
  const columns = Object.entries(bins).map(([name, value]) => [name, Array.isArray(value) ? value.slice(first) : value])
  return {
    ...{ ...timeline, fromMs, nodes: [], leadership: [] },
    alerts: alerts.filter(({ toMs }) => toMs > fromMs).map((one) => ({ ...one, fromMs: Math.max(fromMs, one.fromMs) })),
    bins: Object.fromEntries(columns) as Timeline['bins'],
  }
}

/** Shows the declaration and each action until the next one. */
function teamLane({ entries }: Debrief, { fromMs, toMs }: Timeline): Lane {
  const moves = entries.flatMap((entry) => {
    if (entry.atMs < fromMs) return []
    if (entry.what === 'declared') return { atMs: entry.atMs, label: say.declaration }
    return entry.what === 'action' && entry.refused === null ? { atMs: entry.atMs, label: actionName(entry) } : []
  })
  const spans = moves.map(({ atMs, label }, i): LaneSpan => {
    const title = grammar.clauses([label, moment(tenths(atMs))])
    return { key: String(i), fromMs: atMs, toMs: moves[i + 1]?.atMs ?? toMs, look: 'phase', label, title }
  })
  return { id: 'team', title: say.sources.team, group: 'trainee', spans, outlines: [] }
}
