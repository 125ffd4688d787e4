/** The report of a system's page agrees with that page, and dates each of its results. */
import { expect, it } from 'vitest'
import type { Checkup } from '@shared/checkup/checkup'
import { trackWeaknesses } from '@shared/checkup/history/list'
import type { SystemToday } from '@shared/checkup/overview/overview'
import type { RepeatFormat } from '@shared/result/formats'
import { readToday } from '../../../src-main/checkup/overview'
import { renderCheckup } from '../../../src-main/report/formats'
import type { Store } from '../../../src-main/store/store'
import { judgeCheckupRecord, judgeRecord } from '../../records/judged'

const { checkup } = judgeCheckupRecord('weaknesses/retry-storm')
const { model } = judgeRecord('weaknesses/retry-storm')
const LATER = { checkup: 'later', started: '2099-01-02T03:04:05.000Z' }

const listOf = (...checkups: Checkup[]) => trackWeaknesses(checkups).map(({ known }) => known)
const todayWith = (news: Partial<SystemToday>): SystemToday => ({
  weaknesses: listOf(checkup),
  links: [],
  comparisons: [],
  ...news,
})
const reportOf = async (today?: SystemToday, format: RepeatFormat = 'md', reported = checkup): Promise<string> =>
  String(
    await renderCheckup(
      reported,
      format,
      () => Promise.reject(new Error('no PDF')),
      () => Promise.resolve(model),
      today,
    ),
  )

it('is the check-up alone if nothing has happened since', async () =>
  expect(await reportOf(todayWith({}))).toBe(await reportOf()))

it.each(['md', 'html'] as const)(
  'opens with a weakness that is gone, and keeps its old evidence apart: %s',
  async (format) => {
    const ended = { ...LATER, sentence: 'It no longer shows.' }
    const weaknesses = listOf(checkup).map((one) =>
      one.state === 'open' ? { ...one, state: 'gone' as const, ended } : one,
    )
    expect(await reportOf(todayWith({ weaknesses }), format)).toMatch(
      /NO OPEN WEAKNESS.*Gone.*02 Jan 2099.*It no longer shows.*Last check-up.*1 WEAKNESS.*\(Gone\).*02 Jan 2099/s,
    )
  },
)

it('has the time of the recheck that has seen a weakness again', async () =>
  expect(await reportOf(todayWith({ weaknesses: listOf(checkup, { ...checkup, ...LATER }) }))).toMatch(
    /1 OPEN WEAKNESS.*Open.*02 Jan 2099.*Last check-up/s,
  ))

it('counts no weakness as open that was accepted since', async () => {
  const accepted = listOf(checkup).map(({ id }) => ({ weakness: id, because: 'ticket 12' }))
  const weaknesses = trackWeaknesses([checkup], accepted).map(({ known }) => known)
  expect(await reportOf(todayWith({ weaknesses }))).toMatch(/NO OPEN WEAKNESS.*Accepted: ticket 12/s)
})

it('says so if the check-up has left something open that is no weakness', async () => {
  const today = todayWith({ weaknesses: listOf(checkup, { ...checkup, ...LATER }) })
  const decided = { ...checkup, blind_spots: undefined }
  expect(await reportOf(today, 'md', decided)).not.toContain('open points')
  expect(await reportOf(today, 'md', { ...decided, answer: 'open' })).toMatch(/open points.*Last check-up/s)
})

it('tells the measured timeout of a link from the recommended one', async () => {
  const links = [{ link: 'web->db', run: 'again', timeoutMeasured: LATER.started, timeout_ms: 800, calls: [] }]
  const comparison = {
    ...{ link: 'web->db', started: '2099-05-06T00:00:00.000Z', setting: { name: 'DB_MS' } },
    configurations: [{ name: '300ms', value_ms: 300 }],
    recommendation: { answer: 'change', name: '300ms', sentence: 'It loses nothing.' },
  }
  expect(await reportOf(todayWith({ links, comparisons: [comparison] }))).toMatch(
    /Last measured.*800.ms.*02 Jan 2099.*Recommendation.*Set DB\\?_MS to 300.ms\. It loses nothing.*06 May 2099/s,
  )
})

it('has the newest finished comparison of each link, of this system with these values', () => {
  const planOn = (system: string, size: number) => `cluster: { system: ${system}, settings: { size: ${size} } }`
  const compared = (comparison: string, planText: string, end = 'COMPLETED', valid = true) => ({
    ...{ planText, end },
    result: { comparison, valid, link: 'web->db' },
  })
  const own = { ...checkup, subject: { system: 'shop', set: ['size=2'], only: [] } }
  const figures = [
    compared('other system', planOn('ticket-shop', 2)),
    compared('other values', planOn('shop', 3)),
    compared('stopped', planOn('shop', 2), 'CANCELED'),
    compared('invalid', planOn('shop', 2), 'COMPLETED', false),
    compared('newest', planOn('shop', 2)),
    compared('older', planOn('shop', 2)),
  ]
  const studies = {
    list: (kind: string) => (kind === 'figures' ? figures : [{ result: own }]),
    load: () => ({ planText: planOn('shop', 2) }),
  }
  expect(readToday({ studies, listRuns: () => [] } as unknown as Store, own)).toMatchObject({
    weaknesses: listOf(checkup),
    comparisons: [{ comparison: 'newest' }],
  })
})
