/**
 * The compressed header blocks of HTTP/2 (HPACK, RFC 7541). hpack.js has the codes and the table. Its streams are not
 * used, because they would defer work for every block.
 */
import hpack from 'hpack.js'

/** Names and values have one character for each byte. */
export type HeaderField = readonly [name: string, value: string]

const INITIAL_TABLE_BYTES = 4_096
/** The peers agree on the real limits. These only bound the tap's memory. */
const TABLE_BYTES_MAX = 2 ** 20
const FIELDS_BYTES_MAX = 2 ** 20
/** what a field counts beside its name and its value (§4.1) */
const FIELD_OVERHEAD_BYTES = 32

const SIZE_UPDATE = 0b001
const NEVER_INDEXED = 0b0001

/** Reads all blocks of one direction, in their order, because each may refer to the earlier ones. */
export class HeaderDecoder {
  private readonly bits = hpack.decoder.create()
  private readonly table = hpack.table.create({ maxSize: TABLE_BYTES_MAX })

  constructor() {
    this.table.updateSize(INITIAL_TABLE_BYTES)
  }

  /** Returns null if the block is not valid, or too long. No later block can be read then. */
  decode(block: Buffer): HeaderField[] | null {
    const fields: HeaderField[] = []
    let bytes = 0
    if (block.length > 0) this.bits.push(block)
    try {
      while (!this.bits.isEmpty()) {
        const field = this.next()
        if (!field) continue
        bytes += field[0].length + field[1].length + FIELD_OVERHEAD_BYTES
        if (bytes > FIELDS_BYTES_MAX) return null
        fields.push(field)
      }
    } catch {
      return null // hpack.js reports invalid input by throwing
    }
    return fields
  }

  /** Reads one instruction (§6). Returns null if it only changes the size of the table. */
  private next(): HeaderField | null {
    const { bits, table } = this
    if (bits.decodeBit()) {
      const { name, value } = table.lookup(bits.decodeInt())
      return [name, value]
    }
    const isAdded = bits.decodeBit() === 1
    if (!isAdded && bits.decodeBit()) {
      table.updateSize(bits.decodeInt())
      return null
    }
    if (!isAdded) bits.decodeBit() // whether it may ever be indexed
    const index = bits.decodeInt()
    const name = index === 0 ? this.text() : table.lookup(index).name
    const value = this.text()
    if (isAdded) table.add(name, value, name.length, value.length)
    return [name, value]
  }

  private text(): string {
    return Buffer.from(this.bits.decodeStr()).toString('latin1')
  }
}

/**
 * Returns a block that refers to no other, so that blocks before it may be missing, added or late. It begins by emptying
 * the receiver's table, which also satisfies a receiver that has asked for a smaller one.
 */
export function encodeStandalone(fields: readonly HeaderField[]): Buffer {
  const bits = hpack.encoder.create()
  bits.encodeBits(SIZE_UPDATE, 3)
  bits.encodeInt(0)
  for (const field of fields) {
    bits.encodeBits(NEVER_INDEXED, 4)
    bits.encodeInt(0)
    for (const text of field) bits.encodeStr(Buffer.from(text, 'latin1'), false)
  }
  return Buffer.concat(bits.render())
}

export const valueOf = (fields: readonly HeaderField[], name: string): string | undefined =>
  fields.find((field) => field[0] === name)?.[1]
