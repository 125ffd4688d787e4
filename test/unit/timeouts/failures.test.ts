/** `ask: failures`, in a recorded measurement of `test/services/failures`. */
import { describe, expect, it } from 'vitest'
import { judgeRecord } from '../../records/judged'

const { report } = judgeRecord('timeouts/failures')
const { links, uses, not_measured, took_ms } = report.timeouts!
const calls = links.flatMap((link) => link.calls)
const reactions = calls.flatMap(({ link, after, after_bad_answer: bad }) =>
  Object.values({ ...after, ...bad }).map((reaction) => ({ link, ...reaction })),
)

const useBy = (request: string) => uses!.find((use) => use.request === request)!
const callOn = (link: string) => calls.find((call) => call.link === link)!
const linksWith = (fact: 'lasts' | 'opens_breaker' | 'exited'): string[] => [
  ...new Set(reactions.flatMap((reaction) => (reaction[fact] ? reaction.link : []))),
]

describe('the use of a link', () => {
  it('is known for each request, also if the calls were measured with another one', () => {
    expect(uses!.filter(({ after }) => !after.reset)).toEqual([])
    expect(['price', 'page'].map((name) => useBy(name).after.reset!.got)).toEqual(['error', 'other'])
  })

  it('counts behind a cache, on a link that the tap can’t read, and for a login', () => {
    expect(['star', 'time', 'login'].map(useBy)).toMatchObject([
      { link: 'web->atlas', is_cached: true, after: { reset: { got: 'error' } } },
      { link: 'web->clock', after: { reset: { got: 'error' } } },
      { link: 'web->users', after: { reset: { got: 'error' } } },
    ])
  })

  it('counts behind a cache in a store', () => {
    expect(uses!.find(({ link }) => link === 'web->mottos')).toMatchObject({
      is_cached: true,
      after: { reset: { got: 'error' } },
    })
    expect(callOn('web->mottos')).toMatchObject({ fallback_of: { link: 'web->cache' }, waits: { answer: {} } })
  })

  it('shows a write that is not guarded beside a read that is', () => {
    const onCache = calls.filter(({ link }) => link === 'web->cache')
    expect(onCache.map(({ kind, after }) => [kind, after.error!.user!.got])).toEqual([
      ['read', 'usual'],
      ['write', 'error'],
    ])
    expect(useBy('item').after.error!.got).toBe('error')
  })

  it('is wrong only where an error is passed on as a success', () => {
    const wrong = uses!.filter(({ after }) => Object.values(after).some(({ is_wrong }) => is_wrong))
    expect(wrong).toMatchObject([{ request: 'careless', after: { error: { status: 200, is_wrong: true } } }])
  })
})

it('an error that is remembered lasts, for all keys or for one, and an open breaker does not', () => {
  expect(linksWith('lasts')).toEqual(['web->rates', 'web->books'])
  expect(callOn('web->rates').after.reset).not.toHaveProperty('opens_breaker')
  expect(callOn('web->rates').after.reset!.lasts).toMatchObject({ user: { status: 503 }, calls_again: false })
  expect(callOn('web->reviews').after.reset).toMatchObject({ attempts: 3, opens_breaker: true })
})

it('an exit is put down to the one request that causes it, and the measurement goes on', () => {
  expect(calls.filter(({ after }) => after.reset?.exited)).toMatchObject([{ request: 'fatal' }])
  expect(linksWith('exited')).toEqual(['brittle->stock'])
  expect(callOn('brittle->stock').after_bad_answer).toHaveProperty('cut')
})

it('a fallback for a service that is down is found, with its missing timeout', () => {
  expect(callOn('web->spare')).toMatchObject({ fallback_of: { link: 'web->main' }, waits: { answer: { ms: null } } })
})

it('a caller that takes one request at a time is measured too', () => {
  expect(callOn('serial->stock')).toMatchObject({ blocks_others: true, waits: { answer: { ms: null } } })
})

it('each reaction has a period within the measurement, which includes the wait of its user', () => {
  for (const { period, user } of reactions) {
    expect(period!.from_ms).toBeGreaterThan(0)
    expect(period!.to_ms - period!.from_ms).toBeGreaterThanOrEqual(user!.after_ms - 1)
    expect(period!.to_ms).toBeLessThan(took_ms + 1_000)
  }
})

it('says nothing about what it has left out on purpose', () => {
  expect(not_measured).toEqual([])
  expect(links.filter(({ idle }) => idle)).toEqual([])
})

it('a measurement of figures has none of these facts', () => {
  const figures = JSON.stringify(judgeRecord('timeouts/mistakes').report.timeouts)
  expect(figures).not.toMatch(/"(?:uses|after_bad_answer|lasts|period|is_wrong)":/)
})
