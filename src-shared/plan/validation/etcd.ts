/** Checks the nodes and the load of a plan for etcd. */
import { message } from '../../languages/message'
import type { Plan } from '../plan'
import type { Source } from '../../yaml/source'

export function checkEtcd(plan: Plan, source: Source): void {
  const { nodes } = plan.cluster
  if (nodes.some(({ learner }) => learner))
    source.error('cluster.nodes', message.planChecks.etcd.noLearners, message.planChecks.etcd.addLearner)
  if (nodes.some(({ priority }) => priority !== nodes[0]!.priority))
    source.error('cluster.nodes', message.planChecks.etcd.noPriorities)
  if (plan.loads.some(({ mix }) => mix['append'])) source.error('load.mix', message.planChecks.etcd.noAppend, 'cas')
}
