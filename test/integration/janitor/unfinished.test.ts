/** A clean-up that could not end everything leaves the rest to the janitor's sweep. */
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, it, vi } from 'vitest'
import { Lab } from '../../../src-main/lab/lab'
import { dataFolder as folders } from '../../../src-main/lab/processes/paths'
import { labStep, undoSteps } from '../../../src-main/run/steps'
import { until } from '../../until'
import { dataFolder, endSleepers, isAlive, sleeper } from './lab'

// The engine finds the janitor beside its own built file.
vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => fileURLToPath(new URL(`../../../out/main/${entry}.js`, import.meta.url)),
}))

const { dataDir } = dataFolder()
afterAll(endSleepers)

it.each([
  { name: 'failed', act: async () => 'still running: n1', detail: 'still running: n1' },
  { name: 'hangs', act: () => new Promise<null>(() => undefined), detail: 'not done after 100 ms' },
])('a process whose undo $name is killed before the lab folder is removed', async ({ act, detail }) => {
  const lab = new Lab(folders({ FAULTLINE_DATA: dataDir }))
  const left = await sleeper(lab.token)
  lab.processStarted('n1', left.pid)
  const items = await undoSteps([labStep(lab), { undo: () => [{ what: 'nodes ended', act }] }], undefined, 100)
  expect(items.slice(0, 1)).toEqual([{ what: 'nodes ended', ok: false, detail }])
  await until('process and folder are gone', () => !isAlive(left.pid) && !existsSync(lab.dir))
})
