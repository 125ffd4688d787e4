/** The files of a run: its report, its history, the logs round its faults, the plans of its findings, and for a plan with `traces` also those. */
import type { Plan } from '@shared/plan/plan'
import { findingPlan, namesItsFaults, planFileOf } from '@shared/plan/templates/finding-plan'
import type { ReportModel } from '@shared/run/report'
import type { Content } from '../files/disk'
import { writeFiles } from '../files/write'
import { savedIn } from '../plans/moved-plans'
import { textFormats } from '../report/formats'
import { renderLogs } from '../report/logs'
import type { Store } from '../store/store'
import { telemetryFiles } from './telemetry/files'

/** The names that scripts rely on. The other files get a number if their name is in use. */
export const REPORT_FILES = ['report.html', 'report.json']
export const RUN_FILES = [...REPORT_FILES, 'history.jsonl']

export interface RunFiles {
  htmlPath: string
  /** by the id of each finding and question */
  planPaths: Record<string, string>
}

/**
 * Writes the files of a stored run. They replace the files of the run before.
 *
 * @param description text of the file that describes the system, if one does
 */
export function writeRunFiles(
  model: ReportModel,
  store: Store,
  { traces }: Pick<Plan, 'traces'>,
  dir: string,
  description?: string,
): RunFiles {
  const { run, effects } = model.report
  const findings = effects && !namesItsFaults(model.planText) ? [...effects.findings, ...(effects.questions ?? [])] : []
  const files: Record<string, Content> = {
    'report.html': textFormats.html(model),
    'report.json': textFormats.json(model),
    'history.jsonl': (path) => store.writeHistory(run, path),
    ...(model.logs?.lines.length && { 'logs.txt': renderLogs(model.logs) }),
    ...(description !== undefined && { 'system.yaml': description }),
    ...Object.fromEntries(findings.map((one) => [planFileOf(one), savedIn(dir, findingPlan(model.planText, one))])),
  }
  if (traces) {
    const { header, ...records } = store.loadTraces(run)
    const origin = { name: run, version: header.version, startedWallMs: header.startedWallMs }
    Object.assign(files, telemetryFiles(origin, records))
  }
  const paths = writeFiles(dir, 'result', files, { removesOthers: true })
  const pathOf = (name: string): string => paths[Object.keys(files).indexOf(name)]!
  return {
    htmlPath: pathOf('report.html'),
    planPaths: Object.fromEntries(findings.map((one) => [one.id, pathOf(planFileOf(one))])),
  }
}
