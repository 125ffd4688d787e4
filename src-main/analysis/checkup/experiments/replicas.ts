/** The experiments on single replicas of a service whose replicas don't know each other. */
import { message } from '@shared/languages/message'
import { FAILOVER, RETURN, type Terms } from './demands'
import { type Experiment, type Family, single } from './experiment'

const say = message.checkups.experiments

/** Each replica dies. The only replica of a dependency does so when that is down. */
export const onReplicas: Family = ({ service: { name, control, hasPeers }, nodes, inbound, ofNodes }) => {
  // The user's own stop command runs only in a plan that the user has written for it.
  if (hasPeers || control !== 'signals') return []
  const dies = (target: string, terms: Terms): Experiment => ({
    ...single(`${target}-dies`, { fault: 'crash', target }),
    name: say.dies(target),
    kind: 'replica-dies',
    service: name,
    ...terms,
    ...ofNodes,
  })
  if (nodes.length > 1) return nodes.map(({ id }) => dies(id, FAILOVER))
  return inbound.length > 0 ? [] : [{ ...dies(name, RETURN), onlyReplica: name }]
}
