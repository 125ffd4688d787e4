/** A folder for the files of one step. Node has `mkdtempDisposableSync` for this only from version 24.4. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Creates an empty folder. Declare it with `using`, which removes it at the end of the block. */
export function temporaryFolder(purpose: string): { path: string } & Disposable {
  const path = mkdtempSync(join(tmpdir(), `faultline-${purpose}-`))
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) }
}
