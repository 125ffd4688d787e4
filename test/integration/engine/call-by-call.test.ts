/** Runs that go call by call, on a small service with PostgreSQL whose bugs are known (`test/services/notes`). */
import { delimiter, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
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
const INSERT_NOTE = 'INSERT INTO notes VALUES (?) ON CONFLICT DO NOTHING'
const INSERT_TAG = 'INSERT INTO tags VALUES (?)'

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

function stored<T>(read: (store: ReturnType<typeof openStore>) => T): T {
  const store = openStore(join(sandbox.data, 'faultline.db'))
  try {
    return read(store)
  } finally {
    store.close()
  }
}

const newestRun = (): string => stored((store) => store.listRuns(() => true)[0]!.run)

const attemptsOf = (run = newestRun()): RequestAttempt[] =>
  stored((store) => store.loadRecords(run).attempts ?? []).filter((attempt) => attempt.kind === 'request')

async function resultOf(going: ReturnType<typeof start>) {
  const { code, stdout, stderr } = await going.ended
  expect(stdout, stderr).toContain('"effects"')
  expect(sandbox.leftovers()).toEqual(NOTHING)
  const report = JSON.parse(stdout) as Report
  return { code, report, attempts: attemptsOf(report.run) }
}

const rowsOf = ({ changes }: NonNullable<RequestAttempt['first']>): Record<string, number> =>
  Object.fromEntries(changes.map(({ table, gained, lost }) => [table, gained - lost]))

describe.skipIf(!hasPostgresql)('each call in turn', () => {
  let result: Awaited<ReturnType<typeof resultOf>>
  beforeAll(async () => void (result = await resultOf(start({ requests: ['add', 'rank'] }))), RUN_MS)

  const under = (fault: string, call: string): RequestAttempt =>
    result.attempts.find(({ faults }) => faults.length === 1 && faults[0]!.fault === fault && faults[0]!.call === call)!

  it('finds the note without its tag, and has no figure of a load', () => {
    const { code, report } = result
    expect(report.effects!.findings.map(({ request }) => request)).toContain('add')
    expect(report.effects!.findings.map(({ request }) => request)).not.toContain('rank')
    expect(report).toMatchObject({ end: 'COMPLETED', verdict: 'NOT_HELD', valid: true })
    expect(code).toBe(99)
    for (const figure of ['requests', 'availability', 'latency_ms', 'fidelity'])
      expect(report).not.toHaveProperty(figure)
  })

  it('a lost call does not act, and a call whose answer is lost does', () => {
    expect(rowsOf(under('lost-call', INSERT_TAG).first!)).toEqual({ notes: 1 })
    expect(rowsOf(under('lost-answer', INSERT_TAG).first!)).toEqual({ notes: 1, tags: 1 })
  })

  it('the repeat has the same idempotency key, so it adds no second note', () => {
    const { first, again } = under('lost-answer', INSERT_TAG)
    expect([first!.answer.status, again!.answer.status, rowsOf(again!)]).toEqual([500, 201, {}])
    expect(again!.answer.shape).toBe('{id:string}')
  })

  it('kills the caller between two statements, and logs in again before the next attempt', () => {
    const attempt = under('kill-caller', INSERT_NOTE)
    expect(attempt).toMatchObject({
      faults: [{ isHit: true, killed: ['notes'] }],
      again: { answer: { status: 401 } },
      crashed: [],
      recovery: { isHealthy: true, restarted: [] },
    })
    expect(rowsOf(attempt.first!)).toEqual({ notes: 1 })
    expect(result.attempts.filter(({ first }) => first === null || first.answer.status === 401)).toEqual([])
  })

  it('restarts a caller whose breaker stays open, although it answers well', () => {
    expect(under('lost-call', 'GET /ranks')).toMatchObject({
      first: { answer: { outcome: 'ok' } },
      recovery: { isHealthy: true, restarted: ['notes'] },
    })
    expect(result.attempts.flatMap(({ faults }) => faults).filter(({ isHit }) => !isHit)).toEqual([])
  })
})

describe.skipIf(!hasPostgresql)('given faults', () => {
  const fault = { link: 'notes->db', call: INSERT_TAG, fault: 'lost-call' }

  it(
    'hold once the bug is fixed, also in silence and if the service crashes on them',
    async () => {
      const section = { requests: ['add'], faults: [{ ...fault, as: 'silence' }] }
      const { code, report, attempts } = await resultOf(start(section, { atomic: true, fragile: true }))
      const broken = attempts.find(({ faults }) => faults.length > 0)!
      expect(broken).toMatchObject({ faults: [{ isHit: true }], crashed: ['notes'], recovery: { isHealthy: true } })
      expect(broken.first!.calls.find(({ hitBy }) => hitBy === 0)).toMatchObject({ ending: 'given-up' })
      expect(rowsOf(broken.first!)).toEqual({})
      expect([report.verdict, code]).toEqual(['HELD', 0])
    },
    RUN_MS,
  )

  it(
    'are named if the service never starts again after them',
    async () => {
      const faults = [{ link: 'notes->db', call: INSERT_NOTE, fault: 'kill-caller' }]
      const going = start({ requests: ['add'], faults }, { strict: true })
      const { report } = await resultOf(going)
      expect(report).toMatchObject({ end: 'ERRORED', verdict: 'INCONCLUSIVE' })
      expect(going.stderr()).toMatch(
        /killed just after INSERT INTO notes: notes didn't become ready again.*lacks its tag/s,
      )
    },
    RUN_MS,
  )
})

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

  it.each([
    ['SIGINT', 'CANCELED'],
    ['SIGKILL', 'ERRORED'],
  ] as const)(
    'after %s, which keeps what was found and leaves nothing behind',
    async (signal, end) => {
      const going = start({ requests: ['add', 'rank'] })
      await until('its cluster starts', () => sandbox.byEntry('notes.mjs').length > 0, RUN_MS)
      const isConfirming = (attempt: RequestAttempt, index: number, all: RequestAttempt[]): boolean =>
        attempt.faults.length > 0 && isDeepStrictEqual(attempt.faults, all[index - 2]?.faults)
      await until('it confirms a finding', () => attemptsOf().some(isConfirming), RUN_MS)
      going.child.kill(signal)
      await going.ended
      await until('nothing is left', () => sandbox.processes().length + sandbox.labFolders().length === 0, RUN_MS)
      // The run of a killed engine has no result yet, so this one is judged from the stored records.
      const { stdout, stderr } = await sandbox.run('show', newestRun(), '--judge-again', '--json')
      expect(stdout, stderr).toContain('"effects"')
      const report = JSON.parse(stdout) as Report
      expect(report).toMatchObject({ end, effects: { findings: [{ request: 'add', kind: 'half-done' }] } })
      expect(report.verdict).not.toBe('HELD')
      expect(report).not.toHaveProperty('judged_again')
    },
    RUN_MS,
  )
})
