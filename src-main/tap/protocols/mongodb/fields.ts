/**
 * Finds the fields of a BSON document without decoding their values (https://bsonspec.org/spec.html). Unlike `bson`,
 * it also reads the start of a document, and takes no time for the documents within.
 */

const TYPE = { double: 1, string: 2, document: 3, array: 4, boolean: 8, null: 10, int32: 16, int64: 18 } as const
const REGEX = 11
/** the bytes of a value by its type, if they are always the same */
const FIXED_BYTES: Partial<Record<number, number>> = {
  ...{ 1: 8, 6: 0, 7: 12, 8: 1, 9: 8, 10: 0 },
  ...{ 16: 4, 17: 8, 18: 8, 19: 16, 127: 0, 255: 0 },
}
/** Other values begin with a length. This is what they have beyond it. */
const EXTRA_BYTES: Partial<Record<number, number>> = { 2: 4, 3: 0, 4: 0, 5: 5, 12: 16, 13: 4, 14: 4, 15: 0 }
const FIELDS_MAX = 256
const TEXT_BYTES_MAX = 255
const NOTHING = Buffer.alloc(0)

interface Field {
  type: number
  from: number
  to: number
}

/** A field that is missing, has another type, or lies beyond the bytes is undefined. */
export class Fields {
  private readonly byName = new Map<string, Field>()

  /** @param bytes begin with the document, and may end before or after it */
  constructor(
    private readonly bytes: Buffer = NOTHING,
    countMax = FIELDS_MAX,
  ) {
    for (let at = 4, count = 0; at < bytes.length && bytes[at] !== 0 && count < countMax; count++) {
      const [type, from] = [bytes[at]!, bytes.indexOf(0, at + 1) + 1]
      const size = from === 0 ? -1 : valueBytes(bytes, type, from)
      if (size < 0) break
      const name = bytes.toString('latin1', at + 1, Math.min(from - 1, at + TEXT_BYTES_MAX))
      this.byName.set(name, { type, from, to: (at = from + size) })
    }
  }

  get names(): string[] {
    return [...this.byName.keys()]
  }

  has(name: string): boolean {
    return (this.byName.get(name)?.type ?? TYPE.null) !== TYPE.null
  }

  /** Returns the bytes of a value. They are a part of the message, so don't keep them. */
  raw(name: string): Buffer | undefined {
    const field = this.byName.get(name)
    return field && field.to <= this.bytes.length ? this.bytes.subarray(field.from, field.to) : undefined
  }

  text(name: string): string | undefined {
    const field = this.byName.get(name)
    if (field?.type !== TYPE.string || field.to > this.bytes.length) return undefined
    return this.bytes.toString('utf8', field.from + 4, Math.min(field.to - 1, field.from + 4 + TEXT_BYTES_MAX))
  }

  /** Returns a number of any type. `true` is 1. */
  number(name: string): number | undefined {
    const field = this.byName.get(name)
    if (!field || field.to > this.bytes.length) return undefined
    if (field.type === TYPE.double) return this.bytes.readDoubleLE(field.from)
    if (field.type === TYPE.int32) return this.bytes.readInt32LE(field.from)
    if (field.type === TYPE.int64) return Number(this.bytes.readBigInt64LE(field.from))
    return field.type === TYPE.boolean ? this.bytes[field.from] : undefined
  }

  /** Returns an integer of 64 bits, such as the id of a cursor. */
  long(name: string): bigint | undefined {
    if (this.byName.get(name)?.type === TYPE.int64) return this.raw(name)?.readBigInt64LE()
    const number = this.number(name)
    return Number.isInteger(number) ? BigInt(number!) : undefined
  }

  /** Returns the fields of a document, or the items of an array, which are named `0`, `1` and so on. */
  within(name: string, countMax?: number): Fields | undefined {
    const field = this.byName.get(name)
    if (field?.type !== TYPE.document && field?.type !== TYPE.array) return undefined
    return new Fields(this.bytes.subarray(field.from, field.to), countMax)
  }

  isEmptyArray(name: string): boolean {
    const field = this.byName.get(name)
    return field?.type === TYPE.array && field.to - field.from === 5
  }
}

/** Returns the size of a value; negative = it can't be told. */
function valueBytes(bytes: Buffer, type: number, from: number): number {
  if (type === REGEX) return bytes.indexOf(0, bytes.indexOf(0, from) + 1 || bytes.length) + 1 - from
  const extra = EXTRA_BYTES[type]
  if (extra === undefined) return FIXED_BYTES[type] ?? -1
  const length = from + 4 <= bytes.length ? bytes.readInt32LE(from) : -1
  return length < 0 ? -1 : length + extra
}
