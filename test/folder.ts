/** Folders for the files of a test. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, onTestFinished, TestRunner } from 'vitest'

/**
 * Creates an empty folder. It is removed after the test, or after all tests of the file if it was created outside a
 * test.
 */
export function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-test-'))
  const remove = (): void => rmSync(folder, { recursive: true, force: true })
  if (TestRunner.getCurrentTest() === undefined) afterAll(remove)
  else onTestFinished(remove)
  return folder
}
