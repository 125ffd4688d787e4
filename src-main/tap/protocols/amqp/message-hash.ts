/** Hashes the ids and the body of a message, which no broker changes. All versions of AMQP give the same hashes. */
import { createHash, hash, type Hash } from 'node:crypto'

const HASH_CHARS = 12

export class MessageHash {
  /** of its `message-id` */
  readonly keyHash: string | undefined
  private readonly body: Hash = createHash('sha256')

  constructor(salt: string, correlationId = '', messageId = '') {
    this.body.update(`${salt}${correlationId}\0${messageId}\0`)
    if (messageId) this.keyHash = hash('sha256', salt + messageId).slice(0, HASH_CHARS)
  }

  add(piece: Buffer): void {
    this.body.update(piece)
  }

  end(): string {
    return this.body.digest('hex').slice(0, HASH_CHARS)
  }
}
