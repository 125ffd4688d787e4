/** The data of one direction that waits for a drop to end, as it would in the sender's kernel. */
import type { Socket } from 'node:net'

/** Beyond this the sender has to wait, as it does when its send buffer is full. */
const HELD_BYTES_MAX = 1024 * 1024

export interface Piece {
  chunk: Buffer
  /** the socket from which it was read */
  source: Socket
}

export class HeldData {
  private readonly pieces: Piece[] = []
  private readonly paused = new Set<Socket>()
  private bytes = 0

  get isEmpty(): boolean {
    return this.pieces.length === 0
  }

  add(chunk: Buffer, source: Socket): void {
    this.pieces.push({ chunk, source })
    this.bytes += chunk.length
    if (this.bytes >= HELD_BYTES_MAX) this.paused.add(source.pause())
  }

  /** Returns all pieces, oldest first, and lets their senders go on. */
  take(): Piece[] {
    for (const source of this.paused) source.resume()
    this.paused.clear()
    this.bytes = 0
    return this.pieces.splice(0)
  }
}
