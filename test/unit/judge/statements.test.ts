/** The figures and sentences of links that carry statements, or data that the tap can't read. */
import { describe, expect, it } from 'vitest'
import { calls as callsSection, links as linksSection, waitsOf } from '@shared/result/sections/links'
import type { LinkResult } from '@shared/run/figures/impact'
import type { LinkTraffic, UnreadReason } from '@shared/run/records/calls'
import type { Speaks } from '@shared/protocols/protocols'
import type { ReportModel } from '@shared/run/report'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { Recorder } from '../../../src-main/run/recorder'
import type { Store } from '../../../src-main/store/store'
import { atNs } from './run'
import { type Call, callAt, type Course, isInFault, judgeShop, service, type Shop } from './shop'

const statement = (request: string, more: Call = {}): Call =>
  ({ link: 'web->db', protocol: 'postgresql', request, status: undefined, tookMs: 0.5, ...more }) as Call
const ORDER = ['BEGIN', 'INSERT INTO orders VALUES (?)', 'COMMIT'].map((request) => statement(request))
const GIVEN_UP = { ending: 'given-up', tookMs: 300 } as const

/** Judges a shop whose orders make three statements, and under the fault what `underFault` says. */
const judged = (
  underFault: Course,
  speaks: Speaks = 'postgresql',
  moreTraffic: LinkTraffic[] = [],
  fault: Shop['fault'] = {},
): ReportModel =>
  judgeShop({
    services: [service('web', ['db']), service('db', [], speaks)],
    fault: { ...fault, link: 'web->db' },
    course: (op, ms) => (op !== 'order' ? undefined : isInFault(ms) ? underFault : { calls: ORDER }),
    moreTraffic,
  })
const linkOf = ({ report }: ReportModel): LinkResult => report.links![0]!
const unread = (reason: UnreadReason): LinkTraffic[] => [
  { link: 'web->db', atNs: atNs(100), connections: 1, sentBytes: 9, receivedBytes: 9, unread: reason },
]

describe('a link to a database', () => {
  it.each(['postgresql', 'tcp'] as const)(
    'has its statements divided by the requests that cause them, as %s',
    (speaks) => {
      const model = judged({ calls: ORDER }, speaks)
      expect(linkOf(model)).toMatchObject({ speaks: 'tcp', protocol: 'postgresql', used_by: ['order'] })
      expect(linkOf(model).periods.map((period) => [period.calls_per_request, period.failed, period.errors])).toEqual([
        [3, 0, undefined],
        [3, 0, undefined],
      ])
      expect(JSON.stringify(callsSection(model))).toContain('3 statements')
    },
  )

  it('counts a deadlock and a refused login as failed, but neither a duplicate key nor a skipped statement', () => {
    const errors = ['40P01', '23505', 'SKIPPED'].map((error) => statement('DELETE FROM t', { error }))
    const model = judged({ calls: [...errors, statement('LOGIN', { error: '53300', isLogin: true })] })
    expect(linkOf(model).periods[1]).toMatchObject({ calls: 240, failed: 160 })
    expect(linkOf(model).periods[1]!.errors).toEqual({ '40P01': 80, '23505': 80, '53300': 80 })
    expect(JSON.stringify(linksSection(model))).toContain('40P01 × 80')
  })

  it('counts a full Redis as failed, but not the HELLO that an old one refuses', () => {
    const failedWith = (error: string) =>
      linkOf(judged({ calls: [statement('LOGIN', { protocol: 'redis', error, isLogin: true })] }, 'redis')).periods[1]!
        .failed
    expect([failedWith('MAXCLIENTS'), failedWith('ERR')]).toEqual([80, 0])
  })

  it('has the timeout of its caller, and takes no ROLLBACK for a retry', () => {
    const calls = [
      statement('BEGIN', GIVEN_UP),
      ...['ROLLBACK', 'DISCARD ALL', 'SELECT ?', 'SELECT ?'].map((name) => statement(name)),
    ]
    const model = judged({ tookMs: 310, calls })
    expect(linkOf(model).periods[1]!.timeout).toEqual({ ms: 300, calls: 80, times: 1 })
    expect(waitsOf(model.report)[0]!.text).toMatch(/^web gave up on db after 300\sms without an answer/)
  })

  it('has a retry if the statement that was given up is sent more often than in the baseline', () => {
    const again = ORDER.map((call) => ({ ...call, afterMs: 302 }))
    const model = judged({ tookMs: 310, calls: [...ORDER.slice(0, 2), statement('COMMIT', GIVEN_UP), ...again] })
    expect(linkOf(model).periods[1]!.timeout).toMatchObject({ ms: 300, retried: true })
    expect(waitsOf(model.report)[0]!.text).toMatch(/^web gave up on db after 300\sms.*, and sent the statement again;/)
  })

  it('has no retry because a ROLLBACK is given up too', () => {
    const rollback = statement('ROLLBACK', GIVEN_UP)
    const model = judged({ tookMs: 310, calls: [rollback, rollback, statement('BEGIN', GIVEN_UP)] })
    expect(linkOf(model).periods[1]!.timeout).toMatchObject({ ms: 300 })
    expect(linkOf(model).periods[1]!.timeout).not.toHaveProperty('retried')
  })

  it.each([
    ['database-error', { error: 'deadlock' }, { ending: 'injected', error: '40P01' }, 'error-answers'],
    [
      'database-error',
      { error: 'too-many-connections' },
      { ending: 'injected', error: '53300', isLogin: true },
      'error-answers',
    ],
    ['lost-call', { as: 'reset' }, { ending: 'cut' }, 'error-answers'],
    ['lost-call', { as: 'silence' }, GIVEN_UP, 'no-answer'],
    ['lost-answer', { as: 'reset' }, { ending: 'cut' }, 'error-answers'],
    ['lost-answer', { as: 'silence' }, GIVEN_UP, 'no-answer'],
    ['stalled-answer', {}, GIVEN_UP, 'no-answer'],
    ['cut-answer', {}, { ending: 'cut' }, 'error-answers'],
  ] as const)('under %s %j with calls like %j is diagnosed as %s, which is right', (kind, values, call, cause) => {
    const underFault = { tookMs: 310, failure: { status: 500, error: '500' }, calls: [statement('BEGIN', call)] }
    const { diagnosis } = judged(underFault, 'postgresql', [], { kind, values })
    expect(diagnosis!.truth).toMatchObject([{ cause, said: { cause, isRight: true } }])
  })

  it('has that timeout too if other statements waited behind the one that reached it', () => {
    const behind = [200, 100].map((tookMs) => statement('BEGIN', { ending: 'given-up', tookMs, isBehind: true }))
    const calls = [statement('BEGIN', { ending: 'given-up', tookMs: 300 }), ...behind]
    expect(linkOf(judged({ tookMs: 310, calls })).periods[1]).toMatchObject({ given_up: 80, timeout: { ms: 300 } })
  })

  it('has no long wait because of a command that waits for work', () => {
    const waitOf = (request: string) =>
      linkOf(judged({ calls: [statement(request, { protocol: 'redis', tookMs: 2_000 })] }, 'redis')).periods[1]!
        .waited_ms
    expect([waitOf('BRPOP jobs'), waitOf('GET order:*')]).toEqual([undefined, 2_000])
  })
})

describe('data that the tap could not read', () => {
  it('is named beside the statements of a database', () => {
    const model = judged({ calls: ORDER }, 'postgresql', unread('tls'))
    expect(linkOf(model)).toMatchObject({ protocol: 'postgresql', unread: 'tls' })
    expect(JSON.stringify(callsSection(model))).toContain('Some connections on web→db use TLS')
  })

  it('leaves a link of unknown protocol with bytes, even if some calls were read', () => {
    const model = judged({ calls: ORDER }, 'tcp', unread('other'))
    expect(linkOf(model)).not.toHaveProperty('protocol')
    expect(linkOf(model).periods[0]).not.toHaveProperty('calls')
    expect(JSON.stringify(callsSection(model))).toContain('web→db uses a protocol that the lab can’t read')
  })
})

it('a link is stored with a bounded number of shapes, and keeps those that it has', () => {
  const stored: Call[] = []
  const store = { append: (_run: string, _kind: string, records: Call[]) => stored.push(...records) }
  const recorder = new Recorder(store as unknown as Store, 'run', () => undefined)
  const tables = [...Array(6_000).keys(), 0]
  recorder.addCalls(
    tables.map((table) => callAt(0, statement(`DELETE FROM t${table}`))),
    new Secrets(),
    false,
  )
  recorder.close()
  expect(new Set(stored.map(({ request }) => request)).size).toBe(5_001)
  expect(stored.slice(-2).map(({ request }) => request)).toEqual(['DELETE …', 'DELETE FROM t0'])
})
