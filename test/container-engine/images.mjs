/** The image on which the tests' containers run. It has Node, Redis, and the shell and tools of BusyBox. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { inRoot } from '../../src-main/setup/places.mjs'
import { findOnPath } from '../../src-main/setup/run.mjs'

export const BASE_IMAGE = 'faultline-test-base'

/** Writes the files of the base from the programs of this computer. @param {string} root @param {string} busybox */
export function writeBaseFiles(root, busybox) {
  const at = (file) => path.join(root, file)
  const copy = (file, to = file) => {
    fs.mkdirSync(path.dirname(at(to)), { recursive: true })
    fs.copyFileSync(file, at(to))
  }
  const printedBy = (program, ...args) => execFileSync(program, args, { encoding: 'utf8' })
  copy(busybox, '/bin/busybox')
  for (const tool of printedBy(busybox, '--list').split('\n'))
    if (tool !== '' && tool !== 'busybox') fs.symlinkSync('busybox', at(`/bin/${tool}`))
  for (const folder of ['/etc', '/tmp', '/usr/local/bin']) fs.mkdirSync(at(folder), { recursive: true })
  for (const [name, found] of Object.entries({ node: process.execPath, 'redis-server': findOnPath('redis-server') })) {
    // A program may look for its libraries beside itself, so it keeps its path.
    const program = fs.realpathSync(found)
    const libraries = printedBy('ldd', program).match(/(?<=\s)\/\S+/g) ?? []
    for (const file of [program, ...libraries]) copy(file)
    if (program !== `/usr/local/bin/${name}`) fs.symlinkSync(program, at(`/usr/local/bin/${name}`))
  }
  fs.chmodSync(at('/tmp'), 0o1777)
  fs.writeFileSync(at('/etc/nsswitch.conf'), 'hosts: files dns\n')
  fs.writeFileSync(at('/etc/passwd'), 'root:x:0:0::/:/bin/sh\nnode:x:1000:1000::/:/bin/sh\n')
  fs.writeFileSync(at('/etc/group'), 'root:x:0:\nnode:x:1000:\n')
}

/** Finds the user's engine as Faultline does, and builds the base there from a public image. */
export async function prepareUsersEngine() {
  const { findEngine } = await importSource('engine.ts')
  const { runCompose } = await importSource('compose.ts')
  const engine = await findEngine()
  if (
    await engine.call('GET', `/images/${BASE_IMAGE}/json`).then(
      () => true,
      () => false,
    )
  )
    return
  const base = { image: BASE_IMAGE, build: { context: import.meta.dirname } }
  await runCompose(engine, { name: BASE_IMAGE, services: { base } }, ['build'])
}

/** Loads TypeScript into this plain script. @param {string} file in src-main/lab/containers */
async function importSource(file) {
  const { runnerImport } = await import('vite')
  const settings = { resolve: { alias: { '@shared': inRoot('src-shared') } } }
  return (await runnerImport(inRoot('src-main/lab/containers', file), settings)).module
}
