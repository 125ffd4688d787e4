// Installs the dependencies of a new checkout, so that `npm start` is the only command that it needs.
import fs from 'node:fs'
import { exclusively } from './exclusive.mjs'
import { inRoot, root } from './places.mjs'
import { withProgress } from './progress.mjs'
import { describeFailure, run } from './run.mjs'
import { lasted, refusalText, say } from './say.mjs'

const installMs = 900_000
/** Exists from the start of an installation until its success, so that an interrupted one is repeated. */
const unfinished = inRoot('out', '.installing')

const areInstalled = () => fs.existsSync(inRoot('node_modules')) && !fs.existsSync(unfinished)

/**
 * Leaves dependencies that the user has installed as they are.
 * @returns {Promise<string | null>} null = they are installed; otherwise the error, and what to do
 */
export async function ensureDependencies() {
  if (areInstalled()) return null
  const problem = await exclusively(inRoot('out', '.install.lock'), installOnce, {
    timeoutMs: installMs + 10_000,
    onWait: (owner) => say(`waiting for process ${owner.pid}, which is installing the dependencies`),
  }).catch(refusalText)
  return problem && `the dependencies could not be installed: ${problem}`
}

async function installOnce() {
  if (areInstalled()) return null // installed by the process that this one waited for
  const sinceMs = Date.now()
  say('installing the dependencies (only once)')
  fs.writeFileSync(unfinished, '')
  const ended = await withProgress('installing the dependencies', say, () =>
    run('npm', ['ci', '--include=dev', '--loglevel=error'], {
      cwd: root,
      timeoutMs: installMs,
      ownGroup: true,
    }),
  )
  if (ended.code !== 0) return `\`npm ci\`: ${ended.stderr.trim() || describeFailure(ended)}`
  fs.rmSync(unfinished)
  say(`installed the dependencies in ${lasted(sinceMs)}`)
  return null
}
