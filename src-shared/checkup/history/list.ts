/** Derives the list of a system's weaknesses from its check-ups, and says what a further check-up changes in it. */
import type { Acceptance } from '../../descriptions/sections/accepted'
import { KNOWN_STATES } from '../../vocabulary/checkup'
import { withAccepted } from '../accepted'
import type { Checkup } from '../checkup'
import { byHarm, isExpected, weaknessesOf } from '../harm'
import type { Weakness } from '../weaknesses'
import type { EarlierWeakness, KnownWeakness, Sighting } from './history'
import { matchesOf, presenceOf } from './presence'
import { retestOf } from './retest'

/** An entry with the check-up that last showed it, and the weakness as that one has stored it. */
export interface Tracked {
  known: KnownWeakness
  source: Checkup
  stored: Weakness
}

/**
 * Returns the open weaknesses first, and among them the worst.
 *
 * @param checkups those of one system, in any order
 * @param accepted what its description accepts today; by default, what it accepted in the last check-up
 */
export function trackWeaknesses(checkups: readonly Checkup[], accepted?: readonly Acceptance[]): Tracked[] {
  const inOrder = checkups.toSorted((a, b) => a.started.localeCompare(b.started))
  const all = inOrder.reduce<Tracked[]>(updated, [])
  const bare = all.map(({ known: { weakness } }) => withoutReason(weakness))
  const { weaknesses } = withAccepted([], bare, accepted ?? inOrder.at(-1)?.accepted ?? [])
  return all
    .map(({ known, ...rest }, at): Tracked => {
      const weakness = { ...weaknesses[at]!, retest: known.weakness.retest }
      const state = known.state === 'open' && weakness.accepted !== undefined ? 'accepted' : known.state
      return { ...rest, known: { ...known, weakness, state } }
    })
    .sort((a, b) => byUrgency(a.known, b.known))
}

const withoutReason = ({ accepted: _, ...weakness }: Weakness): Weakness => weakness

const byUrgency = (a: KnownWeakness, b: KnownWeakness): number =>
  KNOWN_STATES.indexOf(a.state) - KNOWN_STATES.indexOf(b.state) ||
  byHarm(a.weakness, b.weakness) ||
  (a.number ?? 0) - (b.number ?? 0)

/** Returns the list after a further check-up. */
function updated(before: readonly Tracked[], checkup: Checkup): Tracked[] {
  const now: Sighting = { checkup: checkup.checkup, started: checkup.started }
  const answers = before.map((entry) => ({
    entry,
    matches: matchesOf(entry.stored, entry.source, checkup),
    ...presenceOf(entry.stored, entry.source, checkup),
  }))
  const unseen = answers.flatMap(({ entry, answer, sentence }): Tracked[] => {
    const { ended: _, ...known } = entry.known
    if (answer === 'still-there') return []
    if (known.state === 'gone' || known.state === answer) return [entry]
    // One that was obsolete is open again when its place is back.
    if (answer === 'unknown') return [{ ...entry, known: { ...known, state: stateOf(known.weakness) } }]
    return [{ ...entry, known: { ...known, state: answer, ended: { ...now, sentence } } }]
  })
  let last = Math.max(0, ...before.map(({ known }) => known.number ?? 0))
  const taken = new Set<number>()
  const seen = weaknessesOf(checkup).flatMap((stored): Tracked[] => {
    const same = answers.filter(({ matches }) => matches.includes(stored))
    const earlier = same.filter(({ answer }) => answer === 'still-there').map(({ entry }) => entry.known)
    if (same.length > 0 && earlier.length === 0) return [] // the expected rest of one that is gone
    const known = seenAgain(stored, checkup, earlier)
    const kept = earlier.find(({ number }) => number !== undefined && !taken.has(number))?.number
    const number = kept ?? (known.state === 'expected' ? undefined : ++last)
    if (number !== undefined) taken.add(number)
    return [{ known: { ...(number !== undefined && { number }), ...known }, source: checkup, stored }]
  })
  return [...unseen, ...seen]
}

/** @param earlier the entries that it continues; none = it is new */
function seenAgain(stored: Weakness, checkup: Checkup, earlier: readonly KnownWeakness[]): KnownWeakness {
  const now: Sighting = { checkup: checkup.checkup, started: checkup.started }
  const [first = now] = earlier.map(({ first_seen }) => first_seen).sort((a, b) => a.started.localeCompare(b.started))
  const cameBack = earlier.some(({ state }) => state === 'gone') ? now : earlier[0]?.came_back
  const ids = new Set(earlier.flatMap(({ id, earlier_ids }) => [...earlier_ids, id]))
  const confirmed = stored.confirmed || earlier.some(({ state, weakness }) => state !== 'gone' && weakness.confirmed)
  return {
    id: stored.id,
    earlier_ids: [...ids].filter((id) => id !== stored.id),
    state: stateOf(stored),
    weakness: { ...stored, confirmed, retest: retestOf(stored, checkup) },
    first_seen: first,
    last_seen: now,
    ...(cameBack && { came_back: cameBack }),
  }
}

const stateOf = (weakness: Weakness): 'open' | 'expected' => (isExpected(weakness) ? 'expected' : 'open')

/**
 * Returns what a check-up says about the weaknesses that were asked for, were open, or have changed their state. It
 * also returns the ids of those that no earlier check-up has shown, and the numbers of all.
 *
 * @param before the list without this check-up
 * @param asked the ids of the entries that a recheck looks for
 */
export function changesBy(
  checkup: Checkup,
  before: readonly Tracked[],
  asked: readonly string[] = [],
): Required<Pick<Checkup, 'earlier' | 'new_weaknesses' | 'numbers'>> {
  const earlier = before.flatMap(({ known: { id, state }, stored, source }): EarlierWeakness[] => {
    const { answer, sentence } = presenceOf(stored, source, checkup)
    const [today] = answer === 'still-there' ? matchesOf(stored, source, checkup) : []
    const isAsked = asked.includes(id)
    const isBack = state === 'gone' && today !== undefined && stateOf(today) === 'open'
    const isFixed = state === 'accepted' && answer === 'gone'
    if (!isAsked && !isBack && !isFixed && state !== 'open') return []
    const marks = { ...(isAsked && { is_asked: true as const }), ...(isBack && { is_back: true as const }) }
    return [{ id: today?.id ?? id, title: (today ?? stored).title, answer, sentence, ...marks }]
  })
  const listed = before.filter(({ known }) => known.number !== undefined)
  const old = listed.flatMap(({ stored, source }) => matchesOf(stored, source, checkup))
  const added = weaknessesOf(checkup).filter((one) => !old.includes(one) && stateOf(one) === 'open')
  const numbers = updated(before, checkup).flatMap(({ known: { id, number } }) =>
    number === undefined ? [] : [[id, number] as const],
  )
  return { earlier, new_weaknesses: added.map(({ id }) => id), numbers: Object.fromEntries(numbers) }
}
