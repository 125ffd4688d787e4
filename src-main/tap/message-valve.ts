/** Passes on the messages of one direction. If a fault may hit a message, its head waits for the fault's decision. */
import { KEPT_BYTES_MAX, type MessageReader } from './protocols/protocol'

export class MessageValve {
  /** the pieces of the head; null = they pass at once */
  private held: Buffer[] | null = null
  /** the pieces of a message that a fault has taken; null = the message passes */
  private taken: Buffer[] | null = null
  private bytesToKeep = 0
  private rewrite: ((start: Buffer) => Buffer) | null = null

  constructor(
    readonly reader: MessageReader,
    private readonly send: (piece: Buffer) => void,
  ) {}

  /** Whether the receiver has got nothing of this message, so that a fault can take it. */
  get isHolding(): boolean {
    return this.held !== null
  }

  begin(mayBeHit: boolean): void {
    this.held = mayBeHit ? [] : null
    this.taken = null
    this.rewrite = null
  }

  /** Changes the start of a message that is held, with the piece that completes its head. */
  rewriteWith(rewrite: (start: Buffer) => Buffer): void {
    if (this.held) this.rewrite = rewrite
  }

  /** @param piece has just been read */
  pass(piece: Buffer): void {
    if (this.taken) return this.keep(piece)
    if (this.held && this.reader.state === 'head') return void this.held.push(piece)
    const start = this.held && this.rewrite?.(Buffer.concat([...this.held.splice(0), piece]))
    this.release()
    this.send(start ?? piece)
  }

  release(): void {
    const { held } = this
    this.held = null
    if (held?.length) this.send(held.length === 1 ? held[0]! : Buffer.concat(held))
  }

  /** Drops the message, with the pieces that are still to come. */
  discard(): void {
    this.held = null
    this.taken = []
    this.bytesToKeep = 0
  }

  /** Keeps the message from its receiver. @returns its pieces, to which those are added that are still to come */
  take(): Buffer[] {
    const held = this.held ?? []
    this.discard()
    this.taken = held
    this.bytesToKeep = KEPT_BYTES_MAX
    return held
  }

  private keep(piece: Buffer): void {
    if (this.bytesToKeep <= 0) return
    this.bytesToKeep -= piece.length
    this.taken!.push(piece)
  }
}
