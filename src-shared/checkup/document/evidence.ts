/** The picture of a weakness, from the run that showed it: a chart, a diagram, a waterfall, or what users got. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import { timelineChart, type TimelineChart } from '../../result/charts/timeline'
import { waterfallsOf } from '../../result/charts/waterfall'
import { type Block, type Cell, present, table } from '../../result/document'
import { deriveFacts } from '../../result/facts/facts'
import { diagramOf } from '../../result/sections/call-by-call'
import { loggedTrouble } from '../../result/sections/course'
import { userText } from '../../result/timeouts/phrases'
import { hadLoad, type ReportModel } from '../../run/report'
import type { RequestCalls, Timeouts } from '../../timeouts/timeouts'
import type { WeaknessKind } from '../../vocabulary/checkup'
import { FAILURE_KINDS } from '../../vocabulary/timeouts'
import type { Weakness } from '../weaknesses'

const say = texts.checkupReport.weakness

/** A waterfall shows timeouts and attempts, so it explains only these. */
const OF_WAITS: readonly WeaknessKind[] = ['long-wait', 'unprotected-fallback', 'inner-timeout', 'retry-storm']

export function evidenceOf(weakness: Weakness, model: ReportModel): Block[] {
  const { timeouts } = model.report
  if (hadLoad(model.report)) return underLoad(model)
  if (!timeouts) return diagramsOf(weakness, model)
  if (!OF_WAITS.includes(weakness.kind)) return outcomesOf(weakness, timeouts)
  return waterfallBlocks(timeouts, ({ name }) => name === weakness.requests[0])
}

function underLoad(model: ReportModel): Block[] {
  const chart = timelineChart(model.timeline)
  return present<Block>([chart && { kind: 'timeline', chart: small(chart) }, loggedTrouble(model, deriveFacts(model))])
}

const small = (whole: TimelineChart): TimelineChart => ({
  ...whole,
  lanes: whole.lanes.filter(({ group }) => group === 'faults' || group === 'checks'),
  charts: whole.charts.filter(({ id }) => id === 'requests'),
  caption: say.chart,
})

/** Returns the calls of the request under the faults that call by call has found. */
function diagramsOf({ retest }: Weakness, model: ReportModel): Block[] {
  if (retest?.kind !== 'call-by-call') return []
  const found = model.report.effects?.findings.find(
    ({ request, faults }) => request === retest.request && JSON.stringify(faults) === JSON.stringify(retest.faults),
  )
  return found ? [diagramOf(found, model)] : []
}

/** Returns the waterfalls of some requests; empty = none of them has a measured call. */
export function waterfallBlocks(timeouts: Timeouts, isShown: (request: RequestCalls) => boolean): Block[] {
  const waterfalls = waterfallsOf({ ...timeouts, requests: timeouts.requests.filter(isShown) })
  return waterfalls.length > 0 ? [{ kind: 'waterfalls', waterfalls }] : []
}

/** Returns what the user of each request that suffers got, for each way in which the calls on the link failed. */
function outcomesOf({ id, link, requests }: Weakness, { uses = [] }: Timeouts): Block[] {
  const own = uses.filter((use) => use.link === link && requests.includes(use.request))
  const kinds = FAILURE_KINDS.filter((kind) => own.some(({ after }) => after[kind]))
  const rows = own.map(({ request, after }): Cell[] => [
    request,
    ...kinds.map((kind) => (after[kind] ? translated(userText(after[kind])) : null)),
  ])
  const columns = [texts.checkupReport.matrix.request, ...kinds.map((kind) => texts.timeoutReport.failures[kind])]
  return kinds.length > 0 ? [table(`outcomes-${id}`, columns, rows, say.outcomes(link!))] : []
}
