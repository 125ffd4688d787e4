/** A port that closes is recorded only if the node still runs, and the lab has not caused it. */
import { expect, it } from 'vitest'
import type { RunEvent } from '@shared/run/records/event'
import { ClosedPorts } from '../../../src-main/cluster/closed-ports'
import { freshNode } from '../../../src-main/cluster/node-process'
import { processRunner } from '../../../src-main/cluster/runner'

function watched({ isEnding = false, mayClose = false } = {}) {
  const node = freshNode('web', { http: 1, peer: 2, client: 3 }, false)
  node.state = 'running'
  node.lives.started(0)
  node.lives.update({ readyNs: 1 })
  const runner = processRunner(
    () => expect.unreachable(),
    () => undefined,
  )
  const cluster = { isUp: true, nodes: [node], runnerOf: () => runner, isEnding: () => isEnding }
  const events: RunEvent[] = []
  const ports = new ClosedPorts(
    cluster,
    () => mayClose,
    (event) => events.push(event),
  )
  const change = (isOpen: boolean, ms: number) =>
    ports.read([{ node: 'web', port: 1, isOpen, atNs: ms * 1e6 }], ms * 1e6)
  const recordedBy = (ms: number): string[] => {
    ports.read([], ms * 1e6)
    return events.map(({ kind, atNs }) => `${kind} ${atNs / 1e6}`)
  }
  return { node, change, recordedBy }
}

it('records when the port closed, and when it opened again', () => {
  const { change, recordedBy } = watched()
  change(false, 5_000)
  expect(recordedBy(6_000)).toEqual(['port-closed 5000'])
  change(true, 8_000)
  expect(recordedBy(9_000)).toEqual(['port-closed 5000', 'port-opened 8000'])
})

it('records nothing if the node exits, or one connection has failed', () => {
  const [exiting, busy] = [watched(), watched()]
  for (const { change } of [exiting, busy]) change(false, 5_000)
  exiting.node.state = 'down'
  busy.change(true, 5_010)
  expect([...exiting.recordedBy(9_000), ...busy.recordedBy(9_000)]).toEqual([])
})

it.each([{ isEnding: true }, { mayClose: true }])('records nothing that the lab has caused: %o', (state) => {
  const { change, recordedBy } = watched(state)
  change(false, 5_000)
  expect(recordedBy(9_000)).toEqual([])
})
