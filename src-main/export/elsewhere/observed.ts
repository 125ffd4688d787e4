/** What runs of a plan have shown here, for its export: an experiment elsewhere can be compared with it. */
import { ranElsewhere } from '@shared/run/report'
import { forScripts } from '../../report/for-scripts'
import type { Archive } from '../../run/archive/archive'
import { sha256Of } from '../../files/text-files'

/** Returns the result of the newest repeat of this plan, or else of its newest run; null = it never ran here. */
export async function observedIn(archive: Archive, planText: string): Promise<string | null> {
  const same = archive
    .entries()
    .filter(({ sha256, valid, verdict }) => sha256 === sha256Of(planText) && valid === true && verdict !== null)
  const repeat = same.find((one) => one.repeat)
  if (repeat) return forScripts('repeatSummary', (await archive.repeat(repeat.run))!)
  for (const { run } of same) {
    const { report } = await archive.model(run)
    if (!ranElsewhere(report)) return String(report.summary)
  }
  return null
}
