import { describe, expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { splitOpening } from '@shared/result/first-screen'
import type { ScoredDiagnosis } from '@shared/run/figures/diagnosis'
import { htmlOf, renderHtml } from '../../../src-main/report/html'
import { changed, model } from './model'
import { textOfHtml } from './read-back'

const EVIL = `<script>alert('1')</script>"&`

const diagnosis: ScoredDiagnosis = {
  incidents: [
    {
      fromMs: 17_000,
      toMs: 22_000,
      alert: { atMs: 18_000, text: 'burns too fast' },
      symptom: {
        kind: 'errors',
        fromMs: 17_000,
        toMs: 18_000,
        evidence: [{ what: 'requests not answered well', value: 20, usual: null, unit: '%', atMs: 17_500 }],
      },
      findings: [
        {
          ...{
            cause: 'crash',
            nodes: ['n2'],
            links: [],
            detail: null,
            fromMs: 17_000,
            toMs: 22_000,
            foundMs: 20_000,
            agreement: 1,
          },
          evidence: [{ what: `n2 refuses ${EVIL}`, value: null, usual: null, unit: '', atMs: 19_000 }],
        },
      ],
    },
  ],
  truth: [],
}

const violation = {
  key: 'k7',
  operations: [
    { client: 'c1', key: 'k7', op: 'put' as const, value: 'new', outcome: 'ok' as const, start_ns: 0, end_ns: 1e6 },
    { client: 'c2', key: 'k7', op: 'get' as const, result: 'old', outcome: 'ok' as const, start_ns: 2e6, end_ns: 3e6 },
  ],
  longest_order: [0],
  prefix: { operations: 40, until_ns: 3e6 },
}

describe('HTML report', () => {
  const html = renderHtml({ ...model, diagnosis, violation })

  it('has every section in the order of the document, and collapses all but the first part', () => {
    const ids = [...html.matchAll(/<(section|details class="section") id="([^"]+)"/g)].map(
      ([, element, id]) => `${element!.slice(0, 7)} ${id}`,
    )
    const { rest } = splitOpening(describeRun({ ...model, diagnosis, violation }))
    const expected = rest.parts.flatMap(({ id, question, sections }) =>
      question === null
        ? sections.map((section) => `section ${section.id}`)
        : [`section ${id}`, ...sections.map((section) => `details ${section.id}`)],
    )
    expect(ids).toEqual(['section opening', ...expected])
    expect(html).not.toMatch(/<details[^>]* open>/)
    expect(htmlOf(describeRun(model), true)).not.toMatch(/<details(?![^>]* open>)/)
  })

  it('stands alone: no script, nothing to load, and a policy that forbids it', () => {
    expect(html).not.toMatch(/<script|<img|<iframe|<object|<embed|@import|\bsrc=|\son\w+=/i)
    const links = [...html.matchAll(/href="([^"]*)"/g)].map(([, target]) => target!)
    expect(links.filter((target) => !target.startsWith('#'))).toEqual(['data:,'])
    expect([...html.matchAll(/url\(([^)]*)\)/g)].every(([, target]) => target!.startsWith('#'))).toBe(true)
    expect(html).toContain('Content-Security-Policy')
  })

  it('every link leads to something: a fault to its details, and a moment to its line on the timeline', () => {
    const links = [...html.matchAll(/href="#([^"]*)"/g)].map(([, target]) => target!)
    const ids = [...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id!)
    expect(links).toEqual(expect.arrayContaining(['fault-crash-1', 'at-17500', 'at-19000']))
    expect(links.filter((target) => !ids.includes(target))).toEqual([])
    expect(ids).toHaveLength(new Set(ids).size)
    expect(html).toContain('<line class="moment" id="at-19000"')
  })

  it('draws the operations of a violation', () => {
    expect(html.match(/<rect class="misplaced"/g)).toHaveLength(1)
    expect(textOfHtml(html)).toContain('✕ get → "old"')
  })

  it('makes no markup of what a person or a node wrote', () => {
    const nasty = changed((copy) => {
      const { report, timeline } = copy
      Object.assign(report, { valid: false, invalid: [EVIL], stopped_by: EVIL })
      report.plan.title = EVIL
      report.host.cpu = EVIL
      report.linearizable.reason = EVIL
      report.expectations[0] = { metric: EVIL, fault: EVIL, slo: EVIL, expected: EVIL, observed: EVIL, held: false }
      report.faults[0] = { ...report.faults[0]!, id: EVIL, targets: [EVIL] }
      copy.faults[0] = { ...copy.faults[0]!, id: EVIL, target: EVIL, calls: [EVIL] }
      timeline.faults[0] = { ...timeline.faults[0]!, id: EVIL, targets: [EVIL] }
      timeline.nodes[0] = { id: EVIL, spans: [{ fromMs: 0, toMs: 60_000, state: 'leader', label: EVIL }] }
      timeline.leadership[0]!.label = EVIL
      timeline.alerts![0]!.slo = EVIL
      report.slos![0]!.name = EVIL
      timeline.log[0] = { atMs: 0, source: EVIL, text: EVIL }
      copy.hypothesis = EVIL
      copy.planText = EVIL
      copy.violation = {
        ...violation,
        key: EVIL,
        operations: [{ ...violation.operations[1]!, client: EVIL, result: EVIL }],
        longest_order: [],
      }
    })
    const rendered = renderHtml({ ...nasty, diagnosis })
    expect(rendered).not.toContain('<script')
    expect(rendered).not.toMatch(/"&"|alert\('/)
    expect(textOfHtml(rendered).split(EVIL).length).toBeGreaterThan(15)
  })

  it('has no broken numbers and no element left open, whatever is missing', () => {
    const empty = changed(({ report, timeline }) => {
      Object.assign(report, { expectations: [], faults: [], cpu: [], verdict: 'INCONCLUSIVE', end: 'ERRORED' })
      report.latency_ms = { p50: null, p90: null, p99: null, p999: null, max: null }
      report.availability = { requests: null, slices: null }
      report.requests = { total: 0, ok: 0, fail: 0, unknown: 0 }
      const bins = {
        ...timeline.bins,
        startMs: [],
        ok: [],
        fail: [],
        unknown: [],
        availability: [],
        p50: [],
        p99: [],
        max: [],
      }
      Object.assign(timeline, { toMs: 0, phases: [], faults: [], nodes: [], leadership: [], log: [], bins })
    })
    const silent = changed(({ timeline: { bins } }) => {
      for (const series of [bins.p50, bins.p99, bins.max, bins.availability]) series.fill(null)
      for (const series of [bins.ok, bins.fail, bins.unknown]) series.fill(0)
    })
    for (const rendered of [html, renderHtml(empty), renderHtml(silent)]) {
      expect(rendered).not.toMatch(/NaN|Infinity|undefined|\bnull\b|\[object/)
      for (const element of ['section', 'table', 'svg', 'text', 'a', 'dl', 'figure', 'details', 'div', 'span', 'p']) {
        const opened = rendered.match(new RegExp(`<${element}[ >]`, 'g'))?.length ?? 0
        expect(rendered.match(new RegExp(`</${element}>`, 'g'))?.length ?? 0, element).toBe(opened)
      }
    }
    expect(textOfHtml(renderHtml(empty))).toContain('The plan has no expectations')
  })

  it('an invalid run says so and why, above its numbers', () => {
    const invalid = renderHtml(
      changed(({ report }) => Object.assign(report, { valid: false, invalid: ['send lag p99 was 4.1 ms'] })),
    )
    const text = textOfHtml(invalid)
    expect(invalid).toContain('<title>INVALID: Leader crash under load</title>')
    expect(text).toContain('INVALID Send lag p99 was 4.1 ms.')
    expect(text.indexOf('INVALID')).toBeLessThan(text.indexOf('Availability'))
    expect(text).not.toMatch(/\bHELD\b/)
  })
})
