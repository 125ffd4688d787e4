/** HTTP/2 without TLS (RFC 9113), which a caller speaks from its first byte on. It carries gRPC and plain HTTP. */
import { traitsOf } from '@shared/protocols/protocols'
import type { MultiplexedProtocol } from '../multiplexed'
import { HEAD_BYTES, PREFACE, SETTING_BYTES, SETTINGS } from './frames'
import { Http2Session } from './session'

/** A server begins with a short `SETTINGS` frame, often before the caller has sent anything. Its length is left out. */
const SERVER_START = Buffer.from([0, 0, 0, SETTINGS, 0, 0, 0, 0, 0])
const LENGTH_AT = 2

export const http2: MultiplexedProtocol = {
  traits: traitsOf('http'),

  recognizes(start, sender) {
    const [expected, bytes] = sender === 'caller' ? [PREFACE, PREFACE.length] : [SERVER_START, HEAD_BYTES]
    const fits = (byte: number, at: number): boolean =>
      sender === 'service' && at === LENGTH_AT ? byte % SETTING_BYTES === 0 : byte === expected[at]
    return start.subarray(0, bytes).every(fits) && (start.length >= bytes || null)
  },

  openSession: (listener, output) => new Http2Session(listener, output),
}
