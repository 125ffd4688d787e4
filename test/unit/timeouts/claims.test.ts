/** A result claims only what was seen of each call, and says why it has ended. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parsePlan } from '@shared/plan/parse'
import type { ProtocolName } from '@shared/protocols/protocols'
import { waterfallsOf } from '@shared/result/charts/waterfall'
import { adviceFor } from '@shared/result/opening/advice'
import type { RunEnd } from '@shared/run/report'
import type { RoundCall, Target } from '@shared/run/records/round'
import type { CallTimeouts } from '@shared/timeouts/timeouts'
import { judge } from '../../../src-main/judge/judge'
import { openStore } from '../../../src-main/store/store'
import { measureCall } from '../../../src-main/timeouts/analysis/calls'
import { measureDeadline } from '../../../src-main/timeouts/analysis/deadlines'
import { findFlags } from '../../../src-main/timeouts/analysis/flags'
import { judgeTimeouts } from '../../../src-main/timeouts/analysis/judge'
import { nestCalls } from '../../../src-main/timeouts/analysis/nesting'
import type { Survey } from '../../../src-main/timeouts/analysis/survey'
import { traceRound } from '../../../src-main/timeouts/analysis/traces'
import { damageOnLink } from '../../../src-main/timeouts/analysis/uses'
import { unpackRecord } from '../../records/records'
import { after, link, measured, nested, noneWithin } from '../report/timeouts'

/** @param requests by name: the calls of one sending without a fault */
function surveyOf(requests: Record<string, object[]>, asked: object[] = []): Survey {
  const usual = Object.entries(requests).map(([request, calls]) => {
    const sending = { request, to: 'web', atMs: 0, answer: { tookMs: 5 } }
    return [request, { traces: [{ sending, calls }] }] as const
  })
  return { requests: new Map(usual), asked, targets: [], background: new Set() } as unknown as Survey
}

describe('an inner deadline', () => {
  /** @param pairs the outer and the inner deadline in each request */
  function deadlineOf(...pairs: [number, number][]) {
    const inner = { link: 'api->store', call: 'GET /item', protocol: 'grpc' }
    const callsOf = ([outerMs, deadlineMs]: [number, number]) => [
      { ...inner, atMs: 2, deadlineMs, parent: { link: 'web->api', atMs: 0, deadlineMs: outerMs } },
    ]
    const survey = surveyOf(Object.fromEntries(pairs.map((pair, i) => [`r${i}`, callsOf(pair)])))
    return measureDeadline(survey, { ...inner, request: 'r0' } as Target)!
  }

  function flagsOf(ms: number, call: Partial<CallTimeouts>): string[] {
    const links = [link('web->api', after(1_003)), link('api->store', after(ms), call)]
    return findFlags(measured(links, {}, [nested('web->api', 0), nested('api->store', 1)])).map(({ kind }) => kind)
  }

  it('is not flagged if it is the rest of the outer one less a margin', () => {
    expect(flagsOf(962, { deadline: deadlineOf([1_010, 961]) })).toEqual([])
    expect(flagsOf(962, {})).toEqual(['inner-timeout'])
  })

  it('is not held against the outer deadline of another request if it follows both', () => {
    expect(flagsOf(2_500, { deadline: deadlineOf([3_010, 2_510], [1_010, 510]) })).toEqual([])
    expect(flagsOf(2_500, { deadline: deadlineOf([3_010, 2_510], [1_010, 2_510]) })).toEqual(['inner-timeout'])
  })

  it('is a timeout of its own if it is much shorter, or if a setting proves that', () => {
    expect(deadlineOf([1_010, 900]).outer!.inner).toBe('shorter')
    const setting = { name: 'STORE_MS' } as CallTimeouts['setting']
    expect(flagsOf(962, { deadline: deadlineOf([1_010, 961]), setting })).toEqual(['inner-timeout'])
  })
})

describe('the waterfall of a store', () => {
  /** Only the call `timed` was measured. */
  function rowsOf(protocol: ProtocolName, ...calls: Partial<RoundCall>[]) {
    const parent = { atMs: 0, tookMs: 5, ending: 'answered' }
    const usual = { link: 'web->db', protocol, kind: 'write', ending: 'answered', atMs: 1, tookMs: 1, parent }
    const survey = surveyOf({
      show: calls.map((call) => ({ ...usual, ...call })),
      other: [{ ...usual, call: 'timed' }],
    })
    const links = [link('web->db', noneWithin(4_000), { call: 'timed' }, { protocol }), link('web->api', after(400))]
    const timeouts = measured(links, {}, [nested('web->api', 0), ...nestCalls(survey, ['show'])[0]!.calls])
    const [, ...rows] = waterfallsOf(timeouts)[0]!.rows
    return rows.map(({ call, timeout, bars, remarks }) => [call, timeout, bars.length, ...remarks])
  }

  it('lends no figure to another call if clients set a timeout for each', () => {
    expect(rowsOf('mongodb', { call: 'ping', kind: 'housekeeping' }, { call: 'other' }, { call: 'timed' })).toEqual([
      ['other', 'not measured', 0],
      ['timed', 'none within 4 s', 1],
    ])
  })

  it('marks a figure that it takes from another statement', () => {
    expect(rowsOf('postgresql', { call: 'other' })).toEqual([['other', 'none within 4 s', 1, 'assumed from timed']])
  })

  it.each(['amqp', 'mongodb', 'redis'] as const)(
    'gives no wait to a call that asks for no answer in %s',
    (protocol) => {
      expect(rowsOf(protocol, { call: 'other', ending: 'sent' })).toEqual([['other', 'waits for no answer', 0]])
    },
  )
})

it('has no wait for a connection that a pool may have decided, until that was asked about alone', () => {
  const target = {
    link: 'web->db',
    call: 'SELECT item',
    request: null,
    behind: [],
    atMs: 2,
    usualMs: 1,
    nextMs: 2,
    outerMs: 4,
  }
  const connectWith = (isAlone: boolean) => {
    const [question, answer] = [
      { kind: 'connect', target },
      { outcome: 'fail', tookMs: 120 },
    ]
    const sendings = [{ request: 'order', to: 'web', atMs: 0, question, answer, isAlone }]
    const polled = { afterMs: 5, lastSeenMs: 4_000 }
    const calls = [{ link: target.link, call: target.call, atMs: 10, tookMs: 1, ending: 'open', hitFor: 0, polled }]
    const { traces } = traceRound({ sendings, calls, tookMs: 4_000 } as never, new Set())
    return measureCall(surveyOf({}, traces), target as never).waits.connect?.seen
  }
  expect([connectWith(false), connectWith(true)]).toEqual([undefined, 'went-on'])
})

it('a brief measurement has the exit of a consumer whose delivery was reset', () => {
  const target = { link: 'worker->broker', call: 'deliver jobs', request: 'order', noWait: 'pushed', usualMs: 1 }
  function damageWith(isBrief: boolean) {
    const sending = { request: 'order', isBrief, question: { kind: 'reset', target } }
    const trace = { sending, root: null, hits: [{}], exits: [{ service: 'worker', atMs: 20 }] }
    return damageOnLink({ ...surveyOf({ order: [] }, [trace]), askedOfLinks: [] }, target.link, [])
  }
  expect(damageWith(true)).toMatchObject([{ request: 'order', after: { reset: { exited: ['worker'] } } }])
  expect(damageWith(false)).toEqual([])
})

function opened(record: string) {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-test-'))
  const store = openStore(unpackRecord(record, folder))
  onTestFinished(() => {
    store.close()
    rmSync(folder, { recursive: true })
  })
  const records = store.openRecords(store.listRuns(() => false)[0]!.run)
  return { records, plan: parsePlan(records.header.planText, noDescriptions).plan! }
}

it.each([
  ['the caller', ['web'], ['web->cache']],
  ['another service', ['brittle'], []],
  ['no service', [], []],
])('closed idle connections are blamed only for an exit of their caller: %s exits', (_who, services, links) => {
  const { records, plan } = opened('timeouts/failures')
  const end = records.rounds!.at(-1)!
  const exits = services.map((service) => ({ service, atMs: 20 }))
  const rounds = records.rounds!.toSpliced(-1, 0, { ...end, purpose: 'aside', closed: 'web->cache', exits })
  const judged = judgeTimeouts(plan, rounds, 'COMPLETED')
  expect(judged.links.filter((one) => one.exits_when_closed).map((one) => one.link)).toEqual(links)
  expect(judged.not_measured).toEqual([])
})

describe('a measurement that ends early', () => {
  function judgeUnfinished(end: RunEnd, record = 'timeouts/mistakes') {
    const { records, plan } = opened(record)
    const rounds = records.rounds!.filter(({ purpose }) => purpose !== 'end')
    return judge({ ...records, rounds, closing: { ...records.closing!, end } }, plan)
  }

  it('counts its flags, and names the budget and how to raise it', () => {
    const model = judgeUnfinished('COMPLETED')
    expect(String(model.report.summary)).toMatch(
      /^INCONCLUSIVE: Found 8 flags on \d links so far\. The budget of .+ was used up/,
    )
    expect(String(adviceFor(model))).toMatch(/^Fix the flags.*--set timeouts\.budget=/)
  })

  it('is inconclusive with `ask: failures` too, and keeps its facts', () => {
    const { verdict, timeouts } = judgeUnfinished('COMPLETED', 'timeouts/failures').report
    expect([verdict, String(timeouts!.inconclusive)]).toEqual(['INCONCLUSIVE', expect.stringMatching(/^The budget/)])
    expect(timeouts!.uses).not.toEqual([])
  })

  it('does not blame the budget if it was stopped', () => {
    expect(String(judgeUnfinished('CANCELED').report.summary)).toMatch(/Found 8 flags.*The measurement ended early/)
  })
})
