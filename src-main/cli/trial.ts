/** What `system try` and `record` share: their options, their preparation, and how they print a step. */
import type { SystemUse } from '@shared/api/systems'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { padded, widthOf } from '@shared/result/words/width'
import { splitShortPath } from '@shared/plan/sections/env'
import type { TrialStep } from '@shared/descriptions/trial'
import { dataFolder } from '../lab/processes/paths'
import type { TrialOptions } from '../applications/trial/steps'
import { sweepAll } from '../lab/janitor/sweep'
import { onInterrupt } from './interrupt'
import { repeatable } from './options'
import type { Output } from './output'
import { StatusLine } from './progress'
import type { Permissions } from './projects'
import { trustedDescription, trustOption } from './trust'
import { takeTurn, waitOption } from './turn'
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

/**
 * Reads a trusted description, waits for its turn if it should, and listens for Ctrl-C until the end of the block.
 * `options` are those of a trial that prints its steps.
 */
export async function prepareTrial(name: string, use: SystemUse, given: Permissions, out: Output) {
  const { file, text, ...system } = await trustedDescription(name, given.trust, use, (setting) => `--set ${setting}`)
  const data = dataFolder()
  await sweepAll(data.root)
  const turn = given.wait ? await takeTurn(system.description.name, given) : null
  const interrupt = new AbortController()
  const handlers = onInterrupt(() => interrupt.abort())
  const steps: TrialStep[] = []
  const status = new StatusLine()
  const options: TrialOptions = {
    ...system,
    data,
    isAborted: () => interrupt.signal.aborted,
    onProgress: (doing) => status.show(translated(doing)),
    onStep(step) {
      status.erase()
      steps.push(step)
      out.line(stepLines(step))
    },
  }
  const end = (): void => [status, handlers, turn].forEach((one) => one?.[Symbol.dispose]())
  return { file, text, options, steps, interrupt: interrupt.signal, [Symbol.dispose]: end }
}

export type PreparedTrial = Awaited<ReturnType<typeof prepareTrial>>

function stepLines({ step, node, request, answer, pattern, ok, warning, remedy }: TrialStep): string {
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

/** A name such as `web.PAY_TIMEOUT_MS` is the variable of a service. Any other one is a setting. */
export function readAssignments(assignments: readonly [string, string][]): SystemUse {
  const [settings, env] = [new Map<string, string>(), new Map<string, Record<string, string>>()]
  for (const [name, value] of assignments) {
    const [service, variable] = splitShortPath(name) ?? []
    if (service === undefined) settings.set(name, value)
    else env.set(service, { ...env.get(service), [variable!]: value })
  }
  return { nodes: [], settings: Object.fromEntries(settings), env: Object.fromEntries(env) }
}
