import { Readable } from 'node:stream'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { framesOf, jsonLinesOf } from '../../../../src-main/lab/containers/streams'

it('frames give the same output wherever the connection cuts them', async () => {
  const frames = fc.array(fc.tuple(fc.constantFrom(1, 2), fc.uint8Array({ maxLength: 20 })))
  const cutAnywhere = fc.asyncProperty(frames, fc.integer({ min: 1, max: 40 }), async (sent, chunkBytes) => {
    const bytes = sent.flatMap(([stream, data]) => [stream, 0, 0, 0, 0, 0, 0, data.length, ...data])
    const chunks = []
    while (bytes.length > 0) chunks.push(Buffer.from(bytes.splice(0, chunkBytes)))
    const read = []
    for await (const { stream, data } of framesOf(Readable.from(chunks)))
      read.push(...[...data].map((byte) => [stream, byte]))
    const names = { 1: 'stdout', 2: 'stderr' }
    expect(read).toEqual(sent.flatMap(([stream, data]) => [...data].map((byte) => [names[stream], byte])))
  })
  await fc.assert(cutAnywhere)
})

it('lines of JSON that do not fit are skipped, and a broken connection is an error', async () => {
  async function* sent() {
    yield* ['{"n":1}\r\n{"n"', ':2}\nnoise\n{"n":"three"}\n']
    await new Promise(setImmediate)
    throw new Error('reset')
  }
  const read = []
  const reading = async () => {
    for await (const { n } of jsonLinesOf(Readable.from(sent()), z.object({ n: z.number() }))) read.push(n)
  }
  await expect(reading()).rejects.toThrow('reset')
  expect(read).toEqual([1, 2])
})
