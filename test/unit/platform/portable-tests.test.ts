/** The suite also runs on macOS, which has no /proc. Tests ask `src-main/lab/platform` about processes instead. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'

/** These name /proc only in tests that other systems skip, and say why, or as a path that a container mounts. */
const LINUX_ONLY = [
  'e2e/sandbox.spec.ts',
  'unit/applications/containers/mounts.test.ts',
  'unit/raft/node/wal.test.ts',
  'unit/report/formats.test.ts',
]
/** The fakes for macOS run on Linux, and benchmarks are not part of the suite. */
const OUTSIDE_THE_SUITE = /^(as-macos|bench)\//

it('only tests that are about Linux have a path in /proc', () => {
  const withPath = readdirSync(inRoot('test'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(ts|mjs|cjs)$/.test(file) && !OUTSIDE_THE_SUITE.test(file))
    .filter((file) => /['"`]\/proc\b/.test(readFileSync(inRoot('test', file), 'utf8')))
  expect(withPath.sort()).toEqual(LINUX_ONLY)
})
