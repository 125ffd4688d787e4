/** Writes the files of a gate: its summary, its test cases, and a folder for each plan with the report of its runs. */
import { join } from 'node:path'
import { describeGate } from '@shared/result/gate'
import type { RepeatModel } from '@shared/result/repeat'
import type { Gate } from '@shared/run/gate'
import { forScripts } from './for-scripts'
import { markdownOf } from './markdown'
import { fileNameOf, writeWhole } from './save'
import { saveRepeat } from './save-comparison'

/** Returns the paths. Files of an earlier gate are replaced. @throws FaultlineError when a file can't be written */
export async function saveGate(gate: Gate, models: readonly RepeatModel[], dir: string): Promise<string[]> {
  const reports = models.map((model) =>
    saveRepeat(model, join(dir, fileNameOf(model.result.title) || model.result.repeat)).at(-1)!,
  )
  return [
    writeWhole(join(dir, 'summary.md'), markdownOf(describeGate(gate))),
    writeWhole(join(dir, 'junit.xml'), await forScripts('gateJunit', gate.plans, models)),
    writeWhole(join(dir, 'gate.json'), `${JSON.stringify(gate, null, 2)}\n`),
    ...reports,
  ]
}
