/** The paths on which calls reach a service. */
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import { endsOf } from '@shared/vocabulary/links'
import { reachedFrom } from '@shared/services/service'

/** Returns the links on the way to a service, those that end at it first. */
export function linksTowards(service: string, { cluster }: Plan): string[] {
  const above = new Set([service])
  const links: string[] = []
  for (const called of above)
    for (const link of linkNames(cluster).filter((one) => endsOf(one)[1] === called)) {
      links.push(link)
      above.add(endsOf(link)[0])
    }
  return links
}

/** Whether the calls of a request can lead to a service. */
export function canReach(request: string, service: string, { cluster, workload }: Plan): boolean {
  const to = workload.requests.find(({ name }) => name === request)?.to ?? null
  const starts = cluster.services.filter(({ name }) => to === null || name === to)
  return [...reachedFrom(cluster, starts)].some(({ name }) => name === service)
}

/** Whether no call and no request leads to a service, because it fetches its own jobs. */
export const isWorker = (service: string | null, { cluster }: Plan): boolean =>
  cluster.services.some((one) => one.name === service && one.isWorker)
