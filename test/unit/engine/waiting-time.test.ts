/** What the queue and the progress of a study say about time. */
import { expect, it } from 'vitest'
import { currentText, leftText } from '@shared/result/words/study-progress'
import { waitingText } from '../../../src-main/lab/janitor/waiting-time'

it.each([
  [[0], 'Starts in less than a minute.'],
  [[-5_000], 'Starts in less than a minute.'],
  [[70_000, 115_000], 'Starts in about 3 min.'],
  [[null], 'It is not known when “A” will end.'],
  [[120_000, null], 'It is not known when “B” will end. Expect to wait 2 min or more.'],
  [[-90_000, 60_000], '“A” is taking longer than expected. Expect to wait 1 min or more.'],
])('behind %j ms, the queue says: %s', (times, sentence) => {
  const ahead = times.map((leftMs, at) => ({ pid: 1, title: 'AB'[at]!, leftMs }))
  expect(String(waitingText(ahead)).replace(/^Waiting for .*?\. /, '')).toBe(sentence)
})

it('a check-up estimates its number of runs only while it expects more', () => {
  expect(currentText({ kind: 'checkup', done: 0, of: 1 })).toBe('Run 1')
  expect(currentText({ kind: 'checkup', done: 1, of: 9 })).toBe('Run 2 of about 9')
  expect(currentText({ kind: 'repeat', done: 2, of: 2 })).toBe('Run 2 of 2')
})

it('a time that has run out is not shown as 0', () =>
  expect([leftText(29_100), leftText(0)]).toEqual(['about 30 s left', 'taking longer than expected']))
