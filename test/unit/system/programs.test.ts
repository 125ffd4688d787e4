/** Finding the programs of a described system before anything starts. */
import { chmodSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { findPrograms, replacementsIn } from '../../../src-main/engine/systems/described/commands'
import { parseDescription } from '../../../src-shared/system/parse'
import { newFolder } from '../../folder'

const { description } = parseDescription(`
system: 1
name: Cache
ports: [data]
programs: { faultline-cache: { or: faultline-old-cache, get: apt install cache } }
run: { cache: 'faultline-cache --port \${data.port}', check: './check --in \${dir}' }
client: { write: { send: "SET \${key} \${value}\\n", ok: OK } }
`)
const scene = { description: description!, home: '', settings: {}, places: [{ id: 'n1', dir: '', ports: {} }] }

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
const find = (): Map<string, string> => findPrograms({ ...scene, home: folder })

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
  expect(replacementsIn(find(), scene.description)).toEqual(['faultline-old-cache'])
  install('faultline-cache')
  expect(replacementsIn(find(), scene.description)).toEqual([])
})
