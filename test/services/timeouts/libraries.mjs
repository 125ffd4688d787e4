/** `node libraries.mjs LANGUAGE` prints the folder into which the set-up of the long suite installs its libraries. */
import { join } from 'node:path'
import { driversFolder } from '../../runner/drivers.mjs'

process.stdout.write(join(driversFolder(process.argv[2]), 'libs'))
