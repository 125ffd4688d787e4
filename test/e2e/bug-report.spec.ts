/** Errors of the page and of the engine arrive in the file of `faultline doctor --report`, without their texts. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { loggedErrors } from '../../src-main/lab/processes/error-log'
import { inRoot } from '../../src-main/setup/places.mjs'
import { enginePid, expect, test } from './lab'

test('the bug report has the errors of window and engine, and nothing that they quote', async ({ lab }) => {
  const { page, data, complaints } = lab
  await page.evaluate(async () => {
    await window.faultline.call('run:start', { text: 'faultline: 1\ntitle: Bluebird\nhunter2: true\n' })
    setTimeout(() => {
      throw new RangeError('Bluebird')
    })
  })
  await expect.poll(() => complaints).toEqual(['Bluebird'])
  complaints.length = 0
  process.kill(await enginePid(page), 'SIGKILL')
  await expect
    .poll(() => loggedErrors(data).flatMap(({ what }) => what))
    .toEqual(expect.arrayContaining(['RangeError', 'SIGKILL']))

  await promisify(execFile)(process.execPath, [inRoot('out/main/cli.js'), 'doctor', '--report'], {
    cwd: data,
    env: { ...process.env, FAULTLINE_DATA: data, XDG_RUNTIME_DIR: data },
  })
  const report = readFileSync(join(data, 'faultline-bug-report.md'), 'utf8')
  const [, engine, shell] = report.split(/## Last errors of the (?:engine|window)/)
  expect(engine).toMatch(/archive\.window\.planHasErrors[^]*shell\.engine\.gone, SIGKILL/)
  expect(shell).toContain('RangeError')
  for (const word of ['Bluebird', 'hunter2', data]) expect(report).not.toContain(word)
})
