/** Reads the two formats in which a container engine streams: frames of a process's output, and lines of JSON. */
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { jsonOf } from '@shared/text'
import type { z } from 'zod'

export interface Frame {
  stream: 'stdout' | 'stderr'
  /** A frame may come in several pieces, and need not end with a line. */
  data: Buffer
}

/** The number of the stream, three zeros, and the length in four bytes. */
const HEADER_BYTES = 8
const STDOUT = 1

/** Separates stdout and stderr in the logs, attachment or exec of a container. One with `Tty` has no frames. */
export async function* framesOf(chunks: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let rest: Buffer = Buffer.alloc(0)
  let stream: Frame['stream'] = 'stdout'
  let missingBytes = 0
  for await (const chunk of chunks) {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk])
    while (rest.length >= (missingBytes === 0 ? HEADER_BYTES : 1)) {
      if (missingBytes === 0) {
        stream = rest[0] === STDOUT ? 'stdout' : 'stderr'
        missingBytes = rest.readUInt32BE(4)
        rest = rest.subarray(HEADER_BYTES)
        continue
      }
      const data = rest.subarray(0, missingBytes)
      rest = rest.subarray(data.length)
      missingBytes -= data.length
      yield { stream, data }
    }
  }
}

/** Reads events, statistics or the progress of a pull. It skips the lines that don't fit the schema. */
export async function* jsonLinesOf<T>(stream: Readable, schema: z.ZodType<T>): AsyncGenerator<T> {
  try {
    for await (const line of createInterface({ input: stream, crlfDelay: Infinity })) {
      const read = schema.safeParse(jsonOf(line))
      if (read.success) yield read.data
    }
  } finally {
    stream.destroy()
  }
}

/** Returns what an attached container prints. Ends without an error if the connection breaks. */
export async function* stdoutOf(attached: Parameters<typeof framesOf>[0]): AsyncGenerator<Buffer> {
  try {
    for await (const { stream, data } of framesOf(attached)) if (stream === 'stdout') yield data
  } catch {
    // The reader sees the end of the output.
  }
}
