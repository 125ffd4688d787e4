/** One direction of a connection on which both sides begin calls. */
import { MessageValve } from './message-valve'
import type { MessageReader } from './protocols/protocol'

export class Lane {
  readonly valve: MessageValve
  /** nothing more arrives, as when a network loses one segment again and again */
  isStalled = false
  /** when the first byte of the message came that is being read */
  beganNs = 0

  constructor(
    readonly reader: MessageReader,
    private readonly send: (piece: Buffer) => void,
  ) {
    this.valve = new MessageValve(reader, (piece) => this.write(piece))
  }

  /** Whether a fault can still keep the message that is being read from its receiver. */
  get isHolding(): boolean {
    return this.valve.isHolding && !this.isStalled
  }

  write(piece: Buffer): void {
    if (!this.isStalled) this.send(piece)
  }

  /** Sends these bytes in place of the message that is being read, if that is held. */
  replace(bytes: Buffer): void {
    this.valve.rewriteWith(() => bytes)
  }
}
