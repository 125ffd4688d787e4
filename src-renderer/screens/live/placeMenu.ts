/** The menu of a node or a link, on the map and in the table of a large cluster. */
import { shallowRef, type StyleValue } from 'vue'
import { texts } from '@shared/languages'
import { USERS } from '@shared/result/maps/call-layers'
import { t } from '../../i18n'
import type { MenuItem } from '../../parts/MenuBox.vue'

/** On the map of services, `node` can be a service, and a link is between services or begins at `USERS`. */
export type MapPlace = { node: string } | { from: string; to: string }

/** Returns `web → db` for that link or for `web->db`, and the name of a node or a service as it is. */
export function placeLabel(at: MapPlace | string): string {
  const ends = typeof at === 'string' ? at.split('->') : 'node' in at ? [at.node] : [at.from, at.to]
  return ends.map((end) => (end === USERS ? texts.liveServices.users : end)).join(' → ')
}

/** @param menuOf returns what can be done to a node or a link; nothing = it has no menu */
export function usePlaceMenu(menuOf: (at: MapPlace) => readonly MenuItem[]) {
  /** the open menu, with the style of an element at its place */
  const menu = shallowRef<{ title: string; items: readonly MenuItem[]; style: StyleValue } | null>(null)
  let opener: HTMLElement | SVGElement | null = null

  function open(event: Event, at: MapPlace): void {
    event.preventDefault()
    opener = event.currentTarget as HTMLElement | SVGElement
    const { x, y, width, height } = opener.getBoundingClientRect()
    menu.value = {
      title: placeLabel(at),
      items: menuOf(at),
      style: { position: 'fixed', left: `${x + width / 2}px`, top: `${y + height / 2}px` },
    }
  }

  function close(): void {
    menu.value = null
    opener?.focus()
  }

  /** Returns the attributes that make a button of a node or a link; none if it has no menu now. */
  function choosing(at: MapPlace, name: string): Record<string, unknown> {
    if (menuOf(at).length === 0) return {}
    const onKeydown = (event: KeyboardEvent): void => {
      if (event.key === 'Enter' || event.key === ' ') open(event, at)
    }
    return {
      role: 'button',
      tabindex: 0,
      'aria-haspopup': 'menu',
      'aria-label': t.live.actions.of(name),
      onClick: (event: Event) => open(event, at),
      onKeydown,
    }
  }

  return { menu, close, choosing }
}
