/** Explains the findings of each row, and merges those with one cause into one weakness. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { remedyFor } from '@shared/result/opening/remedies'
import { isProof } from '@shared/run/evidence'
import type { ExpectationResult } from '@shared/run/report'
import type { Checkup, CheckupRow } from '@shared/checkup/checkup'
import type { StudyRun } from '@shared/run/studies/study'
import type { Weakness } from '@shared/checkup/weaknesses'
import { findingRank, type WeaknessKind } from '@shared/vocabulary/checkup'
import { findingOf } from '../experiments/metrics'
import type { Basis } from '../experiments/experiment'
import { type Count, countsOf, isConfirmed, isFresh, isOnRecord, missedFor } from '../findings'
import { type ExperimentRuns, caveatOf } from '../rows'
import type { Explanation } from './cause'
import { WEAKNESS_RULES } from './causes'
import { affectedRequests } from './evidence'
import { notExamined } from './not-examined'
import { CheckupObservations } from './reliance'
import { closedByLab } from './wording'

const say = message.weaknesses

/**
 * @param attempts the experiments under load
 * @param known the weaknesses that single requests have shown. The result has them too, merged with those of the attempts
 */
export function diagnosisOf(
  attempts: readonly ExperimentRuns[],
  rows: readonly CheckupRow[],
  basis: Basis,
  known: readonly Weakness[],
): Pick<Checkup, 'weaknesses' | 'not_examined'> {
  const observed = new CheckupObservations(attempts, basis)
  const parts = rows.flatMap((row) => {
    const attempt = attempts.find(({ id }) => id === row.id)
    if (attempt === undefined) return []
    return row.state === 'single-point' ? singlePoints(row, attempt) : partsOf(attempt, observed)
  })
  return {
    weaknesses: [...Array.from(Map.groupBy(parts, ({ id }) => id).values(), merged), ...known].sort(byRank),
    not_examined: notExamined(rows, attempts, basis),
  }
}

/** Whether other attempts have confirmed each weakness that this one shows, with a symptom that is at least as bad. */
export function isConfirmedElsewhere(attempt: ExperimentRuns, all: readonly ExperimentRuns[]): boolean {
  const observed = new CheckupObservations(all, attempt.basis)
  const known = all.flatMap((other) => (other === attempt ? [] : partsOf(other, observed)))
  return partsOf(attempt, observed).every(({ id, finding }) =>
    known.some((one) => one.confirmed && one.id === id && findingRank(one.finding) <= findingRank(finding)),
  )
}

/** What one row shows of a weakness. */
type Part = Weakness & { weight?: number | undefined }

const keyOf = ({ metric, op, group, link, check }: ExpectationResult): string => [metric, op, group, link, check].join()

function partsOf(attempt: ExperimentRuns, observed: CheckupObservations): Part[] {
  const { experiment, basis, longRun } = attempt
  const counts = countsOf(attempt.runs)
  const open = new Set(counts.flatMap(symptomsOf))
  const runs = [...new Set(counts.flatMap(({ seen }) => seen))]
  const missed = new Map(runs.map((run) => [run, counts.flatMap(({ finding }) => missedFor(run, finding))]))
  const onFresh = new Set(runs.filter(isFresh).flatMap((run) => missed.get(run)!.map(keyOf)))
  const parts: Part[] = []
  for (const { kind, explain } of WEAKNESS_RULES)
    for (const run of runs) {
      const symptoms = missed.get(run)!.filter((symptom) => open.has(keyOf(symptom)))
      if (symptoms.length === 0) continue
      const one = { experiment, basis, report: run.report, longReport: longRun?.report, symptoms, observed }
      for (const found of explain(one).filter((it) => it.symptoms.length > 0)) {
        for (const symptom of [...found.symptoms, ...(found.following ?? [])]) open.delete(keyOf(symptom))
        const seen = [...found.seen, ...closedByLab(one)]
        const part = partOf(kind, { ...found, seen }, run, attempt.id, counts)
        const count = counts.find(({ finding }) => finding === part.finding)!
        // The fresh system may have confirmed the finding by other symptoms, such as another check.
        const isOnlyWarm = !found.symptoms.some((symptom) => onFresh.has(keyOf(symptom)) || isOnRecord(symptom))
        parts.push(
          isOnlyWarm
            ? withCaveat({ ...part, confirmed: false }, message.checkupAgenda.onlyWarm)
            : withCaveat(part, caveatOf(count, attempt)),
        )
      }
    }
  return parts
}

const withCaveat = (part: Part, caveat: Text | null): Part =>
  caveat ? { ...part, sentence: message.grammar.sentences([part.sentence, caveat]), weight: -1 } : part

/** Returns the keys of the symptoms of a finding. Beside one that has come again, one of a single run may be chance. */
function symptomsOf({ finding, seen }: Count): string[] {
  const all = [
    ...Map.groupBy(
      seen.flatMap((run) => missedFor(run, finding)),
      keyOf,
    ),
  ]
  const sure = all.filter(([, alike]) => alike.length > 1 || alike.some(isProof))
  return sure.length > 0 ? sure.map(([key]) => key) : missedFor(seen[0]!, finding).map(keyOf)
}

function partOf(kind: WeaknessKind, found: Explanation, { report }: StudyRun, row: string, counts: Count[]): Part {
  const { place, formerPlace, symptoms: own, following = [], title, seen, link, service, weight } = found
  const countsIn = (some: ExpectationResult[]): Count[] =>
    counts.filter(({ finding }) => some.some((one) => findingOf(one, report) === finding))
  const symptoms = [...own, ...following]
  const findings = countsIn(symptoms)
  const worst = countsIn(own).find(isConfirmed) ?? countsIn(own)[0]!
  const affected = affectedRequests(symptoms, report)
  const [error] = affected.flatMap((one) => one.error ?? []).sort((a, b) => b.requests - a.requests)
  const advice = remedyFor(kind, report, found)
  return {
    ...named(kind, place, title),
    ...(formerPlace && { former_id: `${kind}:${formerPlace}` }),
    ...(advice && { advice }),
    sentence: message.grammar.sentences(seen),
    finding: worst.finding,
    confirmed: isConfirmed(worst),
    shown_by: findings.map(({ finding }) => ({ row, finding })),
    run: report.run,
    requests: affected.map(({ name }) => name),
    ...(error && { error: error.error }),
    ...(link && { link }),
    ...(service && { service }),
    weight,
  }
}

const named = (kind: WeaknessKind, place: string, title: Text): Pick<Weakness, 'id' | 'kind' | 'title'> => ({
  id: `${kind}:${place}`,
  kind,
  title,
})

function singlePoints({ id, sentence, runs }: CheckupRow, { experiment }: ExperimentRuns): Part[] {
  const services = experiment.singlePoints ?? [experiment.onlyReplica ?? experiment.entries[0]!.keys.target]
  return services.map((service) => ({
    ...named('single-point', service, say.title.singlePoint(service)),
    advice: say.advice['single-point'],
    ...{ sentence, finding: null, confirmed: true, shown_by: [{ row: id, finding: null }] },
    ...{ run: runs.at(-1)!, requests: [], service },
  }))
}

const byRank = (a: Weakness, b: Weakness): number =>
  Number(b.confirmed) - Number(a.confirmed) || findingRank(a.finding) - findingRank(b.finding)

/** The worst confirmed part gives the symptom, and the most telling confirmed one the words. */
function merged(parts: Part[]): Weakness {
  const ranked = parts.toSorted(byRank)
  const { finding, confirmed } = ranked[0]!
  const equal = ranked.filter((part) => part.confirmed === confirmed)
  const { weight: _weight, ...quoted } = equal.toSorted((a, b) => (b.weight ?? 0) - (a.weight ?? 0))[0]!
  const shown = [quoted, ...ranked]
    .flatMap((part) => part.shown_by)
    .sort((a, b) => findingRank(a.finding) - findingRank(b.finding))
  return {
    ...quoted,
    finding,
    shown_by: [...new Map(shown.map((one) => [`${one.row} ${one.finding}`, one])).values()],
    requests: [...new Set([quoted, ...equal].flatMap(({ requests }) => requests))],
  }
}
