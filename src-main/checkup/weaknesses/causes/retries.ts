/** The causes that lie in how often a service calls another one. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf } from '@shared/run/figures/impact'
import type { CauseKind } from '@shared/vocabulary/checkup'
import { callsPerRequest } from '../../experiments/earlier'
import type { CheckedMetric } from '../../experiments/metrics'
import { judgedFault } from '../../judged'
import { type Case, type WeaknessRule, withMetric } from '../cause'
import { linksTowards } from '../../paths'
import { plainly } from '../wording'

const { title, seen: say } = message.weaknesses

/** One metric names the cause and its link. It also explains why that link carried too many calls. */
const onEachLink = (
  kind: CauseKind,
  metric: CheckedMetric,
  titleOf: (from: string, to: string) => Message,
): WeaknessRule => ({
  kind,
  explain: (one) =>
    withMetric(one, metric).map((symptom) => {
      const link = symptom.link!
      const symptoms = [symptom, ...withMetric(one, 'calls').filter((it) => it.link === link)]
      const [service, called] = endsOf(link)
      return { place: link, symptoms, title: titleOf(service, called), seen: plainly(symptoms, one), link, service }
    }),
})

export const reconnectStorm = onEachLink('reconnect-storm', 'connections', title.reconnectStorm)

export const retryAfterIgnored = onEachLink('retry-after-ignored', 'early_retries', title.retryAfterIgnored)

/** Calls multiply on a link towards the broken service. Each link is a storm of its own, so accepting one hides no other. */
export const retryStorm: WeaknessRule = {
  kind: 'retry-storm',
  explain(one) {
    const { experiment, basis } = one
    const towards = experiment.service === null ? [] : linksTowards(experiment.service, basis.plan)
    return withMetric(one, 'calls').flatMap((symptom) => {
      const link = symptom.link!
      if (!towards.includes(link)) return []
      const above = linksTowards(endsOf(link)[0], basis.plan).flatMap((name) => {
        const factor = factorOn(name, one)
        return factor >= RETRIED_FACTOR_MIN ? [say.retriesAbove(name, Math.round(factor))] : []
      })
      const seen = [...plainly([symptom], one), ...above]
      const service = above.length === 0 ? endsOf(link)[0] : undefined
      return [{ place: link, symptoms: [symptom], title: title.retryStorm(...endsOf(link)), seen, link, service }]
    })
  },
}

const RETRIED_FACTOR_MIN = 1.5

/** Returns the calls on a link during the fault, relative to the run without one; 0 = that is not known. */
function factorOn(link: string, { report, basis: { control } }: Case): number {
  const usual = control && callsPerRequest(control, link, null)
  return usual ? (callsPerRequest(report, link, judgedFault(report)!.id) ?? 0) / usual : 0
}
