// Faults are found by the words of people who don't know their names.
import { expect, it } from 'vitest'
import { catalogue } from '@shared/plan/faults/catalogue'
import { searchFaults } from '@shared/plan/faults/search'

it.each([
  ['slow network', 'latency', null],
  ['latency', 'latency', null],
  ['laten', 'latency', null],
  ['lantency', 'latency', null],
  ['the network gets slower', 'latency', null],
  ['kill leader', 'crash', 'leader'],
  ['kill the primary', 'crash', 'leader'],
  ['freeze a follower', 'pause', 'follower'],
  ['move leader', 'transfer', 'leader'],
  ['dead node', 'crash', null],
  ['network down', 'partition', null],
  ['no disk space', 'disk-full', null],
  ['slow disk', 'fsync-slow', null],
  ['pod-network-loss', 'loss', null],
  ['high cpu', 'cpu', null],
  ['split brain', 'partition', null],
  ['more traffic', 'spike', null],
])('"%s" finds %s first', (search, fault, target) => {
  const found = searchFaults(search)
  expect([found.faults[0]?.fault, found.target]).toEqual([fault, target])
})

it('every fault is the first one found by each of its everyday words', () => {
  for (const { fault, everyday } of catalogue()) {
    expect(everyday.length, fault).toBeGreaterThan(0)
    for (const words of everyday.map(String)) expect(searchFaults(words).faults[0]?.fault, words).toBe(fault)
  }
})

it('an empty search finds all faults, and nonsense none', () => {
  expect(searchFaults(' ').faults).toEqual(catalogue())
  expect(searchFaults('xyzzyqwerty').faults).toEqual([])
})
