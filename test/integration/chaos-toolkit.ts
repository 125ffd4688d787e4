/** Provides the real Chaos Toolkit, and other programs that check exported files. */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type TestContext } from 'vitest'
import { cacheFolder } from '../../src-main/setup/places.mjs'
import { findOnPath } from '../../src-main/setup/run.mjs'

const TOOLKIT = 'chaostoolkit==1.19.0'

/** Runs a command that may have to download something. Without a network, the test is skipped. */
export function prepared(
  context: TestContext,
  command: string,
  words: readonly string[],
  cwd?: string,
): SpawnSyncReturns<string> {
  if (findOnPath(command) === null && !command.includes('/')) context.skip(`${command} is not installed`)
  const ended = spawnSync(command, words, { cwd, encoding: 'utf8' })
  if (/dial tcp|no such host|Temporary failure|Could not find a version/.test(ended.stderr))
    context.skip('the checking program can’t be downloaded')
  return ended
}

/** Returns the folder with `chaos` and its `python3`. Several test files may install it at once: the first one wins. */
export function toolkitPrograms(context: TestContext): string {
  const installed = join(cacheFolder(), `${TOOLKIT}-installed`)
  if (!existsSync(installed)) {
    mkdirSync(cacheFolder(), { recursive: true })
    const own = mkdtempSync(join(cacheFolder(), `${TOOLKIT}-`))
    let isKept = false
    try {
      expect(prepared(context, 'python3', ['-m', 'venv', own])).toMatchObject({ status: 0 })
      expect(prepared(context, join(own, 'bin', 'pip'), ['install', '--quiet', TOOLKIT])).toMatchObject({ status: 0 })
      symlinkSync(own, installed)
      isKept = true
    } catch (error) {
      if (!existsSync(installed)) throw error
    } finally {
      if (!isKept) rmSync(own, { recursive: true })
    }
  }
  return join(installed, 'bin')
}
