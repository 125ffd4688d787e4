/** A gate fails a change that is worse, and no other. */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { describeGate, gateSummary, reasonsOf } from '@shared/result/studies/gate'
import type { RepeatModel } from '@shared/result/studies/repeat'
import type { ExpectationResult, Report } from '@shared/run/report'
import { type GateBaseline, canChange, type GatedPlan, gatePlan, worst } from '@shared/run/studies/gate'
import { tellGitHub } from '../../../src-main/cli/github'
import { toleranceOptions } from '../../../src-main/cli/tolerance'
import { baselineOf, formatBaselines, parseBaselines } from '../../../src-main/studies/repeat/baseline'
import { renderGateJunit, renderJunit, renderRepeatJunit } from '../../../src-main/report/junit'
import { markdownOf } from '../../../src-main/report/markdown'
import { newFolder } from '../../folder'
import { schemaProblems } from './junit-schema'
import { repeated, runOf } from './repeated'

/** Reads `--worse-by` and `--least-difference`. */
const toleranceOf = (worseBy: string | undefined, least: string) => ({
  worseBy: toleranceOptions['worse-by'].read(worseBy === undefined ? [] : [worseBy], '--worse-by'),
  least: toleranceOptions['least-difference'].read([least], '--least-difference')!,
})

const host = {
  os: 'Linux 6',
  cpu: 'a',
  cores: 2,
  node: '24',
  toxiproxy: '2',
  raft: 'faultline 1',
  system: 'faultline 1',
}
const recoveries = (ms: readonly (number | null)[], more?: Partial<Report>): RepeatModel =>
  repeated(ms.map((one, i) => runOf(i + 1, one, more)))
const around = (ms: number, count: number): number[] =>
  Array.from({ length: count }, (_, i) => ms + 10 * (i - count / 2))
/** The first seeds, which a gate shares with it, have the middle values. */
const middleFirst = around(200, 20).toSorted((a, b) => Math.abs(a - 195) - Math.abs(b - 195))
const baseline: GateBaseline = baselineOf(recoveries(middleFirst), host)
const gated = (model: RepeatModel, before: GateBaseline | null = baseline): GatedPlan =>
  gatePlan('plan.yaml', model.result, before)

describe('if seeds differ much, runs are compared with those of the same seed', () => {
  const rest = around(200, 15)
  const hardFirst = [500, 520, 540, 560, 580]
  const saved = (ms: number[]): GateBaseline =>
    parseBaselines(formatBaselines([baselineOf(recoveries(ms), host)]), '')[0]!
  const answerOf = (ms: number[], before: GateBaseline) =>
    gated(recoveries(ms), before).expectations[0]!.baseline!.answer

  it('so that a plan passes whose first seeds are the hard ones', () => {
    expect(answerOf(hardFirst, saved([...hardFirst, ...rest]))).toBe('not worse')
  })

  it('so that a slower plan fails whose first seeds are the easy ones', () => {
    expect(answerOf([190, 205, 200, 215, 210], saved([20, 25, 30, 35, 40, ...rest]))).toBe('worse')
  })

  it('unless the baseline is from an earlier version, which has no seeds', () => {
    const expectations = baseline.expectations.map(({ seeds: _, ...one }) => one)
    expect(answerOf(around(400, 5), { ...baseline, expectations })).toBe('worse')
  })
})

describe('compared with a saved baseline, a plan', () => {
  it('whose service takes twice as long to recover fails, although it meets its limit', () => {
    const plan = gated(recoveries(around(400, 5)))
    expect(plan).toMatchObject({
      answer: 'failed',
      expectations: [
        { limit: 'passed', baseline: { answer: 'worse', median: 195, margin: 97.5 } },
        { answer: 'passed' },
        { answer: 'passed', baseline: null },
      ],
    })
    expect(plan.expectations[0]!.baseline!.difference).toBeCloseTo(200, 0)
    expect(reasonsOf(plan)).toEqual([
      {
        expectation: 0,
        text: expect.stringMatching(/^recovery of crash-1 is worse than the saved baseline: 395 ms, before 195 ms\./),
      },
    ])
  })

  it.each([
    ['as good', 200],
    ['worse by less than the margin', 240],
    ['better', 50],
  ])('that is %s passes', (_what, ms) => {
    expect(gated(recoveries(around(ms, 5))).answer).toBe('passed')
  })

  it('that never recovers in most runs fails', () => {
    expect(gated(recoveries([null, null, null, 200, 210])).answer).toBe('failed')
  })

  it('with too few runs has no answer, and says how many would decide', () => {
    const plan = gated(recoveries([150, 400]))
    expect(plan).toMatchObject({
      answer: 'open',
      expectations: [{ baseline: { answer: 'unclear', runs_needed: expect.any(Number) } }, {}, {}],
    })
    expect(canChange(plan)).toBe(true)
  })

  it('whose availability falls fails: larger values are better there', () => {
    const runs = Array.from({ length: 6 }, (_, i) => runOf(i + 1, 200))
    for (const { report } of runs) report.expectations[1]!.observed = 0.96 - report.plan.seed / 1_000
    expect(gated(repeated(runs))).toMatchObject({
      expectations: [{ answer: 'passed' }, { answer: 'failed', baseline: { answer: 'worse' } }, {}],
    })
  })
})

describe('without a baseline', () => {
  it('the median run decides about a limit', () => {
    expect(gated(recoveries([100, 100, 100, 100, 3_000]), null).answer).toBe('passed')
    expect(gated(recoveries([100, 100, 3_000, 3_000, 3_000]), null)).toMatchObject({
      answer: 'failed',
      expectations: [{ limit: 'failed' }, {}, {}],
    })
  })

  it('one history that is not linearizable is enough, and no more runs follow', () => {
    const models = Array.from({ length: 5 }, (_, i) => runOf(i + 1, 100))
    models[2]!.report.expectations[2] = { metric: 'linearizable', expected: 'ok', observed: 'violated', held: false }
    const plan = gated(repeated(models), null)
    expect([plan.answer, canChange(plan)]).toEqual(['failed', false])
  })

  it.each([
    ['all of whose runs were disturbed', recoveries([100, 100], { valid: false })],
    ['without expectations', repeated([1, 2].map((seed) => runOf(seed, 100, { expectations: [] })))],
  ])('a plan %s has no answer, and a reason', (_what, model) => {
    const plan = gated(model, null)
    expect(plan.answer).toBe('open')
    expect(reasonsOf(plan)[0]).toMatchObject({ expectation: null })
  })
})

describe('the least difference that counts', () => {
  const measured = (metric: string, expected: string, values: readonly number[]): RepeatModel =>
    repeated(
      values.map((observed, i) => runOf(i + 1, 0, { expectations: [{ metric, expected, observed, held: true }] })),
    )
  /** Returns values from 10 % below to 10 % above. */
  const near = (value: number, count: number): number[] =>
    Array.from({ length: count }, (_, i) => value * (0.9 + (0.2 * i) / (count - 1)))
  const compared = (metric: string, expected: string, before: number[], now: number[], tolerance = {}): GatedPlan =>
    gatePlan(
      '',
      measured(metric, expected, now).result,
      baselineOf(measured(metric, expected, before), host),
      tolerance,
    )

  it.each([
    ['latency.p50', '<= 300ms', near(5, 5), near(49, 5), 'failed'],
    ['latency.p50', '<= 300ms', near(5, 20), near(10, 5), 'failed'],
    ['latency.p50', '<= 300ms', near(5, 20), near(6, 5), 'passed'],
    ['latency.p50', '<= 300ms', near(0.3, 20), near(0.9, 5), 'passed'],
    ['availability', '>= 95%', Array(20).fill(1), Array(5).fill(0.996), 'failed'],
    ['availability', '>= 95%', Array(20).fill(1), Array(5).fill(1), 'passed'],
    ['attempts', '<= 3', Array(20).fill(1), near(1.9, 5), 'failed'],
    ['elections', '<= 3', Array(20).fill(1), Array(5).fill(2), 'failed'],
    ['elections', '<= 3', Array(20).fill(0), Array(5).fill(0), 'passed'],
    ['goodput', '>= 0.1/s', near(1.2, 20), near(0.3, 5), 'failed'],
  ])('follows from the metric: %s %s (%#)', (metric, expected, before, now, answer) => {
    expect(compared(metric, expected, before, now).answer).toBe(answer)
  })

  it('grows with the spread of the baseline, but not with one outlier', () => {
    const marginOf = (before: number[]): number | undefined =>
      compared('latency.p99', '<= 9s', before, near(20, 5), { worseBy: 0.1 }).expectations[0]!.baseline?.margin
    expect(marginOf([5, 10, 20, 40, 80])).toBe(30)
    expect(marginOf([20, 20, 20, 20, 3_000])).toBe(2)
  })

  it('can be set for a unit, and for one metric', () => {
    const answerWith = (least: string): string =>
      compared('latency.p50', '<= 300ms', near(5, 20), near(49, 5), toleranceOf(undefined, least)).answer
    expect(['100ms', '20ms', '100ms,latency.p50=20ms', '1%,recovery=1s'].map(answerWith)).toEqual([
      'passed',
      'failed',
      'failed',
      'failed',
    ])
    expect(toleranceOf('10%', ' 0.5 s, 0.2% ,2/s,elections = 2,latency.p99=0ms')).toEqual({
      worseBy: 0.1,
      least: { duration: 500, ratio: 0.002, rate: 2, elections: 2, 'latency.p99': 0 },
    })
  })

  it.each(['5', '-5ms', 'soon', '', 'latency.p50=5%', 'latency.p5=5ms', 'linearizable=ok'])('can’t be %j', (least) => {
    expect(() => toleranceOf(undefined, least)).toThrow(/^--least-difference: "/)
  })
})

describe('what was not compared', () => {
  const model = recoveries(around(200, 5))
  const withoutRecovery = { ...baseline, expectations: baseline.expectations.slice(1) }
  afterEach(() => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
  })

  it.each([
    [null, 'Nothing was compared with a saved baseline.', 'the gate ran without a saved baseline'],
    [
      'not in baseline' as const,
      'Nothing was compared with a saved baseline.',
      'the saved baseline has no plan with this title',
    ],
    [withoutRecovery, '1 expectation was not compared with a saved baseline.', 'recovery of crash-1 was not compared'],
  ])('is named in summary, JUnit and annotation of a gate that passed (%#)', (given, summary, reason) => {
    const plans = [gatePlan('plan.yaml', model.result, given)]
    const gate = { answer: plans[0]!.answer, summary: gateSummary(plans), seconds: 1, plans }
    expect(gate).toMatchObject({ answer: 'passed', summary: `The plan passed. ${summary}` })
    expect(markdownOf(describeGate(gate, [model]))).toContain(reason.replace('of crash-1', 'for the crash of n2'))
    expect(renderGateJunit(plans, [model])).toContain(reason)
    const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    vi.stubEnv('GITHUB_ACTIONS', 'true')
    vi.stubEnv('GITHUB_STEP_SUMMARY', '')
    tellGitHub(gate, [{ name: 'absent.yaml', text: '', plan: null as never }])
    expect(written.mock.calls).toEqual([[expect.stringMatching(new RegExp(`^::warning::Leader crash: .*${reason}`))]])
  })

  it('or judged has a skipped case in JUnit, and an annotation', () => {
    const blind: Partial<Report> = { blind_spots: [{ kind: 'unchecked-writes', names: ['put'], sentence: 'Unread.' }] }
    const runs = recoveries(around(200, 5), blind)
    const plans = [gated(runs)]
    for (const xml of [renderJunit(runOf(1, 200, blind)), renderRepeatJunit(runs), renderGateJunit(plans, [runs])]) {
      expect(xml).toMatch(/name="not judged"[^>]*><skipped message="Not everything was judged\. Unread\./)
      expect(xml).toContain('failures="0" errors="0"')
    }
    const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    vi.stubEnv('GITHUB_ACTIONS', 'true')
    vi.stubEnv('GITHUB_STEP_SUMMARY', '')
    const gate = { answer: plans[0]!.answer, summary: gateSummary(plans), seconds: 1, plans }
    tellGitHub(gate, [{ name: 'absent.yaml', text: '', plan: null as never }])
    expect(written.mock.calls).toEqual([['::warning::Leader crash: Not everything was judged. Unread.\n']])
  })

  it('is nothing if the baseline has every value', () => {
    expect(gateSummary([gated(model)])).toBe('The plan passed.')
  })
})

describe('the file of a baseline', () => {
  it('is read back as it was written', () => {
    expect(parseBaselines(formatBaselines([baseline]), 'baseline.json')).toEqual(JSON.parse(JSON.stringify([baseline])))
  })

  it('is still compared if an earlier version wrote it', () => {
    const expectations = [{ metric: 'recovery', fault: 'crash-1', values: [...around(200, 19), null] }]
    const plans = [{ title: 'Leader crash', saved: '2026-12-24T01:00:00.000Z', host, planText: '', expectations }]
    const [saved] = parseBaselines(JSON.stringify({ baseline: 1, plans }), 'baseline.json')
    expect([200, 400].map((ms) => gated(recoveries(around(ms, 5)), saved).answer)).toEqual(['passed', 'failed'])
  })

  it.each(['', '{}', '{"baseline": 2, "plans": []}', '[1]'])('is refused if it is %j', (text) => {
    expect(() => parseBaselines(text, 'x.json')).toThrow(/x\.json is not a saved baseline/)
  })
})

describe('a gate of two plans', () => {
  const models = [recoveries(around(400, 5)), recoveries(around(200, 5))]
  const plans = models.map((model) => gated(model))
  const gate = { answer: worst(plans.map(({ answer }) => answer)), summary: gateSummary(plans), seconds: 90, plans }
  const dir = newFolder()
  afterEach(() => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
  })

  it('names the plan that failed first, and gives the reason', () => {
    expect(markdownOf(describeGate(gate, models))).toMatch(
      /^# Gate\n[^]*## ✕ FAILED\n\n\*\*Leader crash failed\. Time to recover[^]*\| ✕ failed \| Leader crash \| 5 of 5 \| Time to recover after the crash of n2 began is worse/,
    )
  })

  it('has a suite for each plan in JUnit', () => {
    const xml = renderGateJunit(plans, models)
    expect(schemaProblems(xml)).toEqual([])
    expect(xml.match(/<testsuite /g)).toHaveLength(2)
    expect(xml).toMatch(/<testsuites name="faultline" tests="6" failures="1" errors="0"/)
  })

  it('appears on GitHub in the summary, and beside the line of the plan', () => {
    const file = join(dir, 'plan.yaml')
    const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    for (const [name, value] of Object.entries({
      GITHUB_ACTIONS: 'true',
      GITHUB_STEP_SUMMARY: `${dir}-summary.md`,
      GITHUB_WORKSPACE: dir,
    }))
      vi.stubEnv(name, value)
    const text = 'title: x\nexpect:\n  - { metric: recovery }\n'
    tellGitHub(
      gate,
      plans.map(() => ({ name: file, text, plan: null as never })),
    )
    expect(existsSync(`${dir}-summary.md`) && readFileSync(`${dir}-summary.md`, 'utf8')).toContain('FAILED')
    rmSync(`${dir}-summary.md`)
    expect(written.mock.calls.map(([line]) => line)).toEqual([
      expect.stringMatching(/^::error::Leader crash: recovery of crash-1 is worse.*95 %25/),
    ])
  })
})

describe('a latency that falls on failed requests', () => {
  const p99 = { metric: 'latency.p99', expected: '<= 500ms' }
  const runsOf = (one: Pick<ExpectationResult, 'observed' | 'held' | 'on_failure' | 'failed_share'>): RepeatModel =>
    recoveries(around(200, 8), { expectations: [{ ...p99, ...one }], verdict: one.held ? 'HELD' : 'NOT_HELD' })
  const healthy = runsOf({ observed: 5, held: true })
  const failing = runsOf({ observed: 3_000, held: false, on_failure: true, failed_share: 0.014 })
  const saved = (model: RepeatModel) => parseBaselines(formatBaselines([baselineOf(model, host)]), 'b.json')[0]!
  const textOf = (plan: GatedPlan): string =>
    markdownOf(describeGate({ answer: plan.answer, summary: gateSummary([plan]), seconds: 1, plans: [plan] }))

  it('fails the gate with the share of failures, not with a time', () => {
    const plan = gated(failing, saved(healthy))
    expect(reasonsOf(plan).map(({ text }) => text)).toEqual([
      'In 8 of 8 runs, latency.p99 <= 500ms was missed: 1.4 % of the requests failed.',
      'latency.p99 is worse than the saved baseline: missed: 1.4 % of the requests failed, before 5 ms.',
    ])
    expect(textOf(plan) + renderGateJunit([plan], [failing])).not.toMatch(/\b(3|3\.00|2\.99) s\b/)
  })

  it('in some runs of the baseline does not widen the tolerance', () => {
    const [failures, values] = [
      { above_ms: 5, least_share: 0.02, most_share: 0.02 },
      [5, 5, 5, 5, 5, 3_000, 3_000, 3_000],
    ]
    const mixed = { ...saved(healthy), expectations: [{ metric: p99.metric, values, failures }] }
    expect(gated(healthy, mixed).expectations[0]!.baseline!.margin).toBe(2.5)
  })

  it('is no time in the baseline either', () => {
    const text = textOf(gated(healthy, saved(failing)))
    expect(text).toContain('| 5 ms | missed: 1.4 % of the requests failed |')
    expect(text).not.toMatch(/\b(3|3\.00|2\.99|1\.50) s\b/)
  })
})
