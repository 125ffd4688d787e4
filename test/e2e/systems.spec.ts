/**
 * A system that only a file describes: a file that no code knows gets its forms, its map, its result and its
 * comparison.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expectAccessible } from './axe'
import { expect, type Lab, newestResult, shoot, showsCompletedRun, testInSharedWindow as test } from './lab'
import { expectToFit } from './layout'
import { openCompare } from './screens'

const SERVICE = fileURLToPath(new URL('../../resources/systems/http-service.mjs', import.meta.url))
const DESCRIPTION = `system: 1
name: Ledger
ports: [web]
settings: { patience: 1s, mode: [calm, hasty] }
values: { peers: { all: "\${id}=\${web.public}" } }
env: { LEDGER_NOTE: "\${patience} \\u202e\\r" }
files: { ledger.conf: "members \${peers}\\nmode \${mode}\\n" }
run: { ledger: "node ${SERVICE} --id \${id} --port \${web.port} --timeout \${patience.ms} --members \${peers}" }
ready: [{ http: GET /health, ok: "^200" }]
status: { http: GET /status, leader: '"role":"leader"', follower: '"role":"follower"', term: '"epoch":(\\d+)' }
client:
  write: { http: "PUT /kv/\${key}", body: "\${value}", ok: "^200" }
  read: { http: "GET /kv/\${key}", ok: "^200 (.*)$", absent: "^404" }
  elsewhere: "^421"
`

/** Writes the description, which every file dialog then returns. */
async function describe({ app, data }: Lab): Promise<void> {
  const file = join(data, 'ledger.yaml')
  writeFileSync(file, DESCRIPTION)
  await app.evaluate(({ dialog }, path) => {
    dialog.showOpenDialog = (() =>
      Promise.resolve({ canceled: false, filePaths: [path] })) as typeof dialog.showOpenDialog
  }, file)
}

test('an unknown description gets its settings as fields of a plan', async ({ lab }) => {
  const { page } = lab
  await describe(lab)
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'New plan' }).click()
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await page.getByLabel('System').selectOption({ label: 'A description…' })
  const patience = page.getByLabel('patience')
  await expect(patience).toHaveAttribute('placeholder', '1s')
  await expect(page.getByLabel('mode').getByRole('option', { name: 'hasty' })).toBeAttached()
  await patience.fill('2')
  await patience.press('Enter')
  await expect(page.locator('.cm-content')).toContainText('patience: 2s')
  await expectAccessible(page)
  await expectToFit(lab, 'planner-system')
})

test('an unknown description runs once its commands are accepted, breaks by click, and is compared', async ({
  lab,
}) => {
  const { page } = lab
  await describe(lab)
  await page.keyboard.press('Control+3')
  await page.getByLabel('System').selectOption({ label: 'A description…' })
  await page.getByRole('button', { name: 'Start playground' }).click()
  const question = page.getByRole('dialog', { name: 'Run the commands of Ledger?' })
  await expect(question).toContainText('http-service.mjs --id ${id}')
  await expect(question).toContainText('--timeout 1000 --members')
  await expect(question).toContainText('LEDGER_NOTE: 1s \\u202e\\r')
  await expect(question).toContainText('ledger.conf: members n1=')
  await expectAccessible(page)
  await expectToFit(lab, 'system-trust')
  await question.getByRole('button', { name: 'Run them' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible({ timeout: 60_000 })
  const leader = await page.locator('[data-map-node].leader').getAttribute('data-map-node')
  await page.locator(`[data-map-node="${leader}"]`).click()
  await expect(page.getByRole('menuitem', { name: /Slow disk/ })).toBeHidden()
  await page.getByRole('menuitem', { name: 'Crash' }).click()
  await expect(page.locator(`[data-map-node].leader:not([data-map-node="${leader}"])`)).toBeVisible()
  await page.getByRole('button', { name: 'End crash-1' }).click()
  await page.locator('[data-link="n1-n2"]').focus()
  await page.keyboard.press('Enter')
  await page.getByRole('menuitem', { name: 'Cut both directions' }).click()
  await expect(page.locator('[data-link="n1-n2"]')).toHaveAttribute('data-state', 'cut')
  await shoot(page, 'playground-described')
  await page.getByRole('button', { name: 'Stop' }).click()
  await showsCompletedRun(page, 60_000)
  expect((await newestResult(page)).report.host.system).toBe('Ledger')
  await shoot(page, 'result-described')

  await openCompare(page)
  await page.getByLabel('System').selectOption({ label: 'A description…' })
  await expect(page.getByLabel('patience of configuration 2')).toHaveValue('2s')
  await expect(page.getByText('the time is known after the first trial')).toBeVisible()
  await expectToFit(lab, 'compare-system')
  await page.getByRole('button', { name: 'Measure' }).click()
  await expect(page.getByText('Trial 2 of 18')).toBeVisible({ timeout: 120_000 })
  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Measure' })).toBeVisible({ timeout: 60_000 })
})
