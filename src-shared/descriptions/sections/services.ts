/** Reads `services`: what runs each service, and which services it calls. */
import { isMap, isSeq, type Node } from 'yaml'
import { message } from '../../languages/message'
import { choice, describeValue, integer, text } from '../../yaml/field'
import { missing } from '../../yaml/format'
import { openMap, PlanMap, valuesIn } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { SPEAKS, type Speaks } from '../../protocols/protocols'
import { replicaIds, REPLICAS_MAX, reservedNames } from '../../services/names'
import {
  type ByNode,
  type Description,
  forAll,
  isContainer,
  type Service,
  type ServiceCall,
  type Value,
} from '../description'
import { leadingVariables } from '../texts/command'
import { knownNames, namesIn } from '../texts/placeholders'
import { type PlaceholderNames, readCommand, readText } from '../texts/texts'
import { useAccountsOfCallers } from './accounts'
import { readAddress, readCalls, readHost } from './addresses'
import { readAnswers } from './answers'
import { LOGIN_VALUES } from './logins'
import { fields as common, readChildren, readNames, readTexts } from './nodes'
import { linkOrigins, ORIGIN, originFormsOf, originOf } from './origins'
import { type Parts, readPart } from './parts'
import { readReadyOfService } from './requests'
import { orderStart } from './start-order'
import { readKind } from './workers'

const say = message.services.description

export const SERVICES_MAX = 30
/** A link is named `web->db`, and its proxy `web1-db`, so names have no dashes. */
const NAME = /^[A-Za-z]\w{0,29}$/
/** The port of a service that is no part. */
export const MAIN_PORT = 'port'
const PLACEHOLDERS = ['id', 'number', 'dir', 'home', 'env', 'address', MAIN_PORT]

/** Whether a target, a placeholder or the default client group has this name, so that no service can. */
export const isReserved = (name: string): boolean => [...reservedNames, ...PLACEHOLDERS, 'client'].includes(name)

/** Returns our name for a service of another tool, since ours have fewer characters. */
export function serviceName({ name }: { name: string }): string {
  const word = name
    .replace(/\W+/g, '_')
    .replace(/^(?![A-Za-z])/, 's')
    .replace(/^(.{10}).{2,}(.{19})$/, '$1_$2') // long names often differ only at their ends
  return isReserved(word) ? `${word}_service` : word
}

const KEYS = {
  run: [
    'replicas',
    'env',
    'cwd',
    'port',
    'ports',
    'files',
    'children',
    'calls',
    'speaks',
    'ready',
    'readyWithin',
    'once',
    'after',
  ],
  use: ['settings', ...LOGIN_VALUES, 'seed'],
  at: ['stop', 'start', 'env', 'cwd', 'calls', 'speaks', 'ready', 'readyWithin'],
  answers: ['host', 'delay'],
} as const
type Kind = keyof typeof KEYS
const KINDS = Object.keys(KEYS) as Kind[]
/** An entry without a kind adjusts the container of its name. */
const OF_CONTAINERS = ['replicas', 'env', 'port', 'calls', 'speaks', 'ready', 'readyWithin', 'once', 'after']
const ALL_KEYS = [...new Set([...KINDS, ...Object.values(KEYS).flat()])]

export const speaksField = choice<Speaks>({
  help: say.help.speaks,
  options: SPEAKS,
  synonyms: { postgres: 'postgresql', mongo: 'mongodb', rabbitmq: 'amqp', mariadb: 'mysql', valkey: 'redis' },
})

const fields = {
  replicas: { ...integer({ help: say.help.replicas, min: 1, max: REPLICAS_MAX }), initial: 1 },
  cwd: text({ help: say.help.cwd, maxLength: 1_000 }),
}

/** The compose project of a description, as far as `services` is concerned. */
export interface ComposeSection {
  /** our names of its services */
  names: readonly string[]
  /** Completes any service of the description, before the links and the order of the start are known. */
  adopt(service: Service, map: PlanMap): Service
}

/** Whether an entry of `services` says how it runs. Otherwise it is a container. */
export const hasKind = (map: PlanMap): boolean => KINDS.some((kind) => map.has(kind))

/**
 * Returns the services and the steps.
 *
 * @param whole the description so far, whose settings and programs apply to all services
 */
export function readServices(root: PlanMap, whole: Description, parts: Parts, containers?: ComposeSection): Service[] {
  const maps = openServices(root, whole, containers?.names ?? [])
  const used = new Map(
    [...maps].flatMap(([name, map]) => (map.has('use') ? [[name, readPart(name, map, whole, parts)] as const] : [])),
  )
  const offers = new Map([...maps.keys()].map((name) => [name, offersOf(used.get(name)?.description)]))
  const addresses = [...offers].flatMap(([name, own]) => [
    name,
    ...['host', 'port', ...Object.keys(own), ...originFormsOf(maps.get(name)!)].map((form) => `${name}.${form}`),
  ])
  const unknown = [...used].flatMap(([name, part]) => (part === null ? [name] : []))
  const services = [...maps].flatMap(([name, map]) => {
    const read = used.has(name) ? used.get(name) : readOwn(name, map, whole, addresses, unknown)
    const service = read && (containers?.adopt(read, map) ?? read)
    return service ? [{ ...service, description: { ...service.description, offers: offers.get(name)! } }] : []
  })
  const withOrigin = services.filter(originOf).map(({ name }) => name)
  for (const service of services) {
    const map = maps.get(service.name)!
    service.calls = callsOf(service, readCalls(map, service, [...maps.keys()], withOrigin), services, map)
    if (!map.has('speaks') && !map.has('use')) service.speaks = protocolInUrls(service, services) ?? service.speaks
    if (service.at?.isTls) service.description.offers['url'] = { kind: 'by-node', ...forAll('https://${address}') }
    if (map.has('use')) useAccountsOfCallers(service, services, services.flatMap(textsOf), map)
  }
  linkOrigins(services, maps)
  checkTogether(root, services)
  orderStart(services, maps)
  return services
}

/** Opens the map of each service that has a valid name, and one of `run`, `use`, `at` and `answers` or else a container. */
function openServices(root: PlanMap, { settings }: Description, containers: readonly string[]): Map<string, PlanMap> {
  const { source } = root
  const all = root.openMap('services')
  const names = all?.keys ?? []
  if (names.length + containers.length === 0 && !source.isBroken('services'))
    source.error('services', say.none, 'web: { run: node server.js }')
  source.maps.set('services', { known: [...new Set([...names, ...containers])], present: names }) // for the editor
  if (names.length > SERVICES_MAX) source.error('services', say.tooMany(SERVICES_MAX))
  const maps = new Map(containers.map((name) => [name, new PlanMap(source, `services.${name}`)]))
  // Some more are read, so that their callers get no errors about unknown placeholders.
  for (const name of names.slice(0, 2 * SERVICES_MAX)) {
    const [path, node, key] = [all!.at(name), all!.node(name), all!.keyNode(name)]
    const corrected = name.replace(/\W+/g, '_').replace(/^[^A-Za-z]+/, '')
    if (!NAME.test(name)) source.error(path, say.notName(name), NAME.test(corrected) ? corrected : null, key)
    else if (isReserved(name)) source.error(path, say.reserved(name), `${name}_service`, key)
    else if (Object.hasOwn(settings, name)) source.error(path, say.takenBySetting(name), null, key)
    if (!isMap(node)) {
      source.error(
        path,
        say.notService(describeValue(node)),
        `{ run: ${JSON.stringify(writtenText(node) ?? '…')} }`,
        node,
      )
      continue
    }
    const written = valuesIn(source, node)
    const other = [...written.keys()].filter((word) => Object.hasOwn(ELSEWHERE, word))
    for (const word of other)
      source.error(`${path}.${word}`, message.planSyntax.map.unknownKey(word), ELSEWHERE[word]!, written.get(word))
    const map = openMap(source, path, node, { known: ALL_KEYS, ignored: new RegExp(`^(x-.*|${other.join('|')})$`) })!
    const [kind, second] = KINDS.filter((one) => map.has(one))
    const near = nearestWord(name, containers)
    if (kind === undefined && containers.includes(name))
      for (const word of map.keys.filter((one) => !OF_CONTAINERS.includes(one)))
        source.error(map.at(word), message.composed.read.notOfContainer(word, name), null, map.keyNode(word))
    else if (kind === undefined && near !== null) source.error(path, message.composed.read.noContainer(name), near, key)
    else if (kind === undefined) missing(map, 'run', say.help.run, 'run: node server.js')
    else if (second !== undefined) source.error(map.at(second), say.oneKind(kind, second))
    else
      for (const word of map.keys.filter((one) => one !== kind && !(KEYS[kind] as readonly string[]).includes(one)))
        source.error(map.at(word), say.notWith(word, kind), null, map.keyNode(word))
    maps.set(name, map)
  }
  return maps
}

/** The keys of compose files, and ours with the same meaning. */
const ELSEWHERE: Record<string, string> = {
  command: 'run',
  cmd: 'run',
  image: 'use',
  environment: 'env',
  healthcheck: 'ready',
  health: 'ready',
  working_dir: 'cwd',
  dir: 'cwd',
  depends_on: 'calls',
  scale: 'replicas',
  address: 'at',
  url: 'at',
}

/** Returns what callers can write after the name of a service. @param part absent = it is no part */
function offersOf(part: Description | undefined): Description['offers'] {
  const each = `\${${part?.client.port ?? MAIN_PORT}}`
  const hosts: Value = { kind: 'joined', each, isWithItself: true, separator: ',' }
  const account = Object.entries(part?.values ?? {}).filter(([name]) => LOGIN_VALUES.some((key) => key === name))
  return {
    hosts,
    ...Object.fromEntries(account),
    ...(part ? part.offers : { url: { kind: 'by-node', ...forAll('http://${address}') } }),
  }
}

/**
 * Reads a service that the lab starts, that already runs, or that consists of canned answers.
 *
 * @param addresses the placeholders of all services
 * @param unknown services with an error, whose placeholders aren't known
 */
function readOwn(
  name: string,
  map: PlanMap,
  whole: Description,
  addresses: readonly string[],
  unknown: readonly string[],
): Service {
  const { source } = map
  const { replicas, replicasFrom } = readReplicas(map, whole)
  const taken = [...PLACEHOLDERS, ...addresses, ...Object.keys(whole.settings)]
  const more = map.has('ports') ? readNames(map, 'ports', taken) : []
  const known = [
    ...knownNames({ ports: more, settings: whole.settings, values: {} }).filter((word) => !word.includes('.public')),
    ...[MAIN_PORT, 'PORT', ...addresses],
  ]
  const names: PlaceholderNames = { source, nodes: [], known, unchecked: unknown }
  const command = (key: string): string => {
    const written = readCommand(map.at(key), map.node(key), names)
    if (written.trim() === '' && !source.isBroken(map.at(key)))
      source.error(map.at(key), say.noCommand(key), null, map.node(key))
    return written
  }
  const run = map.has('run') ? { [name]: forAll(command('run')) } : {}
  const env = readEnv(map, names)
  const { ready, readyLine } = readReadyOfService(map, names, [MAIN_PORT, ...more])
  const { at, scheme } = map.has('at') ? readAddress(map) : { at: null, scheme: null }
  const { kind, port: written } = readKind(map, ready)
  const port = written ?? (kind === 'server' ? portIn(run[name], env) : null)
  if (port !== null && map.has('run') && (replicas > 1 || replicasFrom !== null))
    source.error(map.at('replicas'), say.replicasOnOnePort(port), 'PORT: ${port}')
  for (const [key, other] of [
    ['stop', 'start'],
    ['start', 'stop'],
  ] as const)
    if (map.has('at') && map.has(key) && !map.has(other)) missing(map, other, say.help[other], `${other}: …`)
  const canned = map.has('answers') && { answers: readAnswers(map, whole), host: readHost(map) }
  const isHttp = canned || scheme === 'http' || scheme === 'https' || ready.some(({ ask }) => ask.kind === 'http')
  return {
    name,
    kind,
    replicas,
    replicasFrom,
    speaks: map.readOptional('speaks', speaksField) ?? (scheme === 'grpc' ? scheme : isHttp ? 'http' : 'tcp'),
    ...(map.has('speaks') && { hasWrittenSpeaks: true }),
    calls: [],
    after: [],
    readyLine,
    at,
    port: at === null ? port : null,
    cwd: map.readOptional('cwd', fields.cwd) ?? '.',
    commands: map.has('stop') && map.has('start') ? { stop: command('stop'), start: command('start') } : null,
    part: null,
    ...(canned && { canned }),
    description: {
      ...whole,
      nodes: replicaIds(name, replicas),
      ports: [MAIN_PORT, ...more],
      rules: [],
      programs: map.has('run') ? whole.programs : {},
      env,
      files: readTexts(map, 'files', names),
      run,
      children: readChildren(map, run),
      readyWithinMs: map.readOr('readyWithin', { ...common.readyWithin, initial: whole.readyWithinMs }),
      ready,
      client: { kind: 'none', node: null, port: MAIN_PORT },
    },
  }
}

/** Reads a number, or a setting that has one. */
function readReplicas(map: PlanMap, { settings }: Description): Pick<Service, 'replicas' | 'replicasFrom'> {
  const name = /^\$\{(.*)\}$/.exec(writtenText(map.node('replicas')) ?? '')?.[1]
  if (name === undefined) return { replicas: map.readOr('replicas', fields.replicas), replicasFrom: null }
  const numbers = Object.keys(settings).filter((key) => settings[key]!.kind === 'integer')
  const count = numbers.includes(name) ? Number(settings[name]!.initial) : null
  if (count !== null && count >= 1 && count <= REPLICAS_MAX) return { replicas: count, replicasFrom: name }
  const near = count === null ? nearestWord(name, numbers) : null
  map.source.error(map.at('replicas'), say.notCount(name, REPLICAS_MAX), near && `\${${near}}`, map.node('replicas'))
  return { replicas: 1, replicasFrom: null }
}

/** Reads a map, or a list of `KEY=value` as in a compose file. A name alone takes the value from the environment. */
function readEnv(map: PlanMap, names: PlaceholderNames): Record<string, ByNode> {
  if (!isSeq(map.node('env'))) return readTexts(map, 'env', names)
  return Object.fromEntries(
    map.items('env').flatMap(({ path, node }) => {
      const [, name, value] = /^([A-Za-z_][\w.-]*)(?:=(.*))?$/s.exec(writtenText(node) ?? '') ?? []
      if (name === undefined) {
        map.source.error(path, say.notAssignment(describeValue(node)), assignmentMeantBy(map, node), node)
        return []
      }
      readText(path, node, names)
      return [[name, forAll(value ?? `\${env.${name}}`)]]
    }),
  )
}

function assignmentMeantBy({ source }: PlanMap, node: Node | null): string {
  const [name = 'KEY', value = null] = [...valuesIn(source, node)][0] ?? []
  return `${name}=${writtenText(value) ?? 'value'}`
}

/** Returns the number that a command or the environment gives as PORT, as a Procfile does. */
function portIn(command: ByNode | undefined, env: Record<string, ByNode>): number | null {
  const written = leadingVariables(command?.others ?? '')['PORT'] ?? env['PORT']?.others ?? ''
  return /^\d{1,5}$/.test(written) && Number(written) > 0 && Number(written) < 2 ** 16 ? Number(written) : null
}

/** Returns the texts in which a service can name others. */
export const textsOf = ({ description: { run, env, files }, commands }: Service): string[] => [
  ...[run, env, files]
    .flatMap(Object.values<ByNode>)
    .flatMap(({ own, others }) => [...Object.values(own), others ?? '']),
  ...Object.values(commands ?? {}),
]

/** Returns the services that a service names, or that it has under `calls`. */
function callsOf(
  caller: Service,
  fixed: ReadonlyMap<string, number | null>,
  services: readonly Service[],
  map: PlanMap,
): ServiceCall[] {
  const named = caller.part ? [] : textsOf(caller).flatMap(namesIn)
  return services.flatMap(({ name, kind, description }) => {
    const forms = named.flatMap((word) => (word.split('.')[0] === name ? [word.slice(name.length + 1)] : []))
    if (name === caller.name || (forms.length === 0 && !fixed.has(name))) return []
    if (kind === 'worker' || kind === 'step') {
      map.source.error(map.path, message.workers.description.noAddress[kind](name))
      return []
    }
    if (caller.at && !fixed.has(name) && !map.source.isBroken(map.at('calls')))
      map.source.error(map.at('calls'), say.needsFixedPort(caller.name, name), `calls: { ${name}: 15432 }`)
    const each = [...new Set(forms.flatMap((form) => portsBehind(form, description)))]
    const isByName = (fixed.get(name) === null && !isContainer(caller)) || forms.includes(ORIGIN)
    return [{ to: name, port: fixed.get(name) ?? null, each, isByName }]
  })
}

/** Returns the names of the ports of which an offer lists the address of every node. */
function portsBehind(offer: string, description: Description): string[] {
  const value = Object.hasOwn(description.offers, offer) ? description.offers[offer]! : null
  if (value === null) return []
  if (value.kind === 'by-node') return namesIn(value.others ?? '').flatMap((name) => portsBehind(name, description))
  return description.ports.filter((port) => namesIn(value.each).some((name) => name.split('.')[0] === port))
}

/** Returns the protocol that the URLs of a service name in its callers' texts, as `grpc://${cart}` does. */
function protocolInUrls({ name }: Service, services: readonly Service[]): Speaks | null {
  const isWritten = (pattern: string): boolean => services.flatMap(textsOf).some((one) => new RegExp(pattern).test(one))
  if (isWritten(`grpc://\\$\\{${name}[.}]`)) return 'grpc'
  return isWritten(`http://\\$\\{${name}[.}]|\\$\\{${name}\\.url\\}`) ? 'http' : null
}

function checkTogether({ source }: PlanMap, services: readonly Service[]): void {
  const [led, second] = services.filter(({ description }) => description.status !== null)
  if (second) source.error(`services.${second.name}.use`, say.oneCluster(led!.name), null)
  const owners = new Map<number, string>()
  for (const { name, at, port, calls } of services) {
    const other = services.find((one) => one.name !== name && new RegExp(`^${one.name}[1-9]$`).test(name))
    if (other && (other.replicas > 1 || other.replicasFrom !== null))
      source.error(`services.${name}`, say.takenByReplica(name, other.name))
    const local = at && /^(?:localhost|127\.0\.0\.1)$/.test(at.host) ? at.port : port
    for (const [number, owner] of [
      [local, name] as const,
      ...calls.map((call) => [call.port, `${name}->${call.to}`] as const),
    ]) {
      if (number === null) continue
      if (owners.has(number)) source.error(`services.${name}`, say.portTwice(number, owners.get(number)!, owner))
      owners.set(number, owner)
    }
  }
}
