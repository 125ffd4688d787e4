/** Sums up what the stores have committed during a try: the rows of each table, and how their columns have changed. */
import type { CellChange, TableChange } from '@shared/call-by-call/data/changes'
import type { Committed, Row, Write } from '@shared/call-by-call/data/writes'
import type { Observation } from '@shared/run/records/attempt'
import { jsonOf } from '@shared/text'
import { conceal, describeChange, flatten, type Reference } from './cells'

/** Of a table with more changed values, only the rows are counted. */
const CELLS_MAX = 200

export type DataSeen = Pick<Observation, 'changes' | 'unseen' | 'stores' | 'commits'>

/** One row as it was before the try, and after each write; null = it did not exist. */
interface History {
  id: string
  versions: (Row | null)[]
  /** the store doesn't report each write, so one of them may stand for several */
  isMerged: boolean
}

/** @param readings in order, at least one */
export function sumUp(readings: readonly Committed[], reference: Reference): DataSeen {
  const followed = [...new Set(readings.flatMap(({ writes }) => Object.keys(writes)))]
  const changes = readings.flatMap(({ tables }) => tables)
  const commits: Record<string, number> = {}
  for (const store of followed) {
    const writes = readings.flatMap((reading) => reading.writes[store] ?? [])
    const transactions = new Set(writes.flatMap(({ transaction }) => transaction ?? []))
    if (transactions.size > 0) commits[store] = transactions.size
    for (const [table, same] of Map.groupBy(writes, (write) => write.table)) {
      const change = changeOf(same, reference)
      if (change.gained + change.lost + change.changed > 0) changes.push({ store, table, ...change })
    }
  }
  const unseen = readings.flatMap((reading) => reading.unseen)
  return {
    changes: changes.sort((a, b) => a.store.localeCompare(b.store) || a.table.localeCompare(b.table)),
    unseen: [...new Map(unseen.map((one) => [`${one.store} ${one.table} ${one.extent}`, one])).values()],
    stores: readings.at(-1)!.stores,
    ...(Object.keys(commits).length > 0 && { commits }),
  }
}

function changeOf(writes: readonly Write[], reference: Reference): Omit<TableChange, 'store' | 'table'> {
  const counts = { gained: 0, lost: 0, changed: 0 }
  const cells: CellChange[] = []
  for (const history of historiesOf(writes)) {
    const [existed, exists] = [history.versions[0] !== null, history.versions.at(-1) !== null]
    if (exists !== existed) counts[exists ? 'gained' : 'lost']++
    const ofRow = exists ? cellsOf(history, reference) : []
    if (existed && ofRow.length > 0) counts.changed++
    if (cells.length <= CELLS_MAX) cells.push(...ofRow)
  }
  return {
    ...counts,
    ...(writes.every(({ expires }) => expires) && { expires: true }),
    ...(cells.length > 0 && cells.length <= CELLS_MAX && { cells }),
  }
}

/** A row without a key is followed by its content. */
function historiesOf(writes: readonly Write[]): History[] {
  const all: History[] = []
  const current = new Map<string, History[]>()
  for (const { key, before, after, transaction } of writes) {
    const idOf = (row: Row | null): string => key ?? JSON.stringify(row)
    let history = key === null && before === null ? undefined : current.get(idOf(before))?.pop()
    if (!history) {
      history = { id: idOf(before ?? after), versions: [before], isMerged: transaction === undefined }
      all.push(history)
    }
    history.versions.push(after)
    if (!current.has(idOf(after))) current.set(idOf(after), [])
    current.get(idOf(after))!.push(history)
  }
  return all
}

/** The values with which a row is inserted are no change, unless two increments of a new key may look like that. */
function cellsOf({ id, versions, isMerged }: History, reference: Reference): CellChange[] {
  const isFromNothing = isMerged && versions[0] === null
  const rows = versions.filter((row) => row !== null)
  if (rows.length < 2 && !isFromNothing) return []
  const flat = [...(isFromNothing ? [{}] : []), ...rows].map(flattened)
  const columns = new Set(flat.flatMap((row) => [...row.keys()]))
  const row = conceal(id)
  return [...columns].flatMap((column) => {
    const values = flat.map((version) => version.get(column) ?? null)
    return describeChange({ column, row }, values, reference)
      .filter(({ sort }) => !isFromNothing || (sort === 'number' && Object.hasOwn(rows[0]!, column)))
      .map((cell) => (isMerged ? { ...cell, isMerged: true as const } : cell))
  })
}

/** A column with JSON also has its members as columns. */
function flattened(row: Row): Map<string, string | null> {
  const values = new Map(Object.entries(row))
  for (const [column, value] of Object.entries(row)) {
    const json = value !== null && /^[[{]/.test(value) ? jsonOf(value) : null
    if (json !== null) flatten(json, column, values)
  }
  return values
}
