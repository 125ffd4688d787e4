/**
 * If something that a lab needs is missing, the error names the remedy, the exit code is 3, and nothing is left behind.
 */
import { createServer } from 'node:http'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { startToxiproxy } from '../../../src-main/lab/processes/toxiproxy'
import { emptySandbox } from './command-line'
import { NOTHING } from './mid-run'

const sandbox = emptySandbox()

const PLAN = 'faultline: 1\ntitle: nothing to run it with\n'

describe('Toxiproxy', () => {
  it('missing: run and doctor say so and exit with 3', async () => {
    const env = { FAULTLINE_TOXIPROXY: '/nowhere/toxiproxy-server' }
    const run = await sandbox.start(['run', sandbox.file('plan.yaml', PLAN), '--json'], env).ended
    expect(run.code).toBe(3)
    const { error } = JSON.parse(run.stdout) as { error: { code: string; message: string; remedy: string } }
    expect(error.code).toBe('missing')
    expect(error.message).toContain('/nowhere/toxiproxy-server')
    expect(error.remedy).toContain('FAULTLINE_TOXIPROXY')
    const doctor = await sandbox.start(['doctor', '--json'], env).ended
    expect(doctor.code).toBe(3)
    const { ok, checks } = JSON.parse(doctor.stdout) as {
      ok: boolean
      checks: { name: string; ok: boolean; remedy: string | null }[]
    }
    expect(ok).toBe(false)
    expect(checks.filter((check) => !check.ok).map(({ name }) => name)).toContain('Toxiproxy')
    expect(sandbox.leftovers()).toEqual(NOTHING)
  })

  it('is not confused with another program that uses its port', async () => {
    const [port] = await freePorts(1)
    const other = createServer((_, response) => response.end('{"version": "2.12.0"}'))
    await new Promise<void>((resolve) => other.listen(port, '127.0.0.1', resolve))
    try {
      await expect(
        startToxiproxy(port!, { token: 'token-of-this-test', logFile: join(sandbox.dir, 'toxiproxy.log') }),
      ).rejects.toThrow(`another program uses port ${port}`)
    } finally {
      other.close()
    }
  })
})

it('a data folder that the system refuses fails one check of doctor, and the others are still made', async () => {
  const env = { FAULTLINE_DATA: join(sandbox.file('file', ''), 'data') }
  const doctor = await sandbox.start(['doctor', '--json'], env).ended
  expect(doctor.code).toBe(3)
  const { checks } = JSON.parse(doctor.stdout) as { checks: { name: string; ok: boolean; remedy: string | null }[] }
  expect(checks.find(({ name }) => name === 'fsync p99')).toMatchObject({
    ok: false,
    remedy: expect.stringContaining('FAULTLINE_DATA'),
  })
  expect(checks.find(({ name }) => name === 'load')).toMatchObject({ ok: true })
})
