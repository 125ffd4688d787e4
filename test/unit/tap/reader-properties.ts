/** What every protocol of the tap has to satisfy, on seeded random input. A protocol's test supplies conversations. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { faultOf } from '@shared/plan/faults'
import type { HookSetting } from '@shared/plan/faults/call-hook'
import type { UnreadReason } from '@shared/run/records/calls'
import type { FilteredCall } from '../../../src-main/tap/filter'
import { ActiveHooks } from '../../../src-main/tap/hooks'
import { type Expected, expectedOf } from '../../../src-main/tap/protocols'
import type { AnyProtocol as Protocol } from '../../../src-main/tap/protocols/two-way'
import { RecognizingFilter } from '../../../src-main/tap/recognizing-filter'
import '../../seed'

/** What one side sends before it waits for the other. */
export type Turn = [sender: 'caller' | 'service', bytes: Buffer]

export interface Script {
  turns: Turn[]
  /** as `summaryOf` writes them */
  calls: string[]
}

export interface Specimens {
  /** whole conversations, from the first byte of the connection on */
  scripts: fc.Arbitrary<Script>
  /** by name: conversations that send at least 100 MB, or 200,000 messages. Reuse the buffers */
  floods: Record<string, () => Iterable<Turn>>
}

/** Returns `UPDATE t SET a = ? → empty`, or the call's error, status or unusual ending after the arrow. */
export function summaryOf({ request, ending, error, status, isEmpty, isBehind }: FilteredCall): string {
  const outcome = error ?? status ?? (ending !== 'answered' ? ending : isEmpty ? 'empty' : undefined)
  return outcome === undefined ? `${request}` : `${request} → ${outcome}${isBehind ? ' behind' : ''}`
}

/** Returns `write 2` for each call: its kind, and which of these calls' transactions it is in. */
export function kindsAndTransactions(calls: readonly FilteredCall[]): string[] {
  const numbers = [...new Set(calls.flatMap(({ transaction }) => transaction ?? []))]
  return calls.map(({ kind, transaction }) =>
    transaction === undefined ? kind! : `${kind} ${numbers.indexOf(transaction) + 1}`,
  )
}

interface Playing {
  /** of the pieces, taken in turn */
  sizes?: number[]
  /** a fault may hit any call, so heads wait for it, but it hits none */
  isHolding?: boolean
  /** false = neither the bytes nor the calls are kept */
  isKept?: boolean
  /** is in force until it has answered a call */
  fault?: Omit<HookSetting, 'seed'>
  /** is the same for connections to one replica */
  service?: object
}

/** Passes a conversation through the filters of one connection. */
export function play(
  expected: readonly Protocol[] | Expected,
  turns: Iterable<Turn>,
  { sizes = [Infinity], isHolding = false, isKept = true, fault, service }: Playing = {},
) {
  const passed = { caller: [] as Buffer[], service: [] as Buffer[] }
  const calls: string[] = []
  const records: FilteredCall[] = []
  /** the waits that were given up, and belong to no call */
  const waits: FilteredCall[] = []
  const unread = new Set<UnreadReason>()
  const hooks = new ActiveHooks('web-db')
  if (fault) hooks.add('f', faultOf(fault.fault).hook!, { ...fault, seed: 1 }, { tally: { calls: 0 } })
  const filter = new RecognizingFilter(
    'protocols' in expected ? expected : { protocols: expected },
    {
      toService: (chunk) => isKept && passed.caller.push(chunk),
      toCaller: (chunk) => isKept && passed.service.push(chunk),
      answer: () => (fault ? hooks.clear() : expect.unreachable('an answer of the tap')),
      cut: () => expect.unreachable('a cut'),
    },
    {
      record(call) {
        if (!isKept) return
        if (call.request === undefined) return void waits.push(call)
        records.push(call)
        calls.push(summaryOf(call))
      },
      mayHit: (before) => isHolding || hooks.has(before),
      hooks,
      service,
      unread: (reason) => unread.add(reason),
    },
  )
  let piece = 0
  for (const [sender, bytes] of turns)
    for (let at = 0; at < bytes.length;)
      filter[sender === 'caller' ? 'fromCaller' : 'toCaller'](
        bytes.subarray(at, (at += sizes[piece++ % sizes.length]!)),
      )
  const sent = () => ({ caller: Buffer.concat(passed.caller), service: Buffer.concat(passed.service) })
  return { filter, hooks, calls, records, waits, passed, unread: [...unread], sent }
}

const RETAINED_BYTES_MAX = 16 * 2 ** 20

/** Declares the tests. */
export function itReads(protocol: Protocol | Expected, { scripts, floods }: Specimens): void {
  const declared = 'protocols' in protocol ? protocol : [protocol]
  const sizes = fc.array(fc.oneof(fc.integer({ min: 1, max: 8 }), fc.integer({ min: 1, max: 300 })), { minLength: 1 })
  const splits = fc.record({ sizes, isHolding: fc.boolean() })
  /** declared, or to be recognized */
  const expected = fc.boolean().map((isDeclared) => (isDeclared ? declared : expectedOf('tcp')))

  it('any split of the bytes gives the same calls, and changes no byte', () => {
    fc.assert(
      fc.property(scripts, expected, splits, ({ turns, calls }, among, split) => {
        const played = play(among, turns, split)
        expect(played.calls).toEqual(calls)
        expect(played.unread).toEqual([])
        expectSame(played.sent(), turns)
      }),
      { numRuns: 200 },
    )
  })

  it('garbage passes unchanged, wherever it begins', () => {
    const damage = fc.record({
      turn: fc.nat(),
      at: fc.nat(),
      removed: fc.nat(8),
      added: fc.uint8Array({ maxLength: 40 }),
    })
    fc.assert(
      fc.property(scripts, fc.array(damage, { minLength: 1 }), expected, splits, (script, damages, among, split) => {
        const turns = [...script.turns]
        for (const { turn, at, removed, added } of damages) {
          const [sender, bytes] = turns[turn % turns.length]!
          const from = at % (bytes.length + 1)
          turns[turn % turns.length] = [
            sender,
            Buffer.concat([bytes.subarray(0, from), added, bytes.subarray(from + removed)]),
          ]
        }
        const { filter, sent } = play(among, turns, split)
        // A head that waits for its rest passes when its sender closes.
        if (split.isHolding) {
          filter.callerClosed('end')
          filter.serviceClosed(() => undefined)
        }
        expectSame(sent(), turns)
      }),
      { numRuns: 400 },
    )
  })

  it.each(Object.entries(floods))('memory stays bounded with %s', (_name, flood) => {
    const before = retainedBytes()
    const { filter } = play(declared, flood(), { isHolding: true, isKept: false })
    expect(retainedBytes() - before).toBeLessThan(RETAINED_BYTES_MAX)
    filter.cut()
  })
}

function expectSame(sent: Record<Turn[0], Buffer>, turns: readonly Turn[]): void {
  for (const side of ['caller', 'service'] as const) {
    const whole = Buffer.concat(turns.flatMap(([sender, bytes]) => (sender === side ? [bytes] : [])))
    expect(sent[side].toString('latin1')).toBe(whole.toString('latin1'))
  }
}

function retainedBytes(): number {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  collect()
  collect() // buffers are freed one round later
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}
