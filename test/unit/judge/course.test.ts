/** The logs and bad requests of a result, and the story that they tell. The fault is in force from 17 s to 25 s. */
import { describe, expect, it } from 'vitest'
import { filmOf } from '@shared/film/film'
import { fragmentOfSpan, spanOf } from '@shared/film/playback'
import { badRequestsIn, focusOf, withSpanEnd, matcherOf } from '@shared/film/view'
import { describeRun } from '@shared/result/describe'
import { plain, cellText } from '@shared/result/document'
import { deriveFacts } from '@shared/result/facts/facts'
import { course } from '@shared/result/sections/course'
import { IN_RESULT, type LogRecord, patternOf } from '@shared/run/records/logs'
import { ELSEWHERE, type ReportModel } from '@shared/run/report'
import { renderLogs } from '../../../src-main/report/logs'
import { atNs } from './run'
import { judgeShop, ofOrders, REFUSED } from './shop'

const line = (ms: number, process: string, text: string): LogRecord => ({ atNs: atNs(ms), process, text })
const LOGS = [
  line(3_000, 'web', 'warning: cache miss for item 17'),
  line(16_000, 'payments', 'charged order 8f3a-11'),
  line(17_050, 'web', 'warning: cache miss for item 4'),
  { ...line(17_100, 'web', 'error: payments refused order 91c0'), isArrival: true as const },
  line(17_200, 'web', 'error: payments refused order 77d2'),
  line(26_000, 'payments', 'charged order 07bb-52'),
]
const failed = judgeShop({ course: ofOrders(() => REFUSED), logs: LOGS })

const courseOf = (model: ReportModel) => course(model, deriveFacts(model))

const storyOf = (model: ReportModel): string[] =>
  courseOf(model)!.blocks.flatMap((block) =>
    block.kind === 'table'
      ? block.rows.map((row) => row.map((cell, i) => plain(cellText(cell, block.columns[i]!.quantity))).join(' '))
      : block.kind === 'text'
        ? plain(block.text)
        : block.kind === 'list'
          ? block.items.map(plain)
          : [],
  )

describe('the logs of a result', () => {
  it('are those round the fault, and only unusual ones are new', () => {
    expect(renderLogs(failed.logs!).split('\n').slice(3, -1)).toEqual([
      '   16.000 s   payments  charged order 8f3a-11',
      '   17.050 s   web       warning: cache miss for item 4',
      '  ~17.100 s + web       error: payments refused order 91c0',
      '   17.200 s + web       error: payments refused order 77d2',
      '   26.000 s   payments  charged order 07bb-52',
    ])
    expect(filmOf(failed).notes.lines).toBe('5 of 6 recorded lines, chosen round the faults.')
  })

  it('tell an error status from a success, but not one duration from another', () => {
    expect(patternOf('GET /orders/17 200 in 12 ms')).toBe(patternOf('GET /orders/9a1 201 in 503 ms'))
    expect(patternOf('GET /orders/17 200 in 12 ms')).not.toBe(patternOf('GET /orders/17 503 in 12 ms'))
  })

  it.each([20, 480])('stay within their limits, and keep a rare line among lines of %i characters', (length) => {
    const noise = Array.from({ length: 20_000 }, (_, i) => line(10_000 + i, 'web', 'x'.repeat(length)))
    const { lines } = judgeShop({ logs: [...noise, line(21_000.5, 'web', 'panic')] }).logs!
    expect(lines.length).toBeLessThanOrEqual(IN_RESULT.lines)
    expect(lines.map(({ text }) => text).join('').length).toBeLessThanOrEqual(IN_RESULT.bytes)
    expect(lines.filter(({ novelty }) => novelty !== undefined)).toMatchObject([{ text: 'panic' }])
    expect(new Set(lines.map(({ atMs }) => Math.floor(atMs / 1_000))).size).toBe(15) // each second from 15 to 29
  })
})

describe('the story of a fault', () => {
  it('follows what the services did, and leads from the fault to the log line', () => {
    const why = describeRun(failed).parts.find(({ id }) => id === 'why')!
    expect(why.sections.map(({ id }) => id)).toEqual(['services', 'course'])
    expect(storyOf(failed).slice(0, 7)).toEqual([
      'The delay on web→payments took effect at 17 s. 80 requests then failed or took too long: order (80).',
      'Commonest reason (80 times): 503',
      'web logged: error: payments refused order 91c0',
      '17 s The delay on web→payments took effect',
      '17 s The first of 80 order requests ended: 503',
      '17.1 s web logged: error: payments refused order 91c0',
      '25 s The fault was undone',
    ])
  })

  it('claims no harm if the fault missed, and is absent without a fault', () => {
    const missed = judgeShop({ logs: LOGS })
    expect(storyOf(missed)[0]).toMatch(/took effect at 17 s\. No request failed during it\.$/)
    expect(courseOf(missed)!.summary).toBe('No request failed during a fault')
    expect(courseOf(judgeShop({ fault: null }))).toBeNull()
  })

  it('does not count requests that failed at another time', () => {
    const early = judgeShop({ course: (_, ms) => (ms >= 3_000 && ms < 3_200 ? REFUSED : undefined) })
    expect(storyOf(early)[0]).toContain('No request failed during it.')
  })

  it('counts a request that was waiting when the fault began, and quotes no line of a restart', () => {
    const restarted = judgeShop({
      course: (_, ms) => (ms === 16_980 ? { ...REFUSED, tookMs: 100 } : undefined),
      events: [
        { kind: 'node-started', atNs: atNs(20_000), node: 'payments', pid: 7 },
        { kind: 'node-ready', atNs: atNs(20_500), node: 'payments', pid: 7, boot: 'b' },
      ],
      logs: [line(20_100, 'payments', 'warning: no config file'), line(21_000, 'payments', 'error: no key')],
    })
    const story = storyOf(restarted).join('\n')
    expect(story).toMatch(/1 request then failed[^]*payments logged: error: no key/)
    expect(story).not.toContain('no config file')
  })

  it('says why a result has no logs', () => {
    const { logs: _logs, badRequests: _bad, ...earlier } = failed
    expect(storyOf(earlier).join('\n')).toMatch(/Requests began to fail[^]*recorded by an earlier version/)
    const host = { ...failed.report.host, system: ELSEWHERE }
    expect(storyOf({ ...earlier, report: { ...failed.report, host } }).at(-1)).toContain('ran elsewhere')
    expect(storyOf(judgeShop()).at(-1)).toContain('wrote no log lines')
  })
})

describe('a moment or a span in the player', () => {
  const film = filmOf(failed)

  it('has the bad requests that were due in it, with examples', () => {
    const [group] = badRequestsIn(film, focusOf(film, { atMs: 20_000, span: null }))
    expect(group).toMatchObject({ op: 'order', reason: '503', requests: 20 })
    expect(group!.examples[1]).toEqual({ atMs: 20_000, client: 'c1', node: 'web', attempts: 1, waitedMs: 4 })
    expect(badRequestsIn(film, { fromMs: 0, toMs: 17_000 })).toEqual([])
    expect(badRequestsIn(film, focusOf(film, { atMs: null, span: null }))).toMatchObject([{ requests: 80 }])
  })

  it('can be marked with keys and named in an address', () => {
    const { span } = withSpanEnd(
      film,
      { ...withSpanEnd(film, { atMs: 5_000, span: null }, 'fromMs'), atMs: 7_500 },
      'toMs',
    )
    expect(fragmentOfSpan(span!)).toBe('#t=5,7.5')
    expect(['#t=5,7.5', '#t=7,5', '#t=5'].map(spanOf)).toEqual([span, null, null])
    expect(withSpanEnd(film, { atMs: 9_000, span }, 'fromMs').span).toEqual({ fromMs: 9_000, toMs: film.toMs })
  })

  it('is searched by all words, without those after a minus', () => {
    expect(['web Error 503', 'web error 404', 'cache error'].map(matcherOf(' ERROR web -404'))).toEqual([
      true,
      false,
      false,
    ])
  })
})

it('an error that was there before the fault is told apart, and its log line proves nothing', () => {
  const gone = { failure: { status: 404, error: '404 no such order' } }
  const model = judgeShop({
    course: (op, ms) => (op !== 'order' && ms > 15_000 ? gone : ofOrders(() => REFUSED)(op, ms)),
    logs: [line(15_500, 'web', 'error: no such order'), line(17_010, 'web', 'error: no such order'), ...LOGS].toSorted(
      (a, b) => a.atNs - b.atNs,
    ),
  })
  const story = storyOf(model)
  const about = story.filter((text) => text.includes('no such order'))
  expect(about).toEqual([expect.stringContaining('had already occurred just before this fault: 404')])
  expect(story).toContain('web logged: error: payments refused order 91c0')
})
