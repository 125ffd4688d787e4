/** Decides which suspicions only the user can judge, and with which entry under `intended` the user answers. */
import { calleeOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import type { Doubt } from '@shared/vocabulary/call-by-call'
import { briefName, callsApplication, outermostFailure } from './calls'
import { effectKey } from './columns'
import { unusualChanges } from './doubts'
import { nameOf } from './effects'
import type { Footprint } from './footprint'
import { pathsOf } from './shapes'
import type { Question, Suspicion } from './suspicion'

/** Returns null if it is a bug whatever the application means to do. */
export function questionAbout(suspicion: Suspicion, sent: Try, footprint: Footprint): Question | null {
  const { kind, certainty, subjects, differences, lacking } = suspicion
  if (certainty === 'possible') {
    const doubtOf = (effect: Effect): Doubt | undefined => footprint.doubts.get(effectKey(effect))
    // If a part that is sure was left, the question is about what is missing.
    const isPartSure = subjects.some((one) => doubtOf(one) === undefined) && kind === 'half-done'
    const concerned = isPartSure ? [...differences, ...subjects] : [...subjects, ...differences]
    const effect = concerned.find((one) => doubtOf(one) !== undefined || one.kind === 'calls') ?? concerned[0]!
    // What has no doubt of its own is a call that may have acted once, a step in an answer, or the counter of an upsert.
    const doubt =
      doubtOf(effect) ?? (effect.kind === 'calls' ? 'calls' : effect.kind === 'shown' ? 'content' : 'counter')
    const about = nameOf(effect)
    if (effect.count < effect.expected)
      return { doubt, about, fate: effect.kind === 'removed' ? 'kept' : 'missing', entry: { effect: about } }
    // If more of it is harmless, it may still matter that it is missing.
    return {
      doubt,
      about,
      fate: effect.count > effect.expected ? 'twice' : 'alone',
      entry: { finding: kind, effect: about },
    }
  }
  const broken = sent.calls.findLast(({ hitBy }) => hitBy !== undefined)
  if (broken && lacking.length > 0 && isFallback(outermostFailure(broken, sent.calls), sent, footprint)) {
    const about = briefName(broken.call)
    return { doubt: 'fallback', about, fate: 'missing', entry: { finding: kind, call: about } }
  }
  const undoing =
    kind === 'half-done' && unusualChanges(sent, footprint).find((call) => mayUndo(call, subjects, sent, footprint))
  if (!undoing) return null
  const about = briefName(undoing.call)
  return { doubt: 'undone', about, fate: 'alone', entry: { finding: kind, undoneBy: about } }
}

/**
 * Whether an answer that lacks content says something new, such as "degraded", or only leaves out the part of another
 * service. If a store fails, an answer without its rows claims that there are none.
 */
function isFallback(broken: SeenCall, { answer }: Try, { content, example }: Footprint): boolean {
  const [paths, usual] = [answer, example.answer].map(({ shape = '' }) => pathsOf(shape))
  const hasNews = paths!.some((path) => !usual!.includes(path))
  return hasNews || (callsApplication(broken) && paths!.some((path) => content.includes(path)))
}

/** Whether a call that only the fault has led to goes to a service that has acted, or changes a table that was left. */
function mayUndo(call: SeenCall, left: readonly Effect[], { changes }: Try, { writes }: Footprint): boolean {
  if (callsApplication(call)) return writes.some(({ link }) => link === call.link)
  const isLeft = (table: string): boolean => left.some(({ at, name }) => at === calleeOf(call.link) && name === table)
  return changes.some(({ table, cells }) => cells !== undefined && isLeft(table) && call.call.includes(table))
}
