/**
 * Keeps the first bytes of a connection, and names what it carries if the tap can't read that. A wrong name would send
 * users the wrong way, so each signature checks more than one field.
 */
import type { ProtocolName } from '@shared/protocols/protocols'
import type { UnreadName, UnreadReason } from '@shared/protocols/unread'
import { UNREAD_PROTOCOLS, type UnreadProtocol } from '@shared/vocabulary/protocols'

/** A side's first piece of data is kept. Further ones are added while it is shorter than this. */
const ENOUGH_BYTES = 32
/** A handshake of TLS with post-quantum keys has about 2,000 bytes. */
const KEPT_BYTES_MAX = 4_096
/** An upgrade may follow other requests on its connection. */
const SWITCHING = Buffer.from('HTTP/1.1 101 ')
const NOTHING: Buffer = Buffer.alloc(0)

/** What each side has sent first, one character for each byte. */
interface Start {
  caller: string
  service: string
  /** the head of the service's answer with the status 101; empty = there was none */
  upgrade: string
}

/** Returns the big-endian number in these bytes; NaN if some are missing. */
function numberAt(text: string, from: number, bytes: number): number {
  let value = 0
  for (let at = from; at < from + bytes; at++) value = 256 * value + text.charCodeAt(at)
  return value
}

/* oxlint-disable no-control-regex -- the signatures are binary */
const SIGNATURES: Record<UnreadProtocol, (start: Start) => boolean> = {
  // the size, an API below 128, its version, a correlation id, and the client's id as text
  kafka: ({ caller }) => {
    const [size, idBytes] = [numberAt(caller, 0, 4), numberAt(caller, 12, 2)]
    const isWhole = size + 4 <= caller.length && idBytes + 10 <= size
    return isWhole && /^.{4}\0[\0-\x7f]\0[\0-\x1f]/s.test(caller) && /^[ -~]+$/.test(caller.slice(14, 14 + idBytes))
  },
  nats: ({ service }) => /^INFO \{.*"server_id"/.test(service),
  mqtt: ({ caller }) => /^\x10.{1,4}\0(?:\x04MQTT|\x06MQIsdp)/s.test(caller),
  // `get` is also an inline command of Redis, so only its answer tells. The binary protocol begins with a magic byte
  memcached: ({ caller, service }) =>
    /^(?:(?:set|add|replace|append|prepend|cas) \S+ \d+ -?\d+ \d+|m[gsda] \S+).*\r\n/.test(caller) ||
    (/^[a-z]/.test(caller) && /^(?:END\r\n|VALUE \S+ \d+ \d+|VERSION \d|STAT pid |NOT_FOUND\r\n)/.test(service)) ||
    (/^\x80[\0-\x22].{3}\0\0\0/s.test(caller) && numberAt(caller, 2, 2) <= numberAt(caller, 8, 4)),
  websocket: ({ upgrade }) => /\nupgrade:[ \t]*websocket/i.test(upgrade),
  // a greeting of version 10, and a login with the capability for zlib or zstd
  'compressed-mysql': ({ caller, service }) =>
    /^.{3}\0\x0a\d/s.test(service) &&
    caller[3] === '\x01' &&
    ((caller.charCodeAt(4) & 0x20) | (caller.charCodeAt(7) & 0x04)) !== 0,
  // a whole PRELOGIN packet of TDS
  'sql-server': ({ caller }) => caller.startsWith('\x12\x01') && numberAt(caller, 2, 2) === caller.length,
  // a version, flags, a stream, and STARTUP or OPTIONS with its length
  cassandra: ({ caller }) =>
    /^[\x03-\x06\x41\x42].{3}[\x01\x05]/s.test(caller) && numberAt(caller, 5, 4) + 9 === caller.length,
  // a call in the binary protocol, with or without a frame
  thrift: ({ caller }) => /^(?:\0.{3})?\x80\x01\0[\x01\x04]\0\0\0.\w/s.test(caller),
  // BEGIN_REQUEST for a responder
  fastcgi: ({ caller }) => /^\x01\x01..\0\x08.\0\0\x01/s.test(caller),
  smtp: ({ caller, service }) => /^220[ -]/.test(service) && /^(?:EHLO|HELO) /i.test(caller),
}

/** The extension of a TLS handshake that lists the caller's protocols (RFC 7301), where that list tells. */
const OFFERED: readonly [RegExp, ProtocolName][] = [
  [/\0\x10\0.\0.(?:\x02h2)?\x08http\/1\.1/s, 'http'],
  [/\0\x10\0.\0.\x08grpc-exp|\0\x10\0\x05\0\x03\x02h2/s, 'grpc'],
  [/\0\x10\0\x0d\0\x0b\x0apostgresql/, 'postgresql'],
]
/* oxlint-enable no-control-regex */

export class ConnectionStart {
  private readonly first = { caller: NOTHING, service: NOTHING }
  private upgrade = ''
  /** undefined = it has not been looked for since the last bytes were added */
  private found: UnreadName | null | undefined

  add(sender: 'caller' | 'service', chunk: Buffer): void {
    if (sender === 'service' && chunk[9] === SWITCHING[9] && SWITCHING.equals(chunk.subarray(0, SWITCHING.length))) {
      this.upgrade = chunk.toString('latin1', 0, KEPT_BYTES_MAX)
      this.found ??= undefined
    }
    const known = this.first[sender]
    if (known.length >= ENOUGH_BYTES) return
    this.first[sender] = Buffer.concat([known, chunk], Math.min(KEPT_BYTES_MAX, known.length + chunk.length))
    this.found ??= undefined
  }

  /**
   * Returns what the connection carries; undefined = that is not known.
   * @param expected the protocol that its service speaks, or in which it has begun
   */
  nameOf(reason: UnreadReason, expected: ProtocolName | undefined): UnreadName | undefined {
    if (this.found === undefined) this.found = this.find(reason) ?? null
    return this.found ?? (reason === 'tls' ? expected : undefined)
  }

  private find(reason: UnreadReason): UnreadName | undefined {
    const [caller, service] = [this.first.caller.toString('latin1'), this.first.service.toString('latin1')]
    return reason === 'tls'
      ? OFFERED.find(([pattern]) => pattern.test(caller))?.[1]
      : UNREAD_PROTOCOLS.find((name) => SIGNATURES[name]({ caller, service, upgrade: this.upgrade }))
  }
}
