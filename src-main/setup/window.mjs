// Opens the window: installs what Electron lacks, checks its sandbox, and starts the app with it.
import { appArguments, appEnvironment } from './electron.mjs'
import { withoutNodeSwitches } from './environment.mjs'
import { EXIT } from './exit-codes.mjs'
import { installPackages, missingPackages } from './packages.mjs'
import { replacedBy } from './run.mjs'
import { sandboxObstacle } from './sandbox.mjs'
import { say } from './say.mjs'

/**
 * The process ends together with the window. So this returns only if the sandbox keeps the window from opening.
 * @param {import('./electron.mjs').ElectronFound | import('./electron.mjs').ElectronMissing} electron
 * @param {string[]} args for the app
 * @returns {Promise<import('./sandbox.mjs').Obstacle>}
 */
export async function startWindow(electron, args) {
  if (!electron.ok) {
    say(`${electron.message}\n${electron.remedy}`)
    const missing = await missingPackages({ virtualDisplay: false })
    if (missing.length > 0)
      say((await installPackages(missing, say)) ?? 'the missing packages are installed now: start the window again')
    process.exit(EXIT.missing)
  }
  const obstacle = await sandboxObstacle(electron.executable, args)
  if (obstacle !== null) return obstacle
  if (!electron.official)
    say(`the official Electron is not available: using the Electron ${electron.version} substitute`)
  replacedBy(electron.executable, [...appArguments(), ...args], withoutNodeSwitches(appEnvironment(electron)))
  return new Promise(() => {})
}
