/**
 * Learns the footprint of a request: the calls that it makes and what it leaves, each time that it is sent without a
 * fault. The first sending doesn't count, because it fills caches and opens connections.
 */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import type { RequestAttempt, RequestOrder, SeenCall, Try } from '@shared/run/records/attempt'
import { type Background, ownCalls } from './background'
import { callKey, callsApplication, isInTransaction, nameKey, writesTo } from './calls'
import { type Incidental, type Surroundings, whyIncidental } from './incidental'
import { countIn, dataEffects, effectKey, effectsOf } from './effects'
import { pathsOf } from './shapes'

export type Watch = RequestOrder['until']

export interface Footprint {
  /** the last of the sendings that it was learned from */
  example: Try
  /** the calls that each try without a fault has made, in the order of the example */
  calls: SeenCall[]
  effects: Effect[]
  ignored: { effect: Effect; why: Incidental }[]
  /** the paths that had a value in each answer */
  content: string[]
  /** the `nameKey` of the statements that a transaction surrounds */
  inTransactions: ReadonlySet<string>
  /** `settled` if some of the work is done after the links have become quiet */
  until: Watch
}

export type Learning =
  | { state: 'learning'; until: Watch }
  | { state: 'failing'; attempt: RequestAttempt }
  | { state: 'learned'; tries: Try[]; until: Watch }

/** A footprint is learned from this many sendings. */
const STEADY = 3
const SETTLED_MAX = 5

/**
 * Says whether a request has to be sent again. The first sending is watched for the whole time to settle, and the next
 * ones until the links are quiet. If they leave different things, a worker may be late, so all further ones settle too.
 *
 * @param healthy the attempts of the request so far
 */
export function learningOf(healthy: readonly RequestAttempt[], surroundings: Surroundings): Learning {
  const failed = healthy.slice(1).find(({ first }) => first?.answer.outcome !== 'ok')
  if (failed) return { state: 'failing', attempt: failed }
  if (healthy.length <= STEADY) return { state: 'learning', until: healthy.length === 0 ? 'settled' : 'quiet' }
  const triesUntil = (watch: Watch): Try[] => healthy.flatMap(({ until, first }) => (until === watch && first) || [])
  const [quiet, settled] = [triesUntil('quiet'), triesUntil('settled')]
  const agree = (tries: readonly Try[]): boolean => new Set(tries.map((one) => summaryOf(one, surroundings))).size === 1
  if (settled.length > 0 && agree([...quiet, settled.at(-1)!]))
    return { state: 'learned', tries: quiet, until: 'quiet' }
  if (settled.length >= STEADY && agree(settled.slice(-2)))
    return { state: 'learned', tries: settled.slice(-2), until: 'settled' }
  if (settled.length < SETTLED_MAX) return { state: 'learning', until: 'settled' }
  return { state: 'learned', tries: settled.slice(-STEADY), until: 'settled' }
}

function summaryOf(sent: Try, surroundings: Surroundings): string {
  const own = effectsOf([sent], new Set()).filter((effect) => whyIncidental(effect, sent, surroundings) === null)
  return own
    .map((effect) => `${effect.count} ${effectKey(effect)}`)
    .sort()
    .join('\n')
}

export function footprintOf(tries: readonly Try[], until: Watch, surroundings: Surroundings): Footprint {
  const example = tries.at(-1)!
  const made = tries.map((one) => new Set(ownCalls(one, surroundings.background).map(callKey)))
  const calls = ownCalls(example, surroundings.background).filter((call) => made.every((all) => all.has(callKey(call))))
  const inTransactions = new Set(calls.filter((call) => isInTransaction(call, calls)).map(nameKey))
  const left = tries.map((one) => effectsOf([one], inTransactions))
  const all = [...new Map(left.flat().map((effect) => [effectKey(effect), effect])).values()]
  const judged = all.map((effect) => {
    const isSteady = left.every((effects) => countIn(effects, effect) === effect.count)
    return { effect, why: whyIncidental(effect, example, surroundings) ?? (isSteady ? null : ('unsteady' as const)) }
  })
  const steady = judged.filter(({ why }) => why === null).map(({ effect }) => effect)
  const paths = tries.map(({ answer }) => pathsOf(answer.shape ?? ''))
  return {
    example,
    calls,
    effects: steady.filter((effect) => isEvidence(effect, steady, calls)),
    ignored: judged.flatMap(({ effect, why }) => (why === null || effect.kind === 'increments' ? [] : { effect, why })),
    content: paths[0]!.filter((path) => paths.every((others) => others.includes(path))),
    inTransactions,
    until,
  }
}

/** Returns the changes of the data that neither the request without a fault nor the idle system makes. */
export function otherEffects(sent: Try, { effects, ignored }: Footprint, { moving }: Background): Effect[] {
  const usual = new Set([...effects, ...ignored.map(({ effect }) => effect)].map(effectKey))
  return dataEffects(sent).filter((effect) => !usual.has(effectKey(effect)) && !moving.has(effectKey(effect)))
}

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
 * A call counts only where nothing better is known. If the called service goes on to change a store or another service,
 * that shows what the call has done. An increment counts only in a table whose updates do.
 */
function isEvidence({ kind, at, name }: Effect, steady: readonly Effect[], calls: readonly SeenCall[]): boolean {
  const callee = calleeOf(at)
  if (kind === 'increments')
    return steady.some((one) => one.kind === 'updated' && one.at === callee && writesTo(name, one.name))
  if (kind !== 'calls') return true
  const later = calls.slice(calls.findIndex(({ link, call }) => link === at && call === name) + 1)
  const leadsToEffect = (call: SeenCall): boolean =>
    callsApplication(call) ||
    steady.some((one) => one.at === calleeOf(call.link) && call.call.includes(one.name.split(/[*.]/)[0]!))
  return !later.some((call) => callerOf(call.link) === callee && call.isChanging && leadsToEffect(call))
}
