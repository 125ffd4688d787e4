/** The checks of the data as parts: what follows from their list, what they read back, and how they are applied. */
import { describe, expect, it } from 'vitest'
import { USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { checkNames, checks, checksFor } from '@shared/plan/expectations/data-checks'
import { metrics } from '@shared/plan/expectations/metrics'
import { parsePlan } from '@shared/plan/parse'
import { isProof } from '@shared/run/evidence'
import { groupedByKey, type Operation, type OperationRecord, type RegisterRecord } from '@shared/run/records/operation'
import type { RunEnd } from '@shared/run/report'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { judgeChecks } from '../../../src-main/judge/checks'
import type { TimedRun } from '../../../src-main/judge/timed-run'
import { KeysToRead } from '../../../src-main/checks/keys'
import { get, put, recorded } from './operations'

const operations = [
  { op: 'put', key: 'a' },
  { op: 'get', key: 'b' },
  { op: 'delete', key: 'c' },
  { op: 'put', key: 'a' },
] as OperationRecord[]

it.each(checkNames)('%s is a metric with the needs of its check, and one miss of it is a proof', (name) => {
  expect(metrics[name]).toMatchObject({ needs: checks[name].needs, narrowedBy: [] })
  expect(isProof({ metric: name })).toBe(true)
})

it('applies a check only to runs that have what it needs', () => {
  expect(checksFor(USUAL_CAPABILITIES)).toEqual(expect.arrayContaining(['lost_writes', 'linearizable']))
  expect(checksFor(['services', 'named-requests'])).not.toContain('lost_writes')
})

it('reads each written key back once if the answers have no log index', () => {
  const keys = new KeysToRead(['register', 'commands'])
  keys.add(operations)
  expect([keys.isNeeded, keys.all()]).toEqual([true, ['a', 'c']])
})

it('reads nothing back if the answers have log indexes, or if no check applies', () => {
  for (const keys of [new KeysToRead(USUAL_CAPABILITIES), new KeysToRead(['named-requests'])]) {
    keys.add(operations)
    expect([keys.isNeeded, keys.all()]).toEqual([false, []])
  }
})

describe('a history without log indexes', () => {
  const { plan } = parsePlan('faultline: 1\ntitle: Store\ncluster: { system: http-service }\n', noDescriptions)

  /** @param end ERRORED = the operations that were in flight at its end are missing */
  function judged(history: readonly Operation[], end: RunEnd = 'COMPLETED') {
    const records = history.map((operation) => recorded(operation) as RegisterRecord)
    const run = {
      operations: groupedByKey(records),
      requests: records.map(({ settled_ns }) => ({ settledMs: settled_ns / 1e6 })),
      events: [],
      closing: { end },
    } as unknown as TimedRun
    return judgeChecks(plan!, run, { budgetMs: 1_000, now: () => 0 })
  }
  const readBack = (value: string): Operation => get(40, 50, value, { client: 'read-back' })

  it('passes both checks if the last write is read back', () => {
    const { results, violation } = judged([put(0, 10, 'a'), put(20, 30, 'b'), readBack('b')])
    expect(results).toMatchObject({ lost_writes: 0, linearizable: { verdict: 'ok' } })
    expect(violation).toBeUndefined()
  })

  it('fails both if an earlier one is', () => {
    const { results, violation } = judged([put(0, 10, 'a'), put(20, 30, 'b'), readBack('a')])
    expect(results).toMatchObject({ lost_writes: 1, linearizable: { verdict: 'violated' } })
    expect(violation).toMatchObject({ key: 'k' })
  })

  it('proves nothing if it was cut off, because the write of a value may be missing', () => {
    const history = [put(0, 10, 'a'), get(20, 30, 'b')]
    expect(judged(history).results.linearizable).toMatchObject({ verdict: 'violated' })
    const { results } = judged(history, 'ERRORED')
    expect(results.linearizable).toMatchObject({ verdict: 'unknown' })
    expect(results).not.toHaveProperty('lost_writes')
  })
})
