/** Reads the addresses and ports that a user writes for services: `at`, and `calls`. */
import { isSeq } from 'yaml'
import { message } from '../../languages/message'
import { described, integer } from '../../plan/reading/field'
import type { PlanMap } from '../../plan/reading/map'
import { nearestWord } from '../../plan/reading/nearest'
import { writtenText } from '../../plan/reading/source'
import type { Address, Service } from '../description'

const say = message.services.description

const ADDRESS = /^(?:([a-z][a-z\d+]*):\/\/)?([\w.-]+|\[[\da-f:.]+\])(?::(\d{1,5}))?\/?$/i
const USUAL_PORTS: Record<string, number> = { http: 80, https: 443 }

/** Writes an address as a URL has it. */
export const addressText = ({ host, port }: Pick<Address, 'host' | 'port'>): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`

/** Reads `at`. No host is assumed: Faultline only connects to those that the user has written. */
export function readAddress(map: PlanMap): { at: Address; scheme: string | null } {
  const node = map.node('at')
  const written = writtenText(node)?.trim() ?? ''
  const [, word, host, number] = ADDRESS.exec(written) ?? []
  const scheme = word?.toLowerCase() ?? null
  const port = number === undefined ? USUAL_PORTS[scheme ?? ''] : Number(number)
  if (host !== undefined && port !== undefined && port > 0 && port < 2 ** 16)
    return { at: { host: host.replace(/^\[|\]$/g, ''), port, isTls: scheme === 'https' }, scheme }
  const meant = /^:?\d+$/.test(written)
    ? `127.0.0.1:${written.replace(':', '')}`
    : (/(?:@|\/\/)([\w.-]+:\d+)(?:\/|$)/.exec(written)?.[1] ?? '127.0.0.1:8080')
  // A URL may contain a password, so it is not repeated.
  map.source.error(map.at('at'), say.notAddress, `"${meant}"`, node)
  return { at: { host: '', port: 0, isTls: false }, scheme }
}

const fixedPort = integer({ help: say.help.fixedPort, min: 1, max: 65_535 })

/** Reads `calls`: the port at which a service was told to reach each of the others. */
export function readFixedPorts(map: PlanMap, caller: Service, services: readonly string[]): Map<string, number> {
  const { source } = map
  const ports = new Map<string, number>()
  if (isSeq(map.node('calls')) || writtenText(map.node('calls')) !== null) {
    const first = isSeq(map.node('calls')) ? (map.items('calls')[0]?.node ?? null) : map.node('calls')
    const example = `{ ${writtenText(first) ?? 'db'}: 15432 }`
    source.error(map.at('calls'), say.callsNeedPorts(described(map.node('calls'))), example, map.node('calls'))
    return ports
  }
  const calls = map.openMap('calls')
  const others = services.filter((name) => name !== caller.name)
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
