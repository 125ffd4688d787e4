/** Both versions of AMQP have frames whose parts state the length of the next one. This reads such parts, however they are split. */
import type { MessageReader } from '../protocol'

export abstract class PartReader implements MessageReader {
  state: MessageReader['state'] = 'idle'
  /** the bytes that the current part still lacks */
  protected left = 0
  /** those of its pieces that are kept until it is complete */
  protected pieces: Buffer[] = []

  read(bytes: Buffer, from: number): number {
    let at = from
    if (this.state === 'idle') this.state = 'head'
    try {
      while (at < bytes.length && (this.state === 'head' || this.state === 'body')) {
        const piece = bytes.subarray(at, at + this.left)
        at += piece.length
        this.left -= piece.length
        this.readPiece(piece)
      }
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      this.state = 'broken'
      this.pieces = []
    }
    return at
  }

  close(): void {} // no frame ends with the connection

  /** @throws RangeError if the bytes are not of the protocol */
  protected abstract readPiece(piece: Buffer): void
}
