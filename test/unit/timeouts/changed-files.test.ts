/** Which files make a stored measurement of timeouts outdated. */
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { checkedPlan, timeoutsPlanText } from '../../../src-main/plans/system-plan'
import { changedSince } from '../../../src-main/studies/compare/timeout-values'

it('an edited program outdates a measurement, but not the log that the system writes', () => {
  const dir = mkdtempSync(join(tmpdir(), 'changed-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  const [system, program, log] = [join(dir, 'system.yaml'), join(dir, 'web.mjs'), join(dir, 'web.log')]
  const services = {
    web: { run: 'node web.mjs', env: { LOG: log, PAY: 'http://${pay}' } },
    pay: { answers: { 'GET /a': 200 } },
  }
  writeFileSync(system, JSON.stringify({ system: 1, name: 'Logs', services, requests: { a: 'GET /a' } }))
  for (const file of [program, log]) writeFileSync(file, '')
  const { plan } = checkedPlan(timeoutsPlanText({ system, set: [] }, dir), dir)
  const [measured, later] = [new Date(Date.now() + 60_000), new Date(Date.now() + 120_000)]
  utimesSync(log, later, later)
  expect(changedSince(plan, measured.toISOString())).toBeNull()
  utimesSync(program, later, later)
  expect(changedSince(plan, measured.toISOString())).toMatch(/web\.mjs$/)
})
