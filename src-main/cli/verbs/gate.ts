import { existsSync, readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { gateWords as say } from '@shared/languages'
import { shipped } from '@shared/languages/shipped'
import { describeGate, gateSummary } from '@shared/result/gate'
import type { RepeatModel } from '@shared/result/repeat'
import {
  type Baseline,
  canChange,
  type Gate,
  type GatedPlan,
  gatePlan,
  type Tolerance,
  WORSE_BY,
  worst,
} from '@shared/run/gate'
import { REPEATS_MAX } from '@shared/run/repeat'
import { Archive } from '../../engine/archive'
import { baselineFor, parseBaselines } from '../../engine/repeat/baseline'
import { requireOutput } from '../../output/write'
import { GATE_FILES, saveGate } from '../../report/save-gate'
import { EXIT } from '../../setup/exit-codes.mjs'
import { tellGitHub } from '../github'
import { note, type Output } from '../output'
import { readText, setHelp } from '../plan-file'
import { type NamedPlan, readPlans, repeatRuns } from '../repeating'
import { summaryOfDocument } from '../summary'
import { toleranceOf } from '../tolerance'
import { trustHelp } from '../trust'
import { wholeNumber } from '../values'
import type { Verb } from '../verb'

type Compared = Parameters<typeof gatePlan>[2]

const RUNS = 5
const exits = { passed: EXIT.held, failed: EXIT.notHeld, open: EXIT.inconclusive }

export const gate: Verb = {
  name: 'gate',
  usage:
    'PLAN… [--baseline FILE|DIR] [--repeat N] [--worse-by PERCENT] [--least-difference LIST] [--out DIR] [--trust]',
  summary: 'decide whether a change may pass: run plans several times, and compare with a baseline',
  example: 'faultline gate plans/*.yaml --baseline baseline.json --out results',
  words: [1, 100],
  accepts: ['plan'],
  help: [
    '  --baseline FILE|DIR  compare with these values, which `baseline save` wrote; without it, only the limits of the plans decide',
    `  --repeat N           runs of each plan (default ${RUNS}); a plan that does not pass gets as many again`,
    `  --worse-by PERCENT   fail if a value is worse by this share of the baseline (default ${100 * WORSE_BY}%)`,
    '  --least-difference LIST  smaller differences never fail, such as 5ms,0.2%,elections=2 (default: the spread of the baseline)',
    '  --out DIR            write summary.md, junit.xml, gate.json and a report for each plan to DIR',
    setHelp,
    trustHelp,
  ].join('\n'),
  async run({ positionals, values, sets, out }) {
    const count = wholeNumber('--repeat', values['repeat'] ?? RUNS, 1, REPEATS_MAX)
    const tolerance = toleranceOf(values['worse-by'], values['least-difference'])
    const dir = typeof values.out === 'string' ? resolve(values.out) : null
    const plans = await readPlans(positionals, sets, values['trust'] === true)
    const all = values['baseline'] === undefined ? null : readBaselines(String(values['baseline']))
    const baselines: Compared[] = []
    for (const plan of plans)
      baselines.push(all && ((await baselineFor(plan, all, (text) => note(`${text}\n`))) ?? 'not in baseline'))
    if (dir !== null) requireOutput(dir, 'gate', GATE_FILES)
    using archive = await Archive.open()
    const startedMs = performance.now()
    const [gated, models]: [GatedPlan[], RepeatModel[]] = [[], []]
    for (const [i, plan] of plans.entries()) {
      const { result, model } = await decide(plan, baselines[i]!, { count, tolerance }, archive, out)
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
    out.line(summaryOfDocument(describeGate(whole)))
    if (dir !== null) for (const file of await saveGate(whole, models, dir)) out.line(`Report: ${file}`)
    tellGitHub(whole, plans)
    out.document(whole)
    return exits[answer]
  },
}

/** Runs a plan, and once more if it does not pass. */
async function decide(
  { name, text, plan }: NamedPlan,
  baseline: Compared,
  { count, tolerance }: { count: number; tolerance: Tolerance },
  archive: Archive,
  out: Output,
): Promise<{ result: GatedPlan; model: RepeatModel }> {
  const request = { text, plan, seed: plan.seed, isNew: true }
  const first = await repeatRuns({ ...request, count }, archive, out)
  const early = gatePlan(name, first.result, baseline, tolerance)
  if (early.end !== 'COMPLETED' || !canChange(early)) return { result: early, model: first }
  out.line(say.again(shipped(plan.title), count))
  const second = await repeatRuns({ ...request, count: 2 * count, extended: first.result.repeat }, archive, out)
  return { result: gatePlan(name, second.result, baseline, tolerance), model: second }
}

/** Reads a baseline, or all in a folder. */
function readBaselines(path: string): Baseline[] {
  if (!existsSync(path))
    throw new FaultlineError(
      'usage',
      `There is no baseline ${path}.`,
      '`faultline baseline save plan.yaml --out baseline.json` writes one.',
    )
  const files = statSync(path).isDirectory()
    ? readdirSync(path)
        .filter((name) => name.endsWith('.json'))
        .toSorted()
        .map((name) => join(path, name))
    : [path]
  if (files.length === 0)
    throw new FaultlineError(
      'usage',
      `${path} has no baseline.`,
      '`faultline baseline save plan.yaml --out baseline.json` writes one.',
    )
  return files.flatMap((file) => parseBaselines(readText(file, 'baseline'), file))
}
