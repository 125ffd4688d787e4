// Unit tests, integration tests, and those on a container engine.
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { mainConstants } from '../src-main/setup/inline-script.mjs'
import { ResultsFile } from './runner/vitest-results.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/**
 * Files that run long, the longest of each project first. Without earlier durations, vitest starts small files last,
 * and the others would wait for these at the end.
 */
const LONG = [
  'unit/raft/sim/mutants',
  'integration/exports', // it compiles in the time that the others leave
  'integration/engine/toolkit',
  'integration/engine/help-promises',
  'integration/engine/scenarios',
  'integration/engine/call-by-call',
  'integration/engine/installed',
  'integration/engine/languages',
  'integration/engine/stores',
  'integration/sim',
  'integration/engine/comparison',
  'integration/faults/power-cut',
  'integration/engine/calls',
  'integration/engine/what-was-written',
  'integration/engine/drill-changes',
  'integration/engine/run',
  'integration/engine/third-parties',
].map((name) => `/test/${name}.test.ts`)

/**
 * These files can share the container engine. The others run alone: they expect a valid run, depend on timing, compare
 * lists of all that the engine has, or run `clean`.
 */
const SHARING_ENGINE = ['test/containers/{doctor,engine,outside-hosts,stores}.test.ts']

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const found = LONG.findIndex((name) => moduleId.endsWith(name))
      return found < 0 ? LONG.length : found
    }
    return (await super.sort(files)).toSorted((a, b) => place(a) - place(b))
  }
}

export default defineConfig({
  root: here('..'),
  resolve: { alias: { '@shared': here('../src-shared') } },
  define: await mainConstants(),
  test: {
    pool: 'forks',
    setupFiles: [here('seed.ts'), here('once.ts')],
    fsModuleCache: true, // each stage would transform the same thousands of modules again
    // These limits only end tests that hang. On a busy machine, starting a compiler or a cluster takes long.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 60_000 } },
    sequence: { sequencer: LongFirst },
    reporters: ['default', new ResultsFile()],
    projects: [
      {
        extends: true,
        test: { name: 'checks', include: ['test/checks.test.ts'], maxWorkers: availableParallelism() },
      },
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['test/unit/**/*.test.ts', 'test/transcripts/**/*.test.ts'],
          isolate: false, // loading the modules anew for each file would take longer than the tests
          maxWorkers: availableParallelism(), // vitest leaves one core idle otherwise: half of a small machine
        },
      },
      {
        extends: true,
        test: {
          name: 'integration',
          include: ['test/integration/**/*.test.ts'],
          exclude: ['**/*.alone.test.ts'],
          setupFiles: [here('own-ports.ts')],
          maxWorkers: 4, // they mostly wait: one file uses up to half of a core
          sequence: { groupOrder: 1 }, // projects with different numbers of workers can't run at the same time
        },
      },
      {
        extends: true,
        test: {
          name: 'integration-alone',
          include: ['test/integration/**/*.alone.test.ts'],
          setupFiles: [here('own-ports.ts')],
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
        },
      },
      {
        extends: true,
        test: {
          name: 'containers',
          include: SHARING_ENGINE,
          setupFiles: [here('own-ports.ts')],
          maxWorkers: 2, // they mostly wait
          sequence: { groupOrder: 3 },
        },
      },
      {
        extends: true,
        test: {
          name: 'containers-alone',
          include: ['test/containers/**/*.test.ts'],
          exclude: SHARING_ENGINE,
          setupFiles: [here('own-ports.ts')],
          maxWorkers: 1,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
})
