/** Reads and writes the types of AMQP 1.0 (part 1). A value is decoded only when it is asked for. */
import { check, unsigned } from '../amqp/frames'

/** The described types that the tap has a use for. */
const DESCRIPTORS = {
  open: 0x10,
  begin: 0x11,
  attach: 0x12,
  flow: 0x13,
  transfer: 0x14,
  disposition: 0x15,
  detach: 0x16,
  end: 0x17,
  close: 0x18,
  error: 0x1d,
  received: 0x23,
  accepted: 0x24,
  rejected: 0x25,
  released: 0x26,
  modified: 0x27,
  source: 0x28,
  target: 0x29,
  coordinator: 0x30,
  'sasl-outcome': 0x44,
  header: 0x70,
  properties: 0x73,
  data: 0x75,
  'amqp-sequence': 0x76,
  'amqp-value': 0x77,
} as const
export type TypeName = keyof typeof DESCRIPTORS

/** A descriptor is a number, or a symbol such as `amqp:open:list`. */
const NAMES = new Map<number | string | undefined, TypeName>()
for (const name of Object.keys(DESCRIPTORS) as TypeName[]) NAMES.set(name, name).set(DESCRIPTORS[name], name)

const CODE = { described: 0, null: 0x40, true: 0x41, false: 0x42, uint: 0x70, list8: 0xc0, list32: 0xd0 } as const
const SMALL_ULONG = 0x53
const [STRING32, SYMBOL32] = [0xb1, 0xb3]
const ULONG = 0x80
/** Names and addresses are kept, and matched with patterns, so a text is cut off after this. */
const TEXT_BYTES_MAX = 1_024

/** What precedes the content of a value. */
export interface Prefix {
  name: TypeName | undefined
  code: number
  /** the positions of its content */
  start: number
  end: number
}

/** Returns null if the bytes end within the prefix. Throws a `RangeError` if it is not valid. */
export function prefixAt(bytes: Buffer, from: number): Prefix | null {
  let at = from
  let name: TypeName | undefined
  while (bytes[at] === CODE.described) {
    const prefix = plainPrefixAt(bytes, at + 1)
    if (!prefix || prefix.end > bytes.length) return null
    const descriptor = new Value(bytes, prefix)
    if (at === from) name = NAMES.get(descriptor.number ?? descriptor.text?.split(':')[1])
    at = prefix.end
  }
  const prefix = plainPrefixAt(bytes, at)
  return prefix && { ...prefix, name }
}

/** The first half of a code gives the width of the content, or that of its size. */
function plainPrefixAt(bytes: Buffer, at: number): Prefix | null {
  const code = bytes[at]
  if (code === undefined) return null
  const category = code >> 4
  check(category >= 4)
  const start = at + 1 + (category < 0xa ? 0 : category % 2 === 0 ? 1 : 4)
  if (start > bytes.length) return null
  const size = category < 0xa ? (1 << (category - 4)) >> 1 : bytes.readUIntBE(at + 1, start - at - 1)
  return { name: undefined, code, start, end: start + size }
}

/** Each member may throw a `RangeError` to say that the bytes are not valid. */
export class Value {
  constructor(
    private readonly bytes: Buffer,
    readonly prefix: Prefix,
  ) {}

  static at(bytes: Buffer, from: number): Value {
    const prefix = prefixAt(bytes, from)
    check(prefix !== null && prefix.end <= bytes.length)
    return new Value(bytes, prefix)
  }

  get name(): TypeName | undefined {
    return this.prefix.name
  }

  /** of an unsigned number; undefined = it is of another type */
  get number(): number | undefined {
    const { code, start, end } = this.prefix
    if (code >= 0x90) return undefined
    return this.bytes.subarray(start, end).reduce((sum, byte) => 256 * sum + byte, 0)
  }

  get isTrue(): boolean {
    return this.prefix.code === CODE.true || this.number === 1
  }

  /** of a string or a symbol; undefined = it is of another type */
  get text(): string | undefined {
    const { code, start, end } = this.prefix
    const isText = [STRING32, SYMBOL32].includes(code | 0x10)
    return isText ? this.bytes.toString('utf8', start, Math.min(end, start + TEXT_BYTES_MAX)) : undefined
  }

  /** A message's id may also be a number, a UUID or binary data. */
  get id(): string {
    const { code, start, end } = this.prefix
    if (code === ULONG) return this.bytes.readBigUInt64BE(start).toString()
    return this.number?.toString() ?? this.bytes.toString(this.text === undefined ? 'hex' : 'utf8', start, end)
  }

  /** Returns the first fields of a list. One that is null is undefined, like those that the list leaves out. */
  fields(count: number): (Value | undefined)[] {
    const { code, start, end } = this.prefix
    if (code !== CODE.list8 && code !== CODE.list32) return []
    const fields: (Value | undefined)[] = []
    for (let at = start + (code === CODE.list8 ? 1 : 4); at < end && fields.length < count;) {
      const field = Value.at(this.bytes, at)
      fields.push(field.prefix.code === CODE.null ? undefined : field)
      at = field.prefix.end
    }
    return fields
  }
}

/** A `Buffer` is a value that is encoded already. */
export type Field = Buffer | string | number | boolean | null

const sized = (code: number, content: Buffer): Buffer =>
  Buffer.concat([Buffer.of(code), unsigned(content.length, 4), content])

export const symbol = (text: string): Buffer => sized(SYMBOL32, Buffer.from(text))

function encoded(field: Field): Buffer {
  if (field === null || typeof field === 'boolean') return Buffer.of(CODE[`${field}`])
  if (typeof field === 'number') return Buffer.concat([Buffer.of(CODE.uint), unsigned(field, 4)])
  return typeof field === 'string' ? sized(STRING32, Buffer.from(field)) : field
}

export function listOf(name: TypeName, ...fields: Field[]): Buffer {
  const list = sized(CODE.list32, Buffer.concat([unsigned(fields.length, 4), ...fields.map(encoded)]))
  return Buffer.concat([Buffer.of(CODE.described, SMALL_ULONG, DESCRIPTORS[name]), list])
}
