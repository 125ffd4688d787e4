/** The postmortem of a stored game day in a real window: it is edited, kept, exported, and handed back. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { openStore } from '../../src-main/store/store'
import { acts, played, ROLES, RUN, says } from '../unit/drills/game-days'
import { records } from '../unit/judge/run'
import { expectAccessible } from './axe'
import { expect, saveInto, testInSharedWindow as test } from './lab'
import { expectToFit } from './layout'
import { entry } from './screens'

test('a postmortem keeps what is typed, returns to its draft, and is exported', async ({ lab }) => {
  const { page, data } = lab
  const store = openStore(join(data, 'faultline.db'))
  const { header, closing } = records()
  store.createRun({ ...header, run: RUN })
  store.closeRun(RUN, closing!)
  const moves = [ROLES, says(25_000, 'We are on it.'), acts(30_000, 'restart', 'n1')]
  store.saveModel(RUN, played({ failing: [[20_000, 42_000]], moves }))
  store.close()
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const field = (name: string) => page.getByRole('textbox', { name, exact: true })
  const saved = (ending: string): string =>
    readFileSync(
      join(
        data,
        readdirSync(data).find((name) => name.endsWith(ending))!,
      ),
      'utf8',
    )
  async function open(): Promise<void> {
    await page.reload()
    await entry(page, 'Results').click()
    await page.getByText(header.title).filter({ visible: true }).first().click()
    await expect(page.locator('[data-table="updates"]')).toContainText('Users had been affected for 5 s.')
    await button('Postmortem').click()
  }

  await open()
  await expect(field('What helped')).toHaveValue(/12 s after “Restart n1”/)
  await field('What helped').fill('Luck')
  await field('Summary').fill('Orders <b>failed</b>.')
  await button('Add an action item').click()
  await page.keyboard.type('Alert on slow disks')
  await field('Owner').fill('Bo')
  await page.getByLabel('Due').fill('2026-12-01')

  await open()
  await expect(field('Summary')).toHaveValue('Orders <b>failed</b>.')
  await expect(field('What')).toHaveValue('Alert on slow disks')
  const reset = page.locator('[data-part="helped"]').getByRole('button', { name: 'Reset to the draft' })
  await reset.click()
  await button('Restore my text').click()
  await expect(field('What helped')).toHaveValue('Luck')
  await reset.click()
  await expectAccessible(page)
  await expectToFit(lab, 'postmortem')

  await saveInto(lab.app, data)
  await button('Save report').click()
  await page.getByRole('menuitem', { name: 'Markdown' }).click()
  await expect(page.getByText(/Postmortem-Orders-.*\.md$/)).toBeVisible()
  expect(saved('.md')).toMatch(/Orders \\<b\\>failed.*12 s after.*Alert on slow disks \| Bo \| 2026-12-01/s)

  await button('← Debrief').click()
  await button('Hand back…').click()
  await expect(page.getByRole('dialog')).toContainText('陈静')
  await button('Save the file…').click()
  await expect(page.getByText(/Game-day-Orders-.*\.drill-result$/)).toBeVisible()
  expect(JSON.parse(saved('.drill-result'))).toMatchObject({ recovered_ms: 22_000, updates: 1 })
})
