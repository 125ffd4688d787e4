/**
 * Converts the calls and the traffic of links, and log lines, to rows and back. Services make thousands of calls a
 * second, so a row holds a whole batch: one list for each field, compressed. That takes 10 to 15 bytes for a call.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib'

/** Limits the memory that reading one row needs. */
const BATCH_MAX = 5_000

type Columns = Record<string, unknown[]>

/** Returns the bodies of the rows for these records. `atNs` is rounded, and stored as the step from the previous one. */
export function packedBatches(records: readonly { atNs: number }[]): Buffer[] {
  const batches: Buffer[] = []
  for (let first = 0; first < records.length; first += BATCH_MAX) {
    const batch = records.slice(first, first + BATCH_MAX)
    const columns: Columns = {}
    for (const [index, record] of batch.entries())
      for (const [field, value] of Object.entries(record)) (columns[field] ??= [])[index] = value
    columns['atNs'] = batch.map(({ atNs }, index) => Math.round(atNs) - Math.round(batch[index - 1]?.atNs ?? 0))
    batches.push(deflateRawSync(JSON.stringify(columns), { level: 1 }))
  }
  return batches
}

/** Returns the records of one row. A field that a record didn't have is absent again. */
export function unpackedBatch<T extends { atNs: number }>(body: Buffer): T[] {
  const { atNs: steps, ...columns } = JSON.parse(inflateRawSync(body).toString()) as Columns
  const fields = Object.entries(columns)
  let atNs = 0
  return (steps as number[]).map((step, index) => {
    const record: Record<string, unknown> = { atNs: (atNs += step) }
    for (const [field, values] of fields) if ((values[index] ?? null) !== null) record[field] = values[index]
    return record as T
  })
}
