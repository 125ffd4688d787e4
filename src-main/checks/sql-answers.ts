/**
 * Says what the answer to a check's SQL has found, from the types and values of its columns. The text of the statement
 * plays no part. An answer that can mean two things is `unclear`.
 */
import { ANSWER_ROWS_MAX, type Column, type Table } from '../cluster/data'

export interface Meaning {
  /** for a query without `is`. `false`: it has found a row, which says no */
  presence: 'there' | 'nothing' | 'false' | 'unclear'
  /** how many things it has found. `single`: it would give one value for any number of them */
  rows: number | 'single' | 'unclear'
  /** true if the query's first value is a count */
  isCount: boolean
}

/** - `listing`: a row for each thing. - `count`: their number. - `single`: another value about all of them, such as a sum. */
type Form = 'listing' | 'count' | 'single'

/** Whether the types leave open what kind of query it is, so that `meaningOfSql` can use a control. */
export const needsControl = ({ columns: [first], rows }: Table): boolean =>
  rows.length > 0 && first !== undefined && !first.isStored && first.type !== 'count'

/**
 * @param control the answer to the same query with NULL for each value of the request, so that no row matches. A listing
 *   then has no row, a count is 0, and a sum is NULL. Absent = there is none
 */
export function meaningOfSql(answer: Table, control?: Table): Meaning {
  const form = formOf(answer.columns[0], control)
  // A view may count for the query. Then its only column is no proof of one row.
  const columns = answer.columns.map((one, _, all) =>
    all.length === 1 && one.type === 'count' ? { ...one, isStored: false } : one,
  )
  const table = { ...answer, columns }
  return { presence: presenceIn(table, form), rows: rowsIn(table, form), isCount: form === 'count' }
}

function formOf(first: Column | undefined, control: Table | undefined): Form {
  if (first === undefined || first.isStored) return 'listing'
  if (first.type === 'count') return 'count'
  if (control === undefined) return first.type === 'integer' ? 'count' : 'single'
  if (control.rows.length !== 1) return 'listing'
  return first.type !== 'boolean' && numberIn(control.rows[0]![0]) === 0 ? 'count' : 'single'
}

function presenceIn({ columns, rows }: Table, form: Form): Meaning['presence'] {
  const all = new Set(rows.map((row) => presenceInRow(row, columns, form)))
  if (all.has('false')) return 'false'
  // A row beyond those that were kept may say no.
  if (all.size > 1 || (rows.length >= ANSWER_ROWS_MAX && columns[0]?.type === 'boolean')) return 'unclear'
  return [...all][0] ?? 'nothing'
}

function presenceInRow(row: Table['rows'][number], columns: readonly Column[], form: Form): Meaning['presence'] {
  const [first, ...others] = columns
  if (first === undefined) return 'there'
  const presence = presenceOf(row[0]!, first, form)
  if (others.length === 0 || (presence !== 'there' && !first.isStored)) return presence
  // `select *` lists a row whatever it holds. A further condition or count may be what the check is about.
  const deniesToo = ({ type, isStored }: Column, at: number): boolean =>
    !isStored && (type === 'boolean' || type === 'count') && !isTrue(row[at + 1])
  return presence === 'false' || others.some(deniesToo) ? 'unclear' : 'there'
}

function presenceOf(value: string | null, { type, isStored }: Column, form: Form): Meaning['presence'] {
  if (type === 'boolean' || (type === 'tiny' && !isStored))
    return isTrue(value) ? 'there' : form === 'listing' ? 'false' : 'nothing'
  if (value === null) return form === 'listing' ? 'unclear' : 'nothing'
  if (value === 'false') return 'unclear' // as text or JSON
  const number = numberIn(value)
  const isValue = type === 'total' || (isStored && type !== 'tiny')
  if (number === 0) return form === 'count' ? 'nothing' : isValue ? 'there' : 'unclear'
  return form === 'count' && number < 0 ? 'unclear' : 'there'
}

function rowsIn({ columns, rows }: Table, form: Form): Meaning['rows'] {
  if (rows.length !== 1) return rows.length
  if (form === 'single') return 'single'
  const row = rows[0]!
  const count = form === 'count' ? numberIn(row[0] ?? '0') : 1
  // With GROUP BY, one row can stand for several, as in `select ref, count(*)`.
  const mayHideRows = ({ type, isStored }: Column, at: number): boolean => {
    if (isStored || (at === 0 && form === 'count')) return false
    if (type === 'boolean') return at === 0 && !isTrue(row[at])
    return (at === 0 ? type !== 'other' : type === 'count' || type === 'integer') && numberIn(row[at]) > 1
  }
  if (!Number.isInteger(count) || count < 0) return 'unclear'
  return count <= 1 && columns.some(mayHideRows) ? 'unclear' : count
}

/** NaN = it is not a number. */
const numberIn = (value: string | null | undefined): number => (value?.trim() ? Number(value) : NaN)

/** In MySQL, each number but 0 is true. */
const isTrue = (value: string | null | undefined): boolean => value === 'true' || Math.abs(numberIn(value)) > 0
