/** A game day in two real windows. */
import type { Page } from '@playwright/test'
import { expectAccessible } from './axe'
import { endTheIncident, masterPage, fixTheShop, NOTE, playUntilUpdate, UPDATE } from './game-day'
import { expect, type Lab, newestResult, shoot, test } from './lab'
import { cutOff, resize } from './layout'

/** the note, the drill's title, cause, remedy, lesson and last hint, and the id of an added fault */
const SECRETS = /Mei asked|cache is gone|cache crashed|Restart the cache|optional only if|cache is down|added-/

const chooseInMenu = ({ app }: Lab, id: string): Promise<unknown> =>
  app.evaluate(({ Menu }, item) => void Menu.getApplicationMenu()!.getMenuItemById(item)!.click(), id)

const failureOf = (page: Page, channel: 'master:view' | 'runs:list'): Promise<unknown> =>
  page.evaluate((name) => window.faultline.call(name, {}).then((result) => !result.ok && result.error.code), channel)

test('a master leads a team through an incident, and truth and notes reach the team only with the debrief', async ({
  lab,
}) => {
  const { app, page: team } = lab
  const frames = await team.evaluateHandle(() => {
    const all: unknown[] = []
    window.faultline.onLive((frame) => all.push(frame))
    return all
  })
  let master = await playUntilUpdate(lab)
  expect([await failureOf(team, 'master:view'), await failureOf(master, 'runs:list')]).toEqual([
    'forbidden',
    'forbidden',
  ])

  const first = await app.browserWindow(master)
  await chooseInMenu(lab, 'master-hide')
  expect(await first.evaluate((window) => window.isVisible())).toBe(false)
  await Promise.all([master.waitForEvent('close'), first.evaluate((window) => window.close())])
  master = await masterPage(lab, () => chooseInMenu(lab, 'master-show'))
  await expect(master.getByRole('tabpanel', { name: 'Truth' })).toContainText('The cache crashed.')

  await master.locator('[data-link="users->gateway"] .hit').press('Enter')
  await master.getByRole('menuitem', { name: 'Delay users’ requests' }).click()
  await master.getByRole('button', { name: 'End latency 300ms' }).click()
  await master.getByRole('tab', { name: 'Hint' }).click()
  await master.getByRole('button', { name: 'Give (3 left)' }).click()
  await expect(team.getByRole('list', { name: 'Messages' })).toContainText('Follow the slow calls')

  await fixTheShop(team)
  const shed = team.getByRole('button', { name: 'Shed half the load', exact: true })
  await shed.dblclick()
  await expect(team.locator('[data-action="shed-load"]')).toHaveAttribute('data-state', 'on')
  await expect(shed).toBeDisabled()
  await team.getByRole('button', { name: 'End: Shed half the load' }).click()
  await expect(shed).toBeEnabled()
  const timeline = master.getByRole('list', { name: 'Timeline' })
  for (const text of ['Fault: crash on cache', 'SEV1', NOTE, UPDATE, 'Fault: latency', 'Action: Restart cache'])
    await expect(timeline).toContainText(text)

  for (const [name, page, parts] of [
    ['team', team, ['.strip button', '.trainee :is(button, select, p):not([hidden] *)']],
    ['master', master, ['button:not([hidden] *)', 'ol']],
  ] as const) {
    await resize({ ...lab, page }, 1024, 700)
    expect(await cutOff(page, parts)).toEqual([])
    await expectAccessible(page)
    await shoot(page, `game-day-${name}`)
  }

  await endTheIncident(master)
  const question = team.getByRole('dialog', { name: 'The incident is over' })
  await expect(question).toBeVisible()
  const stored = await team.evaluate(async () => {
    const current = await window.faultline.call('run:current', {})
    return current.ok && window.faultline.call('run:result', { run: current.value.run! })
  })
  const seen = JSON.stringify([await frames.jsonValue(), stored, await team.content()])
  expect(seen).toContain(UPDATE)
  expect(SECRETS.exec(seen)?.[0]).toBeUndefined()

  await question.getByRole('button', { name: 'See the debrief' }).click()
  await expect(team.getByRole('article')).toContainText(NOTE)
  await expect(team.getByRole('article')).toContainText('The cache crashed.')
  expect((await newestResult(team)).drill).toMatchObject({ isGameDay: true, why: 'master' })
  await expect(master.getByRole('heading', { name: 'The game day is over' })).toBeVisible()
  await shoot(team, 'game-day-debrief')
})
