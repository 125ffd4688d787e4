// Finds the program in an unpacked Electron, and reads its version.
import path from 'node:path'
import { withoutNodeSwitches } from './environment.mjs'
import { describeFailure, run } from './run.mjs'

/** @param {string} distPath @param {string} [platform] as process.platform */
export function executableIn(distPath, platform = process.platform) {
  if (platform === 'darwin') return path.join(distPath, 'Electron.app', 'Contents', 'MacOS', 'Electron')
  return path.join(distPath, platform === 'win32' ? 'electron.exe' : 'electron')
}

/**
 * Reads the version by running Electron as Node. Unlike `--version`, this works as root and without a display.
 * @param {string} executable
 * @returns {Promise<{ ok: true, version: string } | { ok: false, reason: string }>}
 */
export async function electronVersion(executable) {
  const ended = await run(executable, ['-p', 'process.versions.electron'], {
    env: { ...withoutNodeSwitches(process.env), ELECTRON_RUN_AS_NODE: '1' },
    timeoutMs: 20_000,
  })
  const version = ended.stdout.trim()
  if (ended.code === 0 && /^\d+\.\d+\.\d+/.test(version)) return { ok: true, version }
  return { ok: false, reason: `does not start: ${describeFailure(ended)}` }
}
