import { dirname, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { unfold } from '@shared/plan/unfold'
import { reportFormatNames } from '@shared/result/formats'
import { type Clock, readHistory, sortByStart } from '@shared/run/history'
import type { Operation } from '@shared/run/operation'
import { Archive } from '../../engine/archive'
import { type Recorded, spanOfHistory } from '../../engine/elsewhere/history'
import { judgeRecorded } from '../../engine/elsewhere/judge'
import { REPORT_FILES } from '../../engine/run/files'
import { readJournal } from '../../export/journal'
import { requireOutput } from '../../output/write'
import { render } from '../../report/formats'
import { exporter, exportHelp } from '../export'
import { readInPieces, readPlan, readText, seedFor, setHelp } from '../plan-file'
import { exitOf, summaryOf } from '../summary'
import { required } from '../values'
import type { Verb } from '../verb'

export const judge: Verb = {
  name: 'judge',
  usage: '--plan PLAN --history FILE --journal FILE [--out DIR] [--format LIST]',
  summary: 'judge an experiment that ran elsewhere by the rules of a run',
  example: 'faultline judge --plan leader-crash --history history.jsonl --journal journal.json',
  help: [
    '  --plan PLAN          the plan that was exported',
    '  --history FILE       all requests, with times since 1970, as `faultline load` writes them',
    '  --journal FILE       when each fault began and ended: journal.json of the Chaos Toolkit, or `kubectl get workflownodes,events -o json`',
    '  --workflow NAME      the Workflow of Chaos Mesh in the journal, if it was renamed',
    setHelp,
    '  --variant NAME       judge by the values of this variant',
    "  --seed N             the seed of the export, if it wasn't the plan's",
    '  --out DIR            write report.json, report.html and history.jsonl to DIR (default: runs/RUN in the data folder)',
    ...exportHelp,
  ].join('\n'),
  async run({ values, sets, out }) {
    const named = (option: string): string => required(values, option, '`faultline judge --help` shows an example.')
    const { text: planText, plan } = readPlan(named('plan'), sets, values.variant)
    const seed = seedFor(plan, values.seed)
    const load = readLoad(named('history'))
    const faults = readJournal(readText(named('journal'), 'journal'), {
      title: plan.title,
      ids: unfold(plan, seed).map(({ id }) => id),
      span: spanOfHistory(load),
      workflow: values.workflow === undefined ? null : String(values.workflow),
    })
    if (values.out !== undefined) requireOutput(resolve(String(values.out)), 'result', REPORT_FILES)
    const save = await exporter(values, reportFormatNames, render, 'result')
    using archive = await Archive.open()
    const recorded = { plan, planText, seed, ...load, faults }
    const { model, htmlPath } = await judgeRecorded(
      recorded,
      archive.store,
      archive.data,
      values.out === undefined ? null : resolve(String(values.out)),
    )
    out.line(summaryOf(model))
    for (const file of [htmlPath, ...(await save(model, plan.title, model.report.run, dirname(htmlPath)))])
      out.line(`Report: ${file}`)
    out.document(model.report)
    return exitOf(model.report)
  },
}

/** Reads a history. The load begins with its first request. */
function readLoad(file: string): Pick<Recorded, 'operations' | 'startedWallMs'> {
  const operations: Operation[] = []
  const clock: Clock = { startNs: null }
  const error = readHistory(readInPieces(file), (operation) => operations.push(operation), clock)
  if (error) throw new FaultlineError('usage', `${file}:${error.line}: ${error.message}`)
  if (operations.length === 0) throw new FaultlineError('usage', `${file} has no requests.`)
  if (clock.startNs === null)
    throw new FaultlineError(
      'usage',
      `The times of ${file} don't count from 1970, so they can't be compared with those of the journal.`,
      '`faultline load` writes such a history.',
    )
  sortByStart(operations)
  const firstNs = operations.reduce(
    (first, { intended_ns, start_ns }) => Math.min(first, intended_ns ?? start_ns),
    Infinity,
  )
  const shifted = <T extends number | null | undefined>(ns: T): T => (typeof ns === 'number' ? ns - firstNs : ns) as T
  return {
    operations: operations.map((one) => ({
      ...one,
      start_ns: shifted(one.start_ns),
      end_ns: shifted(one.end_ns),
      ...(one.intended_ns !== undefined && { intended_ns: shifted(one.intended_ns) }),
    })),
    startedWallMs: Number(clock.startNs / 1_000n) / 1_000 + firstNs / 1e6,
  }
}
