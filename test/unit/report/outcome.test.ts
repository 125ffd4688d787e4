/** What people read of a run's outcome on the terminal, in `report.json` and in lists: one definition for all. */
import { describe, expect, it } from 'vitest'
import { metricNames, metrics } from '@shared/plan/expectations/metrics'
import { plain, cellText } from '@shared/result/document'
import { headlineOf, keyFigures, observedText, summaryOf } from '@shared/result/outcome'
import { figuresOf } from '@shared/result/runs'
import { localTime } from '@shared/result/words/numbers'
import type { FaultResult, Report } from '@shared/run/report'
import { judge } from '../../../src-main/judge/judge'
import { terminalSummary } from '../../../src-main/cli/summary'
import { textFormats } from '../../../src-main/report/formats'
import { renderHtml } from '../../../src-main/report/html'
import { crash, expectation, load, plan, records, REFUSED, timedOut } from '../judge/run'
import { model } from './model'

const { report } = model
/** Names and values of all cells, list entries and figures that say just that. */
const cellsWith = (text: string, html: string) => html.split('\n').filter((line) => line.includes(`>${text}<`))
const figure = (name: string, of: Report) => {
  const { value, quantity, note } = keyFigures(of).find((one) => one.name === name)!
  return { value: plain(cellText(value, quantity)), note }
}
const terminalText = (of: Report) => terminalSummary({ ...model, report: of }, 200)

describe('an invalid run', () => {
  const invalid: Report = {
    ...report,
    valid: false,
    invalid: ['Requests were sent late: send-lag p99 4.1 ms, limit 2 ms.', 'the host slept'],
  }

  it('opens with INVALID and the reasons, never with its verdict', () => {
    const opening = 'INVALID: Requests were sent late: send-lag p99 4.1 ms, limit 2 ms. The host slept.'
    expect(summaryOf(invalid)).toBe(opening)
    expect(terminalText(invalid).trim().split('\n')[0]).toBe(opening)
    expect(headlineOf({ verdict: 'HELD', valid: false })).toBe('INVALID')
    expect(terminalText(invalid)).not.toMatch(/\bHELD\b/)
  })

  it('says so in the sentence of report.json, where the judge writes it', () => {
    const events = [{ kind: 'instrument' as const, atNs: 1, what: 'Toxiproxy hung.' }]
    const judged = judge(records({ events }), plan({ expect: [expectation('availability', '>= 95%', 0.95)] })).report
    expect(judged).toMatchObject({ verdict: 'HELD', valid: false, summary: 'INVALID: Toxiproxy hung.' })
  })
})

it('a run that did not hold says which expectations were not met, with both values', () => {
  const expectations = report.expectations.map((one, i) =>
    i === 0 ? { ...one, observed: 0.9, held: false } : i === 1 ? { ...one, observed: null, held: null } : one,
  )
  expect(summaryOf({ ...report, verdict: 'NOT_HELD', expectations })).toMatch(
    /^NOT HELD: 1 of 4 expectations was not met: availability was 90\.00 %, expected >= 95%\./,
  )
})

it('an observed value has the unit of its metric', () => {
  const text = (metric: string, observed: number): string =>
    observedText({ metric, expected: '', observed, held: true }, report)
  const units = metricNames
    .filter((name) => metrics[name].unit !== 'word')
    .map((name) => [metrics[name].unit, /[\d,.]+(.*)/.exec(text(name, 1_234))![1]])
  expect(new Set(units.map(String))).toEqual(new Set(['ratio, %', 'duration, s', 'count,', 'factor,', 'rate,/s']))
  expect(text('attempts', 1.08)).toBe('1.08')
})

describe('an objective that was missed, although the plan holds', () => {
  const writes = {
    name: 'writes',
    objective: 0.99,
    good: { outcome: 'ok' as const, withinMs: null, check: null },
    alerts: null,
  }
  // 60 of 4,500 requests are refused, and 45 may be
  const broken = records({ operations: load((_, ms) => (ms >= 20_000 && ms < 20_600 ? REFUSED : {})) })
  const judged = judge(broken, plan({ slos: [writes], expect: [expectation('availability', '>= 95%', 0.95)] }))
  const sentence =
    'The objective writes was missed: 98.66 % of the requests were good, and its target is 99.00 %. The run used 133 % of the error budget.'

  it('is named in every format, but not in the opening, and leaves it as it is', () => {
    expect(judged.report).toMatchObject({ verdict: 'HELD', summary: `HELD: The one expectation was met. ${sentence}` })
    expect(terminalSummary(judged, 400).trim().split('\n')[0]).not.toContain('objective')
    for (const [format, render] of Object.entries(textFormats)) expect(render(judged), format).toContain(sentence)
  })

  it('is not repeated if an expectation is about it, or if it was reached', () => {
    const expected = judge(
      broken,
      plan({ slos: [writes], expect: [expectation('slo', '== met', 'met', { slo: 'writes' })] }),
    ).report
    expect(expected).toMatchObject({
      verdict: 'NOT_HELD',
      summary: 'NOT HELD: 1 of 1 expectation was not met: slo (writes) was missed, expected == met.',
    })
    expect(
      judge(records(), plan({ slos: [writes], expect: [expectation('availability', '>= 95%', 0.95)] })).report.summary,
    ).toBe('HELD: The one expectation was met.')
  })
})

it('an inconclusive run says what could not be decided, and why', () => {
  const open = report.expectations.map((one) => ({ ...one, observed: null, held: null }))
  const without = (n: number) =>
    Array.from({ length: n }, (_, i) => ({ ...report.faults[0]!, id: `crash-${i + 1}`, not_shown: 'it never started' }))
  const sentence = (of: Partial<Report>) =>
    summaryOf({ ...report, verdict: 'INCONCLUSIVE', faults: [], slos: [], ...of })
  expect(sentence({ expectations: open.slice(0, 2), faults: report.faults })).toBe(
    'INCONCLUSIVE: No expectation could be decided: no value for availability, recovery for the crash of n2.',
  )
  expect(sentence({ faults: without(5) })).toMatch(
    /^INCONCLUSIVE: 4 of 4 expectations were met, but the fault “crash-1” has no confirmed effect .*; 2 other faults have none either\.$/,
  )
})

describe('a P99', () => {
  // every second request is refused at once
  const { report: refusing } = judge(
    records({ operations: load((_, ms) => (ms % 20 === 0 ? REFUSED : {})) }),
    plan({ expect: [expectation('latency.p99', '<= 5ms', 5)] }),
  )

  it('is the time that clients waited, with the failures beside it', () => {
    const covers = 'successes: 2 ms; 50 % failed, after a median of 2 ms (max 2 ms)'
    expect(figure('P99 response time', refusing)).toEqual({ value: '2 ms', note: covers })
    expect(terminalText(refusing).replaceAll(/ +/g, ' ')).toContain(`P99 response time 2 ms ${covers}`)
    expect(terminalText(refusing)).toMatch(
      /✕ not met · P99 response time: missed: 50 % of the requests failed, expected at most 5 ms \(latency\.p99\)/,
    )
  })

  it('is missing with too few requests, with their number', () => {
    const few = judge(records({ operations: load((_, ms) => (ms < 5_500 ? {} : null)) }), plan()).report
    expect(figure('P99 response time', few)).toEqual({ value: '–', note: 'needs 100 requests, had 50' })
  })
})

describe('recovery', () => {
  const one: FaultResult = {
    ...report.faults[0]!,
    effective_ms: 1_000,
    onset_ms: 1_010,
    restored_ms: 1_700,
    censored_at_ms: null,
  }
  const of = (...faults: FaultResult[]) => figure('Recovery', { ...report, faults })

  it('is that of the slowest fault', () => {
    expect(of(one, { ...one, id: 'b', targets: ['n4'], restored_ms: 1_900 })).toMatchObject({
      value: '900 ms',
      note: expect.stringContaining('of the crash of n4 until'),
    })
    expect(of(one, { ...one, id: 'b', targets: ['n4'], restored_ms: null, censored_at_ms: 6_000 })).toMatchObject({
      value: 'not restored',
      note: 'after the crash of n4, observed for 5 s',
    })
  })

  it('is a lower limit where requests succeeded again, but not for long enough until the next fault', () => {
    const soon = { ...one, id: 'soon', restored_ms: null, censored_at_ms: 4_000, restored_not_before_ms: 1_208 }
    expect(
      of({ ...one, restored_ms: 1_100 }, soon, {
        ...soon,
        id: 'later',
        targets: ['n4'],
        restored_not_before_ms: 1_900,
      }),
    ).toMatchObject({ value: '≥ 900 ms', note: 'after the crash of n4, observed for 3 s' })
    expect(of({ ...one, restored_ms: 6_000 }, soon)).toMatchObject({ value: '5 s' })
    expect(of(soon, { ...soon, restored_not_before_ms: 4_000 })).toMatchObject({ value: 'not restored' })
    const expected = { metric: 'recovery', expected: '<= 100ms', observed: null, held: false }
    expect(observedText(expected, { ...report, faults: [soon] })).toBe('≥ 208 ms')
  })

  it('counts from the end of a load fault, as too much load is no recovery', () => {
    const spike = { ...one, id: 'spike-1', fault: 'spike', undone_ms: 5_000, restored_ms: 6_480 }
    expect(of(spike)).toMatchObject({
      value: '1.48 s',
      note: 'from the end of the fault until requests succeeded again',
    })
    expect(of(spike, { ...one, restored_ms: 3_000 })).toMatchObject({
      value: '2 s',
      note: 'from the effect of the crash of n2 until requests succeeded again',
    })
    expect(of({ ...spike, restored_ms: 4_000 })).toMatchObject({ value: '0 ms' })
    expect(figuresOf({ report: { ...report, faults: [spike] } }).recovery_ms).toBe(1_480)
    expect(
      observedText(
        { metric: 'recovery', fault: 'spike-1', expected: '<= 2s', observed: 5_480, held: false },
        { ...report, faults: [spike] },
      ),
    ).toBe('5.48 s')
  })

  it('is not measured, rather than 0, where the run ended before the fault or right after it', () => {
    const never = { ...one, effective_ms: null, onset_ms: null, restored_ms: null }
    expect(of(never)).toMatchObject({ value: 'not measured', note: 'no fault took effect' })
    expect(of({ ...never, effective_ms: 1_000, censored_at_ms: 1_100 })).toMatchObject({ value: 'not measured' })
    expect(of({ ...never, effective_ms: 1_000 })).toMatchObject({ value: 'no outage' })
  })

  it('of a run that was canceled before its fault is written as 0 nowhere', () => {
    const canceled = judge(
      records({ operations: load(() => ({}), 12_000), closing: { end: 'CANCELED', stoppedBy: 'person' } }),
      plan({ timeline: [crash('crash-1', 2_000)], expect: [expectation('recovery', '<= 2s', 2_000)] }),
    )
    expect(terminalText(canceled.report)).toMatch(
      /\? inconclusive · Time to recover: not measured, expected at most 2 s/,
    )
    expect(
      cellsWith('0 ms', /<details class="section" id="faults">.*?<\/details>/s.exec(renderHtml(canceled))![0]),
    ).toEqual([])
  })

  it('of a run that was canceled before its load has no counts of 0 either', () => {
    const early = judge(
      records({ operations: [], acks: [], closing: { end: 'CANCELED', stoppedBy: 'person', loadStartNs: null } }),
      plan(),
    )
    expect(cellsWith('0 ms', renderHtml(early))).toEqual([])
  })
})

describe('an outage without an alert', () => {
  const slo = {
    name: 'writes',
    objective: 0.99,
    good: { outcome: 'ok' as const, withinMs: null, check: null },
    alerts: null,
  }
  const silent = (change: Parameters<typeof load>[0], more: Parameters<typeof plan>[0] = {}) =>
    judge(records({ operations: load(change) }), plan({ slos: [slo], ...more })).report

  it('comes with the reason that `plan check` gives', () => {
    const rare = { ...plan().loads[0]!, ratePerS: 20 }
    const found = silent((_, ms) => (ms % 50 > 0 ? null : ms >= 17_000 && ms < 29_000 ? REFUSED : {}), {
      loads: [rare],
      phases: { warmupMs: 5_000, baselineMs: 10_000, faultsMs: 10_000, recoveryMs: 5_000 },
    })
    expect(found.alerts).toEqual([])
    expect(found.no_alert).toMatchObject([{ slo: 'writes' }])
    expect(found.no_alert![0]!.reasons.slice(0, 2)).toEqual([
      'The rule for a burn rate of 14.4 over 5 s can hardly fire in this plan: its short window of 400ms holds about 8 requests, and it needs 20',
      "The rule for a burn rate of 6 over 30 s can't fire in this plan: its window of 30s is longer than the 25s that the run lasts after the warm-up",
    ])
  })

  it('says how long an outage each rule needs, and how fast the budget burned', () => {
    const { no_alert } = silent((_, ms) => (ms >= 17_000 && ms < 17_500 ? REFUSED : {}))
    expect(no_alert![0]!.reasons[0]).toBe(
      'The rule for a burn rate of 14.4 over 5 s needs a full outage of more than 720 ms; the burn rate reached 10',
    )
  })

  it('says when nothing was settled while requests hung', () => {
    // every request from 17 000 on times out 4 s later; one in ten settles at once
    const { no_alert } = silent((_, ms) =>
      ms >= 17_000 && ms < 20_900 ? (ms % 100 === 0 ? REFUSED : timedOut(ms)) : ms >= 20_900 ? null : {},
    )
    expect(no_alert![0]!.reasons[0]).toContain(
      '14.4 over 5 s could not be evaluated during the outage: fewer than 20 requests were settled within 400 ms',
    )
  })

  it('is not mentioned where an alert fired, or nothing was bad', () => {
    expect(silent(() => ({})).no_alert).toEqual([])
    expect(silent((_, ms) => (ms >= 17_000 && ms < 19_000 ? REFUSED : {})).no_alert).toEqual([])
  })
})

describe('the time of a run', () => {
  it('is local on the terminal, like the one in the list of runs', () => {
    expect(terminalSummary(model, 200)).toContain(` · ${localTime(model.startedAt)} · `)
  })

  it('is UTC, and says so, in a file that leaves this computer', () => {
    expect(renderHtml({ ...model, startedAt: '2026-11-23T21:38:05.000Z' })).toContain('23 Nov 2026, 21:38:05 UTC')
    expect(localTime('2026-11-23T21:38:05.000Z')).toMatch(/^\d\d Nov 2026, \d\d:\d\d:05 \S+$/) // with the name of the zone
  })
})
