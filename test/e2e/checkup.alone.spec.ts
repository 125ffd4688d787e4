/** A check-up in the window: it is chosen, fills in, stops, continues, leads to a plan and a report, and is compared. */
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expectAccessible } from './axe'
import { expect, saveInto, shoot, test } from './lab'
import { expectToFit } from './layout'
import { entry, openBuiltIn } from './screens'

const RUNS_MS = 180_000
/** The measured timeout decides how slow, and so the rest of the name. */
const SLOW_PAYMENTS = /^\s*payments answers (\d.* later|just before)/

test('a check-up finds that users of a shop without a timeout hang, and the next shows that a timeout helps', async ({
  lab,
}) => {
  test.setTimeout(3 * RUNS_MS)
  const { page, app } = lab
  await page.keyboard.press('Control+u')
  await expect(page.getByLabel('The leader crashes')).toBeChecked()
  await page.getByLabel('System').selectOption('shop')
  await page.getByLabel('Settings').fill('payTimout=0s')
  await page.getByLabel('Settings').blur()
  await expect(page.getByRole('alert')).toContainText('payTimeout')
  await page.getByLabel('Settings').fill('payTimeout=0s')
  await page.getByLabel('Settings').blur()
  await page.getByRole('button', { name: 'Select none' }).click()
  await expect(page.getByLabel('Each call fails in several ways')).toBeChecked()
  await page.getByLabel(SLOW_PAYMENTS).check()
  await page.getByLabel('have a long outage').check()
  await expect(page.getByText('4 experiments')).toBeVisible()
  await page.getByLabel('Time budget').fill('soon')
  await page.getByLabel('Time budget').blur()
  await expect(page.getByRole('alert')).toContainText('not a valid time budget')
  await expect(page.getByRole('button', { name: 'Start check-up' })).toBeDisabled()
  await page.getByLabel('Time budget').fill('1s')
  await page.getByLabel('Time budget').blur()
  await expectAccessible(page)
  await expectToFit(lab, 'checkup-form')

  await page.getByRole('button', { name: 'Start check-up' }).click()
  await page.locator('[data-id="experiments"] summary').click()
  const row = page.getByRole('row', { name: SLOW_PAYMENTS })
  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Continue' })).toBeInViewport()
  await shoot(page, 'checkup-stopped')
  await page.getByRole('button', { name: 'Continue' }).click()

  // The budget ends it after its first run. It continues without one.
  await expect(row).toContainText(/Not tried.*time budget/, { timeout: RUNS_MS })
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(row).toContainText('Waiting')
  await entry(page, 'Live').click() // it shows the check-up, which stays in view when it ends
  const weakness = page.locator('[id^="weakness-"]', { hasText: 'long-wait:orders->payments' })
  await expect(weakness).toContainText(/orders doesn’t time out on payments.*order failed.*General advice/, {
    timeout: RUNS_MS,
  })
  // The waiting orders also crowd out other requests. Only a load shows that, so it needs a second run.
  const crowding = page.locator('[id^="weakness-"]', { hasText: 'crowds-out:payments' })
  await expect(crowding).toContainText('not confirmed', { timeout: RUNS_MS })
  await expect(crowding).not.toContainText('not confirmed', { timeout: RUNS_MS })
  await expect(page.locator('article')).toContainText(/\d WEAKNESSES.*not complete/s)
  await shoot(page, 'checkup-in-progress')
  // The long outage remains.
  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await expect(page.getByRole('button', { name: 'New check-up' })).toBeVisible({ timeout: RUNS_MS })
  await expect(weakness).not.toContainText('not confirmed')
  const matrix = page.locator('[data-table="matrix"]')
  await expect(matrix.getByRole('row', { name: /^order/ })).toContainText('hangs')
  await expect(matrix.getByRole('row', { name: /^view/ })).toContainText('fails needlessly')
  await expect(page.getByRole('row', { name: /^No fault/ })).toContainText('Works')
  await expect(row).toContainText(/2 of [23].*view/, { timeout: 1_000 })
  await expectAccessible(page)
  await expectToFit(lab, 'checkup-result')

  const folder = join(lab.data, 'saved')
  mkdirSync(folder)
  await saveInto(app, folder)
  await page.getByRole('button', { name: 'Save report' }).click()
  await page.getByRole('menuitem', { name: 'JUnit XML' }).click()
  await expect.poll(() => readdirSync(folder)).toEqual([expect.stringMatching(/^Check-up-of-Shop-.*\.xml$/)])
  await page.getByRole('button', { name: 'Save report' }).click()
  await page.getByRole('menuitem', { name: 'HTML' }).click()
  await expect.poll(() => readdirSync(folder)).toHaveLength(2)
  await weakness.getByRole('button', { name: 'Save as a sealed drill file…' }).click()
  await expect.poll(() => readdirSync(folder)).toContain('Shop.drill')
  await shoot(page, 'checkup-drill')
  const opening = app.waitForEvent('window')
  await app.evaluate(
    ({ BrowserWindow }, file) => new BrowserWindow({ width: 1100, height: 900 }).loadFile(file),
    join(
      folder,
      readdirSync(folder).find((name) => name.endsWith('.html'))!,
    ),
  )
  const saved = await opening
  await saved.getByText('Play the run').first().click()
  await expect(saved.frameLocator('iframe').first().locator('[data-part="player"] svg').first()).toBeVisible()
  await shoot(saved, 'checkup-file')
  await saved.close()
  await page.getByRole('button', { name: 'Open plan' }).click()
  await page.getByRole('menuitem', { name: SLOW_PAYMENTS }).click()
  await expect(page.getByText('payments-just-in-time').first()).toBeVisible()

  await openBuiltIn(page, 'Shop')
  await page
    .getByRole('list', { name: 'Open' })
    .getByRole('button', { name: /orders doesn’t time out/ })
    .click()
  await expect(page.getByRole('button', { name: 'Check again' })).toBeEnabled()
  await expect(page.getByRole('button', { name: 'Continue' })).toBeVisible()
  await expectToFit(lab, 'checkup-of-system')
  await page.getByRole('button', { name: 'Open report' }).click()
  await page.getByRole('button', { name: 'New check-up' }).click()
  await expect(page.getByRole('button', { name: 'Continue' })).toBeInViewport()
  await page.getByLabel('System').selectOption('shop')
  await page.getByLabel('Settings').fill('payTimeout=500ms')
  await page.getByLabel('Settings').blur()
  await page.getByRole('button', { name: 'Select none' }).click()
  await page.getByLabel(SLOW_PAYMENTS).check()
  await page.getByRole('button', { name: 'Start check-up' }).click()
  await entry(page, 'Live').click() // it has begun on the page of its system
  await expect(row).toContainText(/Survived|Within limits/, { timeout: RUNS_MS })
  await page
    .getByRole('button', { name: /^Check-up of Shop/ })
    .nth(1)
    .click()
  await page.getByRole('main').getByRole('button', { name: 'Compare' }).click()
  await expect(page.getByText('0 experiments got worse, 2 got better')).toBeVisible()
  await expect(page.getByRole('row', { name: /long-wait:orders->payments/ })).toContainText('Gone')
  await expect(row).toContainText(/better.*(Outage|Degraded).*(Survived|Within limits)/i)
  await expectAccessible(page)
  await expectToFit(lab, 'checkup-changes')

  await page.keyboard.press('Control+u')
  await page
    .getByRole('button', { name: /^Check-up of Shop/ })
    .nth(1)
    .click()
  await weakness.getByRole('button', { name: 'Play as a drill' }).click()
  await expect(page.getByRole('button', { name: 'Ready' })).toBeVisible()
})
