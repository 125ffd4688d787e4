/** The control for silence and refusal: the same caller meets both, with and without the lab, and prints what it sees. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { openStore } from '../../../src-main/store/store'
import { Sandbox } from '../../integration/engine/command-line'
import { recordedRun } from '../../integration/faults/run-plan'
import { until } from '../../until'

export const FOLDER = fileURLToPath(new URL('.', import.meta.url))

/** What a caller sees of a silence that ends, and then of a store that refuses for a while. */
export const STORY = ['answers', 'silence', 'answers', 'a close', 'ECONNREFUSED', 'a connection', 'answers']

const sightsIn = (output: string): string[] => Array.from(output.matchAll(/saw (.+)/g), ([, what]) => what!)

/** Leaves out the start and the end of the system. */
export function storyIn(output: string): string[] {
  const sights = sightsIn(output)
  return sights.slice(sights.indexOf('answers'), sights.lastIndexOf('answers') + 1)
}

export interface RealFaults {
  /** returns all that the caller has printed */
  output(): string
  setSilent(isSilent: boolean): unknown
  /** closes the store's port, or opens it again */
  togglePort(): unknown
}

/** Makes the faults without the lab, each until the caller has noticed it. */
export async function storyWithoutLab({ output, setSilent, togglePort }: RealFaults): Promise<string[]> {
  const sees = (what: string): Promise<void> => until(what, () => sightsIn(output()).at(-1) === what)
  await sees('answers')
  await setSilent(true)
  await sees('silence')
  await setSilent(false)
  await sees('answers')
  await togglePort()
  await sees('ECONNREFUSED')
  await togglePort()
  await sees('answers')
  return storyIn(output())
}

/** Cuts off web and jobs, and never `other`. Resolves with the story of each, and with the report. */
export async function storiesInLab(system: string) {
  const plan = `
faultline: 1
title: Silence and refusal
cluster: { system: ${JSON.stringify(join(FOLDER, system))} }
load: { rate: 5/s }
phases: { warmup: 0s, baseline: 2s, faults: 9s, recovery: 1s }
blastRadius: { nodes: 4 }
timeline:
  - { id: calls, at: 0s, for: 3s, fault: partition, mode: drop, target: web->store }
  - { id: answers, at: 0s, for: 3s, fault: partition, mode: drop, target: store->jobs }
  - { id: web, at: 4500ms, for: 1500ms, fault: partition, mode: refuse, target: web->store }
  - { id: jobs, at: 6500ms, for: 1500ms, fault: partition, mode: refuse, target: jobs->store }
`
  const sandbox = new Sandbox()
  try {
    const ended = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--json', '--trust')
    const { report } = recordedRun(sandbox, ended)
    const store = openStore(join(sandbox.data, 'faultline.db'))
    const logs = store.loadLogs(report.run)
    store.close()
    const of = (node: string) =>
      storyIn(logs.flatMap((line) => (line.process === node ? (line.text ?? []) : [])).join('\n'))
    return { report, stories: { web: of('web'), jobs: of('jobs'), other: of('other') } }
  } finally {
    await sandbox.close()
  }
}
