/** What a result says about its power cuts. */
import { expect, it } from 'vitest'
import { terminalSummary } from '../../../src-main/cli/summary'
import { changed, model } from './model'

function summaryWith(droppedBytes: readonly number[], lostWrites: number): string {
  const cut = changed(({ report }) => {
    report.lost_writes = lostWrites
    droppedBytes.forEach((bytes, index) => (report.faults[index]!.dropped_bytes = bytes))
  })
  return terminalSummary(cut, 300)
}

it('it gives the dropped bytes of all cuts', () => {
  expect(summaryWith([1_000, 234], 5)).toContain('The 2 power cuts dropped 1,234 unsynced bytes.')
})

it('it warns that a run without a loss is no proof, unless writes were lost', () => {
  expect(summaryWith([7], 0)).toContain('The power cut dropped 7 unsynced bytes. A run without lost writes is no proof')
  expect(summaryWith([10], 5)).not.toContain('no proof')
})

it('a cut that found nothing to discard is called a plain crash', () => {
  for (const lostWrites of [0, 5]) expect(summaryWith([0], lostWrites)).toContain('so it was a plain crash.')
  expect(summaryWith([0, 0], 0)).toContain('The 2 power cuts found no unsynced data to discard')
  expect(summaryWith([0, 10], 0)).not.toContain('plain crash')
})

it('a run without a power cut mentions none', () => {
  expect(terminalSummary(model, 300)).not.toContain('power cut')
})
