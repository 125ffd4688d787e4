/** Sums up the attempts so far: what is known of each request, and what is left to try. Search and judge both read it. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, RequestAttempt } from '@shared/run/records/attempt'
import { type Background, backgroundOf } from './background'
import { candidatesOf } from './candidates'
import { type Footprint, footprintOf, inProgress, type Learning, learningOf } from './footprint'
import type { Surroundings } from './incidental'
import { effectKey, effectsOf } from './effects'
import { type Outcome, outcomeOf } from './outcome'
import { faultsKey, type Trial, trialOf } from './trial'

export interface Survey {
  background: Background
  requests: RequestSurvey[]
}

export interface RequestSurvey {
  name: string
  isRead: boolean
  learning: Learning
  /** null unless it is learned */
  footprint: Footprint | null
  /** in the order of their first attempts */
  trials: Trial[]
  untried: FaultOnCall[][]
}

type Learned = Omit<RequestSurvey, 'trials' | 'untried'>

/** What the attempts before the first fault have shown. Later ones don't change it, so outcomes are kept with it. */
interface Basis {
  plan: Plan
  background: Background
  requests: Learned[]
  outcomes: WeakMap<RequestAttempt, Outcome>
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
    requests: basis.requests.map((one) => ({ ...one, ...trialsOf(one, byRequest.get(one.name) ?? [], basis) })),
  }
}

function basisOf(plan: Plan, attempts: readonly Attempt[]): Basis {
  const idle = attempts.filter((attempt) => attempt.kind === 'idle')
  const sent = attempts.filter((attempt) => attempt.kind === 'request')
  const isRead = (name: string): boolean => plan.workload.requests.some((one) => one.name === name && one.isRead)
  const leftBy = (some: readonly RequestAttempt[]): Set<string> =>
    new Set(some.flatMap(({ first }) => (first ? effectsOf([first], new Set()).map(effectKey) : [])))
  const background = backgroundOf(idle)
  const requests = plan.callByCall!.requests.map((name): Learned => {
    const healthy = sent.filter(({ request }) => request === name)
    const own = leftBy(isRead(name) ? healthy : [])
    // Later attempts must not reopen the learning, so it knows only the first idle one.
    const learning = learningOf(healthy, { background: backgroundOf(idle.slice(0, 1)), ofReads: own })
    // The first sending of a read may be watched while the work of the request that it needs is still arriving.
    const reads = sent.filter(({ request, until }) => isRead(request) && (request === name || until === 'quiet'))
    const surroundings: Surroundings = { background, ofReads: isRead(name) ? own : leftByEach(reads) }
    const footprint = learning.state === 'learned' ? footprintOf(learning.tries, learning.until, surroundings) : null
    return { name, isRead: isRead(name), learning, footprint }
  })
  return { plan, background, requests, outcomes: new WeakMap() }

  /** Returns what some request has left each time. */
  function leftByEach(reads: readonly RequestAttempt[]): Set<string> {
    const steady = [...Map.groupBy(reads, ({ request }) => request).values()].flatMap((same) =>
      [...leftBy(same)].filter((key) => same.every((one) => leftBy([one]).has(key))),
    )
    return new Set(steady)
  }
}

function trialsOf(
  { name, footprint }: Learned,
  attempts: readonly RequestAttempt[],
  { plan, background, outcomes }: Basis,
): Pick<RequestSurvey, 'trials' | 'untried'> {
  if (footprint === null) return { trials: [], untried: [] }
  const declared = plan.workload.requests.find((one) => one.name === name) ?? {}
  const judge = (attempt: RequestAttempt): Outcome => {
    if (!outcomes.has(attempt)) outcomes.set(attempt, outcomeOf(attempt, footprint, declared))
    return outcomes.get(attempt)!
  }
  const controlsAfter = (attempt: RequestAttempt): RequestAttempt[] => {
    const later = attempts.slice(attempts.indexOf(attempt) + 1)
    const end = later.findIndex(hasFaults)
    return end < 0 ? later : later.slice(0, end)
  }
  const known = new Set<string>()
  const controls = attempts.flatMap((attempt) => (hasFaults(attempt) ? [] : (attempt.first ?? [])))
  const passing = inProgress(controls, footprint)
  const byFaults = Map.groupBy(attempts.filter(hasFaults), ({ faults }) => faultsKey(faults))
  const trials = [...byFaults.values()].map((same) => {
    const faults = same[0]!.faults.map(({ isHit: _isHit, killed: _killed, ...fault }) => fault)
    const trial = trialOf(faults, same, { footprint, background, judge, controlsAfter, known, passing })
    if (trial.state === 'confirmed') known.add(trial.key)
    return trial
  })
  const candidates = candidatesOf(trials, { section: plan.callByCall!, footprint, background, cluster: plan.cluster })
  return { trials, untried: candidates.filter((faults) => !byFaults.has(faultsKey(faults))) }
}
