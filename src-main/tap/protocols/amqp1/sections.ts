/** Follows the sections of one message (§3.2), which its frames may split anywhere. */
import { check } from '../amqp/frames'
import { MessageHash } from '../amqp/message-hash'
import { type Prefix, prefixAt, Value } from './values'

/** of a header, of the properties, and of the prefix of any section */
const KEPT_BYTES_MAX = 16 * 1024
const NOTHING: Buffer = Buffer.alloc(0)

export class SectionReader {
  /** the address that the message itself names */
  to: string | undefined
  /** Without a header it is not known, because versions of RabbitMQ differ in what they assume. */
  isTransient = false
  isRedelivered = false
  hash: MessageHash
  /** the start of a section, while that is too short to be read */
  private start = NOTHING
  /** the bytes of the section that are still to come, and whether they are of the body */
  private left = 0
  private isInBody = false

  constructor(private readonly salt: string) {
    this.hash = new MessageHash(salt)
  }

  add(piece: Buffer): void {
    let bytes = this.start.length === 0 ? piece : Buffer.concat([this.start, piece])
    this.start = NOTHING
    while (bytes.length > 0) {
      if (this.left === 0) bytes = this.begin(bytes)
      const part = bytes.subarray(0, this.left)
      if (this.isInBody) this.hash.add(part)
      this.left -= part.length
      bytes = bytes.subarray(part.length)
    }
  }

  /** Returns the bytes from which `left` counts. All that can't be read counts as the body. */
  private begin(bytes: Buffer): Buffer {
    try {
      const prefix = prefixAt(bytes, 0)
      const isDecoded = (prefix?.name === 'header' || prefix?.name === 'properties') && prefix.end <= KEPT_BYTES_MAX
      if (prefix && !isDecoded) return this.stream(prefix, bytes)
      if (prefix && prefix.end <= bytes.length) return this.decode(new Value(bytes, prefix), bytes)
      check(bytes.length <= KEPT_BYTES_MAX)
      this.start = Buffer.from(bytes)
      return NOTHING
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      this.left = Infinity
      this.isInBody = true
      return bytes
    }
  }

  /** A consumer of 0-9-1 gets only the content of `data`, but the other kinds of body with their prefixes. */
  private stream({ name, start, end }: Prefix, bytes: Buffer): Buffer {
    const from = name === 'data' ? start : 0
    this.isInBody = name === 'data' || name === 'amqp-value' || name === 'amqp-sequence'
    this.left = end - from
    return bytes.subarray(from)
  }

  private decode(section: Value, bytes: Buffer): Buffer {
    if (section.name === 'header') {
      const [durable, _priority, _ttl, firstAcquirer, deliveryCount] = section.fields(5)
      this.isTransient = !durable?.isTrue
      this.isRedelivered = firstAcquirer?.isTrue === false || (deliveryCount?.number ?? 0) > 0
    } else {
      const [messageId, _user, to, _subject, _replyTo, correlationId] = section.fields(6)
      this.to = to?.text
      this.hash = new MessageHash(this.salt, correlationId?.id, messageId?.id)
    }
    return bytes.subarray(section.prefix.end)
  }
}
