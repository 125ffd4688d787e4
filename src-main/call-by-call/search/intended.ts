/** Matches the entries of a request's `intended` with what an attempt has shown. */
import { calleeOf } from '@shared/call-by-call/settings'
import type { EffectDifference } from '@shared/call-by-call/effects'
import type { Try } from '@shared/run/records/attempt'
import { namesFor } from '@shared/protocols/call-name'
import type { Intended } from '@shared/workload/intended'
import { briefName, wasAccepted } from './calls'
import { effectsOf, nameOf } from './effects'
import type { Footprint } from './footprint'
import type { Suspicion } from './suspicion'

/** Returns the entries whose keys all apply, apart from `effect`. */
export function applyingEntries(
  entries: readonly Intended[],
  { kind, isByRepeat, faults }: Suspicion,
  sent: Try,
): Intended[] {
  if (entries.length === 0) return []
  const namesOf = ({ call }: { call: string }): string[] => [call, briefName(call)]
  const done = [...effectsOf([sent]).map(({ name }) => name), ...sent.calls.filter(wasAccepted).flatMap(namesOf)]
  return entries.filter(
    ({ finding, call, undoneBy, byRepeat }) =>
      (byRepeat === undefined || byRepeat === isByRepeat) &&
      (finding === undefined || finding === kind) &&
      (call === undefined || faults.flatMap(namesOf).some((name) => matches(call, name))) &&
      (undoneBy === undefined || done.some((name) => matches(undoneBy, name))),
  )
}

/**
 * Whether an entry names an effect. A column can also be named by the statement that increments it, or by its table.
 * But a table doesn't excuse an increment that is made twice.
 */
export function covers({ effect: pattern }: Intended, effect: EffectDifference, { writes }: Footprint): boolean {
  const { kind, at, name, column, count, expected } = effect
  const statements = writes.filter(
    ({ link, call }) => kind === 'increments' && calleeOf(link) === at && call.includes(name) && call.includes(column!),
  )
  const whole = kind === 'shown' || (kind === 'increments' && count > expected) ? [] : [name]
  const names = [nameOf(effect), ...whole, ...statements.map(({ call }) => call)]
  return pattern !== undefined && names.some((one) => matches(pattern, one))
}

const matches = (pattern: string, name: string): boolean => namesFor(name).some((one) => fits(pattern, one))

/** In a pattern, `*` stands for any text. */
function fits(pattern: string, name: string): boolean {
  const parts = pattern.split('*')
  if (parts.length === 1) return pattern === name
  let at = parts[0]!.length
  for (const part of parts.slice(1, -1)) {
    const found = name.indexOf(part, at)
    if (found < 0) return false
    at = found + part.length
  }
  return name.startsWith(parts[0]!) && name.slice(at).endsWith(parts.at(-1)!)
}
