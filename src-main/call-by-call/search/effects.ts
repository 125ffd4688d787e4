/** Counts what a request has left behind: in the stores, at the services that it has called, and in what users read. */
import type { Effect } from '@shared/call-by-call/effects'
import { traitsOf } from '@shared/protocols/protocols'
import type { Observation, SeenCall } from '@shared/run/records/attempt'
import { handsWorkOn, nameKey, wasAccepted, wasCommitted, wayOf } from './calls'
import { type Cell, cellsByPlace, type Column, effectKey, type Place, type Sent, timesChanged } from './columns'
import { type CallFields, timesActed } from './repeats'

/** What the sendings without a fault have shown about how effects are counted. */
export interface Scale {
  /** by `effectKey` */
  columns: ReadonlyMap<string, Column>
  fields: CallFields
}

export const UNLEARNED: Scale = { columns: new Map(), fields: new Map() }

export function countIn(effects: readonly Effect[], wanted: Place): number {
  const key = effectKey(wanted)
  return effects.find((one) => one.name === wanted.name && effectKey(one) === key)?.count ?? 0
}

/** Returns the effects of one sending, or of a sending and its repeat together. Calls count as often as they may have acted. */
export const effectsOf = (tries: readonly Sent[], { columns, fields }: Scale = UNLEARNED): Effect[] => [
  ...summed(tries.flatMap(rowEffects)),
  ...[...cellsByPlace(tries)].flatMap(([key, cells]) => columnEffect(cells, columns.get(key))),
  ...callEffects(tries, fields, 'atMost'),
]

/** Returns what has changed in the stores. */
export const dataEffects = (sent: Observation): Effect[] =>
  effectsOf([sent]).filter(({ kind }) => kind !== 'calls' && kind !== 'shown')

/** Updated rows count only where their columns are not known. */
const rowEffects = ({ changes }: Observation): Effect[] =>
  changes.flatMap(({ store: at, table: name, gained, lost, changed, cells }) => {
    const counts = [
      ['added', gained],
      ['removed', lost],
      ['updated', cells ? 0 : changed],
    ] as const
    return counts.filter(([, count]) => count > 0).map(([kind, count]) => ({ kind, at, name, count }))
  })

/** More rows than usual are other rows, so only the ones that have changed most often count. */
function columnEffect(cells: readonly Cell[], column: Column | undefined): Effect[] {
  const times = cells.map((cell) => timesChanged(cell, column)).sort((a, b) => b - a)
  const count = times.slice(0, column?.rows).reduce((sum, one) => sum + one, 0)
  const { place } = cells[0]!
  const isIncrement = place.kind === 'updated' && column !== undefined && column.meaning !== 'set'
  return count > 0 ? [{ ...place, ...(isIncrement && { kind: 'increments' }), count }] : []
}

export function callEffects(tries: readonly Observation[], fields: CallFields, bound: 'atLeast' | 'atMost'): Effect[] {
  const accepted = tries.flatMap(({ calls }) =>
    calls.filter((call) => handsWorkOn(call) && wasAccepted(call) && wasCommitted(call, calls)),
  )
  return [...Map.groupBy(accepted, nameKey).values()].map((same) => ({
    kind: 'calls',
    at: wayOf(same[0]!),
    name: same[0]!.call,
    count: timesActed(same, fields)[bound],
  }))
}

/** Returns the first of the calls that an effect counts; undefined = it counts none of them. */
export const callCountedBy = ({ kind, at, name }: Place, calls: readonly SeenCall[]): SeenCall | undefined =>
  kind === 'calls' ? calls.find((call) => wayOf(call) === at && call.call === name) : undefined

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

/** Whether an update is known only from snapshots, which show neither its columns nor how often it was made. */
export const isRowUpdate = ({ kind, column }: Place): boolean => kind === 'updated' && column === undefined

/** Whether more of an effect means that something was done twice. */
export const canDouble = (effect: Effect): boolean =>
  !isRowUpdate(effect) && !(effect.kind === 'calls' && traitsOf('http').idempotent!.test(effect.name))

/** Returns the name by which sentences and `intended` refer to an effect: `orders`, or `accounts.balance`. */
export const nameOf = ({ kind, at, name, column }: Place): string =>
  kind === 'shown' ? `${at}.${name || '(body)'}` : column === undefined ? name : `${name}.${column}`
