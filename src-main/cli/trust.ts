/** Asks before the commands of a system description run for the first time, or after a change. */
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import type { Plan } from '@shared/plan/plan'
import { commandsIn, type Description } from '@shared/system/description'
import { parseDescription } from '@shared/system/parse'
import { dataFolder } from '../engine/processes/paths'
import { systemFileNamed } from '../engine/shipped'
import { isTrusted, trust } from '../engine/systems/described/located'
import { answerTo, BadPlan, note } from './output'
import { readText } from './plan-file'

/** The option of every verb that can run a described system. */
export const trustHelp =
  '  --trust              run the commands of a system description that is new here, or has changed, without asking'

/**
 * Reads a description whose commands may run.
 *
 * @param name of a file, or of a description that ships
 * @param isAccepted the value of `--trust`
 * @throws BadPlan for a description with errors, FaultlineError if nobody accepts its commands
 */
export async function trustedDescription(
  name: string,
  isAccepted: boolean,
): Promise<{ description: Description; file: string }> {
  const { file, isShipped } = systemFileNamed(name)
  const text = readText(file)
  const { description, problems } = parseDescription(text)
  if (!description) throw new BadPlan(name, problems, 'The description')
  const data = dataFolder()
  if (!isShipped && !isTrusted(data, text)) {
    if (!isAccepted) await askForTrust(description, name)
    trust(data, text, resolve(file))
  }
  return { description, file }
}

/** The same for the system that a plan names, if a file describes it. */
export async function trustSystemOf({ cluster }: Plan, isAccepted: boolean): Promise<void> {
  if (cluster.described) await trustedDescription(cluster.described.reference, isAccepted)
}

/**
 * Shows the commands and asks whether to run them.
 * @throws FaultlineError if the answer isn't yes, or if nobody can answer
 */
async function askForTrust(description: Description, file: string): Promise<void> {
  note(
    `${file} is new here, or has changed. It runs these commands on this computer:\n${commandsIn(description)
      .map((line) => `  ${line}\n`)
      .join('')}`,
  )
  const refused = (message: string): FaultlineError =>
    new FaultlineError('usage', message, 'Read the file, then add --trust to run its commands.')
  if (!process.stdin.isTTY || !process.stderr.isTTY) throw refused(`Nobody has accepted the commands of ${file} yet.`)
  if (!/^y(es)?$/i.test(await answerTo('Run them? [y/N] '))) throw refused(`The commands of ${file} were not run.`)
}
