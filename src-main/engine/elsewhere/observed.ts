/** What runs of a plan have shown here, for its export: an experiment elsewhere can be compared with it. */
import { spreadText } from '@shared/result/repeat'
import type { Archive } from '../archive'
import { sha256Of } from '../plans'
import { ranElsewhere } from '@shared/run/report'

/** Returns the result of the newest repeat of this plan, or else of its newest run; null = it never ran here. */
export async function observedIn(archive: Archive, planText: string): Promise<string | null> {
  const same = archive
    .entries()
    .filter(({ sha256, valid, verdict }) => sha256 === sha256Of(planText) && valid === true && verdict !== null)
  const repeat = same.find((one) => one.repeat)
  if (repeat) {
    const { result } = (await archive.repeat(repeat.run))!
    return [result.summary, ...result.expectations.map(spreadText)].join(' ')
  }
  for (const { run } of same) {
    const { report } = await archive.model(run)
    if (!ranElsewhere(report)) return String(report.summary)
  }
  return null
}
