/** Turns the attempts of a run into `effects` of its report. It also works on those of a run that is still going on. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { FaultOnCall } from '@shared/plan/call-by-call'
import type { Plan } from '@shared/plan/plan'
import {
  type EffectFinding,
  type Effects,
  type FaultTally,
  FINDING_KINDS,
  type ShownSending,
} from '@shared/run/figures/effects'
import type { Attempt, Try } from '@shared/run/records/attempt'
import { type Background, ownCalls } from './background'
import type { Footprint } from './footprint'
import { effectKey, effectsOf } from './leavings'
import { notSeenIn } from './not-seen'
import { sentencesOf } from './sentences'
import { type RequestSurvey, type Survey, surveyOf } from './survey'
import type { Trial } from './trial'

const say = message.footprints.inconclusive

/** @param unreadLinks those that have carried data in which the tap could find no calls */
export function judgeEffects(plan: Plan, attempts: readonly Attempt[], unreadLinks: readonly string[] = []): Effects {
  const survey = surveyOf(plan, attempts)
  const all = survey.requests
    .flatMap((request) => findingsOf(request, survey.background))
    .sort((a, b) => FINDING_KINDS.indexOf(a.kind) - FINDING_KINDS.indexOf(b.kind))
  const [first, last] = [attempts[0], attempts.at(-1)]
  return {
    findings: all.filter(({ intended }) => intended === undefined),
    intended: all.filter(({ intended }) => intended !== undefined),
    inconclusive: whyInconclusive(plan, survey, attempts),
    requests: survey.requests.map((request) => ({
      name: request.name,
      footprint: request.footprint && {
        ...shown(request.footprint.example, [], request.footprint, survey.background),
        effects: request.footprint.effects,
      },
      faults: tallyOf(request.trials),
      not_tried: notTried(request),
    })),
    not_hit: survey.requests.flatMap(({ name, trials }) =>
      trials.filter(isMiss).map(({ faults }) => ({ request: name, faults })),
    ),
    background: [...survey.background.calls.values()].map(({ link, call }) => ({ link, call })),
    not_seen: notSeenIn(plan, survey, attempts, unreadLinks),
    attempts: attempts.length,
    faults_hit: survey.requests.flatMap(({ trials }) => trials.filter(wasHit)).length,
    took_ms: first && last ? Math.round((last.atNs - first.atNs) / 1e6 + last.tookMs) : 0,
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
  const failing = requests.filter(({ learning }) => learning.state === 'failing')
  if (failing.length > 0) return say.failing(namesOf(failing))
  const last = attempts.at(-1)
  if (last?.kind === 'request' && last.recovery?.isHealthy === false) return say.broken
  const unlearned = requests.filter(({ footprint }) => footprint === null)
  if (unlearned.length > 0) return say.notLearned(namesOf(unlearned))
  const left = requests.reduce((sum, request) => sum + notTried(request), 0)
  if (left > 0) return say.notTried(left)
  const trials = requests.flatMap((request) => request.trials)
  const hit = trials.filter((trial) => (orSimilar ? trial.state !== 'not_hit' : wasHit(trial)))
  if (trials.length === 0) return say.noCalls
  if (hit.length === 0) return say.nothingHit
  const open = trials.filter(({ state }) => state === 'unknown' || state === 'unconfirmed')
  if (hit.every((trial) => open.includes(trial)) || (given !== null && open.length > 0)) return say.unclear(open.length)
  const writes = requests.filter(({ isRead }) => !isRead)
  const isBlind = writes.length > 0 && writes.every(({ footprint }) => footprint!.effects.length === 0)
  return isBlind ? say.nothingVisible(namesOf(writes)) : null
}

function findingsOf({ name, footprint, trials }: RequestSurvey, background: Background): EffectFinding[] {
  const confirmed = trials.filter((trial) => trial.state === 'confirmed')
  return confirmed.map((trial, index) => {
    const { suspicion, shownBy, control, cause } = trial
    const { kind, faults, subjects, differences, intended } = suspicion
    const attempt = shownBy.at(-1)!
    const earlier = confirmed.slice(0, index).filter((other) => other.suspicion.kind === kind).length
    const isOnlyCalls =
      subjects.length > 0 && subjects.every((one) => one.kind === 'calls' || one.kind === 'increments')
    const certainty = isOnlyCalls && kind !== 'lost' ? 'risk' : 'fact'
    return {
      id: [name, kind, ...(earlier > 0 ? [earlier + 1] : [])].join('-'),
      kind,
      request: name,
      certainty,
      ...sentencesOf(trial, certainty, footprint!),
      faults,
      also: trials.flatMap((other) =>
        other.state === 'same' && other.cause === cause ? [other.suspicion.faults] : [],
      ),
      differences,
      attempts: shownBy.map(({ number }) => number),
      control: control.number,
      sending: shown(attempt.first!, attempt.faults, footprint!, background),
      ...(attempt.again && { repeat: shown(attempt.again, [], footprint!, background) }),
      ...(intended !== undefined && { intended }),
    }
  })
}

function shown(sent: Try, faults: readonly FaultOnCall[], footprint: Footprint, background: Background): ShownSending {
  const own = new Set(ownCalls(sent, background))
  const ignored = new Set(footprint.ignored.map(({ effect }) => effectKey(effect)))
  const judged = new Set(footprint.effects.map(effectKey))
  return {
    calls: sent.calls
      .filter((call) => own.has(call) || call.hitBy !== undefined)
      .map(({ link, call, nth = 1, atMs, tookMs, isWithheld, ending, status, error = status, hitBy }) => ({
        link,
        call,
        nth,
        at_ms: rounded(atMs),
        took_ms: rounded(tookMs),
        arrived: !isWithheld,
        answered: ending === 'answered',
        ...(error !== undefined && { status: error }),
        ...(hitBy !== undefined && faults[hitBy] && { fault: faults[hitBy].fault }),
      })),
    outcome: sent.answer.outcome,
    status: sent.answer.status ?? null,
    took_ms: rounded(sent.answer.tookMs),
    effects: effectsOf([sent], footprint.inTransactions).filter((effect) => {
      const key = effectKey(effect)
      const isData = effect.kind !== 'calls' && effect.kind !== 'increments'
      return judged.has(key) || (isData && !ignored.has(key) && !background.moving.has(key))
    }),
  }
}

const rounded = (ms: number): number => Math.round(ms * 100) / 100
