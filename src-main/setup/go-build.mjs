// Builds pinned Go programs. Each has a folder in resources/ whose go.mod and go.sum pin the versions and checksums of
// all dependencies.
import fs from 'node:fs'
import path from 'node:path'
import { message } from './message.mjs'
import { inRoot } from './places.mjs'
import { findOnPath, reasonOf, run } from './run.mjs'
import { lasted } from './say.mjs'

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
    const ended = await run(
      'go',
      ['build', '-trimpath', '-buildvcs=false', '-ldflags', linkerFlags, '-o', draft, goPackage],
      {
        cwd: folder,
        // ignores the user's Go settings, so that the result is always the same; a checksum that is missing in go.sum
        // is an error
        env: { ...process.env, GOTOOLCHAIN: 'local', GOWORK: 'off', GOFLAGS: '-mod=readonly' },
        timeoutMs,
      },
    )
    if (ended.code !== 0) return { what, problem: reasonOf(ended) }
    fs.renameSync(draft, to)
    log(`built ${name} in ${lasted(sinceMs)}`)
    return { what, problem: null }
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}
