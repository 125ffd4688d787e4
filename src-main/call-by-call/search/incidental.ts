/**
 * Weighs the effects of a request by their behavior, never by their names. Some happen in passing, and are no part of
 * its footprint. Of others, only the user can say whether they matter.
 */
import { SOME_TIME } from '@shared/call-by-call/data/changes'
import type { Effect } from '@shared/call-by-call/effects'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import type { Doubt } from '@shared/vocabulary/call-by-call'
import type { Background } from './background'
import { isDelivery, nameKey } from './calls'
import { type Column, effectKey, FOUND, isSum, mentionedField, REFUSED } from './columns'
import { callCountedBy, type Scale } from './effects'
import { createsSomething, returnsNothing } from './repeats'

/**
 * - `moving`: it also changes without a request.
 * - `read`: a request that only reads causes it too.
 * - `expiring`: a read has left keys with a time to live, as in a cache.
 * - `touched`: it is a time, which gets a later one.
 * - `opaque`: a call that may only read has the same answer each time, and nothing else shows an effect.
 * - `unsteady`: it differs from one request to the next.
 * - `unasked`: it shows in a further reading request, which is not sent.
 */
export type Incidental = 'moving' | 'read' | 'expiring' | 'touched' | 'opaque' | 'unsteady' | 'unasked'

export interface Surroundings {
  background: Background
  /** the `effectKey` of all that other requests, which only read, have changed */
  ofReads: ReadonlySet<string>
  isRead: boolean
  isIdempotent: boolean
}

/** A request without a fault, and what is known about it. */
export type Sample = Surroundings &
  Scale & {
    example: Try
    /** of all sendings that it was learned from */
    calls: readonly SeenCall[]
    /** it copies its values into a row that exists */
    overwrites: boolean
  }

/** Returns why an effect of a request without faults is incidental; null = it isn't. */
export function whyIncidental(effect: Effect, sample: Sample): Incidental | null {
  const { background, ofReads, isRead, fields } = sample
  const [key, call] = [effectKey(effect), callCountedBy(effect, sample.calls)]
  if (call ? background.calls.has(nameKey(call)) : background.moving.has(key)) return 'moving'
  if (isAmount(sample.columns.get(key))) return null
  const isOpaque = call?.kind === 'opaque'
  if (ofReads.has(key) || (isRead && call && (isOpaque || !createsSomething(call, fields)))) return 'read'
  // A method that returns nothing is called for its effect.
  if (isOpaque && !createsSomething(call, fields) && !returnsNothing(call)) return 'opaque'
  return isRead && expires(effect, sample.example) ? 'expiring' : null
}

/**
 * Returns why a difference in an effect may be harmless; null = it is a bug.
 *
 * @param all the effects of the footprint
 */
export function doubtAbout(effect: Effect, all: readonly Effect[], sample: Sample): Doubt | null {
  const { example, columns, fields, isRead, isIdempotent } = sample
  const { kind, at } = effect
  const column = columns.get(effectKey(effect))
  const stored = all.flatMap((one) => (one.kind !== 'shown' && columns.get(effectKey(one))) || [])
  if (isAmount(column)) return null
  if (kind === 'shown' && isNewView(at, example) && column?.meaning === 'set') return 'content'
  if (expires(effect, example)) return 'expiring'
  // A read that takes from a balance or a quota is a write.
  if (isRead && !stored.some((one) => isAmount(one) || one.meaning === 'countdown')) return 'read'
  if (column?.meaning === 'count') return 'counter'
  if (column?.meaning === 'varies') return 'varies'
  if (column?.value === SOME_TIME) return 'time'
  if (kind === 'calls') {
    const call = callCountedBy(effect, example.calls)
    if (call?.kind === 'opaque') return 'opaque'
    const mayStoreNothing = call?.fingerprints && call.keyHash === undefined && !createsSomething(call, fields)
    return mayStoreNothing || (call && isDelivery(call)) ? 'calls' : null
  }
  const isOverwrite = isIdempotent && sample.overwrites && !stored.some(isAmount)
  return kind === 'added' && isOverwrite ? 'history' : null
}

/**
 * Whether a place in an answer tells anything. In an answer about a new thing, an id is no effect. A list stops growing
 * when its page is full, so it isn't counted where a new value of the request shows the same. Its sums
 * count only if nothing else in the answer changes and no store has new rows: they also move with the entries that come
 * into a full page, until all of these are alike.
 */
export function isTelling({ at, name }: Effect, { example, columns }: Sample): boolean {
  const column = columns.get(effectKey({ kind: 'shown', at, name }))
  const { cells, isNew } = example.views!.find(({ request }) => request === at)!
  if (isSum(name))
    return !isNew && cells.every((cell) => isSum(cell.column)) && example.changes.every(({ gained }) => gained === 0)
  const fresh = cells
    .filter((cell) => mentionedField(cell.column) !== undefined && !cell.from)
    .map((cell) => cell.column)
  const isTally = name.endsWith('[]') || mentionedField(name) !== undefined
  if (!isNew) return !isTally || fresh.length === 0 || fresh.includes(name)
  return name !== REFUSED && (name === FOUND || column?.steps != null || column?.value !== undefined)
}

export const expires = ({ at, name }: Effect, { changes }: Try): boolean =>
  changes.some((change) => change.store === at && change.table === name && change.expires)

const isAmount = (column: Column | undefined): boolean => column?.meaning === 'amount' && !column.isNew

/** Whether a reading request could be sent only after the write, with a value that the write has kept. */
export const isNewView = (request: string, { views = [] }: Try): boolean =>
  views.some((view) => view.request === request && view.isNew)
