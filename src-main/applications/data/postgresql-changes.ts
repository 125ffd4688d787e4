/** Reads the lines of `test_decoding`, the output plugin that comes with PostgreSQL and needs no publication. */

export type Operation = 'INSERT' | 'UPDATE' | 'DELETE' | 'TRUNCATE'

/** By column; undefined = a large value that an update has left alone. */
export type Tuple = Map<string, string | null | undefined>

const NAME = String.raw`(?:"[^"]*")+|[^\s."[\]:,]+`
const TABLE = String.raw`(?:${NAME})\.(?:${NAME})`
const HEAD = new RegExp(String.raw`^table (${TABLE}(?:, ${TABLE})*): (INSERT|UPDATE|DELETE|TRUNCATE):`)
const COLUMN = new RegExp(String.raw` (?:(old-key|new-tuple):|(${NAME})\[(?:"[^"]*"|[^"])+?\]:(B?'|\S+))`, 'y')

export interface Head {
  /** as SQL, such as `public."Order"`. Only `TRUNCATE` has several */
  tables: string[]
  operation: Operation
  length: number
}

/** Returns null for a line that is no change. */
export function headOf(line: string): Head | null {
  const [whole, tables, operation] = HEAD.exec(line) ?? []
  if (whole === undefined) return null
  return { tables: tables!.match(new RegExp(TABLE, 'g'))!, operation: operation as Operation, length: whole.length }
}

/** The old row lacks its nulls. Unless the table's replica identity is full, it has at most the key. */
export function tuplesOf(line: string, head: Head): { old?: Tuple; new?: Tuple } {
  const tuples: { old?: Tuple; new?: Tuple } = {}
  let side: 'old' | 'new' = head.operation === 'DELETE' ? 'old' : 'new'
  if (line.length === head.length) tuples[side] = new Map()
  COLUMN.lastIndex = head.length
  for (let found; (found = COLUMN.exec(line));) {
    const [, mark, name, word] = found
    if (mark) {
      side = mark === 'old-key' ? 'old' : 'new'
      tuples[side] = new Map()
      continue
    }
    let value = word === 'null' ? null : word === 'unchanged-toast-datum' ? undefined : word
    if (word!.endsWith("'")) {
      const end = endOfText(line, COLUMN.lastIndex)
      value = line.slice(COLUMN.lastIndex, end).replaceAll("''", "'")
      COLUMN.lastIndex = end + 1
    }
    ;(tuples[side] ??= new Map()).set(unquoted(name!), value)
  }
  return tuples
}

/** Returns the schema and the name of a table that is given as SQL. */
export const partsOf = (table: string): string[] => table.match(new RegExp(NAME, 'g'))!.map(unquoted)

const unquoted = (name: string): string => (name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name)

/** A regular expression would run out of stack on a long value. */
function endOfText(line: string, from: number): number {
  let end = line.indexOf("'", from)
  while (end >= 0 && line[end + 1] === "'") end = line.indexOf("'", end + 2)
  return end < 0 ? line.length : end
}
