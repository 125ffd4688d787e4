/** The result of a run that has measured timeouts. */
import { describe, expect, it } from 'vitest'
import { waterfallsOf } from '@shared/result/charts/waterfall'
import { waterfallLines } from '@shared/result/charts/waterfall-drawing'
import { describeRun } from '@shared/result/describe'
import { blocksOf } from '@shared/result/document'
import { figuresOf, outcomeOf } from '@shared/result/runs'
import { runsPlot } from '@shared/result/studies/repeat'
import { linkText } from '@shared/result/timeouts/phrases'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { terminalSummary } from '../../../src-main/cli/summary'
import { renderCsv } from '../../../src-main/report/csv'
import { renderFilm } from '../../../src-main/report/film/film'
import { htmlOf } from '../../../src-main/report/html'
import { renderJunit } from '../../../src-main/report/junit'
import { renderMarkdown } from '../../../src-main/report/markdown'
import { judgeRecord } from '../../records/judged'
import { after, flag, link, measured, nested, noneWithin, runWith, tries } from './timeouts'

const layered = measured(
  [
    link('web->api', after(1_000), {
      after: { silence: tries(1, 0, { fallbacks: [{ link: 'web->spare', call: 'GET /item' }] }) },
    }),
    link('api->store', after(700), { after: { silence: tries(3) } }),
    link('web->spare', noneWithin(35_012), { fallback_of: { link: 'web->api', call: 'GET /item' } }),
  ],
  { flags: [flag('no-timeout', 'web->spare'), flag('retry-cannot-fit', 'api->store')] },
  [nested('web->api', 0), nested('api->store', 1), nested('web->spare', 0, { is_fallback: true })],
)
const clean = measured([link('web->api', after(400))])
const withGap = { ...clean, not_measured: [{ link: 'web->db', sentence: 'No request made a call on web->db.' }] }

const verdictOf = (...run: Parameters<typeof runWith>) => blocksOf(describeRun(runWith(...run)))[0]
const markdownOf = (timeouts: Timeouts): string => renderMarkdown(runWith(timeouts)).replaceAll('\\', '')

describe('the headline', () => {
  it('counts the flags, and does not read as a failed run', () => {
    expect(verdictOf(layered)).toMatchObject({
      ...{ headline: '2 flags', tone: 'weak', end: '' },
      sentence: 'Measured 3 links in 48 s (longest wait: 35 s); 2 are flagged.',
    })
    const { report } = runWith(layered)
    expect(String(report.summary)).toMatch(/^2 flags: /)
    expect(outcomeOf({ ...report, figures: figuresOf({ report }) })).toMatchObject({ text: '2 flags', tone: 'weak' })
  })

  it('is the verdict if an expectation of the plan’s own was missed', () => {
    const expectations = [{ metric: 'timeouts.flags', expected: '<= 1', observed: 2, held: false }]
    expect(verdictOf(layered, { expectations })).toMatchObject({
      headline: 'NOT HELD',
      sentence: expect.stringContaining('timeouts.flags'),
    })
  })

  it('counts the flags of a recorded run, which has only the template’s expectation', () => {
    expect(String(judgeRecord('timeouts/mistakes').report.summary)).toMatch(/^\d+ flags: /)
  })

  it('is an all-clear only if everything was measured', () => {
    expect(verdictOf(clean)).toMatchObject({ headline: 'No flags', tone: 'good' })
    expect(verdictOf(withGap)).toMatchObject({ headline: 'No flags, but gaps', tone: 'weak' })
    expect(terminalSummary(runWith(withGap), 100)).toMatch(
      /Some were not measured.*Measured 1 link[^]*web->db +not measured/,
    )
  })

  it('is that of any run if the run is invalid, was stopped, or measured nothing', () => {
    expect(verdictOf(clean, { valid: false, invalid: ['busy'] })).toMatchObject({ headline: 'INVALID' })
    expect(verdictOf(clean, { end: 'CANCELED', stopped_by: 'person' })).toMatchObject({ headline: 'CANCELED' })
    expect(
      verdictOf(measured([], { inconclusive: 'No timeout was measured.' }), { verdict: 'INCONCLUSIVE' }),
    ).toMatchObject({
      headline: 'INCONCLUSIVE',
      sentence: expect.stringContaining('No timeout was measured.'),
    })
  })
})

describe('the label of a link', () => {
  const cut = { cut_short: 'still-trying' } as const

  it.each([
    ['15 s × 3', { silence: tries(3), reset: tries(3) }],
    ['15 s × ≥ 2', { silence: tries(2, 0, cut), reset: tries(2) }],
    ['15 s × ≥ 2', { silence: tries(2, 0, { opens_breaker: true }) }],
    ['15 s × ≥ 24', { silence: tries(24, 0, cut), reset: tries(31, 0, cut) }],
    ['15 s, 3 tries on errors', { silence: tries(1), error: tries(3) }],
    ['15 s, ≥ 3 tries on errors', { silence: tries(1), error: tries(3), reset: tries(2, 0, cut) }],
  ])('is %s (%#)', (text, reactions) => {
    expect(String(linkText(link('web->api', after(15_000), { after: reactions })))).toBe(text)
  })

  it('does not multiply the timeout of one route by the attempts of another', () => {
    const [slow, quick] = [link('a->b', after(15_000)), link('a->b', after(500), { after: { silence: tries(3) } })]
    expect(String(linkText({ ...slow, calls: [...slow.calls, ...quick.calls] }))).toBe('15 s')
  })

  it('has a lower bound in the table if any retries were cut short', () => {
    const links = [link('web->api', after(800), { after: { reset: tries(2), silence: tries(2, 0, cut) } })]
    expect(markdownOf(measured(links))).toContain('| web->api | 800 ms | ≥ 2 |')
  })
})

describe('a waterfall', () => {
  it('says if the attempts were not counted', () => {
    const links = [link('web->api', after(400), { after: { silence: tries(1, 0, { attempts: null }) } })]
    expect(waterfallsOf(measured(links))[0]!.rows[0]!.remarks).toEqual(['attempts not counted'])
  })

  it('shows attempts, pauses, what outlasts an outer wait, and a fallback without a timeout after its call', () => {
    expect(waterfallLines(waterfallsOf(layered), 90)).toMatchInlineSnapshot(`
      [
        "show, sent to web       0                       2.90 s",
        "  web->api GET /item    ██████████                      1 s",
        "  └ store GET /item     ███████··█░░░░░░░··░░░░░░░      700 ms × 3, outlasts web",
        "  web->spare GET /item            ███████████████████>  none within 35 s, fallback for api",
        "█ attempt   · pause   ░ after an outer caller has given up   > had not ended",
      ]
    `)
  })

  it('keeps the end of a long path, which names the method', () => {
    const [waterfall] = waterfallsOf(layered)
    const rows = [{ ...waterfall!.rows[0]!, call: 'GRPC /emojivoto.v1.EmojiService/FindByShortcode' }]
    expect(waterfallLines([{ ...waterfall!, rows }])[1]).toContain('web->api GRPC …mojiService/FindByShortcode  █')
  })

  it('draws the fallback of a fallback after both, and one that follows only an error from the start', () => {
    const leadingTo = (name: string) => tries(1, 0, { fallbacks: [{ link: name, call: 'GET /item' }] })
    const links = [
      link('web->a', after(100), { after: { silence: leadingTo('web->b') } }),
      link('web->b', after(200), { after: { silence: leadingTo('web->c') } }),
      link('web->c', after(400), { after: { error: leadingTo('web->d'), silence: tries(1) } }),
      link('web->d', after(400)),
    ]
    const calls = links.map((one, i) => nested(one.link, 0, i > 0 ? { is_fallback: true } : {}))
    expect(
      waterfallsOf(measured(links, {}, calls))[0]!.rows.map(({ bars, remarks }) => [bars[0]!.fromMs, ...remarks]),
    ).toEqual([[0], [100, 'fallback for a'], [300, 'fallback for b'], [300, 'after an error of c']])
  })

  it('keeps a short wait readable beside one without a timeout', () => {
    const [waterfall] = waterfallsOf(measured([link('web->a', after(400)), link('web->b', noneWithin(35_000))]))
    expect(waterfall!.toMs).toBeLessThan(500)
    expect(waterfall!.rows.map(({ isOpen }) => isOpen)).toEqual([false, true])
  })

  it('marks no call that nobody waits for, or that was watched for less than the outer wait', () => {
    const links = [link('web->api', after(5_000)), link('api->queue', after(9_000)), link('api->db', noneWithin(3_000))]
    const calls = [nested('web->api', 0), nested('api->queue', 1, { is_awaited: false }), nested('api->db', 1)]
    expect(waterfallsOf(measured(links, {}, calls))[0]!.rows.map(({ outlastsAtMs }) => outlastsAtMs)).toEqual([
      null,
      null,
      null,
    ])
  })
})

describe('the table of a link', () => {
  it('says how each figure was seen, and when a count is a lower bound', () => {
    const reset = tries(32, 2, { cut_short: 'still-trying', user: { got: 'none', after_ms: 90 } })
    const text = markdownOf(measured([link('web->api', { ...after(800), seen: 'went-on' }, { after: { reset } })]))
    expect(text).toContain('| 800 ms | The call got no answer. The caller went on, but left the connection open.')
    expect(text).toContain(
      '| At least 32 attempts, pausing 2 ms. The user gets no answer within 90 ms. | The lab reset',
    )
  })

  it.each([
    [1_003, 'No'],
    [200, 'A'],
  ])('compares a pause of %i ms with Retry-After', (pauseMs, word) => {
    const links = [link('web->api', after(800), { after: { throttled: tries(2, pauseMs) } })]
    expect(markdownOf(measured(links))).toContain(`${word} pause was shorter than the Retry-After of 1 s.`)
  })

  it('says what a link that can’t be read lacks', () => {
    const text = markdownOf(measured([link('web->tls', after(800), { call: null, kind: null }, { protocol: null })]))
    expect(text).toContain('| After a 429 | not measured | The lab can’t read this link. |')
  })
})

it('fits the summary of ten links with three flags on a screen', () => {
  const links = Array.from({ length: 10 }, (_, i) => link(`web->service${i}`, after(500)))
  const requests = links.map((one, i) => ({ name: `get${i}`, to: 'web', usual_ms: 5, calls: [nested(one.link, 0)] }))
  const flags = links.slice(0, 3).map((one) => flag('no-pause', one.link))
  const text = terminalSummary(runWith(measured(links, { requests, flags })), 100)
  expect(text.split('\n').length).toBeLessThanOrEqual(45)
  expect(text).toContain('The report has 6 more requests.')
})

it('has the figures in every format, and keeps the names of calls as text', () => {
  const html = htmlOf(describeRun(runWith(layered)))
  expect(html).toMatch(/<title>web-&gt;spare<\/title>.*>none within 35 s<\/text>/)
  expect(html).toContain('>700 ms × 3</text>')
  expect(renderCsv(runWith(layered))).toContain('api->store,GET /item,2,,700,,\r\n')
  expect(renderJunit(runWith(layered))).toMatch(/name="web-&gt;spare no-timeout"[^>]*><failure/)
  expect(renderJunit(runWith(withGap))).toMatch(/name="web-&gt;db"[^>]*><skipped/)
  expect(renderFilm(runWith(layered))).toBe(html)
  const call = 'GET /<b>'
  const odd = measured([link('web->api', after(400), { call })], {}, [nested('web->api', 0, { call })])
  expect(htmlOf(describeRun(runWith(odd)))).not.toContain(call)
})

it('draws no availability for a repeat without a load', () => {
  const repeat = { runs: [{ run: 'a', seed: 1, counts: true, verdict: 'HELD', valid: true }] }
  const track = { run: 'a', availability: [[0, null]], faults: [], toMs: 1_000, windowMs: 1_000 }
  expect(runsPlot(repeat as never, [track] as never)).toBeNull()
})

it('points to the section “Not measured” only if there is one', () => {
  const adviceOf = (not_measured: Timeouts['not_measured']): string =>
    renderMarkdown(runWith(measured([], { inconclusive: 'Nothing.', not_measured }), { verdict: 'INCONCLUSIVE' }))
  expect(adviceOf(withGap.not_measured)).toContain('under Not measured')
  expect(adviceOf([])).not.toContain('Not measured')
})

it('shows the commands of a remedy as code, and keeps the arrow of a heading whole', () => {
  const flags = [flag('no-timeout', 'web->api', { remedy: 'Use `--longest` here.' })]
  const html = htmlOf(describeRun(runWith({ ...clean, flags })))
  expect(html).toContain('<code>--longest</code>')
  expect(html).toContain('<h3>web<span class="whole">-&gt;</span><wbr>api</h3>')
})

it('says why the error of a publish in AMQP 1.0 is not measured', () => {
  const publish = { call: 'PUBLISH orders', kind: 'write', is_unrefusable: true } as const
  const text = renderMarkdown(runWith(measured([link('web->broker', after(700), publish, { protocol: 'amqp' })])))
  expect(text).toMatch(/not measured *\| The lab can’t refuse a publish in AMQP 1\.0\./)
})
