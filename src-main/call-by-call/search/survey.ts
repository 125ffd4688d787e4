/** Sums up the attempts so far: what is known of each request, and what is left to try. Search and judge both read it. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, RequestAttempt, Try } from '@shared/run/records/attempt'
import { type Background, backgroundOf } from './background'
import { candidatesOf } from './candidates'
import { effectKey } from './columns'
import { withoutUnsteady } from './extent'
import { type Footprint, inProgress, type Learning, learningOf } from './footprint'
import type { Surroundings } from './incidental'
import { effectsOf } from './effects'
import { type Outcome, outcomeOf } from './outcome'
import { faultsKey, type Trial, trialOf } from './trial'

export interface Survey {
  background: Background
  requests: RequestSurvey[]
}

export interface RequestSurvey {
  name: string
  isRead: boolean
  isIdempotent: boolean
  learning: Learning
  /** null unless it is learned */
  footprint: Footprint | null
  /** in the order of their first attempts */
  trials: Trial[]
  untried: FaultOnCall[][]
}

type Outcomes = WeakMap<RequestAttempt, Outcome>

type Learned = Omit<RequestSurvey, 'trials' | 'untried'>

/** What the attempts before the first fault have shown. Later ones don't change it, so outcomes are kept with it. */
interface Basis {
  plan: Plan
  background: Background
  requests: Learned[]
  /** by request: its latest survey, the last attempt in that, and the outcomes under its footprint */
  latest: Map<string, { survey: RequestSurvey; last?: RequestAttempt | undefined; outcomes: Outcomes }>
}

/** By the last attempt before the first fault. The search is asked after each of thousands of attempts. */
const bases = new WeakMap<Attempt, Basis>()

const hasFaults = (attempt: Attempt): boolean => attempt.kind === 'request' && attempt.faults.length > 0

/** @param plan has `callByCall` */
export function surveyOf(plan: Plan, attempts: readonly Attempt[]): Survey {
  const firstFault = attempts.findIndex(hasFaults)
  const before = firstFault < 0 ? attempts : attempts.slice(0, firstFault)
  const kept = before.length > 0 ? bases.get(before.at(-1)!) : undefined
  const basis = kept?.plan === plan ? kept : basisOf(plan, before)
  if (before.length > 0) bases.set(before.at(-1)!, basis)
  const later = attempts.slice(before.length).filter((attempt) => attempt.kind === 'request')
  const byRequest = Map.groupBy(later, ({ request }) => request)
  return {
    background: basis.background,
    requests: basis.requests.map((one) => surveyRequest(one, byRequest.get(one.name) ?? [], basis)),
  }
}

function basisOf(plan: Plan, attempts: readonly Attempt[]): Basis {
  const idle = attempts.filter((attempt) => attempt.kind === 'idle')
  const sent = attempts.filter((attempt) => attempt.kind === 'request')
  const isRead = (name: string): boolean => plan.workload.requests.some((one) => one.name === name && one.isRead)
  const leftBy = (some: readonly RequestAttempt[]): Set<string> =>
    new Set(some.flatMap(({ first }) => (first ? effectsOf([first]).map(effectKey) : [])))
  const background = backgroundOf(idle)
  // The first sending of a read may be watched while the work of the request that it needs is still arriving.
  const ofReads = leftByEach(sent.filter(({ request, until }) => isRead(request) && until === 'quiet'))
  const requests = plan.callByCall!.requests.map((name): Learned => {
    const isIdempotent = plan.workload.requests.some((one) => one.name === name && one.isIdempotent)
    const early: Surroundings = {
      ...{ isRead: isRead(name), isIdempotent },
      ...{ background: backgroundOf(idle.slice(0, 1)), ofReads: new Set() },
    }
    const healthy = sent.filter(({ request }) => request === name)
    const learning = learningOf(healthy, early, { ...early, background, ...(!early.isRead && { ofReads }) })
    return {
      name,
      isRead: early.isRead,
      isIdempotent,
      learning,
      footprint: learning.state === 'learned' ? learning.footprint : null,
    }
  })
  return { plan, background, requests, latest: new Map() }

  /** Returns what some request has left each time. */
  function leftByEach(reads: readonly RequestAttempt[]): Set<string> {
    const steady = [...Map.groupBy(reads, ({ request }) => request).values()].flatMap((same) =>
      [...leftBy(same)].filter((key) => same.every((one) => leftBy([one]).has(key))),
    )
    return new Set(steady)
  }
}

/** Surveys a request anew only if it has had a further attempt. */
function surveyRequest(learned: Learned, attempts: readonly RequestAttempt[], { plan, latest }: Basis): RequestSurvey {
  if (learned.footprint === null) return { ...learned, trials: [], untried: [] }
  const [kept, last] = [latest.get(learned.name), attempts.at(-1)]
  if (kept && kept.last === last) return kept.survey
  const controls = attempts.flatMap((attempt) => (hasFaults(attempt) ? [] : (attempt.first ?? [])))
  const footprint = withoutUnsteady(learned.footprint, controls)
  const isSame = kept?.survey.footprint!.effects.length === footprint.effects.length
  const outcomes: Outcomes = isSame ? kept.outcomes : new WeakMap()
  const survey = { ...learned, footprint, ...trialsOf(learned.name, footprint, attempts, { plan, outcomes, controls }) }
  latest.set(learned.name, { survey, last, outcomes })
  return survey
}

function trialsOf(
  name: string,
  footprint: Footprint,
  attempts: readonly RequestAttempt[],
  { plan, outcomes, controls }: { plan: Plan; outcomes: Outcomes; controls: readonly Try[] },
): Pick<RequestSurvey, 'trials' | 'untried'> {
  const section = plan.callByCall!
  const request = plan.workload.requests.find((one) => one.name === name)!
  const judge = (attempt: RequestAttempt): Outcome => {
    if (!outcomes.has(attempt)) outcomes.set(attempt, outcomeOf(attempt, footprint, request))
    return outcomes.get(attempt)!
  }
  const controlsAfter = (attempt: RequestAttempt): RequestAttempt[] => {
    const later = attempts.slice(attempts.indexOf(attempt) + 1)
    const end = later.findIndex(hasFaults)
    return end < 0 ? later : later.slice(0, end)
  }
  const known = new Set<string>()
  const passing = inProgress(controls, footprint)
  const byFaults = Map.groupBy(attempts.filter(hasFaults), ({ faults }) => faultsKey(faults))
  const trials = [...byFaults.values()].map((same) => {
    const faults = same[0]!.faults.map(({ isHit: _isHit, killed: _killed, ...fault }) => fault)
    const trial = trialOf(faults, same, { footprint, settleMs: section.settleMs, judge, controlsAfter, known, passing })
    if (trial.state === 'confirmed') known.add(trial.key)
    return trial
  })
  const candidates = candidatesOf(trials, { section, request, footprint, cluster: plan.cluster })
  return { trials, untried: candidates.filter((faults) => !byFaults.has(faultsKey(faults))) }
}
