/** Finds the tables that a foreign key may have changed. InnoDB does that itself, and the binlog has no rows of it. */
import type { Write } from '@shared/call-by-call/data/writes'
import type { Select } from './sql-tables'

/** One column of a foreign key that acts on its own table, which is `child`. */
export interface Reference {
  child: string
  parent: string
  /** of the parent */
  column: string
  onDelete: 'removes' | 'changes' | null
  changesOnUpdate: boolean
}

const RULES = `select constraint_schema, table_name, constraint_name, delete_rule, update_rule
  from information_schema.referential_constraints`
/** MariaDB takes long to join the two lists. */
const COLUMNS = `select constraint_schema, table_name, constraint_name,
    referenced_table_schema, referenced_table_name, referenced_column_name
  from information_schema.key_column_usage where referenced_table_name is not null`

export async function readReferences(
  select: Select,
  nameOf: (database: string, table: string) => string,
): Promise<Reference[]> {
  const idOf = (row: readonly (string | null)[]): string => JSON.stringify(row.slice(0, 3))
  const acts = (rule: string | null | undefined): boolean => rule === 'CASCADE' || rule === 'SET NULL'
  const rules = new Map((await select(RULES)).map((row) => [idOf(row), row.slice(3)]))
  return (await select(COLUMNS)).map((row) => {
    const [database, table, , parentDatabase, parent, column] = row as string[]
    const [onDelete, onUpdate] = rules.get(idOf(row)) ?? []
    return {
      child: nameOf(database!, table!),
      parent: nameOf(parentDatabase!, parent!),
      column: column!,
      onDelete: onDelete === 'CASCADE' ? 'removes' : acts(onDelete) ? 'changes' : null,
      changesOnUpdate: acts(onUpdate),
    }
  })
}

/** Returns the tables in which these writes may have removed or changed further rows, also by way of other tables. */
export function cascadedTables(writes: readonly Write[], references: readonly Reference[]): string[] {
  const ofParent = Map.groupBy(references, ({ parent }) => parent)
  const reached = { removes: new Set<string>(), changes: new Set<string>() }
  const follow = (reference: Reference, isRemoved: boolean): void => {
    // A row that gets another primary key counts as removed too.
    const action = (isRemoved && reference.onDelete) || (reference.changesOnUpdate ? 'changes' : null)
    if (action === null || reached[action].has(reference.child)) return
    reached[action].add(reference.child)
    for (const next of ofParent.get(reference.child) ?? []) follow(next, action === 'removes')
  }
  for (const { table, before, after } of writes)
    for (const reference of before ? (ofParent.get(table) ?? []) : [])
      if (after === null || after[reference.column] !== before![reference.column]) follow(reference, after === null)
  return [...new Set([...reached.removes, ...reached.changes])].sort()
}
