/** What the map of a system shows besides its services and links. */
import type { Entry } from '@shared/checkup/overview/entries'
import type { MeasuredLink } from '@shared/checkup/overview/overview'

export interface MapFindings {
  links: readonly MeasuredLink[]
  /** `place`: the name of a link, a service or a node, or `WHOLE_CLUSTER` */
  marks: readonly { entry: Entry; place: string }[]
  /** A check-up is in progress. The links get their figures at its end */
  isMeasuring: boolean
  /** the places that a check-up is breaking */
  tried: readonly string[]
  /** the key of an entry, or a place */
  selected: string | null
}

export const WHOLE_CLUSTER = '(cluster)'

export const MARK_PX = 21
export const MARKS_MAX = 4

/** Returns the place of an entry on the ring of a cluster. Its nodes are alike, so most weaknesses belong to all of them. */
export const placeOnRing = ({ service }: Pick<Entry, 'service'>, nodes: readonly string[]): string =>
  nodes.find((id) => id === service) ?? WHOLE_CLUSTER

export const entriesAt = (place: string | null, marks: MapFindings['marks'] = []): Entry[] =>
  marks.filter((mark) => mark.place === place).map(({ entry }) => entry)

/** Returns the attributes that make a button of a part of a drawing. */
export const svgButton = (label: string, isSelected: boolean, choose: () => void) => ({
  ...{ role: 'button', tabindex: 0, 'aria-label': label, 'aria-pressed': isSelected, onClick: choose },
  onKeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    choose()
  },
})
