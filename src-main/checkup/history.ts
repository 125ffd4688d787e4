/** Reads the list of a system's weaknesses from its stored check-ups, and chooses what a recheck runs. */
import { realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import type { Checkup, CheckupSubject } from '@shared/checkup/checkup'
import type { KnownWeakness } from '@shared/checkup/history/history'
import { changesBy, type Tracked, trackWeaknesses } from '@shared/checkup/history/list'
import { missingPart } from '@shared/checkup/history/presence'
import { conclusionOfRecheck } from '@shared/checkup/history/recheck'
import { linksIn, retestsOf } from '@shared/checkup/history/retest'
import { valuesKey } from '@shared/checkup/overview/overview'
import type { Retest } from '@shared/checkup/weaknesses'
import { isFileReference } from '@shared/descriptions/in-plan'
import type { Acceptance } from '@shared/descriptions/sections/accepted'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { callGraphOf } from '@shared/result/maps/call-graph'
import { descriptionBeside } from '../applications/loading/compose-files'
import { readSystem, systemPath } from '../applications/loading/read-system'
import type { ChosenSystem } from '../plans/system-plan'
import type { Store } from '../store/store'
import { namesIn } from './coverage'
import type { Examined } from './progress'

const { errors } = message.recheck

/**
 * Returns the check-ups of a system, with any values of `--set`, the newest first.
 * @param system a name, or the whole path of a file
 */
export function checkupsOf(store: Store, system: string): Checkup[] {
  const all = store.studies.list('checkup').flatMap(({ result }) => (result as Checkup | null) ?? [])
  const own = identityOf(system)
  const names = [...new Set(all.map(({ subject }) => subject.system))].filter((one) => identityOf(one) === own)
  return all.filter(({ subject }) => names.includes(subject.system))
}

/** A compose file stays the same system when it gets a description beside it, and a file when a link leads to it. */
export function identityOf(system: string): string {
  if (!isFileReference(system)) return system
  const path = systemPath(system, homedir())
  try {
    return realpathSync(descriptionBeside(path) ?? path)
  } catch {
    return path // the file is gone
  }
}

/** Returns the check-ups that share the list of a system with these values. */
const historyOf = (store: Store, { system, set }: ChosenSystem): Checkup[] =>
  checkupsOf(store, system).filter(({ subject }) => valuesKey(subject.set) === valuesKey(set))

/** Returns the list of a system. @throws FaultlineError if it has no check-up with these values */
export function requireWeaknesses(store: Store, chosen: ChosenSystem): Tracked[] {
  const own = historyOf(store, chosen)
  if (own.length > 0) return trackWeaknesses(own, acceptedBy(chosen.system))
  const sets = checkupsOf(store, chosen.system).map(({ subject }) => subject.set)
  const others = [...Map.groupBy(sets, valuesKey).values()].map(([newest]) => newest!)
  const remedy = others.length > 0 ? errors.otherValues(others) : errors.runFirst
  throw new FaultlineError('not-found', errors.noCheckup(chosen.system, [...chosen.set]), remedy)
}

/** Returns what the description accepts today; undefined = it can't be read, or the system has none. */
export function acceptedBy(system: string): readonly Acceptance[] | undefined {
  if (!isFileReference(system)) return undefined
  const { found } = readSystem(system, homedir())
  return 'description' in found ? (found.description.accepted ?? []) : undefined
}

/**
 * @param names numbers of the list, or ids; empty = all that are open
 * @throws FaultlineError for a name that the list lacks
 */
export function chooseWeaknesses(all: readonly Tracked[], names: readonly string[]): Tracked[] {
  if (names.length === 0) return all.filter(({ known }) => known.state === 'open')
  const chosen = names.flatMap((name) => {
    const exact = all.filter(({ known }) => known.id === name || String(known.number) === name)
    const named = exact.length > 0 ? exact : all.filter(({ known }) => aliasesOf(known).includes(name))
    if (named.length === 0) throw new FaultlineError('usage', errors.unknown(name), errors.seeList)
    return named
  })
  return [...new Set(chosen)]
}

const aliasesOf = ({ earlier_ids, weakness: { other_ids = [], former_id } }: KnownWeakness): string[] => [
  ...earlier_ids,
  ...other_ids,
  ...(former_id === undefined ? [] : [former_id]),
]

/** Turns a check-up into the recheck of these weaknesses. It leaves out what the system no longer has. */
export function asRecheck(examined: Examined, chosen: readonly Tracked[]): Examined {
  const graph = callGraphOf(examined.plan)
  const now = { ...(graph && { graph }), coverage: namesIn(examined.plan) }
  const remaining = (retest: Retest): Retest =>
    retest.kind !== 'timeouts'
      ? retest
      : {
          ...retest,
          links: retest.links.filter((link) => linksIn(now).includes(link)),
          requests: retest.requests.filter((name) => now.coverage.requests.includes(name)),
        }
  const again: CheckupSubject['again'] = chosen
    .filter(({ stored, source }) => missingPart(stored, source, now) === null)
    .flatMap(({ stored, source }) =>
      retestsOf(stored, source).map((one) => ({ weakness: stored.id, retest: remaining(one) })),
    )
  return { ...examined, subject: { ...examined.subject, again }, asked: chosen.map(({ known }) => known.id) }
}

/** Returns a function that adds to a result what it says about the weaknesses of the check-ups before it. */
export function comparingWithEarlier(store: Store, { subject, asked }: Examined): (result: Checkup) => Checkup {
  const [stored, accepted] = [historyOf(store, subject), acceptedBy(subject.system)]
  return (result) => {
    // A check-up that continues is stored already.
    const before = stored.filter(({ started }) => started < result.started)
    if (before.length === 0) return result
    const compared = { ...result, ...changesBy(result, trackWeaknesses(before, accepted), asked) }
    return asked ? { ...compared, ...conclusionOfRecheck(compared) } : compared
  }
}
