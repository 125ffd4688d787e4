/** Applies the weaknesses that a description accepts to a check-up, and decides what fails it. */
import type { Acceptance } from '../descriptions/sections/accepted'
import type { BlindSpot } from '../run/blind-spots'
import { type FindingKind, FINDINGS, isSevere } from '../vocabulary/checkup'
import type { BlindSpotKind } from '../vocabulary/runs'
import type { Checkup, CheckupRow } from './checkup'
import type { AppliedAcceptance, Weakness } from './weaknesses'

/** No description can close this blind spot if the lab can't see a system's effects, so its kind is also an id. */
const ACCEPTABLE: BlindSpotKind = 'inconclusive-search'

export const acceptsBlindSpot = ({ weakness: id }: Acceptance, { kind }: BlindSpot): boolean =>
  kind === ACCEPTABLE && id === kind

/** Returns the entry that accepts a weakness with today's symptom, but no worse one. */
export const acceptanceOf = ({ id, finding }: Weakness, because: string): Acceptance => ({
  weakness: id,
  ...(finding !== null && { finding }),
  because,
})

/**
 * Marks the weaknesses and findings that are accepted. A finding is accepted only if every weakness that explains it is
 * accepted with a symptom at least as bad.
 */
export function withAccepted(
  rows: readonly CheckupRow[],
  weaknesses: readonly Weakness[],
  entries: readonly Acceptance[],
  blindSpots: readonly BlindSpot[] = [],
): Required<Pick<Checkup, 'rows' | 'weaknesses'>> & Pick<Checkup, 'accepted'> {
  const written = entries.map(({ weakness }) => weakness)
  const isNamedBy = ({ weakness: id }: Acceptance, weakness: Weakness): boolean =>
    idsAmong(written, weakness, weaknesses).includes(id)
  const entryFor = (weakness: Weakness, symptom: FindingKind | null): Acceptance | undefined =>
    entries.find((entry) => isNamedBy(entry, weakness) && covers(entry, weakness, symptom))
  const isAccepted = (row: string, finding: FindingKind): boolean => {
    const own = weaknesses.filter(({ shown_by }) => shown_by.some((one) => one.row === row && one.finding === finding))
    return own.length > 0 && own.every((weakness) => entryFor(weakness, finding))
  }
  const accepted = entries.map((entry): AppliedAcceptance => {
    if (blindSpots.some((spot) => acceptsBlindSpot(entry, spot))) return { ...entry, state: 'applied' }
    const found = weaknesses.find((one) => isNamedBy(entry, one))
    return { ...entry, state: !found ? 'unmatched' : entryFor(found, found.finding) ? 'applied' : 'exceeded' }
  })
  return {
    weaknesses: weaknesses.map((weakness) => {
      const entry = entryFor(weakness, weakness.finding)
      return entry ? { ...weakness, accepted: entry.because } : weakness
    }),
    ...(accepted.length > 0 && { accepted }),
    rows: rows.map((row) => ({
      ...row,
      findings: row.findings.map((one) => (isAccepted(row.id, one.finding) ? { ...one, accepted: true } : one)),
    })),
  }
}

/** Returns the ids among `written` that mean a weakness. */
export function idsAmong(written: readonly string[], weakness: Weakness, all: readonly Weakness[]): string[] {
  const idsOf = ({ id, other_ids = [], ids_under_load = [] }: Weakness) => [id, ...other_ids, ...ids_under_load]
  const isOnlyItsOwn = (id: string): boolean => all.every((one) => one === weakness || !idsOf(one).includes(id))
  const { id, other_ids: others = [], ids_under_load: underLoad = [] } = weakness
  const own = [id, ...others, ...underLoad.filter(isOnlyItsOwn), formerIdAmong(written, weakness, all)]
  return written.filter((one) => own.includes(one))
}

/**
 * Returns the id among `written` that an earlier version gave to a weakness; null = none certainly means it. The order
 * of numbered ids can change, so they count only if all of them are there.
 */
export function formerIdAmong(written: readonly string[], weakness: Weakness, all: readonly Weakness[]): string | null {
  const { former_id: former } = weakness
  if (former === undefined || all.some(({ id }) => id === former)) return null
  const alike = all.filter((one) => one.former_id === former)
  const ids = alike.map((_, at) => (at === 0 ? former : `${former}:${at + 1}`))
  return ids.every((id) => written.includes(id)) ? ids[alike.indexOf(weakness)]! : null
}

/** An id that begins with a symptom accepts that symptom, also when its weakness has since been named by its cause. */
function covers({ weakness: id, finding }: Acceptance, found: Weakness, symptom: FindingKind | null): boolean {
  if (symptom === null) return true
  // Such an id comes from a load, whose fault may have hit only some calls. A single request can't show that it is worse.
  if (symptom === 'outage' && found.kind === 'fallback-gap' && id !== found.id) return true
  const worst = finding ?? FINDINGS.find((one) => id.startsWith(`${one}:`))
  return worst === undefined ? !isSevere(symptom) : FINDINGS.indexOf(symptom) >= FINDINGS.indexOf(worst)
}

/**
 * Whether a row fails the check-up: it has confirmed something that is not accepted. That has to be severe, unless the
 * check-up is strict.
 */
export function isFailing(
  row: CheckupRow,
  { strict, weaknesses = [] }: Pick<Checkup, 'strict' | 'weaknesses'>,
): boolean {
  const open = row.findings.filter(({ confirmed, accepted }) => confirmed && !accepted)
  if (!strict) return open.some(({ finding }) => isSevere(finding))
  const hasNoSymptom = ({ shown_by }: Weakness): boolean =>
    shown_by.some((one) => one.row === row.id && one.finding === null)
  return open.length > 0 || weaknesses.some((one) => one.confirmed && one.accepted === undefined && hasNoSymptom(one))
}
