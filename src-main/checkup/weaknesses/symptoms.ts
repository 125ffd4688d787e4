/** Names what nothing explains by its symptom. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf } from '@shared/vocabulary/links'
import { type FindingKind, FINDINGS } from '@shared/vocabulary/checkup'
import { isPlain, missingIn, placeIn } from '../experiments/experiment'
import { findingOf } from '../experiments/metrics'
import { noticedFor } from '../sentences'
import { type Case, type Explanation, failures, type Symptom, unrecovered } from './cause'
import { leaderOf } from './causes/nodes'
import { lostWith } from './causes/stops'
import { affectedRequests, byLoss, entryOf, hurtAfterwards, stillFailing, usesLink, waitOn } from './evidence'
import { describeAftermath, newLineOf, outcomesOf, plainly } from './wording'

const { title, seen: say } = message.weaknesses

/** @param one a run with the symptoms that are unexplained */
export function bySymptom(one: Case): Explanation[] {
  const { report, experiment } = one
  const obvious = atStoppedEntries(one)
  const open = one.symptoms.filter((symptom) => !obvious.some(({ symptoms }) => symptoms.includes(symptom)))
  const isLoss = (symptom: Symptom): boolean => !!symptom.check && findingOf(symptom, report) === 'lost-writes'
  const missing = open.some(isLoss) ? stillMissing(one) : []
  const named = FINDINGS.flatMap((kind) => {
    const own = open.filter((symptom) => findingOf(symptom, report) === kind && !missing.includes(symptom))
    const groups = [...Map.groupBy(own, ({ link }) => link).values()].flatMap((alike) => byLoss(alike, report))
    return groups.map((symptoms, at): Explanation => {
      const { check, link } = symptoms[0]!
      const following = kind === 'lost-writes' && at === 0 ? missing : []
      // A step that isn't idempotent is the same one, whichever fault makes it repeat.
      const where = kind === 'done-twice' ? null : placeOf(kind, symptoms, one)
      const isUsedByAll = (name: string): boolean =>
        stillFailing(report).every((it) => usesLink(it.name, name, one.basis))
      return {
        ...{ kind, place: [check ?? link, where].filter(Boolean).join('@'), symptoms, following, link },
        ...(link && where && { formerPlace: where }),
        ...(kind === 'no-recovery' && { suspects: one.broken.suspects.filter(isUsedByAll) }),
        title: isLoss(symptoms[0]!)
          ? title.missingEffects(check!, experiment.name)
          : title.ofSymptom(kind, experiment.name),
        seen: [...seenOf(kind, symptoms, one), ...(following.length > 0 ? describeAftermath(following, one) : [])],
      }
    })
  })
  return [...obvious, ...named]
}

/** That requests fail while the very service that gets them is down says only that it has no other replica. */
function atStoppedEntries(one: Case): Explanation[] {
  const service = missingIn(one.experiment)
  if (service === null || !one.broken.stopped.includes(service)) return []
  const symptoms = failures(one).filter(({ op }) => op !== undefined && entryOf(op, one.basis) === service)
  if (symptoms.length === 0) return []
  const found = { place: service, otherId: `hard-dependency:${service}`, service, symptoms, isExpected: true }
  return [{ ...found, kind: 'single-point', title: title.singlePoint(service), seen: plainly(symptoms, one) }]
}

/** Returns the missing recovery if it only consists of 404s, as when users go on asking for what was lost. */
function stillMissing(one: Case): Symptom[] {
  const failing = hurtAfterwards(one.report)
  return failing.length > 0 && failing.every(({ error }) => error?.status === 404) ? unrecovered(one) : []
}

/**
 * Without a known cause, rows are merged only where it can hardly differ: among replicas, for data and a leader that is
 * replaced, and for data, wrong answers or a missing recovery and a service that is broken.
 */
function placeOf(finding: FindingKind, symptoms: Symptom[], one: Case): string {
  const { experiment } = one
  const { id, kind, service } = experiment
  if (kind === 'replica-dies') return `${service}-dies`
  if (finding === 'outage' || finding === 'degraded' || kind === 'power-cut') return placeIn(experiment)
  const missing = awayIn(symptoms, one)
  if (finding === 'no-recovery') return missing ?? placeIn(experiment)
  if (missing === null) return leaderOf(experiment) ?? id
  // An answer that is wrong only if a call is cut short, or late, has a cause of its own.
  return finding !== 'wrong-answers' || isPlain(experiment) ? missing : id
}

/** Returns the service that its callers can't use during an experiment, if only for a moment; null = there are several. */
function awayIn(symptoms: Symptom[], one: Case): string | null {
  const { kind, service, link } = one.experiment
  if (kind === 'start-without' && link) return lostWith(symptoms, one).length > 0 ? service : endsOf(link)[1]
  return kind === 'bounce' || kind === 'deployment' ? service : missingIn(one.experiment)
}

function seenOf(finding: FindingKind, symptoms: Symptom[], one: Case): Message[] {
  const { report, basis, broken } = one
  if (finding === 'no-recovery') {
    const lasting = unrecovered({ symptoms })
    const others = symptoms.filter((it) => !lasting.includes(it))
    const logged = broken.suspects.map((link) => newLineOf(endsOf(link)[0], report)).find((line) => line.length > 0)
    return [
      ...(others.length > 0 ? [noticedFor(others, report, basis)] : []),
      ...(lasting.length > 0 ? describeAftermath(lasting, one) : []),
      ...(logged ?? []),
    ]
  }
  const noticed = noticedFor(symptoms, report, basis)
  if (finding !== 'outage' && finding !== 'degraded') return [noticed]
  const wait = broken.suspects.map((link) => waitOn(link, report)).find(Boolean)
  const outcomes = outcomesOf(affectedRequests(symptoms, report))
  const isSaid = outcomes.length > 0 && symptoms.every(({ metric }) => metric === 'availability')
  return [...(isSaid ? [] : [noticed]), ...outcomes, ...(wait ? [say.sentence(wait.clause)] : [])]
}
