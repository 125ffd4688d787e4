/**
 * Drafts a description of services from the files that a team has: a compose file or a Procfile, and `curl` commands.
 * What these files don't say is marked with a comment that begins with TODO. Secrets become placeholders.
 */
import { Document, isScalar, type Node, parse, parseDocument, visit, type YAMLMap } from 'yaml'
import { FaultlineError } from '../../failure'
import { texts } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import type { Parts } from '../sections/parts'
import { composeFile, servicesOfCompose } from './compose'
import { hasCurl, requestsOfCurl } from './curl'
import { type KnownPart, knownPartsOf } from './known-parts'
import { addService, linkServices, LOCAL_HOSTS, serviceName, serviceAt } from './links'
import { servicesOfProcfile } from './procfile'
import type { DraftRequest, DraftService, DraftSource } from './types'

export type { DraftSource }

const { doubts: say, problems } = message.drafts
const SOURCE_CHARS_MAX = 256 * 1024

export interface Draft {
  text: string
  /** number of comments with TODO */
  doubts: number
  /** the variables that have to be in the environment */
  variables: string[]
}

/** @throws FaultlineError `usage` if a source is none of these files */
export function draftDescription(name: string, sources: readonly DraftSource[], parts: Parts): Draft {
  const known = knownPartsOf(parts)
  const found = sources.map((source) => readSource(source, known))
  const services = found.flatMap((one) => one.services)
  const twice = services.find(
    (one, index) => services.findIndex((other) => serviceName(other) === serviceName(one)) < index,
  )
  if (twice) throw new FaultlineError('usage', problems.twice(twice.name))
  linkServices(services, known)
  const requests = found.flatMap((one) => one.requests)
  const targets = requests.map((request) => targetOf(request, services))

  const document = new Document({ system: 1, name, services: {}, requests: {} })
  let doubts = 0
  const add = (section: string, key: string, value: object, marks: readonly Message[]): void => {
    const pair = document.createPair(key, value)
    const lines = [...new Set(marks.map(translated))].map((mark) => ` TODO ${mark}`)
    if (lines.length > 0) (pair.key as Node).commentBefore = lines.join('\n')
    ;(document.get(section) as YAMLMap).add(pair)
    doubts += lines.length
  }
  for (const service of services) add('services', serviceName(service), entryOf(service), service.doubts)
  const names = namesOf(requests)
  requests.forEach((request, index) =>
    add('requests', names[index]!, requestOf(request, serviceName(targets[index]!)), request.doubts),
  )
  if (requests.length === 0)
    add('requests', 'home', { to: serviceName(entrance(services)), http: 'GET /' }, [say.noRequests])
  if (requests.some(({ isInsecure }) => isInsecure)) document.set('client', { insecure: true })
  document.commentBefore = ` ${texts.drafts.header(sources.map((source) => source.name))}`
  const text = document.toString({ lineWidth: 0 })
  const variables = [...new Set(text.replace(/^ *#.*/gm, '').match(/(?<=\$\{env\.)\w+/g))]
  return { text, doubts, variables }
}

function readSource(
  source: DraftSource,
  parts: readonly KnownPart[],
): { services: DraftService[]; requests: DraftRequest[] } {
  if (source.text.length > SOURCE_CHARS_MAX) throw new FaultlineError('usage', problems.tooLarge(source.name))
  if (/^["']?services["']? *:/m.test(source.text) || /^\s*\{/.test(source.text)) {
    const compose = composeFile.safeParse(yamlOf(source))
    if (compose.success && Object.keys(compose.data.services).length > 0)
      return { services: servicesOfCompose(compose.data, source, parts), requests: [] }
  } else if (hasCurl(source.text)) return { services: [], requests: requestsOfCurl(source) }
  const services = /^(?:faultline|system|apiVersion):/m.test(source.text) ? null : servicesOfProcfile(source, parts)
  if (services?.length) return { services, requests: [] }
  throw new FaultlineError('usage', problems.unknown(source.name), problems.kinds)
}

/** Reads every value as its text, so that `8080:80` and `1.10` stay as they are. */
function yamlOf({ name, text }: DraftSource): unknown {
  try {
    return parse(text, { schema: 'failsafe', customTags: ['null'], merge: true, logLevel: 'error' })
  } catch (error) {
    throw new FaultlineError('usage', problems.notYaml(name, (error as Error).message.split(/:?\n/)[0]!))
  }
}

/** Returns the service that users most probably talk to. */
function entrance(services: readonly DraftService[]): DraftService {
  const isCalled = (service: DraftService): boolean =>
    new RegExp(`\\$\\{${serviceName(service)}[.}]`).test(JSON.stringify(services.map(({ is, env }) => [is, env])))
  const open = services.filter(({ is, name, published }) => 'run' in is && (published.length > 0 || name === 'web'))
  const callers = services.filter(({ calls }) => Object.keys(calls).length > 0)
  return [...open, ...callers].find((service) => !isCalled(service)) ?? open[0] ?? services[0]!
}

/** A request to this computer goes to a service of the files. Other hosts are services that already run. */
function targetOf({ origin, doubts }: DraftRequest, services: DraftService[]): DraftService {
  const port = Number(origin.port || (origin.protocol === 'https:' ? 443 : 80))
  const known =
    serviceAt(services, origin.hostname, port) ?? services.find(({ is }) => 'at' in is && is.at === origin.origin)
  if (known) return known
  if (services.some(({ is }) => 'run' in is)) {
    doubts.push(say.otherTarget(origin.host))
    return entrance(services)
  }
  const isLocal = LOCAL_HOSTS.includes(origin.hostname)
  return addService(services, 'api', { is: { at: origin.origin }, doubts: isLocal ? [] : [say.remote(origin.host)] })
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

/** Names requests by method and path, such as `post_orders`. */
export function namesOf(requests: readonly DraftRequest[], taken: readonly string[] = []): string[] {
  const used = new Set(taken)
  const counts = new Map<string, number>()
  return requests.map(({ method, path }) => {
    const steps = path.split('?')[0]!.split('/')
    const noun = steps.findLast((step) => /^[a-z][a-z_-]{0,25}$/i.test(step)) ?? 'home'
    const word = `${method}_${noun}`.toLowerCase()
    for (let number = counts.get(word) ?? 1; ; number++) {
      const name = number === 1 ? word : `${word}_${number}`
      if (used.has(name)) continue
      used.add(name)
      counts.set(word, number)
      return name
    }
  })
}

export function requestOf({ method, path, headers, basicAuth, body }: DraftRequest, to: string | null): object {
  return {
    ...(to !== null && { to }),
    http: `${method} ${path}`,
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(basicAuth !== null && { basicAuth }),
    ...(body && 'json' in body ? { json: nodeOf(body.json) } : body),
  }
}

/** Returns JSON as YAML without needless quotes. Long integers keep their digits. */
function nodeOf(json: string): unknown {
  const document = parseDocument(json, { intAsBigInt: true, uniqueKeys: false })
  visit(document, (_, node) => void (isScalar(node) && delete node.type))
  return document.contents
}
