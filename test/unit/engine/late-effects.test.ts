/** What is recorded of a node whose runner reports effects only later, as that of a container does. */
import { EventEmitter } from 'node:events'
import { expect, it } from 'vitest'
import { Cluster } from '../../../src-main/cluster/cluster'
import { Lives } from '../../../src-main/cluster/node-process'
import { ActiveFault } from '../../../src-main/faults/active-fault'
import { CallPerformer } from '../../../src-main/faults/calls'

const nothing = (): void => undefined

it.each([
  ['is a kill if SIGKILL has ended it', null, 'SIGKILL', { reason: 'grace', afterMs: 1, stopSignal: 'SIGINT' }],
  ['is none if it had exited before', 0, null, null],
])('an exit that is reported after the grace period %s', async (_, exitCode, signalCode, expected) => {
  const child = Object.assign(new EventEmitter(), {
    exitCode: null,
    signalCode: null,
    kill: () => Object.assign(child, { exitCode, signalCode, exit: {} }),
  })
  const lives = new Lives()
  lives.started(0)
  const cluster = {
    clock: { nowNs: () => 0 },
    node: () => ({ child, state: 'running', lives }),
    runnerOf: () => ({ endsWithinMs: null, stopSignal: 'SIGINT', shutDown: nothing }),
    restarts: { cancel: nothing },
    expectedExits: new Set(),
    wanted: new Set(),
  }
  const grace = async () => ({ reason: 'grace' as const, afterMs: 1 })
  expect(await Cluster.prototype.stopNode.call(cluster, 'app', grace)).toEqual(expected)
})

it('a fault whose signal is refused has failed, and was never acknowledged', async () => {
  let nowNs = 0
  const lastEffect = async (sinceNs: number): Promise<number> => {
    if (sinceNs < refusedNs) throw new Error('refused')
    return -Infinity
  }
  let refusedNs = -Infinity
  const cluster = {
    clock: { nowNs: () => ++nowNs, startedWallMs: 0 },
    lab: { faultRecorded: nothing, faultUndone: nothing },
    prober: { release: nothing },
    system: {},
    mesh: { addresses: [] },
    settings: { reportEveryMs: 1 },
    node: (id: string) => ({ id, state: 'running', sample: { atNs: Infinity } }),
    isSuspended: () => false,
    signal: (_: string, signal: string) => signal === 'SIGSTOP' && (refusedNs = ++nowNs),
    runnerOf: () => ({ lastEffect }),
  } as never
  const stages: string[] = []
  const spec = { id: 'pause', fault: 'pause', values: {} } as never
  const record = (event: object) => stages.push((event as { stage: string }).stage)
  const fault = new ActiveFault(spec, cluster, new CallPerformer(cluster, {} as never), {} as never, record, nothing)
  const [calls, undo] = ['SIGSTOP', 'SIGCONT'].map((body) => [{ method: 'SIGNAL', path: 'app', body }])
  const drawn = { nodes: ['app'], links: [], clients: [], groups: [], roles: {} }
  expect(String(await fault.apply({ drawn, calls, undo } as never, 0))).toContain('refused')
  expect(stages.slice(0, 2)).toEqual(['requested', 'failed'])
  expect(fault.state).toBe('failed')
})
