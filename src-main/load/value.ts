/**
 * The values that the generator writes. They are readable, unique within a run, and contain a checksum.
 *
 * The format is `key:client:sequence:padding:checksum;`. A value that consists of several appended ones can be split
 * again, and no value is part of another. `client` is the client group, not the connection: connections depend on the
 * speed of the run, and values must not.
 */
import { crc32 } from 'node:zlib'

const CHECKSUM_DIGITS = 8

/**
 * @param sequence number of the request in its run; makes the value unique
 * @param sizeBytes length of the value; it is ASCII, so this is also the number of characters
 * @throws RangeError if the parts don't fit, see `shortestValueBytes`
 */
export function makeValue(key: string, client: string, sequence: number, sizeBytes: number): string {
  const head = `${key}:${client}:${sequence}:`
  const padding = sizeBytes - head.length - CHECKSUM_DIGITS - 2
  if (padding < 0) throw new RangeError(`a value for ${key} needs ${sizeBytes - padding} bytes, not ${sizeBytes}`)
  const body = `${head}${'.'.repeat(padding)}:`
  return `${body}${checksum(body)};`
}

/**
 * @returns the smallest value size, bytes, that fits every value of a load with these keys, this client group and this
 *   many requests
 */
export function shortestValueBytes(keys: number, client: string, requests: number): number {
  return `k${Math.max(0, keys - 1)}:${client}:${requests}:`.length + 1 + CHECKSUM_DIGITS + 1
}

/** @returns whether `value` consists of one or more complete written values for this key */
export function checkValue(key: string, value: string): boolean {
  if (value === '') return false
  for (let from = 0; from < value.length;) {
    const end = value.indexOf(';', from)
    if (end === -1 || !isWhole(key, value.slice(from, end))) return false
    from = end + 1
  }
  return true
}

function isWhole(key: string, part: string): boolean {
  const bodyEnd = part.length - CHECKSUM_DIGITS
  return (
    part.startsWith(`${key}:`) && part[bodyEnd - 1] === ':' && part.slice(bodyEnd) === checksum(part.slice(0, bodyEnd))
  )
}

/** @returns 8 hex digits */
const checksum = (text: string): string => crc32(text).toString(16).padStart(CHECKSUM_DIGITS, '0')
