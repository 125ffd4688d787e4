/** The call graph of a plan, as maps draw it. */
import { has } from '../../plan/capabilities'
import { requestsSent } from '../../workload/workload'
import type { Plan } from '../../plan/plan'
import { entryServices } from '../../plan/topology/services'
import type { CallGraph } from '../../services/service'

/** Returns null for a system without services. */
export function callGraphOf(plan: Plan): CallGraph | null {
  if (!has(plan, 'services')) return null
  const { services } = plan.cluster
  return {
    services: services.map(({ name, nodes, calls }) => ({ name, nodes, calls })),
    entries: entryServices(services, requestsSent(plan)),
  }
}
