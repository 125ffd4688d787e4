import { join, resolve } from 'node:path'
import { fewestTrials, limitsOf, TRIALS_MAX } from '@shared/plan/comparison'
import { COMPARED_MAX } from '@shared/result/chart'
import { describeConfigurations, settingsBlocks } from '@shared/result/configurations'
import { blocksOf } from '@shared/result/document'
import { documentFormatNames } from '@shared/result/formats'
import { plural } from '@shared/result/grammar'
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
import { exporter } from '../export'
import { onInterrupt } from '../interrupt'
import { note } from '../output'
import { readComparisonPlan, setHelp } from '../plan-file'
import { StatusLine } from '../progress'
import { linesOf, plain, summaryOfDocument } from '../summary'
import { trustHelp, trustSystemOf } from '../trust'
import { wholeNumber } from '../values'
import type { Verb, VerbArguments } from '../verb'
import { JUDGING_MS_MAX } from './show'

export const compare: Verb = {
  name: 'compare',
  usage: 'PLAN [--set PATH=VALUE] [--trials N] [--out DIR] | RUN RUN… [--out DIR]',
  summary: 'measure which configuration of a plan recovers fastest, or show what differs between recorded runs',
  example: 'faultline compare timeouts --out /tmp/timeouts',
  words: [1, COMPARED_MAX],
  accepts: ['plan', 'run'],
  help: [
    '  PLAN                 crash the leader of each configuration in the `compare` section again and again',
    `  RUN RUN…             ids of 2 to ${COMPARED_MAX} recorded runs, or of 2 repeats; \`faultline runs\` lists them`,
    setHelp,
    "  --trials N           trials of each configuration (default: the plan's)",
    trustHelp,
    '  --new                start again instead of continuing a comparison that was cut off',
    '  --out DIR            write comparison.json and an HTML report to DIR, and for a plan also trials.csv',
    `  --format LIST        more reports, separated by commas: ${documentFormatNames.join(', ')}`,
    '  --paper SIZE         paper of a PDF: a4 or letter (default a4)',
  ].join('\n'),
  run: (args) => (args.positionals.length > 1 ? compareStored(args) : comparePlan(args)),
}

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

async function compareStored({ positionals, values, out }: VerbArguments): Promise<number> {
  const exportTo = await exporter(values, documentFormatNames, renderDocument)
  using archive = await Archive.open()
  const { title, comparison, document } = await compared(archive, positionals)
  out.line(
    [
      document.title,
      ...document.facts.map(plain),
      ...blocksOf(document).flatMap((block) => ['', ...linesOf(block)]),
    ].join('\n'),
  )
  if (typeof values.out === 'string') {
    const files = { 'comparison.json': `${JSON.stringify(comparison, null, 2)}\n`, 'comparison.html': htmlOf(document) }
    for (const [name, text] of Object.entries(files)) out.line(writeNew(join(resolve(values.out), name), text))
  }
  for (const path of await exportTo(
    document,
    title,
    positionals.join('-'),
    resolve(typeof values.out === 'string' ? values.out : '.'),
  ))
    out.line(path)
  out.document(comparison)
  return EXIT.held
}

// `compare PLAN`: measures the configurations of a plan and says which one recovers fastest.
async function comparePlan({ positionals, values, sets, out }: VerbArguments): Promise<number> {
  const { text, plan, comparison } = readComparisonPlan(positionals[0]!, sets)
  const trials = wholeNumber('--trials', values.trials ?? comparison.trials, 1, TRIALS_MAX)
  for (const { plan: one } of comparison.configurations) await trustSystemOf(one, values['trust'] === true)
  const dir = typeof values.out === 'string' ? resolve(values.out) : null
  if (dir !== null) requireOutput(dir, 'result', COMPARISON_FILES)
  const exportTo = await exporter(values, documentFormatNames, renderDocument, 'result')
  using archive = await Archive.open()
  const cutOff =
    values.new === true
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
        .map(({ name, first_commit_ms }) => `${name}: ${duration(first_commit_ms.median)}`)
        .join(', ')
      status.show(`${step}  ${done}/${of} trials${leftMs === null ? '' : `, ${duration(leftMs)} left`}  ${medians}`)
    },
    onNote: (text) => note(`${text}\n`),
  })
  if (cutOff) note(`Continuing comparison ${cutOff.comparison}, which was cut off. Use --new to start again.\n`)
  else
    note(
      `${comparison.configurations.length} configurations with ${plural(trials, 'trial')} each, and a control: ${estimateMs === null ? 'the time is known after the first trial' : `about ${duration(estimateMs)}`}.${limits === null ? '' : ` ${limits}`}\n`,
    )
  using _ = onInterrupt((reason) => {
    note(`\nStopping the comparison (${reason}) and cleaning up. The same command continues it.\n`)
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
  for (const path of files) out.line(path)
  out.document(result)
  return result.end === 'CANCELED'
    ? EXIT.canceled
    : result.end === 'COMPLETED' && result.valid
      ? EXIT.held
      : EXIT.inconclusive
}
