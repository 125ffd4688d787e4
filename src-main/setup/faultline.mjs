#!/usr/bin/env node
// The command `faultline` of an installed copy. It runs under the user's Node if that is new enough, else under one of
// its own.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { canRunEngine, OLDEST_NODE, prepareEnvironment } from './environment.mjs'
import { EXIT } from './exit-codes.mjs'
import { npmPackage } from './npm-package.mjs'
import { inRoot } from './places.mjs'
import { replacedBy } from './run.mjs'
import { refusalText, say } from './say.mjs'

const cli = inRoot('out', 'main', 'cli.js')
if (canRunEngine(process.versions.node)) await import(pathToFileURL(cli).href)
else {
  prepareEnvironment()
  const node = await npmPackage('node', { log: say }).catch((error) => ({ problem: refusalText(error) }))
  if ('problem' in node) {
    say(
      `this is Node ${process.version}, and Faultline needs ${OLDEST_NODE} or newer. It could not install one: ${node.problem}.\nInstall a newer Node (https://nodejs.org), and start again.`,
    )
    process.exit(EXIT.missing)
  }
  replacedBy(path.join(node.folder, 'bin', process.platform === 'win32' ? 'node.exe' : 'node'), [
    cli,
    ...process.argv.slice(2),
  ])
}
