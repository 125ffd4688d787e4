/** Reads a DNS query, and writes the resolver's answer (RFC 1035 §4.1). */

const HEADER_BYTES = 12
const LABEL_BYTES_MAX = 63
const TYPE_A = 1
const TYPE_SRV = 33
/** a response from a server that offers recursion */
const FLAGS = 0x81_80
/** Clients report these as EAI_AGAIN and ENOTFOUND. */
export const [SERVER_FAILURE, NO_SUCH_NAME] = [2, 3]
/** a pointer to the name in the question, type A, class IN, a minute to live, and four bytes of data */
const RECORD = [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 60, 0, 4]
/** A container's id is its host name, and the lab's names come from reverse lookups. Both are passed on while it is down. */
const OF_CONTAINER = /^(?:[\da-f]{12}|faultline-[^.]+(?:\.[^.]+)?\.faultline-[^.]+)$/
const NEVER_OUTSIDE = /^$|(?:^|\.)(?:arpa|localhost)$/

export interface DnsQuestion {
  /** in lower case */
  name: string
  type: number
  /** where it ends in the query */
  endBytes: number
}

/** Returns null if the query is cut off or not valid. */
export function questionIn(query: Buffer): DnsQuestion | null {
  const labels: string[] = []
  let at = HEADER_BYTES
  for (; query[at] !== 0; at += query[at]! + 1) {
    if (at >= query.length || query[at]! > LABEL_BYTES_MAX) return null
    labels.push(query.toString('latin1', at + 1, at + 1 + query[at]!))
  }
  const endBytes = at + 5
  return endBytes > query.length
    ? null
    : { name: labels.join('.').toLowerCase(), type: query.readUInt16BE(at + 1), endBytes }
}

/** @param result an IPv4 address, or the code of an error */
export function dnsAnswer(query: Buffer, { type, endBytes }: DnsQuestion, result: string | number): Buffer {
  const record = typeof result === 'string' && type === TYPE_A ? [...RECORD, ...result.split('.').map(Number)] : []
  const answer = Buffer.concat([query.subarray(0, endBytes), Buffer.from(record)])
  answer.writeUInt16BE(FLAGS + (typeof result === 'number' ? result : 0), 2)
  answer.set([0, 1, 0, record.length > 0 ? 1 : 0, 0, 0, 0, 0], 4)
  return answer
}

/** What the resolver knows about names, for one caller. */
export interface KnownNames {
  /** the names within the project */
  own: readonly string[]
  allowed: readonly string[]
  searchDomains: readonly string[]
  wasStopped(name: string): boolean
}

/** Returns the error for a name without a relay, and the outside host that the caller wanted; null = it wanted none. */
export function refusalOf(
  { name: asked, type }: DnsQuestion,
  names: KnownNames,
): { code: number; stopped: string | null } {
  const isOwn = (name: string): boolean => names.own.includes(name) || OF_CONTAINER.test(name)
  // Without the lab, Docker on Linux usually answers so for a service that is away. With a search domain it must not:
  // musl and c-ares would give up before they try the name itself.
  if (isOwn(asked)) return { code: SERVER_FAILURE, stopped: null }
  const [prefix] = /^(?:_[^.]*\.)*/.exec(asked)! // gRPC asks for `_grpc_config.NAME` beside each name
  const whole = asked.slice(prefix.length)
  // A client tries a name that doesn't exist again with each search domain.
  const shorter = names.searchDomains.flatMap((one) =>
    whole.endsWith(`.${one}`) ? whole.slice(0, -one.length - 1) : [],
  )
  const host = shorter.find((one) => isOwn(one) || names.allowed.includes(one) || names.wasStopped(one)) ?? whole
  if (isOwn(host) || NEVER_OUTSIDE.test(host)) return { code: NO_SUCH_NAME, stopped: null }
  if (!names.allowed.includes(host)) return { code: NO_SUCH_NAME, stopped: host }
  // No relay serves the SRV records of its host.
  return { code: NO_SUCH_NAME, stopped: type === TYPE_SRV ? prefix + host : null }
}
