/** Reads a DNS query, and writes the resolver's answer (RFC 1035 §4.1). */

const HEADER_BYTES = 12
const LABEL_BYTES_MAX = 63
const TYPE_A = 1
/** a response from a server that offers recursion */
const FLAGS = 0x81_80
/** Clients report these as EAI_AGAIN and ENOTFOUND. */
export const [SERVER_FAILURE, NO_SUCH_NAME] = [2, 3]
/** a pointer to the name in the question, type A, class IN, a minute to live, and four bytes of data */
const RECORD = [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 60, 0, 4]

export interface Question {
  /** in lower case */
  name: string
  type: number
  /** where it ends in the query */
  endBytes: number
}

/** Returns null if the query is cut off or not valid. */
export function questionIn(query: Buffer): Question | null {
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
export function answerTo(query: Buffer, { type, endBytes }: Question, result: string | number): Buffer {
  const record = typeof result === 'string' && type === TYPE_A ? [...RECORD, ...result.split('.').map(Number)] : []
  const answer = Buffer.concat([query.subarray(0, endBytes), Buffer.from(record)])
  answer.writeUInt16BE(FLAGS + (typeof result === 'number' ? result : 0), 2)
  answer.set([0, 1, 0, record.length > 0 ? 1 : 0, 0, 0, 0, 0], 4)
  return answer
}

/** A client tries a name that doesn't exist again with each search domain. Returns the name that it has tried first. */
export function withoutSearchDomain(
  name: string,
  domains: readonly string[],
  isKnown: (name: string) => boolean,
): string {
  const shorter = domains.flatMap((domain) => (name.endsWith(`.${domain}`) ? name.slice(0, -domain.length - 1) : []))
  return shorter.find(isKnown) ?? name
}
