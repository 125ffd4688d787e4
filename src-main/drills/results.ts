/** Reads and writes the result files of trainees. The window keeps a copy of each one that a trainer has opened. */
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { z } from 'zod'
import type { UnreadableFile } from '@shared/api/contract'
import type { OpenedResults } from '@shared/api/drills'
import { FaultlineError, errorText } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { drillResultOf, RESULT_BYTES_MAX, RESULT_EXTENSION } from '@shared/run/drills/drill-result'
import {
  GAME_DAY_VERSION,
  gameDayResultOf,
  type HandedResult,
  handedResult,
  isGameDayResult,
} from '@shared/run/drills/game-day-result'
import { type DrillModel, isDrill } from '@shared/run/drills/outages'
import { RESULTS_MAX } from '@shared/run/drills/team'
import type { ReportModel } from '@shared/run/report'
import { decodeText, jsonOf } from '@shared/text'
import { visible } from '@shared/visible'
import { readRegularFile } from '../files/read'
import { replaceFile } from '../files/write'
import { fileNameOf } from '../report/save'
import { fileErrorText } from '../files/text-files'

const say = message.training.files

/**
 * Returns the file that a trainee or a team hands back.
 *
 * @param trainee a game day needs none
 * @throws FaultlineError if the run was no drill, or the name is missing
 */
export function resultFileOf(model: ReportModel, trainee?: string): { name: string; content: string } {
  if (!isDrill(model)) throw new FaultlineError('usage', say.noDrill(model.report.run))
  const result = resultOf(model, trainee)
  const who = isGameDayResult(result) ? texts.postmortems.gameDay : result.trainee
  const stem = [fileNameOf(`${who} ${result.drill.service}`), result.run].filter(Boolean).join('-')
  return { name: `${stem}.${RESULT_EXTENSION}`, content: contentOf(result) }
}

function resultOf(model: DrillModel, trainee: string | undefined): HandedResult {
  if (model.drill.isGameDay) return gameDayResultOf(model)
  const { needsName, addName } = message.postmortems.gameDays
  if (trainee === undefined) throw new FaultlineError('usage', needsName(model.report.run), addName)
  return drillResultOf(model.drill, model, trainee)
}

const contentOf = (result: HandedResult): string => `${JSON.stringify(result, null, 2)}\n`

/** Returns the result files in a folder, by name. */
export const resultFilesIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(`.${RESULT_EXTENSION}`))
    .toSorted()
    .map((name) => join(folder, name))

/** Reads result files, and says of the others why they are none. */
export function readResults(paths: readonly string[]): { results: HandedResult[]; unreadable: UnreadableFile[] } {
  if (paths.length > RESULTS_MAX) throw new FaultlineError('usage', say.tooMany(RESULTS_MAX))
  const results: HandedResult[] = []
  const unreadable: UnreadableFile[] = []
  for (const path of paths)
    try {
      results.push(resultIn(path))
    } catch (error) {
      const reason = error instanceof FaultlineError ? errorText(error) : fileErrorText(error)
      unreadable.push({ file: visible(basename(path)), reason })
    }
  return { results, unreadable }
}

const marks = z.object({ faultlineDrillResult: z.number().optional(), faultlineDrill: z.number().optional() })

function resultIn(path: string): HandedResult {
  const refused = (reason: Message): FaultlineError => new FaultlineError('usage', reason)
  const stats = statSync(path)
  if (!stats.isFile()) throw refused(say.notResult)
  if (stats.size > RESULT_BYTES_MAX) throw refused(say.tooLarge(RESULT_BYTES_MAX / 1024))
  const decoded = decodeText(readRegularFile(path, RESULT_BYTES_MAX))
  const json = 'text' in decoded ? jsonOf(decoded.text) : null
  const { faultlineDrillResult: version, faultlineDrill } = marks.safeParse(json).data ?? {}
  if (version === undefined) throw refused(faultlineDrill === undefined ? say.notResult : say.isDrill)
  if (version > GAME_DAY_VERSION) throw refused(say.newerVersion)
  const result = handedResult.safeParse(json)
  if (!result.success) throw refused(say.damaged(visible(result.error.issues[0]!.path.join('.'))))
  return result.data
}

/** The results that a trainer has opened. Each is stored under the id of its run, so it exists only once. */
export class TeamResults {
  constructor(private readonly folder: string) {}

  list(): ReturnType<typeof readResults> {
    return readResults(this.files().slice(0, RESULTS_MAX))
  }

  /** A result that is known replaces its copy, which is how a trainee corrects the name. */
  add(paths: readonly string[]): OpenedResults {
    const { results, unreadable } = readResults(paths)
    const added = new Set(results.map(({ run }) => this.pathOf(run)).filter((path) => !existsSync(path))).size
    if (this.files().length + added > RESULTS_MAX) throw new FaultlineError('usage', say.tooMany(RESULTS_MAX))
    for (const result of results) replaceFile(this.pathOf(result.run), contentOf(result))
    return { added, known: results.length - added, unreadable }
  }

  remove(runs: readonly string[]): void {
    for (const run of runs) rmSync(this.pathOf(run), { force: true })
  }

  private files(): string[] {
    return existsSync(this.folder) ? resultFilesIn(this.folder) : []
  }

  private pathOf(run: string): string {
    return join(this.folder, `${run}.${RESULT_EXTENSION}`)
  }
}
