/** Writes the files of a gate: its summary, its test cases, and a folder for each plan with the report of its runs. */
import { existsSync, lstatSync } from 'node:fs'
import { join } from 'node:path'
import { describeGate } from '@shared/result/studies/gate'
import type { RepeatModel } from '@shared/result/studies/repeat'
import type { Gate } from '@shared/run/studies/gate'
import { jsonOf } from '@shared/text'
import { textOrNothing } from '../files/read'
import { areWritable, writeFiles } from '../files/write'
import { forScripts } from './for-scripts'
import { commentOf } from './markdown'
import { fileNameOf } from './save'
import { REPEAT_FILES, saveRepeat } from './save-comparison'

export const GATE_FILES = ['summary.md', 'junit.xml', 'gate.json'] as const

/** Returns the paths. Files of an earlier gate are replaced. @throws FaultlineError when a file can't be written */
export async function saveGate(gate: Gate, models: readonly RepeatModel[], dir: string): Promise<string[]> {
  const reports = models.map((model) => saveRepeat(model, folderOf(model.result, dir)).at(-1)!)
  const files: Record<(typeof GATE_FILES)[number], string> = {
    'summary.md': commentOf(describeGate(gate, models)),
    'junit.xml': await forScripts('gateJunit', gate.plans, models),
    'gate.json': `${JSON.stringify(gate, null, 2)}\n`,
  }
  return [...writeFiles(dir, 'gate', files), ...reports]
}

/**
 * Returns the folder of a plan, which is named after its title. "Latency +50 ms" and "Latency -50 ms" give the same
 * name, so a folder that has the report of another title is passed over, as is one with the user's files in the way.
 */
function folderOf({ title, repeat }: RepeatModel['result'], dir: string): string {
  const name = fileNameOf(title) || repeat
  for (let number = 1; ; number++) {
    const folder = join(dir, number === 1 ? name : `${name}-${number}`)
    const stats = lstatSync(folder, { throwIfNoEntry: false })
    if (!stats) return folder
    if (stats.isDirectory() && areWritable(folder, 'result', REPEAT_FILES) && isFreeFor(title, folder)) return folder
  }
}

function isFreeFor(title: string, folder: string): boolean {
  if (existsSync(join(folder, 'report.json')) || existsSync(join(folder, 'comparison.json'))) return false
  const earlier = jsonOf(textOrNothing(join(folder, 'repeat.json'))) as { title?: string } | null
  return earlier === null || earlier.title === title
}
