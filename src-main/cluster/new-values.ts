/** Gives the nodes of services other timeouts for their next start. */
import { serviceOf } from '@shared/plan/topology/services'
import type { TimeoutSetting } from '@shared/timeouts/timeouts'
import type { ClusterContext, System } from './system'

const DEPLOYMENT = 'new-values'

/**
 * Sets the values for all nodes of their services that the lab can restart. They replace those that an earlier call has
 * given to the same service.
 *
 * @returns those nodes, without the replicas that have never run. The caller restarts them
 * @throws FaultlineError `usage` for a value that the description doesn't allow
 */
export function giveValues(
  cluster: Pick<ClusterContext, 'nodes' | 'settings'> & { system: System },
  settings: readonly TimeoutSetting[],
): string[] {
  const { deployments } = cluster.system
  return cluster.nodes.flatMap(({ id, lives }) => {
    const { name, control } = serviceOf(cluster.settings, id)!
    const own = settings.filter(({ service }) => service === name)
    if (!deployments || own.length === 0 || control !== 'signals') return []
    const valuesOf = (kind: TimeoutSetting['kind']): Record<string, string> =>
      Object.fromEntries(own.filter((one) => one.kind === kind).map((one) => [one.name, one.value]))
    deployments.set(id, DEPLOYMENT, { settings: valuesOf('setting'), variables: valuesOf('variable') })
    return lives.list.length > 0 ? id : []
  })
}
