// End-to-end tests in real windows. What they leave goes to test-results/.
import { fileURLToPath } from 'node:url'
import { defineConfig } from '@playwright/test'

const inRoot = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url))

export default defineConfig({
  testDir: inRoot('test/e2e'),
  outputDir: inRoot('test-results/e2e'),
  workers: 4, // they mostly wait for clusters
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
  reporter: [['list'], ['json', { outputFile: inRoot('test-results/playwright.json') }]],
})
