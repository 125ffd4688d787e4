/** Makes a check-up stand alone in one file: each weakness gets the chart, the log line and the film of its run. */
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { timelineChart, type TimelineChart } from '@shared/result/charts/timeline'
import { type Block, type Document, present } from '@shared/result/document'
import { deriveFacts } from '@shared/result/facts/facts'
import { loggedTrouble } from '@shared/result/sections/course'
import { describeCheckup } from '@shared/checkup/document/checkup'
import type { ReportModel } from '@shared/run/report'
import type { Checkup } from '@shared/checkup/checkup'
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
  const evidence = new Map<string, Block[]>()
  for (const run of new Set(checkup.weaknesses?.map((one) => one.run))) {
    const model = await modelOf(run).catch(unlessDeleted)
    if (model) evidence.set(run, evidenceIn(model, hasFilms && evidence.size < FILMS_MAX))
  }
  return describeCheckup(checkup, { pathOf, evidenceOf: (run) => evidence.get(run) ?? [] })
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
