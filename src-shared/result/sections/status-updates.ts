/** What a team told the others during a game day, beside what was true at that moment. The wording is never judged. */
import { drillWords, grammar, texts } from '../../languages'
import type { DrillLogEntry } from '../../run/drills/drill'
import { goodShare, isDrill, type Outage, ServiceHistory, SETTLED_MS, totalOf } from '../../run/drills/outages'
import type { ReportModel } from '../../run/report'
import { withoutControls } from '../../visible'
import { type Block, type Cell, columnsOf, note, paragraph, type Section, section, table } from '../document'
import { faultText, roughly, tenths } from '../postmortem/words'
import { duration, roughShare } from '../words/numbers'

const say = texts.postmortems.updates

type Said = DrillLogEntry<'status' | 'severity'>

export function statusUpdates(model: ReportModel): Section | null {
  if (!isDrill(model) || !model.drill.isGameDay || model.drill.void?.kind === 'early') return null
  const history = new ServiceHistory(model)
  const said = model.drill.entries.filter((entry): entry is Said => ['status', 'severity'].includes(entry.what))
  const updatesMs = said.flatMap(({ what, atMs }) => (what === 'status' ? atMs : []))
  let updates = 0
  const rows = said.map((entry): Cell[] => {
    const previousMs = entry.what === 'status' ? updatesMs[updates++ - 1] : undefined
    return [
      tenths(entry.atMs),
      entry.what === 'status'
        ? say.quoted(withoutControls(entry.text))
        : drillWords.story.entries.severity(entry.severity),
      previousMs === undefined ? null : roughly(entry.atMs - previousMs),
      truthAt(entry.atMs, history),
    ]
  })
  const columns = columnsOf(say.columns, { time: 'moment', said: null, gap: null, truth: null })
  const blocks: Block[] = [{ ...table('updates', columns, rows), isMain: true }, note(say.note(duration(SETTLED_MS)))]
  return section(
    'updates',
    say.title,
    [paragraph(rhythm(updatesMs, history.impact)), ...(rows.length > 0 ? blocks : [])],
    {
      isTitled: true,
    },
  )
}

function truthAt(atMs: number, history: ServiceHistory): string {
  const { outage, requests, faults } = history.at(atMs)
  const isOver = outage !== null && outage.isOver && outage.toMs <= atMs
  const good = goodShare(totalOf(requests))
  const failing = requests
    .filter((one) => one.name !== '' && (goodShare(one) ?? 1) < history.objective)
    .map(({ name, bad, due }) => say.badOf(name, bad, due))
  return grammar.sentences([
    outage === null
      ? say.notAffected
      : isOver
        ? say.overFor(roughly(atMs - outage.toMs))
        : say.affectedFor(roughly(atMs - outage.fromMs)),
    ...(good === null ? [] : [say.good(roughShare(good))]),
    ...(failing.length === 0 ? [] : [say.failing(failing)]),
    faults.length === 0 ? say.noFault : say.active(faults.map(faultText)),
  ])
}

/** Says how many updates there were, and how long affected users waited for one. */
function rhythm(updatesMs: readonly number[], impact: Outage | null): string {
  if (impact === null || updatesMs.length === 0) return say.count(updatesMs.length)
  const firstMs = updatesMs.find((ms) => ms >= impact.fromMs)
  const marks = [impact.fromMs, ...updatesMs.filter((ms) => ms > impact.fromMs && ms < impact.toMs), impact.toMs]
  const longestMs = Math.max(...marks.slice(1).map((ms, i) => ms - marks[i]!))
  const afterMs = updatesMs.find((ms) => ms >= impact.toMs)
  return grammar.sentences([
    say.count(updatesMs.length),
    ...(firstMs === undefined ? [] : [say.first(roughly(firstMs - impact.fromMs))]),
    say.longest(roughly(longestMs)),
    ...(impact.isOver ? [afterMs === undefined ? say.noneAfter : say.after(roughly(afterMs - impact.toMs))] : []),
  ])
}
