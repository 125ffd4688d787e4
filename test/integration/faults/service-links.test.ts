/** Faults on the links of a service act on its real calls, in the direction that the target names, and are measured. */
import { createServer, type Server } from 'node:http'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { LinkCall } from '@shared/run/records/calls'
import { listening } from '../../../src-main/lab/processes/ports'
import { openStore } from '../../../src-main/store/store'
import { Sandbox } from '../engine/command-line'
import { expectNothingLeft, recordedRun, type SandboxedRun } from './run-plan'

const SERVICE = fileURLToPath(new URL('../../services/service.mjs', import.meta.url))
const CALLED = ['a', 'b', 'c', 'd', 'e', 'f']
const SECRET = 'correct-horse'

/** Faults on different links run at the same time. `idle` has a link that `web` never uses. */
const PLAN = `
faultline: 1
title: Links of a service
cluster: { system: ./system.yaml }
load: { rate: 8/s, arrivals: constant, client: { readTimeout: 5s } }
phases: { warmup: 0s, baseline: 2s, faults: 22s, recovery: 6s }
blastRadius: { nodes: 8, allowQuorumLoss: true }
timeline:
  - { id: late-calls, at: 0s, for: 5s, fault: latency, latency: 300ms, target: web->a }
  - { id: late-answers, at: 0s, for: 5s, fault: latency, latency: 1500ms, target: b->web }
  - { id: lost-calls, at: 0s, for: 5s, fault: partition, mode: drop, target: web->c }
  - { id: lost-answers, at: 0s, for: 5s, fault: partition, mode: drop, target: d->web }
  - { id: errors, at: 0s, for: 5s, fault: http-error, status: 429, share: 50%, target: web->e }
  - { id: stalled, at: 0s, for: 5s, fault: partition, mode: stall, target: web<->f }
  - { id: unused, at: 0s, for: 5s, fault: partition, mode: refuse, target: web->idle }
  - { id: refused, at: 8s, for: 5s, fault: partition, mode: refuse, target: a }
  - { id: reset, at: 8s, for: 5s, fault: reset, target: web->b }
  - { id: narrow, at: 8s, for: 5s, fault: bandwidth, rate: 20KB/s, target: c->web }
  - { id: sliced, at: 8s, for: 5s, fault: slicing, averageSize: 64B, delay: 10ms, target: web->d }
  - { id: elsewhere, at: 8s, for: 5s, fault: http-error, route: /refunds, target: e }
  - { id: flapping, at: 8s, for: 5s, fault: flapping, period: 1s, mode: stall, target: f->web }
  - { id: spikes, at: 15s, for: 6s, fault: jitter-spike, spike: 300ms, period: 2s, width: 1s, target: web->a }
  - { id: limited, at: 15s, for: 6s, fault: limit, bytes: 1KB, target: b->web }
  - { id: lingering, at: 15s, for: 6s, fault: slow-close, delay: 500ms, target: web->idle }
  - { id: far, at: 15s, for: 6s, fault: latency, latency: 200ms, path: client, target: web }
expect:
  - { metric: availability, is: ">= 0%" }
`

const run = {} as SandboxedRun
let calls: LinkCall[] = []
const servers: Server[] = []
/** by service: what it has received, valid or not */
const received = new Map<string, string[]>()

beforeAll(async () => {
  const services: string[] = []
  for (const name of [...CALLED, 'idle']) {
    const log: string[] = []
    const server = createServer(({ url }, response) => log.push(url!) && response.end('{}'))
    server.on('clientError', ({ code }: NodeJS.ErrnoException, socket) => {
      if (code?.startsWith('HPE_') && code !== 'HPE_INVALID_EOF_STATE') log.push(code)
      socket.destroy()
    })
    received.set(name, log)
    servers.push(server)
    services.push(`  ${name}: { at: "localhost:${await listening(server)}" }`)
  }
  const sandbox = (run.sandbox = new Sandbox())
  sandbox.file(
    'system.yaml',
    `system: 1
name: Star
services:
  web:
    run: node ${SERVICE}
    env: { CALLS: "${CALLED.map((name) => `http://\${${name}}`)}", IDLE: "\${idle}" }
${services.join('\n')}
requests:
  view: GET /orders/\${env.KEY}?page=1
`,
  )
  const ended = await sandbox.start(['run', sandbox.file('plan.yaml', PLAN), '--json', '--trust'], { KEY: SECRET })
    .ended
  Object.assign(run, recordedRun(sandbox, ended))
  const store = openStore(join(sandbox.data, 'faultline.db'))
  calls = store.loadRecords(run.report.run).calls
  store.close()
})

afterAll(async () => {
  for (const server of servers) server.close()
  await run.sandbox.close()
})

/** Returns the calls to a service that began while a fault was in force, and ended before it did. */
function during(id: string, service: string): LinkCall[] {
  const [fromNs, toNs] = [run.event(id, 'acknowledged').atNs, run.event(id, 'undo-requested').atNs]
  return calls.filter(
    ({ link, atNs, tookMs }) => link === `web->${service}` && atNs > fromNs && atNs + tookMs * 1e6 < toNs,
  )
}
const endings = (some: LinkCall[]): string[] => [...new Set(some.map(({ ending }) => ending))].sort()
const notShown = (id: string): string => String(run.report.faults.find((fault) => fault.id === id)!.not_shown)

describe('a fault on a link between services', () => {
  const toxics =
    'late-calls late-answers lost-calls lost-answers stalled refused reset narrow sliced flapping spikes limited far'
  it.each([...toxics.split(' '), 'errors'])('%s is observed, measured, and met by calls', (id) => {
    expect(run.stages(id)).toEqual(expect.arrayContaining(['observed', 'measured', 'undone']))
    expect(run.event(id, 'undone').unexercised).toBeUndefined()
  })

  it('delays real calls by at least its latency', () => {
    expect(Math.min(...during('late-calls', 'a').map(({ tookMs }) => tookMs))).toBeGreaterThanOrEqual(299)
    expect(during('late-calls', 'a').length).toBeGreaterThan(0)
  })

  it('makes the caller give up on late or lost answers, although the service has done the work', () => {
    expect(endings(during('late-answers', 'b'))).toEqual(['given-up'])
    expect(endings(calls.filter(({ link }) => link === 'web->d'))).toContain('given-up')
    const count = (service: string, ending?: string): number =>
      calls.filter((call) => call.link === `web->${service}` && call.ending === (ending ?? call.ending)).length
    expect(received.get('d')!.length).toBeGreaterThan(count('d', 'answered'))
    expect(during('lost-calls', 'c').filter(({ ending }) => ending === 'answered')).toEqual([])
  })

  // Only on Linux can a fault let new connections hang.
  it.skipIf(process.platform !== 'linux')('lets no new connection open under a drop', () => {
    expect(run.event('lost-calls', 'acknowledged').connectionsOpen).toBeUndefined()
    const sent = run.operations.filter(
      ({ sentNs }) =>
        sentNs < run.event('lost-calls', 'undone').atNs && sentNs > run.event('lost-calls', 'acknowledged').atNs,
    )
    expect(during('lost-calls', 'c').length).toBeLessThan(sent.length)
  })

  it('cuts calls with a reset, and lets none through a refusal', () => {
    expect(endings(during('reset', 'b'))).toEqual(['cut'])
    expect(during('refused', 'a')).toEqual([])
  })

  it('answers a share of the calls with errors, and the service gets exactly the others', () => {
    const own = calls.filter(({ link }) => link === 'web->e')
    expect(own.filter(({ ending }) => ending === 'injected').map(({ status }) => status)).toContain(429)
    expect(received.get('e')).toHaveLength(own.filter(({ ending }) => ending !== 'injected').length)
    expect(run.size('errors')).toMatchObject({ asked: 50, unit: '%' })
  })

  it('that no call has met says so, and keeps the run from holding', () => {
    expect(run.stages('unused')).toContain('observed')
    expect(notShown('unused')).toMatch(/^Not exercised: no call used web->idle/)
    expect(notShown('lingering')).toMatch(/^Not exercised: no connection on web->idle was closed/)
    expect(notShown('elsewhere')).toMatch(
      /^Not exercised: .* no call on web->e that matched \/refunds\. .* pass: \w+ \//,
    )
    expect(run.report.verdict).toBe('INCONCLUSIVE')
  })
})

describe('the lab', () => {
  it('sends the services nothing of its own, and records neither queries nor secrets', () => {
    expect(new Set([...received.values()].flat())).toEqual(new Set([`/orders/${SECRET}?page=1`]))
    expect(new Set(calls.map(({ request }) => request))).toEqual(new Set(['GET /orders/${env.KEY}']))
  })

  it('measures the overhead and the stalls of the tap, and leaves nothing behind', () => {
    expect(run.report.calibration!.hops.map(({ path }) => path)).toEqual(['tap'])
    expect(run.report.fidelity.gates.map(({ gate }) => gate)).toContain('link_stall')
    expectNothingLeft(run)
  })
})
