/** One direction of a connection on which both sides begin calls. A fault can stall it for good, or block it for a time. */
import { MessageValve } from './message-valve'
import type { MessageReader } from './protocols/protocol'

export class Lane {
  readonly valve: MessageValve
  /** nothing more arrives, as when a network loses one segment again and again */
  isStalled = false
  /** the bytes that wait for a block to end */
  blockedBytes = 0
  private blocked: Buffer[] | null = null

  constructor(
    readonly reader: MessageReader,
    private readonly send: (piece: Buffer) => void,
  ) {
    this.valve = new MessageValve(reader, (piece) => this.write(piece))
  }

  get isBlocked(): boolean {
    return this.blocked !== null
  }

  /** Whether a fault can still keep the message that is being read from its receiver. */
  get isHolding(): boolean {
    return this.valve.isHolding && !this.isStalled
  }

  write(piece: Buffer): void {
    if (this.isStalled) return
    if (!this.blocked) return this.send(piece)
    this.blocked.push(piece)
    this.blockedBytes += piece.length
  }

  /** Sends these bytes in place of the message that is being read, if that is held. */
  replace(bytes: Buffer): void {
    this.valve.rewriteWith(() => bytes)
  }

  block(): void {
    this.blocked ??= []
  }

  unblock(): void {
    const pieces = this.discardBlocked()
    if (pieces.length > 0) this.send(Buffer.concat(pieces))
  }

  /** Ends a block, and returns what has waited. */
  discardBlocked(): Buffer[] {
    const pieces = this.blocked ?? []
    this.blocked = null
    this.blockedBytes = 0
    return pieces
  }
}
