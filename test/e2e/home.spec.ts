/** Home: the message when a run can't start now, and the font. */
import { acquireMeasuring, runtimeFolder } from '../../src-main/janitor/measuring'
import { expect, testInSharedWindow as test } from './lab'

test('while another run measures, Home names it and does not claim that something is missing', async ({
  lab: { page, data },
}) => {
  const other = acquireMeasuring({ folder: runtimeFolder({ XDG_RUNTIME_DIR: data }) })
  try {
    await page.reload()
    const computer = page.getByRole('status').filter({ hasText: 'This computer is busy' })
    await expect(computer).toContainText(`another run is measuring (process ${process.pid})`)
    await page.getByRole('button', { name: /^Run the sample/ }).click()
    const refusal = page.getByRole('status').filter({ hasText: 'Another run is in progress' })
    await expect(refusal).toContainText(`process ${process.pid}`)
    await expect(refusal).toContainText('Wait until it ends')
    await expect(page.getByText('Something is missing on this computer')).toBeHidden()
    await refusal.getByRole('button', { name: 'Dismiss' }).click()
    await expect(refusal).toBeHidden()
  } finally {
    other?.release()
  }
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
