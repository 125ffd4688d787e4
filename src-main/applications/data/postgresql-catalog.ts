/** What the log of a PostgreSQL database doesn't say about its tables, and how it gets their old values. */
import type { Select } from './sql-tables'

export interface Relation {
  id: string
  /** as snapshots name it. A partition has the name of its topmost table */
  name: string
  columns: string[]
  /** those of its primary key; empty = it has none */
  key: string[]
  /** `view`: it is materialized, and holds no data of its own. `unlogged`: it is foreign, or has no log */
  kind: 'table' | 'view' | 'unlogged'
  hasOldValues: boolean
  /** it has no old values yet, since another session was changing or cleaning it */
  isPending: boolean
}

/** By the name as SQL, as the log has it. */
export type Catalog = ReadonlyMap<string, Relation>

const OF_USERS = `n.nspname !~ '^pg_' and n.nspname <> 'information_schema'`

/** It changes when a table or an index is created, altered or dropped. Objects of users have the higher ids. */
export const CATALOG_VERSION = `select count(*), sum(hashtext(xmin::text || ctid::text)) from pg_class where oid >= 16384`

/** An `UPDATE` would fail on a table with a full identity of which the application publishes only some columns. */
const NEEDS_OLD_VALUES = `c.relkind = 'r' and c.relpersistence = 'p' and c.relreplident <> 'f' and ${OF_USERS}
  and not exists (select from pg_publication_rel p
    where to_jsonb(p) ->> 'prattrs' is not null and (p.prrelid = c.oid or c.relispartition))`

/**
 * Gives tables the replica identity `FULL`. `ALTER TABLE` would wait for each open transaction that has read the table,
 * hold up all others meanwhile, and fire the application's event triggers. This lock stands in the way of no query.
 */
export const LOG_OLD_VALUES = `do $$ declare t regclass; begin
  for t in select c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace where ${NEEDS_OLD_VALUES} limit 2000
  loop begin
    execute format('lock table only %s in share update exclusive mode nowait', t);
    update pg_class set relreplident = 'f' where oid = t;
  exception when others then null; end; end loop;
end $$`

const RELATIONS = `with recursive family (root, member) as (
    select c.oid, c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace
    where c.relkind in ('r', 'p', 'f', 'm') and not c.relispartition and ${OF_USERS}
    union all select root, c.oid
    from family join pg_inherits on inhparent = member join pg_class c on c.oid = inhrelid and c.relispartition)
  select format('%I.%I', n.nspname, c.relname), c.oid, rn.nspname, r.relname,
    (select json_agg(attname order by attnum) from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped),
    (select json_agg(attname order by attname) from pg_attribute join pg_constraint on conrelid = attrelid and contype = 'p'
      where attrelid = c.oid and attnum = any (conkey)),
    case when c.relkind = 'm' then 'view' when c.relkind = 'f' or c.relpersistence = 'u' then 'unlogged' else 'table' end,
    c.relreplident = 'f', ${NEEDS_OLD_VALUES}
  from family join pg_class c on c.oid = member join pg_namespace n on n.oid = c.relnamespace
    join pg_class r on r.oid = root join pg_namespace rn on rn.oid = r.relnamespace
  where c.relkind <> 'p'`

export async function readCatalog(select: Select, nameOf: (schema: string, table: string) => string): Promise<Catalog> {
  const rows = await select(RELATIONS)
  return new Map(
    rows.map(([sql, id, schema, table, columns, key, kind, hasOldValues, isPending]) => [
      sql!,
      {
        id: id!,
        name: nameOf(schema!, table!),
        columns: JSON.parse(columns ?? '[]') as string[],
        key: JSON.parse(key ?? '[]') as string[],
        kind: kind as Relation['kind'],
        hasOldValues: hasOldValues === 'true',
        isPending: isPending === 'true',
      },
    ]),
  )
}

/** Returns the names of the tables that have lost or gained rows without a line in the log, as by `DROP TABLE`. */
export function restructured(before: Catalog, after: Catalog): string[] {
  const now = new Map([...after.values()].map((relation) => [relation.id, relation]))
  return [...before.values()].flatMap(({ id, name, kind }) => {
    const later = now.get(id)
    return kind === 'view' || (later?.name === name && later.kind === kind) ? [] : [name, later?.name ?? name]
  })
}
