/** All Chinese texts. */
import { causeNames, remedies } from './causes'
import { commands } from './commands'
import { configurations } from './configurations'
import { debriefs } from './debriefs'
import { events } from './events'
import { exporting } from './exporting'
import { film } from './film'
import { gates } from './gates'
import { grammar } from './grammar'
import { help } from './help'
import { input } from './input'
import { janitor } from './janitor'
import { journals } from './journals'
import { messages } from './messages'
import { numbers } from './numbers'
import { output } from './output'
import { repeats } from './repeats'
import { results } from './results'
import { shipped } from './shipped'
import { simulator } from './simulator'
import { story } from './story'
import { usage } from './usage'
import { window } from './window'
import type { Translation } from '../typed'
import { reading } from './reading'

export const texts: Translation = {
  causeNames,
  commands,
  configurations,
  debriefs,
  events,
  exporting,
  film,
  gates,
  grammar,
  help,
  input,
  janitor,
  journals,
  messages,
  numbers,
  output,
  reading,
  remedies,
  repeats,
  results,
  shipped,
  simulator,
  story,
  usage,
  window,
}
