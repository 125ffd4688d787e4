/** Closing the app asks only while a run is in progress, and always waits for the cleanup. */
import { expect, it } from 'vitest'
import { AppExit } from '../../../src-main/desktop/exit'

/** @param run the run in progress; 'hung' = the engine does not respond */
function appWith({
  run,
  study = null,
  agrees = true,
}: {
  run: string | null | 'hung'
  study?: string | null
  agrees?: boolean
}) {
  const steps: string[] = []
  const event = { preventDefault: () => void steps.push('held back') }
  const answer =
    run === 'hung'
      ? { ok: false, error: { code: 'timeout', message: '', remedy: null } }
      : { ok: true, value: { run, study } }
  const exit: AppExit = new AppExit({
    engine: { call: async () => answer as never, shutdown: async () => void steps.push('cleaned up') },
    confirm: async (what) => (steps.push(`asked about the ${what}`), agrees),
    quit: () => (steps.push('quit'), exit.request(event)),
  })
  return { steps, exit, close: () => exit.request(event) }
}

it.each([
  ['there is no run', { run: null }, ['held back', 'cleaned up', 'quit']],
  [
    'a run is in progress and the user agrees',
    { run: 'r1' },
    ['held back', 'asked about the run', 'cleaned up', 'quit'],
  ],
  [
    'a comparison is in progress and the user agrees',
    { run: null, study: 'figures' },
    ['held back', 'asked about the comparison', 'cleaned up', 'quit'],
  ],
  ['the engine does not respond', { run: 'hung' }, ['held back', 'asked about the run', 'cleaned up', 'quit']],
])('when %s, the app ends in this order', async (_when, given, order) => {
  const { steps, close } = appWith(given)
  close()
  await expect.poll(() => steps).toEqual(order)
})

it('a user who keeps the run is asked again the next time', async () => {
  const { steps, close } = appWith({ run: 'r1', agrees: false })
  close()
  close() // does not ask twice
  await expect.poll(() => steps).toEqual(['held back', 'held back', 'asked about the run'])
  close()
  await expect.poll(() => steps.filter((step) => step === 'asked about the run')).toHaveLength(2)
  expect(steps).not.toContain('cleaned up')
})

it('a signal ends the app without asking, even while the dialog is open', async () => {
  const { steps, exit, close } = appWith({ run: 'r1', agrees: false })
  close()
  exit.now()
  await expect.poll(() => steps).toContain('quit')
  expect(steps.filter((step) => step === 'cleaned up')).toHaveLength(1)
})
