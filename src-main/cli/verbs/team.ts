import { statSync } from 'node:fs'
import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { documentFormatNames } from '@shared/result/formats'
import { describeTeam } from '@shared/result/team'
import { NAME_LENGTH_MAX, RESULT_EXTENSION, traineeName } from '@shared/run/drills/drill-result'
import { newestDay, RESULTS_MAX, teamOf } from '@shared/run/drills/team'
import type { ReportModel } from '@shared/run/report'
import { Archive } from '../../run/archive/archive'
import { readResults, resultFileOf, resultFilesIn } from '../../drills/results'
import { writeNew } from '../../files/write'
import { renderDocument } from '../../report/formats'
import { exporter, exportOptions } from '../export'
import { oneWord, optional, withDefault, words } from '../options'
import { linesOf } from '../summary'
import { path, usageError, type ValueType } from '../values'
import { form, type Verb } from '../verb'

const help = texts.training.help
const refusal = message.training.files

export const trainee: ValueType<string> = {
  placeholder: 'NAME',
  read(typed, option) {
    const name = traineeName.safeParse(typed)
    if (!name.success) throw usageError(refusal.notName(option, NAME_LENGTH_MAX))
    return name.data
  },
}

/** Writes the file that a trainee hands back, and returns its path. */
export function saveResult(model: ReportModel, name: string | undefined, dir: string): string {
  const file = resultFileOf(model, name)
  return writeNew(join(dir, file.name), file.content)
}

const report = form({
  argument: words('FILE|DIR…', [1, RESULTS_MAX], help.files),
  options: { ...exportOptions(documentFormatNames), out: withDefault(path('DIR'), '.', help.out) },
  async run({ argument, options, out }) {
    const save = await exporter(options, documentFormatNames, renderDocument)
    const isFolder = (name: string): boolean => statSync(name, { throwIfNoEntry: false })?.isDirectory() === true
    const { results, unreadable } = readResults(
      argument.flatMap((name) => (isFolder(name) ? resultFilesIn(name) : name)),
    )
    // A report that lacks somebody would look complete.
    if (unreadable.length > 0)
      throw new FaultlineError(
        'usage',
        message.grammar.lines(unreadable.map(({ file, reason }) => message.grammar.labelled(file, reason))),
      )
    if (results.length === 0) throw usageError(refusal.none(RESULT_EXTENSION))
    const team = teamOf(results)
    const document = describeTeam(team)
    for (const { title, blocks } of document.parts.flatMap(({ sections }) => sections))
      if (title !== texts.training.team.attempts)
        out.line([title, ...blocks.flatMap((block) => linesOf(block)).filter(Boolean), ''].join('\n'))
    const files = await save(document, document.title, newestDay(team), options.out)
    for (const file of files) out.line(file)
    out.document({ ...team, files })
  },
})

const result = form({
  action: 'result',
  help: help.result,
  argument: oneWord('RUN', help.run, 'run'),
  options: { name: optional(trainee, help.name), out: withDefault(path('DIR'), '.', help.out) },
  async run({ argument: run, options, out }) {
    using archive = await Archive.open()
    const file = saveResult(await archive.model(run), options.name, options.out)
    out.line(file)
    out.document({ files: [file] })
  },
})

export const team: Verb = { example: 'faultline team ./results --format html,csv', forms: [report, result] }
