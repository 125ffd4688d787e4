/** Makes one run in the terminal: its progress, its result, its files and its exit code. */
import { dirname } from 'node:path'
import { texts } from '@shared/languages'
import type { Message } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import { estimateRunsMs } from '@shared/plan/time/phases'
import { reportFormatNames } from '@shared/result/formats'
import type { Report } from '@shared/run/report'
import { Archive } from '../run/archive/archive'
import { Run } from '../run/run'
import { render } from '../report/formats'
import { EXIT } from '../setup/exit-codes.mjs'
import { exporter, exportOptions } from './export'
import { onInterrupt } from './interrupt'
import type { OptionValues } from './options'
import { note, type Output } from './output'
import { Progress } from './progress'
import { type Permissions, typedPath } from './projects'
import { exitOf, terminalSummary } from './summary'
import { takeTurn } from './turn'

const say = texts.commands

export const reportOptions = exportOptions(reportFormatNames)

export type RunOptions = Permissions &
  OptionValues<typeof reportOptions> & { out: string | undefined; verbose: boolean }

/** What `--json` prints, and the exit code. */
export interface Conclusion {
  document: object
  exit: number
}

interface SingleRun {
  text: string
  plan: Plan
  seed: number
  /** absent = the report, and the code of its verdict. */
  conclude?(this: void, report: Report): Conclusion
}

/**
 * Runs a plan whose system is prepared and trusted, and returns the exit code.
 * @param ifBusy what else the user can do if another run has the computer
 */
export async function runOnce(
  { text, plan, seed, conclude = (report) => ({ document: report, exit: exitOf(report) }) }: SingleRun,
  options: RunOptions,
  out: Output,
  ifBusy?: Message,
): Promise<number> {
  const save = await exporter(options, reportFormatNames, render, 'result')
  using _turn = await takeTurn(plan.title, options, { lengthMs: estimateRunsMs(plan), alternative: ifBusy })
  using archive = await Archive.open()
  for (const { kind, what } of archive.swept.undone) note(say.run.swept(texts.janitor.kinds[kind], translated(what)))
  using progress = new Progress(out.line, plan, options.verbose ? 'log' : 'story')
  const going = new Run({
    plan,
    planText: text,
    seed,
    store: archive.store,
    data: archive.data,
    ...(options.out !== undefined && { dir: options.out }),
    allowConcurrent: options['allow-concurrent'] ?? false,
    ...progress.listener,
  })
  let interrupted = false
  using _ = onInterrupt((reason) => {
    interrupted = true
    note(`\n${say.run.stopping(reason)}`)
    going.stop('person')
  })
  await going.begin()
  const { model, htmlPath, planPaths } = await going.execute()
  const { report } = model
  progress.end(report)
  const typed = Object.fromEntries(Object.entries(planPaths).map(([id, path]) => [id, typedPath(path)]))
  out.line(terminalSummary({ ...model, planPaths: typed }))
  for (const written of [htmlPath, ...(await save(model, report.plan.title, report.run, dirname(htmlPath)))])
    out.line(say.report(written))
  const { document, exit } = conclude(report)
  out.document(document)
  return interrupted && report.end === 'CANCELED' ? EXIT.canceled : exit
}
