/** Runs that are stopped, or whose engine or window ends. Each leaves a readable run and no process. */
import { join } from 'node:path'
import { openStore } from '../../src-main/store/store'
import {
  answerStop,
  clusterProcessesOf,
  closeWindow,
  enginePid,
  expect,
  processesOf,
  isServing,
  startSmall,
  test,
} from './lab'

test('Stop ends a run and undoes everything; a killed engine is named and replaced; closing the window asks, and then cancels the run', async ({
  lab: { app, shell, page, data },
}) => {
  await page.getByRole('navigation').getByRole('button', { name: 'Experiments' }).click()
  await page.getByRole('button', { name: 'Run “Leader crash under load”' }).click()
  await isServing(page)
  await expect(page.locator('[data-node]')).toHaveCount(5)
  await expect(page.locator('[data-node][data-state="leader"]')).toHaveCount(1)
  expect(clusterProcessesOf(data).length).toBeGreaterThan(5)
  await page.getByRole('button', { name: 'Stop' }).click()
  await expect(page.getByRole('button', { name: /^Stopping/ })).toBeDisabled()

  const ended = page.locator('section.ended')
  await expect(ended).toContainText('CANCELED')
  await expect(ended).toContainText(/cleanup (\d+)\/\1(?!\d)/)
  await expect.poll(() => clusterProcessesOf(data)).toEqual([])
  await ended.getByRole('button').click()
  await expect(page.getByText('The run was stopped early')).toBeVisible()

  await startSmall(page)
  process.kill(await enginePid(page), 'SIGKILL')
  await expect(page.getByText('The engine has stopped')).toBeVisible()
  await expect(page.getByText('was killed unexpectedly (SIGKILL)')).toBeVisible()
  await expect.poll(() => clusterProcessesOf(data)).toEqual([])

  await page.getByRole('button', { name: 'Restart the engine' }).click()
  await expect(page.getByText('The engine has stopped')).toBeHidden()
  await page.keyboard.press('Control+4')
  const rows = page.locator('tr[data-run]')
  await expect(rows).toHaveCount(2)
  await expect(rows.first()).toContainText('ERRORED')
  await rows.first().getByRole('button').click()
  await expect(page.getByText('The run was interrupted by an error')).toBeVisible()

  await startSmall(page)
  const timesAsked = await answerStop(app, 'Keep running')
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.close())
  await expect.poll(timesAsked).toBe(1)
  await app.evaluate(({ app: electron }) => electron.quit())
  await expect.poll(timesAsked).toBe(2)
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  expect(clusterProcessesOf(data).length).toBeGreaterThan(5)

  await closeWindow(app, shell)
  await expect.poll(() => processesOf(data)).toEqual([])
  expect(endsOf(data)).toEqual(['CANCELED', 'ERRORED', 'CANCELED'])
})

test('a signal ends window and run without a question', async ({ lab: { shell, page, data } }) => {
  await startSmall(page)
  shell.kill('SIGTERM')
  await expect.poll(() => processesOf(data)).toEqual([])
  expect(endsOf(data)).toEqual(['CANCELED'])
})

test('a shell killed mid-run takes its cluster with it, and the run is kept as canceled', async ({
  lab: { shell, page, data },
}) => {
  await startSmall(page)
  shell.kill('SIGKILL')
  await expect.poll(() => processesOf(data)).toEqual([])
  expect(endsOf(data)).toEqual(['CANCELED'])
})

/** Returns how the recorded runs ended. */
function endsOf(data: string): string[] {
  const store = openStore(join(data, 'faultline.db'))
  try {
    return store.listRuns(() => false).map(({ end }) => end)
  } finally {
    store.close()
  }
}
