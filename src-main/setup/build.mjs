// Builds the app if its sources have changed since the last build. Only one process builds at a time.
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { exclusively } from './exclusive.mjs'
import { EXIT } from './exit-codes.mjs'
import { writeLanguageIndexes } from './languages.mjs'
import { underRightNode } from './node-version.mjs'
import { inRoot, root } from './places.mjs'
import { withProgress } from './progress.mjs'
import { run } from './run.mjs'
import { lasted, refusalText, say } from './say.mjs'

const buildMs = 300_000

/**
 * @returns {Promise<string | null>} null when out/ is current; otherwise the error, with the output of the build
 */
export async function ensureBuilt() {
  writeLanguageIndexes()
  if (isBuilt(sourcesHash())) return null
  const built = exclusively(inRoot('out', '.build.lock'), buildOnce, {
    timeoutMs: buildMs + 10_000,
    onWait: (owner) => say(`waiting for process ${owner.pid}, which is building the app`),
  })
  return built.catch(
    (error) =>
      `the app could not be built: ${refusalText(error)}; or run \`npm run build\` once as the owner of this checkout`,
  )
}

async function buildOnce() {
  const hash = sourcesHash()
  if (isBuilt(hash)) return null // built by the process that this one waited for
  const sinceMs = Date.now()
  say('building the app (its sources changed)')
  unstamp()
  const bin = path.join(root, 'node_modules', 'electron-vite', 'bin', 'electron-vite.js')
  const ended = await withProgress('building the app', say, () =>
    run(process.execPath, [bin, 'build', '--logLevel', 'error'], {
      cwd: root,
      env: { ...process.env, NODE_ENV: 'production', NO_COLOR: '1' },
      timeoutMs: buildMs,
      ownGroup: true,
    }),
  )
  if (ended.code !== 0) {
    const cause = ended.timedOut ? ` (timeout after ${buildMs / 1000} s)` : ''
    return `the build failed${cause}:\n${ended.error ?? `${ended.stdout}${ended.stderr}`.trim()}`
  }
  stampBuilt(hash)
  say(`built the app in ${lasted(sinceMs)}`)
  return null
}

/** Everything that a build depends on. A stamp in out/ stores the hash of these files. */
const sources = [
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'electron.vite.config.ts',
  'src-main',
  'src-renderer',
  'src-shared',
  'resources',
]

const ignored = /(^|[\\/])(\.|README\.md$)/

/**
 * Hashes the names and the contents of all sources.
 * @param {string} [checkout]
 * @returns {string}
 */
export function sourcesHash(checkout = root) {
  const hash = createHash('sha256')
  for (const source of sources)
    for (const file of filesIn(checkout, source)) {
      const content = fs.readFileSync(path.join(checkout, file))
      hash.update(`${file.split(path.sep).join('/')}\0${content.length}\0`).update(content)
    }
  return hash.digest('hex')
}

/**
 * Returns whether out/ was built from the sources with this hash, and all its files still have their size.
 * @param {string} hash
 * @param {string} [checkout]
 */
export function isBuilt(hash, checkout = root) {
  const file = stampFile(checkout)
  if (!fs.existsSync(file)) return false
  const stamp = JSON.parse(fs.readFileSync(file, 'utf8'))
  if (stamp.hash !== hash) return false
  return Object.entries(stamp.files).every(
    ([built, size]) => fs.statSync(path.join(checkout, built), { throwIfNoEntry: false })?.size === size,
  )
}

/** Records that out/ was built from the sources with this hash. @param {string} hash @param {string} [checkout] */
export function stampBuilt(hash, checkout = root) {
  const built = filesIn(checkout, 'out').map((file) => [file, fs.statSync(path.join(checkout, file)).size])
  const draft = `${stampFile(checkout)}.${process.pid}`
  fs.writeFileSync(draft, JSON.stringify({ hash, files: Object.fromEntries(built) }))
  fs.renameSync(draft, stampFile(checkout))
}

/** Marks out/ as outdated, so that a failed build is repeated. @param {string} [checkout] */
export const unstamp = (checkout = root) => fs.rmSync(stampFile(checkout), { force: true })

/** @param {string} checkout */
const stampFile = (checkout) => path.join(checkout, 'out', '.built.json')

/**
 * @param {string} checkout
 * @param {string} entry a file or folder in it, which may be missing
 * @returns {string[]} files, in a fixed order
 */
function filesIn(checkout, entry) {
  if (ignored.test(entry)) return []
  const stat = fs.statSync(path.join(checkout, entry), { throwIfNoEntry: false })
  if (stat === undefined) return []
  if (!stat.isDirectory()) return [entry]
  const names = fs.readdirSync(path.join(checkout, entry)).sort()
  return names.flatMap((name) => filesIn(checkout, path.join(entry, name)))
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await underRightNode()
  const problem = await ensureBuilt()
  if (problem !== null) {
    say(problem)
    process.exitCode = EXIT.internalError
  }
}
