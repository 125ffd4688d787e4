/** A game day on the largest system that ships, as a team sees it in a call. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { BrowserWindow } from 'electron'
import { expectAccessible } from './axe'
import { masterPage } from './game-day'
import { expect, shoot, shootWindow, test } from './lab'
import { cutOff, expectToFit, resize, textsSmallerThan } from './layout'

/** The menu's keys act on the focused window. The focus comes a little after it is asked for, and other tests take it too. */
function pressOnceFocused(own: BrowserWindow, keyCode: string): boolean {
  if (!own.isFocused()) {
    own.focus()
    return false
  }
  const modifier = process.platform === 'darwin' ? 'meta' : 'control'
  own.webContents.sendInputEvent({ type: 'keyDown', keyCode, modifiers: [modifier] })
  return true
}

test('the master reads a scenario in private, and the team can read every label of it', async ({ lab }) => {
  const { page: team } = lab
  const button = (name: string) => team.getByRole('button', { name, exact: true })
  await team.keyboard.press('Control+7')
  await button('Play “Bookshop, day 2”').click()
  const master = await masterPage(lab, () => button('Read it as the game master…').click())
  await expect(master.getByRole('article')).toContainText(/A campaign tripled.*spike.*there are spare ones/s)
  await expectAccessible(master)
  await expectToFit({ ...lab, page: master }, 'master-scenarios')
  await master.getByRole('button', { name: /^Tea shop/ }).click()
  await expect(master.getByRole('article')).toContainText('The cache crashed.')
  await expect(team.locator('body')).not.toContainText('campaign')

  await button('Start a game day').click()
  await expect(master.getByRole('button', { name: 'Show the truth' })).toBeVisible()
  await resize(lab, 1024, 700)
  await expect(team.locator('[data-label="gateway->catalog"] .flow')).toHaveText(/\d\/s/)
  for (const tab of await team.getByRole('tablist', { name: 'Look at' }).getByRole('tab').all()) {
    await tab.dispatchEvent('mousedown', { button: 0 })
    await expect(tab).toHaveAttribute('aria-selected', 'true')
    expect(await textsSmallerThan(team, 11)).toEqual([])
  }
  await team.getByRole('tab', { name: 'Nodes' }).click()
  // The replicas of catalog share an address, and those of stock have one each. Only its primary gets calls.
  const called = team.locator('[data-metric="calls"] [data-place]').filter({ hasText: /[1-9]/ })
  await expect(called.and(team.locator('[data-place^="catalog"]'))).toHaveCount(3)
  await expect(called.and(team.locator('[data-place^="stock"]'))).toHaveCount(1)
  expect(await cutOff(team, ['[data-service]', '.look thead th'])).toEqual([])
  await expectAccessible(team)
  await shoot(team, 'presenting-nodes')

  const window = await lab.app.browserWindow(team)
  const zoom = () => window.evaluate((own: BrowserWindow) => Number(own.webContents.getZoomFactor().toFixed(2)))
  const saved = (): unknown => JSON.parse(readFileSync(join(lab.data, 'window', 'settings.json'), 'utf8'))
  await button('Present').click()
  await window.evaluate((own: BrowserWindow) => own.setContentSize(1920, 1050))
  await expect.poll(zoom).toBe(1.5)
  await expect(button('Stop presenting')).toBeVisible()
  expect(saved()).toMatchObject({ zoom: 'presenting' })
  await team.getByRole('tab', { name: 'Graphs' }).click()
  await expect.poll(() => cutOff(team, ['[data-service]', '.trainee'])).toEqual([])
  await shootWindow(lab, 'presenting')
  await button('Services').click()
  await expect.poll(() => cutOff(team, ['.look', '.look canvas'])).toEqual([])
  await shootWindow(lab, 'presenting-graphs')

  for (const [keyCode, factor] of [
    ['=', 1.75],
    ['-', 1.5],
    ['0', 1],
  ] as const) {
    await expect.poll(() => window.evaluate(pressOnceFocused, keyCode)).toBe(true)
    await expect.poll(zoom).toBe(factor)
    expect(saved()).toMatchObject({ zoom: factor })
  }
  await expect(button('Present')).toBeVisible()
})
