/** Calls of gRPC that share a connection: they are paired, hit and recorded whatever the order of their frames. */
import fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { faultOf } from '@shared/plan/faults'
import type { FaultValues } from '@shared/plan/plan'
import { GRPC_CODES } from '@shared/protocols/grpc'
import type { FilteredCall } from '../../../src-main/tap/filter'
import { ActiveHooks } from '../../../src-main/tap/hooks'
import { expectedOf } from '../../../src-main/tap/protocols'
import {
  DATA,
  encodeFrame,
  endsStream,
  type Frame,
  frameOf,
  FrameReader,
  PREFACE,
  RST_STREAM,
} from '../../../src-main/tap/protocols/http2/frames'
import { type HeaderField, valueOf } from '../../../src-main/tap/protocols/http2/headers'
import { RecognizingFilter } from '../../../src-main/tap/recognizing-filter'
import '../../seed'

const SETTINGS = encodeFrame(frameOf.emptySettings())

/**
 * A line stands for a frame: `STREAM PART TEXT`. A request or an answer is one `whole` line, or a `first` one, any `more`,
 * and a `last`. The text is the path of a request, or the code of an answer. The caller gives up with `cancel`.
 */
function bytesOf(line: string): Buffer {
  const [id, part, text] = line.split(' ')
  const [stream, isLast] = [Number(id), part === 'whole' || part === 'last']
  if (part === 'cancel') return encodeFrame(frameOf.reset(stream, 'CANCEL'))
  if (!text && part !== 'first') return encodeFrame(frameOf.data(stream, Buffer.alloc(5), isLast))
  const fields: HeaderField[] = []
  if (text?.startsWith('/')) fields.push([':path', text], ['content-type', 'application/grpc'])
  else {
    if (part !== 'last') fields.push([':status', '200'])
    if (text) fields.push(['grpc-status', String(GRPC_CODES.indexOf(text as never))])
  }
  return encodeFrame(frameOf.headers(stream, fields, isLast))
}

function lineOf(frame: Frame): string {
  const { type, stream, fields = [] } = frame
  const isFirst = fields.some(([name]) => name.startsWith(':'))
  const part = endsStream(frame) ? (isFirst ? 'whole' : 'last') : type === DATA ? 'more' : 'first'
  const text = valueOf(fields, ':path') ?? GRPC_CODES[Number(valueOf(fields, 'grpc-status'))]
  return [stream, type === RST_STREAM ? 'cancel' : part, text].filter(Boolean).join(' ')
}

/** Returns a function that reads what one side gets, and adds the frames of its streams to `lines`. */
function receiver(preface: Buffer, lines: string[]) {
  const reader = new FrameReader(preface, {
    mustWait: () => true,
    pass: () => undefined,
    frame: (frame) => frame.type <= RST_STREAM && lines.push(lineOf(frame)),
  })
  return (chunk: Buffer): void => void (reader.read(chunk) || lines.push('broken'))
}

/** Opens a connection. @param size of the pieces in which its data arrives */
function connection(size: number, fault?: string, values: FaultValues = {}) {
  const got = { service: [] as string[], caller: [] as string[], ending: null as string | null }
  const calls: FilteredCall[] = []
  const hooks = new ActiveHooks('web-api')
  if (fault) hooks.add('f', faultOf(fault).hook!, { fault, values, seed: 1 }, { tally: { calls: 0 } })
  const toCaller = receiver(Buffer.alloc(0), got.caller)
  const filter = new RecognizingFilter(
    expectedOf('grpc'),
    { toService: receiver(PREFACE, got.service), toCaller, answer: toCaller, cut: (ending) => (got.ending = ending) },
    { record: (call) => calls.push(call), mayHit: (before) => hooks.has(before), hooks, unread: () => undefined },
  )
  filter.fromCaller(Buffer.concat([PREFACE, SETTINGS]))
  filter.toCaller(SETTINGS)
  const sender =
    (way: 'fromCaller' | 'toCaller') =>
    (...lines: string[]): void => {
      const bytes = Buffer.concat(lines.map(bytesOf))
      for (let at = 0; at < bytes.length; at += size) filter[way](bytes.subarray(at, at + size))
    }
  const recorded = (): string[] =>
    calls.map(({ stream, request, ending, error, fault: id }) =>
      [stream, request!.replace('GRPC ', ''), ending, error, id && 'hit'].filter(Boolean).join(' '),
    )
  return { filter, hooks, got, calls, recorded, ask: sender('fromCaller'), answer: sender('toCaller') }
}

it('pairs each answer with its own request, in any order and any split, and passes every frame on', () => {
  const streams = [1, 3, 5, 7, 9, 11]
  const order = fc.shuffledSubarray(streams, { minLength: streams.length })
  fc.assert(
    fc.property(order, order, fc.integer({ min: 1, max: 40 }), (begun, ended, size) => {
      const { ask, answer, got, recorded } = connection(size, 'lost-answer', { as: 'reset', route: '/None' })
      const requests = streams.map((id) => `${id} whole /Get${id}`)
      const answers = [...begun.map((id) => `${id} first`), ...ended.map((id) => `${id} last ${GRPC_CODES[id]}`)]
      ask(...requests)
      answer(...answers)
      expect(recorded()).toEqual(ended.map((id) => `${id} /Get${id} answered ${GRPC_CODES[id]}`))
      expect(got).toEqual({ service: requests, caller: answers, ending: null })
    }),
  )
})

describe.each([1, 5, 1_000])('in pieces of %d bytes', (size) => {
  it('an error answers its call at once, and no part of that call reaches the service', () => {
    const { ask, answer, got, recorded } = connection(size, 'grpc-error', { code: 'ABORTED', route: '/Pay' })
    ask('1 whole /Slow', '3 first /Pay', '5 first /List', '3 more', '5 last', '3 last')
    answer('5 whole OK', '1 whole OK')
    expect(got).toEqual({
      service: ['1 whole /Slow', '5 first /List', '5 last'],
      caller: ['3 whole ABORTED', '5 whole OK', '1 whole OK'],
      ending: null,
    })
    expect(recorded()).toEqual(['3 /Pay injected ABORTED hit', '5 /List answered', '1 /Slow answered'])
  })

  it('a lost answer is that of the chosen request, although it comes last and in parts', () => {
    const { ask, answer, got, recorded, calls, filter } = connection(size, 'lost-answer', { as: 'silence', nth: 1 })
    ask('1 whole /Pay', '3 whole /Pay', '5 whole /Pay')
    answer('5 whole OK', '1 first', '3 first', '1 more', '1 last DATA_LOSS', '3 last OK')
    expect(got.caller).toEqual(['5 whole OK', '3 first', '3 last OK'])
    expect(filter).toMatchObject({ isSilenced: false, hasSilence: true })
    expect(filter.waiting()).toMatchObject([{ request: 'GRPC /Pay', stream: 1 }])
    ask('1 cancel')
    expect(recorded()).toEqual(['5 /Pay answered', '3 /Pay answered', '1 /Pay given-up hit'])
    expect(calls[2]!.lostAnswer).toEqual({ status: 500, error: 'DATA_LOSS' })
    expect(filter).toMatchObject({ hasSilence: false, isWaiting: false })
    expect(got.service).toContain('1 cancel')
  })

  it('a lost call holds back its own stream only, and the service never hears of it', () => {
    const { ask, answer, got, recorded, hooks } = connection(size, 'lost-call', { as: 'silence', first: 1 })
    ask('1 first /Pay')
    hooks.clear()
    ask('3 whole /List', '1 last', '1 cancel', '5 whole /Pay')
    answer('5 whole OK', '3 whole OK')
    expect(got.service).toEqual(['3 whole /List', '5 whole /Pay'])
    expect(recorded()).toEqual(['1 /Pay given-up hit', '5 /Pay answered', '3 /List answered'])
  })

  it('a reset cuts only its own call', () => {
    const { ask, answer, got, recorded } = connection(size, 'lost-answer', { as: 'reset', route: '/Pay' })
    ask('1 whole /Slow', '3 whole /Pay', '5 whole /List')
    answer('5 whole OK', '3 whole OK', '1 whole OK')
    expect(got).toMatchObject({ caller: ['5 whole OK', '3 whole UNAVAILABLE', '1 whole OK'], ending: null })
    expect(recorded()).toEqual(['5 /List answered', '3 /Pay cut hit', '1 /Slow answered'])
  })
})

it('an error waits until the frame of another stream has passed', () => {
  const { ask, filter, got } = connection(1_000, 'grpc-error', { code: 'ABORTED', route: '/Pay' })
  const frame = bytesOf('1 whole OK')
  ask('1 whole /List')
  filter.toCaller(frame.subarray(0, 12))
  ask('3 whole /Pay')
  filter.toCaller(frame.subarray(12))
  expect(got.caller).toEqual(['1 whole OK', '3 whole ABORTED'])
})

it('a call is given up when its stream is canceled, and its late answer belongs to no other', () => {
  const beganNs = process.hrtime.bigint()
  const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(beganNs)
  onTestFinished(() => clock.mockRestore())
  const { ask, answer, calls, recorded, filter } = connection(1_000)
  ask('1 whole /Slow', '3 whole /Slower', '5 whole /Slowest')
  clock.mockReturnValue(beganNs + 250_000_000n)
  ask('1 cancel')
  answer('1 whole OK')
  clock.mockReturnValue(beganNs + 900_000_000n)
  filter.callerClosed('end')
  expect(recorded()).toEqual(['1 /Slow given-up', '3 /Slower given-up', '5 /Slowest given-up'])
  expect(calls.map(({ tookMs, isBehind }) => isBehind ?? tookMs)).toEqual([250, 900, 900])
})

it('lost calls that are too many to follow are recorded, and their connection is reset', () => {
  const { ask, got, calls } = connection(2 ** 20, 'lost-call', { as: 'silence' })
  ask(...Array.from({ length: 10_001 }, (_, at) => `${2 * at + 1} whole /Pay`))
  expect(got).toEqual({ service: [], caller: [], ending: 'reset' })
  expect(calls.filter(({ ending, fault }) => ending === 'cut' && fault === 'f')).toHaveLength(10_001)
})

it('a header block that is not valid passes, and only the receiver decides about the connection', () => {
  const { filter, got } = connection(1_000, 'lost-call', { as: 'silence' })
  const unknownIndex = Buffer.from('000001010500000001fe', 'hex')
  filter.fromCaller(unknownIndex)
  expect(got).toEqual({ service: ['broken'], caller: [], ending: null })
})
