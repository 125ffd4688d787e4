/** A sealed drill on a team's own system, opened by a colleague whose clone is at another path. */
import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sealed } from '../../src-main/drills/library'
import { inRoot } from '../../src-main/setup/places.mjs'
import { expect, test } from './lab'

test('a sealed drill asks for its system, starts in the clone, and finds it by itself the next time', async ({
  lab: { app, page, data },
}) => {
  const [author, clone, file] = [join(data, 'author'), join(data, 'clone'), join(data, 'own.drill')]
  mkdirSync(author)
  cpSync(inRoot('resources/systems/shop'), join(author, 'shop'), { recursive: true })
  cpSync(inRoot('resources/systems/shop.yaml'), join(author, 'ours.yaml'))
  writeFileSync(file, sealed(`faultline: 1\ntitle: Calm\ncluster: { system: ${author}/ours.yaml }\n`))
  renameSync(author, clone)
  /** @param files what the user chooses in one dialog after the other; further ones are canceled */
  const open = async (...files: string[]): Promise<void> => {
    await app.evaluate(({ dialog }, left) => {
      dialog.showOpenDialog = (async () => ({ canceled: left.length === 0, filePaths: left.splice(0, 1) })) as never
    }, files)
    await page.getByRole('button', { name: 'Open a sealed drill…' }).click()
  }

  await page.keyboard.press('Control+7')
  await open(file)
  await expect(page.getByText('needs the system “Shop”')).toBeVisible()
  await open(file, join(clone, 'ours.yaml'))
  await page.getByRole('button', { name: /^‹/ }).click()
  await open(file)
  await page.getByRole('button', { name: 'Start', exact: true }).click()
  await expect(page.getByRole('dialog')).toContainText(join(clone, 'ours.yaml'))
  await page.getByRole('dialog').getByRole('button', { name: 'Run them' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
})
