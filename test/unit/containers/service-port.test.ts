/** Whether the one port that a stand-in has for all callers accepts, refuses or drops. */
import { expect, it } from 'vitest'
import type { GateState } from '../../../src-main/engine/relay/gate'
import { ServicePort } from '../../../src-main/engine/systems/described/containers/bridge/service-port'

/** @param callers a name that begins with `migrate` is a step @param replicas by node: whether it listens */
function stateOf(callers: string[], replicas: Record<string, boolean>, faults: Record<string, GateState>): GateState {
  const links = callers.map((from) => ({ from, port: 0, isStep: from.startsWith('migrate') }))
  const nodes = Object.entries(replicas).map(([node, isListening]) => ({ address: { node }, isListening }))
  return new ServicePort('db', { number: 5432, replicas: [], links }, nodes, {
    routes: new Map(Object.entries(faults)),
  }).state
}

it.each([
  ['follows its service without any link', [], { db: false }, {}, 'refusing'],
  ['is open while one replica listens', ['web'], { db1: false, db2: true }, {}, 'open'],
  ['refuses if its only link does', ['web'], { db: true }, { 'web-db': 'refusing' }, 'refusing'],
  ['stays open for another caller', ['web', 'jobs'], { db: true }, { 'web-db': 'refusing' }, 'open'],
  ['stays open for another replica', ['web'], { db1: true, db2: true }, { 'web-db1': 'dropping' }, 'open'],
  ['does not stay open for a step', ['web', 'migrate'], { db: true }, { 'web-db': 'dropping' }, 'dropping'],
  ['hides behind a drop that its service is down', ['web'], { db: false }, { 'web-db': 'dropping' }, 'dropping'],
  ['ignores a fault on the link of a local process', ['web'], { db: true }, { 'front-db': 'refusing' }, 'open'],
])('the port of a stand-in %s', (_, callers, replicas, faults, state) => {
  expect(stateOf(callers, replicas, faults)).toBe(state)
})
