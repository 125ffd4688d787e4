// The advice under "Why?" follows from what a majority needs.
import { expect, it } from 'vitest'
import { texts } from '@shared/languages'
import { findingsOf, isOdd, type Odd, trip } from './watched'

const { remedies } = texts
const slowDisks = (...nodes: string[]): Odd => ({
  report: (node, second) => (nodes.includes(node) && isOdd(second) ? { fsyncMsMax: 40 } : {}),
})
const slowLinks = (...links: string[]): Odd => ({
  link: (node, peer, second) =>
    isOdd(second) && (links.includes(`${node}-${peer}`) || links.includes(`${peer}-${node}`))
      ? { readings: trip(80) }
      : {},
})
const adviceFor = (odd: Odd): string[] => findingsOf(odd).map((finding) => remedies[finding.cause](finding)[0]!)

it('moves the leadership away from a slow disk only if a majority has fast ones', () => {
  expect(adviceFor(slowDisks('n1'))).toEqual([
    'If n1 leads, transfer leadership to n2 or n3: a majority has fast disks, and no request waits for the others.',
  ])
  expect(adviceFor(slowDisks('n1', 'n2'))).toEqual([expect.stringContaining('Another leader doesn’t help')])
  expect(adviceFor({ ...slowDisks('n1', 'n2'), nodes: ['n1', 'n2', 'n3', 'n4', 'n5'] })).toEqual([
    expect.stringContaining('transfer leadership to n3, n4 or n5'),
  ])
})

it('lets a node with fast links lead only if they reach a majority', () => {
  expect(adviceFor(slowLinks('n1-n2', 'n1-n3'))).toEqual([expect.stringMatching(/^Let n2 or n3 lead/)])
  expect(adviceFor(slowLinks('n1-n2'))).toEqual([expect.stringMatching(/^Whoever leads reaches a majority/)])
  expect(adviceFor(slowLinks('n1-n2', 'n1-n3', 'n2-n3'))).toEqual([
    expect.stringContaining('every majority needs a slow link'),
  ])
})

it('considers everything that is affected at the same time', () => {
  const later: Odd = {
    report: (node, second) =>
      (node === 'n1' && isOdd(second, 10)) || (node === 'n2' && second >= 15 && second < 20) ? { fsyncMsMax: 40 } : {},
    seconds: 30,
  }
  expect(adviceFor(later)).toEqual(Array(2).fill(expect.stringContaining('Another leader doesn’t help')))
  const diskAndLink: Odd = { ...slowDisks('n1'), ...slowLinks('n2-n3') }
  for (const advice of adviceFor(diskAndLink)) expect(advice).toContain('Another leader doesn’t help')
})

it('says whether a majority is left after a crash', () => {
  const crash = { nodes: ['n1'], links: [], detail: null }
  expect(remedies.crash({ ...crash, leaders: ['n2', 'n3'] })[1]).toMatch(/^A majority is left/)
  expect(remedies.crash({ ...crash, leaders: [] })[1]).toMatch(/^No majority is left/)
  expect(remedies.crash(crash)[1]).toMatch(/^If a majority is left/)
})
