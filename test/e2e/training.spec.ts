/** Training a team in a real window: a drill is written, handed out, played and handed back, and results become a report. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEAM, writeResults } from '../unit/drills/results'
import { expectAccessible } from './axe'
import { expect, newestResult, saveInto, test, testInChinese } from './lab'
import { expectToFit, resize, textsSmallerThan } from './layout'
import { choose, writeSlowDisk } from './training'

process.env['FAULTLINE_TEST_DRILL_HEALTHY_MS'] = '3000'

test('a trainer hands out a drill from the form, and sees the result that a trainee hands back', async ({ lab }) => {
  const { page, data } = lab
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const saved = (ending: string): string =>
    join(
      data,
      readdirSync(data).find((name) => name.endsWith(ending))!,
    )
  await saveInto(lab.app, data)
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: 'Drills' }).click()
  await button('Write a drill').click()
  await button('Hand out…').click()
  await expect(page.getByLabel('Service', { exact: true })).toBeFocused()
  await writeSlowDisk(page)
  await button('Add a message').click()
  await page.getByLabel('After').fill('soon')
  await expect(page.getByLabel('After')).toHaveAttribute('aria-invalid', 'true')
  await page.getByLabel('After').fill('1s')
  await page.getByLabel('From', { exact: true }).fill('Forecast team')
  await page.getByRole('textbox', { name: 'Message 1' }).fill('Half of the stations are <b>missing</b>: why?')
  await button('Add a hint').click()
  await page.getByRole('textbox', { name: 'Hint 1' }).fill('Compare the disks.')
  await page.getByLabel('Lesson').fill('A slow leader stays until somebody moves it.')
  await button('Save as plan').click()
  await expect(button('Saved as a plan')).toBeVisible()
  await expectAccessible(page)
  await expectToFit(lab, 'drill-form')

  await page.getByLabel('Start from…').selectOption('drill 17-tea-shop')
  await expect(page.getByLabel('Service', { exact: true })).toHaveValue('Tea shop')
  await page.getByLabel('Start from…').selectOption({ index: 2 }) // after the heading and the empty form
  await expect(button('Saved as a plan')).toBeVisible()
  await button('Try it').click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  await page.keyboard.press('Control+Shift+Period')
  await button('Back to the form').click()
  await button('Hand out…').click()
  await expect(page.getByText(/Weather-stations\.drill$/)).toBeVisible()

  await page.getByRole('button', { name: 'All drills' }).click()
  await choose(lab, [saved('.drill')])
  await button('Open a sealed drill…').click()
  await button('Start').click()
  await page.getByRole('tab', { name: 'Nodes' }).click()
  await expect(page.getByRole('list', { name: 'Messages' })).toContainText('are <b>missing</b>: why?')
  const slow = page.locator('[data-metric="fsync"] [data-place]').filter({ hasText: /\b[6-9]\d\d ms/ })
  await expect(slow).toHaveCount(1)
  const node = (await slow.getAttribute('data-place'))!
  await expect(page.locator('.log .time').first()).toHaveText(/^(\d+:\d\d)?$/)
  await button('Declare an incident').click()
  await expectAccessible(page)
  await resize(lab, 1024, 700)
  await expect.poll(() => textsSmallerThan(page, 11)).toEqual([])
  await expectToFit(lab, 'drill-nodes')
  await page.getByLabel('What is wrong?').selectOption('slow-disk')
  await button(node).click()
  await button('End the drill…').click()
  await button('See the debrief').click()
  await expect(page.getByText('A slow leader stays until somebody moves it.')).toBeVisible()
  const { drill } = await newestResult(page)
  expect(drill!.truth).toMatchObject([{ cause: 'slow-disk', nodes: [node] }])

  await button('Hand back…').click()
  await expect(button('Save the file…')).toBeDisabled()
  await page.getByLabel('Your name').fill('=Eve <i>')
  await page.getByLabel('Your name').press('Enter')
  await expect(page.getByText(/Eve-i-Weather-stations-.*\.drill-result$/)).toBeVisible()
  const own = saved('.drill-result')
  expect(JSON.parse(readFileSync(own, 'utf8'))).toMatchObject({ trainee: '=Eve <i>', points: drill!.total })

  await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: 'Drills' }).click()
  await button('Team results').click()
  await expect(page.getByText('No results yet')).toBeVisible()
  writeFileSync(join(data, 'notes.txt'), 'Not a result')
  await choose(lab, [own, own, join(data, 'notes.txt'), ...writeResults(data, TEAM)])
  await button('Open results…').click()
  await expect(page.getByText('9 new results. 1 had been opened before, and counts once.')).toBeVisible()
  await expect(page.getByText('notes.txt it is not the result of a drill')).toBeVisible()
  const points = page.locator('[data-table="team-points"]')
  if (drill!.total !== null) await expect(points).toContainText('=Eve <i>') // a busy machine makes a drill void
  await expect(page.locator('[data-table="team-progress"]')).toContainText('25 → 90')
  await expectAccessible(page)
  await expectToFit(lab, 'team')
  await button('Save report').click()
  await page.getByRole('menuitem', { name: 'HTML' }).click()
  await expect(page.getByText(/Team-results-.*\.html$/)).toBeVisible()
  expect(readFileSync(saved('.html'), 'utf8')).toContain('Which failures the team misses')
  await button('Remove').click()
  await page.getByRole('menuitem', { name: 'Results of Ada' }).click()
  await expect(points).not.toContainText('Ada')
})

testInChinese('a drill that ships becomes a form in Chinese, and the team’s report is in Chinese', async ({ lab }) => {
  const { page } = lab
  await page.getByRole('navigation').getByRole('button', { name: /演练/ }).click()
  await page.getByRole('button', { name: '编写演练' }).click()
  await page.getByLabel('从模板开始…').selectOption('drill 18-checkout')
  await expect(page.getByLabel('服务名称')).toHaveValue('结算下单')
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
  await expectToFit(lab, 'drill-form-zh')
  await page.getByRole('button', { name: '全部演练' }).click()
  await page.getByRole('button', { name: '团队成绩' }).click()
  await choose(lab, writeResults(lab.data, TEAM))
  await page.getByRole('button', { name: '打开成绩文件…' }).click()
  await expect(page.getByText('3 人参加了 3 场演练，共 7 次。')).toBeVisible()
  await expectToFit(lab, 'team-zh')
})
