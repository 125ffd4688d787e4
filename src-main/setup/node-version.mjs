/**
 * Runs the scripts under the Node in node_modules, whatever the system has. Its install script is run here, because
 * `npm install` runs no install scripts (.npmrc). With them, npm would compile the database, which needs a compiler.
 */
import fs from 'node:fs'
import { ensureDependencies } from './dependencies.mjs'
import { exclusively } from './exclusive.mjs'
import { EXIT } from './exit-codes.mjs'
import { inRoot, root } from './places.mjs'
import { withProgress } from './progress.mjs'
import { describeFailure, replacedBy, run } from './run.mjs'
import { lasted, refusalText, say } from './say.mjs'

export const requiredNodeMajor = 24

const getMs = 300_000
const bundledNode = inRoot('node_modules', 'node', 'bin', process.platform === 'win32' ? 'node.exe' : 'node')

/**
 * @param {string} version as process.version
 * @returns {string | null} what is wrong and what to do; null = the version is new enough
 */
export function nodeProblem(version) {
  const major = Number(/^v(\d+)\./.exec(version)?.[1] ?? Number.NaN)
  if (major >= requiredNodeMajor) return null
  return (
    `Faultline needs Node ${requiredNodeMajor} or newer, and this is ${version}. The right version comes with the dependencies: ` +
    'run `npm install`, then `npm rebuild node --ignore-scripts=false`, and start through npm (`npm start`, `npm test`, `npm run -s faultline`).'
  )
}

/**
 * Returns only with the dependencies, and under the required Node. Under an older one it installs the required one if
 * necessary, and restarts the program with it. If a step fails, it prints the reason and exits with code 3.
 */
export async function underRightNode() {
  const notInstalled = await ensureDependencies()
  if (notInstalled !== null) {
    say(notInstalled)
    process.exit(EXIT.missing)
  }
  if (nodeProblem(process.version) === null) return
  const problem = await getBundledNode().catch(refusalText)
  if (problem !== null) {
    say(`${problem}\n${nodeProblem(process.version)}`)
    process.exit(EXIT.missing)
  }
  replacedBy(bundledNode, process.argv.slice(1))
  await new Promise(() => {}) // the process ends together with the new one
}

/** @returns {Promise<string | null>} null = it is installed; otherwise the reason why not */
async function getBundledNode() {
  if (await isRight()) return null
  if (!fs.existsSync(inRoot('node_modules', 'node'))) return 'the dependencies are not installed'
  return exclusively(
    inRoot('node_modules', '.faultline-node.lock'),
    async () => {
      if (await isRight()) return null // installed by the process that this one waited for
      const sinceMs = Date.now()
      say(`installing Node ${requiredNodeMajor} (only once)`)
      const ended = await withProgress(`installing Node ${requiredNodeMajor}`, say, () =>
        run('npm', ['rebuild', 'node', '--ignore-scripts=false'], { cwd: root, timeoutMs: getMs, ownGroup: true }),
      )
      if (ended.code !== 0) return `\`npm rebuild node\`: ${describeFailure(ended)}`
      if (!(await isRight())) return `\`npm rebuild node\` did not install Node ${requiredNodeMajor} in ${bundledNode}`
      say(`installed Node ${requiredNodeMajor} in ${lasted(sinceMs)}`)
      return null
    },
    { timeoutMs: getMs + 10_000, onWait: (owner) => say(`waiting for process ${owner.pid}, which is installing Node`) },
  )
}

/** An interrupted install may have left half of it. */
async function isRight() {
  if (!fs.existsSync(bundledNode)) return false
  const ended = await run(bundledNode, ['--version'], { timeoutMs: 10_000 })
  return ended.code === 0 && nodeProblem(ended.stdout.trim()) === null
}
