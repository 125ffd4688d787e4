/** Finding the programs of a described system before anything starts. */
import { chmodSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { expectVersions } from '../../../src-main/applications/loading/versions'
import { findPrograms, replacementsIn } from '../../../src-main/applications/nodes/commands'
import { parseDescription } from '../../../src-shared/descriptions/parse'
import { newFolder } from '../../folder'

const { description } = parseDescription(`
system: 1
name: Cache
ports: [data]
programs: { faultline-cache: { or: faultline-old-cache, get: apt install cache } }
run: { cache: 'faultline-cache --port \${data.port}', check: './check --in \${dir}' }
client: { write: { send: "SET \${key} \${value}\\n", ok: OK } }
`)
const context = { description: description!, home: '', settings: {}, places: [{ id: 'n1', dir: '', ports: {} }] }

let folder: string
beforeEach(() => {
  folder = newFolder()
  vi.stubEnv('PATH', folder)
})
afterEach(() => {
  vi.unstubAllEnvs()
})
const install = (name: string): void => {
  writeFileSync(join(folder, name), '')
  chmodSync(join(folder, name), 0o755)
}
const find = (): Map<string, string> => findPrograms({ ...context, home: folder })

it('says which program is missing, and how to get it', () => {
  install('check')
  expect(find).toThrow(
    expect.objectContaining({
      code: 'missing',
      message: 'Cache needs the program faultline-cache, which is not in PATH.',
      remedy: 'apt install cache',
    }),
  )
  rmSync(join(folder, 'check'))
  install('faultline-cache')
  expect(find).toThrow(`Cache needs the program ./check, which is not at ${folder}/check.`)
})

it('prefers the named program to its replacement, and tells which one was found', () => {
  for (const name of ['check', 'faultline-old-cache']) install(name)
  expect(find().get('faultline-cache')).toBe(join(folder, 'faultline-old-cache'))
  expect(replacementsIn(find(), context.description)).toEqual(['faultline-old-cache'])
  install('faultline-cache')
  expect(replacementsIn(find(), context.description)).toEqual([])
})

const withSince = (since: string) =>
  parseDescription(`
system: 1
name: Queue
ports: [data]
settings: { sync: [default, always] }
programs: { faultline-queue: { get: download it, since: ${since} } }
run: { queue: 'faultline-queue \${data.port} \${sync}' }
client: { write: { send: "SET \${key} \${value}\\n", ok: OK } }
`)

it.each([
  ['2.9.10', 'default', null],
  ['2.9.10', 'always', /^The setting sync: always needs faultline-queue 2\.10 or later, but .* is version 2\.9\.10\.$/],
  ['2.10.0', 'always', null],
  ['10.0', 'always', null],
  ['unknown', 'always', null],
])('a setting is refused only by an older version: %s with %s', async (version, sync, refusal) => {
  writeFileSync(join(folder, 'faultline-queue'), `#!/bin/sh\necho queue: v${version}\n`, { mode: 0o755 })
  const checked = expectVersions([
    { ...context, description: withSince('{ sync: 2.10 }').description!, settings: { sync } },
  ])
  if (refusal) await expect(checked).rejects.toThrow(refusal)
  else await expect(checked).resolves.toBeUndefined()
})

it.each(['{ sync: latest }', '{ synk: 2.10 }'])('since: %s is an error', (since) => {
  expect(withSince(since).description).toBeNull()
})
