/** How each request fares without each service: the matrix of a check-up, and what `promises.needs` may list. */
import { requestsSent } from '@shared/workload/workload'
import { linkNames } from '@shared/plan/topology/services'
import type { BlindSpot } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import { endsOf, type RequestImpact } from '@shared/run/figures/impact'
import type { StudyRun } from '@shared/run/studies/study'
import type { Matrix } from '@shared/checkup/weaknesses'
import type { Reliance } from '@shared/vocabulary/checkup'
import { needsOf, promisesOf } from '../base-plan'
import { blindSpotsIn } from '../blind-spots'
import { type Basis, type Experiment, type ExperimentKind, isPlain, missingIn } from '../experiments/experiment'
import { missedFor } from '../findings'
import { duringFault } from '../judged'
import { canReach } from '../paths'
import type { ExperimentRuns } from '../rows'
import { badRequestShare, endingOf, factsOf, isHurt, MOST } from './evidence'

/** How the requests of one name fared in one experiment, the worst first. `late` ones got the right answer. */
const OUTCOMES = ['wrong-answers', 'hangs', 'fails', 'late', 'works'] as const
type Outcome = (typeof OUTCOMES)[number]

export interface ExperimentOutcome {
  experiment: Experiment
  outcome: Outcome
  impact: RequestImpact
}

/** Whether a request can do without a service, however long it waits for it. */
export type Dependence = Extract<Reliance, 'needless' | 'needed' | 'optional' | 'not-seen'>

/** In these, no call to the service succeeds. A reset or a 503 may spare some, so they show no fallback. */
const WITHOUT: readonly ExperimentKind[] = ['down', 'silent', 'power-cut']
const REQUESTS_MIN = 5
const UNAUTHORIZED = 401
/** Fewer failures can be those of requests in flight, or of connections that were open. */
const FAILING_SHARE_MIN = 0.2

/** What all experiments have shown about requests and the services that they call. */
export class CheckupObservations {
  private readonly observations: Map<string, ExperimentOutcome[]>
  private readonly undelivered: BlindSpot[]

  constructor(
    attempts: readonly ExperimentRuns[],
    private readonly basis: Basis,
  ) {
    const all = attempts.filter(({ experiment }) => isPlain(experiment)).flatMap(observe)
    this.observations = Map.groupBy(all, ({ impact, experiment }) => `${impact.name} ${missingIn(experiment)}`)
    const spots = attempts.flatMap(({ runs }) => blindSpotsIn(runs, basis))
    this.undelivered = spots.filter(({ kind }) => kind === 'undelivered-writes')
  }

  of(request: string, service: string): ExperimentOutcome[] {
    return this.observations.get(`${request} ${service}`) ?? []
  }

  /** Returns the requests that were seen to cause calls to a service without a fault; null = that is not known. */
  callersOf(service: string): string[] | null {
    const { control, plan } = this.basis
    const links = (control?.links ?? []).filter(
      ({ link }) => endsOf(link)[1] === service && !control?.unused_links?.includes(link),
    )
    if (links.length === 0 || links.some(({ used_by, unread }) => used_by === null || unread)) return null
    const direct = plan.workload.requests.filter(({ to }) => to === service).map(({ name }) => name)
    return [...new Set([...direct, ...links.flatMap(({ used_by }) => used_by!)])]
  }

  /** Whether the run without a fault shows that a request causes no calls to a service. */
  isBystander(request: string, service: string): boolean {
    // Requests that were too rare in the baseline could not be cleared.
    const sent = this.basis.control?.impact?.[0]?.requests.find(({ name }) => name === request)?.total ?? 0
    return sent >= REQUESTS_MIN && this.callersOf(service)?.includes(request) === false
  }

  /** Returns the experiment in which a request got right answers without a service; undefined = there is none. */
  survived(request: string, service: string): Experiment | undefined {
    return this.of(request, service).find(
      ({ experiment, outcome }) => WITHOUT.includes(experiment.kind) && (outcome === 'works' || outcome === 'late'),
    )?.experiment
  }

  dependence(request: string, service: string): Dependence {
    const failed = this.of(request, service).filter(({ outcome }) => outcome === 'fails')
    const hasSurvived = this.survived(request, service) !== undefined
    if (failed.length === 0) return hasSurvived ? 'optional' : 'not-seen'
    if (needsOf(request, this.basis.description).includes(service)) return 'needed'
    // A cache can carry a request through one short fault, and expire in the next one.
    const hasFallback =
      hasSurvived &&
      (this.callersOf(service)?.includes(request) ?? failed.some(({ impact }) => badRequestShare(impact) >= MOST))
    return hasFallback || this.isBystander(request, service) ? 'needless' : 'needed'
  }

  reliance(request: string, service: string): Reliance {
    const outcomes = this.of(request, service).map(({ outcome }) => outcome)
    const isCrowdedOut = outcomes.includes('late') && this.isBystander(request, service)
    const worst = (['wrong-answers', 'hangs'] as const).find((one) => outcomes.includes(one))
    const reliance = worst ?? (isCrowdedOut ? 'needless' : this.dependence(request, service))
    const isDoubt = ({ names, link }: BlindSpot): boolean => names.includes(request) && endsOf(link!)[1] === service
    return (reliance === 'optional' || reliance === 'not-seen') && this.undelivered.some(isDoubt)
      ? 'unverified'
      : reliance
  }

  /** Returns undefined for a system without named requests, or without a service that another one calls. */
  matrix(): Matrix | undefined {
    const { plan } = this.basis
    const called = linkNames(plan.cluster).map((link) => endsOf(link)[1])
    const services = plan.cluster.services.map(({ name }) => name).filter((name) => called.includes(name))
    if (services.length === 0) return undefined
    const sent = requestsSent(plan).map(({ name }) => name)
    // A login has a row once it was needed during a fault.
    const isSeen = (name: string): boolean => services.some((service) => this.of(name, service).length > 0)
    const shown = plan.workload.requests.filter(({ name, isSetup }) => sent.includes(name) || (isSetup && isSeen(name)))
    const requests = shown.map(({ name }) => ({
      name,
      cells: services.map((service) => this.reliance(name, service)),
    }))
    return { services, requests }
  }

  /** Returns `promises.needs` with the services that were needed; undefined = the description has them all. */
  needs(): Record<string, string[]> | undefined {
    const { services = [], requests = [] } = this.matrix() ?? {}
    const grown = requests.flatMap(({ name, cells }) => {
      const declared = needsOf(name, this.basis.description)
      const added = services.filter((service, at) => cells[at] === 'needed' && !declared.includes(service))
      return added.length > 0 ? [[name, [...declared, ...added]] as const] : []
    })
    const declared = Object.entries(promisesOf(this.basis.description).needs)
    return grown.length === 0
      ? undefined
      : Object.fromEntries([...declared, ...grown].map(([name, all]) => [name, [...all]]))
  }
}

/** As for a finding, two runs have to show what is bad, unless there is only one. */
function observe({ experiment, runs, basis }: ExperimentRuns): ExperimentOutcome[] {
  const telling = runs.filter(({ report }) => isUsable(report) && report.faults.length === 1)
  const all = telling.flatMap((run) =>
    duringFault(run.report).flatMap((impact) => {
      // When a service on its way has died, a request fails whatever it needs.
      const hasMetDeath = factsOf(run.report, 'exited').some(
        ({ by_lab, service }) => !by_lab && canReach(impact.name, service, basis.plan),
      )
      const outcome = hasMetDeath ? null : judgeOutcome(impact, run)
      return outcome === null ? [] : [{ experiment, outcome, impact }]
    }),
  )
  return [...Map.groupBy(all, ({ impact }) => impact.name).values()].map((own) => {
    const worstFirst = own.toSorted((a, b) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome))
    return worstFirst[1] ?? worstFirst[0]!
  })
}

/** Returns null if too few requests were sent, or too few have failed to tell why. */
function judgeOutcome(impact: RequestImpact, run: StudyRun): Outcome | null {
  const has = (finding: 'wrong-answers' | 'degraded', metric: string): boolean =>
    missedFor(run, finding).some((one) => one.metric === metric && one.op === impact.name)
  if (has('wrong-answers', 'wrong_answers')) return 'wrong-answers'
  if (has('degraded', 'response.p90')) return 'hangs'
  // One refusal logs its users out, so no further requests are sent.
  if (impact.unsent && impact.error?.status === UNAUTHORIZED) return 'fails'
  if (impact.total < REQUESTS_MIN) return null
  if (!isHurt(impact)) return (impact.unsent ?? 0) > impact.total ? null : 'works'
  if (endingOf(impact) === 'late') return 'late'
  return badRequestShare(impact) >= FAILING_SHARE_MIN ? 'fails' : null
}
