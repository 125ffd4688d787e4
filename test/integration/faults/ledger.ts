/** Runs a plan in which all nodes go down: those of a small ledger that syncs or doesn't, or others. */
import { join } from 'node:path'
import type { Sandbox } from '../engine/command-line'
import { recordedRun, type RecordedRun } from './run-plan'

const LEDGER = `
system: 1
name: Ledger
nodes: 1
ports: [http]
settings: { sync: false }
env: { ADDRESS: "\${http}", SYNC: "\${sync}" }
files: { ledger.conf: complete }
run: { server: 'node "${join(import.meta.dirname, '../../services/ledger.mjs')}"' }
client:
  write: { http: "PUT /\${key}", body: "\${value}", ok: "^200" }
  read: { http: "GET /\${key}", ok: "^200 (.*)$", absent: "^404" }
`

export const planOf = (cluster: string, nodes: number, fault: string): string => `
faultline: 1
title: All nodes go down
cluster: { nodes: ${nodes}, ${cluster} }
load: { rate: 50/s, mix: { put: 100 }, keys: 100000, client: { readTimeout: 30s } }
phases: { warmup: 0s, baseline: 2s, faults: 5s, recovery: 3s, hold: 1s }
blastRadius: { nodes: ${nodes}, allowQuorumLoss: true }
timeline:
  - { id: down, at: 0s, for: 5s, fault: ${fault}, restart: 100ms, target: all }
expect:
  - { metric: lost_writes, is: "== 0" }
`

export async function runDown(
  sandbox: Sandbox,
  cluster: string,
  nodes: number,
  fault = 'power-cut',
): Promise<RecordedRun> {
  sandbox.file('ledger.yaml', LEDGER)
  const plan = sandbox.file('plan.yaml', planOf(cluster, nodes, fault))
  return recordedRun(sandbox, await sandbox.run('run', plan, '--trust', '--json'))
}

export const ledger = (sync: boolean): string => `system: ./ledger.yaml, settings: { sync: ${sync} }`
