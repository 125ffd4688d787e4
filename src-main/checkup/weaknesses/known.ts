/** Finds the weakness of single requests that explains a symptom under load, such as a missing timeout for a hang. */
import type { Weakness } from '@shared/checkup/weaknesses'
import { endsOf } from '@shared/vocabulary/links'
import type { CheckedMetric } from '../experiments/metrics'
import { duringFault } from '../judged'
import { linksTowards } from '../paths'
import { calleesOf } from './broken'
import type { Case, Symptom } from './cause'
import { callOrder, endingOf, usesLink } from './evidence'

export const hasId = (weakness: Weakness, id: string): boolean =>
  weakness.id === id || weakness.other_ids?.includes(id) === true

/** Returns undefined if no known weakness explains the symptom. */
export function explainerOf(symptom: Symptom, one: Case, known: readonly Weakness[]): Weakness | undefined {
  const { op } = symptom
  // A wait holds up every request on its link. No single request shows what a login needs.
  const isAbout = ({ kind, requests }: Weakness): boolean =>
    (kind !== 'hard-dependency' && kind !== 'fallback-gap') ||
    callOrder(op, one.basis) === null ||
    requests.includes(op!)
  const withId = (id: string): Weakness[] => known.filter((weakness) => hasId(weakness, id) && isAbout(weakness))
  return idsFor(symptom, one).flatMap((id) =>
    withId(id).toSorted((a, b) => Number(b.id === id) - Number(a.id === id)),
  )[0]
}

/** Returns the ids of the weaknesses that cause such a symptom, the likeliest first. */
function idsFor({ metric, op, link }: Symptom, one: Case): string[] {
  const { broken, basis, report } = one
  const above = (name: string): string[] => linksTowards(endsOf(name)[0], basis.plan)
  const used = (links: string[]): string[] => links.filter((name) => usesLink(op, name, basis))
  const isStalled = broken.faults.some(({ keys }) => keys.fault === 'stalled-answer')
  const kinds = [...(isStalled ? ['head-only-timeout'] : []), 'unprotected-fallback', 'long-wait', 'retry-storm']
  const waits = used([...broken.away, ...broken.away.flatMap(above)]).flatMap((name) =>
    kinds.map((kind) => `${kind}:${name}`),
  )
  switch (metric as CheckedMetric) {
    case 'abandoned_calls':
      return [`inner-timeout:${link}`, ...kinds.map((kind) => `${kind}:${link}`)]
    case 'early_retries':
      return [`retry-after-ignored:${link}`, `retry-storm:${link}`]
    case 'calls':
      return broken.suspects.includes(link!)
        ? [...[link!, ...above(link!)].map((name) => `retry-storm:${name}`), `retry-after-ignored:${link}`]
        : []
    case 'response.p90':
      return waits
    case 'unavailability.longest':
    case 'availability':
    case 'availability.slices': {
      const impact = duringFault(report).find(({ name }) => name === op)
      const services = calleesOf(used(broken.away))
      return [
        ...services.flatMap((service) => [`new-dependency:${op}->${service}`, `hard-dependency:${service}`]),
        ...(impact && endingOf(impact) !== 'error' ? waits : []),
        ...services.map(
          (service) => `fallback-gap:${service}-${SAME_FAULTS[one.experiment.kind] ?? one.experiment.kind}`,
        ),
      ]
    }
    default:
      return []
  }
}

/** A slow answer and none at all end in the same timeout, and a long outage begins as a short one does. */
const SAME_FAULTS: Partial<Record<string, string>> = { slow: 'silent', 'too-late': 'silent', outage: 'down' }
