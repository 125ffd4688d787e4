/** Services that ran elsewhere hold only if something shows that requests have met the fault. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { ELSEWHERE } from '@shared/run/report'
import { judge } from '../../../src-main/judge/judge'
import { asRun } from '../../../src-main/export/elsewhere/judge'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { hostWith } from '../../../src-main/run/host'
import type { JournalMoment } from '../../../src-main/export/journal-entries'

const { description } = parseSystem(`system: 1
name: Store
settings: { wait: 1s }
services:
  web: { run: node web.mjs, env: { API: "http://\${api}", WAIT: "\${wait}" } }
  api: { run: node api.mjs, env: { DB: "http://\${db}" } }
  db: { run: node db.mjs }
  batch: { run: node batch.mjs, env: { MAIL: "http://\${mail}", DB: "http://\${db}" } }
  mail: { run: node mail.mjs }
  admin: { run: node admin.mjs }
requests:
  home: { to: web, http: GET / }
  buy: { to: web, http: GET /buy }
  audit: { to: admin, http: GET / }
`)

interface Experiment {
  /** from which second to which each `buy` fails, and takes 80 ms longer */
  failing?: [number, number]
  slow?: [number, number]
  seconds?: number
  moment?: Partial<JournalMoment>
  settings?: string
}

const START_MS = 1_000_000

/** `home` and `buy` alternate, and take 4 to 10 ms. The fault is applied from second 6 to 9 of 20. */
function judged(fault: string, { failing, slow, seconds = 20, moment, settings = '' }: Experiment = {}) {
  const planText = `faultline: 1
title: Store
cluster: { system: store.yaml, settings: { ${settings} } }
load: { rate: 20/s, mix: { home: 50, buy: 50 } }
phases: { warmup: 1s, baseline: 4s, faults: 6s, recovery: 9s }
timeline: [{ id: f, at: 1s, for: 3s, fault: ${fault} }]
expect: [{ metric: availability, is: ">= 85%" }]
`
  const operations = Array.from({ length: seconds * 20 }, (_, index) => {
    const [ms, op] = [index * 50, index % 2 === 0 ? 'home' : 'buy']
    const isIn = ([from, to] = [0, 0]): boolean => op === 'buy' && ms >= from * 1_000 && ms < to * 1_000
    const endMs = ms + 4 + (index % 7) + (isIn(slow) ? 80 : 0)
    return { client: 'a', op, outcome: isIn(failing) ? 'fail' : 'ok', start_ns: ms * 1e6, end_ns: endMs * 1e6 } as const
  })
  const times = { requestedMs: START_MS + 6_000, effectiveMs: START_MS + 6_000, endedMs: START_MS + 9_000 }
  const faults: JournalMoment[] = [{ id: 'f', ...times, evidence: { kind: 'applied', text: '' }, ...moment }]
  const given = { planText, seed: 1, startedWallMs: START_MS }
  const written = parsePlan(planText, () => ({ description: description! })).plan!
  const { plan, ...records } = asRun({ ...given, plan: written, operations, faults })
  const header = { ...given, run: 'r', title: '', planSha256: '', host: hostWith('–', ELSEWHERE), version: '', lab: '' }
  const unrecorded = { acks: [], nodeSamples: [], labSamples: [], probes: [], intervals: [], calls: [], traffic: [] }
  const { report } = judge({ ...records, ...unrecorded, header }, plan)
  return { ...report, said: String(report.summary) }
}

const ERRORS = 'http-error, target: web->api'
const DELAY = 'latency, latency: 80ms, target: web->api'
const LIMIT = 'bandwidth, rate: 1KB/s, target: web<->api'
const STATED = { moment: { isStated: true } } as const

it.each<[string, Experiment]>([
  ['crash, target: db', {}],
  ['partition, mode: drop, target: db', {}],
  ['latency, latency: 80ms, path: client, target: web', {}],
  ['crash, target: mail', { failing: [6, 9] }],
  [ERRORS, { failing: [6, 9] }],
  [ERRORS, STATED],
  [DELAY, { slow: [6, 9] }],
  [DELAY, STATED],
  [LIMIT, { slow: [6, 9] }],
])('%s holds with %j', (fault, experiment) => {
  expect(judged(fault, experiment)).toMatchObject({ verdict: 'HELD', said: expect.not.stringMatching(/could not/) })
})

it.each<[string, string, Experiment]>([
  ['crash, target: mail', 'mail', {}],
  ['crash, target: mail', 'mail', STATED],
  ['crash, target: mail', 'mail', { failing: [11, 12] }],
  ['crash, target: admin', 'admin', {}],
  ['partition, mode: drop, target: db->batch', 'batch', {}],
  ['http-error, target: batch->db', 'batch', STATED],
])('%s is not exercised, since no request leads to %s (%j)', (fault, service, experiment) => {
  expect(judged(fault, experiment)).toMatchObject({
    verdict: 'INCONCLUSIVE',
    faults: [{ unexercised: true }],
    said: expect.stringContaining(`no request was seen to lead to ${service}`),
  })
})

it.each<[string, Experiment]>([
  [ERRORS, {}],
  [ERRORS, { failing: [11, 12] }],
  [ERRORS, { failing: [7, 7.1] }],
  [ERRORS, { slow: [6, 9] }],
  [DELAY, {}],
  [DELAY, { slow: [7, 7.3] }],
  [DELAY, { slow: [11, 14] }],
  [DELAY, { slow: [5, 20] }],
  [DELAY.replace('80ms', '1s'), { slow: [6, 9] }],
  [LIMIT, {}],
])('%s has no confirmed effect with %j', (fault, experiment) => {
  const { verdict, faults, said } = judged(fault, experiment)
  expect([verdict, faults[0]!.unexercised]).toEqual(['INCONCLUSIVE', undefined])
  expect(said).toContain('clients saw no effect')
})

describe('the outage of one request among others', () => {
  it('counts after the planned end', () => {
    expect(judged('crash, target: db', { seconds: 60, failing: [22, 60] }).verdict).toBe('NOT_HELD')
    expect(judged('crash, target: db', { seconds: 60 }).requests).toEqual(judged('crash, target: db').requests)
  })

  it('shows the effect of a step only if it begins during the step', () => {
    const moment = { evidence: { kind: 'scheduled', text: '' } } as const
    expect(judged('crash, target: db', { moment, failing: [6, 9] }).verdict).toBe('HELD')
    expect(judged('crash, target: db', { moment, failing: [5, 9] }).verdict).toBe('INCONCLUSIVE')
  })
})

it('a fault was too short if one of its objects ended early', () => {
  const endedAt = (ms: number) => judged('crash, target: db', { moment: { firstEndedMs: START_MS + ms } })
  expect(endedAt(6_250).said).toContain('only 250ms of the planned 3s')
  expect(endedAt(8_900).verdict).toBe('HELD')
})

it("names the plan's settings, which nobody has checked", () => {
  expect(judged('crash, target: db', { settings: 'wait: 2s' }).said).toContain(
    'Faultline could not check that the services ran with wait: 2s.',
  )
})
