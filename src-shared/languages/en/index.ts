/** All English texts. A text about a value is a function, and placeholders in the texts of the window have names. */
import { causeNames, remedies } from './causes'
import { configurations } from './configurations'
import { debriefs } from './debriefs'
import { events } from './events'
import { film } from './film'
import { gates } from './gates'
import { grammar } from './grammar'
import { numbers } from './numbers'
import { reading } from './reading'
import { repeats } from './repeats'
import { results } from './results'
import { window } from './window'

/** Other languages have these texts by their English form. */
const messages: Readonly<Record<string, string>> = {}
const shipped = messages

export const texts = {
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
