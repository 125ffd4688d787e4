import { existsSync, readFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { describeConfigurations } from '@shared/result/configurations'
import { documentFormatNames, repeatFormatNames, reportFormatNames } from '@shared/result/formats'
import type { ReportModel } from '@shared/run/report'
import { Archive } from '../../engine/archive'
import { outcomeOf } from '../../engine/comparison/comparisons'
import { areWritable } from '../../output/write'
import { render, renderDocument, renderRepeat } from '../../report/formats'
import { isCopyName, saveReport } from '../../report/save'
import { exporter, exportHelp } from '../export'
import { note } from '../output'
import type { Verb, VerbArguments } from '../verb'
import { JUDGING_MS_MAX } from './show'

export const report: Verb = {
  name: 'report',
  usage: 'RUN | REPEAT | COMPARISON [--format LIST] [--paper SIZE] [--out DIR]',
  summary: 'export the report of a recorded run, repeat or comparison to files',
  example: 'faultline report 20261123-213805-k3f9 --format pdf,md --out ./report',
  words: [1, 1],
  accepts: ['run', 'comparison'],
  help: [
    ...exportHelp,
    '  --out DIR            folder for the files (default: the current folder)',
    '',
    'Without --format, the report is HTML. File names contain title and id, and no file is replaced. HTML and JSON are also written as',
    'report.html and report.json, which only replace those of the same run.',
  ].join('\n'),
  async run({ positionals, values, out }) {
    using archive = await Archive.open()
    const files = await exported(
      archive,
      positionals[0]!,
      { format: 'html', ...values },
      resolve(String(values.out ?? '.')),
    )
    for (const file of files) out.line(file)
    out.document({ files })
  },
}

async function exported(archive: Archive, id: string, values: VerbArguments['values'], dir: string): Promise<string[]> {
  const repeat = await archive.repeat(id)
  if (repeat) return (await exporter(values, repeatFormatNames, renderRepeat))(repeat, repeat.result.title, id, dir)
  const comparison = archive.store.comparisons.load(id)
  if (!comparison) {
    const save = await exporter(values, reportFormatNames, render)
    await archive.judgeAgain(id, JUDGING_MS_MAX)
    const model = await archive.model(id)
    const files = await save(model, model.report.plan.title, id, dir)
    return [...files, ...withFixedNames(model, files, dir)]
  }
  const save = await exporter(values, documentFormatNames, renderDocument)
  const { result, trials } = outcomeOf(comparison)
  return save(describeConfigurations(result, trials), result.title, id, dir)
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
      if (!areWritable(dir, 'result', [basename(path)]))
        note(`${path} was written or changed by another program, and was not replaced.\n`)
      else if (existsSync(path) && !readFileSync(path, 'utf8').includes(model.report.run))
        note(`${path} belongs to another run and was not replaced.\n`)
      else return [saveReport(model, format, dir)]
      return []
    })
}
