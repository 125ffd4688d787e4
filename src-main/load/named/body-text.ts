/** Decompresses and decodes the body of an HTTP message. */
import * as zlib from 'node:zlib'
import { ANSWER_CHARS_MAX } from '../attempt'

/** @param encoding its Content-Encoding @param type its Content-Type */
export function bodyText(bytes: Buffer, encoding = '', type = ''): { text: string } | { brokenCoding: string } {
  let plain = bytes
  const codings = bytes.length === 0 || encoding === '' ? [] : encoding.toLowerCase().split(/\s*,\s*/)
  for (const coding of codings.toReversed()) {
    try {
      plain = decompressed(plain, coding)
    } catch {
      return { brokenCoding: coding }
    }
  }
  const charset = /charset="?([\w-]+)/i.exec(type)?.[1]
  return { text: textIn(charset, plain).replace(/^\uFEFF/, '') }
}

function decompressed(bytes: Buffer, coding: string): Buffer {
  const limit = { maxOutputLength: ANSWER_CHARS_MAX }
  switch (coding) {
    case 'gzip':
    case 'x-gzip':
      return zlib.gunzipSync(bytes, limit)
    case 'deflate': // some servers leave out the zlib header
      return (bytes[0]! & 0x0f) === 8 ? zlib.inflateSync(bytes, limit) : zlib.inflateRawSync(bytes, limit)
    case 'br':
      return zlib.brotliDecompressSync(bytes, limit)
    case 'zstd': // from Node 22.15
      return (Reflect.get(zlib, 'zstdDecompressSync') as typeof zlib.gunzipSync)(bytes, limit)
    default: // such as `identity`, or the name of a charset
      return bytes
  }
}

function textIn(charset: string | undefined, bytes: Buffer): string {
  if (charset === undefined || /^utf-?8$/i.test(charset)) return bytes.toString()
  try {
    return new TextDecoder(charset).decode(bytes)
  } catch {
    return bytes.toString() // an unknown charset
  }
}
