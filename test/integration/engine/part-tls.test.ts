/** The PostgreSQL part with and without `tls`, for a caller that demands TLS. */
import { expect, it } from 'vitest'
import type { TrialStep } from '@shared/descriptions/trial'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox } from './command-line'
import { needs } from './stores'

const sandbox = emptySandbox()
const TIME = { timeout: 180_000 }

async function tried(settings: string, query: string) {
  sandbox.file('items.sql', 'CREATE TABLE items (id serial, name text)')
  const file = sandbox.file(
    'ours.yaml',
    `system: 1
name: Ours
services:
  db: { use: postgresql, seed: items.sql, settings: { ${settings} } }
  migrate: { once: true, run: 'psql "\${db.url}?${query}" --command "SELECT 1"' }
  web: { run: 'node "${inRoot('test', 'services', 'stored.mjs')}"', env: { URL: "\${db.url}?${query}" } }
requests:
  add: { to: web, http: "POST /\${uuid}" }
checks:
  stored: { each: add, then: { sql: "SELECT id FROM items WHERE name = \${uuid}", in: db } }
`,
  )
  const { code, stdout, stderr } = await sandbox.run('system', 'try', file, '--trust', '--json')
  expect(stdout, stderr).toContain('"steps"')
  return { code, steps: (JSON.parse(stdout) as { steps: TrialStep[] }).steps }
}

it(
  'serves callers that verify its certificate, is read by the lab, and its link is named as TLS',
  TIME,
  async (test) => {
    needs(test, 'postgresql')
    const { code, steps } = await tried('tls: true', 'sslmode=verify-full&sslrootcert=${db.ca}')
    expect([code, steps.filter(({ ok }) => !ok)]).toEqual([0, []])
    expect(steps).toContainEqual(expect.objectContaining({ step: 'check', ok: true }))
    expect(steps).toContainEqual(
      expect.objectContaining({
        answer: expect.stringContaining('web→db uses TLS'),
        remedy: expect.stringContaining('sslmode=disable'),
      }),
    )
  },
)

it('offers no TLS by default, and the failure of a caller that demands it names the setting', TIME, async (test) => {
  needs(test, 'postgresql')
  const { steps } = await tried('', 'sslmode=require')
  expect(steps.find(({ ok }) => !ok)!.remedy).toContain('settings: { tls: true } to services.db')
})
