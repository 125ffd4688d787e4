/** All English texts. A text about a value is a function, and placeholders in the texts of the window have names. */
import { causeNames, remedies, remediesWithoutRaft } from './causes'
import { commands } from './commands'
import { configurations } from './configurations'
import { debriefs } from './debriefs'
import { events } from './events'
import { evidence } from './evidence'
import { exporting } from './exporting'
import { film } from './film'
import { gates } from './gates'
import { grammar } from './grammar'
import { help } from './help'
import { histories } from './histories'
import { input } from './input'
import { janitor } from './janitor'
import { journals } from './journals'
import { judging } from './judging'
import { numbers } from './numbers'
import { output } from './output'
import { pasting } from './pasting'
import { reading } from './reading'
import { repeats } from './repeats'
import { results } from './results'
import { simulator } from './simulator'
import { story } from './story'
import { usage } from './usage'
import { window } from './window'

/** Other languages have these texts by their English form. */
const messages: Readonly<Record<string, string>> = {}
const shipped = messages

export const texts = {
  causeNames,
  commands,
  configurations,
  debriefs,
  events,
  evidence,
  exporting,
  film,
  gates,
  grammar,
  help,
  histories,
  input,
  janitor,
  journals,
  judging,
  messages,
  numbers,
  output,
  pasting,
  reading,
  remedies,
  remediesWithoutRaft,
  repeats,
  results,
  shipped,
  simulator,
  story,
  usage,
  window,
}
