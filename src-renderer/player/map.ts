/** Draws the cluster at one moment of a film: roles, directed links, and faults where they act. */
import type { ClusterState } from '@shared/film/state'
import { markup, type Markup } from '@shared/markup'
import {
  linkMark,
  MAP_NODES_MAX,
  type MapPlaces,
  placeLink,
  placeNodes,
  type Size,
} from '@shared/result/maps/ring-geometry'
import type { NodeState } from '@shared/vocabulary/runs'

/** Each role has a letter, so that colours are not needed. */
export const roleLetters: Record<NodeState, string> = {
  leader: 'L',
  follower: 'F',
  candidate: 'C',
  learner: 'N',
  running: 'R',
  paused: '‖',
  down: '✕',
  'stale-leader': 'L',
}

const ID_PX = 13

/** @param names of the states, for tooltips */
export function mapSvg(state: ClusterState, size: Size, names: Record<NodeState, string>): Markup {
  const places = placeNodes(
    state.nodes.map(({ id }) => id),
    size,
  )
  // In a large cluster, only the leader's links and those with a fault are distinguishable.
  const links = state.links.filter(
    ({ from, fault }) => state.nodes.length <= MAP_NODES_MAX || fault !== null || from === state.leader?.node,
  )
  return markup`<svg viewBox="0 0 ${size.width} ${size.height}" aria-hidden="true">
${links.map((link) => drawLink(link, state.leader?.node === link.from, places))}
${state.nodes.map((node) => drawNode(node, node.id === state.leader?.node, places, names))}
</svg>`
}

function drawLink({ from, to, fault }: ClusterState['links'][number], isLeading: boolean, places: MapPlaces): Markup {
  const place = placeLink({ from, to, state: fault?.effect ?? 'ok' }, places)!
  const lines = place.lines.map(
    ([a, b]) => markup`<line x1="${at(a.x)}" y1="${at(a.y)}" x2="${at(b.x)}" y2="${at(b.y)}"/>`,
  )
  const mark =
    fault &&
    markup`<text x="${at(place.mark.x)}" y="${at(place.mark.y + 3.5)}">${linkMark({ state: fault.effect, delayMs: fault.delayMs })}</text><title>${from} → ${to}: ${fault.text}</title>`
  return markup`<g class="edge ${fault?.effect ?? (isLeading ? 'leading' : 'ok')}">${lines}${fault?.effect === 'cut' ? null : markup`<polygon points="${place.arrow}"/>`}${mark}</g>`
}

/** @param isLeading whether a quorum acknowledges it as leader; only then it has a crown */
function drawNode(
  { id, state, faults }: ClusterState['nodes'][number],
  isLeading: boolean,
  { nodePx: r, nodes }: MapPlaces,
  names: Record<NodeState, string>,
): Markup {
  const { x, y, badge } = nodes.get(id)!
  const body =
    state === 'learner'
      ? markup`<rect x="${1 - r}" y="${1 - r}" width="${2 * r - 2}" height="${2 * r - 2}" rx="3"/>`
      : markup`<circle r="${r}"/>`
  const crown = isLeading ? markup`<path class="crown" d="M-10 ${-r - 5}l-2 -9 6 4 6 -7 6 7 6 -4 -2 9z"/>` : null
  const idPx = Math.min(ID_PX, (2 * r - 6) / (id.length * 0.62))
  const [fault] = faults
  const mark = fault
    ? markup`<g class="sign" data-family="${fault.family}"><circle cx="${at(badge.x)}" cy="${at(badge.y)}" r="8"/><text x="${at(badge.x)}" y="${at(badge.y + 4)}">${faults.length > 1 ? faults.length : '!'}</text></g>`
    : null
  return markup`<g class="node ${state}" data-map-node="${id}" transform="translate(${at(x)} ${at(y)})"><title>${id}: ${names[state]}</title>${crown}${body}<text class="id" y="1" transform="scale(${(idPx / ID_PX).toFixed(2)})">${id}</text><text class="role" y="12">${roleLetters[state]}</text></g>${mark}`
}

const at = (px: number): string => px.toFixed(1)
