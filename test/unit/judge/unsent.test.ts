/** A request that a failed login has kept from being sent is a failure of that login, and says nothing about its route. */
import { expect, it } from 'vitest'
import { workloadOf } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import { describeRun } from '@shared/result/describe'
import { unsentError } from '@shared/run/records/operation'
import { withheldRequests } from '../../../src-main/judge/blind-spots/unsent'
import { markdownOf } from '../../../src-main/report/markdown'
import { expectation } from './run'
import { type Course, FROM_MS, isInFault, judgeShop } from './shop'

const workload = workloadOf([
  { name: 'login', isRead: false, to: 'web', isSetup: true },
  { name: 'order', isRead: false, to: 'web' },
  { name: 'search', isRead: true, to: 'web' },
])
const UNSENT: Course = { failure: { error: unsentError('login', '401'), attempts: 0 }, calls: [] }
const ofSearch = (...limit: Parameters<typeof expectation>) =>
  ({ ...expectation(...limit), fault: 'f', during: 'fault', op: 'search' }) as Plan['expect'][number]
const AVAILABLE = ofSearch('availability', '>= 99%', 0.99)
const NO_OUTAGE = ofSearch('unavailability.longest', '<= 1s', 1_000)

/** The login fails from a second after the start of the fault until its end. */
const lockedOut = (limits: Plan['expect'], before?: Course, unsent = UNSENT) =>
  judgeShop({
    plan: { workload, expect: limits },
    course: (_, ms) => (!isInFault(ms) ? undefined : ms < FROM_MS + 1_000 ? before : unsent),
  })

it('counts against the login and the whole load, but not against its route', () => {
  const { report } = lockedOut([])
  expect(report.requests!.fail).toBe(350)
  expect(report.by_request!.map(({ name, requests, unsent }) => [name, requests.fail, unsent])).toEqual([
    ['login', 350, undefined],
    ['order', 0, 70],
    ['search', 0, 280],
  ])
  expect(report.impact![1]!.requests.at(-1)).toMatchObject({ total: 40, good: 40, unsent: 280 })
})

it('neither misses nor meets a limit of its route, and the result names the login', () => {
  const model = lockedOut([AVAILABLE, NO_OUTAGE])
  const open = { held: null, observed: null, with_unsent: { requests: 280, login: 'login', held: false } }
  expect(model.report).toMatchObject({ verdict: 'INCONCLUSIVE', expectations: [open, open] })
  const page = markdownOf(describeRun(model))
  expect(page).toContain('While login failed, order and search requests could not be sent.')
  expect(page).toContain('280 not sent')
  expect(page).toContain('Find out why the login failed.')
  expect(page).not.toContain('kept working')
})

it('leaves a limit met that its failure would not break, and missed that the sent requests break', () => {
  const lax = ofSearch('availability', '>= 10%', 0.1)
  expect(lockedOut([lax]).report.expectations).toMatchObject([{ held: true, observed: 1 }])
  const refused = { failure: { status: 503, error: '503' } }
  expect(lockedOut([AVAILABLE], refused).report.expectations).toMatchObject([{ held: false, observed: 0 }])
})

it('does not thin out the calls for each request', () => {
  const { links } = lockedOut([]).report
  expect(links![0]!.periods[1]).toMatchObject({ calls: 10, calls_per_request: 1 })
})

it('is not confused with a request that was sent, and got such an error', () => {
  const { report } = lockedOut([AVAILABLE], undefined, { failure: { ...UNSENT.failure, attempts: 1 } })
  expect([report.verdict, report.blind_spots?.some(({ kind }) => kind === 'unsent-requests') ?? false]).toEqual([
    'NOT_HELD',
    false,
  ])
})

it('a good result names a request with the weight 0, unless a mix has it', () => {
  const wipe = { name: 'wipe', isRead: false, to: 'web', weight: 0 }
  const model = judgeShop({ plan: { workload: workloadOf([...workload.requests, wipe]) }, course: () => undefined })
  expect(model.report.blind_spots).toMatchObject([{ kind: 'withheld-requests', names: ['wipe'] }])
  expect(markdownOf(describeRun(model))).toContain('Requests with the weight 0 were not sent: wipe.')
  const loads = [{ mix: { wipe: 1 } }]
  expect(withheldRequests({ workload: workloadOf([wipe]), loads })).toEqual([])
})
