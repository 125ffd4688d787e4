/** Pure measures of the requests in a stretch of the warm-up: whether answers are good, and whether times change. */
import type { Plan } from '@shared/plan/plan'
import { badShareOf, type Trouble } from '@shared/run/records/warm-up'
import { median } from '@shared/stats/quantiles'
import { differenceOf } from '@shared/stats/ranks'
import { timeLimitOf } from '@shared/run/figures/slo'
import { errorOf, isFailed, isOk, type Request } from '../judge/requests'

/** A settled request. */
export interface SteadinessSample {
  request: Request
  isGood: boolean
}

/** Smaller changes of a response time don't count: in ms, and as a share of it for each second. */
const CHANGE_MS_MIN = 5
const CHANGE_PER_S_MIN = 0.05
const CHANGE_BY_CHANCE = 0.01
/** More times of each half would make the rank test slow. */
const TIMES_MAX = 30

/** Returns what went wrong with each request that had a bad answer, the highest share first. */
export function troublesIn(answers: readonly SteadinessSample[], plan: Plan, ratePerS: number): Trouble[] {
  const troubles = byName(answers).flatMap((own): Trouble[] => {
    const bad = own.flatMap(({ request, isGood }) => (isGood ? [] : request))
    if (bad.length === 0) return []
    const { op } = bad[0]!
    const errors = [...Map.groupBy(bad.filter(isFailed), errorOf)].sort(([, a], [, b]) => b.length - a.length)
    return [
      {
        rate_per_s: ratePerS,
        request: op,
        service: plan.workload.requests.find(({ name }) => name === op)?.to ?? null,
        requests: own.length,
        failed: bad.filter(isFailed).length,
        late: bad.filter(isOk).length,
        within_ms: timeLimitOf(plan) ?? null,
        error: errors[0]?.[0] ?? null,
      },
    ]
  })
  // If a login is as bad as the requests that wait for it, it is their cause.
  const rank = (trouble: Trouble): number => Number(isSetupRequest(trouble, plan))
  return troubles.sort((a, b) => badShareOf(b) - badShareOf(a) || rank(b) - rank(a) || b.requests - a.requests)
}

export const isSetupRequest = ({ request }: Pick<Trouble, 'request'>, { workload }: Plan): boolean =>
  workload.requests.some(({ name, isSetup }) => isSetup && name === request)

/**
 * Compares the response times of each request in the two halves of a stretch, with a Mann–Whitney test.
 *
 * @param answers in the order in which they were due
 * @returns the medians of the halves for a request whose times fall or rise; null = there is none
 */
export function changeIn(answers: readonly SteadinessSample[]): { fromMs: number; toMs: number } | null {
  for (const own of byName(answers)) {
    const requests = own.map(({ request }) => request).filter(isOk)
    const half = requests.length >> 1
    if (half === 0) continue
    const [earlier, later] = [timesOf(requests.slice(0, half)), timesOf(requests.slice(half))]
    const [fromMs, toMs] = [median(earlier)!, median(later)!]
    const apartS = (requests.at(-1)!.dueMs - requests[0]!.dueMs) / 2 / 1_000
    const isLarge = Math.abs(fromMs - toMs) > Math.max(CHANGE_MS_MIN, CHANGE_PER_S_MIN * apartS * toMs)
    if (isLarge && differenceOf(earlier, later).p < CHANGE_BY_CHANCE) return { fromMs, toMs }
  }
  return null
}

const byName = (answers: readonly SteadinessSample[]): SteadinessSample[][] => [
  ...Map.groupBy(answers, ({ request }) => request.op).values(),
]

function timesOf(requests: readonly Request[]): number[] {
  const step = Math.ceil(requests.length / TIMES_MAX)
  return requests.filter((_, i) => i % step === 0).map(({ latencyMs }) => latencyMs)
}
