import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { padded, widthOf } from '@shared/result/words/width'
import { addressText } from '@shared/system/sections/addresses'
import { type TrialStep, unusedLinksIn } from '@shared/system/trial'
import { dataFolder } from '../../engine/processes/paths'
import { fixedLinksOf, holdLinks } from '../../engine/systems/described/links/held-links'
import { rememberUnusedLinks } from '../../engine/systems/described/links/unused-links'
import { trySystem } from '../../engine/systems/described/trial/trial'
import { sweepAll } from '../../janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { oneWord, repeatable } from '../options'
import { trustedDescription, trustOption } from '../trust'
import { takeTurn, waitOption } from '../turn'
import type { ValueType } from '../values'
import { form, type Verb } from '../verb'

const help = texts.help.verbs.system
const say = texts.commands.system

const assignment: ValueType<[string, string]> = {
  placeholder: 'SETTING=VALUE',
  read: (text) => [text.split('=')[0]!, text.slice(text.indexOf('=') + 1)],
}

const trial = form({
  action: 'try',
  help: help.try,
  argument: oneWord('NAME|FILE', help.argument),
  options: { set: repeatable(assignment, help.set), wait: waitOption, trust: trustOption },
  async run({ argument: name, options, out }) {
    const use = { nodes: [], settings: Object.fromEntries(options.set) }
    const { description, home, settings, file, text } = await trustedDescription(
      name,
      options.trust,
      use,
      (setting) => `--set ${setting}`,
    )
    using _turn = options.wait ? await takeTurn(description.name, options) : null
    const data = dataFolder()
    await sweepAll(data.root)
    const steps: TrialStep[] = []
    let isAborted = false
    using _ = onInterrupt(() => (isAborted = true))
    const { name: title, nodes, services } = description
    out.line(services.length > 0 ? texts.services.trial.start(title, services.length) : say.start(title, nodes.length))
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
    if (!isAborted) out.line(!ok ? say.fails : steps.every((step) => step.ok) ? say.works : say.worksInPart)
    if (ok && options.set.length === 0) rememberUnusedLinks(data, file, text, unusedLinksIn(steps))
    out.document({ ok, name: description.name, steps })
    return isAborted ? EXIT.canceled : ok ? EXIT.held : EXIT.notHeld
  },
})

const links = form({
  action: 'links',
  help: texts.links.fixedPorts.help,
  argument: oneWord('NAME|FILE', help.argument),
  options: { trust: trustOption },
  async run({ argument: name, options, out }) {
    const { description } = await trustedDescription(name, options.trust, { nodes: [], settings: {} }, String)
    const words = texts.links.fixedPorts
    let end: (failure: unknown) => void
    const ended = new Promise((resolve) => (end = resolve))
    using _ = onInterrupt(() => end(null))
    const close = await holdLinks(description, {
      lent: (isLent) => out.line(isLent ? words.takenOver : words.givenBack),
      failed: (error) => end(error),
    })
    const held = fixedLinksOf(description).map(({ from, to, port, at }) => {
      const link = `${from}->${to}`
      out.line(at ? words.passes(link, port, addressText(at)) : words.refuses(link, port, to))
      return { link, port, to: at && addressText(at) }
    })
    out.line(words.holding)
    out.document({ pid: process.pid, links: held })
    const failure = await ended
    await close()
    if (failure !== null) throw failure
  },
})

export const system: Verb = { example: 'faultline system try http-service', notes: help.notes, forms: [trial, links] }

function linesOf({ step, node, request, answer, pattern, ok, warning, remedy }: TrialStep): string {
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
