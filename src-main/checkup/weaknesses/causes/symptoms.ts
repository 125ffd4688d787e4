/** Names what no cause explains by its symptom. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf } from '@shared/run/figures/impact'
import type { ExpectationResult } from '@shared/run/report'
import { type FindingKind, FINDINGS } from '@shared/vocabulary/checkup'
import { findingOf } from '../../experiments/metrics'
import { noticedFor } from '../../sentences'
import { type Case, type WeaknessRule, unrecovered } from '../cause'
import { isPlain, missingIn, placeIn } from '../../experiments/experiment'
import { byLoss, hurtAfterwards, symptomNames, affectedRequests, waitOn } from '../evidence'
import { linksTowards } from '../../paths'
import { describeAftermath, newLineOf, outcomesOf } from '../wording'
import { precedesExit } from './exits'
import { leaderOf } from './nodes'

const { title, seen: say } = message.weaknesses

export const SYMPTOMS: WeaknessRule[] = FINDINGS.map((finding) => ({
  kind: finding,
  explain(one) {
    const own = one.symptoms.filter((symptom) => findingOf(symptom, one.report) === finding)
    const byLink = [...Map.groupBy(own, ({ link }) => link).values()]
    return byLink
      .flatMap((alike) => byLoss(alike, one.report))
      .map((symptoms, at) => {
        const { check, link } = symptoms[0]!
        const following = check && finding === 'lost-writes' && at === 0 ? stillMissing(one) : []
        const { name } = one.experiment
        // A step that isn't idempotent is the same one, whichever fault makes it repeat.
        const where = finding === 'done-twice' ? null : placeOf(finding, symptoms, one)
        return {
          place: [check ?? link, where].filter(Boolean).join('@'),
          ...(link && where && { formerPlace: where }),
          symptoms,
          following,
          title:
            check && finding === 'lost-writes' ? title.missingEffects(check, name) : title.ofSymptom(finding, name),
          seen: [...seenOf(finding, symptoms, one), ...(following.length > 0 ? describeAftermath(following, one) : [])],
        }
      })
  },
}))

/** Returns the missing recovery if it only consists of 404s, as when users go on asking for what was lost. */
function stillMissing(one: Case): ExpectationResult[] {
  const failing = hurtAfterwards(one.report)
  return failing.length > 0 && failing.every(({ error }) => error?.status === 404) ? unrecovered(one) : []
}

/**
 * Without a known cause, rows are merged only where it can hardly differ: among replicas, for data and a leader that is
 * replaced, and for data, wrong answers or a missing recovery and a service that is broken.
 */
function placeOf(finding: FindingKind, symptoms: ExpectationResult[], one: Case): string {
  const { experiment, observed } = one
  const { id, kind, service } = experiment
  if (kind === 'replica-dies') return `${service}-dies`
  if (finding === 'outage' || finding === 'degraded' || kind === 'power-cut') return placeIn(experiment)
  const missing = awayIn(symptoms, one)
  if (finding === 'no-recovery') return missing ?? placeIn(experiment)
  if (missing === null) return leaderOf(experiment) ?? id
  // An answer that is wrong only if a call is cut short, or late, has a cause of its own.
  const isUsual = (request: string): boolean => observed.reliance(request, missing) === 'wrong-answers'
  return finding !== 'wrong-answers' || isPlain(experiment) || symptomNames(symptoms).some(isUsual) ? missing : id
}

/** Returns the service that its callers can't use during an experiment, if only for a moment. */
function awayIn(symptoms: ExpectationResult[], one: Case): string | null {
  const { kind, service, link } = one.experiment
  if (kind === 'start-without') return precedesExit(symptoms, one) ? service : endsOf(link!)[1]
  return kind === 'bounce' || kind === 'deployment' ? service : missingIn(one.experiment)
}

function seenOf(finding: FindingKind, symptoms: ExpectationResult[], one: Case): Message[] {
  const { report, basis, experiment } = one
  const towards = experiment.service === null ? [] : linksTowards(experiment.service, basis.plan)
  if (finding === 'no-recovery') {
    const [lasting, others] = [unrecovered(one), symptoms.filter((it) => !unrecovered(one).includes(it))]
    const logged = towards.map((link) => newLineOf(endsOf(link)[0], report)).find((line) => line.length > 0)
    return [
      ...(others.length > 0 ? [noticedFor(others, report, basis)] : []),
      ...(lasting.length > 0 ? describeAftermath(lasting, one) : []),
      ...(logged ?? []),
    ]
  }
  const noticed = noticedFor(symptoms, report, basis)
  if (finding !== 'outage' && finding !== 'degraded') return [noticed]
  const wait = towards.map((link) => waitOn(link, report)).find(Boolean)
  const outcomes = outcomesOf(affectedRequests(symptoms, report))
  const isSaid = outcomes.length > 0 && symptoms.every(({ metric }) => metric === 'availability')
  return [...(isSaid ? [] : [noticed]), ...outcomes, ...(wait ? [say.sentence(wait.clause)] : [])]
}
