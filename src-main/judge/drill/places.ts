/** Where the faults of a drill acted, and how well a trainee has named these places. */
import type { Plan } from '@shared/plan/plan'
import { namedServices } from '@shared/services/names'
import { callLinks, entryNodes, independentNodes, isSpare, memberLinks } from '@shared/plan/topology/services'
import type { TruthRow } from '@shared/run/figures/diagnosis'
import { endsOf } from '@shared/vocabulary/links'

const CLIENT = 'client'

/** Returns nodes. Among services, it also returns whole services, and links such as `web->db`. */
export function placesOf(row: Pick<TruthRow, 'nodes' | 'links'>, plan: Plan): string[] {
  const nodes = row.nodes.filter((id) => !isSpareReplica(id, plan))
  const links = row.links.filter((link) => !endsOf(link).some((end) => isSpareReplica(end, plan)))
  const ends = links.map((link) => endsOf(link).filter((end) => end !== CLIENT))
  const all = [...new Set(ends.flat())]
  const services = withoutSpares(plan)
  const named = (ids: readonly string[]): string[] => [
    ...new Set(ids.map((id) => services.find((one) => isWhole(one.nodes, id, ids))?.name ?? id)),
  ]
  if (nodes.length > 0) return named(nodes)
  const isBetweenServices = links.some((link) =>
    callLinks(plan.cluster).some((one) => `${one.from}->${one.to}` === link),
  )
  if (!isBetweenServices) {
    const shared = all.filter((node) => ends.every((pair) => pair.includes(node)))
    return named(shared.length === 1 ? shared : all).toSorted()
  }
  const placeName = (id: string): string => services.find((one) => isWhole(one.nodes, id, all))?.name ?? id
  const pairs = [...new Set(ends.map((pair) => pair.map(placeName).join('->')))]
  const shared = named(all).filter((name) => pairs.every((pair) => endsOf(pair).includes(name)))
  return pairs.length > 1 && shared.length === 1 ? shared : pairs.toSorted()
}

/** A trainee doesn't know of these. */
const isSpareReplica = (node: string, { cluster }: Plan): boolean =>
  isSpare(cluster, node) && independentNodes(cluster).includes(node)

const withoutSpares = (plan: Plan): Plan['cluster']['services'] =>
  namedServices(plan.cluster).map((one) => ({ ...one, nodes: one.nodes.filter((id) => !isSpareReplica(id, plan)) }))

const isWhole = (replicas: readonly string[], id: string, among: readonly string[]): boolean =>
  replicas.includes(id) && replicas.every((replica) => among.includes(replica))

/**
 * Returns how much of the places the trainee has named, 0…1. Naming others too counts against it.
 *
 * In a service with a name, a place stands for the connections that lead into it. So a service with one caller is as
 * right as the link to it, and a service is half right for one of its two replicas.
 */
export function placeShare(said: readonly string[], actual: readonly string[], plan: Plan): number {
  if (actual.length === 0) return 1
  const partsOf = (places: readonly string[]): string[] => [
    ...new Set(places.flatMap((place) => connectionsInto(place, plan))),
  ]
  const [named, hit] = [partsOf(said), partsOf(actual)]
  return named.filter((part) => hit.includes(part)).length / Math.max(hit.length, named.length)
}

function connectionsInto(place: string, plan: Plan): string[] {
  const cluster = { services: withoutSpares(plan) }
  const nodesOf = (end: string): string[] => cluster.services.find(({ name }) => name === end)?.nodes ?? [end]
  const [called, caller] = place.split('->').toReversed().map(nodesOf)
  const entries = entryNodes({ ...plan, cluster })
  const all = [...entries.map((to) => ({ from: CLIENT, to })), ...callLinks(cluster), ...memberLinks(cluster)]
  const found = all.filter(({ from, to }) => called!.includes(to) && (caller?.includes(from) ?? true))
  return found.length === 0 ? [place] : found.map(({ from, to }) => `${from}->${to}`)
}
