/**
 * Learns the footprint of a request: the calls that it makes and what it leaves, each time that it is sent without a
 * fault. The first sending doesn't count, because it fills caches and opens connections.
 */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import type { RequestAttempt, RequestOrder, SeenCall, Try } from '@shared/run/records/attempt'
import type { Doubt } from '@shared/vocabulary/call-by-call'
import { type Background, ownCalls } from './background'
import { callKey, handsWorkOn, isCommit, isDelivery, isInTransaction, isPublish, nameKey, wayOf } from './calls'
import { cellsOf, effectKey, learnColumns } from './columns'
import { callCountedBy, countIn, dataEffects, effectsOf, type Scale, UNLEARNED } from './effects'
import {
  doubtAbout,
  expires,
  type Incidental,
  isTelling,
  type Sample,
  type Surroundings,
  whyIncidental,
} from './incidental'
import { isLeftWaiting } from './messages'
import { learnFields } from './repeats'
import { pathsOf } from './shapes'

export type Watch = RequestOrder['until']

export interface Footprint extends Scale {
  /** the last of the sendings that it was learned from */
  example: Try
  background: Background
  /** the calls that each try without a fault has made, in the order of the example */
  calls: SeenCall[]
  /** those of them that may write. A `SELECT` can, through a function, and so can any call of gRPC */
  writes: SeenCall[]
  effects: Effect[]
  /** by `effectKey`: why a difference in it is only a question */
  doubts: ReadonlyMap<string, Doubt>
  ignored: { effect: Effect; why: Incidental }[]
  /** the reading requests that show its effects */
  views: string[]
  /** the paths that had a value in each answer */
  content: string[]
  /** `settled` if some of the work is done after the links have become quiet */
  until: Watch
}

export type Learning =
  | ({ state: 'learning' } & Pick<RequestOrder, 'until' | 'varied'>)
  | { state: 'failing'; attempt: RequestAttempt }
  | { state: 'learned'; footprint: Footprint }

/** A footprint is learned from this many sendings. */
const STEADY = 3
const SETTLED_MAX = 5
const VARIED_MAX = 4
/** Each of them is sent before and after each attempt. */
const VIEWS_MAX = 3

/**
 * Says whether a request has to be sent again. The first sending is watched for the whole time to settle, and the next
 * ones until the links are quiet. If they leave different things, a worker may be late, so all further ones settle too.
 * Last, its values are varied one by one, if that may show what a change means.
 *
 * @param healthy the attempts of the request so far
 * @param early what was known when it was first sent. Later attempts must not reopen the learning
 */
export function learningOf(healthy: readonly RequestAttempt[], early: Surroundings, all: Surroundings): Learning {
  const plain = healthy.filter(({ varied }) => varied === undefined)
  const failed = plain.slice(1).find(({ first }) => first?.answer.outcome !== 'ok')
  if (failed) return { state: 'failing', attempt: failed }
  if (plain.length <= STEADY) return { state: 'learning', until: plain.length === 0 ? 'settled' : 'quiet' }
  const steady = steadyTries(plain, early)
  if (steady === null) return { state: 'learning', until: 'settled' }
  const variations = healthy.filter(({ varied }) => varied !== undefined)
  // A check of the answer may expect the usual value.
  const varied = variations.flatMap(({ first }) => (first && (first.answer.status ?? Infinity) < 400 ? first : []))
  const footprint = footprintOf(steady.tries, varied, steady.until, all)
  const hasRows = all.isIdempotent && footprint.effects.some(({ kind }) => kind === 'added')
  const hasUnits = [...footprint.columns.values()].some(({ meaning }) => meaning === 'count' || meaning === 'countdown')
  const isOpen = (hasRows || hasUnits) && variations.length < Math.min(plain.at(-1)!.variable ?? 0, VARIED_MAX)
  return isOpen
    ? { state: 'learning', until: steady.until, varied: variations.length }
    : { state: 'learned', footprint }
}

/** Returns the tries to learn from; null = more are needed. */
function steadyTries(plain: readonly RequestAttempt[], early: Surroundings): { tries: Try[]; until: Watch } | null {
  const triesUntil = (watch: Watch): Try[] => plain.flatMap(({ until, first }) => (until === watch && first) || [])
  const [quiet, settled] = [triesUntil('quiet'), triesUntil('settled')]
  const agree = (tries: readonly Try[]): boolean => new Set(tries.map((one) => summaryOf(one, early))).size === 1
  if (settled.length > 0 && agree([...quiet, settled.at(-1)!])) return { tries: quiet, until: 'quiet' }
  if (settled.length >= STEADY && agree(settled.slice(-2))) return { tries: settled.slice(-2), until: 'settled' }
  return settled.length < SETTLED_MAX ? null : { tries: settled.slice(-STEADY), until: 'settled' }
}

/** Has only what would show a late worker. What a read leaves differs with the state of the caches. */
function summaryOf(example: Try, surroundings: Surroundings): string {
  const sample = { ...surroundings, ...UNLEARNED, example, overwrites: false, calls: example.calls }
  const isWork = (effect: Effect): boolean =>
    effect.kind !== 'shown' && !expires(effect, example) && whyIncidental(effect, sample) === null
  return (surroundings.isRead ? [] : effectsOf([example]).filter(isWork))
    .map((effect) => `${effect.count} ${effectKey(effect)}`)
    .sort()
    .join('\n')
}

function footprintOf(tries: readonly Try[], varied: readonly Try[], until: Watch, around: Surroundings): Footprint {
  const { background } = around
  const example = tries.at(-1)!
  const made = tries.map((one) => new Set(ownCalls(one, background).map(callKey)))
  const calls = ownCalls(example, background).filter((call) => made.every((all) => all.has(callKey(call))))
  const scale = { columns: learnColumns(tries, varied), fields: learnFields(tries.map((one) => one.calls)) }
  const overwrites = [example, ...varied].some(({ changes }) =>
    changes.some(({ changed, cells }) => changed > 0 && cells?.some(({ isCopy }) => isCopy)),
  )
  const sample: Sample = { ...around, ...scale, example, overwrites, calls: tries.flatMap((one) => one.calls) }
  const left = tries.map((one) => effectsOf([one], scale))
  const judged = distinct(left.flat()).map((effect) => {
    const isSteady = !isEntry(effect, scale) && left.every((effects) => countIn(effects, effect) === effect.count)
    return { effect, why: whyIncidental(effect, sample) ?? (isSteady ? null : ('unsteady' as const)) }
  })
  const steady = judged.filter(({ why }) => why === null).map(({ effect }) => effect)
  const ofReads = judged.flatMap(({ effect, why }) => (why === 'read' && callCountedBy(effect, calls)) || [])
  const writes = writingCalls(calls, tries, new Set(ofReads.map(nameKey)))
  const shown = steady.filter((effect) => effect.kind === 'shown' && isTelling(effect, sample))
  const views = [...new Set(shown.map(({ at }) => at))].slice(0, VIEWS_MAX)
  const isOpaque = (effect: Effect): boolean => callCountedBy(effect, calls)?.kind === 'opaque'
  // If there is only one call that can have caused what the reading requests show, they say more than the call.
  const isExplained = shown.length > 0 && steady.filter(({ kind }) => kind !== 'shown').length === 1
  const isStandIn = (effect: Effect): boolean =>
    isEvidence(effect, steady, { calls, writes, example }) && !(isExplained && isOpaque(effect))
  const isLast = ({ at }: Effect): boolean => !writes.some(({ link }) => callerOf(link) === calleeOf(at))
  const isWorthNaming = (effect: Effect, why: Incidental): boolean =>
    effect.kind !== 'shown' && (!isOpaque(effect) || (why !== 'read' && isStandIn(effect) && isLast(effect)))
  const effects = [
    ...steady.filter((effect) => effect.kind !== 'shown' && isStandIn(effect)),
    ...shown.filter(({ at }) => views.includes(at)),
  ]
  const touched = cellsOf([example]).flatMap(({ sort, place }) => (sort === 'time' ? { ...place, count: 1 } : []))
  const paths = tries.map(({ answer }) => pathsOf(answer.shape ?? ''))
  return {
    ...{ ...scale, example, background, calls, writes, effects, views, until },
    doubts: new Map(
      effects.flatMap((effect) => {
        const doubt = doubtAbout(effect, effects, sample)
        return doubt ? [[effectKey(effect), doubt] as const] : []
      }),
    ),
    ignored: [
      ...judged.flatMap(({ effect, why }) => (why !== null && isWorthNaming(effect, why) ? { effect, why } : [])),
      ...[...Map.groupBy(shown, ({ at }) => at).keys()]
        .slice(VIEWS_MAX)
        .map((at) => ({ effect: { kind: 'shown' as const, at, name: '', count: 1 }, why: 'unasked' as const })),
      ...distinct(touched).map((effect) => ({ effect, why: 'touched' as const })),
    ],
    content: paths[0]!.filter((path) => paths.every((others) => others.includes(path))),
  }
}

/** Whether a new entry has another number each time, as an id in a set does. The added row stands for it. */
function isEntry(effect: Effect, { columns }: Scale): boolean {
  const column = columns.get(effectKey(effect))
  return effect.kind !== 'shown' && column !== undefined && column.isNew && column.hidesRepeats
}

const distinct = (effects: readonly Effect[]): Effect[] => [
  ...new Map(effects.map((effect) => [effectKey(effect), effect])).values(),
]

/**
 * If a store commits more often than the calls ask it to, any read outside a transaction may be the one that writes.
 *
 * @param ofReads the `nameKey` of the calls that reading requests make too
 */
function writingCalls(calls: readonly SeenCall[], tries: readonly Try[], ofReads: ReadonlySet<string>): SeenCall[] {
  const isAlone = (call: SeenCall): boolean => !isInTransaction(call, calls)
  const hasHiddenWrites = (store: string): boolean => {
    const asked = calls.filter((call) => calleeOf(call.link) === store && call.isChanging && isAlone(call))
    return tries.every(({ commits }) => (commits?.[store] ?? 0) > asked.length)
  }
  const isSilentTransaction = (call: SeenCall): boolean =>
    calls.every((one) => one.link !== call.link || !one.isChanging || isCommit(one))
  return calls.filter((call) => {
    if (call.kind === 'opaque') return !ofReads.has(nameKey(call))
    if (call.isChanging || call.kind !== 'read') return call.isChanging || isDelivery(call)
    const store = calleeOf(call.link)
    return isAlone(call)
      ? hasHiddenWrites(store)
      : isSilentTransaction(call) && tries[0]!.commits?.[store] !== undefined
  })
}

/** Returns the changes of the data that neither the request without a fault nor the idle system makes. */
export function otherEffects(sent: Try, { effects, ignored, background }: Footprint): Effect[] {
  const usual = new Set([...effects, ...ignored.map(({ effect }) => effect)].map(effectKey))
  return dataEffects(sent).filter((one) => !usual.has(effectKey(one)) && !background.moving.has(effectKey(one)))
}

/** Returns the new rows that the request doesn't leave otherwise, such as a waiting job or a row of an outbox. */
export const leftOver = (sent: Try, footprint: Footprint): Effect[] =>
  otherEffects(sent, footprint).filter((effect) => effect.kind === 'added' && !expires(effect, sent))

/**
 * Returns the `effectKey` of the effects that have turned out to be work in progress, such as a job in its queue: a
 * later sending without faults lacks them, and has left other new rows instead.
 */
export function inProgress(controls: readonly Try[], footprint: Footprint): Set<string> {
  const usual = [...footprint.effects, ...footprint.ignored.map(({ effect }) => effect)]
  const isNew = (effect: Effect): boolean => effect.kind === 'added' && countIn(usual, effect) === 0
  const further = controls.filter((sent) => sent.answer.outcome === 'ok' && dataEffects(sent).some(isNew))
  const lacking = further.flatMap((sent) => {
    const left = dataEffects(sent)
    return footprint.effects.filter((effect) => effect.kind === 'added' && countIn(left, effect) === 0)
  })
  return new Set(lacking.map(effectKey))
}

/**
 * A call counts only where nothing better is known. If its receiver goes on to change a store or another service, that
 * shows what the call has done. An opaque call has only read if its receiver has used a store, and left it as it was.
 */
function isEvidence(
  effect: Effect,
  steady: readonly Effect[],
  { calls, writes, example }: Pick<Footprint, 'calls' | 'writes' | 'example'>,
): boolean {
  if (effect.kind !== 'calls') return true
  const counted = callCountedBy(effect, calls)
  if (counted && isPublish(counted)) return isLeftWaiting(counted, calls)
  const further = calls
    .slice(counted ? calls.indexOf(counted) + 1 : 0)
    .filter((call) => callerOf(wayOf(call)) === calleeOf(effect.at))
  if (counted?.kind === 'opaque' && further.some(({ link }) => example.stores.includes(calleeOf(link)))) return false
  const leadsToEffect = (call: SeenCall): boolean =>
    (handsWorkOn(call) && call.kind !== 'opaque') ||
    steady.some((one) => one.kind !== 'shown' && (one.at === calleeOf(call.link) || callCountedBy(one, [call])))
  return !further.some((call) => writes.includes(call) && leadsToEffect(call))
}
