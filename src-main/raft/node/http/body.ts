/**
 * Reads a request body. A body that is too large is still read, up to a limit, and discarded: otherwise a client that
 * is still sending would get a closed connection instead of the answer.
 */
import type { IncomingMessage } from 'node:http'

/** Past this size the connection is closed after the answer. */
export const BODY_BYTES_MAX = 16 * 1024 * 1024
/** Memory for the bodies of all requests of this node together. */
const BUFFERED_BYTES_MAX = 256 * 1024 * 1024

export type ReceivedBody =
  | { kind: 'whole'; bytes: Buffer }
  | { kind: 'too-large' }
  /** larger than BODY_BYTES_MAX and still arriving */
  | { kind: 'endless' }
  /** the memory for bodies is used up */
  | { kind: 'no-room' }

let bufferedBytes = 0

/** @param done called once; not called if the client disconnects first */
export function receiveBody(request: IncomingMessage, keptBytesMax: number, done: (body: ReceivedBody) => void): void {
  const chunks: Buffer[] = []
  let keptBytes = 0
  let bytes = 0
  let verdict: Exclude<ReceivedBody['kind'], 'whole'> | null = null
  const release = (): void => {
    bufferedBytes -= keptBytes
    keptBytes = 0
    chunks.length = 0
  }
  request.on('data', (chunk: Buffer) => {
    bytes += chunk.length
    if (verdict === 'endless') return
    if (bytes > BODY_BYTES_MAX) verdict = 'endless'
    else if (bytes > keptBytesMax) verdict = 'too-large'
    else if (bufferedBytes + chunk.length > BUFFERED_BYTES_MAX) verdict ??= 'no-room'
    if (verdict !== null) {
      release()
      if (verdict === 'endless') done({ kind: 'endless' })
      return
    }
    chunks.push(chunk)
    keptBytes += chunk.length
    bufferedBytes += chunk.length
  })
  request.on('end', () => {
    if (verdict === 'endless') return
    const body: ReceivedBody =
      verdict !== null
        ? { kind: verdict }
        : { kind: 'whole', bytes: chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks, keptBytes) }
    release()
    done(body)
  })
  request.on('close', release)
  request.on('error', release)
}
