/** The measured size of a fault that counts its calls. */
import { expect, it } from 'vitest'
import type { FaultObservation } from '../../../src-main/faults/fault'
import { singleCallObservers } from '../../../src-main/faults/single-calls'

/** @param hits by the two replicas of web and by a worker, which all call db */
function sizeOfFirst(first: number, hits: Record<string, number>) {
  const relay = {
    countsOf: (caller: string) => ({ hooks: { f: { offered: 9, matched: 9, hit: hits[caller] ?? 0 } } }),
    routeOf: (caller: string) => ({ address: { link: `${caller.replace(/\d/, '')}->db` } }),
  }
  const cluster = { relay, proxyOf: (link: string) => link.split('->')[0] }
  const drawn = { links: ['web1', 'web2', 'worker'].map((from) => ({ from, to: 'db' })) }
  return singleCallObservers['lost-call'].size!({
    id: 'f',
    cluster,
    drawn,
    values: { first },
  } as unknown as FaultObservation)
}

it.each([
  [3, { web1: 2, web2: 1 }, 3, 3, undefined],
  [3, { web1: 2, web2: 1, worker: 3 }, 6, 6, undefined],
  [3, { web1: 1 }, 3, 1, true],
  [3, {}, 3, 0, undefined],
])(
  'first: %d with the hits %j is configured as %d, measured as %d, and weaker: %s',
  async (first, hits, ...expected) => {
    const size = (await sizeOfFirst(first, hits))!
    expect([size.asked, size.seen, size.isWeaker]).toEqual(expected)
  },
)
