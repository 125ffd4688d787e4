/**
 * The first frame of a connection: the cluster, the two ends of the link, and the sender's current process. Any local
 * process can reach a listener on 127.0.0.1, so the sender must know the cluster's token. Only its hash is sent.
 */
import { createHash, timingSafeEqual } from 'node:crypto'

const HASH_BYTES = 32

export interface Hello {
  from: string
  to: string
  boot: string
}

export function clusterHash(token: string): Buffer {
  return createHash('sha256').update('faultline peers\n').update(token).digest()
}

/** @returns the hello after `headroomBytes` of free space for the frame header */
export function encodeHello(hash: Buffer, hello: Hello, headroomBytes: number): Buffer {
  const names = Buffer.from(JSON.stringify([hello.from, hello.to, hello.boot]))
  return Buffer.concat([Buffer.alloc(headroomBytes), hash, names])
}

/** @returns null if the payload is not a hello of this cluster */
export function decodeHello(hash: Buffer, payload: Buffer): Hello | null {
  if (payload.length <= HASH_BYTES || !timingSafeEqual(payload.subarray(0, HASH_BYTES), hash)) return null
  let names: unknown
  try {
    names = JSON.parse(payload.toString('utf8', HASH_BYTES))
  } catch {
    return null
  }
  if (!Array.isArray(names) || names.length !== 3 || !names.every((name) => typeof name === 'string')) return null
  const [from, to, boot] = names as [string, string, string]
  return { from, to, boot }
}
