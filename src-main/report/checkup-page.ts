/** Makes a check-up stand alone in one file: each weakness gets the film of its run, its diagram or its waterfall. */
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { timelineChart } from '@shared/result/charts/timeline'
import type { Block, Document } from '@shared/result/document'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { evidenceOf } from '@shared/checkup/document/evidence'
import { hadLoad, type ReportModel } from '@shared/run/report'
import type { Checkup } from '@shared/checkup/checkup'
import { listedIn } from '@shared/checkup/harm'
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
  let films = hasFilms ? FILMS_MAX : 0
  for (const [run, weaknesses] of Map.groupBy(listedIn(checkup), (one) => one.run)) {
    const model = await modelOf(run).catch(unlessDeleted)
    if (model === null) continue
    const film = hadLoad(model.report) && films-- > 0 ? filmOf(model) : []
    for (const weakness of weaknesses) evidence.set(weakness.id, [...evidenceOf(weakness, model), ...film])
  }
  return describeCheckup(checkup, { pathOf, evidenceOf: ({ id }) => evidence.get(id) ?? [] })
}

function filmOf(model: ReportModel): Block[] {
  const chart = timelineChart(model.timeline)
  return chart ? [{ kind: 'page', title: say.play, ...filmPage(model, chart) }] : []
}

/** A check-up says what it has shown even if the user has deleted its runs. */
function unlessDeleted(error: unknown): null {
  if (error instanceof FaultlineError && error.code === 'not-found') return null
  throw error
}
