/**
 * Lists everything that a description runs, for the person who has to accept it.
 *
 * The answer holds for every plan, so the list also has what this plan leaves unused: the texts of other nodes, the
 * other choices of a setting, and replacements for programs that are installed today.
 */
import { basename, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { PlanEnv } from '@shared/plan/plan'
import { UNNAMED } from '@shared/services/names'
import { questionOf } from '@shared/descriptions/checks/check'
import {
  type Ask,
  type ByNode,
  clientProgramOf,
  type Description,
  forAll,
  isContainer,
  namedRequestsOf,
  type Service,
  textFor,
} from '@shared/descriptions/description'
import type { DisclosedItem, Disclosure } from '@shared/descriptions/disclosure'
import type { NamedRequest } from '@shared/descriptions/named/request'
import { entriesOf } from '@shared/plan/sections/env'
import { addressText } from '@shared/descriptions/sections/addresses'
import { getsHttpsProxy, originText } from '@shared/descriptions/sections/origins'
import { parseCommand, quotedWord, splitCommand } from '@shared/descriptions/texts/command'
import { fill, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { type Configured, contextsOf, wholeContext, withFile } from '@shared/descriptions/texts/contexts'
import { usedVariables } from '@shared/descriptions/texts/secrets'
import { visible, visibleLines } from '@shared/visible'
import { inspectHostPath, mountsOf, userProjectOf } from '../compose/user-project'
import { locate } from '../nodes/commands'
import { neededFor, seedNamesOf } from '../nodes/seed-files'
import { hostsOfProcesses } from './process-hosts'
import { disclosureOfProject } from './project-disclosure'

/** Stands for a node that a plan may add. No real node can have this name. */
const FURTHER = '…'
const ofThirdParties = message.thirdParties.disclosure

/**
 * @param nodes those of the plan, in addition to the description's own
 * @param env the variables that the plan has set, which get a note
 */
export function disclosureOf(given: Configured, nodes: readonly string[] = [], env?: PlanEnv): Disclosure {
  const ofPlan = entriesOf(env).map(([service, name]) => `${service} ${name}`)
  const noted = (item: DisclosedItem): DisclosedItem =>
    ofPlan.includes(item.name) ? { ...item, note: message.planEnv.setByPlan } : item
  const shape = [{ name: UNNAMED, nodes: [...new Set([...nodes, ...given.description.nodes])] }]
  const contexts = contextsOf(given, shape).map((context): PlaceholderContext => ({ ...context, beforeStart: 'own' }))
  const whole = wholeContext(given, contexts)
  const withNeeded = (context: PlaceholderContext): PlaceholderContext => ({
    ...context,
    description: neededFor(context.service ? seedNamesOf(context.service, given.home) : [], context.description),
  })
  const { compose } = given.description
  // The answer also holds for the pages that a later survey finds.
  const pages = { name: visible(given.description.name), text: 'GET /', note: message.composed.disclosure.pages }
  const [containers, ...reached] = compose
    ? disclosureOfProject({
        ...userProjectOf(given),
        mounts: mountsOf(given),
        lookAt: inspectHostPath,
        allow: compose.allow,
      })
    : []
  const own: Disclosure = [
    ...contexts
      .filter((context) => context !== whole)
      .flatMap((context) => sectionsOfService(withNeeded(context), given.description.services)),
    { section: 'commands', items: given.description.services.flatMap((service) => seedItems(service, given.home)) },
    ...sectionsOf(withNeeded(whole)).map((one) =>
      one.section === 'requests' && compose?.hasOwnRequests === false ? { ...one, items: [pages] } : one,
    ),
  ]
  const all: Disclosure = [
    ...(containers ? [containers] : []),
    ...own,
    ...sectionsOfChecks(whole),
    ...reached, // last, so that it stands next to the question
    { section: 'host', items: hostsOfProcesses(given, own) },
  ]
  const names = [...new Set(all.map(({ section }) => section))]
  return names.flatMap((section) => {
    const items = distinct(all.flatMap((one) => (one.section === section ? one.items : [])))
    return items.length > 0 ? { section, items: section === 'env' ? items.map(noted) : items } : []
  })
}

const distinct = (items: readonly DisclosedItem[]): DisclosedItem[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
]

/**
 * For a part that ships with Faultline, its name, its settings and its programs are enough. A container has only the
 * variables that differ from its project.
 */
function sectionsOfService(context: PlaceholderContext, all: readonly Service[]): Disclosure {
  const { name: service, kind, part, at, cwd, commands, calls, canned } = context.service!
  const { disclosure: say } = message.services
  const runsIn = kind === 'step' ? message.workers.step.runsOnceIn : say.runsIn
  const origin = (): Message =>
    part?.own ? message.ownParts.from(visible(part.own.file)) : runsIn(visible(resolve(context.home, cwd)))
  const run = {
    ...context.description.run,
    ...(commands && { stop: forAll(commands.stop), start: forAll(commands.start) }),
  }
  const isShown = ([name]: [string, ByNode]): boolean =>
    !isContainer(context.service) || context.service!.composed!.changedVariables.includes(name)
  const env = Object.fromEntries(Object.entries(context.description.env).filter(isShown))
  return sectionsOf({ ...context, description: { ...context.description, run, env } }).map(({ section, items }) => {
    const own = items.map((item) => ({ ...item, name: item.name === service ? service : `${service} ${item.name}` }))
    if (section === 'programs') return { section, items }
    if (section === 'settings') return { section, items: part ? own : [] }
    if (part && !part.own)
      return { section, items: section === 'commands' ? [{ name: service, text: part.name, note: say.part }] : [] }
    if (section === 'commands' && canned) return { section, items: [cannedItem(service, canned)] }
    if (section === 'commands') return { section, items: own.map((item) => ({ note: origin(), ...item })) }
    if (section === 'values' && part) return { section, items: [...own, ...offerItems(context)] }
    if (section !== 'requests') return { section, items: own }
    const addresses = [
      ...(at ? [{ name: service, text: visible(addressText(at)), note: say.connects }] : []),
      ...(getsHttpsProxy(context.service!, all)
        ? [{ name: service, text: 'HTTPS_PROXY', note: ofThirdParties.proxy }]
        : []),
      ...calls.flatMap(({ to, port }) =>
        port ? { name: `${service}->${to}`, text: `127.0.0.1:${port}`, note: say.listens } : [],
      ),
    ]
    return { section, items: [...addresses, ...own] }
  })
}

/** Canned answers run no code of the description, so their routes and the secrets that they give away are enough. */
function cannedItem(name: string, { answers, host }: NonNullable<Service['canned']>): DisclosedItem {
  const routes = answers.map((answer) =>
    [answer.route, ...usedVariables(answer).map((one) => `\${env.${one}}`)].join(' '),
  )
  const note = host ? ofThirdParties.standsIn(originText(host)) : ofThirdParties.canned
  return { name, text: visible(routes.join(', ')), note }
}

/** What a part offers becomes a part of its callers' commands and variables. */
const offerItems = ({ description, service }: PlaceholderContext): DisclosedItem[] =>
  Object.entries(description.offers)
    .filter(([name]) => service!.part!.offered.includes(name))
    .map(([name, value]) => ({
      name: `\${${service!.name}.${name}}`,
      text: visible(
        value.kind === 'by-node'
          ? [...Object.values(value.own), value.others ?? ''].join(' ').trim()
          : `${value.each}${value.separator}…`,
      ),
    }))

function sectionsOf(context: PlaceholderContext): Disclosure {
  const { description, settings } = context
  const client = clientProgramOf(description)
  const byNode = <T>(
    texts: Record<string, ByNode>,
    show: (text: string, context: PlaceholderContext, node: string) => T,
  ) =>
    Object.entries(texts).flatMap(([name, by]) =>
      variantsOf(by, context, show).map(({ value, only }) => ({ name: visible(name) + only, value })),
    )
  const commands = [
    ...byNode(description.run, commandIn),
    ...byNode(preparingCommands(description), (text, own, node) => commandIn(text, withFile(own, '${file}'), node)),
    ...(client ? byNode({ client: forAll(client.command) }, commandIn) : []),
  ]
  // A script in `run` can start any of them.
  const named = Object.keys(description.run).length > 0 ? Object.keys(description.programs) : []
  const programs = new Set([...commands.map(({ value }) => value.program), ...named])
  const values = Object.fromEntries(Object.keys(description.values).map((name) => [name, forAll(`\${${name}}`)]))
  const oneLine = ({ name, value }: { name: string; value: string }): DisclosedItem => ({ name, text: visible(value) })
  return [
    { section: 'commands', items: commands.map(({ name, value: { program: _, ...shown } }) => ({ name, ...shown })) },
    { section: 'programs', items: [...programs].flatMap((word) => programItem(word, context)) },
    { section: 'env', items: byNode(description.env, fill).map(oneLine) },
    {
      section: 'files',
      items: byNode(description.files, fill).map(({ name, value }) => ({ name, text: '', lines: visibleLines(value) })),
    },
    { section: 'values', items: byNode(values, fill).map(oneLine) },
    {
      section: 'settings',
      items: Object.entries(description.settings).map(([name, setting]) => {
        const others = setting.options.filter((option) => option !== settings[name]).map(quotedWord)
        return {
          name,
          text: visible(quotedWord(settings[name]!)),
          ...(others.length > 0 && { note: message.systems.disclosure.otherChoices(visible(others.join(', '))) }),
        }
      }),
    },
    {
      section: 'requests',
      items: [
        ...byNode(requestsOf(description), (text, own, node) =>
          fill(text, own, node, { key: '${key}', value: '${value}' }),
        ),
        ...namedRequestsIn(description),
      ].map(oneLine),
    },
  ]
}

const preparingCommands = ({ setup, loaders }: Description): Record<string, ByNode> =>
  Object.fromEntries(
    Object.entries({ ...(setup && { setup }), ...loaders }).map(([name, text]) => [name, forAll(text)]),
  )

const seedItems = (service: Service, home: string): DisclosedItem[] =>
  seedNamesOf(service, home).map((name) => ({
    name: `${service.name} seed`,
    text: visible(resolve(home, name)),
    note: message.parts.disclosed,
  }))

function contextOf(given: Omit<PlaceholderContext, 'places'>, ids: readonly string[]): PlaceholderContext {
  const ports = Object.fromEntries(given.description.ports.map((name) => [name, { own: 0, public: 0 }]))
  return { ...given, places: ids.map((id) => ({ id, dir: '', ports })), beforeStart: 'own' }
}

/** Returns the different results of a text. `only` names their nodes, and is empty if all nodes have the same. */
function variantsOf<T>(
  by: ByNode,
  context: PlaceholderContext,
  show: (text: string, context: PlaceholderContext, node: string) => T,
): { value: T; only: string }[] {
  const ids = context.places.map(({ id }) => id)
  const hasUnusedElse = [by, ...Object.values(context.description.values)].some(
    (one) => 'own' in one && one.others !== null && ids.every((id) => Object.hasOwn(one.own, id)),
  )
  const found = new Map<string, { value: T; nodes: string[] }>()
  for (const node of hasUnusedElse ? [...ids, FURTHER] : ids) {
    const text = textFor(by, node)
    if (text === null) continue
    const value = show(text, node === FURTHER ? contextOf(context, [...ids, FURTHER]) : context, node)
    const same = found.get(JSON.stringify(value)) ?? { value, nodes: [] }
    found.set(JSON.stringify(value), { value, nodes: [...same.nodes, node] })
  }
  return [...found.values()].map(({ value, nodes }) => ({
    value,
    only: ids.every((id) => nodes.includes(id)) ? '' : ` (${nodes.join(', ')})`,
  }))
}

/** Writes a command as a shell would need it, with the program that really starts. */
function commandIn(
  text: string,
  context: PlaceholderContext,
  node: string,
): { program: string; text: string; note?: Message } {
  const { env, program = '', args } = splitCommand(parseCommand(text, context, node))
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quotedWord(value)}`)
  const replacement = replacementOf(program, context)
  return {
    program,
    text: visible([...variables, ...[replacement ?? program, ...args].map(quotedWord)].join(' ')),
    ...(replacement !== null && {
      note: message.systems.disclosure.runsInstead(visible(replacement), visible(program)),
    }),
  }
}

/** Says which file a name stands for on this computer. */
function programItem(word: string, context: PlaceholderContext): DisclosedItem[] {
  if (word === '' || word.includes('${')) return [] // it is in the node's folder, or differs between nodes
  const or = context.description.programs[basename(word)]?.or ?? null
  const path = pathOf(word, context)
  const item = { name: visible(word), text: visible(path ?? '') }
  if (replacementOf(word, context) !== null) return [{ ...item, note: message.systems.disclosure.replaces(item.name) }]
  if (path === null)
    return [
      {
        ...item,
        note:
          or === null
            ? message.systems.disclosure.notInstalled
            : message.systems.disclosure.neitherInstalled(visible(or)),
      },
    ]
  return [or === null ? item : { ...item, note: message.systems.disclosure.ifMissing(visible(or)) }]
}

/** @returns null unless the program is missing, and the one that can replace it is there */
function replacementOf(word: string, context: PlaceholderContext): string | null {
  const or = context.description.programs[basename(word)]?.or ?? null
  const withoutReplacements = { ...context, description: { ...context.description, programs: {} } }
  return or !== null && pathOf(word, context) !== pathOf(word, withoutReplacements) ? or : null
}

function pathOf(word: string, context: PlaceholderContext): string | null {
  try {
    return locate(word, context).program
  } catch (error) {
    if (error instanceof FaultlineError) return null
    throw error
  }
}

/** Requests count too: many servers write files or run code when they are asked to. */
function requestsOf({ ready, status, client }: Description): Record<string, ByNode> {
  const requestText = (ask: Ask): string =>
    ask.kind === 'text'
      ? ask.send
      : [ask.method, ask.path, ...Object.entries(ask.headers).map((header) => header.join(': ')), ask.body]
          .filter((part) => part !== '')
          .join(' ')
  const asks = {
    ...Object.fromEntries(ready.map(({ ask }, index) => [ready.length === 1 ? 'ready' : `ready[${index}]`, ask])),
    ...(status && { status: status.ask }),
    ...(client.kind === 'requests' && { write: client.write.ask, ...(client.read && { read: client.read.ask }) }),
  }
  return Object.fromEntries(Object.entries(asks).map(([name, ask]) => [name, forAll(requestText(ask))]))
}

/** Returns the named requests as they are written, and the files whose content they can send. */
function namedRequestsIn({ client }: Description): { name: string; value: string }[] {
  if (client.kind !== 'named') return []
  const requests = client.requests.map((request) => ({
    name: request.to === null ? request.name : `${request.name} (${request.to})`,
    value: writtenRequest(request),
  }))
  const files = Object.entries(client.lists).flatMap(([name, list]) =>
    'file' in list ? { name: `\${${name}}`, value: list.file } : [],
  )
  return [...requests, ...files]
}

function writtenRequest({ http, body }: NamedRequest): string {
  const headers = Object.entries(http?.headers ?? {}).map((header) => header.join(': '))
  const sent =
    body?.kind === 'json'
      ? body.parts.map((part, index) => (index % 2 === 0 ? part : `"${part}"`)).join('')
      : body?.kind === 'form'
        ? body.fields.map((field) => field.join('=')).join('&')
        : body?.text
  return [http?.method, http?.path, ...headers, http?.basicAuth, sent].filter(Boolean).join(' ')
}

/** The statement of a check counts as a command: it runs with all rights, and SQL can call functions that write files. */
function sectionsOfChecks(whole: PlaceholderContext): Disclosure {
  const { description, home, places } = whole
  const isService = (word: string): boolean => description.services.some(({ name }) => name === word.split('.')[0])
  const context: PlaceholderContext = { ...whole, given: (word) => (isService(word) ? `\${${word}}` : undefined) }
  return description.checks.flatMap((check): Disclosure => {
    const [name, asked] = [`checks.${visible(check.name)}`, questionOf(check)]
    if (asked === null) return []
    if (asked.kind === 'request') {
      const isListed = namedRequestsOf(description).some((request) => request.name === asked.request.name)
      const text = visible(writtenRequest(asked.request))
      return isListed || 'isImplied' in check ? [] : [{ section: 'requests', items: [{ name, text }] }]
    }
    if (asked.kind === 'query') {
      const note = message.stores.disclosed(asked.store)
      return [{ section: 'commands', items: [{ name, text: visible(asked.text.trim()), note }] }]
    }
    const { program, ...shown } = commandIn(asked.text, context, places[0]!.id)
    const note = message.services.disclosure.runsIn(visible(home))
    return [
      { section: 'commands', items: [{ name, note, ...shown }] },
      { section: 'programs', items: programItem(program, context) },
    ]
  })
}
