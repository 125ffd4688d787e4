/** The proposals for the timeouts of a system fit together. */
import { expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import { type CallTimeouts, figuresOf, type Reaction, type Timeouts } from '@shared/timeouts/timeouts'
import { statedLatencies } from '../../../src-main/cli/timeout-values'
import { adviseOn } from '../../../src-main/timeouts/analysis/advice'
import { findFlags } from '../../../src-main/timeouts/analysis/flags'
import { judgeRecord } from '../../records/judged'

type Measured = Pick<Timeouts, 'links' | 'requests'>
type Row = [link: string, ms: number, more?: Partial<CallTimeouts> & { depth?: number }]

const tries = (attempts: number, more: Partial<Reaction> = {}): Reaction => ({
  attempts,
  total: attempts,
  pauses_ms: [],
  repeated_on: [],
  fallbacks: [],
  ...more,
})
const set = (more = {}) =>
  ({
    setting: { kind: 'variable', service: 'w', name: 'T', value: '5000', value_ms: 5_000, ...more },
  }) as Partial<CallTimeouts>

function system(...rows: Row[]): Measured {
  const call = {
    call: 'GET /',
    request: 'r',
    kind: 'read',
    usual_ms: 0,
    after: {},
    goes_on: {},
    depth: 0,
    is_awaited: true,
  }
  const calls = rows.map(([link, ms, more]) => ({
    ...call,
    link,
    waits: { answer: { ms, watched_ms: ms, seen: 'closed' } },
    ...more,
  }))
  const links = calls.map((one) => ({ link: one.link, protocol: 'http', calls: [one] }))
  return { links, requests: [{ name: 'r', usual_ms: 0, calls }] } as unknown as Measured
}

const advise = (measured: Measured, latenciesMs = {}) =>
  adviseOn(measured, { timeouts: { promisedMs: 2_000, latenciesMs }, cluster: {} } as Plan).changes
const proposals = (measured: Measured, latenciesMs = {}) =>
  advise(measured, latenciesMs).map(({ proposed }) => proposed?.ms)

it('links that share a variable get one value, and not the lower end if a latency is missing', () => {
  const shared = system(['w->a', 5_000, set()], ['w->b', 5_000, set()])
  expect(proposals(shared, { 'w->a': 20, 'w->b': 500 })).toEqual([1_000, 1_000])
  expect(advise(shared, { 'w->a': 20 })[0]).toMatchObject({ proposed: { ms: 1_800 }, shared: { unstated: ['w->b'] } })
})

it('services share a value if they share its line, and none fits if one waits for the other', () => {
  const place = { file: '.env', line: 1, before: 'T=', after: '' }
  const nested = system(['w->a', 5_000, set({ place })], ['a->b', 5_000, { ...set({ service: 'a', place }), depth: 1 }])
  expect(advise(nested).map(({ shared, proposed }) => [shared?.is_nested, proposed])).toEqual([
    [true, undefined],
    [true, undefined],
  ])
})

const chain = (innerMs: number) =>
  system(['w->a', 10_000], ['a->b', innerMs, { depth: 1, after: { silence: tries(2) } }])

it.each([
  ['without latencies', () => chain(5_000), {}],
  ['with a short outer latency', () => chain(800), { 'w->a': 300 }],
  ['if the inner call needs more than the outer lower end', () => chain(1_500), { 'w->a': 300, 'a->b': 200 }],
  [
    'in a recorded system',
    () =>
      structuredClone(
        (({ links, requests }) => ({ links, requests }))(judgeRecord('timeouts/mistakes').report.timeouts!),
      ),
    {},
  ],
])('following the advice leaves no conflict and nothing to propose, %s', (_, create, latenciesMs) => {
  const measured = create()
  for (const change of advise(measured, latenciesMs).filter(({ proposed }) => proposed)) {
    const { waits, setting } = figuresOf(measured, change)!
    const { ms, value } = change.proposed!
    waits.answer = { ms, watched_ms: ms, seen: 'closed' }
    if (setting) Object.assign(setting, { value, value_ms: ms })
  }
  expect(findFlags(measured).filter(({ kind }) => ['inner-timeout', 'retry-cannot-fit'].includes(kind))).toEqual([])
  expect(proposals(measured, latenciesMs).filter(Boolean)).toEqual([])
})

it('counts the attempts after a reset if those after silence were cut short', () => {
  const after = { silence: tries(1, { cut_short: 'canceled' }), reset: tries(3) }
  expect(proposals(system(['w->a', 5_000, { after }]))).toEqual([600])
})

it('a fallback gets the time that the call before it leaves', () => {
  const fallback_of = { link: 'w->a', call: 'GET /' }
  expect(proposals(system(['w->a', 1_500], ['w->b', 1_800, { fallback_of }]))).toEqual([undefined, 300])
  expect(proposals(system(['w->a', 5_000, set()], ['w->b', 5_000, { fallback_of, ...set() }]))).toEqual([900, 900])
})

it('a setting in whole seconds gets whole seconds', () => {
  expect(proposals(system(['w->a', 5_000, set({ kind: 'setting', value: '5s' })]), { 'w->a': 200 })).toEqual([1_000])
})

it('a timeout that is measured just below the lower end stays', () => {
  expect([398, 350].flatMap((ms) => proposals(system(['w->a', ms]), { 'w->a': 200 }))).toEqual([undefined, 400])
})

it.each([[[1, 2, 3, 4, 5, 6]], [[0, 100]], [[900_000]]])('--values refuses %j ms', (values) => {
  expect(() => statedLatencies({ latency: [], link: 'w:a', values })).toThrow('--values')
})
