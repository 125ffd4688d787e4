import { join, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { splitValues, withComparison, withSituations } from '@shared/plan/editing/compare-edit'
import { valueAt } from '@shared/yaml/edit'
import { fewestTrials, limitsOf, TRIALS_MAX } from '@shared/plan/variants/comparison'
import { wholePath } from '@shared/plan/variants/set'
import { COMPARED_MAX } from '@shared/result/charts/chart'
import { blocksOf } from '@shared/result/document'
import { documentFormatNames } from '@shared/result/formats'
import { describeComparison } from '@shared/result/studies/comparison'
import { settingsBlocks } from '@shared/result/studies/configurations'
import { compareRuns, describeSideBySide } from '@shared/result/studies/side-by-side'
import { duration } from '@shared/result/words/numbers'
import type { ReportModel } from '@shared/run/report'
import type { ComparisonResult } from '@shared/run/studies/comparison'
import { noDescriptions, type Systems } from '@shared/descriptions/in-plan'
import { Archive } from '../../run/archive/archive'
import { comparisonStudy, comparisonOutcome, estimateComparisonMs } from '../../studies/compare/comparisons'
import { compareStudies, type StudyView } from '../../engine/stored-studies'
import { projectsComparedIn } from '../../applications/compose/preparation/prepare'
import { requireOutput, writeNew } from '../../files/write'
import { renderDocument } from '../../report/formats'
import { htmlOf } from '../../report/html'
import { COMPARISON_FILES, saveComparison } from '../../report/save-comparison'
import { EXIT } from '../../setup/exit-codes.mjs'
import { exporter, exportOptions } from '../export'
import { flag, optional, repeatable, words } from '../options'
import { note } from '../output'
import { comparisonPlanIn, folderOf, planOptions, readPlanWithSets, systemsOf } from '../plan-file'
import { verboseOption } from '../progress'
import { prepareForLoad } from '../projects'
import { performStudy } from '../studying'
import { linesOf, terminalText, summaryOfDocument } from '../summary'
import { trustOption, trustSystemOf } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { integer, path, text as anyText, usageError, type ValueType } from '../values'
import { type Invocation, verb } from '../verb'
import { JUDGING_MS_MAX } from './show'

const help = texts.help.verbs.compare
const say = texts.commands.compare

const varied: ValueType<[string, string[]]> = {
  placeholder: 'PATH=A,B…',
  read(typed) {
    const [, name, values] = /^([^=]+)=(.+)$/s.exec(typed) ?? []
    if (name === undefined) throw usageError(message.studies.checks.notVaried(typed))
    return [name.trim(), splitValues(values!)]
  },
}

const ends: ValueType<string[]> = { placeholder: 'A,B', read: (typed) => splitValues(typed.replace('..', ',')) }

const declared = {
  vary: repeatable(varied, help.vary),
  by: optional(anyText('METRIC'), help.by),
  against: optional(anyText('METRIC'), help.against),
  'add-missing': flag(help.addMissing),
  find: optional(anyText('PATH'), help.find),
  between: optional(ends, help.between),
  difference: optional(anyText('VALUE'), help.difference),
  set: planOptions.set,
  trials: optional(integer(1, TRIALS_MAX), help.trials),
  new: flag(help.new),
  out: optional(path('DIR'), help.out),
  ...exportOptions(documentFormatNames),
  verbose: verboseOption,
  wait: waitOption,
  trust: trustOption,
}

type Request = Invocation<readonly string[], typeof declared>

export const compare = verb({
  example: 'faultline compare timeouts --out /tmp/timeouts',
  notes: help.notes,
  argument: words('PLAN | RUN RUN…', [1, COMPARED_MAX], help.argument(COMPARED_MAX), 'plan', 'run'),
  options: declared,
  run: (call) => (call.argument.length > 1 ? compareStored(call) : comparePlan(call)),
})

async function comparedRuns(archive: Archive, ids: readonly string[]): Promise<StudyView> {
  for (const run of ids) await archive.judgeAgain(run, JUDGING_MS_MAX)
  const runs: ReportModel[] = []
  for (const run of ids) runs.push(await archive.model(run))
  return {
    title: runs[0]!.report.plan.title,
    result: compareRuns(runs, noDescriptions),
    document: describeSideBySide(runs, noDescriptions),
  }
}

async function compareStored({ argument: ids, options, out }: Request): Promise<number> {
  const exportTo = await exporter(options, documentFormatNames, renderDocument)
  using archive = await Archive.open()
  const { title, result, document } = (await compareStudies(archive, ids)) ?? (await comparedRuns(archive, ids))
  out.line(
    [
      document.title,
      ...document.facts.map(terminalText),
      ...blocksOf(document).flatMap((block) => ['', ...linesOf(block)]),
    ].join('\n'),
  )
  if (options.out !== undefined) {
    const files = { 'comparison.json': `${JSON.stringify(result, null, 2)}\n`, 'comparison.html': htmlOf(document) }
    for (const [name, text] of Object.entries(files)) out.line(writeNew(join(options.out, name), text))
  }
  for (const file of await exportTo(document, title, ids.join('-'), options.out ?? resolve('.'))) out.line(file)
  out.document(result)
  return EXIT.held
}

/** Measures what the plan's `compare` asks for, or the options instead of it. */
async function comparePlan({ argument, options, out }: Request): Promise<number> {
  const name = argument[0]!
  const written = readPlanWithSets(name, options.set)
  const dir = options.out ?? null
  if (dir !== null) requireOutput(dir, 'result', COMPARISON_FILES)
  const question = asked(written, options, systemsOf(name))
  for (const project of projectsComparedIn(question, folderOf(name))) await prepareForLoad(project, options)
  const read = comparisonPlanIn(name, options['add-missing'] ? withMissing(question, systemsOf(name)) : question)
  const { text: planText, plan } = read
  const comparison = { ...read.comparison, trials: options.trials ?? read.comparison.trials }
  for (const { plan: one } of comparison.configurations) await trustSystemOf(one, options.trust)
  const exportTo = await exporter(options, documentFormatNames, renderDocument, 'result')
  using _turn = await takeTurn(plan.title, options, { lengthMs: estimateComparisonMs(comparison, []) })
  using archive = await Archive.open()
  const { store, data } = archive
  const { kind, trials, configurations } = comparison
  const isWarnedOf = trials === read.comparison.trials && trials < fewestTrials(configurations.length)
  const limits = kind !== 'trials' || isWarnedOf ? null : limitsOf(configurations.length, trials)
  if (limits !== null) note(translated(limits))
  const { id, result } = await performStudy<ComparisonResult>(
    (listener) => comparisonStudy({ ...listener, plan, planText, comparison, store, data, isNew: options.new }),
    { plan, print: note, isVerbose: options.verbose, detail: mediansOf },
  )
  const outcome = comparisonOutcome(store, result)
  const document = describeComparison(outcome)
  out.line(summaryOfDocument(document))
  if ('control' in result) for (const block of settingsBlocks(result, 3)) out.line(`${linesOf(block).join('\n')}\n`)
  const files = [
    ...(dir === null ? [] : saveComparison(outcome, dir)),
    ...(await exportTo(document, document.title, id, dir ?? join(data.root, 'comparisons', id))),
  ]
  for (const file of files) out.line(file)
  if (result.end === 'CANCELED') note(say.continue)
  out.document(result)
  return exitOf(result)
}

/** Returns the plan with what the options ask for. Trials keep their text, so that they can continue with more. */
function asked(text: string, options: Request['options'], systems: Systems): string {
  const { by, against, between, difference, trials } = options
  const vary = options.vary.map(([typed, values]) => [wholePath(typed, text, systems), values] as const)
  const find = options.find && wholePath(options.find, text, systems)
  const question = withComparison(text, { vary, by, against, find, between, difference })
  const isOfRuns = ['by', 'find'].some((key) => valueAt(question, `compare.${key}`) !== null)
  return isOfRuns ? withComparison(question, { trials }) : question
}

/** What is missing depends on the links, so a project is surveyed first. */
function withMissing(text: string, systems: Systems): string {
  const { text: completed, added } = withSituations(text, systems)
  for (const entry of added) note(say.added(entry))
  return completed
}

const mediansOf = (result: ComparisonResult): string =>
  'control' in result
    ? result.configurations
        .map(({ name, first_commit_ms }) => texts.grammar.labelled(translated(name), duration(first_commit_ms.median)))
        .join(', ')
    : ''

/** Every answer is a success, also that no configuration will do. A search without a range has none. */
function exitOf(result: ComparisonResult): number {
  if (result.end === 'CANCELED') return EXIT.canceled
  const isOpen = 'find' in result && result.answer === 'open'
  return result.end === 'COMPLETED' && result.valid && !isOpen ? EXIT.held : EXIT.inconclusive
}
