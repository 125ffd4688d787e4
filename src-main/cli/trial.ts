/** What `system try` and `record` share: their options, and how they print a step. */
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { padded, widthOf } from '@shared/result/words/width'
import type { TrialStep } from '@shared/system/trial'
import { repeatable, type ValuesOf } from './options'
import { trustedDescription, trustOption } from './trust'
import { waitOption } from './turn'
import type { ValueType } from './values'

const say = texts.commands.system

const assignment: ValueType<[string, string]> = {
  placeholder: 'SETTING=VALUE',
  read: (text) => [text.split('=')[0]!, text.slice(text.indexOf('=') + 1)],
}

export const trialOptions = {
  set: repeatable(assignment, texts.help.verbs.system.set),
  wait: waitOption,
  trust: trustOption,
}

export const descriptionToTry = (name: string, { set, trust }: ValuesOf<typeof trialOptions>) =>
  trustedDescription(name, trust, { nodes: [], settings: Object.fromEntries(set) }, (setting) => `--set ${setting}`)

export function stepLines({ step, node, request, answer, pattern, ok, warning, remedy }: TrialStep): string {
  const labelWidth = Math.max(...Object.values(say.details).map(widthOf)) + 1
  const detail = (label: string, text: string | null): string[] =>
    (text?.trimEnd().split('\n') ?? []).map((line, i) => `      ${padded(i === 0 ? label : '', labelWidth)} ${line}`)
  return [
    `${padded(warning ? say.warning : ok ? say.ok : say.failed, 6)} ${[texts.systems.trial.steps[step], node, request].filter(Boolean).join('  ')}`,
    ...detail(say.details.answer, answer && translated(answer)),
    ...detail(say.details.pattern, pattern),
    ...detail(ok ? say.details.note : say.details.fix, remedy && translated(remedy)),
  ].join('\n')
}
