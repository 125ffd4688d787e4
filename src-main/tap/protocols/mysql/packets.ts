/**
 * The framing of MySQL's protocol: a length of three bytes, a sequence number, and a payload. A payload of 16 MB or more
 * continues in further frames. https://dev.mysql.com/doc/dev/mysql-server/latest/page_protocol_basic_packets.html
 */

export interface PayloadListener {
  /** Returns how many bytes of the payload `began` needs; null = no packet can have this number now. */
  wanted(sequence: number): number | null
  /** @param start is valid only during the call. @param length of the first frame */
  began(start: Buffer, length: number): void
  ended(): void
}

export const HEADER_BYTES = 4
/** another frame follows one of this length */
export const FULL_FRAME = 0xffffff

/** Finds the packets in one direction. It keeps only the start of a payload. */
export class FrameReader {
  /** `start`: the wanted bytes are incomplete. `joint`: the header of a further frame */
  part: 'none' | 'header' | 'start' | 'rest' | 'joint' | 'invalid' = 'none'
  private headerBytes = 0
  private length = 0
  private left = 0
  private missing = 0
  private pieces: Buffer[] = []

  constructor(private readonly listener: PayloadListener) {}

  /** Reads up to the end of one frame. Returns the position after it, or else the end of the bytes. */
  read(bytes: Buffer, from: number): number {
    let at = from
    if (this.part === 'none' && at < bytes.length) this.part = 'header'
    while (at < bytes.length && (this.part === 'header' || this.part === 'joint')) this.readHeader(bytes[at++]!)
    if (this.part === 'start') at = this.readStart(bytes, at)
    if (this.part !== 'rest') return bytes.length
    const count = Math.min(bytes.length - at, this.left)
    this.left -= count
    if (this.left === 0) this.endFrame()
    return at + count
  }

  /** Stops reading, because the bytes are not of this protocol. */
  refuse(): void {
    this.part = 'invalid'
  }

  private readHeader(byte: number): void {
    if (this.headerBytes < 3) return void (this.left += byte << (8 * this.headerBytes++))
    this.headerBytes = 0
    this.length = this.left
    if (this.part === 'joint') return void (this.part = 'rest')
    const wanted = this.listener.wanted(byte)
    this.missing = Math.min(wanted ?? 0, this.length)
    this.part = wanted === null ? 'invalid' : 'start'
  }

  private readStart(bytes: Buffer, from: number): number {
    const piece = bytes.subarray(from, from + this.missing)
    this.missing -= piece.length
    this.left -= piece.length
    if (this.missing > 0) this.pieces.push(Buffer.from(piece))
    else {
      const start = this.pieces.length === 0 ? piece : Buffer.concat([...this.pieces.splice(0), piece])
      this.part = 'rest'
      this.listener.began(start, this.length)
    }
    return from + piece.length
  }

  private endFrame(): void {
    this.part = this.length === FULL_FRAME ? 'joint' : 'none'
    if (this.part === 'none') this.listener.ended()
  }
}

/** Reads the fields of a payload in turn. Beyond its end they are 0. */
export class PayloadReader {
  constructor(
    private readonly payload: Buffer,
    public at = 0,
  ) {}

  /** Whether all fields so far were within the payload. */
  get isWithin(): boolean {
    return this.at <= this.payload.length
  }

  /** Reads an integer of up to 6 bytes. */
  fixed(bytes: number): number {
    this.at += bytes
    return this.isWithin ? this.payload.readUIntLE(this.at - bytes, bytes) : 0
  }

  /** Reads a length-encoded integer. */
  encoded(): number {
    const first = this.fixed(1)
    if (first === 0xfe) return this.fixed(4) + this.fixed(4) * 2 ** 32
    return first === 0xfc ? this.fixed(2) : first === 0xfd ? this.fixed(3) : first
  }

  skip(bytes: number): this {
    this.at += bytes
    return this
  }
}

/** Returns a packet of less than 16 MB. */
export function frame(sequence: number, ...payload: (Buffer | string)[]): Buffer {
  const parts = payload.map((part) => (typeof part === 'string' ? Buffer.from(part) : part))
  const bytes = Buffer.concat([Buffer.alloc(HEADER_BYTES), ...parts])
  bytes.writeUIntLE(bytes.length - HEADER_BYTES, 0, 3)
  bytes[3] = sequence
  return bytes
}
