/** From a failed run of the example shop to the log line that explains it, in the window and in the film. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { expectAccessible } from './axe'
import { expectToFit, resize } from './layout'
import { expect, newestResult, saveInto, shoot, showsCompletedRun, test } from './lab'

const PLAN = `faultline: 1
title: Payments crashes
cluster: { system: shop }
load: { rate: 30/s, mix: { order: 2, browse: 1 } }
phases: { warmup: 1s, baseline: 2s, faults: 4s, recovery: 3s }
timeline: [{ id: outage, at: 1s, for: 2s, fault: crash, target: payments }]
expect: [{ metric: availability, is: ">= 99%" }]
`
const PROOF = 'POST /orders failed: payments: ECONN'

async function dragOver(page: Page, axis: Locator, from: number, to: number): Promise<void> {
  const { x, y, width, height } = (await axis.boundingBox())!
  await page.mouse.move(x + from * width, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + to * width, y + height / 2, { steps: 3 })
  await page.mouse.up()
}

test('a result says why orders failed, and its player and its film show the lines', async ({ lab }) => {
  const { app, page, data } = lab
  await page.evaluate((text) => window.faultline.call('run:start', { text }), PLAN)
  await page.keyboard.press('Control+3')
  await showsCompletedRun(page, 120_000)
  await resize(lab, 1024, 700)
  await shoot(page, 'viewer-first')

  await page.getByRole('button', { name: 'Why?' }).click()
  const story = page.locator('[data-id="course"]')
  await expect(story).toContainText('The crash of payments took effect')
  await expect(story).toContainText(/requests then failed or took too long: order \(\d+\)/)
  await shoot(page, 'viewer-story')
  await story
    .getByRole('row')
    .filter({ hasText: `orders logged: ${PROOF}` })
    .first()
    .getByRole('button')
    .click()

  const player = page.getByRole('complementary', { name: 'Film of the run' })
  const [novel, all] = ['New since the baseline', 'All lines'].map((name) => player.getByRole('group', { name }))
  const errors = player.getByRole('group', { name: 'Bad requests' })
  await expect(novel!).toContainText(PROOF)
  await expect(novel!).not.toContainText('charged')
  await expect(all!.locator('.current')).toContainText(PROOF)
  await errors.locator('summary').first().click()
  await expect(errors).toContainText(/order 502 .*payments: ECONN.* waited /s)
  await expect(page.locator('.timeline')).toBeInViewport({ ratio: 1 })
  await expectAccessible(page)
  await expectToFit(lab, 'viewer-services')

  await page.keyboard.press('/')
  await page.keyboard.type('payments charged')
  await expect(all!.getByRole('listitem').first()).toContainText('charged')
  await expect(all!).not.toContainText('failed')
  await player.getByRole('searchbox').clear()

  // The baseline has neither errors nor new lines.
  await dragOver(page, page.locator('[data-chart="requests"]'), 0.2, 0.3)
  await expect(errors).toContainText('None was due')
  await expect(novel!).toBeHidden()
  await player.getByRole('button', { name: 'Clear span' }).click()
  await page.getByRole('slider', { name: 'Time' }).press('Home')
  for (const key of [']', 'i']) await page.keyboard.press(key)
  await expect(novel!).toContainText(PROOF)
  await expect(player.getByRole('button', { name: 'Clear span' })).toBeVisible()
  await shoot(page, 'viewer-span')

  const { report } = await newestResult(page)
  expect(readFileSync(join(data, 'runs', report.run, 'logs.txt'), 'utf8')).toMatch(/ \+ orders +POST \/orders failed/)

  await saveInto(app, data)
  await player.getByRole('button', { name: 'Save film' }).click()
  await expect(page.getByText(/^Saved: /)).toBeVisible()
  const opening = app.waitForEvent('window')
  await app.evaluate(
    ({ BrowserWindow }, file) => new BrowserWindow({ width: 1024, height: 700, useContentSize: true }).loadFile(file),
    join(
      data,
      readdirSync(data).find((name) => name.endsWith('-film.html'))!,
    ),
  )
  const film = await opening
  await dragOver(film, film.locator('[data-part="chart"]'), 0.35, 0.7)
  await expect(film.getByRole('group', { name: 'New since the baseline' })).toContainText(PROOF)
  await expect(film).toHaveURL(/#t=[\d.]+,[\d.]+$/)
  await shoot(film, 'viewer-film')
  await film.close()
})
