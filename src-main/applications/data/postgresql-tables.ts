/** Lists and names the tables of a PostgreSQL database, and takes their snapshot. */
import { message } from '@shared/languages/message'
import type { Tables } from '@shared/call-by-call/data/snapshot'
import { BEGIN, type Connection } from './postgresql-connection'
import type { Rows } from './reader'
import type { SqlTable, SqlTables } from './sql-tables'

const say = message.stores.table

export const DATABASES_MAX = 16

/** a condition on `pg_database` */
export const OF_APPLICATIONS = `datallowconn and not datistemplate and has_database_privilege(oid, 'connect')`

/**
 * Foreign tables are among them, but are never read. A partitioned table is one table, so that it doesn't matter which
 * partition a row falls into. `family` pairs each table with itself and with its partitions, without taking a lock.
 */
const TABLES = `with recursive family (root, member, kind) as (
    select c.oid, c.oid, c.relkind from pg_class c join pg_namespace n on n.oid = c.relnamespace
    where c.relkind in ('r', 'p', 'f') and not c.relispartition and n.nspname !~ '^pg_' and n.nspname <> 'information_schema'
    union all select root, c.oid, c.relkind
    from family join pg_inherits on inhparent = member and kind = 'p' join pg_class c on c.oid = inhrelid),
  tables as (select root, string_agg(member::text, ',') as members, bool_or(kind = 'f') as is_remote,
      bool_or(member in (select relation from pg_locks l join pg_database d on d.oid = l.database
        where mode = 'AccessExclusiveLock' and datname = current_database())) as is_locked
    from family group by root)
  select members, n.nspname, c.relname, case c.relkind when 'p' then '' else 'only ' end || format('%I.%I', n.nspname, c.relname),
    case when is_remote then 'remote' when is_locked then 'locked'
      when not has_schema_privilege(n.oid, 'usage') or not has_table_privilege(c.oid, 'select')
        or row_security_active(c.oid) then 'forbidden' end,
    (select string_agg('t.' || quote_ident(attname), ', ' order by attnum) from pg_attribute
      where attrelid = c.oid and attnum = any (i.indkey)),
    (select quote_ident(attname) from pg_attribute
      where attrelid = c.oid and attnum = i.indkey[0] and atttypid in (20, 21, 23) and exists (select from pg_depend
        where refclassid = 'pg_class'::regclass and refobjid = c.oid and refobjsubid = attnum
          and classid = 'pg_class'::regclass and (select relkind from pg_class where oid = objid) = 'S'))
  from tables join pg_class c on c.oid = root join pg_namespace n on n.oid = c.relnamespace
    left join pg_index i on i.indrelid = c.oid and i.indisprimary
  order by 2, 3`

export const nameOf = (database: string, main: string, schema: string, table: string): string =>
  (database !== main ? `${database}.${schema}.` : schema === 'public' ? '' : `${schema}.`) + table

export async function readTables(
  { select }: Connection,
  known: SqlTables,
  { database, main, isRead = () => true }: { database: string; main: string; isRead?: (name: string) => boolean },
): Promise<Tables> {
  await select(`${BEGIN}; set local jit = off; set local max_parallel_workers_per_gather = 0`)
  const listed = (await select(TABLES, true)).map((row) => tableOf(row, database, main))
  const tables = await known.read(
    listed.filter(({ name }) => isRead(name)),
    select,
  )
  await select('rollback')
  return tables
}

export const LOCKED = say.locked
const OBSTACLES = { locked: LOCKED, remote: say.remote, forbidden: say.forbidden }

function tableOf([members, schema, name, from, obstacle, key, serial]: Rows[number], database: string, main: string) {
  const hashOf = (columns: string): string => `left(md5(row(${columns})::text), 16)`
  return {
    name: nameOf(database, main, schema!, name!),
    from: from!,
    identity: key ? hashOf(key) : `''::text`,
    content: hashOf('t.*'),
    version: `hashtext(t.xmin::text || t.ctid::text) # t.tableoid::int`,
    bytes: `(select sum(pg_table_size(id)) from unnest('{${members}}'::oid[]) id)`,
    serial: serial ?? null,
    obstacle: obstacle ? OBSTACLES[obstacle as keyof typeof OBSTACLES] : null,
  } satisfies SqlTable
}
