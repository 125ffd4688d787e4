/** Saves a result from the window in every format, and reads each file back. */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { documentFormatNames, reportFormatNames, reportFormats } from '@shared/result/formats'
import { openStore } from '../../src-main/store/store'
import { model } from '../unit/report/model'
import { compared } from '../unit/report/compared'
import { readBack, textOfHtml, textOfPdf } from '../unit/report/read-back'
import { closing, header } from '../unit/store/records'
import { expect, saveInto, shoot, testInSharedWindow as test } from './lab'
import { openCompare } from './screens'

const RUN = model.report.run

function record(data: string): void {
  const store = openStore(join(data, 'faultline.db'))
  store.createRun({ ...header(RUN), title: model.report.plan.title })
  store.closeRun(RUN, closing)
  store.saveModel(RUN, model)
  store.close()
}

test('a saved file opens with a click, no other file does, and the notice stays on its screen', async ({
  lab: { app, page, data },
}) => {
  record(data)
  await saveInto(app, data)
  const shown = await app.evaluateHandle(({ shell }) => {
    const calls: string[] = []
    shell.openPath = async (path) => (calls.push(`open ${path}`), '')
    shell.showItemInFolder = (path) => void calls.push(`folder ${path}`)
    return calls
  })
  const saved = page.getByRole('button', { name: /^Saved: / })
  const saveAs = async (format: string): Promise<void> => {
    await page.getByRole('button', { name: 'Save report' }).click()
    await page.getByRole('menuitem', { name: format }).click()
  }
  const open = async (): Promise<void> => {
    await page.keyboard.press('Control+4')
    await page.locator(`tr[data-run="${RUN}"]`).getByRole('button', { name: /^Open/ }).click()
  }
  await open()
  await saveAs('Markdown')
  await saved.click()
  await page.getByRole('button', { name: 'Show in folder' }).click()
  await shoot(page, 'saved')
  const path = (await saved.innerText()).replace('Saved: ', '')
  const other = await page.evaluate(
    (file) => window.faultline.call('saved:show', { path: file, what: 'file' }),
    join(data, 'faultline.db'),
  )
  expect(other).toMatchObject({ ok: false, error: { code: 'usage' } })
  expect(await shown.jsonValue()).toEqual([`open ${path}`, `folder ${path}`])
  rmSync(path)
  await saved.click()
  await expect(page.getByText('has been moved or deleted')).toBeVisible()

  // The next result opens before the file is written, as it can while a PDF is printed.
  const dialog = await app.evaluateHandle(({ dialog }, filePath) => {
    const { promise, resolve } = Promise.withResolvers<{ canceled: boolean; filePath: string }>()
    dialog.showSaveDialog = () => promise
    return { answer: () => resolve({ canceled: false, filePath }) }
  }, path)
  await saveAs('Markdown')
  await open()
  await dialog.evaluate(({ answer }) => answer())
  await expect(page.getByRole('button', { name: 'Save report' })).toBeEnabled()
  expect(existsSync(path)).toBe(true)
  await expect(saved).toBeHidden()
})

test('every format that the window saves has the same verdict and key figures', async ({
  lab: { app, page, data },
}) => {
  record(data)
  await saveInto(app, data)
  for (const format of reportFormatNames) {
    const saved = await page.evaluate(([run, format]) => window.faultline.call('report:save', { run, format }), [
      RUN,
      format,
    ] as const)
    expect(saved).toMatchObject({ ok: true })
    const { path } = (saved as { value: { path: string } }).value
    expect(readBack[format](readFileSync(path, format === 'pdf' ? 'latin1' : 'utf8')), format).toEqual({
      verdict: 'HELD',
      availability: '99.31 %',
      p99: '31.8 ms',
      recovery: '310 ms',
    })
  }
})

test('a comparison is saved in every format, with its answer', async ({ lab: { app, page, data } }) => {
  const { comparison, records } = compared(
    [
      [100, 200],
      [300, 500],
    ],
    { elections: [12, 0] },
  )
  const id = comparison.comparison
  const store = openStore(join(data, 'faultline.db'))
  store.studies.create({
    study: id,
    kind: 'trials',
    title: comparison.title,
    planText: '',
    conditions: {},
    seeds: [1],
    startedWallMs: 0,
  })
  for (const trial of records) store.trials.add(id, trial)
  store.studies.close(id, 'COMPLETED', 60, comparison)
  store.close()
  await saveInto(app, data)
  await openCompare(page)
  await page.getByRole('button', { name: new RegExp(`^${comparison.title}`) }).click()
  const [result, earlier] = [
    page.getByRole('region', { name: 'How was it measured?' }),
    page.getByRole('region', { name: 'Earlier comparisons' }),
  ]
  const [above, below] = [await result.boundingBox(), await earlier.boundingBox()]
  expect(above!.y + above!.height, 'the list of earlier comparisons is below the result').toBeLessThanOrEqual(below!.y)
  for (const format of documentFormatNames) {
    await page.getByRole('button', { name: 'Save report' }).click()
    await page.getByRole('menuitem', { name: reportFormats[format].name }).click()
    const path = join(data, `${comparison.title}-${id}.${format}`)
    await expect(page.getByText(`Saved: ${path}`)).toBeVisible()
    const file = readFileSync(path)
    const text = format === 'pdf' ? textOfPdf(file) : format === 'html' ? textOfHtml(file.toString()) : file.toString()
    const words = text.replaceAll(/\s+/g, ' ')
    expect(words, format).toContain(`${comparison.recommendation.name} is better`)
    expect(words, format).toMatch(/writes worked again in \d+ ms.* Not tested: a cluster under load/)
    if (format !== 'csv') expect(words, format).toContain(String(comparison.recommendation.sentence))
  }
})
