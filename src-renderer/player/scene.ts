/** The system at the moment of the player: its map, its leader, the faults in force and the clients' figures. */
import type { Film } from '@shared/film/film'
import { type ClusterState, servicesAt, stateAt } from '@shared/film/state'
import { markup, type Markup } from '@shared/markup'
import { type CallPlaces, placeServices } from '@shared/result/maps/call-geometry'
import { duration, roughShare, share } from '@shared/result/words/numbers'
import { mapSvg, roleLetters } from './map'
import { setContent, findElement, worded } from './parts'
import { servicesSvg } from './service-map'

/** Running figures change at most this often, so that they stay readable. */
const FIGURES_MS = 250

/** A run that was judged from a history has no nodes, and so no map. */
export function sceneMarkup(film: Film): Markup {
  const map = markup`<figure class="picture"><div data-part="map"></div><figcaption>${captionOf(film)}</figcaption></figure>`
  return markup`<div class="scene${film.services ? ' of-services' : ''}">
${film.nodes.length > 0 ? map : null}
<div class="now"><p data-part="leader"></p><dl data-part="figures"></dl><p data-part="faults"></p></div>
</div>`
}

function captionOf({ services, nodes, stateNames }: Film): Markup {
  if (services) return markup`${services.caption}`
  const states = new Set(nodes.flatMap(({ spans }) => spans.map(({ state }) => state)))
  states.delete('stale-leader') // has the letter of a leader, and is named where it occurs
  return markup`${[...states].map((state) => markup`<span><b>${roleLetters[state]}</b> ${stateNames[state]}</span>`)}`
}

export class Scene {
  /** of the services, for this size of the map */
  private placed: { size: string; places: CallPlaces } | null = null

  constructor(
    private readonly root: HTMLElement,
    private readonly film: Film,
  ) {}

  show(atMs: number, isPlaying: boolean): void {
    const { film, root } = this
    const { words } = film
    const state = stateAt(film, atMs)
    const steady = isPlaying ? stateAt(film, Math.floor(atMs / FIGURES_MS) * FIGURES_MS) : state
    if (film.nodes.length > 0) this.showMap(state, atMs)
    if (film.leadership.length > 0) setContent(findElement(root, 'leader'), this.leaderOf(state, isPlaying))
    const faults = state.faults.map(({ text, family }) => markup`<b data-family="${family}">${text}</b>`)
    setContent(
      findElement(root, 'faults'),
      markup`<span>${words.faults}</span> ${faults.length > 0 ? faults : words.noFaults}`,
    )
    const figures = [
      [words.availability, share(steady.availability)],
      [words.max, duration(steady.maxMs)],
      [words.failed, roughShare(steady.failedShare)],
      [words.failedAfter, duration(steady.failedMs)],
    ] as const
    setContent(
      findElement(root, 'figures'),
      markup`${figures.map(([name, value]) => markup`<div><dt>${name}</dt><dd>${value}</dd></div>`)}`,
    )
  }

  private showMap(state: ClusterState, atMs: number): void {
    const { film } = this
    const map = findElement(this.root, 'map')
    const size = { width: map.clientWidth, height: map.clientHeight }
    if (size.width === 0 || size.height === 0) return
    if (!film.services) return setContent(map, mapSvg(state, size, film.stateNames))
    const key = JSON.stringify(size)
    if (this.placed?.size !== key) this.placed = { size: key, places: placeServices(film.services.graph, size) }
    setContent(map, servicesSvg(film.services, this.placed.places, servicesAt(film, atMs), film.stateNames))
  }

  private leaderOf({ leader, leaderlessMs, nodes }: ClusterState, isPlaying: boolean): Markup {
    const { words, stateNames } = this.film
    const time = duration(isPlaying ? Math.floor(leaderlessMs / 100) * 100 : Math.round(leaderlessMs))
    const stale = nodes
      .filter(({ state }) => state === 'stale-leader')
      .map(({ id }) => markup`<span>${id}: ${stateNames['stale-leader']}</span>`)
    return leader
      ? markup`<strong>${worded(words.leads, leader)}</strong> <span>${leader.term}</span>${stale}`
      : markup`<strong class="leaderless">${words.noLeader}</strong> <span>${worded(words.leaderless, { time })}</span>${stale}`
  }
}
