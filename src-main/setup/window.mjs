// Opens the window: finds Electron, installs what is missing, and starts the app with it.
import { appArguments, appEnvironment, findElectron } from './electron.mjs'
import { withoutNodeSwitches } from './environment.mjs'
import { EXIT } from './exit-codes.mjs'
import { installPackages, missingPackages } from './packages.mjs'
import { replacedBy } from './run.mjs'
import { say } from './say.mjs'

/**
 * Never returns: the process ends together with the window.
 * @param {string[]} args for the app
 * @returns {Promise<never>}
 */
export async function openWindow(args) {
  const electron = await findElectron({ log: say })
  if (!electron.ok) {
    say(`${electron.message}\n${electron.remedy}`)
    const missing = await missingPackages({ virtualDisplay: false })
    if (missing.length > 0)
      say((await installPackages(missing, say)) ?? 'the missing packages are installed now: start the window again')
    process.exit(EXIT.missing)
  }
  if (!electron.official) say(`the official Electron is not available: using the Electron ${electron.version} stand-in`)
  replacedBy(electron.executable, [...appArguments(), ...args], withoutNodeSwitches(appEnvironment(electron)))
  return new Promise(() => {})
}
