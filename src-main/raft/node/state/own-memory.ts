/**
 * Small values share blocks of this size, since a block for each value would take five times as long as the copy. So a
 * value keeps at most this much in memory.
 */
export const BLOCK_BYTES = 1024

let block = Buffer.alloc(0)
let usedBytes = 0

/**
 * Returns the value, or a copy if it is a small view into something larger. A network frame holds many entries, and one
 * value that stays would keep all of them in memory.
 */
export function withOwnMemory(value: Uint8Array): Uint8Array {
  const bytes = value.byteLength
  if (2 * bytes >= value.buffer.byteLength) return value
  const copy = bytes > BLOCK_BYTES / 4 ? Buffer.allocUnsafeSlow(bytes) : takeFromBlock(bytes)
  copy.set(value)
  return copy
}

function takeFromBlock(bytes: number): Buffer {
  if (usedBytes + bytes > block.length) {
    block = Buffer.allocUnsafeSlow(BLOCK_BYTES)
    usedBytes = 0
  }
  usedBytes += bytes
  return block.subarray(usedBytes - bytes, usedBytes)
}
