/** `deploy` on real processes: which settings each process has got, and what users of the shop notice. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Sandbox } from '../engine/command-line'
import { expectNothingLeft, reasonsBesideTiming, recordedRun, runPlanOnce } from './run-plan'

describe('on the shop', () => {
  const run = runPlanOnce(`
faultline: 1
title: Deployments
cluster: { system: shop }
load: { rate: 20/s, mix: { order: 100 } }
phases: { warmup: 0s, baseline: 1s, faults: 9s, recovery: 1s }
timeline:
  - { id: harmless, at: 0s, fault: deploy, target: orders, settings: { payRetries: 1 } }
  - { id: bad, at: 3s, for: 3s, fault: deploy, target: orders, settings: { payTimeout: 1ms } }
  - { id: slow, at: 0s, fault: latency, target: orders->payments, latency: 20ms }
`)
  /**
   * Returns the outcomes of the orders that the nth process of the service has got. After a slow start, the gateway
   * refuses orders until its next health check, although the process is ready.
   */
  function outcomesOf(nth: number): string[] {
    const ofOrders = (kind: string) =>
      run.events.filter((event) => event.kind === kind && 'node' in event && event.node.startsWith('orders'))
    const untilNs = [run.event('bad', 'requested'), run.event('bad', 'undo-requested')]
      .concat(run.event('harmless', 'undo-requested'))
      .map(({ atNs }) => atNs)[nth - 1]!
    const fromNs = ofOrders('node-ready')[nth]!.atNs
    const sent = run.operations.filter(({ sentNs, settledNs }) => sentNs > fromNs && settledNs < untilNs)
    const got = sent.filter(({ error = '' }) => !/orders(?: is unhealthy|: ECONNREFUSED)/.test(error))
    const reachedNs = Math.min(...got.map(({ settledNs }) => settledNs))
    const own = sent.filter((order) => got.includes(order) || order.sentNs > reachedNs)
    return [...new Set(own.map(({ outcome }) => outcome))]
  }

  it('only the harmful setting fails orders, until its rollback', () => {
    expect(outcomesOf(1)).toEqual(['ok'])
    expect(outcomesOf(2)).toHaveLength(1)
    expect(outcomesOf(2)).not.toContain('ok')
    expect(outcomesOf(3)).toEqual(['ok'])
  })

  it('the evidence names the new process and what has changed for it', () => {
    expect(String(run.event('bad', 'observed').detail)).toMatch(
      /^orders1? was started with \{ payTimeout: 1ms \} \(pid \d+; changed: PAY_TIMEOUT_MS\)$/,
    )
    expect(run.stages('bad')).toContain('observed-gone')
    expectNothingLeft(run)
  })
})

/** Notes each start with the mode of its variable and of its file. It exits at once in the mode `broken`. */
const WEB = `
const fs = require('node:fs')
fs.appendFileSync('starts.txt', [process.env.ID, process.env.MODE, fs.readFileSync(process.env.CONF)].join(' ') + '\\n')
if (process.env.MODE === 'broken') process.exit(1)
require('node:http').createServer((_, response) => response.end()).listen(process.env.PORT, '127.0.0.1')
`

const SYSTEM = `system: 1
name: Replicas
settings: { mode: [old, new, canary, broken] }
services:
  web:
    run: node web.cjs
    replicas: 2
    env: { ID: "\${id}", MODE: "\${mode}", CONF: "\${dir}/web.conf" }
    files: { web.conf: "\${mode}" }
requests: { page: GET / }
`

/** Runs a timeline, and returns the modes with which each replica was started. */
async function modesAfter(seconds: number, timeline: readonly string[]) {
  const sandbox = new Sandbox()
  onTestFinished(() => sandbox.close())
  sandbox.file('web.cjs', WEB)
  const starts = join(sandbox.file('system.yaml', SYSTEM), '../starts.txt')
  const plan = `faultline: 1
title: Deployments
cluster: { system: ./system.yaml }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: ${seconds}s, recovery: 1s }
timeline: [${timeline.join(', ')}]
`
  const run = recordedRun(sandbox, await sandbox.run('run', sandbox.file('plan.yaml', plan), '--json', '--trust'))
  expect(run.report.end).toBe('COMPLETED')
  expectNothingLeft({ ...run, sandbox })
  const modes: Record<string, string[]> = {}
  for (const line of readFileSync(starts, 'utf8').trim().split('\n')) {
    const [node, variable, file] = line.split(' ')
    expect(file).toBe(variable)
    ;(modes[node!] ??= []).push(variable!)
  }
  return { run, modes }
}

it('deployments are layers that outlast restarts, reach new replicas, and are not rolled back at the end', async () => {
  const { run, modes } = await modesAfter(8, [
    '{ id: all, at: 0s, until: end, fault: deploy, target: web, settings: { mode: new } }',
    '{ id: one, at: 2s, for: 4s, fault: deploy, target: web1, settings: { mode: canary } }',
    '{ id: crash, at: 4s, for: 500ms, fault: crash, target: web1 }',
    '{ id: more, at: 5s, for: 2s, fault: scale, target: web, to: 3 }',
  ])
  expect(modes).toEqual({ web1: ['old', 'new', 'canary', 'canary', 'new'], web2: ['old', 'new'], web3: ['new'] })
  expect(run.stages('all').at(-1)).toBe('undone')
  const changes = run.events.flatMap((event) =>
    event.kind === 'node-exited' || event.kind === 'node-ready' ? `${event.node} ${event.kind}` : [],
  )
  expect(changes.slice(2, 6)).toEqual(['web1 node-exited', 'web1 node-ready', 'web2 node-exited', 'web2 node-ready'])
})

it('a replica that never gets ready stops the rollout, and a later deployment revives it', async () => {
  const { run, modes } = await modesAfter(5, [
    '{ id: bad, at: 0s, for: 4s, fault: deploy, target: web, settings: { mode: broken } }',
    '{ id: back, at: 2s, until: end, fault: deploy, target: same as bad, settings: { mode: old } }',
  ])
  expect(modes).toEqual({ web1: ['old', 'broken', 'old'], web2: ['old', 'old'] })
  expect(run.stages('bad')).toContain('observed')
  expect(reasonsBesideTiming(run.report)).toEqual([])
})
