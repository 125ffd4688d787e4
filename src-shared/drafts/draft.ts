/**
 * Drafts a description of services from the files that a team has: those that name services, and those with requests.
 * What these files don't say is marked with a comment that begins with TODO. Secrets become placeholders.
 */
import { Document, type Node, type YAMLMap } from 'yaml'
import { FaultlineError } from '../failure'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { formatSize } from '../yaml/units'
import type { Parts } from '../descriptions/sections/parts'
import { serviceName } from '../descriptions/sections/services'
import { declaresServices, withComposeFilesJoined } from './compose/load'
import { readCompose } from './compose/services'
import { COMPOSE_CHARS_MAX } from './compose/values'
import { hasCurl, requestsOfCurl } from './curl'
import { joinServices } from './join'
import { IMPORTED_CHARS_MAX } from './imported'
import { type KnownPart, knownPartsOf } from '../descriptions/known-parts'
import { addService, LOCAL_HOSTS, serviceAt } from './links'
import { looksLikeOpenApi, readOpenApi } from './openapi/requests'
import { looksLikePostman, readPostman } from './postman/requests'
import { readProcesses, servicesOfProcfile } from './procfile'
import { harReader } from './recorded/har'
import { entrance } from './roles'
import { connectServices } from './services'
import type { DraftRequest, DraftService, DraftSource, DraftContent, DraftReader } from './types'
import { markWithheld } from './withheld'
import {
  commentLines,
  lacksLoad,
  nameRequests,
  remarksOn,
  requestOf,
  withheldAmong,
  withinLimit,
  withOwnValues,
} from './writing'

export type { DraftSource }

const { doubts: say, problems } = message.drafts
const WRITTEN_CHARS_MAX = 256 * 1024

/** The first one that recognizes a file, and finds something in it, reads it. */
const READERS: readonly DraftReader[] = [
  harReader,
  { recognizes: looksLikeOpenApi, charsMax: IMPORTED_CHARS_MAX, read: readOpenApi },
  { recognizes: looksLikePostman, charsMax: IMPORTED_CHARS_MAX, read: (source, _, all) => readPostman(source, all) },
  { recognizes: declaresServices, charsMax: COMPOSE_CHARS_MAX, read: readCompose },
  {
    recognizes: hasCurl,
    charsMax: WRITTEN_CHARS_MAX,
    read: (source) => ({ services: [], requests: requestsOfCurl(source), leftOut: [] }),
  },
  {
    recognizes: (text) => !/^(?:faultline|system|apiVersion):/m.test(text),
    charsMax: WRITTEN_CHARS_MAX,
    read: readProcesses,
  },
]

export interface Draft {
  text: string
  /** number of comments with TODO */
  doubts: number
  /** the variables that have to be in the environment */
  variables: string[]
  /** what the files have and the draft lacks; its header says the same */
  leftOut: Message[]
}

/**
 * @param commands that the user has named, as a Procfile in the current folder
 * @throws FaultlineError `usage` if a source is none of these files
 */
export function draftDescription(
  name: string,
  sources: readonly DraftSource[],
  parts: Parts,
  commands?: DraftSource,
): Draft {
  const known = knownPartsOf(parts)
  const found = withComposeFilesJoined(sources).map((source) => {
    const findings = readDraftContent(source, known, sources)
    if (findings) return findings
    throw new FaultlineError('usage', problems.unknown(source.name), problems.kinds)
  })
  const joined = joinServices(
    found.flatMap((one) => one.services),
    (commands && servicesOfProcfile(commands, [])) ?? [], // they run as they are, and become no parts
  )
  const origins = found.flatMap((one) => one.requests.flatMap(({ origin }) => origin ?? []))
  const { services, ...connected } = connectServices(joined, known, origins)
  const kept = new Set<string>()
  for (const one of found) markWithheld(one.requests)
  const { requests, leftOut: omitted } = withinLimit({
    requests: found.flatMap((one) => withOwnValues(one.requests, kept)),
    leftOut: [...found, connected].flatMap((one) => one.leftOut),
  })
  const targets = requests.map((request) => targetOf(request, services))

  const document = new Document({ system: 1, name, services: {}, requests: {} })
  let doubts = 0
  const add = (section: string, key: string, value: object, marks: readonly Message[], remarks: Message[] = []) => {
    const pair = document.createPair(key, value)
    const lines = commentLines(remarks, marks)
    if (lines.length > 0) (pair.key as Node).commentBefore = lines.join('\n')
    ;(document.get(section) as YAMLMap).add(pair)
    doubts += commentLines([], marks).length
  }
  for (const service of services) add('services', serviceName(service), entryOf(service), service.doubts)
  const names = nameRequests(requests)
  const leftOut = [...omitted, ...withheldAmong(requests, names)]
  requests.forEach((request, index) =>
    add(
      'requests',
      names[index]!,
      requestOf(request, serviceName(targets[index]!), names[requests.indexOf(request.after!)]),
      request.doubts,
      remarksOn(request),
    ),
  )
  if (lacksLoad(requests)) {
    const to = entrance(services) ?? targets[0]
    add('requests', 'home', { to: to ? serviceName(to) : '', http: 'GET /' }, [to ? say.noRequests : say.noEntrance])
  }
  if (requests.some(({ isInsecure }) => isInsecure)) document.set('client', { insecure: true })
  const compose = sources.find((source) => declaresServices(source.text))
  document.commentBefore = commentLines([
    message.drafts.header([...sources, ...(commands ? [commands] : [])].map((source) => source.name)),
    ...(compose ? [message.composeVerbs.simpler(compose.name)] : []),
    ...leftOut,
  ]).join('\n')
  const text = document.toString({ lineWidth: 0, doubleQuotedMinMultiLineLength: Infinity })
  const variables = [...new Set(text.replace(/^ *#.*/gm, '').match(/(?<=\$\{env\.)\w+/g))]
  return { text, doubts, variables, leftOut }
}

/**
 * Returns what a file has; null = no reader knows its kind.
 * @throws FaultlineError `usage` if it is too large, or can't be read
 */
export function readDraftContent(
  source: DraftSource,
  parts: readonly KnownPart[],
  all: readonly DraftSource[] = [],
): DraftContent | null {
  for (const { recognizes, charsMax, read } of READERS) {
    if (!recognizes(source.text)) continue
    if (source.text.length > charsMax)
      throw new FaultlineError('usage', problems.largerThan(source.name, formatSize(charsMax)))
    const findings = read(source, parts, all)
    if (findings) return findings
  }
  return null
}

/** A request to this computer goes to a service of the files. Other hosts are services that already run. */
function targetOf({ origin, doubts }: DraftRequest, services: DraftService[]): DraftService {
  if (origin === null) return unnamedTarget(services)
  const port = Number(origin.port || (origin.protocol === 'https:' ? 443 : 80))
  const known =
    serviceAt(services, origin.hostname, port) ?? services.find(({ is }) => 'at' in is && is.at === origin.origin)
  if (known) return known
  const isLocal = LOCAL_HOSTS.includes(origin.hostname)
  const started = services.filter(({ is }) => 'run' in is)
  const own = entrance(started)
  if (own) {
    const servers = started.filter(({ more }) => more['port'] !== 'none' && !more['once'])
    if (servers.length > 1 || !isLocal) doubts.push(say.otherTarget(origin.host))
    return own
  }
  // With its port published, it is found under every name of this computer.
  const where = isLocal ? { published: new Map([[port, port]]) } : { doubts: [say.remote(origin.host)] }
  return addService(services, 'api', { is: { at: origin.origin }, ...where })
}

/** No address is assumed, so the user has to write one unless the files have a service. */
function unnamedTarget(services: DraftService[]): DraftService {
  const { address, target } = message.importers.doubts
  const own = services.filter(({ is, isStep }) => !('use' in is) && !isStep)
  const service = entrance(services) ?? own.find(({ is }) => 'at' in is)
  if (!service) return addService(services, 'api', { is: { at: null }, doubts: [address] })
  if (own.length > 1 || ('at' in service.is && service.is.at !== null)) service.doubts.push(target)
  return service
}

/** An unknown command or address is left empty, so that `system try` points at its line. */
function entryOf({ is, env, more, calls }: DraftService): object {
  const [key, value] = Object.entries(is)[0]!
  return {
    [key]: value ?? '',
    ...more,
    ...(Object.keys(calls).length > 0 && { calls }),
    ...(Object.keys(env).length > 0 && { env }),
  }
}
