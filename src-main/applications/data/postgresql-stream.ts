/** Receives the transactions of one PostgreSQL database by logical replication, and keeps them within bounds. */
import { randomBytes } from 'node:crypto'
import type pg from 'pg'
import { headOf, type Operation } from './postgresql-changes'

/** What is kept between two readings. Of a transaction that doesn't fit, the changes are only counted. */
export const KEPT = { changes: 10_000, bytes: 32e6 }

const [DATA, KEEPALIVE, STATUS] = [0x77, 0x6b, 0x72]
const DATA_HEAD_BYTES = 25
const STATUS_BYTES = 34

export interface Transaction {
  id: number
  /** the position of its commit in the log, which all databases share */
  position: bigint
  lines: string[]
}

/** By table, as SQL. */
export type Counts = Map<string, Partial<Record<Operation, number>>>

export interface Received {
  transactions: Transaction[]
  /** of the transactions that were too large to keep */
  counts: Counts
}

export interface StreamSettings {
  encoding: BufferEncoding
  /** A server with synchronous standbys could take a client that confirms positions for one of them. */
  confirms: boolean
}

export class ChangeStream {
  readonly slot = `faultline_${randomBytes(6).toString('hex')}`
  private received: Received = { transactions: [], counts: new Map() }
  private kept = { changes: 0, bytes: 0 }
  /** `lines` is null once it is too large */
  private open = { lines: [] as string[] | null, bytes: 0, counts: new Map() as Counts }
  /** all commits up to here have been received */
  private position = 0n
  private failure: Error | null = null
  private wake: () => void = () => undefined

  /** @param client is connected for replication */
  constructor(
    private readonly client: pg.Client,
    private readonly settings: StreamSettings,
  ) {}

  /** Waits for the open transactions that have written. The slot is temporary, so nothing stays on the server. */
  async start(): Promise<void> {
    const { client, slot } = this
    await client.query(`CREATE_REPLICATION_SLOT ${slot} TEMPORARY LOGICAL test_decoding NOEXPORT_SNAPSHOT`)
    client.connection.on('copyData', ({ chunk }: { chunk: Buffer }) => this.receive(chunk))
    const fail = (error: unknown): void => {
      this.failure = error instanceof Error ? error : new Error('the server has ended the replication')
      this.wake()
    }
    client.query(`START_REPLICATION SLOT ${slot} LOGICAL 0/0 ("skip-empty-xacts" '1')`).then(fail, fail)
  }

  /** Returns what has come since the last call, with all commits up to this flushed position. */
  async takeUpTo(position: bigint): Promise<Received> {
    while (!this.failure && this.position < position) await new Promise<void>((wake) => (this.wake = wake))
    if (this.failure) throw this.failure
    const { received } = this
    this.received = { transactions: [], counts: new Map() }
    this.kept = { changes: 0, bytes: 0 }
    return received
  }

  private receive(chunk: Buffer): void {
    if (chunk[0] === KEEPALIVE) {
      this.reach(chunk.readBigUInt64BE(1))
      this.answer()
    }
    if (chunk[0] !== DATA) return
    const line = chunk.toString(this.settings.encoding, DATA_HEAD_BYTES, DATA_HEAD_BYTES + KEPT.bytes)
    if (line.startsWith('COMMIT')) this.commit(Number(line.split(' ')[1]), chunk.readBigUInt64BE(1))
    else this.add(line, chunk.length)
  }

  private add(line: string, bytes: number): void {
    const { open, kept } = this
    const head = headOf(line)
    if (head === null) return
    for (const table of head.tables) count(open.counts, table, head.operation, 1)
    open.bytes += bytes
    open.lines?.push(line)
    if (kept.changes + (open.lines?.length ?? 0) > KEPT.changes || kept.bytes + open.bytes > KEPT.bytes)
      open.lines = null
  }

  private commit(id: number, position: bigint): void {
    const { lines, bytes, counts } = this.open
    this.open = { lines: [], bytes: 0, counts: new Map() }
    if (lines === null)
      for (const [table, operations] of counts)
        for (const [operation, rows] of Object.entries(operations))
          count(this.received.counts, table, operation as Operation, rows)
    else if (lines.length > 0) {
      this.received.transactions.push({ id, position, lines })
      this.kept = { changes: this.kept.changes + lines.length, bytes: this.kept.bytes + bytes }
    }
    this.reach(position)
  }

  private reach(position: bigint): void {
    if (position > this.position) this.position = position
    this.wake()
  }

  /** Whenever the server has caught up, it says its position, unless that is the one in this answer. */
  private answer(): void {
    const status = Buffer.alloc(STATUS_BYTES)
    status[0] = STATUS
    for (const at of this.settings.confirms ? [1, 9, 17] : [1]) status.writeBigUInt64BE(this.position, at)
    const connection = this.client.connection as pg.Connection & { sendCopyFromChunk(chunk: Buffer): void }
    connection.sendCopyFromChunk(status)
  }
}

export function count(counts: Counts, table: string, operation: Operation, rows: number): void {
  const before = counts.get(table) ?? {}
  counts.set(table, { ...before, [operation]: (before[operation] ?? 0) + rows })
}
