/**
 * The framing of PostgreSQL's protocol: a type, a length that counts itself, and a body. The first packets of a caller
 * have no type. https://www.postgresql.org/docs/current/protocol-message-formats.html
 */

export interface PacketListener {
  /** Returns how many bytes of the body `began` needs; null = no packet has this type and length. */
  wanted(type: string, length: number): number | null
  /** @param body is valid only during the call. @param isCut the packet has more */
  began(type: string, body: Buffer, isCut: boolean): void
  ended(type: string): void
}

/** the `type` of a packet that has none */
export const UNTYPED = ''

const NOTHING = Buffer.alloc(0)
/** the server's own limit */
const LENGTH_MAX = 2 ** 30

/** Finds the packets in one direction. It keeps only the part of a body that its listener wants. */
export class PacketReader {
  /** `start`: the header is complete, and the wanted part of the body is not */
  part: 'none' | 'header' | 'start' | 'rest' | 'invalid' = 'none'
  type = UNTYPED
  /** whether the next packet has a type */
  isTyped = true
  private headerLeft = 0
  /** of the body: first its length, then what is still to come */
  private left = 0
  private wanted = 0
  /** the wanted part so far, if it came in pieces */
  private held: Buffer | null = null
  private heldBytes = 0

  constructor(private readonly listener: PacketListener) {}

  /** Reads up to the end of one packet. Returns the position after it, or else the end of the bytes. */
  read(bytes: Buffer, from: number): number {
    let at = from
    if (this.part === 'none' && at < bytes.length) {
      this.type = this.isTyped ? String.fromCharCode(bytes[at++]!) : UNTYPED
      this.part = 'header'
      this.headerLeft = 4
      this.left = 0
    }
    if (this.part === 'header') at = this.readLength(bytes, at)
    if (this.part === 'start') at = this.readStart(bytes, at)
    if (this.part !== 'rest') return bytes.length
    const end = Math.min(bytes.length, at + this.left)
    this.left -= end - at
    if (this.left > 0) return end
    this.part = 'none'
    this.listener.ended(this.type)
    return end
  }

  private readLength(bytes: Buffer, from: number): number {
    let at = from
    for (; this.headerLeft > 0 && at < bytes.length; this.headerLeft--) this.left = this.left * 256 + bytes[at++]!
    if (this.headerLeft > 0) return at
    this.left -= 4
    const wanted = this.left < 0 || this.left > LENGTH_MAX ? null : this.listener.wanted(this.type, this.left)
    this.wanted = Math.min(wanted ?? 0, this.left)
    this.part = wanted === null ? 'invalid' : 'start'
    return at
  }

  private readStart(bytes: Buffer, from: number): number {
    const { wanted } = this
    const end = Math.min(bytes.length, from + wanted - this.heldBytes)
    if (this.held !== null || end - from < wanted) {
      this.held ??= Buffer.allocUnsafe(wanted)
      this.heldBytes += bytes.copy(this.held, this.heldBytes, from, end)
      if (this.heldBytes < wanted) return end
    }
    const body = this.held ?? (wanted === 0 ? NOTHING : bytes.subarray(from, end))
    this.held = null
    this.heldBytes = 0
    this.left -= wanted
    this.part = 'rest'
    this.listener.began(this.type, body, this.left > 0)
    return end
  }
}

/** Returns a packet. @param body its parts, in which the caller writes the closing zeros itself */
export function packet(type: string, ...body: (string | Buffer)[]): Buffer {
  const parts = [`${type}\0\0\0\0`, ...body].map((part) => (typeof part === 'string' ? Buffer.from(part) : part))
  const bytes = Buffer.concat(parts)
  bytes.writeUInt32BE(bytes.length - 1, 1)
  return bytes
}

/** Returns the position of the zero that ends a string, or else the end of the body. */
export function endOfString(body: Buffer, from: number): number {
  const end = body.indexOf(0, from)
  return end < 0 ? body.length : end
}
