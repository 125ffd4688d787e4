import { FaultlineError } from '@shared/failure'
import { dataFolder } from '../../engine/processes/paths'
import { type TrialStep, trySystem } from '../../engine/systems/described/trial'
import { sweepAll } from '../../janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { trustedDescription, trustHelp } from '../trust'
import type { Verb } from '../verb'

export const system: Verb = {
  name: 'system',
  usage: 'try NAME|FILE [--trust] [--set SETTING=VALUE]',
  summary: 'start a system that a file describes, and compare its answers with the description',
  example: 'faultline system try http-service',
  words: [2, 2],
  actions: ['try'],
  help: [
    trustHelp,
    "  --set SETTING=VALUE  use this value for one of the description's settings, e.g. timeout=5s; may be repeated",
    '',
    '`faultline handbook systems` explains how to describe a system. Exit 0 = it works, 99 = it does not, 3 = a program is missing.',
  ].join('\n'),
  async run({ positionals: [action, name = ''], values, sets, out }) {
    if (action !== 'try')
      throw new FaultlineError('usage', `Unknown action "${action}".`, 'Use `faultline system try FILE`.')
    const written = sets.map((set): [string, string] => [set.split('=')[0]!, set.slice(set.indexOf('=') + 1)])
    const use = { nodes: [], settings: Object.fromEntries(written) }
    const { description, home, settings } = await trustedDescription(
      name,
      values['trust'] === true,
      use,
      (setting) => `--set ${setting}`,
    )
    const data = dataFolder()
    await sweepAll(data.root)
    const steps: TrialStep[] = []
    let isAborted = false
    using _ = onInterrupt(() => (isAborted = true))
    out.line(`${description.name}: ${description.nodes.length} nodes`)
    const ok = await trySystem({
      data,
      description,
      home,
      settings,
      isAborted: () => isAborted,
      onStep: (step) => {
        steps.push(step)
        out.line(linesOf(step))
      },
    })
    if (!isAborted) out.line(ok ? 'The system works as described.' : 'The system does not work as described yet.')
    out.document({ ok, name: description.name, steps })
    return isAborted ? EXIT.canceled : ok ? EXIT.held : EXIT.notHeld
  },
}

function linesOf({ step, node, request, answer, pattern, ok, remedy }: TrialStep): string {
  const detail = (label: string, text: string | null): string[] =>
    text === null ? [] : [`      ${label.padEnd(8)} ${text.trimEnd().replaceAll('\n', '\n               ')}`]
  return [
    `${ok ? '  ok  ' : 'FAILED'} ${[step, node, request].filter(Boolean).join('  ')}`,
    ...detail('answer', answer),
    ...detail('pattern', pattern),
    ...detail(ok ? 'note' : 'correct', remedy),
  ].join('\n')
}
