/** All Chinese texts. */
import { causeNames, remedies } from './causes'
import { commands } from './commands'
import { configurations } from './configurations'
import { debriefs } from './debriefs'
import { events } from './events'
import { film } from './film'
import { gates } from './gates'
import { help } from './help'
import { input } from './input'
import { messages } from './messages'
import { grammar } from './grammar'
import { numbers } from './numbers'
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
  film,
  gates,
  grammar,
  help,
  input,
  messages,
  numbers,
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
