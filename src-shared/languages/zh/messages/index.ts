/** Chinese for the sentences that the code writes in English: messages, help, and the titles of what ships. */
import { commands } from './commands'
import { engine } from './engine'
import { exports } from './exports'
import { faults } from './faults'
import { fields } from './fields'
import { files } from './files'
import { newPlan } from './new-plan'
import { nodes } from './nodes'
import { problems } from './problems'
import { recorded } from './recorded'
import { simulator } from './simulator'
import { storage } from './storage'
import { terminal } from './terminal'

export const messages: Readonly<Record<string, string>> = Object.assign(
  {},
  commands,
  engine,
  exports,
  faults,
  fields,
  files,
  newPlan,
  nodes,
  problems,
  recorded,
  simulator,
  storage,
  terminal,
) // five times as fast as a literal with ...
