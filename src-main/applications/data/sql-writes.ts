/** What the logs of SQL servers have in common: how a row is identified, and what a change of its key means. */
import type { Row, Write } from '@shared/call-by-call/data/writes'

/** Returns the `key` of a write. @param values those of the primary key; none = the table has no key */
export const rowKey = (values: readonly (string | null)[]): string | null =>
  values.length > 1 ? JSON.stringify(values) : (values[0] ?? null)

/** Returns the writes of an update. A row that gets another key is removed, and added again. */
export function updateWrites(
  [oldKey, before]: [string | null, Row],
  [newKey, after]: [string | null, Row],
): Pick<Write, 'key' | 'before' | 'after'>[] {
  if (oldKey === newKey) return [{ key: oldKey, before, after }]
  return [
    { key: oldKey, before, after: null },
    { key: newKey, before: null, after },
  ]
}
