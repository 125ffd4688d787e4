import { join, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { fewestTrials, limitsOf, TRIALS_MAX } from '@shared/plan/comparison'
import { COMPARED_MAX } from '@shared/result/chart'
import { describeConfigurations, settingsBlocks } from '@shared/result/configurations'
import { blocksOf } from '@shared/result/document'
import { documentFormatNames } from '@shared/result/formats'
import { duration } from '@shared/result/numbers'
import { compareRepeats, describeRepeatComparison } from '@shared/result/repeat-comparison'
import { compareRuns, describeSideBySide } from '@shared/result/side-by-side'
import type { ReportModel } from '@shared/run/report'
import { Archive } from '../../engine/archive'
import { ComparisonRun } from '../../engine/comparison/comparison-run'
import { estimatedMs } from '../../engine/comparison/estimate'
import { requireOutput, writeNew } from '../../output/write'
import { renderDocument } from '../../report/formats'
import { htmlOf } from '../../report/html'
import { COMPARISON_FILES, saveComparison } from '../../report/save-comparison'
import { EXIT } from '../../setup/exit-codes.mjs'
import { exporter, exportOptions } from '../export'
import { onInterrupt } from '../interrupt'
import { flag, optional, words } from '../options'
import { note } from '../output'
import { planOptions, readComparisonPlan } from '../plan-file'
import { StatusLine } from '../progress'
import { linesOf, plain, summaryOfDocument } from '../summary'
import { trustOption, trustSystemOf } from '../trust'
import { integer, path } from '../values'
import { type Call, verb } from '../verb'
import { JUDGING_MS_MAX } from './show'

const help = texts.help.verbs.compare
const say = texts.commands.compare

const declared = {
  set: planOptions.set,
  trials: optional(integer(1, TRIALS_MAX), help.trials),
  new: flag(help.new),
  out: optional(path('DIR'), help.out),
  ...exportOptions(documentFormatNames),
  trust: trustOption,
}

type Request = Call<readonly string[], typeof declared>

export const compare = verb({
  example: 'faultline compare timeouts --out /tmp/timeouts',
  argument: words('PLAN | RUN RUN…', [1, COMPARED_MAX], help.argument(COMPARED_MAX), 'plan', 'run'),
  options: declared,
  run: (call) => (call.argument.length > 1 ? compareStored(call) : comparePlan(call)),
})

async function compared(archive: Archive, ids: readonly string[]) {
  const pair = await archive.repeatPair(ids)
  if (pair)
    return {
      title: pair[0].result.title,
      comparison: compareRepeats(...pair),
      document: describeRepeatComparison(...pair),
    }
  for (const run of ids) await archive.judgeAgain(run, JUDGING_MS_MAX)
  const runs: ReportModel[] = []
  for (const run of ids) runs.push(await archive.model(run))
  return { title: runs[0]!.report.plan.title, comparison: compareRuns(runs), document: describeSideBySide(runs) }
}

async function compareStored({ argument: ids, options, out }: Request): Promise<number> {
  const exportTo = await exporter(options, documentFormatNames, renderDocument)
  using archive = await Archive.open()
  const { title, comparison, document } = await compared(archive, ids)
  out.line(
    [
      document.title,
      ...document.facts.map(plain),
      ...blocksOf(document).flatMap((block) => ['', ...linesOf(block)]),
    ].join('\n'),
  )
  if (options.out !== undefined) {
    const files = { 'comparison.json': `${JSON.stringify(comparison, null, 2)}\n`, 'comparison.html': htmlOf(document) }
    for (const [name, text] of Object.entries(files)) out.line(writeNew(join(options.out, name), text))
  }
  for (const file of await exportTo(document, title, ids.join('-'), options.out ?? resolve('.'))) out.line(file)
  out.document(comparison)
  return EXIT.held
}

/** Measures the configurations of a plan and says which one recovers fastest. */
async function comparePlan({ argument, options, out }: Request): Promise<number> {
  const { text, plan, comparison } = readComparisonPlan(argument[0]!, options.set)
  const trials = options.trials ?? comparison.trials
  for (const { plan: one } of comparison.configurations) await trustSystemOf(one, options.trust)
  const dir = options.out ?? null
  if (dir !== null) requireOutput(dir, 'result', COMPARISON_FILES)
  const exportTo = await exporter(options, documentFormatNames, renderDocument, 'result')
  using archive = await Archive.open()
  const cutOff = options.new
    ? undefined
    : archive.store.comparisons.list().find(({ planText, end }) => planText === text && end !== 'COMPLETED')
  const estimateMs = estimatedMs({ ...comparison, trials }, archive.store.comparisons.list())
  const isWarnedOf = trials === comparison.trials && trials < fewestTrials(comparison.configurations.length)
  const limits = isWarnedOf ? null : limitsOf(comparison.configurations.length, trials)
  using status = new StatusLine()
  const run = new ComparisonRun({
    plan,
    planText: text,
    seed: cutOff?.seed ?? plan.seed,
    comparison: { ...comparison, trials },
    store: archive.store,
    data: archive.data,
    ...(cutOff ? { continued: cutOff.comparison } : {}),
    onProgress({ step, done, of, leftMs, result }) {
      const medians = result.configurations
        .map(({ name, first_commit_ms }) => texts.grammar.labelled(translated(name), duration(first_commit_ms.median)))
        .join(', ')
      status.show(
        [translated(step), say.progress(done, of, leftMs === null ? null : duration(leftMs)), medians].join('  '),
      )
    },
    onNote: (text) => note(translated(text)),
  })
  const estimate = say.estimate(
    comparison.configurations.length,
    trials,
    estimateMs === null ? null : duration(estimateMs),
  )
  note(
    cutOff
      ? say.continuing(cutOff.comparison)
      : texts.grammar.sentences(limits === null ? [estimate] : [estimate, translated(limits)]),
  )
  using _ = onInterrupt((reason) => {
    note(`\n${say.stopping(reason)}`)
    run.stop('person')
  })
  await run.begin()
  const result = await run.execute()
  status.erase()
  const { trials: measured } = archive.store.comparisons.load(run.id)!.records
  const document = describeConfigurations(result, measured)
  out.line(summaryOfDocument(document))
  for (const block of settingsBlocks(result, 3)) out.line(`${linesOf(block).join('\n')}\n`)
  const files = [
    ...(dir === null ? [] : saveComparison(result, measured, dir)),
    ...(await exportTo(document, document.title, run.id, dir ?? join(archive.data.root, 'comparisons', run.id))),
  ]
  for (const file of files) out.line(file)
  out.document(result)
  return result.end === 'CANCELED'
    ? EXIT.canceled
    : result.end === 'COMPLETED' && result.valid
      ? EXIT.held
      : EXIT.inconclusive
}
