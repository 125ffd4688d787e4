/** Imports an npm package that the set-up of the long suite has installed. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { driversFolder } from '../../runner/drivers.mjs'

export const library = (name) => createRequire(join(driversFolder('node'), 'libs', 'index.js'))(name)
