/** The files of a run: its report, its history, and for a plan with `traces` also those. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { RUN_IS_KEPT, writingTo } from '@shared/failure'
import type { Plan } from '@shared/plan/plan'
import type { ReportModel } from '@shared/run/report'
import { removePrevious } from '../../report/previous'
import { saveReport } from '../../report/save'
import type { Store } from '../../store/store'
import { writeTelemetry } from '../telemetry/files'

/**
 * Writes the files of a stored run. They replace the files of the run before.
 *
 * @param description text of the file that describes the system, if one does
 * @returns the path of the HTML report
 */
export function writeRunFiles(
  model: ReportModel,
  store: Store,
  { traces }: Pick<Plan, 'traces'>,
  dir: string,
  description?: string,
): string {
  const { run } = model.report
  removePrevious(dir)
  saveReport(model, 'json', dir)
  const htmlPath = saveReport(model, 'html', dir)
  writingTo(
    dir,
    () => {
      if (description !== undefined) writeFileSync(join(dir, 'system.yaml'), description)
      store.writeHistory(run, join(dir, 'history.jsonl'))
      if (!traces) return
      const { header, ...records } = store.loadTraces(run)
      writeTelemetry(dir, { name: run, version: header.version, startedWallMs: header.startedWallMs }, records)
    },
    RUN_IS_KEPT,
  )
  return htmlPath
}
