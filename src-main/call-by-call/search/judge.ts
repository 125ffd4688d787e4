/** Turns the attempts of a run into the `effects` of its report, and its blind spots. The run may still be going on. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import type { Effects, FaultTally } from '@shared/call-by-call/effects'
import type { Attempt } from '@shared/run/records/attempt'
import type { UnreadLink } from '@shared/protocols/unread'
import { findingsOf, listedEffects, shownSending } from './findings'
import { type Gaps, hasUnseenEffects, listGaps } from './not-seen'
import { type RequestSurvey, type Survey, surveyOf } from './survey'
import { isLate, type Trial } from './trial'

const say = message.footprints.inconclusive

/** @param unreadLinks the links that have carried data in which the tap could find no calls */
export function judgeEffects(
  plan: Plan,
  attempts: readonly Attempt[],
  unreadLinks: readonly UnreadLink[] = [],
): Effects & Pick<Gaps, 'blindSpots'> {
  const survey = surveyOf(plan, attempts)
  const all = findingsOf(survey)
  const { blindSpots, notSeen } = listGaps(plan, survey, attempts, unreadLinks)
  const [first, last] = [attempts[0], attempts.at(-1)]
  return {
    findings: all.filter((one) => one.intended === undefined && !('question' in one)),
    questions: all.filter((one) => 'question' in one),
    intended: all.filter(({ intended }) => intended !== undefined),
    inconclusive: whyInconclusive(plan, survey, attempts),
    requests: survey.requests.map((request) => ({
      name: request.name,
      to: plan.workload.requests.find(({ name }) => name === request.name)!.to!,
      footprint: request.footprint && {
        ...shownSending(request.footprint.example, [], request.footprint),
        effects: listedEffects(request.footprint.effects),
      },
      faults: tallyOf(request.trials),
      not_tried: notTried(request),
    })),
    not_hit: survey.requests.flatMap(({ name, trials }) =>
      trials.filter(isMiss).map(({ faults }) => ({ request: name, faults })),
    ),
    background: [...survey.background.calls.values()].map(({ link, call }) => ({ link, call })),
    not_seen: notSeen,
    attempts: attempts.length,
    faults_hit: survey.requests.flatMap(({ trials }) => trials.filter(wasHit)).length,
    took_ms: first && last ? Math.round((last.atNs - first.atNs) / 1e6 + last.tookMs) : 0,
    blindSpots,
  }
}

/** Whether each fault of a trial has met its call in one attempt. */
const wasHit = ({ attempts }: Trial): boolean => attempts.some(({ faults }) => faults.every(({ isHit }) => isHit))

/** A pair is also missed if only its first fault hits. */
const isMiss = (trial: Trial): boolean => !wasHit(trial) && trial.state !== 'open' && trial.state !== 'unknown'

const notTried = ({ untried, trials }: RequestSurvey): number =>
  untried.length + trials.filter(({ state }) => state === 'open').length

function tallyOf(trials: readonly Trial[]): FaultTally {
  const harmless = { fine: 0, failed_cleanly: 0, failed_but_done: 0, completed_by_repeat: 0 }
  const tally: FaultTally = { ...harmless, found: 0, unconfirmed: 0, not_hit: 0, unknown: 0 }
  for (const trial of trials) {
    const { state } = trial
    if (state === 'confirmed' || state === 'same') tally.found++
    else if (state !== 'open') tally[state !== 'unconfirmed' && isMiss(trial) ? 'not_hit' : state]++
  }
  return tally
}

/** Returns why the run can't show that there are no further findings; null = it can. */
function whyInconclusive(plan: Plan, { requests }: Survey, attempts: readonly Attempt[]): Text | null {
  const { faults: given, orSimilar } = plan.callByCall!
  const namesOf = (some: readonly RequestSurvey[]): string[] => some.map(({ name }) => name)
  const last = attempts.at(-1)
  if (last?.kind === 'request' && last.recovery?.isHealthy === false) return say.broken
  const failing = requests.filter(({ learning }) => learning.state === 'failing')
  if (failing.length > 0) return say.failing(namesOf(failing))
  const unlearned = requests.filter(({ footprint }) => footprint === null)
  if (unlearned.length > 0) return say.notLearned(namesOf(unlearned))
  const left = requests.reduce((sum, request) => sum + notTried(request), 0)
  if (left > 0) return say.notTried(left)
  const late = requests.filter((request) => request.trials.some(isLate))
  if (late.length > 0) return say.late(namesOf(late))
  const trials = requests.flatMap((request) => request.trials)
  const hit = trials.filter((trial) => (orSimilar ? trial.state !== 'not_hit' : wasHit(trial)))
  if (trials.length === 0) return say.noCalls
  if (hit.length === 0) return say.nothingHit
  const open = trials.filter(({ state }) => state === 'unknown' || state === 'unconfirmed')
  if (hit.every((trial) => open.includes(trial)) || (given !== null && open.length > 0)) return say.unclear(open.length)
  const unseen = requests.filter(hasUnseenEffects)
  return unseen.length > 0 ? say.nothingVisible(namesOf(unseen)) : null
}
