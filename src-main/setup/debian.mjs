/** Gets programs from Debian's packages without root: a package is only unpacked, into the cache. */
import fs from 'node:fs'
import path from 'node:path'
import { recentFailure, rememberFailure } from './download.mjs'
import { message } from './message.mjs'
import { cacheFolder } from './places.mjs'
import { withProgress } from './progress.mjs'
import { findOnPath, describeFailure, run } from './run.mjs'
import { lasted } from './say.mjs'

const aptMs = 60_000
const rememberMs = 10 * 60_000

/**
 * Downloads the package with apt, which verifies its signature, and unpacks it into the cache. It uses package lists of
 * its own, because those of the system may be missing, and only root can update them.
 * @param {{ name: string, others?: string[], size: string, to: string, log: (line: string) => void }} options
 *   `others`: further packages, which come with all that this computer lacks for them. `to`: folder for their files
 * @returns {Promise<{ what: string, problem: import('./message.mjs').Text | null }>}
 */
export async function unpackDebianPackage({ name, others, size, to, log }) {
  const what = `apt-get download ${name}`
  const [aptGet, unpack] = [findOnPath('apt-get'), findOnPath('dpkg-deb')]
  if (aptGet === null || unpack === null) return { what, problem: message.notDebian }
  const failed = recentFailure(name, rememberMs)
  if (failed !== null) return { what, problem: failed }
  const sinceMs = Date.now()
  log(`downloading Debian's ${name} (only once; ${size}, and the package lists)`)
  fs.mkdirSync(cacheFolder(), { recursive: true })
  const folder = fs.mkdtempSync(path.join(cacheFolder(), `.${name}-`))
  try {
    for (const part of ['lists/partial', 'cache/archives/partial'])
      fs.mkdirSync(path.join(folder, part), { recursive: true })
    const places = ['-qq', '-o', `Dir::State::Lists=${folder}/lists`, '-o', `Dir::Cache=${folder}/cache`]
    /** @param {string[]} order */
    const apt = (order) =>
      withProgress(`downloading ${name}`, log, () =>
        run(aptGet, [...places, ...order], {
          cwd: folder,
          timeoutMs: aptMs,
          env: { ...process.env, LC_ALL: 'C' },
          ownGroup: true,
          scratch: folder,
        }),
      )
    const names = [name, ...(others ?? [])]
    let fetched = await apt(['update'])
    if (fetched.code === 0 && others) {
      fetched = await apt(['--simulate', '--no-install-recommends', 'install', ...names])
      names.push(...(fetched.stdout.match(/(?<=^Inst )\S+/gm) ?? []))
    }
    if (fetched.code === 0) fetched = await apt(['download', ...new Set(names)])
    if (fetched.code !== 0) {
      rememberFailure(name, describeFailure(fetched))
      return { what, problem: describeFailure(fetched) }
    }
    const archives = fs.readdirSync(folder).filter((file) => file.endsWith('.deb'))
    if (archives.length === 0) return { what, problem: 'apt-get downloaded no package' }
    const draft = path.join(folder, 'unpacked')
    for (const archive of archives) {
      const ended = await run(unpack, ['-x', path.join(folder, archive), draft], { timeoutMs: aptMs })
      if (ended.code !== 0) return { what, problem: describeFailure(ended) }
    }
    fs.rmSync(to, { recursive: true, force: true })
    fs.renameSync(draft, to)
    log(`unpacked ${name} in ${lasted(sinceMs)}`)
    return { what, problem: null }
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}
