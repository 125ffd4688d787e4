/** What all journals have in common: the record of a fault, and reading JSON whose shape nobody has checked. */
import type { Text } from '@shared/languages/text'

/** What a journal shows about the effect of a fault. `text` says it in words, for the report. */
export interface JournalEvidence {
  /**
   * - `applied`: the engine reports that it has injected the fault.
   * - `scheduled`: its turn came, and the journal doesn't say whether it hit anything.
   * - `failed`: it was not injected, or not completely.
   */
  kind: 'applied' | 'scheduled' | 'failed'
  text: Text
}

export interface JournalMoment {
  /** id of the fault in the plan */
  id: string
  /** when the engine began to inject it, and when it had; ms since 1970 */
  requestedMs: number
  effectiveMs: number
  /** null = it never ended, or nobody knows */
  endedMs: number | null
  /** for a fault with several objects: when the first of them ended */
  firstEndedMs?: number
  evidence: JournalEvidence
  /** the user has written the journal, and so vouches for the effect */
  isStated?: true
  /** why it could not be undone */
  undoFailure?: Text
  /** symbolic name in the plan's calls → node */
  roles?: Record<string, string>
}

export type JsonObject = Record<string, unknown>

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns the value under a path of keys; undefined = there is none. */
export const valueAtKeys = (value: unknown, ...keys: string[]): unknown =>
  keys.reduce((part, key) => (isObject(part) ? part[key] : undefined), value)

/** Returns the list under a path of keys; it is empty if there is none. */
export function listAt(value: unknown, ...keys: string[]): unknown[] {
  const found = valueAtKeys(value, ...keys)
  return Array.isArray(found) ? found : []
}

/** Returns the text under a path of keys; it is empty if there is none. */
export function textAt(value: unknown, ...keys: string[]): string {
  const found = valueAtKeys(value, ...keys)
  return typeof found === 'string' ? found : ''
}

const QUOTE_MAX = 300

/** Returns the last line of what another program has printed, fit for a report; it is empty if there is none. */
export const lastLine = (text: string): string =>
  text
    .trim()
    .split('\n')
    .at(-1)!
    .replaceAll(/\p{Cc}+/gu, ' ')
    .slice(0, QUOTE_MAX)
