/** All texts in the language of this process or page. */
import { all } from './all'
import { language } from './language'

export const texts = all[language]

export const {
  results: words,
  configurations: configurationWords,
  debriefs: drillWords,
  events: eventWords,
  film: filmWords,
  gates: gateWords,
  grammar,
  repeats: repeatWords,
} = texts
