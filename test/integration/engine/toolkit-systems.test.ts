/** Nodes of other systems report no pid. An exported experiment acts on them through `faultline up`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readJournal } from '../../../src-main/export/journal'
import { findEtcd } from '../../../src-main/setup/etcd.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { toolkitPrograms } from '../chaos-toolkit'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const { ok: hasEtcd } = await findEtcd({ make: false })

const ON_NODES = [
  'pause, target: leader',
  'crash, target: n1',
  'restart, target: n2, down: 0s',
  'partition, mode: refuse, target: n3',
]

it.for([
  { system: 'http-service', nodes: 3, faults: ON_NODES, isThere: true },
  { system: 'etcd', nodes: 3, faults: ON_NODES, isThere: hasEtcd },
  {
    system: 'api-behind-haproxy',
    nodes: 2,
    faults: ['scale, to: 3'],
    isThere: findOnPath('haproxy') !== null,
  },
  {
    system: 'shop',
    nodes: null,
    faults: ['latency, latency: 50ms, target: payments->orders', 'crash, target: payments'],
    isThere: true,
  },
])('the Chaos Toolkit applies and undoes faults on $system', async ({ system, nodes, faults, isThere }, context) => {
  if (!isThere) context.skip('its program is not installed')
  const ids = faults.map((_, index) => `f${index}`)
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1
title: Exported
cluster: { system: ${system}${nodes === null ? '' : `, nodes: ${nodes}`} }
load: { rate: 20/s${nodes === null ? '' : ', mix: { put: 100 }'} }
phases: { warmup: 0s, baseline: 1s, faults: ${faults.length}s, recovery: 3s, hold: 1s }
timeline: [${faults.map((fault, index) => `{ id: ${ids[index]}, at: ${index}s, for: 500ms, fault: ${fault} }`).join(', ')}]
`,
  )
  const programs = toolkitPrograms(context)
  const { line } = await sandbox.up('--plan', plan)
  const answers = (url: string): Promise<boolean> =>
    fetch(url, { signal: AbortSignal.timeout(5_000) }).then(Boolean, () => false)
  const answering = (): Promise<boolean[]> => Promise.all(line.nodes.map(({ http }) => answers(http)))
  const before = await answering()
  const [dir, cluster] = [join(sandbox.dir, 'toolkit'), sandbox.file('cluster.json', JSON.stringify(line))]
  const exported = await sandbox.call('export', plan, '--to', 'chaos-toolkit', '--cluster', cluster, '--out', dir)
  expect(exported).toMatchObject({ code: 0 })

  const env = { PATH: `${programs}:${process.env.PATH}` }
  const chaos = sandbox.launch(join(programs, 'chaos'), ['--no-version-check', 'run', 'experiment.yaml'], env, dir)
  const { code, stderr } = await chaos.ended
  expect(code, stderr).toBe(0)
  const wanted = { title: '', ids, span: { fromMs: 0, toMs: 0 }, workflow: null }
  expect(readJournal(readFileSync(join(dir, 'journal.json'), 'utf8'), wanted)).toMatchObject(
    ids.map((id) => ({ id, evidence: { kind: 'applied' }, endedMs: expect.any(Number) })),
  )
  await expect.poll(answering).toEqual(before)
})
