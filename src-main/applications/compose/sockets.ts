/** Reads the kernel's tables of a container: what it listens on, and which of its traffic passes no link. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { isLoopback } from '../../lab/platform/addresses'
import type { SocketRow } from '../../lab/platform/platform'
import { rowsIn } from '../../lab/platform/socket-tables'

const say = message.surveys.direct

/** the files in /proc/net that a sidecar reads */
export const TABLES = ['tcp', 'tcp6', 'udp', 'udp6', 'unix', 'snmp', 'route', 'arp'] as const
export type Tables = Record<(typeof TABLES)[number], string>

/** Docker answers the name lookups of a container inside its network namespace. */
const RESOLVER = '127.0.0.11'
/** Linux chooses ports from here on. A new network namespace doesn't inherit the range of the host. */
export const FIRST_CHOSEN_PORT = 32_768
/** Closed connections count, which stay for a minute (TIME_WAIT). Attempts (SYN_SENT) don't. */
const NO_ATTEMPT = /^(?!02)/
const UNIX_LISTENS = '00010000'
const UNIX_CONNECTED = '03'

export interface Sockets {
  /** the TCP ports that other containers can reach */
  ports: number[]
  /** the ports that only the container itself can reach */
  loopbackPorts: number[]
  /** the UDP ports on which it waits for others */
  udpPorts: number[]
  /** whether it has got more datagrams than it has sent. A name lookup gets as many as it sends */
  getsDatagrams: boolean
  tcp: SocketRow[]
  udp: SocketRow[]
  /** the paths of the Unix sockets on which it listens */
  paths: string[]
  /** the paths of other containers' Unix sockets to which it is connected, as these know them */
  foreignPaths: string[]
}

export function socketsIn(tables: Tables): Sockets {
  const rowsOf = (...texts: string[]): SocketRow[] =>
    texts.flatMap((text) => rowsIn(text, NO_ATTEMPT)).filter(({ address }) => address !== RESOLVER)
  const [tcp, udp] = [rowsOf(tables.tcp, tables.tcp6), rowsOf(tables.udp, tables.udp6)]
  const ports = portsIn(tcp, false)
  const [received = 0, , , sent = 0] = (/^Udp: (\d.*)/m.exec(tables.snmp)?.[1] ?? '').split(' ').map(Number)
  return {
    ports,
    loopbackPorts: portsIn(tcp, true).filter((port) => !ports.includes(port)),
    udpPorts: portsIn(udp, false).filter((port) => port < FIRST_CHOSEN_PORT),
    getsDatagrams: received > sent,
    tcp: tcp.filter(({ remotePort }) => remotePort !== 0),
    udp: udp.filter(({ remotePort }) => remotePort !== 0),
    ...pathsIn(tables.unix),
  }
}

/**
 * Whether a container on internal networks has tried an address outside them. Either it had no route, or it has asked in vain
 * for its gateway, as under Docker before 25. The kernel doesn't keep the address.
 */
export function hasTriedOutside({ snmp, route, arp }: Pick<Tables, 'snmp' | 'route' | 'arp'>): boolean {
  const [names = [], counts = []] = (snmp.match(/^Ip: .*/gm) ?? []).map((line) => line.split(' '))
  const gateway = /^\S+\s+0{8}\s+([\dA-F]{8})/m.exec(route)?.[1]
  const address = gateway && Buffer.from(gateway, 'hex').reverse().join('.')
  const unanswered: string[] = arp.match(/^\S+(?=\s+\S+\s+0x0\s)/gm) ?? []
  return Number(counts[names.indexOf('OutNoRoutes')]) > 0 || unanswered.includes(address ?? '')
}

function portsIn(rows: readonly SocketRow[], atLoopback: boolean): number[] {
  const waiting = rows.filter(({ address, remotePort }) => remotePort === 0 && isLoopback(address) === atLoopback)
  return [...new Set(waiting.map(({ port }) => port))].toSorted((a, b) => a - b)
}

/** Linux creates the accepting end of a connection in the namespace of the caller, with the path of the listener. */
function pathsIn(table: string): Pick<Sockets, 'paths' | 'foreignPaths'> {
  const rows = [...table.matchAll(/^\S+: \S+ \S+ (?<flags>\S+) \S+ (?<state>\S+) +\d+ (?<path>\/.*)$/gm)]
  const where = (key: string, value: string): string[] => [
    ...new Set(rows.flatMap(({ groups }) => (groups![key] === value ? [groups!['path']!] : []))),
  ]
  const paths = where('flags', UNIX_LISTENS)
  return { paths, foreignPaths: where('state', UNIX_CONNECTED).filter((path) => !paths.includes(path)) }
}

export interface WatchedContainer {
  node: string
  service: string
  /** the container's addresses on all of its networks. IPv6 is in brackets */
  addresses: readonly string[]
  sockets: Sockets
}

/** Traffic between containers that no fault on a link reaches. */
export interface DirectTraffic {
  kind: 'tcp' | 'udp' | 'unix'
  /** the services, such as `web->db`; only the receiving one if the sender is not known */
  link: string
  /** a sentence without its end */
  what: Message
  remedy: Message
}

/** Returns one finding for each kind of traffic and pair of services. A connection through a link ends at an ambassador. */
export function directTrafficOf(containers: readonly WatchedContainer[]): DirectTraffic[] {
  const found = containers.flatMap((to): DirectTraffic[] => {
    const others = containers.filter((from) => from !== to)
    const between = others.flatMap((from) => trafficBetween(from, to))
    const { udpPorts, getsDatagrams } = to.sockets
    const isUnexplained = udpPorts.length > 0 && getsDatagrams && !between.some(({ kind }) => kind === 'udp')
    const what = say.getsUdp(to.node, udpPorts)
    return isUnexplained ? [...between, { kind: 'udp', link: to.service, what, remedy: say.avoidUdp }] : between
  })
  return [...new Map(found.map((one) => [keyOf(one), one])).values()]
}

export const keyOf = ({ kind, link }: DirectTraffic): string => `${kind} ${link}`

function trafficBetween(from: WatchedContainer, to: WatchedContainer): DirectTraffic[] {
  const link = `${from.service}->${to.service}`
  const towards = (rows: readonly SocketRow[], { addresses }: WatchedContainer): SocketRow[] =>
    rows.filter(({ remoteAddress }) => addresses.includes(remoteAddress.replace(/^\[::ffff:([\d.]+)\]$/, '$1')))
  // Only the end that has closed a connection first remembers it.
  const tcp = [
    ...towards(from.sockets.tcp, to).map(({ remotePort }) => remotePort),
    ...towards(to.sockets.tcp, from).map(({ port }) => port),
  ].filter((port) => to.sockets.ports.includes(port))
  const udp = towards(from.sockets.udp, to).map(({ remotePort }) => remotePort)
  const paths = from.sockets.foreignPaths.filter((path) => to.sockets.paths.includes(path))
  const [sender, receiver] = [from.node, to.node]
  return [
    ...tcp.map((port): DirectTraffic => ({
      kind: 'tcp',
      link,
      what: say.tcp(sender, receiver, port),
      remedy: say.useName(to.service),
    })),
    ...udp.map((port): DirectTraffic => ({
      kind: 'udp',
      link,
      what: say.udp(sender, receiver, port),
      remedy: say.avoidUdp,
    })),
    ...paths.map((path): DirectTraffic => ({
      kind: 'unix',
      link,
      what: say.unix(sender, receiver, path),
      remedy: say.useTcp(to.service),
    })),
  ]
}
