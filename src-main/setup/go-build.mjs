// Builds pinned Go programs. Each has a folder in resources/ whose go.mod and go.sum pin the versions and checksums of
// all dependencies.
import fs from 'node:fs'
import path from 'node:path'
import { message } from './message.mjs'
import { inRoot } from './places.mjs'
import { withProgress } from './progress.mjs'
import { findOnPath, describeFailure, run } from './run.mjs'
import { lasted } from './say.mjs'

/** What `go build -v` prints for each package, also after an error. */
const packageLines = /^[\w./-]+$/gm

/** These replace the user's settings, so that the result is always the same. */
const goSettings = {
  GOTOOLCHAIN: 'local',
  GOWORK: 'off',
  GOFLAGS: '-mod=readonly', // a checksum that is missing in go.sum is an error
  CGO_ENABLED: '0', // needs no C compiler
  GOGC: '400', // the compiler spends less time collecting garbage
}

/**
 * @param {object} program
 * @param {string} program.name for messages, with the version
 * @param {string} program.module the folder in resources/
 * @param {string} program.goPackage
 * @param {string} program.linkerFlags
 * @param {string} program.takes a typical duration, for the message
 * @param {number} program.timeoutMs
 * @param {string} to path of the new file
 * @param {(line: string) => void} log
 * @returns {Promise<{ what: string, problem: import('./message.mjs').Text | null }>}
 */
export async function buildWithGo({ name, module, goPackage, linkerFlags, takes, timeoutMs }, to, log) {
  const what = `go build ${goPackage}`
  if (findOnPath('go') === null) return { what, problem: message.noGo }
  const sinceMs = Date.now()
  log(`building ${name} with Go (only once; takes about ${takes})`)
  fs.mkdirSync(path.dirname(to), { recursive: true })
  const folder = fs.mkdtempSync(path.join(path.dirname(to), '.build-'))
  try {
    for (const file of ['go.mod', 'go.sum']) fs.copyFileSync(inRoot('resources', module, file), path.join(folder, file))
    const draft = path.join(folder, 'program')
    const flags = ['-v', '-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false', '-ldflags', linkerFlags]
    const ended = await withProgress(`building ${name}`, log, (tell) =>
      run('go', ['build', ...flags, '-o', draft, goPackage], {
        cwd: folder,
        env: { ...process.env, ...goSettings, GOTMPDIR: folder },
        timeoutMs,
        ownGroup: true,
        scratch: folder,
        onLine: counting(tell),
      }),
    )
    if (ended.code !== 0)
      return { what, problem: describeFailure({ ...ended, stderr: ended.stderr.replace(packageLines, '') }) }
    fs.renameSync(draft, to)
    log(`built ${name} in ${lasted(sinceMs)}`)
    return { what, problem: null }
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Returns a reader of the lines of `go build -v`, which names each module that it downloads and each package that it
 * compiles.
 * @param {(detail: string) => void} tell
 * @returns {(line: string) => void}
 */
function counting(tell) {
  let [modules, packages] = [0, 0]
  return (line) => {
    tell(line.startsWith('go: downloading') ? `module ${++modules}` : `package ${++packages}`)
  }
}
