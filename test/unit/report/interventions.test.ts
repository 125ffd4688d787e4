/** A summary says where the lab has killed a process or closed a connection. */
import { expect, it } from 'vitest'
import type { EventDetails } from '@shared/run/records/event'
import { interventionsOf } from '../../../src-main/analysis/judge/interventions'
import { summaryOf } from '../../../src-main/cli/summary'
import { changed } from './model'

const summaryWith = (...events: EventDetails[]): string =>
  summaryOf(
    changed(({ report }) => void Object.assign(report, interventionsOf(events))),
    400,
  )
const undone = { kind: 'fault', id: 'deploy', fault: 'restart', stage: 'undone', targets: ['api1'] } as const

it('it adds up the connections that were closed for each reason', () => {
  const summary = summaryWith(
    { kind: 'connections-closed', link: 'web->db', reason: 'drop', connections: 2 },
    { kind: 'connections-closed', link: 'web->db', reason: 'leader', connections: 1 },
    { kind: 'connections-closed', link: 'web->db', reason: 'drop', connections: 3 },
  )
  expect(summary).toMatch(/drop ended, Faultline closed 5 connections on web→db.*dead-connections/)
  expect(summary).toContain('leader changed, Faultline closed 1 connection on web→db')
})

it('it names the nodes that were killed, and those that a restart did not reach', () => {
  const kills = [{ node: 'api1', reason: 'grace', afterMs: 2_000 } as const]
  const summary = summaryWith({ ...undone, targets: [], kills, notStopped: ['api2'] })
  expect(summary).toMatch(/killed api1 with SIGKILL, because the grace period of 2(\.00)?\ss/)
  expect(summary).toContain('deploy ended before it had stopped api2')
})

it('it says nothing of them otherwise', () => {
  expect(interventionsOf([{ ...undone, targets: [] }])).toEqual({})
})
