/** People see how long clients really waited. Only limits count a failed request as timed out. */
import { describe, expect, it } from 'vitest'
import { filmOf } from '@shared/film/film'
import { stateAt } from '@shared/film/state'
import type { Expectation, Slo } from '@shared/plan/plan'
import { chartsOf } from '@shared/result/charts/timeline'
import { keyFigures, observedText } from '@shared/result/outcome'
import { figuresOf } from '@shared/result/runs'
import { describeRepeat, spreadText } from '@shared/result/studies/repeat'
import { repeatOf } from '@shared/result/studies/repeat-summary'
import { failuresText } from '@shared/result/words/times'
import type { OperationRecord } from '@shared/run/records/operation'
import { ELSEWHERE, type Report, type ReportModel } from '@shared/run/report'
import { withKnownTimes, withRecordedTimes } from '../../../src-main/judge/earlier-times'
import { judge } from '../../../src-main/judge/judge'
import { terminalSummary, summaryOfDocument } from '../../../src-main/cli/summary'
import { textFormats } from '../../../src-main/report/formats'
import { expectation, load, plan, records, REFUSED, timedOut } from './run'

type Change = (ms: number) => Partial<OperationRecord>

const after = (ms: number, tookMs: number) => ({ settled_ns: (ms + tookMs) * 1e6, end_ns: (ms + tookMs) * 1e6 })
const failsFast: Change = (ms) => ({ ...REFUSED, ...after(ms, 0.5) })
/** 90 of the 4,500 measured requests are changed. All others succeed after 2 ms; the client's time limit is 3 s. */
const outage = (change: Change) => load((_, ms) => (ms >= 20_000 && ms < 20_900 ? change(ms) : {}))

const LATENCY = expectation('latency.p99', '<= 500ms', 500)
const RESPONSE = expectation('response.p99', '<= 500ms', 500)
const judged = (change: Change, expected = [LATENCY, RESPONSE], slos: Slo[] = []) =>
  judge(records({ operations: outage(change) }), plan({ expect: expected, slos }))
const texts = (report: Report) => report.expectations.map((one) => observedText(one, report))
const valuesOf = ({ timeline }: ReportModel, look: string): number[] => {
  const { points } = chartsOf(timeline, timeline)
    .flatMap(({ series }) => series)
    .find((one) => one.look === look)!
  return [...new Set(points.map(([, value]) => value).filter(Number.isFinite))]
}

const [healthy, fast, hanging] = [judged(() => ({})), judged(failsFast), judged(timedOut)]

describe('response times', () => {
  it('equal the latencies if no request failed', () => {
    expect(healthy.report.response_ms).toMatchObject({
      all: { p99: 2 },
      ok: { p99: 2 },
      failed: { requests: 0, max: null },
    })
    expect(texts(healthy.report)).toEqual(['2 ms', '2 ms'])
  })

  it('tell failing fast from hanging', () => {
    expect(fast.report.response_ms).toMatchObject({
      all: { p99: 2, max: 2, requests: 4_500 },
      ok: { p99: 2, requests: 4_410 },
      failed: { p50: 0.5, p99: null, max: 0.5, requests: 90 },
    })
    expect(hanging.report.response_ms).toMatchObject({ all: { p99: 4_000 }, ok: { max: 2 }, failed: { p50: 4_000 } })
    expect([fast, hanging].map(({ report }) => report.expectations[1]!.held)).toEqual([true, false])
    expect([fast, hanging].map((model) => failuresText(figuresOf(model).response))).toEqual([
      '2 % in 0.5 ms',
      '2 % in 4 s',
    ])
  })

  it('can be limited to a phase and to reads or writes', () => {
    const parts: Partial<Expectation>[] = [{ phase: 'baseline' }, { phase: 'faults', op: 'write' }, { op: 'read' }]
    const { report } = judged(
      timedOut,
      parts.map((part) => expectation('response.max', '<= 1s', 1_000, part)),
    )
    expect(report.expectations.map(({ observed }) => observed)).toEqual([2, 4_000, null])
  })

  it('are drawn with successes and failures apart', () => {
    expect(['p50', 'max', 'failed-p50', 'failed-max'].map((look) => valuesOf(fast, look))).toEqual([
      [2],
      [2],
      [0.5],
      [0.5],
    ])
    expect(['max', 'failed-p50'].map((look) => valuesOf(hanging, look))).toEqual([[2], [4_000]])
    expect(stateAt(filmOf(fast), 20_850)).toMatchObject({ maxMs: 2, failedShare: 0.9, failedMs: 0.5 })
  })

  it.each(['html', 'film', 'md', 'csv', 'junit'] as const)('replace the time limit in the %s report', (format) => {
    const text = textFormats[format](fast)
    expect(text).toContain('missed: 2 % of the requests failed')
    expect(text).not.toMatch(/[^\d.]3 s\b(?<!\bany 3 s)|,3000\b(?<!at="3000)/)
  })

  it('have a line for failures on the terminal, if there were any', () => {
    expect(terminalSummary(fast, 100)).toMatch(/^Time, ok .*\nTime, failed /m)
    expect(terminalSummary(healthy, 100)).not.toContain('Time, failed')
  })
})

describe('a latency', () => {
  it('keeps its value where it falls on a failed request, and people read the share of failures', () => {
    expect(fast.report.latency_ms.p99).toBe(3_000)
    expect(fast.report.expectations[0]).toMatchObject({
      observed: 3_000,
      held: false,
      on_failure: true,
      failed_share: 0.02,
    })
    expect(texts(fast.report)).toEqual(['missed: 2 % of the requests failed', '2 ms (2 % failed)'])
    expect(fast.report.summary).toContain('latency.p99 <= 500ms was missed: 2 % of the requests failed.')
  })

  it('is a time where it falls on a success, also on one that is slower than the time limit', () => {
    expect(texts(judged(failsFast, [expectation('latency.p90', '<= 5ms', 5)]).report)).toEqual(['2 ms (2 % failed)'])
    const slow = judged((ms) => (ms === 20_000 ? failsFast(ms) : after(ms, 3_500)), [LATENCY])
    expect(texts(slow.report)).toEqual(['3.50 s (0.022 % failed)'])
  })

  it('is not called missed if its limit is above the time limit', () => {
    const { report } = judged(failsFast, [expectation('latency.max', '<= 5s', 5_000)])
    expect(texts(report)).toEqual(['counted as timed out: 2 % of the requests failed'])
  })

  it('of a repeat is no time either, nor is the median between a success and a failure', () => {
    const reports = [healthy, fast].map(({ report }, seed) => ({
      ...report,
      run: `r${seed}`,
      valid: true,
      plan: { ...report.plan, seed },
    }))
    const result = repeatOf(
      { repeat: 'both', title: 'T', started: healthy.startedAt, end: 'COMPLETED', seeds: [0, 1] },
      reports,
    )
    expect(result.expectations[0]).toMatchObject({ values: [2, 3_000], worst: 3_000 })
    expect(spreadText(result.expectations[0]!)).toContain('worst missed: 2 % of the requests failed')
    const document = describeRepeat({ result, planText: '', tracks: [] })
    expect(summaryOfDocument(document)).not.toMatch(/\b(3|1\.50) s\b/)
    expect(JSON.stringify(document)).not.toContain('3000')
  })
})

describe('the chart of requests', () => {
  const slo: Slo = { name: 's', objective: 0.99, good: { outcome: 'ok', withinMs: 100, check: 'value' }, alerts: null }
  const lateOf = ({ timeline }: ReportModel) =>
    chartsOf(timeline, timeline)[0]!.series.find(({ look }) => look === 'late')!

  it('draws late requests apart from good ones', () => {
    const late = judged((ms) => after(ms, 300), [], [slo])
    expect(lateOf(late).name).toBe('late')
    expect(valuesOf(late, 'late')).toEqual([100])
    expect(Math.min(...valuesOf(late, 'ok'))).toBe(0)
    expect(valuesOf(healthy, 'late')).toEqual([])
  })

  it('does not call a wrong value late', () => {
    expect(lateOf(judged(() => ({ checked: false }), [], [slo])).name).toBe('late or wrong')
  })
})

describe('an imported history, which does not say when a client gave up', () => {
  function imported(expected: Expectation[], operations = outage(timedOut)): ReportModel {
    const given = records({ operations })
    const header = { ...given.header, host: { ...given.header.host, system: ELSEWHERE } }
    return judge({ ...given, header }, plan({ expect: expected }))
  }

  it('has no time for these requests', () => {
    const model = imported([])
    expect(model.report.response_ms).toMatchObject({
      all: { p50: 2, p99: null, max: null, untimed: 90 },
      ok: { p99: 2 },
      failed: { p50: null, requests: 90, untimed: 90 },
    })
    expect(valuesOf(model, 'failed-max')).toEqual([])
    expect(keyFigures(model.report)[1]).toMatchObject({
      value: null,
      note: 'successes: 2 ms; 2 % failed, 90 of them without a recorded time',
    })
  })

  it('has none in the diagnosis either', () => {
    const operations = load((_, ms) => (ms >= 20_000 && ms < 26_000 ? timedOut(ms) : {}))
    expect(JSON.stringify(judge(records({ operations }), plan()).diagnosis)).toContain('"value":4000')
    expect(JSON.stringify(imported([], operations).diagnosis)).not.toContain('"value":4000')
  })

  it('decides only the expectations that don’t depend on their time', () => {
    const { report } = imported([
      RESPONSE,
      expectation('response.p50', '<= 5ms', 5),
      expectation('response.p99', '<= 1ms', 1),
    ])
    expect(report.expectations.map(({ held }) => held)).toEqual([null, true, false])
  })
})

describe('the result of an earlier version', () => {
  const added = ['response_ms', 'on_failure', 'failed_share', 'failedP50', 'failedMax']
  function earlier(model: ReportModel): ReportModel {
    const stored = JSON.parse(
      JSON.stringify(model, (key, value: unknown) => (added.includes(key) ? undefined : value)),
    ) as ReportModel
    const { bins } = stored.timeline
    delete bins.good
    bins.max = bins.max.map((ms, i) => (model.timeline.bins.failedMax![i] === null ? ms : 3_000))
    return stored
  }
  const [withFailures, without] = [judged(failsFast, [LATENCY]), judged(() => ({}), [LATENCY])]

  it('gets the times of today from its records', () => {
    expect(withRecordedTimes(earlier(withFailures), plan(), outage(failsFast))).toEqual(withFailures)
  })

  it('without records has times only where no request failed', () => {
    const known = withKnownTimes(earlier(withFailures), plan())
    expect(keyFigures(known.report)[1]!.value).toBeNull()
    expect(texts(known.report)).toEqual(['missed: 2 % of the requests failed'])
    expect(valuesOf(known, 'max')).toEqual([2])
    expect(known.report.goodput!.stretches[0]!.response_ms).toMatchObject({ ok: { p99: 2 } })
    expect(withKnownTimes(earlier(without), plan()).report).toEqual(without.report)
  })
})
