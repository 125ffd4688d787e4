/** Compares the copies of MongoDB's collections. All writes to a document between two readings are one `Write`. */
import type { Document } from 'mongodb'
import { message } from '@shared/languages/message'
import type { Row } from '@shared/call-by-call/data/writes'
import type { Bson, Rewritten } from './mongodb-copies'
import type { Commits } from './reader'

const NO_DOCUMENTS: ReadonlyMap<string, Buffer> = new Map()

export function commitsOf(rewritten: readonly Rewritten[], bson: Bson): Commits {
  const commits: Commits = { writes: [], tables: [], unseen: [] }
  const decoded = (bytes: Buffer): Document => bson.deserialize(bytes, { useBigInt64: true, bsonRegExp: true })
  for (const { before, after, expiries } of rewritten) {
    const { table } = (after ?? before)!
    // A large collection that nobody has written is known to be unchanged, so only the others are unseen.
    if (before?.documents === null || after?.documents === null) {
      const growth = (after?.count ?? 0) - (before?.count ?? 0)
      if (growth !== 0)
        commits.tables.push({ table, gained: Math.max(growth, 0), lost: Math.max(-growth, 0), changed: 0 })
      commits.unseen.push({ table, extent: 'updates', why: message.stores.table.counted })
      continue
    }
    const [earlier, later] = [before?.documents ?? NO_DOCUMENTS, after?.documents ?? NO_DOCUMENTS]
    const add = (old: Document | undefined, now: Document | undefined): void =>
      void commits.writes.push({ table, key: textOf((now ?? old)!['_id']), before: rowOf(old), after: rowOf(now) })
    for (const [id, bytes] of later) {
      const old = earlier.get(id)
      if (!old?.equals(bytes)) add(old && decoded(old), decoded(bytes))
    }
    for (const [id, bytes] of earlier) {
      const removed = later.has(id) ? null : decoded(bytes)
      if (removed && !hasExpired(removed, expiries)) add(removed, undefined)
    }
  }
  return commits
}

const hasExpired = (document: Document, expiries: Rewritten['expiries']): boolean =>
  expiries.some(({ field, seconds }) => {
    const date = valueAt(document, field)
    return date instanceof Date && date.getTime() + seconds * 1_000 <= Date.now()
  })

/** A document or an array within becomes JSON, whose members call by call follows as columns. */
const rowOf = (document: Document | undefined): Row | null =>
  document ? Object.fromEntries(Object.entries(document).map(([field, value]) => [field, textOf(value)])) : null

/** Returns the value at a path such as `stats.likes`. In an array, it is an array of the values of its documents. */
export const valueAt = (document: Document, path: string): unknown => path.split('.').reduce(memberOf, document)

const memberOf = (within: unknown, field: string): unknown =>
  Array.isArray(within) ? within.map((one) => memberOf(one, field)) : (within as Document | undefined)?.[field]

/** Returns a value as an application would show it: an ObjectId as its digits, and a date in ISO 8601. */
export function textOf(value: unknown): string | null {
  if (value === null || value === undefined) return null
  if (typeof value !== 'object') return String(value)
  const json = JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? String(one) : (one?.$numberDecimal ?? one)))
  return json.startsWith('"') ? JSON.parse(json) : json
}
