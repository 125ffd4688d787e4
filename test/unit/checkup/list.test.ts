/** The list of a check-up: its order, what it leaves out, its entries, and its screen in the terminal. */
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Checkup } from '@shared/checkup/checkup'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { verdictOf } from '@shared/checkup/document/weaknesses'
import { listedIn, weaknessesOf } from '@shared/checkup/harm'
import type { Weakness } from '@shared/checkup/weaknesses'
import { translated } from '@shared/languages/translated'
import { blocksOf } from '@shared/result/document'
import { widthOf } from '@shared/result/words/width'
import type { LiveFrame } from '@shared/run/live'
import type { ReportModel } from '@shared/run/report'
import { sendingProgress } from '../../../src-main/engine/checkup-progress'
import { checkupProgress } from '../../../src-main/cli/checkup-progress'
import { checkupSummary } from '../../../src-main/cli/checkup-summary'
import { checkupPage } from '../../../src-main/report/checkup-page'
import { markdownOf } from '../../../src-main/report/markdown'
import { saveCheckup } from '../../../src-main/report/save-checkup'
import { newFolder } from '../../folder'
import { judgeRecord } from '../../records/judged'
import { checkedUp, examined } from './drawn'
import { describeSystem, type DrawnRequests, drawTimeouts } from './drawn-facts'
import { fromFacts, fromLoad, fromSearch } from './history'

const { model: searchModel } = judgeRecord('call-by-call/ticket-shop')
const effects = searchModel.report.effects!

async function withoutLoad(requests: DrawnRequests, { isStrict = false, hasFindings = false } = {}) {
  const timeouts = drawTimeouts(requests)
  const draw = (id: string) => ({ more: id === 'timeouts' ? { timeouts } : hasFindings ? { effects } : {} })
  const only = ['timeouts', 'call-by-call']
  const { result, runs } = await checkedUp(describeSystem(requests), draw, { only, isStrict })
  const modelOf = (run: string): Promise<ReportModel> => {
    const isSearch = runs.find(({ report }) => report.run === run)!.variant !== 'timeouts'
    const model = isSearch ? searchModel : judgeRecord('timeouts/clean').model
    return Promise.resolve(isSearch ? model : { ...model, report: { ...model.report, timeouts } })
  }
  return { result, runs, modelOf }
}

const SOUND = { view: [{ link: 'web->db' }] }
const weak = await withoutLoad(
  { view: [{ link: 'web->db' }, { link: 'web->ads', timeoutMs: null }] },
  { hasFindings: true },
)
const pageOf = (checkup: Checkup): string => markdownOf(describeCheckup(checkup))
const FOOTER = ['Full report: report.html', 'show', 'drill', 'again']

it('weaknesses are ordered by harm, also in a result that has stored them in another order', () => {
  const weaknesses = [
    fromSearch('lost-writes:a', [], { finding: 'lost-writes' }),
    fromSearch('half-done:a', [], { finding: 'half-done' }),
    fromSearch('lost-writes:risk', [], { finding: 'lost-writes', doubt: 'risk' }),
    fromSearch('done-twice:repeat', [], { doubt: 'by-repeat' }),
    fromLoad('dead-connections:db'),
    fromLoad('died:web', 'db-down', { finding: 'degraded' }),
    fromFacts('wrong-answers', 'web->db', { finding: 'wrong-answers' }),
    fromFacts('fallback-gap'),
    fromFacts('long-wait', 'web->db', { finding: 'degraded' }),
    fromFacts('retry-storm', 'web->db', { finding: 'degraded' }),
    fromLoad('forgets:unconfirmed', 'db-down', { finding: 'lost-writes', confirmed: false }),
    fromLoad('forgets:accepted', 'db-down', { finding: 'lost-writes', accepted: 'known' }),
    fromFacts('hard-dependency'),
  ]
  expect(weaknessesOf({ weaknesses: weaknesses.toReversed() })).toEqual(weaknesses)
})

it('the JSON, the entries and the terminal have the same order', () => {
  const { result } = weak
  const titles = result.weaknesses!.flatMap(({ title, is_expected }) => (is_expected ? [] : translated(title)))
  const numbered = titles.map((title, at) => `${at + 1}. ${title}`)
  expect(result.weaknesses).toEqual(weaknessesOf(result))
  expect(result.weaknesses!.at(-1)).toMatchObject({ is_expected: true })
  const sections = describeCheckup(result).parts[0]!.sections.filter(({ id }) => id.startsWith('weakness-'))
  expect(sections.map(({ title }) => title)).toEqual(numbered)
  expect(checkupSummary(result, [], 500).match(/\d\. \D.*/g)).toEqual(expect.arrayContaining(numbered))
})

describe('that a request needs its database', () => {
  it('is no finding, has no number and no mark, and can still be accepted', async () => {
    const { result } = await withoutLoad(SOUND)
    expect(result.weaknesses).toMatchObject([{ id: 'hard-dependency:db' }])
    expect(verdictOf(result)).toMatchObject({ tone: 'good', headline: 'NO FINDINGS' })
    expect(blocksOf(describeCheckup(result)).find(({ kind }) => kind === 'map')).toMatchObject({ map: { marks: [] } })
    expect(pageOf(result)).toMatch(/showed no weakness.*Expected, and not counted.*weakness: hard-dependency:db/s)
    expect(pageOf(result)).not.toMatch(/Outage|survived \d/)
    expect(checkupProgress.news(result)).toEqual([])
    expect(checkupSummary(result, [])).not.toContain('db')
  })

  it('is named in the headline if it fails a strict check-up', async () => {
    const { result } = await withoutLoad(SOUND, { isStrict: true })
    expect(result.answer).toBe('failed')
    expect(verdictOf(result)).toMatchObject({
      headline: 'FAILED BY --strict',
      sentence: expect.stringMatching(/^With --strict, it fails on 1 expected weakness.*db/),
    })
  })
})

it('the headline counts each thing that was not examined once, and not the faults that no check-up tries', () => {
  const gaps: Checkup['not_examined'] = [
    { kind: 'links', names: ['a->b', 'a->c'], sentence: '' },
    { kind: 'links', names: ['a->b'], sentence: '' },
    { kind: 'data', names: ['order'], sentence: '' },
    { kind: 'requests', names: [], sentence: '' },
    { kind: 'faults', names: [], sentence: '' },
  ]
  expect(verdictOf({ ...weak.result, not_examined: gaps })).toMatchObject({
    sentence: expect.stringMatching(
      /Not fully examined: 2 links, the data of 1 request and 1 other item in the report\.$/,
    ),
  })
})

it('an entry from single requests names its call, says its evidence once, and quotes the log as text', () => {
  const logged = { service: 'web', error: 'KeyError: \u001b[2J', place: 'app/orders.py:42', code: 'pay(cart)' }
  const result = { ...weak.result, weaknesses: weak.result.weaknesses!.map((one) => ({ ...one, logged })) }
  expect(pageOf(result)).toMatch(/### \d\. order is done twice if the answer to POST \/charges is lost\n/)
  expect(pageOf(result)).toContain('web, in app/orders.py:42 · `pay(cart)`')
  expect(pageOf(result)).not.toMatch(/Users notice|1 of 1/)
  expect(checkupSummary(result, [])).toContain('app/orders.py:42')
  expect(checkupSummary(result, [])).not.toContain('\u001b')
})

it('the report has a diagram for each finding of call by call, and a waterfall for a long wait', async () => {
  const kinds = blocksOf(await checkupPage(weak.result, weak.modelOf, { hasFilms: true })).map(({ kind }) => kind)
  expect(kinds.filter((kind) => ['sequence', 'waterfalls', 'page', 'timeline'].includes(kind))).toEqual([
    ...effects.findings.map(() => 'sequence'),
    'waterfalls',
  ])
})

it('the findings of a run without a load share its report, and get no film', async () => {
  const dir = newFolder()
  await saveCheckup(weak.result, dir, weak.modelOf)
  const pages = readdirSync(dir).filter((name) => name.endsWith('.html'))
  expect(pages.toSorted()).toEqual(['call-by-call.html', 'report.html', 'timeouts.html'])
})

describe('the summary in the terminal', () => {
  const withMany = (count: number): Checkup => {
    const own = weak.result.weaknesses!.filter(({ is_expected }) => !is_expected)
    const weaknesses = Array.from({ length: count }, (_, at): Weakness => own[at % own.length]!)
    return { ...weak.result, weaknesses }
  }

  it.each([1, 5, 20, 60])('of %i weaknesses fits on one screen, and has the remedy of the worst', (count) => {
    const text = checkupSummary(withMany(count), FOOTER, 100)
    const rows = text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / 100)), 0)
    expect(rows).toBeLessThanOrEqual(40)
    expect(text).toMatch(/^\n\d+ WEAKNESS.*\nLost or doubled data\n +1\. .*Usual remedy: .*report\.html/s)
    expect(text).toMatch(count > 20 ? /The report has \d+ more/ : ` ${count}. `)
  })
})

it('a finding of call by call is told while the search runs, in the words that its result has later', () => {
  const frame = { capabilities: ['call-by-call'], callByCall: { findings: effects.findings } } as unknown as LiveFrame
  const [doing, ...found] = checkupProgress.live(frame).map(({ line }) => line)
  expect(doing).toMatch(/^Call by call/)
  expect(found).toHaveLength(effects.findings.length)
  expect(checkupProgress.news(weak.result).map(({ line }) => line)).toEqual(expect.arrayContaining(found))
  const before = { ...weak.result, rows: [{ ...weak.result.rows[0]!, id: 'timeouts', name: 'Single requests' }] }
  expect(checkupProgress.ended(weak.runs[0]!, { kind: 'checkup', done: 0, of: 2 }, before)).toBe(
    'Run 1 of about 2 (Single requests): failing calls on 2 links',
  )
})

it('a weakness that is told while timeouts are measured is not told again, even if its title changes', () => {
  const { id } = listedIn(weak.result).find(({ confirmed }) => confirmed)!
  const frame = { capabilities: ['timeouts'], weaknesses: [{ id, title: 'web hangs' }] } as unknown as LiveFrame
  const [, told] = checkupProgress.live(frame)
  expect(told!.line).toMatch(/Found: web hangs$/)
  expect(checkupProgress.news(weak.result).map(({ key }) => key)).toContain(told!.key)
})

it('the window gets each early weakness once, and keeps it until its run has a result', () => {
  const sent: string[][] = []
  const { onProgress, onEarly, onResult } = sendingProgress((one) =>
    sent.push(('now' in one ? one.now : one).early!.map(({ id }) => id)),
  )
  const report = () => onProgress({ study: 'c1' } as never, weak.result)
  const hang = { id: 'long-wait:web->pay', title: 'web hangs' }
  report()
  for (const early of [[], [hang], [hang]]) onEarly(early)
  report()
  onResult(weak.runs[0]!)
  report()
  expect(sent).toEqual([[], [hang.id], [hang.id], []])
})

it('a pattern with a typo gets a suggestion', async () => {
  await expect(examined('shop', { only: ['paymnts'] })).rejects.toMatchObject({
    remedy: expect.stringMatching(/^Did you mean .?payments.*payments-down/),
  })
})
