/** The statements and commands of checks need a person's trust. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { systemEntryOf, trustVersion } from '../../../src-main/applications/loading/located'
import { newFolder } from '../../folder'

const TEXT = `system: 1
name: Shop
settings: { limit: 3 }
services:
  web: { run: "node web.mjs \${db}" }
  db: { run: "node db.mjs", speaks: tcp }
requests:
  order: { to: web, http: POST /orders, keep: { id: id } }
checks:
  stored: { each: order, then: { sql: "select 1 from orders\\nwhere id = \${id}", in: db } }
  balanced: { finally: { command: "sh audit.sh \${db.port} \${limit}" } }
  idle: { finally: { to: web, http: POST /drain } }
`

function entryOf(folder: string, text: string) {
  writeFileSync(join(folder, 'shop.yaml'), text)
  return systemEntryOf('./shop.yaml', folder, dataFolder({ FAULTLINE_DATA: folder }), { settings: {}, nodes: [] })
}

it('the question shows all that the checks run', () => {
  const folder = newFolder()
  const lines = entryOf(folder, TEXT).runs.flatMap(({ section, items }) =>
    items.map(({ name, text, note }) => `${section} ${name}: ${text}${note ? ` (${note})` : ''}`),
  )
  expect(lines.filter((line) => /checks\.|programs sh/.test(line))).toEqual([
    'commands checks.stored: select 1 from orders\\nwhere id = ${id} (runs in the database db)',
    `commands checks.balanced: sh audit.sh \${db.port} 3 (runs in ${folder})`,
    expect.stringMatching(/^programs sh: \/.*sh$/),
    'requests checks.idle: POST /drain',
  ])
})

it.each([
  ['statement', 'select 1', 'select 2'],
  ['command', 'audit.sh', 'other.sh'],
])('a changed %s is asked about again', (_, before, after) => {
  const folder = newFolder()
  const { file, version } = entryOf(folder, TEXT)
  trustVersion(file, version, dataFolder({ FAULTLINE_DATA: folder }))
  expect(entryOf(folder, TEXT).isTrusted).toBe(true)
  expect(entryOf(folder, TEXT.replace(before, after)).isTrusted).toBe(false)
})

it('the missing program of a check is named before anything starts', () => {
  const { missing } = entryOf(newFolder(), TEXT.replace('sh audit.sh', './audit'))
  expect(String(missing?.message)).toContain('./audit')
})
