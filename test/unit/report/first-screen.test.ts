/** A result opens with its badge, one line and its picture; an outage is red; each weakness is on the map. */
import { describe, expect, it } from 'vitest'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { placeOnMap } from '@shared/checkup/document/map'
import { blocksOf, type Document, plain, type VerdictBlock } from '@shared/result/document'
import { splitOpening } from '@shared/result/first-screen'
import { describeRepeat } from '@shared/result/studies/repeat'
import { htmlOf } from '../../../src-main/report/html'
import { judgeCheckupRecord, judgeRecord } from '../../records/judged'
import { repeated, runOf } from './repeated'

const verdictIn = (document: Document) => blocksOf(document).find((block) => block.kind === 'verdict')!
const lineOf = (document: Document): string =>
  (splitOpening(document).opening[0] as VerdictBlock).sentence.replaceAll(/\s/g, ' ')
const marksIn = (document: Document) => blocksOf(document).find((block) => block.kind === 'map')!.map.marks

describe('the opening of a run', () => {
  it.each([
    ['raft/leader-crash', 'timeline', /^n3 \(the leader\) crashed\. Longest time without a leader: 568 ms, expected/],
    ['raft/lost-voters', 'timeline', /71 acknowledged writes were lost\.$/],
    ['blind-spots/careful', 'timeline', /^Outage during the fault: all 38 order requests failed or took too long\.$/],
    ['blind-spots/backlog-checked', 'timeline', /^Not judged: the effects of writes\. None of the 78 requests failed/],
    ['blind-spots/unexpected-check', 'timeline', /^Not judged: a failed check.*The check arrived failed\.$/],
    ['timeouts/mistakes', 'map', /^First of 8: No timeout seen on web→backup\.$/],
    [
      'call-by-call/ticket-shop',
      'sequence',
      /^First of 4: order is done twice if the answer to POST \/charges is lost/,
    ],
  ])('%s has one line, then its %s, and then its whole verdict', (name, picture, line) => {
    const { document } = judgeRecord(name)
    const { opening, rest } = splitOpening(document)
    expect(lineOf(document)).toMatch(line)
    expect(lineOf(document).length).toBeLessThan(100)
    expect(opening.slice(0, 3).map(({ kind }) => kind)).toEqual(['verdict', picture, 'text'])
    expect(opening.flatMap((block) => (block.kind === 'text' ? plain(block.text) : [])).join()).toContain(
      verdictIn(document).sentence,
    )
    const others = blocksOf(document).filter((block) => block.kind !== 'verdict' && block !== opening[1])
    expect(blocksOf(rest).filter((block) => block !== opening[1])).toEqual(others)
    expect(htmlOf(document)).toMatch(
      /<main>\s*<section id="opening">\s*<div class="verdict[^\n]*<\/div>\s*<(figure|div)/,
    )
  })

  it('counts the requests that violate a check, and has their values only in a table', () => {
    const { document, report } = judgeRecord('blind-spots/unexpected-check')
    const cellsOf = (id: string): string =>
      JSON.stringify(blocksOf(document).find((block) => block.kind === 'table' && block.id === id))
    const { request } = report.checks!.find(({ name }) => name === 'arrived')!.examples[0]!
    expect(cellsOf('affected')).toContain(request)
    expect(cellsOf('checks')).toContain('during the fault')
    expect(cellsOf('checks')).not.toContain(request)
  })
})

it('a repeat opens with the run that did not hold, and its chart', () => {
  const document = describeRepeat(repeated([runOf(1, 500), runOf(2, 3_000)]))
  expect(lineOf(document)).toMatch(/^Seed 2: /)
  expect(splitOpening(document).opening[1]!.kind).toBe('plot')
})

describe('a check-up', () => {
  const judged = judgeCheckupRecord('weaknesses/bad-replica-used')
  const { checkup } = judged

  it('opens with its worst weakness and its map, which are amber if half of the requests fail', () => {
    expect(lineOf(judged.document)).toBe('Requests suffer for as long as one replica of web is frozen.')
    expect(splitOpening(judged.document).opening[1]!.kind).toBe('map')
    expect([verdictIn(judged.document).tone, marksIn(judged.document)[0]!.isSevere]).toEqual(['weak', false])
  })

  it('calls it an outage, in red, if 97 % fail. Its id and its answer stay', () => {
    for (const { report } of judged.runs)
      for (const one of report.expectations) if (one.metric === 'availability' && !one.held) one.observed = 0.03
    for (const { report } of judged.runs)
      for (const one of report.impact!.flatMap(({ fault, requests }) => (fault ? requests : [])))
        one.availability = 0.03
    const worse = judged.conclude()
    const document = describeCheckup(worse)
    expect([verdictIn(document).tone, marksIn(document)[0]!.isSevere]).toEqual(['bad', true])
    expect(JSON.stringify(document)).toContain('✕ Outage')
    expect(JSON.stringify(document)).not.toMatch(/Degraded|degraded service/)
    expect([worse.answer, worse.weaknesses![0]!.id]).toEqual([checkup.answer, checkup.weaknesses![0]!.id])
  })

  it('marks each weakness: without a place, on a link that the map lacks, and not confirmed', () => {
    const { link: _link, service: _service, ...bare } = checkup.weaknesses![0]!
    const weaknesses = [bare, { ...bare, link: 'web->gone' }, { ...bare, link: 'balancer->web', confirmed: false }]
    expect(marksIn(describeCheckup({ ...checkup, weaknesses })).map(({ place }) => place)).toEqual([
      'balancer',
      'web',
      'balancer->web',
    ])
    expect(placeOnMap({ link: 'balancer->web1' }, checkup.graph!)).toBe('balancer->web')
  })
})
