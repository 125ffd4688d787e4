/** Calls whose protocol names their stream: they are paired, hit and recorded whatever the order of their answers. */
import fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { faultOf } from '@shared/plan/faults'
import type { FaultValues } from '@shared/plan/plan'
import type { FilteredCall } from '../../../src-main/tap/filter'
import { ActiveHooks } from '../../../src-main/tap/hooks'
import { RecognizingFilter } from '../../../src-main/tap/recognizing-filter'
import '../../seed'
import { multiplexed } from './multiplexed'

/** Opens a connection. @param size of the pieces in which its data arrives */
function connection(size: number, fault?: string, values: FaultValues = {}) {
  const got = { service: '', caller: '', ending: null as string | null }
  const calls: FilteredCall[] = []
  const hooks = new ActiveHooks('web-api')
  if (fault) hooks.add('f', faultOf(fault).hook!, { fault, values, seed: 1 }, { tally: { calls: 0 } })
  const filter = new RecognizingFilter(
    { protocols: [multiplexed] },
    {
      toService: (chunk) => (got.service += chunk),
      toCaller: (chunk) => (got.caller += chunk),
      answer: (chunk, isLast) => ((got.caller += chunk), isLast && (got.ending = 'end')),
      cut: (ending) => (got.ending = ending),
    },
    { record: (call) => calls.push(call), mayHit: (before) => hooks.has(before), hooks, unread: expect.unreachable },
  )
  const sender =
    (way: 'fromCaller' | 'toCaller') =>
    (...lines: string[]): void => {
      const bytes = Buffer.from(textOf(...lines))
      for (let at = 0; at < bytes.length; at += size) filter[way](bytes.subarray(at, at + size))
    }
  const recorded = (): string[] =>
    calls.map(({ stream, request, ending, error, fault: id }) =>
      [stream, request, ending, error, id && 'hit'].filter(Boolean).join(' '),
    )
  return { filter, hooks, got, calls, recorded, ask: sender('fromCaller'), answer: sender('toCaller') }
}

const textOf = (...lines: string[]): string => lines.map((line) => `${line}\n`).join('')

it('pairs each answer with its own request, in any order and any split, and changes no byte', () => {
  const streams = [1, 2, 3, 4, 5, 6]
  const order = fc.shuffledSubarray(streams, { minLength: streams.length })
  fc.assert(
    fc.property(order, order, fc.integer({ min: 1, max: 40 }), (begun, ended, size) => {
      const { ask, answer, got, recorded } = connection(size, 'lost-answer', { as: 'reset', statement: 'NONE' })
      const requests = streams.map((id) => `${id} whole GET${id}`)
      const answers = [...begun.map((id) => `${id} first`), ...ended.map((id) => `${id} last E${id}`)]
      ask(...requests)
      answer(...answers)
      expect(recorded()).toEqual(ended.map((id) => `${id} GET${id} answered E${id}`))
      expect(got).toEqual({ service: textOf(...requests), caller: textOf(...answers), ending: null })
    }),
  )
})

describe.each([1, 5, 1_000])('in pieces of %d bytes', (size) => {
  it('an error answers its call at once, and no part of that call reaches the service', () => {
    const { ask, answer, got, recorded } = connection(size, 'database-error', { error: 'timeout', statement: 'PAY' })
    ask('1 whole SLOW', '2 first PAY', '3 first LIST', '2 more', '3 last', '2 last')
    answer('3 whole ok', '1 whole ok')
    expect(got).toEqual({
      service: textOf('1 whole SLOW', '3 first LIST', '3 last'),
      caller: textOf('2 whole BUSY', '3 whole ok', '1 whole ok'),
      ending: null,
    })
    expect(recorded()).toEqual(['2 PAY injected BUSY hit', '3 LIST answered', '1 SLOW answered'])
  })

  it('a lost answer is that of the chosen request, although it comes last and in parts', () => {
    const { ask, answer, got, recorded, calls, filter } = connection(size, 'lost-answer', { as: 'silence', nth: 1 })
    ask('1 whole PAY', '2 whole PAY', '3 whole PAY')
    answer('3 whole ok', '1 first', '2 first', '1 more', '1 last FULL', '2 last ok')
    expect(got.caller).toBe(textOf('3 whole ok', '2 first', '2 last ok'))
    expect(filter).toMatchObject({ isSilenced: false, hasSilence: true })
    expect(filter.waiting()).toMatchObject([{ request: 'PAY', stream: 1 }])
    ask('1 cancel')
    expect(recorded()).toEqual(['3 PAY answered', '2 PAY answered', '1 PAY given-up hit'])
    expect(calls[2]!.lostAnswer).toEqual({ error: 'FULL' })
    expect(filter).toMatchObject({ hasSilence: false, isWaiting: false })
    expect(got.service).toContain('1 cancel')
  })

  it('a lost call holds back its own stream only, and the service never hears of it', () => {
    const { ask, answer, got, recorded, hooks } = connection(size, 'lost-call', { as: 'silence', first: 1 })
    ask('1 whole PAY')
    hooks.clear()
    ask('2 whole LIST', '1 whole COMMIT', '1 cancel', '1 whole AGAIN')
    answer('1 whole ok', '2 whole ok')
    expect(got.service).toBe(textOf('2 whole LIST', '1 whole AGAIN'))
    expect(recorded()).toEqual(['1 PAY given-up hit', '1 COMMIT given-up', '1 AGAIN answered', '2 LIST answered'])
  })

  it('a reset cuts the calls of all streams', () => {
    const { ask, answer, got, recorded } = connection(size, 'lost-answer', { as: 'reset', statement: 'PAY' })
    ask('1 whole SLOW', '2 whole PAY', '3 whole LIST')
    answer('3 whole ok', '2 whole ok', '1 whole ok')
    expect(got).toMatchObject({ caller: textOf('3 whole ok'), ending: 'reset' })
    expect(recorded()).toEqual(['3 LIST answered', '1 SLOW cut', '2 PAY cut hit'])
  })
})

it('an error waits until the message of another stream has passed', () => {
  const { ask, filter, got } = connection(1_000, 'database-error', { error: 'timeout', statement: 'PAY' })
  ask('1 whole LIST')
  filter.toCaller(Buffer.from('1 who'))
  ask('2 whole PAY')
  filter.toCaller(Buffer.from('le ok\n'))
  expect(got.caller).toBe(textOf('1 whole ok', '2 whole BUSY'))
})

it('a call is given up when its stream is canceled, and its late answer belongs to no other', () => {
  const beganNs = process.hrtime.bigint()
  const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(beganNs)
  onTestFinished(() => clock.mockRestore())
  const { ask, answer, calls, recorded, filter } = connection(1_000)
  ask('1 whole SLOW', '2 whole SLOWER', '3 whole SLOWEST')
  clock.mockReturnValue(beganNs + 250_000_000n)
  ask('1 cancel')
  answer('1 whole ok')
  clock.mockReturnValue(beganNs + 900_000_000n)
  filter.callerClosed('end')
  expect(recorded()).toEqual(['1 SLOW given-up', '2 SLOWER given-up', '3 SLOWEST given-up'])
  expect(calls.map(({ tookMs, isBehind }) => isBehind ?? tookMs)).toEqual([250, 900, 900])
})
