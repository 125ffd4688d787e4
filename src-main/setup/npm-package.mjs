/**
 * Finds an npm package that is used as a program, such as Node or Electron. A checkout has it in node_modules. An
 * installed copy gets it at its first use, in the cache folder: most users already have a suitable Node, and only the
 * window and PDF reports need Electron.
 */
import fs from 'node:fs'
import path from 'node:path'
import { exclusively } from './exclusive.mjs'
import { cacheFolder, inRoot, isCheckout } from './places.mjs'
import { withProgress } from './progress.mjs'
import { describeFailure, run } from './run.mjs'
import { lasted } from './say.mjs'

const installMs = 300_000

/**
 * Returns the folder of one of the `devDependencies` in package.json, which also has its version.
 * @param {string} name
 * @param {Options} options
 * @returns {Promise<Found>}
 */
export async function npmPackage(name, options) {
  if (!isCheckout) return installedPackage(name, pinnedVersion(name), options)
  const folder = inRoot('node_modules', name)
  return fs.existsSync(folder) ? { folder } : { problem: `the package ${name} is not installed (run \`npm install\`)` }
}

/**
 * @typedef {{ make?: boolean, log: (line: string) => void }} Options make: false = don't install it; log: called before an installation
 * @typedef {{ folder: string } | { problem: string }} Found
 */

/**
 * Returns the folder of a package in the cache, where it is installed with all that it depends on.
 * @param {string} name
 * @param {string} version
 * @param {Options} options
 * @returns {Promise<Found>}
 */
export async function installedPackage(name, version, { make = true, log }) {
  const home = path.join(cacheFolder(), `npm-${name}-${version}`)
  const folder = path.join(home, 'node_modules', name)
  const isThere = () => fs.existsSync(path.join(home, '.complete'))
  if (isThere()) return { folder }
  if (!make) return { problem: `${name} ${version} is installed when it is first needed` }
  return exclusively(
    `${home}.lock`,
    async () => {
      if (isThere()) return { folder }
      const sinceMs = Date.now()
      log(`installing ${name} ${version} (only once)`)
      fs.mkdirSync(home, { recursive: true })
      // npm 12 runs only the install scripts that are named here, and Node's package gets its program with one.
      fs.writeFileSync(path.join(home, 'package.json'), JSON.stringify({ allowScripts: { [name]: true } }))
      const settings = [
        '--no-save',
        '--no-package-lock',
        '--no-audit',
        '--no-fund',
        '--ignore-scripts=false',
        '--global=false',
        '--loglevel=error',
      ]
      const ended = await withProgress(`installing ${name}`, log, () =>
        run('npm', ['install', ...settings, '--prefix', home, `${name}@${version}`], {
          cwd: home,
          timeoutMs: installMs,
          ownGroup: true,
        }),
      )
      if (ended.code !== 0)
        return {
          problem: `\`npm install ${name}@${version}\`: ${describeFailure(ended)}. Behind a company proxy, set HTTPS_PROXY or npm's \`registry\``,
        }
      fs.writeFileSync(path.join(home, '.complete'), '')
      log(`installed ${name} in ${lasted(sinceMs)}`)
      return { folder }
    },
    {
      timeoutMs: installMs + 10_000,
      onWait: (owner) => log(`waiting for process ${owner.pid}, which is installing ${name}`),
    },
  )
}

/** Returns the oldest version that package.json accepts: the one this copy was tested with. @param {string} name */
function pinnedVersion(name) {
  const { devDependencies } = JSON.parse(fs.readFileSync(inRoot('package.json'), 'utf8'))
  return String(devDependencies[name]).replace(/^[^\d]*/, '')
}
