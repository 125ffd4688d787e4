/** Compares what one sending has left, or a sending and its repeat together, with the footprint. */
import type { Effect, EffectDifference } from '@shared/call-by-call/effects'
import type { SeenAnswer, Try } from '@shared/run/records/attempt'
import type { Doubt } from '@shared/vocabulary/call-by-call'
import {
  type Cell,
  cellsByPlace,
  type Column,
  effectKey,
  isFlag,
  precise,
  REFUSED,
  stepOf,
  timesChanged,
} from './columns'
import { callEffects, canDouble, countIn, effectsOf, netCount } from './effects'
import type { Footprint } from './footprint'
import { expires } from './incidental'

export type Extent = Record<'doubled' | 'missing' | 'present' | 'differences', EffectDifference[]>

/** `sure` leaves out each difference that may be harmless. `possible` has them all. */
export type Certainty = 'sure' | 'possible'

const ACCEPTED = 202

/** Whether the effect may also be missing. With another doubt, only more of it, or it alone, may be harmless. */
const isDispensable = (doubt: Doubt | undefined): boolean =>
  doubt === 'expiring' || doubt === 'read' || doubt === 'content' || doubt === 'opaque'

/** 202 promises that the work will be done, even where the request expects another status. */
export const isSuccess = ({ outcome, status }: SeenAnswer): boolean => outcome === 'ok' || status === ACCEPTED

export function extentOf(tries: readonly Try[], footprint: Footprint, certainty: Certainty = 'sure'): Extent {
  const last = tries.at(-1)!
  const isSure = certainty === 'sure'
  const [left, cells] = [effectsOf(tries, footprint), cellsByPlace(tries)]
  const usual = [...footprint.effects, ...footprint.ignored.map(({ effect }) => effect)]
  const doubtOf = (effect: Effect): Doubt | undefined => (isSure ? footprint.doubts.get(effectKey(effect)) : undefined)
  const sureCalls = isSure ? callEffects(tries, footprint.fields, 'atLeast') : null
  const compared = (effect: Effect): EffectDifference => {
    const { count: expected } = effect
    const own = cells.get(effectKey(effect)) ?? []
    const found = netCount(effect, left, usual)
    // A switch that is flipped twice has its old value again.
    const isFlipped = found === 0 && isSuccess(last.answer) && own.some(({ from, to }) => from === to && isFlag(to))
    const most = isFlipped ? 2 * expected : found
    const least = sureCalls && effect.kind === 'calls' ? countIn(sureCalls, effect) : doubtOf(effect) ? 0 : most
    const count = Math.min(most, Math.max(expected, least))
    return { ...effect, expected, count, ...valuesOf(own, footprint.columns.get(effectKey(effect)), expected) }
  }
  const all = footprint.effects
    .filter((effect) => !isDispensable(doubtOf(effect)) && isShown(effect, last))
    .map(compared)
  // Where all that a request leaves is in the stores, a reading request that says more is only a question.
  const stored = footprint.effects.filter(({ kind }) => kind !== 'shown')
  const needsViews = !isSure || stored.length === 0 || stored.some(({ kind }) => kind === 'calls')
  // A cache is cleared again if it was filled in between.
  const isTellingTwice = (one: Effect): boolean =>
    one.kind === 'shown' ? needsViews : one.kind !== 'removed' || !expires(one, footprint.example)
  const doubled = preferringStores([
    ...all.filter((one) => canDouble(one) && one.count > one.expected && isTellingTwice(one)),
    ...upserted([...cells.values()].flat(), footprint).filter(({ values }) => !isSure || values!.usual !== 1),
  ])
  const missing = preferringStores(all.filter((one) => one.count < one.expected))
  // A text in an answer may also change by itself.
  const isProof = (one: Effect): boolean => one.kind !== 'shown' || footprint.columns.get(effectKey(one))?.steps != null
  const present = preferringStores(all.filter((one) => one.count > 0 && !doubtOf(one) && isProof(one)))
  return { doubled, missing, present, differences: [...doubled, ...missing] }
}

/** Whether the records of a sending would show each effect that the stores and calls have, or else any that users see. */
export function isReadable(sent: Try, { effects }: Footprint): boolean {
  const { stores, unseen, leftOut, changes } = sent
  const others = effects.filter(({ kind }) => kind !== 'shown')
  if (others.length === 0) return effects.length === 0 || effects.some((effect) => isShown(effect, sent))
  return others.every(({ kind, at, name, column }) => {
    if (kind === 'calls') return leftOut === undefined
    const isHidden = unseen.some(
      ({ store, table, extent }) => store === at && (table ?? name) === name && (extent === 'all' || kind !== 'added'),
    )
    const isOnlyCounted = changes.some((one) => one.store === at && one.table === name && one.changed > 0 && !one.cells)
    return stores.includes(at) && !isHidden && !(column !== undefined && isOnlyCounted)
  })
}

/**
 * Returns the footprint without the values that a later sending without faults doesn't leave either. A list stops growing
 * when its page is full, and a random value may have been the same three times.
 */
export function withoutUnsteady(footprint: Footprint, controls: readonly Try[]): Footprint {
  const good = controls.filter((sent) => sent.answer.outcome === 'ok' && sent.isQuiet && isReadable(sent, footprint))
  const left = good.map((sent) => ({ sent, effects: effectsOf([sent], footprint) }))
  const isUnsteady = (effect: Effect): boolean => {
    const isValue = effect.kind === 'shown' || effect.column !== undefined || footprint.doubts.has(effectKey(effect))
    return isValue && left.some(({ sent, effects }) => isShown(effect, sent) && countIn(effects, effect) < effect.count)
  }
  const unsteady = footprint.effects.filter(isUnsteady)
  if (unsteady.length === 0) return footprint
  return {
    ...footprint,
    effects: footprint.effects.filter((effect) => !unsteady.includes(effect)),
    ignored: [...footprint.ignored, ...unsteady.map((effect) => ({ effect, why: 'unsteady' as const }))],
  }
}

/** False for a place in the answer of a reading request that could not be asked, or was refused. */
export const isShown = ({ kind, at, name }: Effect, { views = [] }: Try): boolean =>
  kind !== 'shown' ||
  views.some(
    ({ request, cells }) => request === at && (name === REFUSED || !cells.some((one) => one.column === REFUSED)),
  )

/** Reading requests are named only if nothing else shows the difference, and each with one place. */
function preferringStores(effects: readonly EffectDifference[]): EffectDifference[] {
  const others = effects.filter(({ kind }) => kind !== 'shown')
  return others.length > 0 ? others : Array.from(Map.groupBy(effects, ({ at }) => at).values(), ([first]) => first!)
}

/** Returns the numbers of the row that has changed most often. */
function valuesOf(
  cells: readonly Cell[],
  column: Column | undefined,
  expected: number,
): Pick<EffectDifference, 'values'> {
  const [cell] = cells.toSorted((a, b) => timesChanged(b, column) - timesChanged(a, column))
  const step = cell?.sort === 'number' ? stepOf(cell) : null
  if (!cell || !column || !step) return {}
  const [from, to, times] = [Number(cell.from), Number(cell.to), timesChanged(cell, column)]
  const usualStep = column.steps?.find((one) => Math.sign(one) === Math.sign(step)) ?? column.steps?.[0]
  const inferred = column.meaning === 'amount' && times > 0 ? (step / times) * (expected / column.rows) : undefined
  const moved = usualStep ?? inferred
  return { values: { from, to, ...(moved !== undefined && { usual: precise(from + moved) }) } }
}

/** An upsert that adds a row without a fault adds to that row when it runs again. */
function upserted(cells: readonly Cell[], { effects, columns, ignored }: Footprint): EffectDifference[] {
  return cells.flatMap(({ place, sort, from, to, writes }): EffectDifference[] => {
    const key = effectKey(place)
    if (sort !== 'number' || !from || columns.has(key) || ignored.some(({ effect }) => effectKey(effect) === key))
      return []
    const count = precise(Number(to) / Number(from))
    const isAdded = effects.some(({ kind, at, name }) => kind === 'added' && at === place.at && name === place.name)
    if (!isAdded || count !== writes + 1) return []
    return [
      { ...place, kind: 'increments', count, expected: 1, values: { from: 0, to: Number(to), usual: Number(from) } },
    ]
  })
}
