/** Folders for the files of a test. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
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

/** Creates such a folder with these files, by their paths in it. */
export function folderWith(files: Record<string, string>): string {
  const folder = newFolder()
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}
