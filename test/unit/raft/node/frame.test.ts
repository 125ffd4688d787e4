import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  FRAGMENT_BYTES_MAX,
  FRAME_HEADER_BYTES,
  FrameReader,
  FrameType,
  FrameWriter,
} from '../../../../src-main/raft/node/peers/frame'
import { decodeMessage } from '../../../../src-main/raft/node/peers/message'
import type { Manifest } from '../../../../src-main/raft/node/snapshots/manifest'
import {
  decodeSnapshotFrame,
  encodeSnapshotFrame,
  idOf,
  type SnapshotFrame,
} from '../../../../src-main/raft/node/snapshots/wire'

type Mutation = { kind: 'flip' | 'drop' | 'repeat' | 'insert' | 'swap'; at: number; length: number; noise: Uint8Array }

const mutation = fc.record<Mutation>({
  kind: fc.constantFrom('flip', 'drop', 'repeat', 'insert', 'swap'),
  at: fc.nat(),
  length: fc.integer({ min: 1, max: 120 }),
  noise: fc.uint8Array({ minLength: 1, maxLength: 60 }),
})

/** Payloads that contain their own number. */
const texts = fc
  .integer({ min: 1, max: 12 })
  .map((count) => Array.from({ length: count }, (_, i) => `payload ${i} `.repeat(1 + (i % 4))))

const payloads = fc.array(fc.uint8Array({ maxLength: 300 }), { minLength: 1, maxLength: 8 })

describe('frames', () => {
  it('arrive as they were sent, however the stream is divided', () => {
    fc.assert(
      fc.property(
        payloads,
        fc.array(fc.integer({ min: 1, max: 97 }), { minLength: 1, maxLength: 20 }),
        (sent, cuts) => {
          expect(read(cut(write(sent), cuts))).toEqual({
            fault: null,
            payloads: sent.map((bytes) => Buffer.from(bytes)),
          })
        },
      ),
    )
  })

  it('arrive if the stream comes byte by byte', () => {
    const sent = [Buffer.from('a'), Buffer.alloc(0), Buffer.from('third')]
    expect(read(cut(write(sent), [1]))).toEqual({ fault: null, payloads: sent })
  })

  it('split payloads over 64 KiB into fragments', () => {
    const large = Buffer.alloc(3 * FRAGMENT_BYTES_MAX + 5, 'fault')
    const bytes = write([large, Buffer.from('after')])
    expect(bytes.length).toBe(large.length + 5 + 5 * FRAME_HEADER_BYTES)
    expect(read(cut(bytes, [50_000]))).toEqual({ fault: null, payloads: [large, Buffer.from('after')] })
  })

  it('with a flipped bit are never delivered', () => {
    fc.assert(
      fc.property(payloads, fc.nat(), fc.nat(7), (sent, where, bit) => {
        const bytes = write(sent)
        const at = where % bytes.length
        bytes[at] = bytes[at]! ^ (1 << bit)
        const got = read([bytes])
        const intact = frameOf(sent, at)
        expect(got.payloads).toEqual(sent.slice(0, intact).map((payload) => Buffer.from(payload)))
        if (got.fault === null) expect(got.payloads.length).toBeLessThan(sent.length) // the length grew, so the reader waits for more
      }),
    )
  })

  it('that are incomplete are not delivered', () => {
    const bytes = write([Buffer.from('whole'), Buffer.from('torn')])
    expect(read([bytes.subarray(0, bytes.length - 1)])).toEqual({ fault: null, payloads: [Buffer.from('whole')] })
  })

  it('reject random bytes at once', () => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: FRAME_HEADER_BYTES, maxLength: 200 }), (garbage) => {
        expect(read([Buffer.from(garbage)]).fault).not.toBeNull()
      }),
    )
  })

  it('reveal a missing frame by the number of the next one', () => {
    const writer = new FrameWriter()
    const [first, , third] = ['a', 'b', 'c'].map((text) =>
      Buffer.concat(writer.seal(FrameType.message, room(Buffer.from(text)))),
    )
    expect(read([first!, third!])).toEqual({ fault: 'frame 2 instead of 1', payloads: [Buffer.from('a')] })
  })

  it('are ignored after an invalid one, even if they are valid', () => {
    const reader = new FrameReader(() => expect.unreachable())
    expect(reader.push(Buffer.alloc(64, 'x'))).not.toBeNull()
    expect(reader.push(write([Buffer.from('good')]))).not.toBeNull()
  })
})

describe('a damaged stream of frames', () => {
  it('delivers each frame once and in order up to the first damage, and never throws', () => {
    fc.assert(
      fc.property(
        texts,
        fc.array(mutation, { minLength: 1, maxLength: 4 }),
        fc.integer({ min: 1, max: 500 }),
        (sent, mutations, cut) => {
          const bytes = mutations.reduce(mangled, Buffer.concat(frames(sent).flat()))
          const got = delivered(bytes, cut)
          expect(got).toEqual(sent.slice(0, got.length))
        },
      ),
      { numRuns: 1_000 },
    )
  })

  it('with repeated frames delivers each payload once', () => {
    fc.assert(
      fc.property(texts, fc.array(fc.nat(), { minLength: 1, maxLength: 6 }), (sent, again) => {
        const stream = frames(sent).map((pieces) => Buffer.concat(pieces))
        const withRepeats = stream.flatMap((frame, i) => [
          frame,
          ...again.filter((n) => n % sent.length === i).map((n) => stream[n % (i + 1)]!),
        ])
        expect(delivered(Buffer.concat(withRepeats), 1_000)).toEqual(sent)
      }),
    )
  })
})

describe('a payload of 1 MiB', () => {
  const payload = Buffer.alloc(1024 * 1024, 'mebibyte ')
  const isWhole = (payloads: Buffer[]): boolean => payloads.length === 1 && payloads[0]!.equals(payload)
  const fragments = (): Buffer[] => {
    const pieces = new FrameWriter().seal(FrameType.message, Buffer.concat([Buffer.alloc(FRAME_HEADER_BYTES), payload]))
    const whole = [pieces[0]!]
    for (let i = 1; i < pieces.length; i += 2) whole.push(Buffer.concat([pieces[i]!, pieces[i + 1]!]))
    return whole
  }

  it('is sent in fragments of limited size and reassembled', () => {
    expect(fragments().length).toBe(16)
    for (const fragment of fragments())
      expect(fragment.length).toBeLessThanOrEqual(FRAGMENT_BYTES_MAX + FRAME_HEADER_BYTES)
    expect(isWhole(read(fragments()).payloads)).toBe(true)
  })

  it('is delivered despite repeated fragments, but not if a fragment is missing or out of order', () => {
    for (let i = 0; i < 16; i++) {
      const repeated = fragments().flatMap((fragment, k) => (k === i ? [fragment, fragment] : [fragment]))
      expect(isWhole(read(repeated).payloads)).toBe(true)
      expect(read(fragments().filter((_, k) => k !== i)).payloads.length).toBe(0)
      if (i === 15) continue
      const swapped = fragments()
      ;[swapped[i], swapped[i + 1]] = [swapped[i + 1]!, swapped[i]!]
      const { fault, payloads } = read(swapped)
      expect(payloads.length).toBe(0)
      expect(fault).toMatch(/instead of/)
    }
  })
})

describe('payloads of random bytes', () => {
  it('never make a decoder throw', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), fc.integer({ min: 0, max: 8 }), (bytes, first) => {
        const payload = Buffer.concat([Buffer.of(first), bytes])
        decodeMessage(payload, 0, 'n1', 'n2')
        decodeSnapshotFrame(payload, 0)
      }),
      { numRuns: 2_000 },
    )
  })

  it('snapshot frames are decoded as they were encoded', () => {
    const manifest: Manifest = {
      index: 9,
      term: 2,
      membership: { voters: ['n1'], outgoing: [], learners: [] },
      parts: [{ file: 'part-9-00000000.snap', kind: 'full', index: 9, bytes: 100, crc: 1 }],
    }
    const id = idOf(manifest)
    const sent: SnapshotFrame[] = [
      { type: 'offer', id, term: 3, manifest },
      { type: 'chunk', id, offset: 2 ** 40, data: Buffer.from('bytes') },
      { type: 'ack', id, received: 12, isDone: false },
      { type: 'ack', id, received: 100, isDone: true },
    ]
    for (const frame of sent) expect(decodeSnapshotFrame(encodeSnapshotFrame(frame, 7), 7)).toEqual(frame)
  })
})

function room(payload: Uint8Array): Buffer {
  return Buffer.concat([Buffer.alloc(FRAME_HEADER_BYTES), payload])
}

function write(sent: Uint8Array[]): Buffer {
  const writer = new FrameWriter()
  return Buffer.concat(sent.flatMap((payload) => writer.seal(FrameType.message, room(payload))))
}

function read(chunks: Buffer[]): { fault: string | null; payloads: Buffer[] } {
  const got: Buffer[] = []
  const reader = new FrameReader((_type, payload) => got.push(Buffer.from(payload)))
  let fault: string | null = null
  for (const chunk of chunks) fault = reader.push(chunk)
  return { fault, payloads: got }
}

function cut(bytes: Buffer, sizes: number[]): Buffer[] {
  const chunks: Buffer[] = []
  for (let at = 0, i = 0; at < bytes.length; i++) {
    const end = at + sizes[i % sizes.length]!
    chunks.push(bytes.subarray(at, end))
    at = end
  }
  return chunks
}

/** Returns the index of the frame that contains the byte at `at`. */
function frameOf(sent: Uint8Array[], at: number): number {
  let end = 0
  return sent.findIndex((payload) => (end += FRAME_HEADER_BYTES + payload.length) > at)
}

function frames(sent: string[]): Buffer[][] {
  const writer = new FrameWriter()
  return sent.map((text) =>
    writer.seal(FrameType.message, Buffer.concat([Buffer.alloc(FRAME_HEADER_BYTES), Buffer.from(text)])),
  )
}

function delivered(bytes: Buffer, cut: number): string[] {
  const chunks: Buffer[] = []
  for (let at = 0; at < bytes.length; at += cut) chunks.push(bytes.subarray(at, at + cut))
  return read(chunks).payloads.map((payload) => payload.toString())
}

function mangled(bytes: Buffer, { kind, at: where, length, noise }: Mutation): Buffer {
  const at = where % Math.max(1, bytes.length)
  const [before, piece, after] = [bytes.subarray(0, at), bytes.subarray(at, at + length), bytes.subarray(at + length)]
  switch (kind) {
    case 'flip': {
      const flipped = Buffer.from(bytes)
      if (flipped.length > 0) flipped[at] = flipped[at]! ^ noise[0]! // the noise may be zero, which changes nothing
      return flipped
    }
    case 'drop':
      return Buffer.concat([before, after])
    case 'repeat':
      return Buffer.concat([before, piece, piece, after])
    case 'insert':
      return Buffer.concat([before, noise, piece, after])
    case 'swap':
      return Buffer.concat([after, before, piece])
  }
}
