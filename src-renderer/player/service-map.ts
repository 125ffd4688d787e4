/** Draws services at one moment of a film: their replicas, the calls between them, and faults where they act. */
import type { Film, FilmServices } from '@shared/film/film'
import { markup, type Markup } from '@shared/markup'
import { type CallPlaces, REPLICA_PX, SCALE_MIN } from '@shared/result/maps/call-geometry'
import { USERS } from '@shared/result/maps/call-layers'
import { type MapMoment, serviceMap, type ShownBox, type ShownLink, USERS_ICON } from '@shared/result/maps/service-map'

/** With more, the map scrolls. */
const FITTING_SERVICES_MAX = 12

type Names = Film['stateNames']

/** @param names of the states, for tooltips */
export function servicesSvg(
  { graph, users }: FilmServices,
  places: CallPlaces,
  moment: MapMoment,
  names: Names,
): Markup {
  const { boxes, links } = serviceMap(graph, places, moment)
  const { x, y } = places.users.labelAt
  const fixed = markup` class="large" width="${at(SCALE_MIN * places.width)}" height="${at(SCALE_MIN * places.height)}"`
  return markup`<svg${boxes.length > FITTING_SERVICES_MAX ? fixed : null} viewBox="0 0 ${places.width} ${places.height}" aria-hidden="true">
${links.map((link) => drawLink(link, users))}
${links.map(drawLabel)}
<g class="users" transform="translate(${at(x)} ${at(y)})"><path d="${USERS_ICON}"/><text y="24">${users}</text></g>
${boxes.map((box) => drawBox(box, names))}
</svg>`
}

function drawLink({ from, to, state, path, arrow, strokePx, faults }: ShownLink, users: string): Markup {
  const title = [`${from === USERS ? users : from} → ${to}`, ...faults.map(({ text }) => text)].join('\n')
  return markup`<g class="call ${state}"><title>${title}</title><path d="${path}" stroke-width="${at(strokePx)}"/><polygon points="${arrow}"/></g>`
}

function drawLabel({ from, to, label: { x, y }, flow, mark }: ShownLink): Markup {
  const calls = flow && markup`<text class="flow" y="${mark ? -11 : -6}">${flow.label}</text>`
  const fault =
    mark &&
    markup`<rect x="${-mark.widthPx / 2}" y="-8" width="${mark.widthPx}" height="16" rx="8"/><text class="mark" y="3.5">${mark.text}</text>`
  return markup`<g class="on-call" data-label="${from}->${to}" transform="translate(${at(x)} ${at(y)})">${calls}${fault}</g>`
}

function drawBox(
  { name, lines, x, y, width, height, state, faults, replicas, sign: own }: ShownBox,
  names: Names,
): Markup {
  const titleOf = (id: string, now: ShownBox['state']): Markup =>
    markup`<title>${id}: ${names[now as keyof Names]}</title>`
  const [fault] = faults
  const sign = fault
    ? markup`<g class="sign" data-family="${fault.family}" transform="translate(${at(x + width - 2)} ${at(y - 1)})"><circle r="8"/><text y="4">${faults.length > 1 ? faults.length : '!'}</text></g>`
    : null
  const only = own === null ? [] : [{ id: name, x: x + 2, y: y - 1, state, sign: own, faults: [] }]
  const drawn = [...replicas, ...only].map(
    (one) =>
      markup`<g class="node replica ${one.state}${one.faults.length > 0 ? ' hit' : ''}" transform="translate(${at(one.x)} ${at(one.y)})">${titleOf(one.id, one.state)}<circle r="${REPLICA_PX}"/><text y="3.5">${one.sign}</text></g>`,
  )
  const label = lines.map((line) => markup`<text x="${at(line.x)}" y="${at(line.y)}">${line.text}</text>`)
  return markup`<g class="node service ${state}">${titleOf(name, state)}<rect x="${at(x)}" y="${at(y)}" width="${width}" height="${height}" rx="6"/>${label}</g>${drawn}${sign}`
}

const at = (px: number): string => px.toFixed(1)
