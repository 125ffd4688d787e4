/** An edit of anything that a described system runs is noticed, and what runs write is not. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { filesOf, Programs } from '../../../src-main/studies/programs'
import { loadPlanDescription } from '../../../src-main/applications/loading/located'
import { newFolder } from '../../folder'

const DESCRIPTION = `system: 1
name: Shop
nodes: 1
ports: [http]
values:
  routes: "\${home}/routes.conf"
env: { PLUGINS: "\${home}/../plugins" }
run:
  server: node \${home}/../app/server.mjs \${http.port} --routes=\${routes}
  cache: ./cache
ready:
  - { http: GET /, ok: "^200" }
client:
  program: node "\${home}/my client"
`

it.each([
  ['app/server.mjs', true],
  ['app/lib/store.mjs', true],
  ['plugins/tax.py', true],
  ['my lab/cache', true],
  ['my lab/routes.conf', true],
  ['my lab/my client', true],
  ['my lab/results/report.json', false],
  ['my lab/server.log', false],
  ['other/tool.py', false],
])('an edit of %s changes the programs: %s', async (edited, isChanged) => {
  const root = newFolder()
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), text, { mode: 0o755 })
  }
  write('my lab/shop.yaml', DESCRIPTION)
  for (const name of ['app/server.mjs', 'my lab/cache', edited]) write(name, 'before')
  const options = loadPlanDescription({ reference: join(root, 'my lab/shop.yaml'), settings: {} })
  // Without Node.js itself, which takes long to read.
  const read = (): Promise<Programs> =>
    Programs.read(filesOf(options, [{ name: '', nodes: ['n1'] }]).filter((file) => file.startsWith(root)))
  const before = await read()
  write(edited, 'before')
  expect([(await read()).hash, await before.changed()]).toEqual([before.hash, null])
  write(edited, 'after, and longer')
  expect((await read()).hash !== before.hash).toBe(isChanged)
  expect(await before.changed()).toBe(isChanged ? join(root, edited) : null)
})

it('watches a script that a service names relative to its folder, but not the log that it names', async () => {
  const root = newFolder()
  mkdirSync(join(root, 'lab'))
  const [file, script, log] = ['lab/shop.yaml', 'start', 'lab/calls.log'].map((name) => join(root, name))
  writeFileSync(
    file!,
    `system: 1
name: Shop
services:
  web: { run: 'sh ../start \${port} \${home}/calls.log /dev/stdout', ready: GET / }
requests:
  home: { to: web, http: GET / }
`,
  )
  for (const path of [script!, log!]) writeFileSync(path, 'before')
  const options = loadPlanDescription({ reference: file!, settings: {} })
  const programs = await Programs.read(filesOf(options))
  writeFileSync(log!, 'written by a run')
  expect(await programs.changed()).toBeNull()
  rmSync(script!)
  expect(await programs.changed()).toBe(script)
})
