/**
 * The framing of Redis' protocol, RESP 2 and 3: lines, some of which announce a string of a given length.
 * https://redis.io/docs/latest/develop/reference/protocol-spec/
 */

export interface RespListener {
  /** Returns whether a line can begin with this byte. */
  canBegin(byte: number): boolean
  /** @param text without its line break. @returns the length of the string that follows it; null = none follows */
  line(text: string): number | null
  /** @param start the first `STRING_BYTES_KEPT` bytes of a string that has ended */
  string(start: string): void
}

/** the server's own limit for an inline command */
const LINE_BYTES_MAX = 64 * 1024
/** enough for a command, the start of a key, and the code of an error */
export const STRING_BYTES_KEPT = 160

const [CR, LF] = [0x0d, 0x0a]

/** Finds the lines and strings in one direction. */
export class RespReader {
  part: 'none' | 'line' | 'string' | 'invalid' = 'none'
  private text = ''
  /** of the string, with its line break */
  private left = 0

  constructor(private readonly listener: RespListener) {}

  /** Reads up to the end of one line or string. Returns the position after it, or else the end of the bytes. */
  read(bytes: Buffer, from: number): number {
    if (this.part === 'none' && from < bytes.length)
      this.part = this.listener.canBegin(bytes[from]!) ? 'line' : 'invalid'
    if (this.part === 'line') return this.readLine(bytes, from)
    return this.part === 'string' ? this.readString(bytes, from) : bytes.length
  }

  /** Stops reading, because the bytes are not of this protocol. Returns null, as `line` does. */
  refuse(): null {
    this.part = 'invalid'
    this.text = ''
    return null
  }

  private readLine(bytes: Buffer, from: number): number {
    const found = bytes.indexOf(LF, from)
    const end = found < 0 ? bytes.length : found
    if (this.text.length + end - from > LINE_BYTES_MAX) return this.refuse() ?? bytes.length
    this.text += bytes.toString('latin1', from, end)
    if (found < 0) return end
    const text = this.takeText()
    const length = this.listener.line(text.endsWith('\r') ? text.slice(0, -1) : text)
    if (length !== null) [this.part, this.left] = ['string', length + 2]
    return end + 1
  }

  private readString(bytes: Buffer, from: number): number {
    const stop = from + this.left
    const end = Math.min(bytes.length, stop)
    const keptEnd = Math.min(end, stop - 2, from + STRING_BYTES_KEPT - this.text.length)
    if (keptEnd > from) this.text += bytes.toString('latin1', from, keptEnd)
    const isWrong = (at: number, byte: number): boolean => at >= from && at < end && bytes[at] !== byte
    if (isWrong(stop - 2, CR) || isWrong(stop - 1, LF)) return this.refuse() ?? bytes.length
    this.left = stop - end
    if (this.left === 0) this.listener.string(this.takeText())
    return end
  }

  private takeText(): string {
    const { text } = this
    this.text = ''
    this.part = 'none'
    return text
  }
}

/** Returns the number after the type of a line, such as `*3` or `$-1`; null = it has none. */
export const sizeIn = (line: string): number | null => (/^.(?:\d{1,10}|-1)$/.test(line) ? Number(line.slice(1)) : null)
