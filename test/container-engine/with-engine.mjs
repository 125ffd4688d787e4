/**
 * Runs a command beside the tests' container engine: `npm run -s with-engine -- COMMAND…`. Root on Linux gets a private
 * engine and never another one. Everybody else uses their own.
 */
import { delimiter } from 'node:path'
import { condaFolders } from '../runner/conda.mjs'
import { EXIT } from '../../src-main/setup/exit-codes.mjs'
import { underRightNode } from '../../src-main/setup/node-version.mjs'
import { replacedBy } from '../../src-main/setup/run.mjs'
import { say } from '../../src-main/setup/say.mjs'
import { prepareUsersEngine } from './images.mjs'
import { runBesidePrivateEngine } from './private-engine.mjs'

await underRightNode()

const [program, ...args] = process.argv.slice(2)
try {
  if (program === undefined) throw new Error('name a command: npm run -s with-engine -- COMMAND…')
  if (process.platform === 'linux' && process.getuid() === 0) {
    process.exitCode = await runBesidePrivateEngine([program, ...args])
  } else {
    process.env['PATH'] = [process.env['PATH'], ...condaFolders()].join(delimiter)
    await prepareUsersEngine()
    replacedBy(program, args)
  }
} catch (error) {
  say(error.message)
  process.exitCode = EXIT.missing
}
