/** Keeps a caller's data from the service for a time, as if the service did not read it. */
import type { FilterOutput } from './filter'

/** Beyond this the caller has to wait, as it does when the buffers of its socket are full. */
const BYTES_MAX = 1024 * 1024
/** half of the shortest interval between heartbeats */
const KEEP_ALIVE_EVERY_MS = 500

export class CallerBlock {
  /** null = data passes */
  private pieces: Buffer[] | null = null
  private bytes = 0
  private timer: NodeJS.Timeout | undefined

  constructor(private readonly output: FilterOutput) {}

  get isActive(): boolean {
    return this.pieces !== null
  }

  readonly toService = (piece: Buffer): void => {
    if (!this.pieces) return this.output.toService(piece)
    this.pieces.push(piece)
    if ((this.bytes += piece.length) >= BYTES_MAX) this.output.pauseCaller?.(true)
  }

  /** @param keepAlive is called again and again meanwhile */
  begin(keepAlive: () => void): void {
    this.pieces = []
    this.timer = setInterval(keepAlive, KEEP_ALIVE_EVERY_MS)
  }

  /** @param isDelivered false = the connection is gone, and with it what has waited */
  end(isDelivered: boolean): void {
    const { pieces } = this
    if (!pieces) return
    clearInterval(this.timer)
    this.pieces = null
    this.bytes = 0
    this.output.pauseCaller?.(false)
    if (isDelivered) this.output.toService(Buffer.concat(pieces))
  }
}
