/** Names what no cause explains by its symptom. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf } from '@shared/run/figures/impact'
import type { ExpectationResult } from '@shared/run/report'
import { type FindingKind, FINDINGS } from '@shared/run/studies/checkup'
import { findingOf } from '../../experiments/metrics'
import { noticedFor } from '../../sentences'
import { type Case, type Cause, unrecovered } from '../cause'
import { isPlain, missingIn } from '../../experiments/experiment'
import { byLoss, namesOf, sufferersOf, waitOn } from '../evidence'
import { linksTowards } from '../../paths'
import { aftermathOf, newLineOf, outcomesOf } from '../wording'
import { leaderOf } from './nodes'

const { title, seen: say } = message.weaknesses

export const SYMPTOMS: Cause[] = FINDINGS.map((finding) => ({
  kind: finding,
  explain(one) {
    const own = one.symptoms.filter((symptom) => findingOf(symptom, one.report) === finding)
    return byLoss(own, one.report).map((symptoms) => {
      const { check } = symptoms[0]!
      const { name } = one.experiment
      // A step that isn't idempotent is the same one, whichever fault makes it repeat.
      const where = finding === 'done-twice' ? null : placeOf(finding, symptoms, one)
      return {
        place: [check, where].filter(Boolean).join('@'),
        symptoms,
        title: check && finding === 'lost-writes' ? title.missingEffects(check, name) : title.ofSymptom(finding, name),
        seen: seenOf(finding, symptoms, one),
      }
    })
  },
}))

/**
 * Without a known cause, rows are merged only where it can hardly differ: among replicas, for data and a leader that is
 * replaced, and for data or wrong answers and a service that is broken.
 */
function placeOf(finding: FindingKind, symptoms: ExpectationResult[], { experiment, observed }: Case): string {
  const { id, kind, service } = experiment
  if (kind === 'replica-dies') return `${service}-dies`
  if (finding === 'no-recovery' || finding === 'outage' || finding === 'degraded' || kind === 'power-cut') return id
  const missing = kind === 'bounce' ? service : missingIn(experiment)
  if (missing === null) return leaderOf(experiment) ?? id
  // An answer that is wrong only if a call is cut short, or late, has a cause of its own.
  const isUsual = (request: string): boolean => observed.reliance(request, missing) === 'wrong-answers'
  return finding !== 'wrong-answers' || isPlain(experiment) || namesOf(symptoms).some(isUsual) ? missing : id
}

function seenOf(finding: FindingKind, symptoms: ExpectationResult[], one: Case): Message[] {
  const { report, basis, experiment } = one
  const towards = experiment.service === null ? [] : linksTowards(experiment.service, basis.plan)
  if (finding === 'no-recovery') {
    const [lasting, others] = [unrecovered(one), symptoms.filter((it) => !unrecovered(one).includes(it))]
    const logged = towards.map((link) => newLineOf(endsOf(link)[0], report)).find((line) => line.length > 0)
    return [
      ...(others.length > 0 ? [noticedFor(others, report, basis)] : []),
      ...(lasting.length > 0 ? aftermathOf(lasting, one) : []),
      ...(logged ?? []),
    ]
  }
  const noticed = noticedFor(symptoms, report, basis)
  if (finding !== 'outage' && finding !== 'degraded') return [noticed]
  const wait = towards.map((link) => waitOn(link, report)).find(Boolean)
  const outcomes = outcomesOf(sufferersOf(symptoms, report))
  const isSaid = outcomes.length > 0 && symptoms.every(({ metric }) => metric === 'availability')
  return [...(isSaid ? [] : [noticed]), ...outcomes, ...(wait ? [say.sentence(wait.clause)] : [])]
}
