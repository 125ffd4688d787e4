/** The handbook in a real window. `unit/renderer/handbook.test.ts` checks all links, and the ranking of the search. */
import { expectAccessible } from './axe'
import { expect, testInChinese, testInSharedWindow as test } from './lab'
import { expectToFit } from './layout'
import { entry } from './screens'

test('Help shows the handbook, whose search, links and way back work with the keyboard', async ({ lab }) => {
  const { page } = lab
  const reader = page.getByRole('region', { name: 'Handbook' })
  const title = reader.getByRole('heading', { level: 1 })
  await entry(page, 'Settings').click()
  await page.keyboard.press('F1')
  await expect(title).toContainText('Tutorial')
  await expectAccessible(page)
  await expectToFit(lab, 'handbook')

  await page.keyboard.type('timeout retries')
  const hits = page.getByRole('list', { name: 'Search results' }).getByRole('button')
  await expect(hits.first()).toContainText('Guides')
  await expect(reader.locator('mark').first()).toHaveText(/timeout|retr/i)
  await expectAccessible(page)
  await expectToFit(lab, 'handbook-search')
  const hit = hits.filter({ hasText: '›' }).first()
  const heading = await hit.locator('strong').innerText()
  await hit.press('Enter')
  await expect(page.locator(':focus')).toHaveText(heading)
  await expect(page.locator(':focus')).toBeInViewport()
  await page.keyboard.press('Alt+ArrowLeft')
  await expect(page.getByRole('searchbox')).toHaveValue('timeout retries')

  await page.getByRole('complementary').getByRole('button', { name: 'Limits' }).click()
  const link = reader.locator('a[href*=".md#"]').last()
  const anchor = (await link.getAttribute('href'))!.split('#')[1]!
  await link.click()
  await expect(reader.locator(`[data-anchor="${anchor}"] > :first-child`)).toBeInViewport()
  await expectToFit(lab, 'handbook-anchor')
  await page.getByRole('button', { name: '← Back' }).click()
  await expect(title).toHaveText('Limits')
  await expect(link).toBeInViewport()
  expect(page.url()).toBe('app://lab/index.html')
  for (const _ of ['search', 'tutorial', 'settings']) await page.getByRole('button', { name: '← Back' }).click()
  await expect(page.getByRole('heading', { name: 'Settings' })).toBeVisible()
})

test('a page shows its pictures, and opens a link to the web in the browser', async ({ lab }) => {
  const { app, page } = lab
  const browsed = await app.evaluateHandle(({ shell }) => {
    const all: string[] = []
    shell.openExternal = async (address) => void all.push(address)
    return all
  })
  const pages = await page.evaluate(() => window.faultline.call('handbook:pages', {}))
  const openWith = async (part: string): Promise<void> => {
    const { title } = (pages.ok ? pages.value : []).find(({ text }) => text.includes(part))!
    await page.getByRole('complementary').getByRole('button', { name: title, exact: true }).click()
  }
  await entry(page, 'Help').click()
  await openWith('.svg)')
  const picture = page.locator('article img').first()
  await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0)
  await picture.scrollIntoViewIfNeeded()
  await expectToFit(lab, 'handbook-picture')

  await openWith('](https://')
  const link = page.locator('a[href^="https://"]').first()
  await link.click()
  await expect.poll(() => browsed.jsonValue()).toEqual([await link.getAttribute('href')])
  expect(page.url()).toBe('app://lab/index.html')
})

testInChinese('the handbook is read and searched in Chinese', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox').fill('手册')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('教程')
  await expectToFit(lab, 'zh-handbook')
  await page.getByRole('searchbox').fill('超时')
  await expect(page.locator('mark').first()).toHaveText('超时')
  await expectToFit(lab, 'zh-handbook-search')
})
