/** A service as plans and descriptions both know it, and the graph of calls between services. */
import type { Speaks } from '../protocols/protocols'

/** Nodes that are started in the same way, and that others reach under one name. */
export interface PlanService {
  /** `UNNAMED` for a cluster that is the whole system */
  name: string
  /** ids of its replicas */
  nodes: string[]
  speaks: Speaks
  /** names of the services that it calls */
  calls: string[]
  /** how faults stop and start it: with signals to processes of the lab, with commands of the user, or not at all */
  control: 'signals' | 'commands' | 'none'
  /** its nodes connect to each other, as the members of a cluster do */
  hasPeers: boolean
  /** one of its nodes leads */
  isLed: boolean
  /** it listens on no port, so neither requests nor links lead to it */
  isWorker?: true | undefined
  /** it runs in containers, and its links were found by watching */
  isContainer?: true | undefined
  /** its callers have the address of each replica, so they choose among them, not the lab */
  isBalanced?: true | undefined
  /** SIGTERM says nothing about its deployment: it is a stand-in, or a server that drains on another signal */
  isStock?: true | undefined
}

export interface CallGraph {
  services: readonly { name: string; nodes: readonly string[]; calls: readonly string[] }[]
  /** the services that users' requests go to */
  entries: readonly string[]
}

/** Returns these services, and all that their calls lead to, directly or through others. */
export function reachedFrom<S extends Pick<PlanService, 'name' | 'calls'>>(
  { services }: { services: readonly S[] },
  starts: readonly S[],
): Set<S> {
  const reached = new Set(starts)
  // A set is iterated in the order of insertion, including what is added on the way.
  for (const { calls } of reached) for (const next of services) if (calls.includes(next.name)) reached.add(next)
  return reached
}
