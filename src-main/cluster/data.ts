/** The protocol `data` of a system: how the engine looks into its databases, beside the links, so that no fault acts. */
import type { Text } from '@shared/languages/text'
import type { Committed } from '@shared/call-by-call/data/writes'

/** No method rejects. Each has a time limit, and says why it has no answer. */
export interface Data {
  /** Returns all that was committed before this call, and after the previous one. The first call finds no changes. */
  committed(): Promise<Committed>
  /**
   * Runs one statement that only reads, in the store that has this service's name. For Redis it is a command.
   *
   * @param values those of its `${name}`. They are passed as parameters, so that they stay values. Only SQL takes null
   */
  query(store: string, statement: string, values?: QueryValues): Promise<QueryAnswer>
  /**
   * Runs a command of the description in its folder. `${db.url}` and the like lead directly to that service.
   *
   * @param values those of its other `${name}`. A value never adds an argument
   */
  run(command: string, values?: Values): Promise<CommandAnswer>
  /** Ends its connections and commands. It precedes the shutdown of the nodes, since PostgreSQL waits for its clients. */
  close(): void
}

export type Values = Readonly<Record<string, string>>

export type QueryValues = Readonly<Record<string, string | null>>

export type QueryAnswer = ({ kind: 'rows' } & Table) | NoAnswer

/** Of many rows, only so many are kept. */
export const ANSWER_ROWS_MAX = 10_000

export interface Table {
  columns: Column[]
  /** each value is the text that the server has sent, or null for NULL */
  rows: (string | null)[][]
  /** Redis has replied with an array, whose elements are the rows */
  isList?: true
}

/** A column of an answer, as the server describes it. */
export interface Column {
  /**
   * - `boolean`: its values are `true` and `false`, or in MySQL 1 and 0.
   * - `tiny`: MySQL's `tinyint`, which often stands for a boolean.
   * - `count`: what `count(…)` returns. An `integer` may be a count too, and a `number` is a sum or the like.
   * - `total`: known to be the `sum`, `min`, `max` or `avg` of a column, and of no condition. So even 0 shows a row.
   */
  type: 'boolean' | 'tiny' | 'count' | 'integer' | 'total' | 'number' | 'other'
  /** true for a column of a table or a view, and no expression of the query */
  isStored: boolean
}

/** `output` is the beginning of its standard output. A command that was killed has no answer. */
export type CommandAnswer = { kind: 'exited'; code: number; output: string } | NoAnswer

export interface NoAnswer {
  kind: 'unknown'
  why: Text
}
