import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { root } from '../../../src-main/setup/places.mjs'
import { filesWithoutResult } from '../../runner/results.mjs'
import { findSuites, splitOffLast } from '../../runner/suites.mjs'
import { LONG_UNIT_TESTS } from '../../everyday.mjs'
import { LAST_SUBJECTS } from '../../last.mjs'

const { everyday, long } = findSuites(root)

it('each test file belongs to exactly one suite, and each file of a suite exists', () => {
  const all = globSync('test/**/*.{test,spec}.ts', { cwd: root, exclude: ['test/pictures/**'] })
  expect([...everyday, ...long].toSorted()).toEqual(all.toSorted())
  expect(long).toEqual(expect.arrayContaining(LONG_UNIT_TESTS.map((file) => `test/${file}`)))
})

it('a limit of time changes the order of the long suite, loses none of its files, and spares `npm test`', () => {
  const { first, subjects } = splitOffLast(long)
  const last = subjects.flatMap(({ files }) => files)
  expect([...first, ...last].toSorted()).toEqual(long.toSorted())
  expect(last).toHaveLength(Object.values(LAST_SUBJECTS).flat().length)
  expect(splitOffLast(everyday)).toEqual({ first: everyday, subjects: [] })
})

it('`npm test` needs no container engine', () => {
  expect(everyday.filter((file) => /^test\/containers\/|\.containers\.spec\.ts$/.test(file))).toEqual([])
})

it('a file of a suite fails if none of its tests has a result', () => {
  const files = ['test/unit/a.test.ts', 'test/unit/b.test.ts', 'test/e2e/c.spec.ts', 'test/containers/d.test.ts']
  const results = [
    { name: 'unit/a.test.ts: one', file: 'unit/a.test.ts', state: 'passed' },
    { name: 'c.spec.ts: two', file: 'c.spec.ts', state: 'skipped' },
    { name: 'test/containers/d.test.ts', state: 'skipped', why: 'no container engine' },
  ]
  expect(filesWithoutResult(files, results)).toEqual([{ name: files[1], state: 'failed', why: 'no test ran' }])
})
