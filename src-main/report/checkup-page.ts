/** Makes a check-up stand alone in one file: each weakness gets the film of its run, its diagram or its waterfall. */
import { isDeepStrictEqual } from 'node:util'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { timelineChart, type TimelineChart } from '@shared/result/charts/timeline'
import { waterfallsOf } from '@shared/result/charts/waterfall'
import { type Block, type Document, present } from '@shared/result/document'
import { deriveFacts } from '@shared/result/facts/facts'
import { diagramOf } from '@shared/result/sections/call-by-call'
import { loggedTrouble } from '@shared/result/sections/course'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { hadLoad, type ReportModel } from '@shared/run/report'
import type { Checkup } from '@shared/checkup/checkup'
import { listedIn } from '@shared/checkup/harm'
import type { Weakness } from '@shared/checkup/weaknesses'
import type { WeaknessKind } from '@shared/vocabulary/checkup'
import { filmPage } from './film/film'

const say = texts.checkupReport.weakness

/** A film takes some hundred kilobytes, and the file has to fit into a mail. The worst weaknesses get one. */
const FILMS_MAX = 12

export type ModelOf = (run: string) => Promise<ReportModel>

/** @param pathOf returns where a plan of the check-up is, as seen from the file */
export async function checkupPage(
  checkup: Checkup,
  modelOf: ModelOf,
  { hasFilms, pathOf }: { hasFilms: boolean; pathOf?: (file: string) => string },
): Promise<Document> {
  const evidence = new Map<string, (weakness: Weakness) => Block[]>()
  let films = hasFilms ? FILMS_MAX : 0
  for (const run of new Set(listedIn(checkup).map((one) => one.run))) {
    const model = await modelOf(run).catch(unlessDeleted)
    if (model === null) continue
    const blocks = hadLoad(model.report) ? evidenceIn(model, films-- > 0) : null
    evidence.set(run, (weakness) => blocks ?? [...diagramsOf(weakness, model), ...waitsOf(weakness, model)])
  }
  return describeCheckup(checkup, { pathOf, evidenceOf: (weakness) => evidence.get(weakness.run)?.(weakness) ?? [] })
}

/** Returns the calls of the request under the faults that call by call has found. */
function diagramsOf({ retest }: Weakness, model: ReportModel): Block[] {
  if (retest?.kind !== 'call-by-call') return []
  const found = model.report.effects?.findings.find(
    ({ request, faults }) => request === retest.request && isDeepStrictEqual(faults, retest.faults),
  )
  return found ? [diagramOf(found, model)] : []
}

/** A waterfall shows timeouts and attempts, so it explains only these. */
const OF_WAITS: readonly WeaknessKind[] = ['long-wait', 'unprotected-fallback', 'inner-timeout', 'retry-storm']

/** Returns the waterfall of the first request that suffers. */
function waitsOf({ kind, requests: [first] }: Weakness, { report: { timeouts } }: ReportModel): Block[] {
  if (!timeouts || !OF_WAITS.includes(kind)) return []
  const waterfalls = waterfallsOf({ ...timeouts, requests: timeouts.requests.filter(({ name }) => name === first) })
  return waterfalls.length > 0 ? [{ kind: 'waterfalls', waterfalls }] : []
}

/** A check-up says what it has shown even if the user has deleted its runs. */
function unlessDeleted(error: unknown): null {
  if (error instanceof FaultlineError && error.code === 'not-found') return null
  throw error
}

function evidenceIn(model: ReportModel, hasFilm: boolean): Block[] {
  const chart = timelineChart(model.timeline)
  return present<Block>([
    chart && { kind: 'timeline', chart: small(chart) },
    loggedTrouble(model, deriveFacts(model)),
    chart && hasFilm && { kind: 'page', title: say.play, ...filmPage(model, chart) },
  ])
}

const small = (whole: TimelineChart): TimelineChart => ({
  ...whole,
  lanes: whole.lanes.filter(({ group }) => group === 'faults' || group === 'checks'),
  charts: whole.charts.filter(({ id }) => id === 'requests'),
  caption: say.chart,
})
