/** Plans on a system with every sort of service, for the tests of exports. Nothing in it is ever started. */
import { expect } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { parseSystem } from '../../src-main/applications/loading/read-system'

/** web1 and web2 call api and pay. api calls pay, and the cluster cache1 to cache3. */
const { description } = parseSystem(`system: 1
name: Store
settings: { wait: 1s }
services:
  web: { run: node web.mjs, replicas: 2, env: { API: "http://\${api}", PAY: "http://\${pay}", WAIT: "\${wait}" } }
  api: { run: node api.mjs, env: { PAY: "http://\${pay}", CACHE: "\${cache.sentinels}" } }
  pay: { run: node pay.mjs }
  cache: { use: valkey-sentinel }
requests:
  home: { to: web, http: GET / }
  search: { to: api, http: GET /search }
`)

/** @param faults each like `crash, target: api`. They get the ids f1, f2 …, and last 3 s from second 5 on */
export function planOnServices(...faults: string[]): Plan {
  const text = `faultline: 1
title: Store
cluster: { system: store.yaml, settings: { wait: 2s } }
load: { rate: 20/s }
blastRadius: { nodes: 3, allowQuorumLoss: true }
phases: { warmup: 1s, baseline: 4s, faults: ${4 * faults.length}s, recovery: 9s }
timeline:
${faults.map((fault, index) => `  - { id: f${index + 1}, at: ${4 * index}s, for: 3s, fault: ${fault} }`).join('\n')}
`
  const { plan, problems } = parsePlan(text, () => ({ description: description! }))
  expect(problems.filter(({ severity }) => severity === 'error').map(({ message }) => String(message))).toEqual([])
  return plan!
}

/** pay runs outside Kubernetes, the pods of web have names, and a task finds the leader. */
export const MIXED_TARGET = `target: 1
namespace: qa
services:
  web: { labels: { app: web }, pods: { web1: web-0, web2: web-1 }, port: 80, container: app }
  api: { labels: { app: api }, host: api, port: 80, namespace: back }
  pay: { host: pay.example.com }
  cache:
    labels: { app: cache }
    pods: { cache1: cache-0, cache2: cache-1, cache3: cache-2 }
    leader: { image: tools, command: find-primary }
`
