/** Whatever a person looks at during a run, its result stays valid. */
import { expect, newestResult, testInSharedWindow as test } from './lab'
import { SCREEN_KEYS } from './screens'

const PLAN = `faultline: 1
title: Browsing
cluster: { nodes: 3 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 3s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`

test('browsing through all screens does not disturb a run', async ({ lab: { page } }) => {
  const started = await page.evaluate((text) => window.faultline.call('run:start', { text }), PLAN)
  expect(started.ok).toBe(true)
  const isRunning = () =>
    page.evaluate(async () => {
      const current = await window.faultline.call('run:current', {})
      return current.ok && current.value.run !== null
    })
  let rounds = 0
  for (; await isRunning(); rounds++) {
    for (const key of SCREEN_KEYS) {
      await page.keyboard.press(`Control+${key}`)
      await expect(page.getByRole('main')).not.toBeEmpty()
    }
  }
  expect(rounds).toBeGreaterThan(0)
  const { report } = await newestResult(page)
  expect(report).toMatchObject({ end: 'COMPLETED', invalid: [], valid: true })
})
