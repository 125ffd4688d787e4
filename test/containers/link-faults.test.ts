/** Faults on the links of containers, as their callers see them. One run has all of them; `services/callers` is the project. */
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { FaultStage } from '@shared/vocabulary/runs'
import { findEngine } from '../../src-main/lab/containers/engine'
import { openStore } from '../../src-main/store/store'
import { Sandbox } from '../integration/engine/command-line'
import { expectNothingLeft, type RecordedRun, recordedRun } from '../integration/faults/run-plan'
import { FAILURES } from '../services/callers/caller.mjs'
import { until } from '../until'

const SYSTEM = fileURLToPath(new URL('../services/callers/system.yaml', import.meta.url))
const STALL_MS = 1_000

/** Only web calls api and local, but both web and other call shared. */
const PLAN = `
faultline: 1
title: Links of containers
cluster: { system: ${JSON.stringify(SYSTEM)} }
seed: 1
load: { rate: 72/s, arrivals: constant, client: { readTimeout: 5s } }
phases: { warmup: 1s, baseline: 2s, faults: 20s, recovery: 5s }
blastRadius: { nodes: 8 }
timeline:
  - { id: latency, at: 0s, for: 1500ms, fault: latency, latency: 300ms, target: web->api }
  - { id: refuse, at: 2s, for: 1s, fault: partition, mode: refuse, target: web<->api }
  - { id: reset, at: 3500ms, for: 1s, fault: reset, target: web->api }
  - { id: error, at: 5s, for: 1s, fault: http-error, status: 503, target: web->api }
  - { id: drop, at: 6500ms, for: 2s, fault: partition, mode: drop, target: web->api }
  - { id: dead, at: 10s, for: 1s, fault: dead-connections, target: web->api }
  - { id: replica, at: 12s, for: 1500ms, fault: partition, mode: refuse, target: web<->api1 }
  - { id: unconfirmed, at: 14500ms, for: 1s, fault: lost-answer, as: 504, route: /ok, target: web->api }

  - { id: one-refused, at: 0s, for: 1s, fault: partition, mode: refuse, target: web<->shared }
  - { id: one-dropped, at: 1500ms, for: 2s, fault: partition, mode: drop, target: web->shared }
  - { id: names, at: 6s, for: 4s, fault: unresolvable, target: shared }
  - { id: crash, at: 12s, for: 2s, fault: crash, target: shared }

  - { id: local-refused, at: 0s, for: 1s, fault: partition, mode: refuse, target: web<->local }
  - { id: local-crash, at: 2s, for: 1s, fault: crash, target: local }
  - { id: local-names, at: 4500ms, for: 3500ms, fault: unresolvable, target: local }
  - { id: from-local, at: 12s, for: 1500ms, fault: partition, mode: refuse, target: front<->api }

  - { id: death, at: 16s, for: 4s, fault: crash, target: vault }
  - { id: death-names, at: 16s, for: 4s, fault: unresolvable, target: vault }
`

const isPodman = (await findEngine()).name === 'Podman'
const sandbox = new Sandbox()
let run: RecordedRun
beforeAll(async () => {
  const running = sandbox.start(['run', sandbox.file('plan.yaml', PLAN), '--json', '--trust'])
  await until(
    'the fault names',
    () => running.stderr().includes('DNS failure') || running.child.exitCode !== null,
    150_000,
  )
  if (running.child.exitCode === null) await stallAmbassador('front') // no container calls it
  run = recordedRun(sandbox, await running.ended)
})
afterAll(() => sandbox.close())

async function stallAmbassador(service: string): Promise<void> {
  const [engine, path] = [await findEngine(), `/containers/faultline-${sandbox.labFolders()[0]}-ambassador-${service}`]
  await engine.call('POST', `${path}/pause`)
  await delay(STALL_MS)
  await engine.call('POST', `${path}/unpause`)
}

type Moment = [fault: string, stage: FaultStage] | null
const atNs = (moment: Moment, otherwise: number): number => (moment ? run.event(...moment).atNs : otherwise)
const between = (request: string, from: Moment, to: Moment) =>
  run.operations.filter(
    ({ op, sentNs, settledNs }) => op === request && sentNs > atNs(from, 0) && settledNs < atNs(to, Infinity),
  )

/** Returns all that the caller saw in the calls of this request. */
function seen(request: string, from: Moment, to: Moment): string[] {
  const words = between(request, from, to).map(({ outcome, status }) =>
    outcome === 'ok' ? 'ok' : (Object.keys(FAILURES).find((word) => FAILURES[word] === status) ?? String(status)),
  )
  return [...new Set(words)].toSorted()
}
const during = (fault: string, request: string) => seen(request, [fault, 'acknowledged'], [fault, 'undo-requested'])
const intervened = (link: string) =>
  run.report.closed_connections?.flatMap((one) =>
    one.link === link && one.reason.startsWith('not-') ? one.reason : [],
  )

it('without a fault, every call is answered', () => {
  for (const request of ['api', 'kept', 'half', 'shared', 'local', 'other', 'vault', 'front'])
    expect([request, seen(request, null, ['latency', 'requested'])]).toEqual([request, ['ok']])
  expect(run.events.filter(({ kind }) => kind === 'leak')).toEqual([])
})

describe('the only container that calls a service', () => {
  it('waits for a latency, on both of its ports', () => {
    for (const request of ['api', 'half']) {
      const calls = between(request, ['latency', 'acknowledged'], ['latency', 'undo-requested'])
      expect(calls).not.toEqual([])
      for (const { sentNs, settledNs } of calls) expect(settledNs - sentNs).toBeGreaterThan(290e6)
    }
  })

  it('is refused', () =>
    expect([during('refuse', 'api'), during('refuse', 'half')].flat()).toEqual(['ECONNREFUSED', 'ECONNREFUSED']))
  it('is reset', () => expect(during('reset', 'api')).toEqual(['ECONNRESET']))
  it('can’t connect during a drop', () => expect(during('drop', 'api')).toEqual(['connect timeout']))

  it('gets injected errors only on the port that speaks HTTP', () => {
    expect([during('error', 'api'), during('error', 'kept'), during('error', 'half')]).toEqual([
      ['503'],
      ['503'],
      ['ok'],
    ])
  })

  it('gets a 504 in place of the answer that the service has sent', () => {
    expect(['api', 'kept', 'half'].map((request) => during('unconfirmed', request))).toEqual([['504'], ['504'], ['ok']])
    const store = openStore(join(sandbox.data, 'faultline.db'))
    const hit = store.loadRecords(run.report.run).calls.filter(({ fault }) => fault === 'unconfirmed')
    store.close()
    expect(new Set(hit.map(({ link, lostAnswer }) => `${link} ${lostAnswer?.status}`))).toEqual(
      new Set(['web->api 200']),
    )
  })

  it('waits on a dead connection, while new ones work', () => {
    expect(seen('kept', ['dead', 'acknowledged'], ['replica', 'requested'])).toContain('read timeout')
    expect(during('dead', 'api')).toEqual(['ok'])
  })

  it('reaches the other replica when one refuses, and the result says that the lab has chosen it', () => {
    expect(during('replica', 'api')).toEqual(['ok'])
    expect(run.report.lab_failovers).toEqual([{ fault: 'replica', link: 'web->api' }])
  })
})

describe('one of two containers that call a service', () => {
  // With Podman, all callers of a service share one address.
  it.skipIf(isPodman)('is refused, and can’t connect during a drop', () => {
    expect(during('one-refused', 'shared')).toEqual(['ECONNREFUSED'])
    expect(during('one-dropped', 'shared')).toEqual(['connect timeout'])
  })

  it.runIf(isPodman)('is reset or left waiting instead, and the result says so', () => {
    expect(during('one-refused', 'shared')).toEqual(['ECONNRESET'])
    expect(during('one-dropped', 'shared')).toEqual(['read timeout'])
    expect(intervened('web->shared')).toEqual(['not-refused', 'not-dropped'])
  })

  it('leaves the other one alone', () => expect(seen('other', null, ['names', 'requested'])).toEqual(['ok']))
})

describe('a local process', () => {
  it('refuses a container under a fault, and while it is down', () => {
    expect(during('local-refused', 'local')).toEqual(['ECONNREFUSED'])
    expect(seen('local', ['local-crash', 'observed'], ['local-crash', 'undo-requested'])).toContain('ECONNREFUSED')
    expect(seen('local', ['names', 'undone'], null)).toEqual(['ok'])
  })

  it('feels the faults on its own link to a container, and no others', () => {
    expect(seen('front', null, ['from-local', 'requested'])).toEqual(['ok'])
    expect([during('from-local', 'front'), during('from-local', 'api')]).toEqual([['ECONNREFUSED'], ['ok']])
  })
})

it('a container that has crashed refuses, and answers again after its start', () => {
  expect(seen('other', ['crash', 'observed'], ['crash', 'undo-requested'])).toContain('ECONNREFUSED')
  expect(seen('other', ['death', 'undo-requested'], null)).toEqual(['ok'])
})

describe('unresolvable', () => {
  it('takes all names of a service away, and gives them back at the same address', () => {
    for (const request of ['shared', 'other']) {
      expect(seen(request, ['names', 'observed'], ['names', 'undo-requested'])).toEqual(['no name'])
      expect(seen(request, ['names', 'observed-gone'], ['crash', 'requested'])).toEqual(['ok'])
    }
    expect(String(run.event('names', 'observed-gone').detail)).toBe('shared resolves again, to the same address')
    expect(run.event('names', 'undone').unexercised).toBeUndefined()
    expect(run.within('names', 'node-exited')).toEqual([])
  })

  it('cuts a local process off from containers only', () => {
    expect(seen('local', ['local-names', 'observed'], ['local-names', 'undo-requested'])).toEqual(['no name'])
    expect(during('local-names', 'direct')).toEqual(['ok'])
  })

  it('works together with a crash', () => {
    expect(seen('vault', ['death-names', 'observed'], ['death-names', 'undo-requested'])).toEqual(['no name'])
    expect(String(run.event('death-names', 'observed-gone').detail)).toBe('vault resolves again, to the same address')
    expect(between('vault', ['death', 'observed-gone'], null).at(-1)?.outcome).toBe('ok')
  })
})

it('the overhead says that the way of containers was not measured', () => {
  expect(run.report.calibration!.missing.map(String)).toContainEqual(
    expect.stringContaining('stand-ins and the bridge'),
  )
})

it('an ambassador that stalls makes the run invalid', () => {
  const gate = run.report.fidelity.gates.find((one) => one.gate === 'link_stall')
  expect(gate).toMatchObject({ passed: false })
  expect(gate!.measured).toBeGreaterThan(0.9 * STALL_MS)
})

it('nothing is left', () => expectNothingLeft({ ...run, sandbox }))
