import { readFileSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { planDurationMs } from '@shared/plan/time/phases'
import type { ReportModel } from '@shared/run/report'
import { Archive } from '../../run/archive/archive'
import { type PlanFile, variantPath, portable } from '../../plans/plan-files'
import { resourcePath } from '../../lab/processes/paths'
import { locateToxiproxy } from '../../lab/processes/toxiproxy'
import { Run } from '../../run/run'
import { recordedRuns } from '../../studies/scenarios/entries'
import {
  configurations,
  differingPaths,
  scenarios as readScenarios,
  type Scenario,
} from '../../studies/scenarios/scenario'
import {
  isAsWanted,
  isRecoveryPlan,
  formatScenarioRun,
  betweenMarkers,
  mergedTable,
  pad,
  recoveryPlan,
  recoveryPlans,
  recoveryTable,
  type ScenarioRun,
  withMarked,
} from '../../studies/scenarios/table'
import { shippedNamed } from '../../plans/shipped'
import { replaceFile, requireOutputFile, writeOutputFile } from '../../files/write'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { aligned } from '../layout'
import { flag, optional, optionalWord, type OptionValues } from '../options'
import { note, type Output } from '../output'
import { Progress, verboseOption } from '../progress'
import { exitOf, terminalSummary } from '../summary'
import { takeTurn, waitOption } from '../turn'
import { path, usageError, validValues } from '../values'
import { type Invocation, form, type Verb } from '../verb'

const help = texts.help.verbs.scenarios
const say = message.commands.scenarios

const declared = {
  recorded: flag(help.recorded),
  out: optional(path('FILE'), help.out),
  update: flag(help.update),
  verbose: verboseOption,
  wait: waitOption,
}

type Request = Invocation<string | undefined, typeof declared>

const recovery = {
  argument: optionalWord('SYSTEM', help.system(Object.keys(recoveryPlans))),
  options: declared,
  run: (call: Request) => withResults(call, compareRecovery),
}

export const scenarios: Verb = {
  example: 'faultline scenarios run 1,7',
  notes: help.notes,
  forms: [
    form({ options: declared, run: async ({ options, out }) => list(options, out) }),
    form({
      action: 'run',
      help: help.run,
      argument: optionalWord('NUMBERS', help.numbers),
      options: declared,
      run: (call) => withResults(call, runScenarios),
    }),
    form({ action: 'recovery', help: help.recovery, ...recovery }),
    form({ action: 'drill', ...recovery }), // its name in the first version
  ],
}

function list(options: OptionValues<typeof declared>, out: Output): number {
  const ignored = (Object.keys(declared) as (keyof typeof declared)[]).filter((name) => options[name])
  if (ignored.length > 0) note(translated(say.onlyList(ignored.map((name) => `--${name}`))))
  const all = readableScenarios()
  const rows = all.map(({ number, title, plans, incident }) => {
    const seconds = configurations.map((which) => planDurationMs(plans[which].plan) / 1000)
    return [pad(number), translated(title), `${seconds.join(' + ')} s`, translated(incident.when)]
  })
  out.line(aligned(rows).join('\n'))
  out.document({
    scenarios: all.map((scenario) => {
      const { plans: _plans, file, ...rest } = scenario
      const plans = Object.fromEntries(configurations.map((which) => [which, variantPath(file, which)]))
      return {
        ...rest,
        tells: { ...rest.tells, differs: differingPaths(scenario) },
        plan: file,
        variants: configurations,
        plans,
      }
    }),
  })
  return EXIT.held
}

async function runScenarios({ argument: numbers, options, out }: Request, resultsOf: Results): Promise<number> {
  const done: ScenarioRun[] = []
  const all: ScenarioRun[] = []
  const skipped: { scenario: number; why: FaultlineError }[] = []
  for (const scenario of chosen(numbers)) {
    for (const configuration of configurations) {
      const result = await resultsOf(scenario.plans[configuration]).catch(asMissing)
      if (!result) return EXIT.canceled
      if (result instanceof FaultlineError) {
        skipped.push({ scenario: scenario.number, why: result })
        const why = message.grammar.sentences(result.remedy ? [result.text, result.remedy] : [result.text])
        out.line(translated(say.skipped(pad(scenario.number), translated(scenario.title), why)))
        break
      }
      const runs = result.map(({ report }) => ({ scenario, configuration, report }))
      all.push(...runs)
      done.push(runs[0]!)
      out.line(formatScenarioRun(runs[0]!))
    }
  }
  if (done.length === 0 && skipped[0]) throw skipped[0].why
  saveTable(options, 'scenario verdicts', all, mergedTable)
  out.document({
    runs: done.map((run) => ({
      scenario: run.scenario.number,
      configuration: run.configuration,
      as_wanted: isAsWanted(run),
      report: run.report,
    })),
    skipped: skipped.map(({ scenario, why }) => ({ scenario, message: why.message, remedy: why.remedy })),
  })
  return exitOfScenarios(done)
}

/** Returns the error if a program is not installed, so that the other scenarios can run. */
function asMissing(error: unknown): FaultlineError {
  if (error instanceof FaultlineError && error.code === 'missing') return error
  throw error
}

/** Runs that are invalid or ended early show nothing about their configuration. */
const isConclusive = ({ report }: Pick<ReportModel, 'report'>): boolean => report.valid && report.end === 'COMPLETED'

export function exitOfScenarios(runs: readonly ScenarioRun[]): number {
  const conclusive = runs.filter(isConclusive)
  if (conclusive.some((run) => !isAsWanted(run))) return EXIT.notHeld
  return conclusive.length === runs.length ? EXIT.held : EXIT.inconclusive
}

async function compareRecovery({ argument: on = 'nodes', options, out }: Request, resultsOf: Results): Promise<number> {
  if (!isRecoveryPlan(on)) throw usageError(say.noTable(on), validValues(on, Object.keys(recoveryPlans)))
  const result = (await resultsOf(recoveryPlan(on)))?.[0]
  if (!result) return EXIT.canceled
  const { report } = result
  const table = recoveryTable(report)
  out.line(terminalSummary(result))
  out.line(`\n${table}`)
  saveTable(options, on === 'nodes' ? 'recovery table' : `recovery table ${on}`, [result], () => table)
  out.document(report)
  return exitOf(report)
}

/** Returns the scenarios that can be read, and names the others on stderr. */
function readableScenarios(): Scenario[] {
  const { found, unreadable } = readScenarios()
  for (const { file, reason } of unreadable) note(translated(say.unreadable(file, reason)))
  return found
}

function chosen(numbers: string | undefined): Scenario[] {
  const all = readableScenarios()
  if (numbers === undefined) return all
  return numbers.split(',').map((text) => {
    const named = shippedNamed(text)?.name
    const scenario = all.find(({ id, number }) => id === named || String(number) === text.trim().replace(/^0/, ''))
    if (!scenario) throw usageError(say.unknown(text), say.known(all.map(({ number }) => String(number))))
    return scenario
  })
}

type PlanText = Pick<PlanFile, 'plan' | 'text'>

/**
 * Returns the result of a new run of a plan, or those of its recorded runs, newest first; null when the user has
 * interrupted the command.
 */
type Results = (plan: PlanText) => Promise<ReportModel[] | null>

async function withResults(
  call: Request,
  use: (call: Request, resultsOf: Results) => Promise<number>,
): Promise<number> {
  const { out: file, recorded, verbose } = call.options
  if (file !== undefined) requireOutputFile(file, 'table')
  if (!recorded) await locateToxiproxy() // without it, no scenario can run
  using _turn = recorded ? null : await takeTurn('faultline scenarios', call.options)
  using archive = await Archive.open()
  if (recorded) return await use(call, (plan) => recordedResults(archive, plan))
  let current: Run | null = null
  let isStopped = false
  using _ = onInterrupt((reason) => {
    isStopped = true
    note(`\n${texts.commands.run.stopping(reason)}`)
    current?.stop('person')
  })
  return await use(call, async ({ plan, text }) => {
    if (isStopped) return null
    using progress = new Progress(note, plan, verbose ? 'log' : 'story') // stdout has only the results
    current = new Run({
      plan,
      planText: portable(text, '.'),
      seed: plan.seed,
      store: archive.store,
      data: archive.data,
      ...progress.listener,
    })
    await current.begin()
    const { model } = await current.execute()
    progress.end(model.report)
    return isStopped ? null : [model]
  })
}

/** Returns the valid runs, or else the newest invalid one. */
async function recordedResults(archive: Archive, plan: PlanText): Promise<ReportModel[]> {
  const completed = recordedRuns(archive.list(), archive)(plan).filter(({ end }) => end === 'COMPLETED')
  if (completed.length === 0) throw new FaultlineError('not-found', say.notRecorded(plan.plan.title), say.runOnce)
  const valid = completed.filter((run) => run.valid)
  const results: ReportModel[] = []
  for (const { run } of valid.length > 0 ? valid : completed.slice(0, 1)) results.push(await archive.model(run))
  return results
}

/**
 * Writes a table to the file named with `--out`, and into the handbook with `--update`. The handbook gets only
 * the figures of conclusive runs.
 *
 * @param name of the section in the handbook page
 * @param table gets the existing table, or '' for a new file, and the runs to show
 */
function saveTable<R extends Pick<ReportModel, 'report'>>(
  { out, update }: OptionValues<typeof declared>,
  name: string,
  runs: readonly R[],
  table: (before: string, runs: readonly R[]) => string,
): void {
  if (out !== undefined) writeOutputFile(out, 'table', `${table('', runs)}\n`)
  if (!update) return
  const conclusive = runs.filter(isConclusive)
  if (conclusive.length < runs.length) note(translated(say.keptFigures))
  if (conclusive.length === 0) return
  const file = resourcePath('handbook', 'evidence', 'scenarios.md')
  const page = readFileSync(file, 'utf8')
  replaceFile(file, withMarked(page, name, table(betweenMarkers(page, name), conclusive)))
}
