/**
 * Whether requests have met a fault on services that ran elsewhere, where no tap has seen their calls.
 *
 * The journal shows that a fault was injected, but not that a call passed it: a caller may bypass the proxy, or keep a
 * connection that the fault misses. What remains are the calls in the plan, and what the clients saw.
 */
import { message } from '@shared/languages/message'
import { inOrder } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import { linksToCalled } from '@shared/plan/faults/single-calls'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import type { DrawnTarget } from '@shared/plan/schedule'
import { dials, serviceOf } from '@shared/plan/topology/services'
import type { FaultResult } from '@shared/run/report'
import { reachedFrom } from '@shared/services/service'
import { type FaultFinding, inForce } from './faults'
import { gapsBetween } from './intervals'
import { othersInForce, wasSlower } from './slowdown'
import type { TimedRun } from './timed-run'

const say = message.exercise

/** Returns the faults, with the reason at each one that no request is shown to have met. */
export function withExerciseElsewhere(faults: readonly FaultFinding[], plan: Plan, run: TimedRun): FaultFinding[] {
  const reachable = reachableServices(plan, run)
  const draws = new Map(inOrder(plan, run.header.seed).map(({ spec, drawn }) => [spec.id, drawn]))
  const doubtAbout = (finding: FaultFinding): Pick<FaultResult, 'not_shown' | 'unexercised'> => {
    const { spec, result } = finding
    if (result.not_shown !== undefined || wasFelt(finding, faults, run)) return {}
    const drawn = draws.get(spec.id)!
    const needed = servicesThatMeet(spec, drawn, plan)
    if (needed.length > 0 && needed.every((name) => name !== undefined && !reachable.has(name)))
      return { not_shown: say.noRequestTo(needed[0]!), unexercised: true }
    const isStated = run.events.some((event) => event.kind === 'fault' && event.id === spec.id && event.isStated)
    return !isStated && canMissCalls(spec, drawn, plan) ? { not_shown: say.notFelt } : {}
  }
  return faults.map((finding) => ({ ...finding, result: { ...finding.result, ...doubtAbout(finding) } }))
}

/** Returns the services that the plan's calls lead to from the requests that were sent. */
function reachableServices({ cluster, workload }: Plan, { requests }: TimedRun): Set<string> {
  const sent = new Set(requests.map(({ op }) => op))
  const asked = workload.requests.filter(({ name }) => sent.has(name))
  const entries = cluster.services.filter(({ name }) => asked.some(({ to }) => to === name))
  return new Set(Array.from(reachedFrom(cluster, entries), ({ name }) => name))
}

/**
 * Returns the services in which a request can meet a fault: the callers on its links, or else those of its nodes.
 * `undefined` stands for a node that only a run could assign to a service, such as `same#1`.
 */
function servicesThatMeet(spec: FaultSpec, drawn: DrawnTarget, { cluster }: Plan): (string | undefined)[] {
  const links = faultOf(spec.fault).hook ? linksToCalled(drawn) : drawn.links
  const callers = links.flatMap(({ from, to }) => [
    ...(dials(cluster, from, to) ? [from] : []),
    ...(dials(cluster, to, from) && !faultOf(spec.fault).hook ? [to] : []),
  ])
  return (callers.length > 0 ? callers : drawn.nodes).map((node) => serviceOf(cluster, node)?.name)
}

/** Whether a fault acts on links between services. A partition counts once it is applied, as it does in a cluster. */
const canMissCalls = ({ fault }: FaultSpec, { links }: DrawnTarget, { cluster }: Plan): boolean =>
  fault !== 'partition' && links.some(({ from, to }) => serviceOf(cluster, from) !== serviceOf(cluster, to))

/** Whether requests began to fail, or were slower, while this fault alone was in force. */
function wasFelt(finding: FaultFinding, faults: readonly FaultFinding[], run: TimedRun): boolean {
  const { spec, result } = finding
  const force = inForce(result, run.horizonMs)
  if (force === null) return false
  const alone = gapsBetween(othersInForce(result, faults, run), force)
  // An onset is attributed to a fault until the next one begins, even if this one has ended.
  const { onset_ms: onsetMs } = result
  if (onsetMs !== null && alone.some(({ fromMs, toMs }) => onsetMs >= fromMs && onsetMs < toMs)) return true
  // For a fault on calls, an engine adds a proxy that also slows the calls that it misses.
  return !faultOf(spec.fault).hook && wasSlower(finding, faults, run)
}
