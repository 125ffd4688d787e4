/** Explains the runs of one experiment under load. Each explanation becomes a part of a weakness. */
import type { CheckupRow } from '@shared/checkup/checkup'
import type { Weakness } from '@shared/checkup/weaknesses'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import { remedyFor } from '@shared/result/opening/remedies'
import { isProof } from '@shared/run/evidence'
import { endsOf } from '@shared/vocabulary/links'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { Basis, Blame, Experiment } from '../experiments/experiment'
import { timeoutMsOn } from '../experiments/measured'
import { checkOf, findingOf } from '../experiments/metrics'
import { type Count, countsOf, isConfirmed, isFresh, isOnRecord, missedFor, showsOutage } from '../findings'
import { caveatOf, type ExperimentRuns } from '../rows'
import { brokenBy, calleesOf, distinct, only } from './broken'
import type { Case, Explanation, Symptom } from './cause'
import { DETECTORS } from './causes'
import { lostWith } from './causes/stops'
import { affectedRequests, entryOf, factsOf, traceOf } from './evidence'
import { explainerOf } from './known'
import type { Part } from './merge'
import { bySymptom } from './symptoms'
import { closedByLab } from './wording'

const say = message.weaknesses

/** A symptom goes to the detectors, then to the known weaknesses, and is named by itself only if none explains it. */
export function partsOf(attempt: ExperimentRuns, known: readonly Weakness[]): Part[] {
  const counts = countsOf(attempt.runs)
  if (counts.length === 0) return []
  const cases = casesOf(attempt, counts)
  const open = new Set(cases.flatMap(({ symptoms }) => symptoms.map(keyOf)))
  const isOpen = (symptom: Symptom): boolean => open.has(keyOf(symptom))
  const onFresh = new Set(cases.flatMap((one) => (one.isFresh ? one.symptoms.map(keyOf) : [])))
  const context = { attempt, counts, onFresh }
  const stages: ((one: Case) => (Explanation & { known?: Weakness })[])[] = [
    (one) => DETECTORS.flatMap((detect) => detect(one)),
    (one) =>
      [...Map.groupBy(one.symptoms.filter(isOpen), (symptom) => explainerOf(symptom, one, known))].flatMap(
        ([cause, symptoms]) => (cause ? { ...cause, place: '', seen: [], symptoms, known: cause } : []),
      ),
    (one) => bySymptom({ ...one, symptoms: one.symptoms.filter(isOpen) }),
  ]
  // A later run explains only what the earlier ones have left, so that a doubtful cause gets one name.
  return stages.flatMap((explain) =>
    cases.flatMap((one) => {
      const all = explain(one).filter(({ symptoms }) => symptoms.some(isOpen))
      for (const { symptoms, following = [] } of all)
        for (const it of [...symptoms, ...following]) open.delete(keyOf(it))
      return all.map((found) => partOf(found, one, context))
    }),
  )
}

/** Returns the links at which the detectors place the causes of what one run has missed. */
export function blamedIn(report: Report, experiment: Experiment, basis: Basis): Blame[] {
  const missed = report.expectations.filter(({ held }) => held === false)
  if (missed.length === 0) return []
  const origins = new Map(missed.flatMap((one) => byService(one, basis.plan).map((symptom) => [symptom, one] as const)))
  const one = { experiment, basis, report, broken: brokenBy(experiment, basis.plan), symptoms: [...origins.keys()] }
  return DETECTORS.flatMap((detect) => detect(one)).flatMap(({ link, symptoms, victims = [] }) =>
    link
      ? { link, symptoms: symptoms.flatMap((it) => origins.get(it) ?? []), requests: victims.map(({ name }) => name) }
      : [],
  )
}

const keyOf = ({ metric, fault, op, group, link, check, service }: Symptom): string =>
  [metric, fault, op, group, link, check, service].join()

/** Returns the runs that have shown a finding. Beside a symptom that is certain or has come again, the others are left out. */
function casesOf({ experiment, basis }: ExperimentRuns, counts: Count[]): (Case & { isFresh: boolean })[] {
  const symptomsIn = (run: Count['seen'][number], { finding }: Count): Symptom[] =>
    missedFor(run, finding).flatMap((missed) => byService(missed, basis.plan))
  const kept = counts.flatMap((count) => {
    const all = count.seen.flatMap((run) => symptomsIn(run, count))
    const sure = [...Map.groupBy(all, keyOf).values()].filter(
      (alike) => alike.length > 1 || alike.some((symptom) => isProof(symptom) || isOnRecord(symptom)),
    )
    return (sure.length > 0 ? sure.flat() : symptomsIn(count.seen[0]!, count)).map(keyOf)
  })
  const broken = brokenBy(experiment, basis.plan)
  return distinct(counts.flatMap(({ seen }) => seen)).flatMap((run) => {
    const symptoms = counts.flatMap((count) => symptomsIn(run, count)).filter((it) => kept.includes(keyOf(it)))
    return symptoms.length > 0 ? { experiment, basis, broken, report: run.report, symptoms, isFresh: isFresh(run) } : []
  })
}

/** A link counts for its caller. */
function byService(missed: ExpectationResult, { cluster }: Plan): Symptom[] {
  if (!missed.places?.length) return [missed]
  const groups = Map.groupBy(missed.places, (place) => serviceOf(cluster, place)?.name ?? endsOf(place)[0])
  return [...groups].map(([service, places]) => ({ ...missed, service, places }))
}

interface Context {
  attempt: ExperimentRuns
  counts: Count[]
  /** the keys of the symptoms that a fresh system has shown */
  onFresh: Set<string>
}

function partOf(found: Explanation & { known?: Weakness }, one: Case, { attempt, counts, onFresh }: Context): Part {
  const { kind, place, formerPlace, otherPlaces = [], otherId, symptoms: own, following = [], known } = found
  const { report, experiment, broken } = one
  const countsIn = (some: Symptom[]): Count[] =>
    counts.filter(({ finding }) => some.some((symptom) => findingOf(symptom, report) === finding))
  const symptoms = [...own, ...following]
  const worst = countsIn(own).find(isConfirmed) ?? countsIn(own)[0]!
  // The fresh system may have confirmed the finding by other symptoms, such as another check.
  const isOnlyWarm = !own.some((symptom) => onFresh.has(keyOf(symptom)) || isOnRecord(symptom))
  const caveat = isOnlyWarm ? message.checkupAgenda.onlyWarm : caveatOf(worst, attempt)
  const affected = found.victims?.length ? found.victims : affectedRequests(symptoms, report)
  const shown = {
    ...{ finding: worst.finding, confirmed: !isOnlyWarm && isConfirmed(worst) },
    ...(worst.finding === 'degraded' && own.some((it) => showsOutage(it, report)) && { is_outage: true as const }),
    shown_by: countsIn(symptoms).map(({ finding }) => ({ row: attempt.id, finding })),
  }
  if (known) return { weakness: { ...known, ...shown, requests: [] }, weight: -Infinity }

  const requests = affected.map(({ name }) => name)
  const [error] = affected.flatMap((it) => it.error ?? []).sort((a, b) => b.requests - a.requests)
  const advice = remedyFor(kind, report, found)
  const suspects = found.suspects ?? (found.link ? [found.link] : broken.suspects)
  const others = [...otherPlaces.map((other) => `${kind}:${other}`), ...(otherId ? [otherId] : [])]
  const writers = found.service ? [found.service] : suspects.map((link) => endsOf(link)[0])
  const logged = writers.map((service) => traceOf(service, report)).find(Boolean)
  // Earlier faults, or the wait after them, are a part of no experiment that can be named.
  const isRepeatable =
    (isOnlyWarm || caveat === null) && (experiment.demand.kind !== 'steady' || !experiment.entries[0])
  return {
    weakness: {
      ...{ id: `${kind}:${place}`, kind, title: found.title },
      ...(formerPlace && { former_id: `${kind}:${formerPlace}` }),
      ...(others.length > 0 && { other_ids: others }),
      ...(advice && { advice }),
      sentence: message.grammar.sentences([...found.seen, ...closedByLab(one), ...(caveat ? [caveat] : [])]),
      ...{ ...shown, run: report.run, requests, ...blamedPlace(found, requests, one) },
      ...(error && { error: error.error }),
      ...(found.isExpected && { is_expected: true }),
      ...(logged && { logged }),
      ...(isRepeatable && { retest: { kind: 'load', experiment: experiment.id } }),
    },
    weight: caveat ? -1 : (found.weight ?? 0),
    clues: {
      ...{ suspects, isVague: !found.link && calleesOf(broken.links).length > 1, ...dataClues(own, one) },
      hasNoTimeout: found.link !== undefined && timeoutMsOn(found.link, one.basis) === Infinity,
    },
  }
}

/** Where nothing is blamed, the place is what was broken, or else the service that gets the requests. */
function blamedPlace(
  { link, service }: Explanation,
  requests: string[],
  one: Case,
): Pick<Weakness, 'link' | 'service'> {
  const { broken, basis } = one
  if (link || service) return { ...(link && { link }), ...(service && { service }) }
  if (!has(basis.plan, 'services')) return {}
  const cut = broken.stopped.length === 0 ? only(broken.links) : undefined
  const entries = [...requests, ...basis.plan.workload.requests.map(({ name }) => name)].map((it) => entryOf(it, basis))
  const nearest = only(broken.stopped) ?? only(broken.services) ?? entries.find(Boolean)
  return cut ? { link: cut } : nearest ? { service: nearest } : {}
}

function dataClues(symptoms: Symptom[], one: Case): Pick<NonNullable<Part['clues']>, 'data'> {
  const { report, broken } = one
  const checks = symptoms.flatMap((symptom) => checkOf(symptom, report) ?? [])
  if (checks.length === 0) return {}
  const exitMs = Math.max(...factsOf(report, 'exited').flatMap(({ by_lab, at_ms }) => (by_lab ? at_ms : [])))
  const groups = checks.flatMap(({ around }) => around)
  return {
    data: {
      requests: checks.flatMap(({ each }) => each ?? []),
      stopped: broken.stopped,
      lostWith: lostWith(symptoms, one),
      isAfterStop: groups.length === 0 || groups.some(({ last_ms }) => last_ms > exitMs),
    },
  }
}

/** Returns the services without another replica for which a row without a finding has seen requests fail. */
export function singlePoints({ id, sentence, runs }: CheckupRow, { experiment }: ExperimentRuns): Part[] {
  const services = experiment.singlePoints ?? [experiment.onlyReplica ?? experiment.entries[0]!.keys.target]
  return services.map((service) => ({
    weakness: {
      ...{ id: `single-point:${service}`, kind: 'single-point', title: say.title.singlePoint(service) },
      advice: say.advice['single-point'],
      ...{ sentence, finding: null, confirmed: true, shown_by: [{ row: id, finding: null }] },
      ...{ run: runs.at(-1)!, requests: [], service, is_expected: true },
      retest: { kind: 'load', experiment: experiment.id },
    },
    weight: 0,
  }))
}
