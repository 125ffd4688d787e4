/**
 * The lab folder's journal of started processes and active faults. Each record is on disk before its action takes
 * place, so that a later cleanup knows what may still exist. The file has one JSON document per line and is only
 * appended to.
 */
import { closeSync, fsyncSync, ftruncateSync, openSync, readFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { callMethods } from '@shared/plan/schedule'
import { jsonOf } from '@shared/text'
import { z } from 'zod'
import { engineAddress } from '../containers/address'
import { identity } from './identity'
import { userCommand } from './user-command'

export const LEDGER_FILE = 'ledger.jsonl'

/** A call of the schedule as it was made (`Call` in src-shared/plan/schedule). */
const call = z.object({
  method: z.enum(callMethods),
  path: z.string(),
  body: z.unknown(),
  after_ms: z.number().optional(),
})

const ledgerRecord = z.discriminatedUnion('type', [
  /** the first line: the token that every process of this lab has in its environment */
  z.object({ type: z.literal('lab'), token: z.string().min(16) }),
  /** `name`: engine, janitor, generator, toxiproxy or a node's id */
  z.object({ type: z.literal('process-started'), name: z.string(), identity }),
  z.object({ type: z.literal('process-ended'), pid: z.number().int() }),
  /** An active fault, recorded before it is applied. `until`: when it should end, wall clock, ms since 1970. */
  z.object({ type: z.literal('lease'), id: z.string(), fault: z.string(), undo: z.array(call), until: z.number() }),
  z.object({ type: z.literal('lease-undone'), id: z.string() }),
  /** A service that the lab didn't start is about to be stopped. The command starts it again. */
  z.object({ type: z.literal('service-stopped'), name: z.string(), start: userCommand }),
  z.object({ type: z.literal('service-started'), name: z.string() }),
  /** The lab is about to create things with its label in a container engine. */
  z.object({ type: z.literal('container-engine'), lab: z.string().min(1), address: engineAddress }),
  /** only earlier versions wrote this record */
  z.object({ type: z.literal('run') }),
])

export type LedgerRecord = z.infer<typeof ledgerRecord>
type RecordOf<T extends LedgerRecord['type']> = Extract<LedgerRecord, { type: T }>

/** What may still exist according to the ledger. */
export interface Outstanding {
  token: string | null
  /** processes not known to have ended, in the order of their start */
  processes: RecordOf<'process-started'>[]
  leases: RecordOf<'lease'>[]
  stopped: RecordOf<'service-stopped'>[]
  engines: RecordOf<'container-engine'>[]
  /** number of complete lines that are not valid records; they are ignored */
  unreadable: number
}

export interface Ledger {
  /** The records are on disk when this returns. */
  append(...records: LedgerRecord[]): void
  close(): void
}

/** Opens the ledger of a lab folder for writing. An incomplete last line, left by a crash, is removed first. */
export function openLedger(dir: string): Ledger {
  const file = openSync(join(dir, LEDGER_FILE), 'a+', 0o600)
  const wholeBytes = readFileSync(join(dir, LEDGER_FILE)).lastIndexOf('\n') + 1
  ftruncateSync(file, wholeBytes)
  syncFolder(dir) // otherwise the file itself could be missing after a power failure
  return {
    append(...records) {
      writeSync(file, records.map((record) => `${JSON.stringify(ledgerRecord.parse(record))}\n`).join(''))
      fsyncSync(file)
    },
    close: () => closeSync(file),
  }
}

/** @returns what may still exist; null if the folder has no ledger */
export function readLedger(dir: string): Outstanding | null {
  let text: string
  try {
    text = readFileSync(join(dir, LEDGER_FILE), 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
  return outstanding(text)
}

/** The pure part of `readLedger`. It ignores an incomplete last line: its action had not started yet. */
export function outstanding(text: string): Outstanding {
  const processes = new Map<number, RecordOf<'process-started'>>()
  const leases = new Map<string, RecordOf<'lease'>>()
  const stopped = new Map<string, RecordOf<'service-stopped'>>()
  const found: Outstanding = { token: null, processes: [], leases: [], stopped: [], engines: [], unreadable: 0 }
  for (const line of text.split('\n').slice(0, -1)) {
    const record = ledgerRecord.safeParse(jsonOf(line)).data
    if (!record) {
      found.unreadable++
      continue
    }
    switch (record.type) {
      case 'lab':
        found.token = record.token
        break
      case 'process-started':
        processes.set(record.identity.pid, record)
        break
      case 'process-ended':
        processes.delete(record.pid)
        break
      case 'lease':
        leases.set(record.id, record)
        break
      case 'lease-undone':
        leases.delete(record.id)
        break
      case 'service-stopped':
        stopped.set(record.name, record)
        break
      case 'service-started':
        stopped.delete(record.name)
        break
      case 'container-engine':
        found.engines.push(record)
        break
    }
  }
  return { ...found, processes: [...processes.values()], leases: [...leases.values()], stopped: [...stopped.values()] }
}

function syncFolder(dir: string): void {
  if (process.platform === 'win32') return // Windows can't open folders
  const folder = openSync(dir, 'r')
  try {
    fsyncSync(folder)
  } finally {
    closeSync(folder)
  }
}
