/** Follows the content that comes after a publish, a delivery or a return: a header, and the frames of its body. */
import { check, type Fields } from './frames'
import { MessageHash } from './message-hash'

export interface Content {
  /** of its body and its ids. A broker changes none of them, unlike its headers and its routing key */
  hash: string
  /** of its `message-id` */
  keyHash: string | undefined
  isPersistent: boolean
}

const PERSISTENT = 2

export class ContentReader {
  /** the bytes of the body that are still to come; null = so is the header */
  private left: number | null = null
  private body!: MessageHash
  private isPersistent = false

  /** @param done is called with the last frame */
  constructor(
    private readonly salt: string,
    private readonly done: (content: Content) => void,
  ) {}

  /** The properties are those of the class `basic`, each of which is present if its flag is set. */
  header(fields: Fields): void {
    check(this.left === null)
    fields.long() // the class, and a weight that is unused
    this.left = fields.longLong()
    const flags = fields.short()
    const has = (bit: number): boolean => (flags & (1 << bit)) !== 0
    const textAt = (bit: number): string => (has(bit) ? fields.text() : '')
    for (const bit of [15, 14]) textAt(bit) // the type and the encoding
    if (has(13)) fields.table()
    this.isPersistent = has(12) && fields.octet() === PERSISTENT
    if (has(11)) fields.octet()
    const [correlationId, _replyTo, _expiration, messageId] = [10, 9, 8, 7].map(textAt)
    this.body = new MessageHash(this.salt, correlationId, messageId)
  }

  add(piece: Buffer): void {
    check(this.left !== null && (this.left -= piece.length) >= 0)
    this.body.add(piece)
  }

  /** Is called after each frame. Returns whether that was the last one. */
  endFrame(): boolean {
    if (this.left !== 0) return false
    const { body, isPersistent } = this
    this.done({ hash: body.end(), keyHash: body.keyHash, isPersistent })
    return true
  }
}
