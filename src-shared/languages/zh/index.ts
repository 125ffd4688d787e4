/** All Chinese texts. */
import { causeNames, remedies } from './causes'
import { configurations } from './configurations'
import { debriefs } from './debriefs'
import { events } from './events'
import { film } from './film'
import { gates } from './gates'
import { messages } from './messages'
import { repeats } from './repeats'
import { results } from './results'
import { shipped } from './shipped'
import { window } from './window'
import type { Translation } from '../typed'

export const texts: Translation = {
  causeNames,
  remedies,
  configurations,
  debriefs,
  events,
  film,
  gates,
  messages,
  repeats,
  results,
  shipped,
  window,
}
