import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  LEDGER_FILE,
  openLedger,
  outstanding,
  readLedger,
  type LedgerRecord,
} from '../../../src-main/lab/janitor/ledger'
import { newFolder } from '../../folder'

let dir: string
beforeEach(() => {
  dir = newFolder()
})

const started = (pid: number, name: string): LedgerRecord => ({
  type: 'process-started',
  name,
  identity: { pid, startTime: '77', bootId: 'b', token: 't' },
})
const lease: LedgerRecord = {
  type: 'lease',
  id: 'crash-1',
  fault: 'crash',
  undo: [{ method: 'START', path: 'n1', body: null }],
  until: 5,
}

describe('ledger', () => {
  it('lists processes and faults until their end is recorded', () => {
    const ledger = openLedger(dir)
    ledger.append(started(11, 'n1'), started(12, 'n2'), lease, { type: 'run' })
    ledger.append({ type: 'process-ended', pid: 11 })
    ledger.close()
    const left = readLedger(dir)
    expect(left?.processes.map(({ name }) => name)).toEqual(['n2'])
    expect(left?.leases).toEqual([lease])
    expect(left?.unreadable).toBe(0)

    const again = openLedger(dir)
    again.append({ type: 'process-ended', pid: 12 }, { type: 'lease-undone', id: 'crash-1' })
    again.close()
    expect(readLedger(dir)).toMatchObject({ processes: [], leases: [] })
  })

  it('lists the container engines of a lab, and none for the ledger of an earlier version', () => {
    const record = { type: 'container-engine', lab: 'lab-1', address: { endpoint: 'unix:///engine.sock' } }
    const earlier = `${JSON.stringify(started(11, 'n1'))}\n`
    expect(outstanding(earlier)).toMatchObject({ engines: [], unreadable: 0 })
    expect(outstanding(`${earlier}${JSON.stringify(record)}\n`).engines).toEqual([record])
  })

  it('ignores a torn last line, and removes it before the next record', () => {
    const whole = `${JSON.stringify(started(11, 'n1'))}\n`
    const torn = `${JSON.stringify(started(12, 'n2'))}\n`
    for (let bytes = 0; bytes < torn.length; bytes++) {
      const left = outstanding(whole + torn.slice(0, bytes))
      expect(left.processes.map(({ name }) => name)).toEqual(['n1'])
      expect(left.unreadable).toBe(0)
    }
    appendFileSync(join(dir, LEDGER_FILE), whole + torn.slice(0, 20))
    const ledger = openLedger(dir)
    ledger.append({ type: 'process-ended', pid: 11 })
    ledger.close()
    expect(readLedger(dir)).toMatchObject({ processes: [], unreadable: 0 })
    expect(readFileSync(join(dir, LEDGER_FILE), 'utf8').split('\n')).toHaveLength(3)
  })

  it('counts records of an unknown type', () => {
    const left = outstanding(`{"type":"wormhole"}\n${JSON.stringify(started(11, 'n1'))}\n`)
    expect(left.unreadable).toBe(1)
    expect(left.processes).toHaveLength(1)
  })

  it('rejects an invalid record before writing it', () => {
    const ledger = openLedger(dir)
    expect(() => ledger.append({ type: 'process-ended', pid: 1.5 })).toThrow(/pid/)
    ledger.close()
    expect(readFileSync(join(dir, LEDGER_FILE), 'utf8')).toBe('')
  })

  it('is null for a folder without a ledger', () => {
    expect(readLedger(dir)).toBeNull()
  })
})
