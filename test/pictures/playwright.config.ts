// The pictures show real runs, so they are taken one at a time.
import { defineConfig } from '@playwright/test'

export default defineConfig({
  outputDir: '../../test-results/pictures',
  workers: 1,
  timeout: 150_000,
  expect: { timeout: 40_000 },
  use: { actionTimeout: 10_000 },
  reporter: 'list',
})
