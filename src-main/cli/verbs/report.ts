import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { texts } from '@shared/languages'
import { reportFormatNames } from '@shared/result/formats'
import type { ReportModel } from '@shared/run/report'
import { Archive } from '../../run/archive/archive'
import { type StoredStudy, storedStudy } from '../../engine/stored-studies'
import { textOrNothing } from '../../files/read'
import { areWritable } from '../../files/write'
import { render } from '../../report/formats'
import { isCopyName, saveReport } from '../../report/save'
import { exporter, exportOptions, type ExportValues, formatList } from '../export'
import { oneWord, withDefault } from '../options'
import { note } from '../output'
import { path as pathOf } from '../values'
import { verb } from '../verb'
import { JUDGING_MS_MAX } from './show'

const help = texts.help.verbs.report
const say = texts.commands.reportFiles

export const report = verb({
  example: 'faultline report 20261123-213805-k3f9 --format pdf,md --out ./report',
  notes: help.notes,
  argument: oneWord('ID', texts.help.options.id, 'run', 'comparison'),
  options: {
    ...exportOptions(reportFormatNames),
    format: withDefault(formatList(reportFormatNames), 'html', help.format),
    out: withDefault(pathOf('DIR'), '.', help.out),
  },
  async run({ argument: id, options, out }) {
    using archive = await Archive.open()
    const files = await exported(archive, id, options, options.out)
    for (const file of files) out.line(file)
    out.document({ files })
  },
})

async function exported(archive: Archive, id: string, values: ExportValues, dir: string): Promise<string[]> {
  const study = await storedStudy(archive, id)
  if (study) {
    const save = await exporter(values, study.formats, (one: StoredStudy, format, print) => one.render(format, print))
    return save(study, study.title, id, dir)
  }
  const save = await exporter(values, reportFormatNames, render)
  await archive.judgeAgain(id, JUDGING_MS_MAX)
  const model = await archive.model(id)
  const files = await save(model, model.report.plan.title, id, dir)
  return [...files, ...withFixedNames(model, files, dir)]
}

/**
 * Writes HTML and JSON also under the names that scripts expect. A file of another run stays, and is named on stderr.
 */
function withFixedNames(model: ReportModel, files: readonly string[], dir: string): string[] {
  return (['html', 'json'] as const)
    .filter((format) =>
      files.some((file) => isCopyName(basename(file), model.report.plan.title, model.report.run, format)),
    )
    .flatMap((format) => {
      const path = join(dir, `report.${format}`)
      if (!areWritable(dir, 'result', [basename(path)])) note(say.foreign(path))
      else if (existsSync(path) && !textOrNothing(path).includes(model.report.run)) note(say.otherRun(path))
      else return [saveReport(model, format, dir)]
      return []
    })
}
