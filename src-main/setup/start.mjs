// `npm start`: sets everything up and opens the app. Where no window can open, it runs a short experiment in the terminal.
import { findElectron } from './electron.mjs'
import { EXIT } from './exit-codes.mjs'
import { hasDisplay } from './packages.mjs'
import { inRoot } from './places.mjs'
import { makeReady } from './ready.mjs'
import { replacedBy } from './run.mjs'
import { say } from './say.mjs'
import { startWindow } from './window.mjs'

/** @type {ReturnType<typeof findElectron> | undefined} */
let electron
const isReady = await makeReady(() => {
  if (hasDisplay()) electron = findElectron({ log: say })
})
if (!isReady) process.exit(EXIT.missing)
if (electron === undefined)
  say('there is no display (DISPLAY and WAYLAND_DISPLAY are not set): running a short experiment in the terminal')
else {
  const obstacle = await startWindow(await electron, process.argv.slice(2))
  say(`${obstacle.message}\n${obstacle.remedy}`)
  say('running a short experiment in the terminal instead')
}
replacedBy(process.execPath, [inRoot('out', 'main', 'cli.js'), 'run', 'quick'])
