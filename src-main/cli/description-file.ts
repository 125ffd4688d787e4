/** Reads the description that a command names, or the one that a compose file stands for. */
import { basename, dirname } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { asDescription } from '@shared/descriptions/compose/files'
import type { Description } from '@shared/descriptions/description'
import { parseSystem } from '../applications/loading/read-system'
import { requireComposeFor } from '../applications/loading/compose-files'
import { BadPlan } from './output'
import { readFileOrStdin } from './plan-file'

/**
 * @param name how a message names the file
 * @throws BadPlan for a description with errors; FaultlineError for a compose file, whose errors have no line
 */
export function readDescription(file: string, name: string): { text: string; description: Description } {
  const written = readFileOrStdin(file)
  const text = asDescription(basename(file), written)
  const { description, problems } = parseSystem(text, dirname(file))
  if (description) return { text, description }
  requireComposeFor(file)
  if (text === written) throw new BadPlan(name, problems, 'description')
  const lines = problems.map((one) => message.input.problem(`${name}: `, one.message, one.suggestion || null))
  throw new FaultlineError('usage', message.grammar.lines(lines))
}
