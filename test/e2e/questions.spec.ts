/** A question of call by call is answered in the window. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DESCRIPTION, storeQuestion } from '../questions'
import { expectAccessible } from './axe'
import { expect, shoot, testWithData } from './lab'
import { expectToFit } from './layout'

const test = testWithData((data) => {
  writeFileSync(join(data, 'system.yaml'), DESCRIPTION)
  storeQuestion(data, join(data, 'system.yaml'))
})

test('a question is answered with a reason, which its description keeps', async ({ lab }) => {
  const { page, data } = lab
  const file = join(data, 'system.yaml')
  await page.getByRole('navigation').getByRole('button', { name: 'Results' }).click()
  await page.locator('tr[data-run]').getByRole('button').click()
  await expect(page.locator('.verdict')).toContainText('Not judged: open questions')
  await expect(page.locator('p.opening.text').first()).toContainText('1 question about order needs your answer')

  const form = page.getByRole('group', { name: 'Your answer' })
  await expect(form.getByRole('button', { name: 'Intended' })).toBeDisabled()
  await form.getByLabel('Reason').fill('only a version')
  await form.getByRole('button', { name: 'Intended' }).click()
  await expect(form).toContainText('The next run lists this case as intended')
  expect(readFileSync(file, 'utf8')).toContain('because: "only a version" }')
  await expectAccessible(page)
  await expectToFit(lab, 'question')

  rmSync(file)
  await form.getByRole('button', { name: 'Bug' }).click()
  await expect(form).toContainText('Add this entry')
  await shoot(page, 'question-refused')
})
