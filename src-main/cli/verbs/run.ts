import { join } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { estimateRunsMs } from '@shared/plan/time/phases'
import { REPEATS_MAX } from '@shared/plan/variants/run-comparison'
import { repeatFormatNames } from '@shared/result/formats'
import { describeRepeat } from '@shared/result/studies/repeat'
import type { Repeat } from '@shared/run/studies/repeat'
import { Archive } from '../../run/archive/archive'
import { RUN_FILES } from '../../run/files'
import { requireOutput } from '../../files/write'
import { renderRepeat } from '../../report/formats'
import { REPEAT_FILES, saveRepeat } from '../../report/save-comparison'
import { EXIT } from '../../setup/exit-codes.mjs'
import { exporter } from '../export'
import { flag, optional, type OptionValues } from '../options'
import { note, type Output } from '../output'
import { planArgument, planOptions, seedFor } from '../plan-file'
import { verboseOption } from '../progress'
import { readPlanToRun } from '../projects'
import { repeatRuns } from '../repeating'
import { reportOptions, runOnce } from '../single-run'
import { summaryOfDocument } from '../summary'
import { trustOption } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { integer, path } from '../values'
import { verb } from '../verb'

const help = texts.help.verbs.run
const say = texts.commands

const declared = {
  ...planOptions,
  repeat: optional(integer(1, REPEATS_MAX), help.repeat),
  new: { ...flag(help.new), needs: 'repeat' },
  out: optional(path('DIR'), texts.help.options.runFolder),
  ...reportOptions,
  verbose: verboseOption,
  wait: waitOption,
  'allow-concurrent': flag(help.allowConcurrent),
  trust: trustOption,
}

export const run = verb({
  example: 'faultline run leader-crash --out /tmp/crash',
  argument: planArgument,
  options: declared,
  async run({ argument: file, options, out }) {
    const { out: dir, repeat: count } = options
    if (dir !== undefined) requireOutput(dir, 'result', count === undefined ? RUN_FILES : REPEAT_FILES)
    const { text, plan } = await readPlanToRun(file, options)
    const seed = seedFor(plan, options.seed)
    if (count !== undefined) return repeatPlan({ text, plan, seed, count }, options, out)
    return runOnce({ text, plan, seed }, options, out, message.lab.run.allowConcurrent)
  },
})

/** Runs a plan several times and summarizes the runs. `seed` is that of the first run. */
async function repeatPlan(
  request: { text: string; plan: Plan; seed: number; count: number },
  options: OptionValues<typeof declared>,
  out: Output,
): Promise<number> {
  const save = await exporter(options, repeatFormatNames, renderRepeat, 'result')
  using _turn = await takeTurn(request.plan.title, options, { lengthMs: estimateRunsMs(request.plan, request.count) })
  using archive = await Archive.open()
  const model = await repeatRuns(
    { ...request, allowConcurrent: options['allow-concurrent'], isNew: options.new, isVerbose: options.verbose },
    archive,
    out,
  )
  const { result } = model
  const folder = options.out ?? join(archive.data.runs, result.repeat)
  out.line(summaryOfDocument(describeRepeat(model)))
  for (const file of [...saveRepeat(model, folder), ...(await save(model, result.title, result.repeat, folder))])
    out.line(say.report(file))
  if (result.end === 'CANCELED') note(say.run.continueRepeat)
  out.document(result)
  return exitOfRepeat(result)
}

/** One run that did not hold refutes the hypothesis, whatever became of the others. */
function exitOfRepeat({ end, verdict }: Pick<Repeat, 'end' | 'verdict'>): number {
  if (end === 'CANCELED') return EXIT.canceled
  return { HELD: EXIT.held, NOT_HELD: EXIT.notHeld, INCONCLUSIVE: EXIT.inconclusive }[verdict]
}
