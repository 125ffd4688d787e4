import { expect, it } from 'vitest'
import { checkHistory } from '../../../src-shared/linearizability/check'

const now = () => performance.now()
const write = '{"client":"c1","key":"k","op":"put","value":"a","outcome":"ok","start_ns":0,"end_ns":5}'
const read = (result: string | null) =>
  JSON.stringify({ client: 'c2', key: 'k', op: 'get', outcome: 'ok', result, start_ns: 10, end_ns: 15 })

it('checks a history file', () => {
  expect(checkHistory([`${write}\n${read('a')}\n`], 1_000, now)).toMatchObject({
    verdict: 'ok',
    operations: 2,
    keys: 1,
    seconds: expect.any(Number),
  })
  expect(checkHistory([`${write}\n${read(null)}\n`], 1_000, now)).toMatchObject({
    verdict: 'violated',
    violation: { key: 'k' },
  })
})

it('the verdict on a history without an answer is unknown', () => {
  const refused = '{"client":"c1","key":"k","op":"put","value":"a","outcome":"fail","start_ns":0,"end_ns":5}'
  expect(checkHistory([], 1_000, now)).toMatchObject({
    verdict: 'unknown',
    operations: 0,
    keys: 0,
    reason: 'nothing to check: the history is empty',
  })
  expect(checkHistory([refused], 1_000, now)).toMatchObject({
    verdict: 'unknown',
    operations: 1,
    reason: 'nothing to check: no operation was answered',
  })
})

it('names a malformed line', () =>
  expect(checkHistory([`${write}\n{"client":`], 1_000, now)).toMatchObject({ error: { line: 2 } }))

it.each([
  ['an array over several lines', JSON.stringify([JSON.parse(write), JSON.parse(read('a'))], null, 2)],
  ['an array in one line', `[${write}, ${read('a')}]`],
  [
    'records over several lines',
    `${JSON.stringify(JSON.parse(write), null, 2)}\n${JSON.stringify(JSON.parse(read('a')), null, 2)}`,
  ],
  [
    'times since 1970',
    [write, read('a')]
      .join('\n')
      .replace(/_ns":(\d+)/g, (_, ns: string) => `_ns":${1798000000000000000n + BigInt(ns)}`),
  ],
])('reads %s, in pieces of any length', (_name, text) => {
  for (const length of [1, 7, 100, text.length]) {
    const pieces = text.match(new RegExp(`[^]{1,${length}}`, 'g'))!
    expect(checkHistory(pieces, 1_000, now)).toMatchObject({ verdict: 'ok', operations: 2 })
    expect(
      checkHistory(
        text
          .replace('"result":"a"', '"result":"b"')
          .replace('"result": "a"', '"result": "b"')
          .match(new RegExp(`[^]{1,${length}}`, 'g'))!,
        1_000,
        now,
      ),
    ).toMatchObject({ verdict: 'violated' })
  }
})

it('names the line of a malformed record in an array', () => {
  expect(checkHistory([`[\n${write},\n{\n "client": 5\n}\n]`], 1_000, now)).toMatchObject({ error: { line: 3 } })
  expect(checkHistory([`[\n${write},\n`, '{ "client": "c1"'], 1_000, now)).toMatchObject({ error: { line: 3 } })
})
