/** Records what single requests have examined, so that the absence of a weakness can count as its end. */
import type { Effects, RequestEffects } from '@shared/call-by-call/effects'
import type { Coverage, CoveredCall, Question } from '@shared/checkup/history/history'
import { isAbout } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { has } from '@shared/plan/capabilities'
import { isUsable } from '@shared/run/evidence'
import { type CallTimeouts, figuresOf, type Timeouts, type Wait } from '@shared/timeouts/timeouts'
import { BAD_ANSWER_KINDS, FAILURE_KINDS } from '@shared/vocabulary/timeouts'
import { requestsSent } from '@shared/workload/workload'
import { isLonger } from '../timeouts/analysis/waits'
import { batteryOf } from './battery'
import type { Basis } from './experiments/experiment'
import type { StoredVariant } from './variants'

/** @param variants the plans of the check-up with their runs. Only those that go call by call are read */
export function coverageOf(
  { plan, timeouts }: Pick<Basis, 'plan' | 'timeouts'>,
  variants: readonly Pick<StoredVariant, 'plan' | 'runs'>[],
): Coverage {
  return {
    ...namesIn(plan),
    traced: timeouts?.requests.map(({ name }) => name) ?? [],
    calls: timeouts ? callsIn(timeouts) : [],
    uses: (timeouts?.uses ?? []).map(({ request, link, after }) => ({
      request,
      link,
      questions: FAILURE_KINDS.filter((kind) => after[kind]),
    })),
    broken: variants.flatMap(({ plan: own, runs }) => {
      const faults = own?.callByCall?.faults ?? null
      const effects = runs.flatMap(({ report }) => (isUsable(report) && report.effects) || [])
      // Given faults that still show a finding, under whatever name, are not harmless.
      if (faults && effects.some(({ findings, inconclusive }) => findings.length > 0 || inconclusive !== null))
        return []
      return [...new Set(effects.flatMap(judgedRequests))].map((request) => ({ request, faults }))
    }),
  }
}

/** Returns the requests and the experiments that a system has. */
export function namesIn(plan: Plan): Pick<Coverage, 'requests' | 'experiments'> {
  const setup = plan.workload.requests.filter(({ isSetup }) => isSetup)
  const requests = has(plan, 'named-requests') ? [...requestsSent(plan), ...setup] : []
  return { requests: requests.map(({ name }) => name), experiments: batteryOf(plan).map(({ id }) => id) }
}

function callsIn(timeouts: Timeouts): CoveredCall[] {
  const ofRequests = timeouts.requests.flatMap(({ name, calls }) =>
    calls.map((one): CoveredCall => {
      const { link, call, is_fallback } = one
      const own = timeouts.links.flatMap((it) => it.calls).find((it) => it.link === link && it.call === call)
      const asked = askedOf(own ?? figuresOf(timeouts, one), timeouts)
      return { request: name, link, call, ...(is_fallback && { is_fallback }), ...asked }
    }),
  )
  const inBackground = timeouts.links
    .flatMap(({ calls }) => calls.filter(({ request }) => request === null))
    .map((one): CoveredCall => ({ request: null, link: one.link, call: one.call, ...askedOf(one, timeouts) }))
  return [...new Map([...ofRequests, ...inBackground].map((one) => [JSON.stringify(one), one])).values()]
}

function askedOf(call: CallTimeouts | undefined, timeouts: Timeouts): Pick<CoveredCall, 'questions' | 'cut_short'> {
  if (call === undefined) return { questions: [] }
  const isCut = (wait?: Wait): boolean => wait?.ms === null && isLonger(timeouts.longest_ms, wait.watched_ms)
  const cut = (['silence', 'stall'] as const).filter((one) => isCut(call.waits[one === 'silence' ? 'answer' : one]))
  return { questions: questionsTo(call), ...(cut.length > 0 && { cut_short: cut }) }
}

function questionsTo({ after, after_bad_answer: bad, waits, no_wait }: CallTimeouts): Question[] {
  return [
    ...FAILURE_KINDS.filter((kind) => after[kind] ?? (kind === 'silence' && (waits.answer ?? no_wait))),
    ...BAD_ANSWER_KINDS.filter((kind) => bad?.[kind]),
    ...(waits.stall ? ['stall' as const] : []),
  ]
}

/** Returns the requests whose faults were all tried, and gave clear results. */
function judgedRequests({ requests, inconclusive, questions = [] }: Effects): string[] {
  const isUnreliable =
    inconclusive !== null &&
    (isAbout(inconclusive, 'footprints.inconclusive.broken') || isAbout(inconclusive, 'footprints.inconclusive.late'))
  const isJudged = ({ name, footprint, not_tried, faults }: RequestEffects): boolean => {
    const { not_hit: _, unknown, unconfirmed, ...judged } = faults
    const isClear = not_tried + unknown + unconfirmed === 0 && !questions.some(({ request }) => request === name)
    // If the search is inconclusive, a request without a visible effect may be the reason.
    const isVisible = inconclusive === null || (footprint?.effects.length ?? 0) > 0
    return isClear && isVisible && Object.values(judged).some((count) => count > 0)
  }
  return isUnreliable ? [] : requests.filter(isJudged).map(({ name }) => name)
}
