/**
 * Whether a key can hold the value that a read returned. A value written in a run is
 * `key:client:sequence:padding:checksum;` (CRC-32 of everything before the checksum, 8 hex digits). Appended values are
 * several of them. An absent key is valid.
 */
import { crc32 } from 'node:zlib'

export function isSound({ key, result }) {
  return (
    typeof result !== 'string' ||
    (result.endsWith(';') &&
      result
        .slice(0, -1)
        .split(';')
        .every((part) => isWhole(key, part)))
  )
}

function isWhole(key, part) {
  return part.startsWith(`${key}:`) && crc32(part.slice(0, -8)).toString(16).padStart(8, '0') === part.slice(-8)
}
