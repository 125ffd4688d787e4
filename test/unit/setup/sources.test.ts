// A build is current if its sources have the same content and all its files exist.
import { mkdirSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { isBuilt, sourcesHash, stampBuilt, unstamp } from '../../../src-main/setup/build.mjs'
import { newFolder } from '../../folder'

let checkout: string
const write = (path: string, content: string): void => {
  mkdirSync(join(checkout, path, '..'), { recursive: true })
  writeFileSync(join(checkout, path), content)
}
beforeEach(() => {
  checkout = newFolder()
  write('package.json', '{}')
  write('src-main/desktop/main.ts', 'one')
  write('src-shared/plan/plan.ts', 'two')
  write('out/main/app.js', 'built')
  stampBuilt(sourcesHash(checkout), checkout)
})
const isCurrent = (): boolean => isBuilt(sourcesHash(checkout), checkout)

it('is current when only file times have changed', () => {
  expect(isCurrent()).toBe(true)
  utimesSync(join(checkout, 'src-main/desktop/main.ts'), 2_000_000_000, 2_000_000_000)
  expect(isCurrent()).toBe(true)
})

it.each([
  ['a file changed', () => write('src-main/desktop/main.ts', 'eno')],
  ['a file was added', () => write('src-renderer/App.vue', '')],
  ['a file was deleted', () => rmSync(join(checkout, 'src-shared/plan/plan.ts'))],
  [
    'a file was renamed',
    () => renameSync(join(checkout, 'src-main/desktop/main.ts'), join(checkout, 'src-main/desktop/other.ts')),
  ],
  ['a dependency changed', () => write('package-lock.json', '{}')],
  ['a built file was deleted', () => rmSync(join(checkout, 'out/main/app.js'))],
  ['a built file was truncated', () => write('out/main/app.js', 'bu')],
  ['a build was started', () => unstamp(checkout)],
])('is not current after %s', (_what, change) => {
  change()
  expect(isCurrent()).toBe(false)
})

it('stays current when only a README changed', () => {
  write('src-main/desktop/README.md', 'words')
  expect(isCurrent()).toBe(true)
})

it('is not current in a new checkout', () => {
  rmSync(join(checkout, 'out'), { recursive: true })
  expect(isCurrent()).toBe(false)
})
