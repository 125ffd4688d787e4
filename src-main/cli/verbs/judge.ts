import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { unfold } from '@shared/plan/time/unfold'
import { reportFormatNames } from '@shared/result/formats'
import { type HistoryClock, readHistory, readNamedHistory, sortByStart } from '@shared/run/records/history'
import type { AnyOperation } from '@shared/run/records/operation'
import { Archive } from '../../run/archive/archive'
import { type RunElsewhere, spanOfHistory } from '../../export/elsewhere/history'
import { judgeRecorded } from '../../export/elsewhere/judge'
import { parseReadings, readingsFileOf } from '../../export/elsewhere/readings'
import { REPORT_FILES } from '../../run/files'
import { readJournal } from '../../export/journal'
import { requireOutput } from '../../files/write'
import { render } from '../../report/formats'
import { exporter, exportOptions } from '../export'
import { optional, required } from '../options'
import { planOptions, readInPieces, readPlan, readFileOrStdin, seedFor } from '../plan-file'
import { exitOf, terminalSummary } from '../summary'
import { path, planName, text, usageError } from '../values'
import { verb } from '../verb'

const help = texts.help.verbs.judge
const say = message.commands.judge

export const judge = verb({
  example: 'faultline judge --plan leader-crash --history history.jsonl --journal journal.json',
  options: {
    plan: required(planName, help.plan),
    history: required(text('FILE'), help.history),
    journal: required(text('FILE'), help.journal),
    workflow: optional(text('NAME'), help.workflow),
    ...planOptions,
    seed: { ...planOptions.seed, help: help.seed },
    out: optional(path('DIR'), texts.help.options.runFolder),
    ...exportOptions(reportFormatNames),
  },
  async run({ options, out }) {
    const { text: planText, plan } = readPlan(options.plan, options.set, options.variant)
    const seed = seedFor(plan, options.seed)
    const load = readLoad(options.history, plan)
    const checked = readingsFileOf(options.history)
    const hasReadings = plan.workload.checks !== undefined && existsSync(checked)
    const readings = hasReadings ? parseReadings([...readInPieces(checked)].join(''), checked, load) : []
    if (readings === null) out.line(texts.declaredChecks.file.ofOtherHistory(checked))
    const faults = readJournal(readFileOrStdin(options.journal, 'journal'), {
      title: plan.title,
      ids: unfold(plan, seed).map(({ id }) => id),
      span: spanOfHistory(load),
      workflow: options.workflow ?? null,
    })
    if (options.out !== undefined) requireOutput(options.out, 'result', REPORT_FILES)
    const save = await exporter(options, reportFormatNames, render, 'result')
    using archive = await Archive.open()
    const recorded = { plan, planText, seed, ...load, faults, readings: readings ?? [] }
    const { model, htmlPath } = await judgeRecorded(recorded, archive.store, archive.data, options.out ?? null)
    out.line(terminalSummary(model))
    for (const file of [htmlPath, ...(await save(model, plan.title, model.report.run, dirname(htmlPath)))])
      out.line(texts.commands.report(file))
    out.document(model.report)
    return exitOf(model.report)
  },
})

/** Reads a history. The load begins with its first request. */
function readLoad(file: string, plan: Plan): Pick<RunElsewhere, 'operations' | 'startedWallMs'> {
  const operations: AnyOperation[] = []
  const clock: HistoryClock = { startNs: null }
  const take = (operation: AnyOperation): void => void operations.push(operation)
  const names = plan.workload.requests.map(({ name }) => name)
  const error = has(plan, 'register')
    ? readHistory(readInPieces(file), take, clock)
    : readNamedHistory(readInPieces(file), names, take, clock)
  if (error) throw usageError(message.input.atLine(file, error.line, error.message))
  if (operations.length === 0) throw usageError(say.noRequests(file))
  if (clock.startNs === null) throw usageError(say.relativeTimes(file), say.useLoad)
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
      ...(one.settled_ns !== undefined && { settled_ns: shifted(one.settled_ns) }),
      ...(one.intended_ns !== undefined && { intended_ns: shifted(one.intended_ns) }),
    })),
    startedWallMs: Number(clock.startNs / 1_000n) / 1_000 + firstNs / 1e6,
  }
}
