/** The observer of `unresolvable`: a container on the callers' network looks the name up. */
import { message } from '@shared/languages/message'
import type { nameFaults } from '@shared/plan/faults/names'
import { serviceOf } from '@shared/plan/topology/services'
import type { FaultEvidence, FaultObservation, ObserversOf } from './fault'

const say = message.containerLinks.unresolvable

export const nameObservers: ObserversOf<typeof nameFaults> = {
  unresolvable: {
    withinMs: () => 10_000,
    isThere: (observation) => lookedUp(observation, false),
    isGone: (observation) => lookedUp(observation, true),
  },
}

function lookedUp({ cluster, drawn }: FaultObservation<unknown>, resolves: boolean): FaultEvidence {
  const lookup = cluster.system.names!.lookupOf(serviceOf(cluster.settings, drawn.nodes[0]!)!.name)
  if (lookup?.resolves !== resolves) return null
  return resolves ? (lookup.hasMoved ? say.moved : say.resolves)(lookup.name) : say.notResolved(lookup.name)
}
