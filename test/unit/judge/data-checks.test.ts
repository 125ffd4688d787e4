import { expect, it } from 'vitest'
import { USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { checkNames, checks, checksFor } from '@shared/plan/data-checks'
import { metrics } from '@shared/plan/metrics'
import { isProof } from '@shared/run/evidence'
import type { OperationRecord } from '@shared/run/operation'
import { KeysToRead } from '../../../src-main/engine/run/read-back'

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
