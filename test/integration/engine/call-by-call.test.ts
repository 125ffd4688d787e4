/** Runs that go call by call, on a small service with PostgreSQL whose bugs are known (`test/services/notes`). */
import { delimiter, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { RequestAttempt } from '@shared/run/records/attempt'
import type { Report } from '@shared/run/report'
import { postgresqlFolders } from '../../../src-main/setup/environment.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { openStore } from '../../../src-main/store/store'
import { until } from '../../until'
import { Sandbox } from './command-line'

const hasPostgresql = findOnPath('initdb', [process.env['PATH'], ...postgresqlFolders()].join(delimiter)) !== null
const NOTHING = { processes: [], labs: [] }
const RUN_MS = 180_000

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

function start(callByCall: object, settings: object = {}) {
  const plan = {
    faultline: 1,
    title: 'Notes',
    cluster: { system: inRoot('test', 'services', 'notes', 'notes.yaml'), settings },
    callByCall: { settle: '300ms', ...callByCall },
    expect: [{ metric: 'effects.findings', is: '== 0' }],
  }
  return sandbox.start(['run', sandbox.file('plan.yaml', JSON.stringify(plan)), '--trust', '--json'])
}

function attemptsOf(run?: string): RequestAttempt[] {
  const store = openStore(join(sandbox.data, 'faultline.db'))
  try {
    const [newest] = store.listRuns(() => true)
    return (store.loadRecords(run ?? newest!.run).attempts ?? []).filter((attempt) => attempt.kind === 'request')
  } finally {
    store.close()
  }
}

async function resultOf(going: ReturnType<typeof start>) {
  const { code, stdout, stderr } = await going.ended
  expect(stdout, stderr).toContain('"effects"')
  expect(sandbox.leftovers()).toEqual(NOTHING)
  const report = JSON.parse(stdout) as Report
  return { code, report, attempts: attemptsOf(report.run) }
}

it.skipIf(!hasPostgresql)(
  'restarts a caller whose breaker stays open although it answers well, and has no figure of a load',
  async () => {
    const { report, attempts } = await resultOf(start({ requests: ['rank'] }))
    expect(attempts.find(({ faults }) => faults.length > 0)).toMatchObject({
      faults: [{ call: 'GET /ranks', isHit: true }],
      first: { answer: { outcome: 'ok', shape: '{rank:number}' } },
      recovery: { isHealthy: true, restarted: ['notes'] },
    })
    expect(attempts.flatMap(({ faults }) => faults).filter(({ isHit }) => !isHit)).toEqual([])
    expect(report).toMatchObject({ end: 'COMPLETED', valid: true, effects: { findings: [] } })
    for (const figure of ['requests', 'availability', 'latency_ms', 'fidelity'])
      expect(report).not.toHaveProperty(figure)
  },
  RUN_MS,
)

describe.skipIf(!hasPostgresql)('a run that ends early does not hold', () => {
  it(
    'at its budget',
    async () => {
      const { report, attempts } = await resultOf(start({ requests: ['remove', 'rank'], budget: { attempts: 9 } }))
      expect(report).toMatchObject({ end: 'COMPLETED', verdict: 'INCONCLUSIVE', effects: { attempts: 9 } })
      expect(report.effects!.requests[1]!.not_tried).toBeGreaterThan(0)
      // Each attempt deletes a note of its own, which was added outside the time that is watched.
      const removals = attempts.filter(({ request }) => request === 'remove')
      expect(
        removals.map(({ first }) => first!.changes.map(({ table, gained, lost }) => [table, gained, lost])),
      ).toEqual(
        Array.from({ length: 4 }, () => [
          ['notes', 0, 1],
          ['tags', 0, 1],
        ]),
      )
    },
    RUN_MS,
  )

  it(
    'when a person stops it, and leaves nothing behind',
    async () => {
      const going = start({}, { atomic: true })
      await until('its cluster starts', () => sandbox.byEntry('notes.mjs').length > 0, RUN_MS)
      await until('it breaks a call', () => attemptsOf().some(({ faults }) => faults.length > 0), RUN_MS)
      going.child.kill('SIGINT')
      expect((await resultOf(going)).report).toMatchObject({ end: 'CANCELED', verdict: 'INCONCLUSIVE' })
    },
    RUN_MS,
  )
})
