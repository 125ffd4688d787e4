/**
 * Accessibility and layout of every screen without a run. The tests that start runs check the screens that show them.
 */
import { expectAccessible } from './axe'
import { expectToFit } from './layout'
import { expect, testInSharedWindow as test } from './lab'

test('axe finds nothing serious on any screen, nor in the help, and every screen fits, dark or light', async ({
  lab,
}) => {
  const { page } = lab
  const screens = page.getByRole('navigation', { name: 'Screens' })
  const names = await screens.locator('[aria-keyshortcuts^="Control+"]').allInnerTexts()
  expect(names).toContain('Faults')
  for (const name of names) {
    await screens.getByRole('button', { name }).click()
    await expect(screens.locator('[aria-current]')).toContainText(name)
    if (name === 'Scenarios') await expect(page.locator('[data-configuration]')).toHaveCount(2)
    if (name === 'Faults') await page.locator('summary').first().press('Enter') // expands an entry of the catalogue
    await expectAccessible(page)
    await expectToFit(lab, name)
  }
  await page.keyboard.press('?')
  const help = page.getByRole('dialog', { name: 'Keyboard' })
  await expect(help).toContainText('Shift')
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await expect(help).toBeHidden()
})
