import { setImmediate as loopTurned } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { RedirectQueue } from '../../../src-main/load/client'

it('the redirect queue releases four operations in each turn of the event loop, in order', async () => {
  const turns = new RedirectQueue()
  const asked: number[] = []
  for (let one = 1; one <= 10; one++) void turns.wait().then(() => asked.push(one))
  expect(asked).toEqual([])
  const seen: number[] = []
  while (asked.length < 10) {
    await loopTurned()
    seen.push(asked.length)
  }
  expect(asked).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
  expect(seen).toEqual([4, 8, 10])
})
