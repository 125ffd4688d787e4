/**
 * What the map of services shows at one moment: the states of replicas, the calls on links, and faults where they act.
 * The window and the film's file draw this.
 */
import type { Link } from '../../plan/faults/shapes'
import type { CallGraph } from '../../services/service'
import type { FaultFamily, NodeState } from '../../vocabulary/runs'
import type { Box, CallPlace, CallPlaces } from './call-geometry'
import { USERS } from './call-layers'

export type MapState = NodeState | 'starting'

export interface MapFault {
  /** for tooltips */
  text: string
  family: FaultFamily
  effect: 'cut' | 'slow' | 'touched'
  /** its main parameter, such as `300ms` or `503`; may be empty */
  size: string
  nodes: readonly string[]
  /** between nodes, in the direction of the data */
  links: readonly Link[]
  /** nodes whose client path it acts on */
  clients: readonly string[]
}

/** What passes a link. */
export interface Flow {
  label: string
  /** calls for each request of a user; null = not known */
  perRequest: number | null
  /** some calls fail or are given up */
  isFailing: boolean
}

export interface MapMoment {
  nodes: readonly { id: string; state: MapState }[]
  faults: readonly MapFault[]
  /** by the name of a link, such as `web->db` */
  flows: Readonly<Record<string, Flow>>
}

interface Shown {
  state: MapState
  faults: MapFault[]
}

export type ShownReplica = Box['replicas'][number] & Shown & { sign: string }
/** `sign`: for the state of its only replica; null = it needs none */
export type ShownBox = Omit<Box, 'replicas'> & Shown & { replicas: ShownReplica[]; sign: string | null }

export interface ShownLink extends CallPlace {
  name: string
  state: MapFault['effect'] | 'ok'
  strokePx: number
  flow: Flow | null
  /** the direction and the size of its strongest fault, such as `← 300ms`; null = it has none */
  mark: { text: string; widthPx: number } | null
  faults: MapFault[]
}

/** The outline of a person, round the origin. */
export const USERS_ICON = 'M-4.5 -6a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0M-9 10v-1a9 7.5 0 0 1 18 0v1z'

const STRENGTH: readonly MapFault['effect'][] = ['cut', 'touched', 'slow']
const SIZE_LETTERS_MAX = 6
const SIGNS: Partial<Record<MapState, string>> = { leader: 'L', 'stale-leader': 'L', down: '✕', paused: '‖' }

export function serviceMap(
  { services }: CallGraph,
  places: CallPlaces,
  { nodes, faults, flows }: MapMoment,
): { boxes: ShownBox[]; links: ShownLink[] } {
  const nodesOf = (name: string): readonly string[] => services.find((one) => one.name === name)?.nodes ?? []
  const stateOf = (id: string): MapState => nodes.find((node) => node.id === id)?.state ?? 'down'
  const boxes = places.boxes.map((box): ShownBox => {
    const ids = nodesOf(box.name)
    const states = ids.map(stateOf)
    const isAlike = states.every((state) => state === states[0]) && ['down', 'paused', 'starting'].includes(states[0]!)
    const replicas = box.replicas.map((replica, i) => ({
      ...replica,
      state: states[i]!,
      sign: SIGNS[states[i]!] ?? String(i + 1),
      faults: faults.filter((fault) => singlesOut(fault, replica.id, ids)),
    }))
    const own = faults.filter(
      (fault) =>
        fault.nodes.some((id) => ids.includes(id)) ||
        fault.links.some(({ from, to }) => ids.includes(from) && ids.includes(to)),
    )
    const state = isAlike ? states[0]! : 'running'
    return { ...box, replicas, state, faults: own, sign: replicas.length === 0 ? (SIGNS[state] ?? null) : null }
  })
  const links = places.links.map((place): ShownLink => {
    const name = `${place.from}->${place.to}`
    const [callers, called] = [nodesOf(place.from), nodesOf(place.to)]
    const waysOf = ({ links: hit, clients }: MapFault): [calls: boolean, answers: boolean] => {
      const passes = (a: readonly string[], b: readonly string[]): boolean =>
        place.from === USERS
          ? clients.some((id) => called.includes(id))
          : hit.some(({ from, to }) => a.includes(from) && b.includes(to))
      return [passes(callers, called), passes(called, callers)]
    }
    const own = faults
      .filter((fault) => waysOf(fault).includes(true))
      .toSorted((a, b) => STRENGTH.indexOf(a.effect) - STRENGTH.indexOf(b.effect))
    const flow = flows[name] ?? null
    return {
      ...{ ...place, name, flow, faults: own },
      state: own[0]?.effect ?? 'ok',
      strokePx: 1.25 + Math.min(4, 1.25 * (flow?.perRequest ?? 0)),
      mark: own[0] ? markOf(own[0], waysOf(own[0]), place, own.length > 1) : null,
    }
  })
  return { boxes, links }
}

/** Whether a fault acts on a replica, or on its links but not on those of all replicas. */
function singlesOut({ nodes, links, clients }: MapFault, id: string, all: readonly string[]): boolean {
  const ends = [...clients, ...links.flatMap(({ from, to }) => [from, to])]
  return nodes.includes(id) || (ends.includes(id) && !all.every((other) => ends.includes(other)))
}

/** A fault on a client path has no arrow: its kind decides which direction it acts on. */
function markOf(
  { effect, size }: MapFault,
  [calls, answers]: [boolean, boolean],
  { from, isBackward }: CallPlace,
  hasOthers: boolean,
): ShownLink['mark'] {
  const what = effect === 'cut' ? '✕' : size === '' || size.length > SIZE_LETTERS_MAX ? '≈' : size
  const arrow = calls && answers ? '↔' : calls === isBackward ? '←' : '→'
  const text = `${from === USERS ? '' : `${arrow} `}${what}${hasOthers ? '+' : ''}`
  return { text, widthPx: 12 + 6 * text.length }
}
