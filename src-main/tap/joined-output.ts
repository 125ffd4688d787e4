/**
 * Passes the messages of one piece of data on in one write. A driver sends a statement to PostgreSQL as five messages, and
 * a write for each would cost more than reading them.
 */
import type { FilterOutput } from './filter'

export class JoinedOutput implements FilterOutput {
  private readonly up: Buffer[] = []
  private readonly down: Buffer[] = []
  private isJoining = false

  constructor(private readonly output: FilterOutput) {}

  /** Joins what is sent during this call, and has passed it on when it returns. */
  during(read: () => void): void {
    this.isJoining = true
    read()
    this.isJoining = false
    this.flush()
  }

  readonly toService = (chunk: Buffer): void => this.add(this.up, chunk)
  readonly toCaller = (chunk: Buffer): void => this.add(this.down, chunk)

  readonly answer = (chunk: Buffer, isLast: boolean): void => {
    this.flush()
    this.output.answer(chunk, isLast)
  }

  readonly cut: FilterOutput['cut'] = (ending) => {
    this.flush()
    this.output.cut(ending)
  }

  readonly pauseCaller = (isPaused: boolean): void => this.output.pauseCaller?.(isPaused)

  private add(pieces: Buffer[], chunk: Buffer): void {
    pieces.push(chunk)
    if (!this.isJoining) this.flush()
  }

  private flush(): void {
    if (this.up.length > 0) this.output.toService(emptied(this.up))
    if (this.down.length > 0) this.output.toCaller(emptied(this.down))
  }
}

const emptied = (pieces: Buffer[]): Buffer => (pieces.length === 1 ? pieces.pop()! : Buffer.concat(pieces.splice(0)))
