/**
 * `npm run pictures [NAME…]`: takes the pictures in resources/screenshots, from real runs in a real window. A name is
 * how the title of a test begins, such as `planner`. Without names, it takes all.
 */
import { spawnSync } from 'node:child_process'
import { findElectron } from '../../src-main/setup/electron.mjs'
import { prepareEnvironment, withoutNodeSwitches } from '../../src-main/setup/environment.mjs'
import { hasDisplay } from '../../src-main/setup/packages.mjs'
import { inRoot } from '../../src-main/setup/places.mjs'
import { say } from '../../src-main/setup/say.mjs'

prepareEnvironment()
const electron = await findElectron({ log: say })
if (!electron.ok) throw new Error(`${electron.message}\n${electron.remedy}`)

const names = process.argv.slice(2)
const [command, ...words] = [
  ...(hasDisplay() ? [] : ['xvfb-run', '-a', '-s', '-screen 0 1920x1080x24']),
  process.execPath,
  inRoot('node_modules/@playwright/test/cli.js'),
  'test',
  `--config=${inRoot('test/pictures/playwright.config.ts')}`,
  ...(names.length > 0 ? [`--grep= (${names.join('|')}):`] : []),
]
const env = {
  ...withoutNodeSwitches(process.env),
  FAULTLINE_NODE_PATH: process.execPath,
  ELECTRON_OVERRIDE_DIST_PATH: electron.distPath,
}
process.exitCode = spawnSync(command, words, { env, stdio: 'inherit' }).status ?? 1
