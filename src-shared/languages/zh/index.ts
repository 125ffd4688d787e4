/** All Chinese texts. */
import { causeNames, remedies } from './causes'
import { configurations } from './configurations'
import { debriefs } from './debriefs'
import { events } from './events'
import { film } from './film'
import { gates } from './gates'
import { messages } from './messages'
import { grammar } from './grammar'
import { numbers } from './numbers'
import { repeats } from './repeats'
import { results } from './results'
import { shipped } from './shipped'
import { window } from './window'
import type { Translation } from '../typed'
import { reading } from './reading'

export const texts: Translation = {
  causeNames,
  configurations,
  debriefs,
  events,
  film,
  gates,
  grammar,
  messages,
  numbers,
  reading,
  remedies,
  repeats,
  results,
  shipped,
  window,
}
