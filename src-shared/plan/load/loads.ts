/** Figures about all client groups together. */
import type { Plan } from '../plan'
import { type ClientSettings, longestOperationMs, longestWaitMs, withRetries } from './client'

type Loads = Pick<Plan, 'loads'>

export const groupNames = ({ loads }: Loads): string[] => loads.map(({ name }) => name)

export const totalRatePerS = ({ loads }: Loads): number => loads.reduce((sum, { ratePerS }) => sum + ratePerS, 0)

/** Returns the longest time from the first byte sent, or the connection attempt, to the deadline, over all groups. */
export const longestDeadlineMs = (plan: Clients): number =>
  Math.max(...patientClients(plan).map((client) => longestOperationMs(client, plan.cluster.nodes.length)))

/** A login that has failed, or whose token was refused, is repeated no sooner than this after its start. */
export const SETUP_PAUSE_MS = 250

/**
 * Returns the longest time from the intended start to the end of a request, including the waits for a login and for a
 * connection of the pool.
 */
export function longestSettlingMs(plan: Clients & Pick<Plan, 'workload'>): number {
  const ownMs = Math.max(
    ...patientClients(plan).map(
      (client) => longestWaitMs(client) + longestOperationMs(client, plan.cluster.nodes.length),
    ),
  )
  return ownMs + plan.workload.requests.filter(({ isSetup }) => isSetup).length * (SETUP_PAUSE_MS + ownMs)
}

type Clients = Pick<Plan, 'loads' | 'cluster' | 'timeline'>

/** Returns the client settings of each group, with as many retries as a fault of the plan allows. */
function patientClients({ loads, timeline }: Clients): ClientSettings[] {
  const retries = timeline.flatMap(({ fault, values }) => (fault === 'retries' ? [values.times as number] : []))
  return loads.map(({ client }) => withRetries(client, Math.max(client.retry?.times ?? 0, ...retries)))
}

/** Returns the prefix of client names. With several groups it is the group's name, as in `web/c3`. */
export const clientPrefix = (group: string, plan: Loads): string => (plan.loads.length === 1 ? '' : `${group}/`)

/** Whether the client belongs to the group. */
export function isOfGroup(client: string, group: string, plan: Loads): boolean {
  return client.startsWith(clientPrefix(group, plan))
}
