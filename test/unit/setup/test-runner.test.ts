/** What `npm test` concludes from small suites that fail in different ways, with its real programs and settings. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { afterRepeat, conclusionOf } from '../../runner/results.mjs'
import { runStages, stagesOf } from '../../runner/stages.mjs'
import { newFolder } from '../../folder'

const CONFIGS = {
  'vitest.config.ts': `import real from ${JSON.stringify(inRoot('test/vitest.config.ts'))}
    export default { ...real, root: process.cwd(), cacheDir: 'cache' }`,
  'playwright.config.ts': `import real from ${JSON.stringify(inRoot('test/playwright.config.ts'))}
    export default { ...real, testDir: 'e2e' }`,
}
const FS = `import { appendFileSync, existsSync, writeFileSync } from 'node:fs'\n`
const VITEST = `${FS}import { beforeAll, describe, it } from 'vitest'\nimport fc from 'fast-check'\n`
const PLAYWRIGHT = `${FS}import { test } from '@playwright/test'\n`

/** Returns a function, as text, that fails only when it runs for the first time. */
const failsOnce = (name: string): string =>
  `() => { if (!existsSync('${name}')) { writeFileSync('${name}', ''); throw new Error('${name} broke\\nmore') } }`

/** Creates a checkout with these files in test/. It is inside ours, so that they find their packages. */
function checkoutWith(files: Record<string, string>) {
  mkdirSync(inRoot('test-results'), { recursive: true })
  const checkout = mkdtempSync(inRoot('test-results', 'runner-'))
  onTestFinished(() => rmSync(checkout, { recursive: true, force: true }))
  for (const [name, text] of Object.entries({ ...CONFIGS, ...files })) {
    const file = join(checkout, 'test', name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  return {
    read: (name: string) => readFileSync(join(checkout, name), 'utf8'),
    async test(level: string, { seed = '', paths = [] as string[], variables = {} } = {}) {
      const env = { ...process.env, FAULTLINE_TEST_SEED: seed, ...variables }
      const options = { checkout, env, paths, show: false, needsDisplay: false, log: () => undefined }
      const { details, ...conclusion } = conclusionOf(await runStages(stagesOf(level), options))
      writeFileSync(join(checkout, 'details'), details.join('\n'))
      return { ...conclusion, problems: conclusion.problems.toSorted() }
    },
  }
}

describe('a unit test', () => {
  it('is never repeated, and its whole error is shown with its place', async () => {
    const { test, read } = checkoutWith({ 'unit/a.test.ts': `${VITEST}it('one', ${failsOnce('one')})` })
    expect(await test('unit')).toEqual({
      problems: ['failed: unit/a.test.ts: one: one broke'],
      totals: '0 flaky\n0 passed, 1 failed\n',
      exitCode: 1,
    })
    expect(read('details')).toBe('unit/a.test.ts: one\n    one broke\n    more\n    at a.test.ts:4')
  })

  it('gets the same random cases each time, and a false property fails the run with each seed that finds it', async () => {
    const { test, read } = checkoutWith({
      'unit/a.test.ts': `${VITEST}it('is false for one of 200 numbers', () => {
        const drawn = []
        try {
          fc.assert(fc.property(fc.noBias(fc.nat(199)), (n) => drawn.push(n) > 0 && n !== 77), { endOnFailure: true })
        } finally {
          writeFileSync('drawn', JSON.stringify(drawn))
        }
      })`,
    })
    const runs = []
    for (const seed of ['', '', '2', '6']) {
      const { exitCode } = await test('unit', { seed })
      const drawn = JSON.parse(read('drawn')) as number[]
      expect(exitCode).toBe(drawn.includes(77) ? 1 : 0)
      runs.push({ exitCode, drawn })
    }
    expect(runs[1]).toEqual(runs[0])
    expect(runs[2]!.drawn).not.toEqual(runs[0]!.drawn)
    expect(new Set(runs.map(({ exitCode }) => exitCode))).toEqual(new Set([0, 1]))
  })

  it('that does not exist fails the run', async () => {
    const { test } = checkoutWith({ 'unit/a.test.ts': `${VITEST}it('one', () => {})` })
    expect(await test('unit', { paths: ['typo'] })).toMatchObject({
      problems: ['failed: typo: no test ran'],
      exitCode: 1,
    })
  })
})

describe('a test on containers, where there is no engine,', () => {
  it.each([
    [{ CI: '' }, '0 passed, 0 failed, 1 skipped'],
    [{ CI: '1' }, '0 passed, 1 failed'],
    [{ CI: '1', FAULTLINE_TEST_ENGINE: 'optional' }, '0 passed, 0 failed, 1 skipped'],
  ])('with %j counts as %s', async (settings, totals) => {
    const { test } = checkoutWith({ 'containers/a.test.ts': `${VITEST}it('one', () => {})` })
    // Root can't install an engine without programs, and other users find none.
    const noEngine = { PATH: '', XDG_CACHE_HOME: newFolder(), FAULTLINE_ENGINE: 'unix:///dev/null' }
    const variables = { ...noEngine, FAULTLINE_TEST_ENGINE: '', ...settings }
    expect(await test('containers', { variables })).toMatchObject({
      totals: `0 flaky\n${totals}\n`,
      problems: totals.endsWith('skipped') ? [] : [expect.stringContaining('a.test.ts: no container engine: ')],
    })
  })
})

describe('a test on real processes', () => {
  it('that passes only when it is repeated is counted as flaky', async () => {
    const { test } = checkoutWith({
      'integration/a.test.ts': `${VITEST}it('one', () => {}); it('two', ${failsOnce('two')}); it.skip('three')`,
      'integration/b.test.ts': `${VITEST}describe('group', () => { beforeAll(${failsOnce('hook')}); it('four', () => {}) })`,
    })
    expect(await test('integration')).toEqual({
      problems: ['flaky: integration/a.test.ts: two: two broke', 'flaky: integration/b.test.ts: hook broke'],
      totals: '2 flaky\n2 passed, 0 failed, 1 skipped\n',
      exitCode: 0,
    })
  })

  it('is repeated only once, and so is a file that does not load', async () => {
    const { test, read } = checkoutWith({
      'integration/a.test.ts': `${VITEST}it('one', () => { appendFileSync('tries', 'x'); throw new Error('one broke') })`,
      'integration/b.test.ts': `throw new Error('not loaded')`,
    })
    expect(await test('integration')).toEqual({
      problems: ['failed: integration/a.test.ts: one: one broke', 'failed: integration/b.test.ts: not loaded'],
      totals: '0 flaky\n0 passed, 2 failed\n',
      exitCode: 1,
    })
    expect(read('tries')).toBe('xx')
  })

  it('that is flaky does not hide an unhandled rejection in another file', async () => {
    const { test } = checkoutWith({
      'integration/a.test.ts': `${VITEST}it('one', ${failsOnce('one')})`,
      'integration/b.test.ts': `${VITEST}it('two', async () => {
        void Promise.reject(new Error('rejected'))
        await new Promise(setImmediate)
      })`,
    })
    expect(await test('integration')).toEqual({
      problems: ['failed: unhandled error: rejected', 'flaky: integration/a.test.ts: one: one broke'],
      totals: '1 flaky\n1 passed, 1 failed\n',
      exitCode: 1,
    })
  })

  it('stays failed if the repeat leaves it out', () => {
    const failed = { name: 'a: one', file: 'a', state: 'failed' } as const
    expect(afterRepeat([failed], [])).toEqual([failed])
    expect(afterRepeat([failed], [{ ...failed, state: 'skipped' }])).toEqual([failed])
  })

  it('that fails twice shows the start of both errors, however long they are', () => {
    const failing = (why: string) => [{ name: 'a: one', file: 'a', state: 'failed', why } as const]
    const { details } = conclusionOf(afterRepeat(failing(`table\n${'x'.repeat(50_000)}`), failing('table\nrow')))
    expect(details).toEqual([
      expect.stringMatching(/^a: one\n +table\n +x{1000,4000}…$/),
      'a: one (repeated)\n    table\n    row',
    ])
  })

  it('runs after all others if its file needs the machine alone', async () => {
    const noting = (name: string) => `${VITEST}it('${name}', () => appendFileSync('order', '${name}'))`
    const { test, read } = checkoutWith({
      'integration/a.alone.test.ts': noting('a'),
      'integration/b.test.ts': noting('b'),
    })
    expect(await test('integration')).toMatchObject({ totals: '0 flaky\n2 passed, 0 failed\n' })
    expect(read('order')).toBe('ba')
  })
})

describe('a window test', () => {
  it('is repeated once, and is then flaky or failed', async () => {
    const { test } = checkoutWith({
      'e2e/a.spec.ts': `${PLAYWRIGHT}test('one', ${failsOnce('one')}); test.skip('two', () => {})`,
      'e2e/b.alone.spec.ts': `${PLAYWRIGHT}test('three', () => {}); test('four', () => { throw new Error('four broke') })`,
    })
    expect(await test('e2e')).toEqual({
      problems: ['failed: b.alone.spec.ts: four: Error: four broke', 'flaky: a.spec.ts: one: Error: one broke'],
      totals: '1 flaky\n1 passed, 1 failed, 1 skipped\n',
      exitCode: 1,
    })
  })

  it('that does not load fails the run', async () => {
    const { test } = checkoutWith({ 'e2e/a.spec.ts': `throw new Error('not loaded')` })
    expect(await test('e2e', { paths: ['a.spec'] })).toMatchObject({
      problems: ['failed: error outside of tests: Error: not loaded'],
      exitCode: 1,
    })
  })
})
