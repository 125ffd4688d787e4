/** The facts of a run, and the links that are to blame. */
import { expect, it } from 'vitest'
import { blameLinks } from '@shared/result/facts/blame'
import { deriveFacts, sumRequests } from '@shared/result/facts/facts'
import { judgeShop, ofOrders, REFUSED, retrying } from '../judge/shop'

const refused = judgeShop({ course: ofOrders(() => ({ ...REFUSED, calls: [{ status: 503 }] })) })

it('a fault has the bad requests of its time, and none in a result of a version that did not store them', () => {
  expect(sumRequests(deriveFacts(refused).main!.bad)).toBe(80)
  const { badRequests: _bad, ...old } = refused
  const { service_facts: _facts, links: _links, impact: _impact, ...report } = old.report
  expect(deriveFacts({ ...old, report })).toMatchObject({
    main: { id: 'f', bad: null, requests: [], links: [] },
    deaths: [],
  })
})

it('a link is blamed for its failures or for its waits', () => {
  const retried = judgeShop({ course: ofOrders((ms) => retrying(ms, 3)) })
  expect(blameLinks(deriveFacts(refused).main!, false)).toEqual({ why: 'out', links: ['web->payments'] })
  expect(blameLinks(deriveFacts(retried).main!, true)).toEqual({ why: 'slow', links: ['web->payments'] })
  expect(blameLinks(deriveFacts(judgeShop()).main!, false)).toBeNull()
})

it('a link that only passes on the trouble of the one behind it is not blamed', () => {
  const fault = deriveFacts(refused).main!
  const failing = fault.links.find(({ link }) => link.link === 'web->payments')!
  const behind = { ...failing, link: { ...failing.link, link: 'payments->bank' } }
  expect(blameLinks({ ...fault, links: [failing, behind] }, false)?.links).toEqual(['payments->bank'])
})
