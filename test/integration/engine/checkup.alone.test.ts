/** A check-up of a real server that answers before it has synced. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import type { Checkup } from '@shared/checkup/checkup'
import { powerCutRefusal } from '../../../src-main/faults/power-cut'
import { newFolder } from '../../folder'
import { emptySandbox } from './command-line'

const refusal = await powerCutRefusal(newFolder())
const sandbox = emptySandbox()

const LEDGER = `system: 1
name: Ledger
nodes: 1
ports: [http]
settings: { sync: false }
env: { ADDRESS: "\${http}", SYNC: "\${sync}" }
files: { ledger.conf: complete }
run: { server: 'node "${join(import.meta.dirname, '../../services/ledger.mjs')}"' }
client:
  write: { http: "PUT /\${key}", body: "\${value}", ok: "^200" }
  read: { http: "GET /\${key}", ok: "^200 (.*)$", absent: "^404" }
remedies: [{ prevents: lost-writes, settings: { sync: true } }]
`

const reportOf = (run: string): Report =>
  JSON.parse(readFileSync(join(sandbox.data, 'runs', run, 'report.json'), 'utf8'))

it(
  'finds the loss in a power cut, measures its remedy, and writes a plan that reproduces it',
  { timeout: 400_000 },
  async ({ skip }) => {
    skip(refusal !== null, String(refusal))
    const out = join(sandbox.dir, 'out')
    const file = sandbox.file('ledger.yaml', LEDGER)
    expect(await sandbox.run('checkup', file)).toMatchObject({ code: 2, stderr: expect.stringContaining('--trust') })
    const { code, stdout, stderr } = await sandbox.run(
      'checkup',
      file,
      '--trust',
      '--strict',
      '--out',
      out,
      '--format',
      'md',
      '--json',
    )
    const result = JSON.parse(stdout) as Checkup
    expect(code, stderr).toBe(99)
    expect(result.strict).toBe(true)
    expect(stderr).toMatch(/Found: Acknowledged writes are lost.*\n(.*\n)*Run \d+ /)
    expect(result.rows).toMatchObject([
      { id: 'no-fault', state: 'survived' },
      { id: 'crash-n1', finding: null },
      { id: 'power-cut', finding: 'lost-writes', confirmed: true, findings: [{ remedies: [{ prevents: true }] }] },
    ])
    // The power cut is the likeliest experiment, and gets the warm system. Its loss is confirmed on a fresh one.
    const [[control], , cuts] = result.rows.map(({ runs }) => runs.map(reportOf))
    expect(cuts!.map(({ continues }) => continues)).toContain(control!.run)
    expect(cuts!.some(({ continues, lost_writes }) => continues === undefined && lost_writes! > 0)).toBe(true)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
    expect(JSON.parse(readFileSync(join(out, 'checkup.json'), 'utf8'))).toEqual(result)
    expect(readFileSync(join(out, 'power-cut-film.html'), 'utf8')).toContain(result.rows[2]!.findings[0]!.run)
    expect(JSON.parse((await sandbox.run('show', result.checkup, '--json')).stdout)).toEqual(result)

    const again = JSON.parse((await sandbox.run('run', join(out, 'power-cut.yaml'), '--json')).stdout)
    expect(again.lost_writes).toBeGreaterThan(0)
    const gate = ['gate', join(out, 'power-cut.yaml'), '--repeat', '1', '--out', join(sandbox.dir, 'gate')]
    expect(await sandbox.run(...gate)).toMatchObject({
      code: 99,
      stdout: expect.stringContaining('Number of lost writes'),
    })
  },
)

it('keeps the system and its calibration for the next experiment', { timeout: 200_000 }, async () => {
  const file = sandbox.file('warm-ledger.yaml', LEDGER)
  const { stdout } = await sandbox.run('checkup', file, '--trust', '--only', 'crash', '--json')
  const [[control], [crash]] = (JSON.parse(stdout) as Checkup).rows.map(({ runs }) => runs.map(reportOf))
  expect(crash).toMatchObject({ continues: control!.run, valid: true, lost_writes: 0, linearizable: { verdict: 'ok' } })
  expect(crash!.calibration).toEqual(control!.calibration)
})
