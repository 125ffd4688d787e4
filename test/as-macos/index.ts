/**
 * Lets Faultline take its macOS branches on Linux: without /proc, on `lsof`, and on fakes of Apple's `ps` and
 * `sysctl`. That tests Faultline's code, not Apple's kernel.
 */
import { cpSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { quote } from 'shlex'
import { newFolder } from '../folder'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/** Returns a folder with the fakes, and the variables with which a command of Faultline and its children run. */
export function asMacos(): { tools: string; env: Record<string, string> } {
  const tools = newFolder()
  cpSync(here('bin'), tools, { recursive: true })
  // Faultline removes NODE_OPTIONS for its child processes.
  const node = join(tools, 'node-as-macos')
  const script = `#!/bin/sh\nexec ${quote(process.execPath)} --require ${quote(here('preload.cjs'))} "$@"\n`
  writeFileSync(node, script, { mode: 0o755 })
  const env = {
    PATH: [tools, process.env['PATH']].join(delimiter),
    NODE_OPTIONS: `--require ${JSON.stringify(here('preload.cjs'))}`,
    FAULTLINE_NODE_PATH: node,
    XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), // has Toxiproxy and etcd
  }
  return { tools, env }
}

/** Returns the variables for each implementation that can run here. A Mac needs none for its own. */
export const implementations = (): Record<string, Record<string, string>> =>
  process.platform === 'linux' ? { Linux: {}, macOS: asMacos().env } : { macOS: {} }
