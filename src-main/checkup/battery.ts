/** The experiments of a check-up. They follow from the services of a system, and from what its runs have shown. */
import { sendable } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import { entryServices, linkNames } from '@shared/plan/topology/services'
import { endsOf } from '@shared/vocabulary/links'
import type { PlanService } from '@shared/services/service'
import { withBadAnswers } from './experiments/bad-answers'
import { onMembers } from './experiments/clusters'
import { onConnections } from './experiments/connections'
import { CONTROL } from './experiments/control'
import { asDependency } from './experiments/dependencies'
import { deployment } from './experiments/deployments'
import {
  type Experiment,
  type Family,
  judgedKeys,
  NOTHING_SEEN,
  type EarlierResults,
  type Subject,
} from './experiments/experiment'
import { withoutFallback } from './experiments/fallbacks'
import { oneAtATime } from './experiments/one-at-a-time'
import { inGroups } from './experiments/groups'
import { underLoad } from './experiments/overload'
import { onReplicas } from './experiments/replicas'
import { startsWithout } from './experiments/starts'
import { bounce, powerCut } from './experiments/stores'
import { aroundTimeouts } from './experiments/timeouts'

/** In the order of their rows for each service. */
const FAMILIES: Family[] = [
  asDependency,
  withBadAnswers,
  onConnections,
  aroundTimeouts,
  withoutFallback,
  bounce,
  powerCut,
  onReplicas,
  deployment,
  startsWithout,
  onMembers,
]

/** Returns the experiments in the order of their rows. The first has no fault. */
export const batteryOf = (plan: Plan, seen: EarlierResults = NOTHING_SEEN): Experiment[] => [
  CONTROL,
  ...oneAtATime(plan),
  ...inGroups(
    plan.cluster.services
      .map((service) => subjectOf(service, plan))
      .flatMap((subject) => FAMILIES.flatMap((family) => family(subject, seen))),
    plan,
    seen,
  ),
  ...underLoad(plan, seen),
]

/** Returns the experiment that shows how long the system needs to replace a dead node; undefined = it has no spare. */
export const probeOf = (battery: readonly Experiment[]): Experiment | undefined => {
  const crashes = battery.filter((one) => judgedKeys(one)?.fault === 'crash' && one.demand.kind === 'failover')
  return crashes.find((one) => judgedKeys(one)!.target === 'leader') ?? crashes[0]
}

function subjectOf(service: PlanService, plan: Plan): Subject {
  const { name, calls, isWorker } = service
  const inbound = linkNames(plan.cluster).filter((link) => endsOf(link)[1] === name)
  const isEntry = entryServices([service], sendable(plan.workload.requests, plan.loads)).length > 0
  // Only a run can tell whether requests depend on a worker, because no link leads to it.
  const ofNodes = isEntry || isWorker ? {} : { links: [...inbound, ...calls.map((called) => `${name}->${called}`)] }
  const nodes = plan.cluster.nodes.filter(({ id, spare }) => service.nodes.includes(id) && !spare)
  return { plan, service, nodes, inbound, isEntry, ofNodes }
}
