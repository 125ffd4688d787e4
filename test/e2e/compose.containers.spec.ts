/** The way from a compose file to a running system under load, with nothing but the window. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { smallProject } from '../small-project'
import { expectAccessible } from './axe'
import { expect, isServing, shoot, test } from './lab'
import { expectToFit, resize } from './layout'
import { chooseMore } from './screens'
import { choose } from './training'

test('a compose file is opened, tried, given recorded requests, played with, and compared', async ({ lab }) => {
  const { page, data } = lab
  const [folder, files] = [join(data, 'kiosk'), smallProject('/orders')]
  mkdirSync(folder)
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  const trial = page.getByRole('region', { name: 'Trial' })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await resize(lab, 1024, 700)

  await shoot(page, 'compose-start')
  await choose(lab, [join(folder, 'compose.yaml')])
  await button('Open a compose file…').click()
  await expect(page.locator('[data-service]')).toHaveCount(2)
  await expect(page.locator('[data-link="web->pay"]')).toHaveCount(0)
  await expect(page.getByRole('list', { name: 'Problems' })).toBeHidden()
  await expectAccessible(page)
  await shoot(page, 'compose-opened')

  await button('Try').click()
  const question = page.getByRole('dialog', { name: 'Run the commands of kiosk?' })
  await expect(question).toContainText('node /app.mjs 8080')
  await shoot(page, 'compose-trust')
  await question.getByRole('button', { name: 'Run them' }).click()
  await expect(trial).toContainText('No page was found')
  await shoot(page, 'compose-tried')
  expect(existsSync(join(folder, 'system.yaml'))).toBe(false)

  await button('Record').press('Enter')
  await expect(page.getByRole('button', { name: 'Open in browser: web' })).toBeFocused()
  const recording = page.getByRole('region', { name: 'Recording' })
  await (await fetch(`${await recording.getByText(/^http:/).textContent()}/orders`)).text()
  await expect(recording).toContainText('200 web GET /orders')
  await expectAccessible(page)
  await shoot(page, 'compose-recording')
  await button('Finish').click()
  await expect(page.getByRole('region', { name: 'Requests', exact: true })).toContainText('GET /orders')
  await expect(trial).toContainText('added 1 to system.yaml')
  await expect(page.locator('[data-link="web->pay"]')).toBeAttached()
  expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe(files['compose.yaml'])
  await shoot(page, 'compose-recorded')
  await expectToFit(lab, 'compose')
  await resize(lab, 1024, 700)

  await chooseMore(page, 'Check-up with options…')
  await expect(page.getByText('The check-up starts it once')).toBeVisible() // its new requests may use other links
  await expect(button('Start check-up')).toBeEnabled()
  await button('← kiosk').click()

  // A build that never ends is shown, and can be canceled.
  writeFileSync(join(folder, 'Dockerfile'), `${files['Dockerfile']}RUN echo compiling && sleep 600\n`)
  await button('Playground').click()
  await expect(page.locator('.notices')).toContainText(/compiling|Building/)
  await shoot(page, 'compose-building')
  await page.locator('.notices').getByRole('button').click()
  await expect(page.locator('.notices')).toBeEmpty()

  writeFileSync(join(folder, 'Dockerfile'), files['Dockerfile']!)
  await button('Playground').click()
  await isServing(page)
  await expect(page.locator('[data-link="web->pay"]')).toBeAttached()
  await shoot(page, 'compose-playground')
  await page.getByRole('button', { name: /^Stop/ }).first().click()
  await button('Systems').click()
  await chooseMore(page, 'Check-up with options…')
  await expect(page.getByLabel('Each call fails in several ways')).toBeChecked()
  await shoot(page, 'compose-checkup')
  await button('Show all').click()
  await expect(page.getByRole('checkbox', { name: 'pay answers 503', exact: true })).not.toBeChecked()

  await button('Systems').click()
  await chooseMore(page, 'New plan')
  await button('Save').click()
  await button('Systems').click()
  await chooseMore(page, 'Compare')
  await page.getByLabel('What to vary', { exact: true }).selectOption({ label: 'web: TIMEOUT_MS' })
  await page.getByLabel('Values to try').fill('100, 3000')
  await page.getByLabel('Values to try').blur()
  await shoot(page, 'compose-compare')
  await button('Measure').click()
  await expect(page.getByText(/Run 1 of at most/)).toBeVisible()
  await button('Stop').click()
  await expect(button('Continue')).toBeVisible()
})
