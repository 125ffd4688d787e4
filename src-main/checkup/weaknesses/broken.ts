/** Reads from the faults of an experiment which links and services they break. One experiment may break many. */
import { findFault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { linkNames, serviceOf } from '@shared/plan/topology/services'
import { endsOf } from '@shared/vocabulary/links'
import type { Experiment, ExperimentFault } from '../experiments/experiment'
import { linksTowards } from '../paths'

export interface Broken {
  faults: AimedFault[]
  /** the links on which calls fail or wait */
  links: string[]
  /** those, and then the links above them, which pass their trouble on */
  suspects: string[]
  /** the broken links on which no call can avoid the fault, for as long as the experiment lasts */
  away: string[]
  /** the services that a fault hits, or at which a broken link ends */
  services: string[]
  /** the services whose processes are ended and started again */
  stopped: string[]
  /** the links that were broken while their caller started */
  startsWithout: string[]
  /** there is more load than usual, so any link may break */
  isOverload: boolean
}

export interface AimedFault extends ExperimentFault {
  /** the services whose nodes it hits; empty = it hits only links */
  services: string[]
  links: string[]
  /** it hits all replicas, so that no call can avoid it */
  isTotal: boolean
}

const STOPS: readonly string[] = ['crash', 'rolling-restart', 'power-cut']

export function brokenBy({ entries }: Pick<Experiment, 'entries'>, plan: Plan): Broken {
  const aimed = entries.filter(({ keys }) => findFault(keys.fault)?.family !== 'traffic').map((one) => aim(one, plan))
  const stops = aimed.filter(({ keys }) => STOPS.includes(keys.fault))
  const stopped = distinct(stops.flatMap(({ services }) => services))
  const restarted = stops.flatMap(({ keys, services }) => ('restart' in keys ? services : []))
  const isFrom = (some: string[]) => (link: string) => some.includes(endsOf(link)[0])
  // A fault on the link of a service that is about to stop only keeps that service at work.
  const isAid = ({ services, links }: AimedFault): boolean =>
    services.length === 0 && links.every(isFrom(stopped)) && !links.some(isFrom(restarted))
  const faults = aimed.filter((one) => !isAid(one))
  const linksOf = (some: AimedFault[]): string[] => distinct(some.flatMap((one) => one.links))
  const links = linksOf(faults)
  const isBrief = stops.some(({ keys }) => 'restart' in keys || keys.fault === 'rolling-restart')
  return {
    faults,
    links,
    suspects: distinct([...links, ...links.flatMap((link) => linksTowards(endsOf(link)[0], plan))]),
    away: isBrief ? [] : linksOf(faults.filter(({ isTotal }) => isTotal)),
    services: distinct([...faults.flatMap(({ services }) => services), ...calleesOf(links)]),
    stopped,
    startsWithout: linksOf(faults.filter(({ services }) => services.length === 0)).filter(isFrom(restarted)),
    isOverload: aimed.length < entries.length,
  }
}

export const calleesOf = (links: readonly string[]): string[] => distinct(links.map((link) => endsOf(link)[1]))

export const distinct = <T>(all: readonly T[]): T[] => [...new Set(all)]

/** Returns the only element; undefined = there is none, or there are several. */
export const only = <T>(all: readonly T[]): T | undefined => (all.length === 1 ? all[0] : undefined)

function aim(entry: ExperimentFault, plan: Plan): AimedFault {
  const parts = entry.keys.target.split(',').map((part) => readTarget(part.trim(), plan))
  return {
    ...entry,
    services: distinct(parts.flatMap(({ services }) => services)),
    links: distinct(parts.flatMap(({ links }) => links)),
    isTotal: parts.every(({ isTotal }) => isTotal),
  }
}

/** @param target a service, a node or a role, or a link between two of these */
function readTarget(target: string, { cluster }: Plan): Omit<AimedFault, keyof ExperimentFault> {
  const all = cluster.services.map(({ name }) => name)
  const ends = target.split(/<?->/).map((word) => {
    if (word === '*' || word === 'all') return { names: all, isTotal: true }
    const service = all.includes(word) ? undefined : serviceOf(cluster, word)
    return { names: [service?.name ?? word], isTotal: (service?.nodes.length ?? 1) === 1 }
  })
  const [from, to] = ends.map(({ names }) => names) as [string[], string[]?]
  const between = (callers: string[], called: string[]): string[] =>
    linkNames(cluster).filter((link) => callers.includes(endsOf(link)[0]) && called.includes(endsOf(link)[1]))
  // A delay of answers is written from the called service to its caller.
  const links = to && [between(from, to), between(to, from)].find((some) => some.length > 0)
  return { services: links ? [] : from, links: links ?? between(all, from), isTotal: ends.every((end) => end.isTotal) }
}
