import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { planDurationMs } from '@shared/plan/phases'
import type { ReportModel } from '@shared/run/report'
import { Archive } from '../../engine/archive'
import { type PlanFile, variantPath } from '../../engine/plans'
import { resourcePath } from '../../engine/processes/paths'
import { locateToxiproxy } from '../../engine/processes/toxiproxy'
import { Run } from '../../engine/run/run'
import { recordedRuns } from '../../engine/scenarios/entries'
import {
  configurations,
  differingPaths,
  scenarios as readScenarios,
  type Scenario,
} from '../../engine/scenarios/scenario'
import {
  isAsWanted,
  isRecoveryPlan,
  lineOf,
  marked,
  mergedTable,
  pad,
  recoveryPlan,
  recoveryPlans,
  recoveryTable,
  type ScenarioRun,
  withMarked,
} from '../../engine/scenarios/table'
import { shippedNamed } from '../../engine/shipped'
import { replaceFile, requireOutputFile, writeOutputFile } from '../../output/write'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { note } from '../output'
import { exitOf, summaryOf } from '../summary'
import type { Verb, VerbArguments } from '../verb'

export const scenarios: Verb = {
  name: 'scenarios',
  usage: '[run [NUMBERS] | recovery [SYSTEM]] [--recorded] [--out FILE] [--update]',
  summary: 'list real incidents, and reproduce them with a bad and a good configuration',
  example: 'faultline scenarios run 1,7',
  words: [0, 2],
  actions: ['run', 'recovery'],
  help: [
    '  run [NUMBERS]        run both configurations of all scenarios, or of these, e.g. 1,7,13',
    '                       (exit code 0: every run ended with the expected verdict; 99: at least one did not; 98: a run was invalid)',
    '  recovery [SYSTEM]    inject faults repeatedly, and compare the recovery times of the cluster, or of an application on valkey or postgresql',
    '  --recorded           run nothing; use the newest valid recorded run of each plan',
    '  --out FILE           write the result table to FILE (Markdown)',
    '  --update             update the result table in the handbook; rows of other scenarios stay',
  ].join('\n'),
  async run(args) {
    const [action, numbers] = args.positionals
    if (action !== undefined && typeof args.values.out === 'string')
      requireOutputFile(resolve(args.values.out), 'table')
    switch (action) {
      case undefined:
        return list(args)
      case 'run':
        return withResults(args, (resultOf) => runScenarios(chosen(numbers), resultOf, args))
      case 'recovery':
      case 'drill': // the name in the first version
        return withResults(args, (resultOf) => compareRecovery(numbers, resultOf, args))
      default:
        throw new FaultlineError(
          'usage',
          `Unknown action "scenarios ${action}".`,
          'The actions are "scenarios", "scenarios run [NUMBERS]" and "scenarios recovery [valkey | postgresql]".',
        )
    }
  },
}

function list({ out }: VerbArguments): number {
  const all = readableScenarios()
  const width = Math.max(...all.map(({ title }) => title.length))
  for (const scenario of all) {
    const seconds = configurations.map((which) => planDurationMs(scenario.plans[which].plan) / 1000)
    out.line(
      `${pad(scenario.number)}  ${scenario.title.padEnd(width)}  ${seconds.join(' + ')} s  ${scenario.incident.when}`,
    )
  }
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

async function runScenarios(
  which: readonly Scenario[],
  resultOf: Results,
  { out, values }: VerbArguments,
): Promise<number> {
  const done: ScenarioRun[] = []
  const skipped: { scenario: number; why: FaultlineError }[] = []
  for (const scenario of which) {
    for (const configuration of configurations) {
      const result = await resultOf(scenario.plans[configuration]).catch(asMissing)
      if (!result) return EXIT.canceled
      if (result instanceof FaultlineError) {
        skipped.push({ scenario: scenario.number, why: result })
        out.line(`– ${pad(scenario.number)} ${scenario.title} was skipped. ${result.message} ${result.remedy ?? ''}`)
        break
      }
      const run: ScenarioRun = { scenario, configuration, report: result.report }
      done.push(run)
      out.line(lineOf(run))
    }
  }
  if (done.length === 0 && skipped[0]) throw skipped[0].why
  saveTable(values, 'scenario verdicts', (before) => mergedTable(before, done))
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
export function exitOfScenarios(runs: readonly ScenarioRun[]): number {
  const conclusive = runs.filter(({ report }) => report.valid && report.end === 'COMPLETED')
  if (conclusive.some((run) => !isAsWanted(run))) return EXIT.notHeld
  return conclusive.length === runs.length ? EXIT.held : EXIT.inconclusive
}

async function compareRecovery(on = 'nodes', resultOf: Results, { out, values }: VerbArguments): Promise<number> {
  if (!isRecoveryPlan(on))
    throw new FaultlineError(
      'usage',
      `There is no recovery table for ${on}.`,
      `There is one for ${Object.keys(recoveryPlans).join(', ')}.`,
    )
  const result = await resultOf(recoveryPlan(on))
  if (!result) return EXIT.canceled
  const { report } = result
  const table = recoveryTable(report)
  out.line(summaryOf(result))
  out.line(`\n${table}`)
  saveTable(values, on === 'nodes' ? 'recovery table' : `recovery table ${on}`, () => table)
  out.document(report)
  return exitOf(report)
}

/** Returns the scenarios that can be read, and names the others on stderr. */
function readableScenarios(): Scenario[] {
  const { found, unreadable } = readScenarios()
  for (const { file, reason } of unreadable) note(`Skipped ${file}: ${reason}\n`)
  return found
}

function chosen(numbers: string | undefined): Scenario[] {
  const all = readableScenarios()
  if (numbers === undefined) return all
  return numbers.split(',').map((text) => {
    const named = shippedNamed(text)?.name
    const scenario = all.find(({ id, number }) => id === named || String(number) === text.trim().replace(/^0/, ''))
    if (!scenario)
      throw new FaultlineError(
        'usage',
        `There is no scenario ${text}.`,
        `The scenarios are ${all.map(({ number }) => number).join(', ')}, or their names in \`faultline plans\`.`,
      )
    return scenario
  })
}

type PlanText = Pick<PlanFile, 'plan' | 'text'>

/** Returns the result of a plan, from a new or a recorded run; null when the user has interrupted the command. */
type Results = (plan: PlanText) => Promise<ReportModel | null>

async function withResults({ values }: VerbArguments, use: (resultOf: Results) => Promise<number>): Promise<number> {
  if (values.recorded !== true) await locateToxiproxy() // without it, no scenario can run
  using archive = await Archive.open()
  if (values.recorded === true) return await use((plan) => newestResult(archive, plan))
  let current: Run | null = null
  let isStopped = false
  using _ = onInterrupt((reason) => {
    isStopped = true
    note(`\nStopping the run (${reason}) and cleaning up\n`)
    current?.stop('person')
  })
  return await use(async ({ plan, text }) => {
    if (isStopped) return null
    current = new Run({ plan, planText: text, seed: plan.seed, store: archive.store, data: archive.data })
    await current.begin()
    const { model } = await current.execute()
    return isStopped ? null : model
  })
}

async function newestResult(archive: Archive, plan: PlanText): Promise<ReportModel> {
  const completed = recordedRuns(archive.list(), archive)(plan).filter(({ end }) => end === 'COMPLETED')
  const newest = completed.find(({ valid }) => valid) ?? completed[0]
  if (!newest)
    throw new FaultlineError(
      'not-found',
      `There is no completed run of the current plan "${plan.plan.title}".`,
      'Run it once without --recorded.',
    )
  return archive.model(newest.run)
}

/**
 * Writes a table to the file named with `--out`, and into the handbook with `--update`.
 *
 * @param name of the section in the handbook page
 * @param table gets the existing table, or '' for a new file
 */
function saveTable(values: VerbArguments['values'], name: string, table: (before: string) => string): void {
  if (typeof values.out === 'string') writeOutputFile(resolve(values.out), 'table', `${table('')}\n`)
  if (values.update !== true) return
  const file = resourcePath('handbook', 'scenarios.md')
  const page = readFileSync(file, 'utf8')
  replaceFile(file, withMarked(page, name, table(marked(page, name))))
}
