import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gateWords as say, texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { REPEATS_MAX } from '@shared/plan/variants/run-comparison'
import { describeGate, gateSummary } from '@shared/result/studies/gate'
import type { RepeatModel } from '@shared/result/studies/repeat'
import {
  type GateBaseline,
  canChange,
  type Gate,
  type GatedPlan,
  gatePlan,
  type Tolerance,
  worst,
} from '@shared/run/studies/gate'
import { Archive } from '../../run/archive/archive'
import { baselineFor, parseBaselines } from '../../studies/repeat/baseline'
import { requireOutput } from '../../files/write'
import { GATE_FILES, saveGate } from '../../report/save-gate'
import { EXIT } from '../../setup/exit-codes.mjs'
import { tellGitHub } from '../github'
import { flag, optional, withDefault, words } from '../options'
import { note, type Output } from '../output'
import { planOptions, readFileOrStdin } from '../plan-file'
import { verboseOption } from '../progress'
import { type NamedPlan, readPlans, repeatRuns } from '../repeating'
import { summaryOfDocument } from '../summary'
import { toleranceOptions } from '../tolerance'
import { trustOption } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { integer, path, text as anyText, usageError } from '../values'
import { verb } from '../verb'

type Compared = Parameters<typeof gatePlan>[2]

const RUNS = 5
const exits = { passed: EXIT.held, failed: EXIT.notHeld, open: EXIT.inconclusive }

const help = texts.help.verbs.gate

export const gate = verb({
  example: 'faultline gate plans/*.yaml --baseline baseline.json --out results',
  argument: words('PLAN…', [1, 100], texts.help.options.plans, 'plan'),
  options: {
    baseline: optional(anyText('FILE|DIR'), help.baseline),
    repeat: withDefault(integer(1, REPEATS_MAX), RUNS, help.repeat),
    new: flag(texts.help.verbs.compare.new),
    ...toleranceOptions,
    out: optional(path('DIR'), help.out),
    set: planOptions.set,
    verbose: verboseOption,
    wait: waitOption,
    trust: trustOption,
  },
  async run({ argument: files, options, out }) {
    const { repeat: count, verbose: isVerbose, out: dir = null } = options
    const tolerance = { worseBy: options['worse-by'], least: options['least-difference'] ?? {} }
    if (dir !== null) requireOutput(dir, 'gate', GATE_FILES)
    const plans = await readPlans(files, options)
    const all = options.baseline === undefined ? null : readBaselines(options.baseline)
    const baselines: Compared[] = []
    for (const plan of plans)
      baselines.push(all && ((await baselineFor(plan, all, (text) => note(translated(text)))) ?? 'not in baseline'))
    using _turn = await takeTurn(plans[0]!.plan.title, options)
    using archive = await Archive.open()
    const startedMs = performance.now()
    const [gated, models]: [GatedPlan[], RepeatModel[]] = [[], []]
    for (const [i, plan] of plans.entries()) {
      const { result, model } = await decide(
        plan,
        baselines[i]!,
        { count, tolerance, isVerbose, isNew: options.new },
        archive,
        out,
      )
      gated.push(result)
      models.push(model)
      if (result.end === 'CANCELED') return EXIT.canceled
    }
    const answer = worst(gated.map((one) => one.answer))
    const whole: Gate = {
      answer,
      summary: gateSummary(gated),
      seconds: Math.round((performance.now() - startedMs) / 1_000),
      plans: gated,
    }
    out.line(summaryOfDocument(describeGate(whole, models)))
    if (dir !== null) for (const file of await saveGate(whole, models, dir)) out.line(texts.commands.report(file))
    tellGitHub(whole, plans, models)
    out.document(whole)
    return exits[answer]
  },
})

/** Runs a plan, and once more if it does not pass. */
async function decide(
  { name, text, plan }: NamedPlan,
  baseline: Compared,
  { count, tolerance, ...options }: { count: number; tolerance: Tolerance; isVerbose: boolean; isNew: boolean },
  archive: Archive,
  out: Output,
): Promise<{ result: GatedPlan; model: RepeatModel }> {
  const request = { text, plan, seed: plan.seed, ...options }
  const first = await repeatRuns({ ...request, count }, archive, out)
  const early = gatePlan(name, first.result, baseline, tolerance)
  if (early.end !== 'COMPLETED' || !canChange(early)) return { result: early, model: first }
  out.line(say.again(translated(plan.title), count))
  const second = await repeatRuns({ ...request, count: 2 * count, extended: first.result.repeat }, archive, out)
  return { result: gatePlan(name, second.result, baseline, tolerance), model: second }
}

/** Reads a baseline, or all in a folder. */
function readBaselines(place: string): GateBaseline[] {
  const { noBaseline, emptyFolder, saveBaseline } = message.commands.gate
  if (!existsSync(place)) throw usageError(noBaseline(place), saveBaseline)
  const files = statSync(place).isDirectory()
    ? readdirSync(place)
        .filter((name) => name.endsWith('.json'))
        .toSorted()
        .map((name) => join(place, name))
    : [place]
  if (files.length === 0) throw usageError(emptyFolder(place), saveBaseline)
  return files.flatMap((file) => parseBaselines(readFileOrStdin(file, 'baseline'), file))
}
