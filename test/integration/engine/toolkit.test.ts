/**
 * The real Chaos Toolkit runs each fault that can be exported against `faultline up`. The fault acts, and the cluster
 * is healthy afterwards, also after Ctrl-C.
 */
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, type TestContext } from 'vitest'
import { catalogue } from '@shared/plan/faults/catalogue'
import { singleCallFaults } from '@shared/plan/faults/single-calls'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { UpLine } from '../../../src-main/run/up'
import { chaosToolkitExperiment } from '../../../src-main/export/chaos-toolkit'
import { readJournal } from '../../../src-main/export/journal'
import { newProxyTarget, parseProxyTarget } from '../../../src-main/export/proxy-target'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { until } from '../../until'
import { toolkitPrograms } from '../chaos-toolkit'
import { request, Sandbox } from './command-line'

/** For `LONG` and `PERIOD`, a test writes short times, or ones that last until it presses Ctrl-C. */
const FAULTS = [
  'crash, target: leader',
  'restart, target: leader, down: LONG',
  'crash-loop, target: follower, period: PERIOD, up: 500ms',
  'rolling-restart, target: all, wait: none, down: LONG',
  'pause, target: leader',
  'pause, target: all',
  'latency, target: leader, latency: 100ms',
  'latency, target: leader, latency: 100ms, path: client',
  'jitter-spike, target: leader, spike: 100ms, period: PERIOD, width: LONG',
  'bandwidth, target: leader, rate: 100KB/s',
  'partition, target: leader, mode: stall',
  'partition, target: minority, mode: drop',
  'partition, target: leader, mode: refuse',
  'flapping, target: leader, period: PERIOD',
  'reset, target: leader',
  'slow-close, target: leader, delay: 500ms',
  'slicing, target: leader, averageSize: 100B',
  'limit, target: leader, bytes: 20KB',
]

/** Their examples need spare nodes, or another system. `toolkit-systems.test.ts` runs `scale`. */
const NEED_OTHER_CLUSTERS = [
  'deploy',
  'dead-connections',
  'unresolvable',
  ...Object.keys(singleCallFaults),
  'defragment',
  'add-node',
  'replace-node',
  'scale',
]

const planOf = (timeline: string, seconds: number): string => `faultline: 1
title: Exported
cluster: { nodes: 3 }
blastRadius: { nodes: 3, allowQuorumLoss: true }
phases: { warmup: 0s, baseline: 1s, faults: ${seconds}s, recovery: 7s }
timeline: [${timeline}]
`
const script = readFileSync(inRoot('resources/export/faults.py'), 'utf8')
const exported = (planText: string, line: UpLine | null) => {
  const { plan, problems } = parsePlan(planText, noDescriptions)
  const target = plan && parseProxyTarget(newProxyTarget(plan, line && { ...line, toxiproxy: line.toxiproxy! })).value!
  const short = plan && { ...plan, phases: { ...plan.phases, baselineMs: 0, recoveryMs: 0 } } // the tests wait for health instead
  return { problems, ...(short && chaosToolkitExperiment(short, 1, target!, script, null)) }
}

it('these are all faults that can be exported for our own nodes', () => {
  const tried = new Set(FAULTS.map((fault) => fault.split(',')[0]))
  const others = catalogue().filter(({ fault }) => !tried.has(fault))
  const counts = others.map(({ fault, example }) => [fault, exported(planOf(example, 10), null).faults] as const)
  expect(counts.filter(([, count]) => count !== 0).map(([fault]) => fault)).toEqual(NEED_OTHER_CLUSTERS)
})

const sandbox = new Sandbox()
let line: UpLine
beforeAll(async () => void ({ line } = await sandbox.up('--nodes', '3')))
afterAll(() => sandbox.close())

/** Returns what is wrong with the cluster: toxics, disabled proxies, and nodes that don't answer. */
async function harm(): Promise<string[]> {
  const { body } = await request('GET', `${line.toxiproxy}/proxies`)
  const proxies = Object.values(body) as { name: string; enabled: boolean; toxics: unknown[] }[]
  const silent = await Promise.all(
    line.nodes.map(({ id, http }) =>
      fetch(`${http}/status`, { signal: AbortSignal.timeout(1_000) }).then(
        () => [],
        () => [id],
      ),
    ),
  )
  return [
    ...proxies.filter(({ enabled, toxics }) => !enabled || toxics.length > 0).map(({ name }) => name),
    ...silent.flat(),
  ]
}

async function expectHealthy(): Promise<void> {
  await expect.poll(harm).toEqual([])
  await until('all nodes know one leader, and a write succeeds', async () => {
    const value = String(Math.random())
    await Promise.all(line.nodes.map(({ client }) => request('PUT', `${client}/kv/k`, value).catch(() => null)))
    const states = await Promise.all(line.nodes.map(({ http }) => request('GET', `${http}/status`)))
    const reads = await Promise.all(line.nodes.map(({ client }) => request('GET', `${client}/kv/k`).catch(() => null)))
    const leaders = new Set(states.map(({ body }) => body['leader']))
    return leaders.size === 1 && !leaders.has(null) && reads.some((read) => read?.body['value'] === value)
  })
}

/** Exports faults and starts `chaos run`, without any option for rollbacks. */
function started(context: TestContext, timeline: string, seconds: number) {
  const { files, notes, problems } = exported(planOf(timeline, seconds), line)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(notes!.filter(({ isLost, what }) => isLost && what !== 'load')).toEqual([])
  const dir = mkdtempSync(join(sandbox.dir, 'toolkit-'))
  for (const [name, text] of Object.entries(files!)) writeFileSync(join(dir, name), text)
  const programs = toolkitPrograms(context)
  const env = { PATH: `${programs}:${process.env.PATH}` }
  const chaos = sandbox.launch(join(programs, 'chaos'), ['--no-version-check', 'run', 'experiment.yaml'], env, dir)
  const journal = () => readFileSync(join(dir, 'journal.json'), 'utf8')
  const wanted = { title: '', ids: ['f', 'g'], span: { fromMs: 0, toMs: 0 }, workflow: null }
  return { chaos, dir, journal, moments: () => readJournal(journal(), wanted) }
}

const UNDONE = { evidence: { kind: 'applied' }, endedMs: expect.any(Number) }

describe.each(FAULTS)('%s', (fault) => {
  it('is applied and undone', async (context) => {
    const values = fault.replace('LONG', '200ms').replace('PERIOD', '1s')
    const seconds = /PERIOD|rolling/.test(fault) ? 2 : 1 // two periods, or three restarts
    const { chaos, moments } = started(context, `{ id: f, at: 0s, for: ${seconds}s, fault: ${values} }`, seconds)
    expect(await chaos.ended).toMatchObject({ code: 0 })
    expect(moments()).toMatchObject([UNDONE])
    expect(moments()[0]).not.toHaveProperty('undoFailure')
    await expectHealthy()
  })

  it('acts, and is undone after Ctrl-C', async (context) => {
    const values = fault.replace('LONG', '150s').replace('PERIOD', '300s').replace('width: 150s', 'width: 60s')
    const { chaos, dir, journal } = started(context, `{ id: f, at: 0s, for: 600s, fault: ${values} }`, 600)
    await until('the fault acts', async () => existsSync(join(dir, '.begun.json')) && (await harm()).length > 0)
    process.kill(-chaos.pid, 'SIGINT') // as a terminal does: to the Toolkit and its action
    await chaos.ended
    expect(JSON.parse(journal())).toMatchObject({ status: 'interrupted', rollbacks: [{ output: { status: 0 } }] })
    await expectHealthy()
  })
})

it('a paused node can be restarted', async (context) => {
  const timeline = `{ id: f, at: 0s, for: 3s, fault: pause, target: n2 },
    { id: g, at: 1s, for: 1s, fault: restart, target: n2, down: 0s }`
  const { chaos, moments } = started(context, timeline, 3)
  await chaos.ended
  expect(moments()).toMatchObject([UNDONE, UNDONE])
  await expectHealthy()
})

it('a command that does nothing proves no fault', async () => {
  const { files } = exported(planOf('{ id: f, at: 0s, for: 1s, fault: crash, target: n1 }', 1), line)
  const dir = mkdtempSync(join(sandbox.dir, 'toolkit-'))
  for (const [name, text] of Object.entries(files!)) writeFileSync(join(dir, name), text.replace('kill -KILL', 'echo'))
  expect(await sandbox.launch('python3', ['faults.py', 'begin', 'f'], {}, dir).ended).toMatchObject({
    code: 1,
    stderr: 'n1 still answers after SIGKILL\n',
  })
})
