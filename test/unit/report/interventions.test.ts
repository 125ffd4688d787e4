/** A summary says where the lab has killed a process or closed a connection. */
import { expect, it } from 'vitest'
import { withoutActions } from '@shared/run/drills/without-actions'
import type { EventDetails } from '@shared/run/records/event'
import { closedByLab } from '../../../src-main/checkup/weaknesses/wording'
import { failoversOf, interventionsOf } from '../../../src-main/judge/interventions'
import { terminalSummary } from '../../../src-main/cli/summary'
import { planOfContainers, planOfShop } from '../plan/faults/shop'
import { changed } from './model'

const summaryWith = (...events: EventDetails[]): string =>
  terminalSummary(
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

it('it names a drop in a cluster, whose end closes connections that nobody counts', () => {
  const summary = summaryWith({ ...undone, id: 'crash-1', stage: 'acknowledged', targets: [], closesAtEnd: true })
  expect(summary).toContain('At the end of the crash of n2, Faultline closed the connections that had lost data')
})

it('a drill does not name the drop of a trainee’s action among those of its faults', () => {
  const model = changed(({ report }) => void (report.closing_drops = ['cut', 'action-1']))
  expect(withoutActions({ ...model, drill: { truth: [], actions: [] } }).report.closing_drops).toEqual(['cut'])
})

it('a weakness names the closings that its real fault would not have caused', () => {
  const closed = (reason: string) => ({ link: 'web->db', reason, connections: 2 })
  const report = {
    closed_connections: [closed('fault'), closed('not-refused')],
    closing_drops: ['cut'],
    faults: [{ id: 'cut' }],
  }
  const said = (fault: string) => closedByLab({ experiment: { entries: [{ keys: { fault } }] }, report }).map(String)
  expect(said('partition')).toEqual([
    expect.stringContaining('instead of ECONNREFUSED'),
    expect.stringContaining('end of the fault'),
  ])
  expect(said('crash')).toEqual([])
})

it('it names the nodes that were killed, and those that a restart did not reach', () => {
  const kills = [{ node: 'api1', reason: 'grace', afterMs: 2_000 } as const]
  const summary = summaryWith({ ...undone, targets: [], kills, notStopped: ['api2'] })
  expect(summary).toMatch(/killed api1 with SIGKILL, because the grace period of 2(\.00)?\ss/)
  expect(summary).toContain('The fault “deploy” ended before it had stopped api2')
})

it('it says nothing of them otherwise', () => {
  expect(interventionsOf([{ ...undone, targets: [] }])).toEqual({})
})

it('it says that the lab has failed over for a container, if a fault leaves some replicas', () => {
  const failovers = (fault: string, targets: string[], planOf = planOfContainers) =>
    failoversOf(planOf(`{ id: f, at: 1s, for: 9s, fault: ${fault}, target: payments }`).plan!, [
      { id: 'f', fault, targets },
    ])
  const said = { lab_failovers: [{ fault: 'f', link: 'web->payments' }] }
  expect(failovers('crash', ['payments1'])).toEqual(said)
  expect(failovers('rolling-restart', ['payments1', 'payments2'])).toEqual(said)
  expect(failovers('crash', ['payments1', 'payments2'])).toEqual({})
  expect(failovers('pause', ['web->payments1'])).toEqual(said)
  expect(failovers('pause', ['payments1->bank'])).toEqual({})
  expect(failovers('crash', ['db'])).toEqual({})
  expect(failovers('crash', ['payments1'], planOfShop)).toEqual({})
  const model = changed(({ report }) => void Object.assign(report, said))
  expect(terminalSummary(model, 400)).toMatch(
    /During the fault “f”, .* on web→payments .* doesn’t show that the callers fail over/,
  )
})
