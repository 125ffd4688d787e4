/** A system's page with recorded results: its map, its list, and the details of a weakness, a link and a question. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { inRoot } from '../../src-main/setup/places.mjs'
import { openStore } from '../../src-main/store/store'
import { DESCRIPTION, storeQuestion } from '../questions'
import { dataFolderWith } from '../records/judged'
import { expectAccessible } from './axe'
import { expect, testWithData } from './lab'
import { expectToFit } from './layout'
import { openDescription } from './screens'

/** The recorded check-up gets a copy of its system, which the test may change. */
const withCheckup = testWithData((data) => {
  cpSync(inRoot('test/services/frail'), join(data, 'frail'), { recursive: true })
  const [id] = dataFolderWith('weaknesses/retry-storm', data).studies
  const store = openStore(join(data, 'faultline.db'))
  const { result, end, seconds } = store.studies.load(id)
  const subject = { ...result.subject, system: join(data, 'frail/system.yaml') }
  store.studies.close(id, end, seconds, { ...result, subject })
  store.close()
})

withCheckup(
  'the map has timeouts and weaknesses, which open their details and are accepted with a reason',
  async ({ lab }) => {
    const { page, data } = lab
    const file = join(data, 'frail/system.yaml')
    const written = readFileSync(file, 'utf8')
    const map = page.getByRole('region', { name: 'Services and links' })
    const details = page.getByRole('region', { name: 'Details' })
    const mark = map.getByRole('button', { name: /^1: / })
    await openDescription(lab, file)
    await expect(mark).toHaveAttribute('aria-pressed', 'true')
    await expect(details.locator('.waterfalls')).toBeVisible()
    await expect(details).toContainText('Usual remedy')
    await expect(details.getByRole('button', { name: 'Check again' })).toBeInViewport()
    await expectAccessible(page)
    await expectToFit(lab, 'system-weakness')

    await map.getByRole('button', { name: /^api → payments: .*3 tries/ }).press('Enter')
    await expect(details.locator('[data-table="calls"]')).toContainText('POST')
    await expect(details.locator('.waterfalls')).toBeVisible()
    await expectAccessible(page)
    await expectToFit(lab, 'system-link')

    await mark.click()
    await details.getByRole('button', { name: 'Accept…' }).click()
    await page.keyboard.type('the provider asks for it: "3 × 3"')
    await expectToFit(lab, 'system-accept')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('list', { name: 'Accepted' }).getByRole('listitem')).toHaveCount(1)
    await expect(details).toContainText('Accepted: the provider asks for it: "3 × 3"')
    await expect(mark).toBeHidden()
    expect(readFileSync(file, 'utf8')).toMatch(/\naccepted:\n {2}- \{ weakness: retry-storm:/)

    await details.getByRole('button', { name: 'Reopen' }).click()
    await expect(mark).toBeVisible()
    expect(readFileSync(file, 'utf8')).toBe(written)

    await map.getByRole('button', { name: /^Last check-up/ }).click()
    await expect(details.locator('.verdict')).toContainText('WEAKNESS')
    await expectToFit(lab, 'system-summary')
  },
)

const withQuestion = testWithData((data) => {
  writeFileSync(join(data, 'system.yaml'), DESCRIPTION)
  storeQuestion(data, join(data, 'system.yaml'))
  const database = new Database(join(data, 'faultline.db'))
  database
    .prepare('UPDATE run SET plan_text = replace(plan_text, ?, ?)')
    .run('system: ticket-shop', `system: ${join(data, 'system.yaml')}`)
  database.close()
})

withQuestion('a question of call by call stands on the map until it is answered', async ({ lab }) => {
  const { page, data } = lab
  const details = page.getByRole('region', { name: 'Details' })
  const mark = page.getByRole('button', { name: /^\?: Does it matter/ })
  await openDescription(lab, join(data, 'system.yaml'))
  await expect(mark).toBeVisible()
  await expectAccessible(page)
  await expectToFit(lab, 'system-question')
  await details.getByLabel('Reason').fill('only a version')
  await details.getByRole('button', { name: 'Intended' }).click()
  await expect(page.getByRole('list', { name: 'Answered' }).getByRole('listitem')).toHaveCount(1)
  await expect(details).toContainText('Intended: only a version')
  await expect(mark).toBeHidden()
})
