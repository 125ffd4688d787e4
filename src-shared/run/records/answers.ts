/** How the successful answers to a request have differed from those before the first fault. No value is recorded. */

/**
 * - `missing`: a field that all earlier answers had.
 * - `type`: it has another type, or the body is no longer JSON, a page or a text.
 * - `null`: it is null for the first time.
 * - `undefined`: it shows a word such as `undefined` or `NaN` for the first time.
 * - `blank`: it is 0 or an empty text for the first time.
 */
export type DepartureKind = 'missing' | 'type' | 'null' | 'undefined' | 'blank'

export interface Departure {
  how: DepartureKind
  /** such as `items[].price`; empty = the whole body */
  field: string
}

/** Only for a request that doesn't check its content itself. */
export interface ComparedAnswers {
  op: string
  /** the answers came during this fault, or after it and before the next one */
  fault: string
  answers: number
  /** those that could not be compared: varying pages and texts, long bodies, and departures among too few answers */
  unjudged: number
  /** those that are too frequent to be chance, the most telling first */
  departures: (Departure & { answers: number })[]
}
