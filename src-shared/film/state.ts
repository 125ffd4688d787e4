/** The state of the cluster at one time of a film. */
import type { Flow, MapMoment } from '../result/maps/service-map'
import type { NodeState } from '../vocabulary/runs'
import type { Film, FilmFault } from './film'

export interface ClusterState {
  nodes: { id: string; state: NodeState; faults: FilmFault[] }[]
  /** null = no leader that a quorum acknowledges */
  leader: { node: string; term: string } | null
  /** how long the cluster has had no leader; 0 if it has one */
  leaderlessMs: number
  /** every directed link; `fault` is the strongest one that acts on it */
  links: { from: string; to: string; fault: FilmFault | null }[]
  faults: FilmFault[]
  /** over the sliding window that ends at this time; null = no requests */
  availability: number | null
  /** longest response time of a request that was ok */
  maxMs: number | null
  /** ratio of requests that failed, and their median response time */
  failedShare: number | null
  failedMs: number | null
}

const STRENGTH: readonly FilmFault['effect'][] = ['slow', 'touched', 'cut']

export function stateAt(film: Film, timeMs: number): ClusterState {
  const atMs = Math.min(Math.max(timeMs, film.fromMs), film.toMs - 0.01) // intervals don't include their end
  const covers = ({ fromMs, toMs }: { fromMs: number; toMs: number }): boolean => fromMs <= atMs && atMs < toMs
  const faults = film.faults.filter(covers)
  const spans = film.nodes.map(({ id, spans }) => ({ id, span: spans.find(covers) }))
  const nodes = spans.map(({ id, span }) => ({
    id,
    state: span?.state ?? 'down',
    faults: faults.filter((fault) => fault.nodes.includes(id)),
  }))
  const leadership = film.leadership.find(covers)
  const leading = leadership?.state === 'led' ? spans.find(({ span }) => span?.state === 'leader') : undefined
  const ids = nodes.map(({ id }) => id)
  const onLink = (link: string): FilmFault | null =>
    faults
      .filter(({ links }) => links.includes(link))
      .toSorted((a, b) => STRENGTH.indexOf(b.effect) - STRENGTH.indexOf(a.effect))[0] ?? null
  const bin = Math.floor((atMs - film.fromMs) / film.bins.widthMs)
  return {
    ...{ nodes, faults },
    leader: leading ? { node: leading.id, term: leading.span?.label ?? '' } : null,
    leaderlessMs: leadership?.state === 'none' ? atMs - leadership.fromMs : 0,
    links: ids.flatMap((from) =>
      ids.filter((to) => to !== from).map((to) => ({ from, to, fault: onLink(`${from}->${to}`) })),
    ),
    availability: film.bins.availability[bin] ?? null,
    maxMs: film.bins.max[bin] ?? null,
    failedShare: film.bins.failedShare[bin] ?? null,
    failedMs: film.bins.failedP50?.[bin] ?? null,
  }
}

/** Returns what the map of services shows at a time. */
export function servicesAt(film: Film, timeMs: number): MapMoment {
  const { nodes, faults } = stateAt(film, timeMs)
  const bin = Math.floor((Math.min(timeMs, film.toMs - 0.01) - film.fromMs) / film.bins.widthMs)
  const flows = (film.services?.links ?? []).flatMap(({ link, labels, calls }): [string, Flow][] => {
    const label = labels[bin] ?? null
    return label === null ? [] : [[link, { label, perRequest: calls[bin] ?? null, isFailing: false }]]
  })
  return {
    nodes,
    faults: faults.map((fault) => ({
      ...fault,
      nodes: fault.nodes.filter((id) => !fault.clients.includes(id)),
      links: fault.links.map((link) => link.split('->')).map(([from, to]) => ({ from: from!, to: to! })),
    })),
    flows: Object.fromEntries(flows),
  }
}
