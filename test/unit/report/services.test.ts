import { expect, it } from 'vitest'
import { compareRuns } from '@shared/result/studies/side-by-side'
import { formatOperation, readHistory, readNamedHistory } from '@shared/run/records/history'
import type { AnyOperation } from '@shared/run/records/operation'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { terminalSummary } from '../../../src-main/cli/summary'
import { textFormats } from '../../../src-main/report/formats'
import { expectation } from '../judge/run'
import { judgeShop, ofOrders, REFUSED, retrying } from '../judge/shop'

const calls = expectation('calls', '<= 1.5', 1.5, { link: 'web->payments', op: 'order', fault: 'f', during: 'fault' })
const slow = judgeShop({ course: ofOrders((ms) => retrying(ms, 3)), plan: { expect: [calls] } })
const squeezed = (text: string): string => text.replaceAll(/ +/g, ' ')

it('the terminal has faults × requests, and names the timeout', () => {
  const text = squeezed(terminalSummary(slow, 100))
  expect(text).toContain(
    ['Fault order search', 'baseline ✓ 100 % · 4 ms ✓ 100 % · 4 ms', 'f ✕ 25 % · 3.00 s · 500 ✓ 100 % · 4 ms'].join(
      '\n',
    ),
  )
  expect(text).toContain('web gave up on payments after 1 s, three times for one request (during the fault).')
  expect(text).toContain('f ▲ 2.63 calls per order 24 B\n')
  expect(text).toContain(
    'calls per request on web→payments for order during the fault was 2.63, but the plan expects at most 1.5',
  )
})

it.each([
  ['a drop that the drawn mix explains', 50, 0.6, false],
  ['the same drop among many requests', 2_000, 0.6, true],
  ['a larger drop', 50, 0.2, true],
])(
  'on a link that is divided by all requests, marks %s only if it is beyond chance',
  (_, requests, share, isMarked) => {
    const link = slow.report.links!.find(({ speaks }) => speaks === 'tcp')!
    const periods = link.periods.map((period) => {
      const sent = requests * (period.fault === null ? 100 : 100 * share)
      return { ...period, requests, sent_bytes: sent }
    })
    const model = { ...slow, report: { ...slow.report, links: [{ ...link, periods }] } }
    expect(terminalSummary(model, 100).includes('▼')).toBe(isMarked)
  },
)

it('the terminal has the whole text of an error that the table shortens', () => {
  const open = { ...REFUSED, failure: { status: 503, error: '503 Breaker is open' } }
  expect(terminalSummary(judgeShop({ course: ofOrders(() => open) }), 100)).toContain(
    '- order failed with “503 Breaker is open” (during the fault).',
  )
  expect(terminalSummary(slow, 100)).not.toContain('order failed with')
})

it('a narrow terminal continues the table below itself', () => {
  expect(squeezed(terminalSummary(slow, 40))).toContain('f ✕ 25 % · 3.00 s · 500\n\nFault search\nbaseline ✓')
})

it('slow answers are marked although they are good', () => {
  const model = judgeShop({ course: ofOrders(() => ({ tookMs: 1_500 })) })
  expect(textFormats.html(model)).toContain('<span class="weak">△ 100 %</span> · 1.50 s')
})

it('says that attempts to connect are not seen under drop', () => {
  const model = judgeShop({ fault: { kind: 'partition', values: { mode: 'drop' } }, course: ofOrders(() => REFUSED) })
  expect(textFormats.md(model)).toMatch(/≥ 0 calls per order[^]*During the fault, any attempt to connect would hang/)
})

it('CSV has the numbers of each request and link', () => {
  const csv = textFormats.csv(slow)
  expect(csv).toContain('f,order,80,25,3002,,3002,500,60\r\n')
  expect(csv).toMatch(/web→payments,f,80,210,2.625,0,210,1000,/)
  expect(csv).toContain('Calls: web→payments per order')
})

it.each(['md', 'csv', 'junit', 'json', 'html'] as const)('%s has no word of clusters or registers', (format) => {
  const text = textFormats[format](slow).replace(/<style>[^]*<\/style>/, '')
  expect(text.match(/leader|quorum|election|lineariz|lost.writes|\bterm\b|cluster/gi)).toBeNull()
})

it('runs side by side have no metrics of clusters or registers', () => {
  const names = compareRuns([slow, judgeShop()], noDescriptions).metrics.map(({ metric }) => metric)
  expect(names.filter((name) => /leader|election|lineariz|lost/.test(name))).toEqual([])
})

const failed: AnyOperation = {
  client: 'c1',
  op: 'order',
  outcome: 'fail',
  start_ns: 1,
  end_ns: 2,
  status: 503,
  error: '503',
}

it('a history keeps the status and the error of a named request', () => {
  const read: AnyOperation[] = []
  expect(readNamedHistory([formatOperation(failed)], ['order'], (one) => read.push(one), { startNs: null })).toBeNull()
  expect(read).toEqual([failed])
})

it('a history with other requests than the plan, or one to be checked, is refused with the reason', () => {
  const line = [formatOperation(failed)]
  expect(String(readNamedHistory(line, ['view'], () => {}, { startNs: null })?.message)).toBe(
    `op must be a request of the plan's system (view), not "order"`,
  )
  expect(String(readHistory(line, () => {})?.message)).toMatch(/^order is a named request, which has no key/)
})
