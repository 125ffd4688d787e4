/**
 * Simulates another machine a month later: with another clock, time zone, language, home, host name and data folder.
 */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { textFormats } from '../../../src-main/report/formats'
import type { Sandbox } from './command-line'

const LATER = `
const os = require('node:os')
const Now = Date
globalThis.Date = class extends Now {
  constructor(...given) { given.length > 0 ? super(...given) : super(Date.now()) }
  static now() { return Now.now() + 31 * 24 * 3600 * 1000 }
}
os.hostname = () => 'elsewhere'
os.type = () => 'Plan9'
os.release = () => '4'
os.cpus = () => [{ model: 'another', speed: 1, times: {} }]
require('node:module').syncBuiltinESMExports()
`

/** Returns the text reports of a run by format, as Latin-1 text: one character per byte. */
export async function reportsHere(
  sandbox: Sandbox,
  run: string,
  env: Record<string, string> = {},
  out = join(sandbox.dir, 'here'),
): Promise<Record<string, string>> {
  const names = Object.keys(textFormats)
  const ended = await sandbox.start(['report', run, '--format', names.join(','), '--out', out, '--json'], env).ended
  if (ended.code !== 0) throw new Error(`report ended with ${ended.code}: ${ended.stderr}`)
  const { files } = JSON.parse(ended.stdout) as { files: string[] }
  return Object.fromEntries(names.map((name, i) => [name, readFileSync(files[i]!, 'latin1')]))
}

/** Returns the same reports, made elsewhere from a copy of the database file alone. */
export function reportsElsewhere(sandbox: Sandbox, run: string): Promise<Record<string, string>> {
  const home = join(sandbox.dir, 'elsewhere')
  mkdirSync(join(home, 'data'), { recursive: true })
  copyFileSync(join(sandbox.data, 'faultline.db'), join(home, 'data', 'faultline.db'))
  writeFileSync(join(home, 'later.cjs'), LATER)
  const env = {
    FAULTLINE_DATA: join(home, 'data'),
    HOME: home,
    TZ: 'Pacific/Chatham',
    LANG: 'de_DE.UTF-8',
    LC_ALL: 'de_DE.UTF-8',
    NODE_OPTIONS: `--require ${join(home, 'later.cjs')}`,
  }
  return reportsHere(sandbox, run, env, join(home, 'out'))
}
