/**
 * Accessibility and layout of every screen without a run. The tests that start runs check the screens that show them.
 */
import { expectAccessible } from './axe'
import { expectToFit } from './layout'
import { expect, shoot, testInSharedWindow as test } from './lab'
import { chooseMore, entry } from './screens'

const ENTRIES = ['Home', 'Systems', 'Experiments', 'Results', 'Drills', 'Settings', 'Help']
/** The key of each screen, the entry that the navigation highlights for it, and its heading. */
const SCREENS = [
  ['1', 'Home', 'Find out how'],
  ['d', 'Systems', 'Systems'],
  ['u', 'Systems', 'Check-up'],
  ['2', 'Experiments', 'Experiments'],
  ['5', 'Experiments', 'Compare'],
  ['6', 'Experiments', 'Real incidents'],
  ['8', 'Experiments', 'Fault catalogue'],
  ['3', 'Live', 'No run in progress'],
  ['4', 'Results', 'No runs yet'],
  ['7', 'Drills', ''],
  ['9', 'Settings', 'Settings'],
] as const

test('axe finds nothing serious on any screen, nor in the help, and every screen fits, dark or light', async ({
  lab,
}) => {
  const { page } = lab
  const screens = page.getByRole('navigation', { name: 'Screens' })
  for (const [key, name, heading] of SCREENS) {
    await page.keyboard.press(`Control+${key}`)
    await expect(screens.locator('[aria-current]')).toContainText(name)
    await expect(page.getByRole('heading', { name: heading }).first()).toBeVisible()
    if (key === '6') await expect(page.locator('[data-configuration]')).toHaveCount(2)
    if (key === '8') await page.locator('summary').first().press('Enter') // expands an entry of the catalogue
    await expectAccessible(page)
    await expectToFit(lab, `${name}-${key}`)
  }
  // Live has gone, since nothing runs.
  await expect(screens.locator('[aria-keyshortcuts^="Control+"]')).toHaveText(ENTRIES)

  await entry(page, 'Home').click()
  await page.getByRole('button', { name: 'Open lab' }).click()
  await expect(page.getByRole('heading', { name: 'Raft lab' })).toBeVisible()
  await expectAccessible(page)
  await expectToFit(lab, 'raft-lab')

  await page.keyboard.press('?')
  const help = page.getByRole('dialog', { name: 'Keyboard shortcuts' })
  await expect(help).toContainText('Shift')
  await expectAccessible(page)
  await shoot(page, 'help')
  await page.keyboard.press('Escape')
  await expect(help).toBeHidden()
  await screens.getByRole('button', { name: 'Help' }).click()
  await page.getByRole('button', { name: 'Fault catalogue' }).click()
  await expect(page.getByRole('heading', { name: 'Fault catalogue' })).toBeVisible()
  await page.getByRole('button', { name: '← Help' }).click()
  await page.getByRole('button', { name: '← Back' }).click()
  await chooseMore(page, 'Compare')
  await expect(page.getByRole('slider', { name: 'Longest timeout of configuration 1' })).toBeVisible()
})
