/** Asks before the commands of a system description run for the first time, after a change, or at another place. */
import type { SystemUse } from '@shared/api/systems'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import type { Description } from '@shared/descriptions/description'
import type { Disclosure } from '@shared/descriptions/disclosure'
import type { SettingTexts } from '@shared/descriptions/sections/settings'
import { visible } from '@shared/visible'
import { dataFolder } from '../lab/processes/paths'
import { systemFileNamed } from '../plans/shipped'
import { disclosureOf } from '../applications/loading/disclosure'
import { configure, useOf } from '../applications/loading/located'
import { mayRun, newValuesIn, rememberShown, trust } from '../applications/loading/trust'
import { flag } from './options'
import { answerTo, note as printNote } from './output'
import { readDescription } from './description-file'
import { usageError } from './values'

/** The option of every verb that can run a described system. */
export const trustOption = flag(texts.help.options.trust)

/**
 * Reads a description whose commands may run.
 *
 * @param name of a file, or of a description that ships
 * @param isAccepted the value of `--trust`
 * @param settingLabel how a message names a setting
 * @throws BadPlan for a description with errors, FaultlineError for a wrong setting, or if nobody accepts the commands
 */
export async function trustedDescription(
  name: string,
  isAccepted: boolean,
  use: SystemUse,
  settingLabel?: (setting: string) => string,
): Promise<{ description: Description; home: string; settings: SettingTexts; file: string; text: string }> {
  const { file, isShipped } = systemFileNamed(name)
  const { text, description } = readDescription(file, name)
  const { reviewed, ...found } = configure({ file, text, isShipped }, description, use, settingLabel)
  const data = dataFolder()
  if (!mayRun(data, reviewed)) {
    if (!isAccepted) {
      const shown = disclosureOf(found, use.nodes, use.env)
      await askForTrust(shown, visible(name), newValuesIn(data, reviewed))
      rememberShown(data, file, shown)
    }
    trust(data, file, reviewed.text)
  }
  return { ...found, file, text }
}

/** The same for the system that a plan names, if a file describes it. */
export async function trustSystemOf({ cluster }: Plan, isAccepted: boolean): Promise<void> {
  if (!cluster.described) return
  await trustedDescription(cluster.described.reference, isAccepted, useOf(cluster))
}

/**
 * Shows what would run, and asks whether to run it.
 * @param variables those whose values are the only reason to ask
 * @throws FaultlineError if the answer isn't yes, or if nobody can answer
 */
async function askForTrust(disclosure: Disclosure, file: string, variables: readonly string[]): Promise<void> {
  printNote(questionOf(disclosure, file, variables))
  const { notAccepted, notRun, addTrust } = message.commands.trust
  const problem = variables.length === 0 ? notAccepted(file) : message.planEnv.notAccepted(file, variables)
  if (!process.stdin.isTTY || !process.stderr.isTTY) throw usageError(problem, addTrust)
  if (!/^y(es)?$/i.test(await answerTo(texts.commands.trust.question))) throw usageError(notRun(file), addTrust)
}

/** Each line of a file begins with a bar, so that it can't pass for a line of the question. */
function questionOf(disclosure: Disclosure, file: string, variables: readonly string[]): string {
  const say = texts.window.systems.trust
  return [
    say.text(file, variables),
    ...disclosure.flatMap(({ section, items }) => [
      '',
      `${say.sections[section]} (${items.length})`,
      ...items.flatMap(({ name, text, note, lines = [] }) => [
        `  ${name}:${text && ` ${text}`}`,
        ...(note === undefined ? [] : [`    (${translated(note)})`]),
        ...lines.map((line) => `    │ ${line}`),
      ]),
    ]),
    '',
    say.scope,
  ].join('\n')
}
