import { dirname, join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import type { Plan } from '@shared/plan/plan'
import { repeatFormatNames, reportFormatNames } from '@shared/result/formats'
import { describeRepeat } from '@shared/result/repeat'
import { type Repeat, REPEATS_MAX } from '@shared/run/repeat'
import { Archive } from '../../engine/archive'
import { RUN_FILES } from '../../engine/run/files'
import { Run } from '../../engine/run/run'
import { requireOutput } from '../../output/write'
import { render, renderRepeat } from '../../report/formats'
import { REPEAT_FILES, saveRepeat } from '../../report/save-comparison'
import { EXIT } from '../../setup/exit-codes.mjs'
import { exporter, exportHelp } from '../export'
import { onInterrupt } from '../interrupt'
import { note } from '../output'
import { readPlan, seedFor, setHelp } from '../plan-file'
import { Progress } from '../progress'
import { repeatRuns } from '../repeating'
import { exitOf, summaryOf, summaryOfDocument } from '../summary'
import { trustHelp, trustSystemOf } from '../trust'
import { wholeNumber } from '../values'
import type { Verb, VerbArguments } from '../verb'

export const run: Verb = {
  name: 'run',
  usage:
    'PLAN [--set PATH=VALUE] [--variant NAME] [--seed N] [--repeat N [--new]] [--out DIR] [--format LIST] [--allow-concurrent] [--trust]',
  summary: 'run a plan and report whether its hypothesis held',
  example: 'faultline run leader-crash --out /tmp/crash',
  words: [1, 1],
  accepts: ['plan'],
  help: [
    '  PLAN                 a file, a plan that ships, or - for standard input',
    setHelp,
    '  --variant NAME       run the plan with the values of this variant (default: the plan as written)',
    "  --seed N             use this seed instead of the plan's",
    '  --repeat N           run the plan N times, with one seed after another, and summarize the runs; the same command continues a stopped repeat',
    '  --new                with --repeat: start again instead of continuing',
    '  --out DIR            write report.json, report.html and history.jsonl to DIR (default: runs/RUN in the data folder)',
    ...exportHelp,
    '  --allow-concurrent   run even if another run is measuring; marks both runs invalid',
    trustHelp,
  ].join('\n'),
  async run({ positionals, values, sets, out }) {
    const { text, plan } = readPlan(positionals[0]!, sets, values.variant)
    await trustSystemOf(plan, values['trust'] === true)
    const seed = seedFor(plan, values.seed)
    const dir = typeof values.out === 'string' ? resolve(values.out) : null
    if (dir !== null) requireOutput(dir, 'result', values['repeat'] === undefined ? RUN_FILES : REPEAT_FILES)
    if (values['repeat'] !== undefined) return repeatPlan({ text, plan, seed, dir, values, out })
    if (values['new'] === true) throw new FaultlineError('usage', '--new needs --repeat.')
    const save = await exporter(values, reportFormatNames, render, 'result')
    using archive = await Archive.open()
    for (const { kind, what } of archive.swept.undone)
      note(`Cleaned up after an engine that was killed: ${kind} ${what}\n`)
    using progress = new Progress(out.line, plan)
    const going = new Run({
      plan,
      planText: text,
      seed,
      store: archive.store,
      data: archive.data,
      ...(dir === null ? {} : { dir }),
      allowConcurrent: values['allow-concurrent'] === true,
      onLine: (atMs, source, line) => progress.line(atMs, source, line),
      onStep: (step) => progress.step(step),
      onFrame: (frame) => progress.frame(frame),
    })
    let interrupted = false
    using _ = onInterrupt((reason) => {
      interrupted = true
      note(`\nStopping the run (${reason}) and cleaning up\n`)
      going.stop('person')
    })
    await going.begin()
    const { model, htmlPath } = await going.execute()
    const { report } = model
    progress.erase()
    out.line(summaryOf(model))
    for (const file of [htmlPath, ...(await save(model, report.plan.title, report.run, dirname(htmlPath)))])
      out.line(`Report: ${file}`)
    out.document(report)
    return interrupted && report.end === 'CANCELED' ? EXIT.canceled : exitOf(report)
  },
}

// `run PLAN --repeat N`: runs a plan several times and summarizes the runs.
interface Request extends Pick<VerbArguments, 'values' | 'out'> {
  text: string
  plan: Plan
  /** of the first run */
  seed: number
  /** folder for the report; null = in the data folder */
  dir: string | null
}

async function repeatPlan({ text, plan, seed, dir, values, out }: Request): Promise<number> {
  const count = wholeNumber('--repeat', values['repeat'], 1, REPEATS_MAX)
  const save = await exporter(values, repeatFormatNames, renderRepeat, 'result')
  using archive = await Archive.open()
  const model = await repeatRuns(
    { text, plan, seed, count, allowConcurrent: values['allow-concurrent'] === true, isNew: values['new'] === true },
    archive,
    out,
  )
  const { result } = model
  const folder = dir ?? join(archive.data.runs, result.repeat)
  out.line(summaryOfDocument(describeRepeat(model)))
  for (const file of [...saveRepeat(model, folder), ...(await save(model, result.title, result.repeat, folder))])
    out.line(`Report: ${file}`)
  if (result.end === 'CANCELED') note('The same command continues the repeat.\n')
  out.document(result)
  return exitOfRepeat(result)
}

/** One run that did not hold refutes the hypothesis, whatever became of the others. */
function exitOfRepeat({ end, verdict }: Pick<Repeat, 'end' | 'verdict'>): number {
  if (end === 'CANCELED') return EXIT.canceled
  return { HELD: EXIT.held, NOT_HELD: EXIT.notHeld, INCONCLUSIVE: EXIT.inconclusive }[verdict]
}
