/** Reads a system description, with the means and the messages of plans. */
import { message } from '../languages/message'
import type { ReadText } from '../yaml/completion'
import { type Format, missing, readFormat } from '../yaml/format'
import type { PlanMap } from '../yaml/map'
import type { Problem } from '../yaml/source'
import { readYaml } from '../yaml/yaml'
import { readChecks } from './checks/read'
import { readProject } from './compose/services'
import { type Description, namedRequestsOf, type Service } from './description'
import type { NamedClient, Trust } from './named/request'
import { readAccepted } from './sections/accepted'
import { readKnownAs } from './sections/known-as'
import { readNamedRequests } from './sections/named-requests'
import {
  fields,
  readChildren,
  readNames,
  readNodes,
  readPorts,
  readPrograms,
  readSettings,
  readTexts,
  readValues,
} from './sections/nodes'
import type { Parts } from './sections/parts'
import { readPromises, readRemedies, USUAL_PROMISES } from './sections/promises'
import { readClientSection, readReady, readStatus } from './sections/requests'
import { readRules } from './sections/rules'
import { readPreparation } from './sections/seed'
import { MAIN_PORT, readServices, speaksField } from './sections/services'
import { knownNames } from './texts/placeholders'
import { type PlaceholderNames, readCommand } from './texts/texts'

/** With `services`, each service has its own. */
const OF_NODES = [
  ...['nodes', 'support', 'ports', 'values', 'env', 'files', 'run', 'children', 'unprivileged'],
  ...['ready', 'status', 'speaks', 'offers', 'knownAs', 'setup', 'loaders'],
]

/** Each makes a description one of services. */
const OF_SERVICES = ['services', 'compose']

const FORMAT: Format = {
  key: 'system',
  version: 1,
  what: message.descriptions.what,
  kind: 'description',
  keys: [
    ...['system', 'name', 'settings', 'rules', 'programs', 'readyWithin', ...OF_NODES],
    ...['compose', 'services', 'client', 'requests', 'lists', 'checks', 'promises', 'remedies', 'accepted'],
  ],
  bytesMax: 256 * 1024,
}

export interface ParsedDescription {
  /** null when there is an error */
  description: Description | null
  /** in the order of the text */
  problems: Problem[]
}

/** @param parts finds the parts that services use */
export function parseDescription(written: string, parts: Parts = () => ({})): ParsedDescription {
  const { value, problems } = readFormat(written, FORMAT, (root) => readDescription(root, parts))
  return { description: value, problems }
}

/** Reads a description that services use. It has no services of its own, and needs no client. */
export function parsePart(written: string): ParsedDescription {
  const { value, problems } = readFormat(written, FORMAT, (root) => {
    const key = OF_SERVICES.find((one) => root.has(one))
    if (key === undefined) return readCluster(root, true)
    root.source.error(key, message.ownParts.hasServices, null, root.keyNode(key))
    return readCommon(root, [])
  })
  return { description: value, problems }
}

/** Returns the keys and values that were looked for, also in a text with errors; null = it is not valid YAML. */
export function outlineOfDescription(written: string, parts: Parts): ReadText | null {
  let outline: ReadText | null = null
  readFormat(written, FORMAT, (root) => {
    readDescription(root, parts)
    outline = { document: readYaml(written)!, source: root.source }
  })
  return outline
}

function readDescription(root: PlanMap, parts: Parts): Description {
  const read = OF_SERVICES.some((key) => root.has(key)) ? readSystemOfServices(root, parts) : readCluster(root)
  // Without its services, requests or settings, each promise and remedy would have a second error.
  if ([...OF_SERVICES, 'requests', 'settings'].some((key) => root.source.isBroken(key))) return read
  const [requests, services] = [namedRequestsOf(read), read.services].map((all) => all.map(({ name }) => name))
  return {
    ...read,
    promises: readPromises(root, requests!, services!),
    remedies: readRemedies(root, read.settings),
    accepted: readAccepted(root),
  }
}

/**
 * Reads what all descriptions have. The result has no nodes and no client yet.
 * @param usualName absent = it needs `name`
 */
function readCommon(root: PlanMap, ports: string[], usualName?: string): Description {
  const name = root.read('name', usualName === undefined ? fields.name : { ...fields.name, initial: usualName }) ?? ''
  const settings = readSettings(root, ports)
  return {
    system: 1,
    name,
    nodes: [],
    support: [],
    ports,
    settings,
    rules: readRules(root, settings),
    programs: readPrograms(root, settings),
    values: {},
    env: {},
    files: {},
    run: {},
    children: [],
    readyWithinMs: root.readOr('readyWithin', fields.readyWithin),
    ready: [],
    setup: null,
    loaders: {},
    status: null,
    unprivileged: [],
    offers: {},
    knownAs: null,
    speaks: 'tcp',
    client: { kind: 'none', node: null, port: '' },
    checks: [],
    promises: USUAL_PROMISES,
    remedies: [],
    accepted: [],
    services: [],
    steps: [],
  }
}

function readCluster(root: PlanMap, isPart = root.has('offers')): Description {
  const { source } = root
  const support = root.has('support') ? readNames(root, 'support', []) : []
  const nodes = [...readNodes(root, support), ...support]
  const ports = readPorts(root)
  const common = readCommon(root, ports)
  const values = readValues(root, { source, nodes, known: knownNames(common) })
  const names: PlaceholderNames = { source, nodes, known: knownNames({ ...common, values }) }
  const run = readTexts(root, 'run', names, readCommand)
  if (!root.has('run'))
    missing(root, 'run', message.descriptions.parts.run, 'run: { server: "./server --port ${http.port}" }')
  else if (Object.keys(run).length === 0)
    source.error('run', message.descriptions.names.noCommand, 'server: ./server --port ${http.port}')
  const unprivileged = readNames(root, 'unprivileged', [])
  for (const name of unprivileged.filter((one) => !Object.hasOwn(run, one)))
    source.error('unprivileged', message.services.description.notProcess(name), Object.keys(run)[0] ?? null)
  return {
    ...common,
    nodes,
    support,
    values,
    env: readTexts(root, 'env', names),
    files: readTexts(root, 'files', names),
    run,
    children: readChildren(root, run),
    ready: readReady(root, names, ports),
    ...readPreparation(root, names),
    status: readStatus(root, names, ports),
    unprivileged,
    offers: readValues(root, { ...names, known: [...names.known, 'address'] }, 'offers'),
    knownAs: root.has('knownAs') ? readKnownAs(root) : null,
    speaks: root.readOptional('speaks', speaksField) ?? 'tcp',
    ...readUse(root, names, ports, isPart),
  }
}

/** A part that only serves other services needs no client. */
function readUse(root: PlanMap, names: PlaceholderNames, ports: string[], isPart: boolean): Use {
  if (root.has('requests')) return withChecks(root, readNamedRequests(root, names, [], ports), names, [])
  if (root.has('checks'))
    root.source.error('checks', message.declaredChecks.read.needsRequests, null, root.keyNode('checks'))
  if (isPart && !root.has('client')) return { client: { kind: 'none', node: null, port: ports[0] ?? '' }, checks: [] }
  return { client: readClientSection(root, names, ports), checks: [] }
}

type Use = Pick<Description, 'client' | 'checks'>

/** Without its requests, each check would have a second error. */
function withChecks(
  root: PlanMap,
  { client, reading }: ReturnType<typeof readNamedRequests>,
  names: PlaceholderNames,
  services: readonly Service[],
): Use & { client: NamedClient } {
  const context = { requests: client.requests, reading, names, services }
  return { client, checks: root.source.isBroken('requests') ? [] : readChecks(root, context) }
}

function readSystemOfServices(root: PlanMap, parts: Parts): Description {
  const { source } = root
  for (const key of OF_NODES.filter((one) => root.has(one)))
    source.error(key, message.services.description.besideServices(key), null, root.keyNode(key))
  const project = root.has('compose') ? readProject(root, parts) : undefined
  if (project === null) return readCommon(root, [], '')
  const common = readCommon(root, [], project?.name)
  const all = readServices(root, common, parts, project)
  if (!source.isBroken('services') && all.every(({ kind }) => kind === 'worker' || kind === 'step'))
    source.error('services', message.workers.description.noServer, null, root.keyNode('services'))
  // Without the services, every request would have a second error.
  if (source.isBroken('services')) return common
  const entries = project?.entriesAmong(all) ?? []
  const targets = all.map(({ name, kind, calls }) => ({
    name,
    kind,
    calls: calls.map(({ to }) => to),
    isEntry: entries.includes(name),
  }))
  const names: PlaceholderNames = { source, nodes: [], known: knownNames(common) }
  const steps = all.filter(({ kind }) => kind === 'step')
  const lasting = all.filter(({ kind }) => kind !== 'step')
  const { client, checks } = withChecks(root, readNamedRequests(root, names, targets), names, lasting)
  const services = lasting.map((service) => {
    const isAsked = client.requests.some(({ to, http }) => to === service.name && http !== null)
    const isTls = service.at?.isTls || (isAsked && client.isHttps)
    // Single calls can't be seen inside TLS.
    const speaks = isTls ? 'tcp' : isAsked ? 'http' : service.speaks
    const description = isTls && isAsked ? withTrust(service.description, client) : service.description
    return { ...service, speaks, description } satisfies Service
  })
  const nodes = services.flatMap(({ description }) => description.nodes)
  const whole = { ...common, nodes, services, steps, client, checks }
  return project?.complete(whole) ?? whole
}

/** Lets `ready` use HTTPS, and accept the same certificates as the clients. */
function withTrust(description: Description, { ca, isInsecure }: Trust): Description {
  const ready = description.ready.map((check) =>
    check.ask.port === MAIN_PORT ? { ...check, ask: { ...check.ask, trust: { ca, isInsecure } } } : check,
  )
  return { ...description, ready }
}
