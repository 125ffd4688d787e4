/** Unpacks the content of an `OP_COMPRESSED`, or as much of it as its start yields. */
import zlib from 'node:zlib'

type Unpack = (bytes: Buffer, maxOutputLength: number) => Buffer

/** is missing before Node 22.15 */
const { zstdDecompressSync } = zlib as { zstdDecompressSync?: (bytes: Buffer, options: object) => Buffer }
const ZSTD_FLUSH = 1

/** by the id of the compressor */
const UNPACK: (Unpack | undefined)[] = [
  (bytes) => bytes,
  unpackSnappy,
  (bytes, maxOutputLength) => zlib.inflateSync(bytes, { maxOutputLength, finishFlush: zlib.constants.Z_SYNC_FLUSH }),
  zstdDecompressSync &&
    ((bytes, maxOutputLength) => zstdDecompressSync(bytes, { maxOutputLength, finishFlush: ZSTD_FLUSH })),
]

/** @returns null = the compressor is not known, the bytes are damaged, or they yield more than `sizeBytes` */
export function unpack(compressor: number, bytes: Buffer, sizeBytes: number): Buffer | null {
  try {
    return UNPACK[compressor]?.(bytes, sizeBytes) ?? null
  } catch {
    return null
  }
}

/** Three bytes of Snappy yield at most 64. */
const SNAPPY_RATIO_MAX = 22

/** https://github.com/google/snappy/blob/main/format_description.txt */
function unpackSnappy(bytes: Buffer, sizeBytes: number): Buffer {
  const output = Buffer.allocUnsafe(Math.min(sizeBytes, bytes.length * SNAPPY_RATIO_MAX))
  let at = bytes.findIndex((byte) => byte < 0x80) + 1 // after the size
  let end = 0
  while (at < bytes.length && end < output.length) {
    const tag = bytes[at++]!
    const [kind, upper] = [tag & 3, tag >> 2]
    const argumentBytes = kind === 0 ? Math.max(upper - 59, 0) : 1 << (kind - 1)
    if (at + argumentBytes > bytes.length) break
    const argument = argumentBytes === 0 ? upper : bytes.readUIntLE(at, argumentBytes)
    at += argumentBytes
    if (kind === 0) {
      end += bytes.subarray(at, (at += argument + 1)).copy(output, end)
      continue
    }
    const [length, distance] = kind === 1 ? [(upper & 7) + 4, ((upper >> 3) << 8) + argument] : [upper + 1, argument]
    if (distance === 0 || distance > end) throw new RangeError('a copy from before the start')
    for (const last = Math.min(end + length, output.length); end < last; end++) output[end] = output[end - distance]!
  }
  return output.subarray(0, end)
}
