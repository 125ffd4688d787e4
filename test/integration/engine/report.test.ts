/** Exports a recorded run with the command line, and reads each file back. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { reportFormatNames } from '@shared/result/formats'
import { findElectron } from '../../../src-main/setup/electron.mjs'
import { openStore } from '../../../src-main/store/store'
import { model } from '../../unit/report/model'
import { readBack } from '../../unit/report/read-back'
import { closing, header } from '../../unit/store/records'
import { emptySandbox } from './command-line'

const RUN = model.report.run
const electron = await findElectron({ make: false })

const sandbox = emptySandbox()
beforeEach(() => {
  const store = openStore(join(sandbox.data, 'faultline.db'))
  store.createRun({ ...header(RUN), title: model.report.plan.title })
  store.closeRun(RUN, closing)
  store.saveModel(RUN, model)
  store.close()
})

async function figuresIn(...formats: readonly (typeof reportFormatNames)[number][]): Promise<unknown[]> {
  const ended = await sandbox.run('report', RUN, '--format', formats.join(','), '--out', sandbox.dir, '--json')
  expect(ended.code, ended.stderr).toBe(0)
  const { files } = JSON.parse(ended.stdout) as { files: string[] }
  return formats.map((format, i) => readBack[format](readFileSync(files[i]!, format === 'pdf' ? 'latin1' : 'utf8')))
}

const figures = { verdict: 'HELD', availability: '99.31 %', p99: '31.8 ms', recovery: '310 ms' }

it('every format but PDF has the same verdict and key figures', async () => {
  const formats = reportFormatNames.filter((format) => format !== 'pdf')
  expect(await figuresIn(...formats)).toEqual(formats.map(() => figures))
})

it.skipIf(!electron.ok)(`a PDF has them too${electron.ok ? '' : ' (skipped: no Electron)'}`, async () => {
  expect(await figuresIn('pdf')).toEqual([figures])
})

it.skipIf(!electron.ok)('a PDF has the size of paper that --paper names', async () => {
  const { stdout } = await sandbox.run(
    'report',
    RUN,
    '--format',
    'pdf',
    '--paper',
    'letter',
    '--out',
    sandbox.dir,
    '--json',
  )
  expect(readFileSync(JSON.parse(stdout).files[0], 'latin1')).toMatch(/\/MediaBox \[0 0 612 792\]/)
})

it('a missing Electron is reported with a remedy, before anything is written', async () => {
  const ended = await sandbox.start(['report', RUN, '--format', 'html,pdf', '--out', sandbox.dir], {
    ELECTRON_OVERRIDE_DIST_PATH: join(sandbox.dir, 'none'),
  }).ended
  expect(ended.code).toBe(3)
  expect(ended.stderr).toContain('A PDF report needs Electron.')
  expect(ended.stderr).toContain('export HTML and print it in a browser')
  expect(ended.stdout).toBe('')
})
