// End-to-end tests in real windows. What they leave goes to test-results/.
import { join } from 'node:path'
import { defineConfig } from '@playwright/test'
import { inRoot } from '../src-main/setup/places.mjs'
import { reportIn, resultsFolder } from './runner/results-folder.mjs'

export default defineConfig({
  testDir: inRoot('test/e2e'),
  outputDir: join(resultsFolder(), 'output'),
  workers: 3, // they keep two cores busy; with more, a drill or a fault is over before the test has seen it
  fullyParallel: true, // some files take minutes
  projects: [
    { name: 'e2e', testIgnore: ['*.alone.spec.ts', '*.containers.spec.ts'] },
    { name: 'e2e-alone', testMatch: '*.alone.spec.ts', workers: 1 }, // the runner starts it after the others
    { name: 'e2e-containers', testMatch: '*.containers.spec.ts', workers: 1 }, // beside a container engine
  ],
  // These limits only end tests that hang: a busy machine may need long, and some wait for several runs.
  timeout: 600_000,
  expect: { timeout: 120_000 },
  forbidOnly: true,
  reporter: [['list'], ['json', { outputFile: reportIn(resultsFolder()) }]],
})
