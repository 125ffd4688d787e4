import { resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { addressText } from '@shared/descriptions/sections/addresses'
import { unusedLinksIn } from '@shared/descriptions/trial'
import { fixedLinksOf, holdLinks } from '../../applications/links/held-links'
import { rememberUnusedLinks } from '../../applications/links/unused-links'
import {
  contentsOf,
  lacksRequests,
  OWN_USE,
  pagesNote,
  projectNamed,
} from '../../applications/compose/preparation/prepare'
import { trySystem } from '../../applications/trial/trial'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { oneWord } from '../options'
import { systemNamed, typedPath } from '../projects'
import { prepareTrial, readAssignments, trialOptions } from '../trial'
import { trustedDescription, trustOption } from '../trust'
import { form, type Verb } from '../verb'

const help = texts.help.verbs.system
const say = texts.commands.system

const trial = form({
  action: 'try',
  help: help.try,
  argument: oneWord('NAME|FILE', help.argument),
  options: trialOptions,
  async run({ argument: name, options, out }) {
    using prepared = await prepareTrial(systemNamed(name), readAssignments(options.set), options, out)
    const { file, text, steps, interrupt } = prepared
    const { description, data } = prepared.options
    const { name: title, nodes, services } = description
    out.line(services.length > 0 ? texts.services.trial.start(title, services.length) : say.start(title, nodes.length))
    const ok = await trySystem(prepared.options)
    const isAborted = interrupt.aborted
    if (!isAborted) out.line(!ok ? say.fails : steps.every((step) => step.ok) ? say.works : say.worksInPart)
    if (ok && description.compose) for (const line of findingsIn(file)) out.line(translated(line))
    if (ok && options.set.length === 0) rememberUnusedLinks(data, file, text, unusedLinksIn(steps))
    out.document({ ok, name: description.name, steps })
    return isAborted ? EXIT.canceled : ok ? EXIT.held : EXIT.notHeld
  },
})

/** Says what the survey of a compose project has found, and what runs will request. */
function findingsIn(file: string): Message[] {
  const { description } = projectNamed(resolve(file), '.')!
  const { found, noRequests, howToRecord } = message.composeVerbs
  const pages = pagesNote(description, typedPath(file))
  const missing = lacksRequests(description) ? [noRequests(description.name), howToRecord(typedPath(file))] : []
  return [found(contentsOf(description)), ...(pages ? [pages] : missing)]
}

const links = form({
  action: 'links',
  help: texts.links.fixedPorts.help,
  argument: oneWord('NAME|FILE', help.argument),
  options: { trust: trustOption },
  async run({ argument: name, options, out }) {
    const { description } = await trustedDescription(systemNamed(name), options.trust, OWN_USE, String)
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
