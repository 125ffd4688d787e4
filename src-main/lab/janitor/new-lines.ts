/** Reads the lines that a process appends to its log. The janitor may empty the file meanwhile (`log-limit.ts`). */
import { closeSync, openSync, statSync } from 'node:fs'
import { bytesOf } from './log-limit'

const NEWLINE = 10

export const fileSize = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0

export class NewLines {
  /** the offset is inside a line whose start was not read */
  private isInsideLine = false

  /**
   * @param offset of the first byte that was not read; by default, only what is written from now on counts
   * @param onGap is called when lines are skipped
   */
  constructor(
    private readonly log: string,
    private offset = fileSize(log),
    private readonly onGap: () => void = () => undefined,
  ) {}

  /**
   * Returns the lines since the last call. They are whole, because a part of a secret could not be recognized later.
   *
   * @param bytesMax if more has arrived, only the end is read
   * @param isLast a line without its end counts too
   */
  read(bytesMax: number, isLast = false): string[] {
    const size = fileSize(this.log)
    if (size < this.offset) this.skipTo(0) // it was emptied
    if (size - this.offset > bytesMax) this.skipTo(size - bytesMax)
    if (size === this.offset) return []
    const handle = openSync(this.log, 'r')
    try {
      const bytes = bytesOf(handle, this.offset, size - this.offset)
      const end = isLast ? bytes.length : bytes.lastIndexOf(NEWLINE) + 1
      if (end === 0) return []
      const lines = bytes.toString('utf8', 0, end).split('\n')
      if (this.isInsideLine) lines.shift()
      this.offset += end
      this.isInsideLine = false
      return lines.filter((line) => line.trim() !== '')
    } finally {
      closeSync(handle)
    }
  }

  private skipTo(offset: number): void {
    this.offset = offset
    this.isInsideLine = true
    this.onGap()
  }
}
