/** The checks that have commands of their own, as tests of `npm test`. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { root } from '../src-main/setup/places.mjs'

it.concurrent.each(['format:check', 'lint', 'typecheck'])('npm run %s', { timeout: 1_800_000 }, async (script) => {
  const run = promisify(execFile)('npm', ['run', '-s', script], { cwd: root })
  const failure = await run.then(
    () => '',
    ({ stdout, stderr }: { stdout: string; stderr: string }) => `failed:\n${stdout}${stderr}`,
  )
  expect(failure).toBe('')
})
