/** Counts what a request has left behind, in the data and at the services that it has called. */
import { calleeOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import { traitsOf } from '@shared/protocols/protocols'
import type { Observation, SeenCall } from '@shared/run/records/attempt'
import { serviceAnswerOf } from '@shared/run/records/call-outcomes'
import { callsApplication, isIncrement, nameKey, wasAccepted, wasCommitted, writesTo } from './calls'

export const effectKey = ({ kind, at, name }: Omit<Effect, 'count'>): string => `${kind} ${at} ${name}`

export const countIn = (effects: readonly Effect[], wanted: Omit<Effect, 'count'>): number =>
  effects.find(({ kind, at, name }) => kind === wanted.kind && at === wanted.at && name === wanted.name)?.count ?? 0

/** Returns the effects of one sending, or of a sending and its repeat together. */
export const effectsOf = (tries: readonly Observation[], inTransactions: ReadonlySet<string>): Effect[] => [
  ...summed(tries.flatMap(dataEffects)),
  ...callEffects(tries.flatMap(({ calls }) => calls)),
  ...summed(tries.flatMap((one) => increments(one, inTransactions))),
]

export const dataEffects = ({ changes }: Observation): Effect[] =>
  changes.flatMap(({ store: at, table: name, gained, lost, changed }) => {
    const counts = [
      ['added', gained],
      ['removed', lost],
      ['updated', changed],
    ] as const
    return counts.filter(([, count]) => count > 0).map(([kind, count]) => ({ kind, at, name, count }))
  })

/** Calls with the same idempotency key count once. */
function callEffects(calls: readonly SeenCall[]): Effect[] {
  const accepted = calls.filter((call) => callsApplication(call) && call.isChanging && wasAccepted(call))
  return [...Map.groupBy(accepted, nameKey).values()].map((same) => ({
    kind: 'calls',
    at: same[0]!.link,
    name: same[0]!.call,
    count: new Set(same.map(({ keyHash }, index) => keyHash ?? index)).size,
  }))
}

/**
 * A row that is updated twice is still one updated row, so the statements that add to a column are counted.
 *
 * @param inTransactions the `nameKey` of the statements that act only with a later `COMMIT`
 */
function increments({ calls, changes }: Observation, inTransactions: ReadonlySet<string>): Effect[] {
  const hasChanged = ({ link, call }: SeenCall): boolean =>
    changes.some(({ store, table, changed }) => changed > 0 && store === calleeOf(link) && writesTo(call, table))
  return calls
    .filter((call) => call.isChanging && !serviceAnswerOf(call)?.isEmpty && wasAccepted(call) && isIncrement(call.call))
    .filter((call) => hasChanged(call) && (!inTransactions.has(nameKey(call)) || wasCommitted(call, calls)))
    .map(({ link, call }) => ({ kind: 'increments', at: link, name: call, count: 1 }))
}

const summed = (effects: readonly Effect[]): Effect[] =>
  [...Map.groupBy(effects, effectKey).values()].map((same) => ({
    ...same[0]!,
    count: same.reduce((sum, { count }) => sum + count, 0),
  }))

/** Returns how often an effect has happened, without the rows that were added and removed again beyond the footprint. */
export function netCount(effect: Effect, seen: readonly Effect[], footprint: readonly Effect[]): number {
  const count = countIn(seen, effect)
  if (effect.kind !== 'added' && effect.kind !== 'removed') return count
  const opposite = { ...effect, kind: effect.kind === 'added' ? 'removed' : 'added' } as const
  return Math.max(0, count - Math.max(0, countIn(seen, opposite) - countIn(footprint, opposite)))
}

/** Whether more of an effect means that something was done twice. More updated rows are other rows. */
export const canDouble = ({ kind, name }: Effect): boolean =>
  kind !== 'updated' && !(kind === 'calls' && traitsOf('http').idempotent!.test(name))

/** Whether less of an effect means that something is missing. For an increment, the updated row shows that. */
export const canLack = ({ kind }: Effect): boolean => kind !== 'increments'
