/** Converts client operations to rows and back. */
import type { DegradedRead, OperationRecord } from '@shared/run/records/operation'

/**
 * Bits of the column `applies`. A set bit means that the field exists, so that null ("key absent") differs from a
 * missing field.
 */
const APPLIES = { expect: 1, result: 2, prior: 4 } as const

/** The fields that are columns as they are. */
type Plain = Pick<
  OperationRecord,
  'client' | 'op' | 'outcome' | 'intended_ns' | 'start_ns' | 'end_ns' | 'settled_ns' | 'node' | 'attempts'
>

export interface OperationRow extends Plain, Record<'value' | 'expect' | 'result' | 'prior' | 'error', string | null> {
  /** empty for a request without a key */
  key: string
  status: number | null
  applies: number
  swapped: number | null
  log_index: number | null
  censored: number
  checked: number
  /** JSON */
  degraded: string | null
}

const COLUMNS = [
  ...['client', 'key', 'op', 'outcome', 'intended_ns', 'start_ns', 'end_ns', 'settled_ns', 'value', 'applies'],
  ...[
    'expect',
    'result',
    'prior',
    'swapped',
    'log_index',
    'censored',
    'checked',
    'node',
    'attempts',
    'error',
    'degraded',
    'status',
  ],
]

export const INSERT_OPERATION = `INSERT INTO operation (run_id, ${COLUMNS.join(', ')}) VALUES (@run_id, ${COLUMNS.map((name) => `@${name}`).join(', ')})`

/** @see operationsByKey */
export const SELECT_OPERATIONS_BY_ID = `SELECT ${COLUMNS.map((name) => `operation.${name}`).join(', ')} FROM json_each(?) AS wanted CROSS JOIN operation ON operation.id = wanted.value`

/** Operations with equal starts keep the order in which they were recorded. */
export const SELECT_OPERATIONS = `SELECT ${COLUMNS.join(', ')} FROM operation WHERE run_id = ? ORDER BY start_ns, id`

export function rowOf(operation: OperationRecord): OperationRow {
  const {
    value = null,
    expect,
    result,
    prior,
    error = null,
    swapped,
    index = null,
    censored,
    checked,
    degraded,
  } = operation
  return {
    ...operation,
    key: operation.key ?? '',
    status: operation.status ?? null,
    settled_ns: Math.round(operation.settled_ns),
    value,
    applies:
      (expect === undefined ? 0 : APPLIES.expect) |
      (result === undefined ? 0 : APPLIES.result) |
      (prior === undefined ? 0 : APPLIES.prior),
    expect: expect ?? null,
    result: result ?? null,
    prior: prior ?? null,
    swapped: swapped === undefined ? null : Number(swapped),
    log_index: index,
    censored: Number(censored),
    checked: Number(checked),
    error,
    degraded: degraded === undefined ? null : JSON.stringify(degraded),
  }
}

export const operationOf = (row: OperationRow): OperationRecord => operationWith(row, (text) => text)

/**
 * Returns a reader that keeps each text only once. Clients, keys and nodes repeat in every row, and a value also occurs
 * in the answers of later operations.
 */
export function operationReader(): (row: OperationRow) => OperationRecord {
  const texts = new Map<string, string>()
  const once = <T extends string | null>(text: T): T => {
    if (text === null) return text
    const known = texts.get(text)
    if (known === undefined) texts.set(text, text)
    return (known as T | undefined) ?? text
  }
  return (row) => operationWith(row, once)
}

/** @param text is applied to each text */
function operationWith(row: OperationRow, text: <T extends string | null>(text: T) => T): OperationRecord {
  return {
    client: text(row.client),
    ...(row.key !== '' && { key: text(row.key) }),
    op: text(row.op),
    outcome: text(row.outcome),
    intended_ns: row.intended_ns,
    start_ns: row.start_ns,
    end_ns: row.end_ns,
    settled_ns: row.settled_ns,
    censored: row.censored === 1,
    checked: row.checked === 1,
    node: text(row.node),
    attempts: row.attempts,
    ...(row.value !== null && { value: text(row.value) }),
    ...(row.applies & APPLIES.expect && { expect: text(row.expect) }),
    ...(row.applies & APPLIES.result && { result: text(row.result) }),
    ...(row.applies & APPLIES.prior && { prior: text(row.prior) }),
    ...(row.swapped !== null && { swapped: row.swapped === 1 }),
    ...(row.log_index !== null && { index: row.log_index }),
    ...(row.status !== null && { status: row.status }),
    ...(row.error !== null && { error: text(row.error) }),
    ...(row.degraded !== null && { degraded: JSON.parse(row.degraded) as DegradedRead }),
  }
}
