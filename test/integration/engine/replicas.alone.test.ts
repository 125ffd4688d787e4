/** Replicas behind HAProxy. This needs the machine alone: a health check fails if it takes more than 200 ms. */
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox, isInstalled } from './command-line'

const sandbox = emptySandbox()

const REPLICAS = `
faultline: 1
title: a replica dies while another one is added
cluster: { system: api-behind-haproxy, nodes: 2, settings: { checkEvery: 200ms, fall: 1 } }
blastRadius: { nodes: 1, allowQuorumLoss: true }
load: { rate: 50/s, mix: { put: 100 } }
phases: { warmup: 1s, baseline: 1s, faults: 5s, recovery: 7s }
timeline:
  - { id: scale-1, at: 0s, for: 5s, fault: scale, to: 3 }
  - { id: crash-1, at: 2s, for: 2s, fault: crash, target: any }
expect:
  - { metric: recovery, is: "<= 5s" }
`

it.skipIf(!isInstalled('haproxy'))(
  'replicas behind HAProxy have no leader, are added and die, and leave nothing behind (needs haproxy)',
  async () => {
    const { stdout, stderr } = await sandbox.run('run', sandbox.file('replicas.yaml', REPLICAS), '--json', '--verbose')
    const report = JSON.parse(stdout) as Report
    expect(report, stderr).toMatchObject({ end: 'COMPLETED', verdict: 'HELD' })
    expect(report).not.toHaveProperty('elections')
    expect(report.cleanup.done).toBe(report.cleanup.of)
    expect(report.faults.find(({ id }) => id === 'crash-1')!.targets[0]).toMatch(/^n[12]$/)
    expect(stderr).toMatch(/n3 became ready within \d+ ms/)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  },
)
