/** Home: the queue when a run can't start now, and the font. */
import { acquireMeasuring, runtimeFolder } from '../../src-main/lab/janitor/measuring'
import { expect, shoot, testInSharedWindow as test } from './lab'
import { entry } from './screens'

test('while another process measures, a run waits in the queue, can be canceled, and begins in its turn', async ({
  lab: { page, data },
}) => {
  const other = acquireMeasuring({ folder: runtimeFolder({ XDG_RUNTIME_DIR: data }) })
  const queue = page.getByRole('status').filter({ has: page.getByRole('heading', { name: 'Queue', exact: true }) })
  const startSample = async (): Promise<void> => {
    await page.getByRole('navigation').getByRole('button', { name: 'Home' }).click()
    await page.getByRole('button', { name: /^Run the sample/ }).click()
  }
  try {
    await page.reload()
    const computer = page.getByRole('status').filter({ hasText: 'This computer is in use' })
    await expect(computer).toContainText(`another run is measuring (process ${process.pid})`)
    await startSample()
    await expect(queue).toContainText(`Waiting for the run of process ${process.pid}. It is not known when`)
    other!.announce(180_000)
    await expect(queue).toContainText('Starts in about 3 min.')
    await queue.getByRole('button', { name: /^Cancel/ }).click()
    await expect(queue).toBeHidden()
    await startSample()
    await page.getByRole('button', { name: 'Playground' }).click()
    await expect(queue.getByRole('listitem').last()).toContainText(
      /and for 1 more in the queue. Starts in about [34] min/,
    )
    await shoot(page, 'queue')
  } finally {
    other?.release()
  }
  await expect(queue.getByRole('listitem')).toHaveText([/^Playground.*Waiting for the measurement in this window/])
  await shoot(page, 'queue-behind-a-run')
  await page.getByRole('button', { name: /^Stop/ }).click()
  await expect(queue).toBeHidden()
  await expect(page.getByRole('region', { name: 'Playground', exact: true })).toBeVisible()
  await entry(page, 'Home').click()
  await entry(page, 'Live').click()
  await page.getByRole('button', { name: /^Stop/ }).click()
  await expect(page.getByRole('navigation').getByRole('img')).toBeHidden()
  await entry(page, 'Home').click()
  await expect(entry(page, 'Live')).toBeHidden()
})

test('the window brings its own fonts, which the content policy lets load', async ({ lab: { page } }) => {
  const loaded = await page.evaluate(() =>
    [...document.fonts].filter(({ status }) => status === 'loaded').map(({ family }) => family.replaceAll('"', '')),
  )
  expect(loaded).toContain('Inter Variable')
  expect(
    await page.evaluate(async () => (await document.fonts.load("13px 'Noto Sans SC Variable'", '选举')).length),
  ).toBeGreaterThan(0)
})

test('Home leads to the drill that comes next, and to its brief', async ({ lab: { page } }) => {
  await page.getByRole('button', { name: 'Choose a drill' }).click()
  await page.getByRole('button', { name: 'Play the first drill' }).click()
  await expect(page.getByRole('heading', { name: 'Tea shop' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeFocused()
})
