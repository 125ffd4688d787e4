// What `npm test` makes of the reports of vitest and Playwright, when tests fail once or always, in hooks or outside of
// tests.
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'
import {
  closingLine,
  combined,
  resultsOfPlaywright,
  resultsOfVitest,
  type Result,
} from '../../../src-main/setup/test-results.mjs'

const parent = inRoot('test-results') // in the checkout, so that the files find their packages
mkdirSync(parent, { recursive: true })
const dir = mkdtempSync(join(parent, 'results-'))
afterAll(() => rmSync(dir, { recursive: true, force: true }))

/** Fails only if it runs for the first time. */
const once = (name: string): string =>
  `(() => { if (!existsSync('${name}')) { writeFileSync('${name}', ''); throw new Error('${name} broke\\nmore') } })`
const imports = `import { existsSync, writeFileSync } from 'node:fs'\n`

/** Runs a program, and again with the arguments that repeat its failed tests. */
function runTwice<Report>(
  program: string,
  args: string[],
  alone: string[],
  resultsOf: (report: Report) => Result[],
  files: Record<string, string>,
) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text)
  const run = (more: string[]): Result[] => {
    const { stdout, stderr } = spawnSync(process.execPath, [inRoot('node_modules', program), ...args, ...more], {
      cwd: dir,
      encoding: 'utf8',
    })
    try {
      return resultsOf(JSON.parse(readFileSync(join(dir, 'report.json'), 'utf8')) as Report).map((result) => ({
        ...result,
        name: result.name.split('/').at(-1)!,
      }))
    } catch (error) {
      throw new Error(`${program} wrote no report: ${stdout}${stderr}`, { cause: error })
    }
  }
  const first = run([])
  return { first: closingLine(first), ...combined(first, run(alone)) }
}

const failed = (results: Result[]) =>
  results.flatMap(({ name, state, why }) => (state === 'failed' ? [`${name}: ${why}`] : []))

it('vitest repeats failed tests, hooks and files, and each test counts once', () => {
  const { first, results, notes } = runTwice(
    'vitest/vitest.mjs',
    ['run', '--root', dir],
    ['--lastFailed', '--no-file-parallelism'],
    resultsOfVitest,
    {
      'vitest.config.mjs': `export default { cacheDir: 'cache', test: { reporters: [['json', { outputFile: 'report.json' }]] } }`,
      'a.test.mjs': `${imports}import { it } from 'vitest'\nit('one', () => {}); it('two', ${once('two')}); it('three', () => { throw new Error('three broke') }); it.skip('four', () => {})`,
      'b.test.mjs': `${imports}import { beforeAll, describe, it } from 'vitest'\ndescribe('group', () => { beforeAll(${once('hook')}); it('five', () => {}) })`,
      'c.test.mjs': `throw new Error('not loaded')`,
    },
  )
  expect(first).toBe('1 passed, 4 failed, 2 skipped')
  expect(closingLine(results)).toBe('3 passed, 2 failed, 1 skipped')
  expect(failed(results).toSorted()).toEqual(['a.test.mjs: three: Error: three broke', 'c.test.mjs: not loaded'])
  expect(notes).toEqual([
    'passed only when repeated alone: a.test.mjs: two: Error: two broke',
    expect.stringMatching(/^passed only when repeated alone: b\.test\.mjs: /),
  ])
})

it('Playwright repeats failed tests, and an error outside of tests counts', () => {
  const config = `export default { testDir: '.', testMatch: '*.spec.mjs', outputDir: 'output', reporter: [['json', { outputFile: 'report.json' }]] }`
  const spec = `${imports}import { test } from '@playwright/test'\n`
  const { first, results, notes } = runTwice(
    '@playwright/test/cli.js',
    ['test'],
    ['--last-failed', '--workers=1'],
    resultsOfPlaywright,
    {
      'playwright.config.mjs': config,
      'a.spec.mjs': `${spec}test('one', () => {}); test('two', ${once('window')}); test('three', () => { throw new Error('three broke') }); test.skip('four', () => {})`,
    },
  )
  expect(first).toBe('1 passed, 2 failed, 1 skipped')
  expect(closingLine(results)).toBe('2 passed, 1 failed, 1 skipped')
  expect(failed(results)).toEqual(['a.spec.mjs: three: Error: three broke'])
  expect(notes).toEqual(['passed only when repeated alone: a.spec.mjs: two: Error: window broke'])
  expect(failed(resultsOfPlaywright({ suites: [], errors: [{ message: 'SyntaxError: x\nmore' }] } as never))).toEqual([
    'Playwright: SyntaxError: x',
  ])
})
