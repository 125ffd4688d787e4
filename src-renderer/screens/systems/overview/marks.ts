/** What the map of a system shows besides its services and links. */
import type { Entry } from '@shared/checkup/overview/entries'
import type { MeasuredLink } from '@shared/checkup/overview/overview'

export interface MapFindings {
  links: readonly MeasuredLink[]
  /** `place`: the name of a link or a service */
  marks: readonly { entry: Entry; place: string }[]
  /** A check-up is in progress. The links get their figures at its end */
  isMeasuring: boolean
  /** the places that a check-up is breaking */
  tried: readonly string[]
  /** the key of an entry, or a place */
  selected: string | null
}
