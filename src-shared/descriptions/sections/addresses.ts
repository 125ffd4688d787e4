/** Reads the addresses and ports that a user writes for services: `at`, `host` and `calls`. */
import { isSeq } from 'yaml'
import { message } from '../../languages/message'
import { describeValue, integer, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { type Address, isContainer, type Service } from '../description'
import { normalHost } from '../host-names'
import { oneOrMore } from '../named/expected'

const say = message.services.description
const ofThirdParties = message.thirdParties.description

const ADDRESS = /^(?:([a-z][a-z\d+]*):\/\/)?([\w.-]+|\[[\da-f:.]+\])(?::(\d{1,5}))?\/?$/i
const USUAL_PORTS: Record<string, number> = { http: 80, https: 443 }

/** Writes an address as a URL has it. */
export const addressText = ({ host, port }: Pick<Address, 'host' | 'port'>): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`

/** Reads `at`. No host is assumed: Faultline only connects to those that the user has written. */
export function readAddress(map: PlanMap): { at: Address; scheme: string | null } {
  const node = map.node('at')
  const written = writtenText(node)?.trim() ?? ''
  const { at, scheme } = parseAddress(written)
  if (at) return { at, scheme }
  const meant = /^:?\d+$/.test(written)
    ? `127.0.0.1:${written.replace(':', '')}`
    : (/(?:@|\/\/)([\w.-]+:\d+)(?:\/|$)/.exec(written)?.[1] ?? '127.0.0.1:8080')
  // A URL may contain a password, so it is not repeated.
  map.source.error(map.at('at'), say.notAddress, `"${meant}"`, node)
  return { at: { host: '', port: 0, isTls: false }, scheme }
}

/** Reads `host`, with or without `https://`. */
export function readHost(map: PlanMap): Address | null {
  const written = map.readOptional('host', hostText)?.trim()
  if (written === undefined) return null
  const { at } = parseAddress(written.includes('://') ? written : `https://${written}`)
  if (at?.isTls) return at
  const meant = /^(?:\w+:\/\/)?(?:[^/]*@)?([\w.-]+)(?:[:/]|$)/.exec(written)?.[1] ?? 'api.provider.example'
  map.source.error(map.at('host'), ofThirdParties.notHost, meant, map.node('host'))
  return null
}

/** `at` is null if the text is not an address. The host of an HTTPS address is normalized. */
function parseAddress(written: string): { at: Address | null; scheme: string | null } {
  const [, word, host, number] = ADDRESS.exec(written) ?? []
  const scheme = word?.toLowerCase() ?? null
  const port = number === undefined ? USUAL_PORTS[scheme ?? ''] : Number(number)
  if (host === undefined || port === undefined || port < 1 || port >= 2 ** 16) return { at: null, scheme }
  const [name, isTls] = [host.replace(/^\[|\]$/g, ''), scheme === 'https']
  return { at: { host: isTls ? normalHost(name) : name, port, isTls }, scheme }
}

const hostText = text({ help: ofThirdParties.help.host, maxLength: 300 })
const fixedPort = integer({ help: say.help.fixedPort, min: 1, max: 65_535 })

/**
 * Reads `calls`: the port at which a service was told to reach each of the others. A list names services that it calls by
 * their own HTTPS address, or any that a container calls. Their port is null.
 *
 * @param withOrigin the services that have such an address
 */
export function readCalls(
  map: PlanMap,
  caller: Service,
  services: readonly string[],
  withOrigin: readonly string[],
): Map<string, number | null> {
  const others = services.filter((name) => name !== caller.name)
  const node = map.node('calls')
  if (!isSeq(node) && writtenText(node) === null && !isContainer(caller)) return readFixedPorts(map, caller, others)
  const names = oneOrMore(map, 'calls').flatMap((item) => {
    const name = writtenText(item.node)
    if (name !== null && (isContainer(caller) ? others : withOrigin).includes(name) && !caller.at) return [name]
    const example = `{ ${name ?? 'db'}: 15432 }`
    if (name === null && isContainer(caller))
      map.source.error(item.path, message.composed.read.callsAreNames, `[${others[0] ?? 'db'}]`, item.node)
    else if (name === null || others.includes(name))
      map.source.error(map.at('calls'), say.callsNeedPorts(describeValue(node)), example, node)
    else map.source.error(item.path, say.unknownService(name, others), nearestWord(name, others), item.node)
    return []
  })
  return new Map(names.map((name) => [name, null]))
}

function readFixedPorts(map: PlanMap, caller: Service, others: readonly string[]): Map<string, number> {
  const { source } = map
  const ports = new Map<string, number>()
  const calls = map.openMap('calls')
  for (const name of calls?.keys ?? []) {
    const port = calls!.read(name, fixedPort)
    if (!others.includes(name))
      source.error(calls!.at(name), say.unknownService(name, others), nearestWord(name, others), calls!.keyNode(name))
    else if (port !== undefined) ports.set(name, port)
  }
  if (ports.size > 0 && (caller.replicas > 1 || caller.replicasFrom !== null))
    source.error(map.at('calls'), say.replicasWithFixedPorts, `\${${[...ports.keys()][0]!}}`)
  return ports
}
