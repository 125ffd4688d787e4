/** The program that copies mounted paths, and the look at them that comes first. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { hasSocket } from '../../../../src-main/applications/compose/user-project'
import { folderWith, newFolder } from '../../../folder'

declare const COPIER_SCRIPT: string

const isRoot = process.getuid!() === 0

/** Returns the outcome. @param before code that runs before the program */
function runCopier(from: string, to: string, { isForAnyUser = false, mounted = ['.'], users = [] }, before = '') {
  const copies = [{ path: from, from, to, empty: [], mounted, users }]
  const order = { copies, bytesMax: 100, filesMax: 100, isForAnyUser, hostUid: 501 }
  return JSON.parse(`${execFileSync(process.execPath, ['-e', before + COPIER_SCRIPT, JSON.stringify(order)])}`).outcome
}

function copy(from: string, options = {}): string {
  const to = join(newFolder(), 'copy')
  expect(runCopier(from, to, options)).toBe('copied')
  return to
}

// Only root can act as another user, or give a file away.
it.skipIf(!isRoot)('the copier notices an engine that shows files as those of their reader, and copies nothing', () => {
  const [from, to] = [folderWith({ key: '' }), newFolder()]
  const asReaders = `{ const { statSync } = fs; fs.statSync = (path) => ({ ...statSync(path), uid: process.geteuid() }) };`
  expect([runCopier(from, to, {}, asReaders), readdirSync(to)]).toEqual(['owned-by-reader', []])
})

it.skipIf(!isRoot)('a private file goes to the user of the nearest mount, and is opened only for several', () => {
  const owners = { key: 0, mine: 501, theirs: 999, 'pg/base': 0, pgpass: 0, 'both/key': 0 }
  const from = folderWith(Object.fromEntries(Object.keys(owners).map((path) => [path, ''])))
  for (const [path, uid] of Object.entries(owners)) {
    chownSync(join(from, path), uid, 0)
    chmodSync(join(from, path), 0o600)
  }
  const users = Object.entries({ 1000: '.', 1001: 'pg', 1002: 'both', 1003: 'both' }).map(([uid, below]) => ({
    below,
    uid: Number(uid),
  }))
  const attributesIn = (folder: string) =>
    Object.keys(owners)
      .map((path) => statSync(join(folder, path)))
      .map(({ uid, mode }) => `${uid} ${(mode & 0o777).toString(8)}`)
  expect(attributesIn(copy(from, { isForAnyUser: true, users }))).toEqual([
    '1000 600',
    '1000 600',
    '999 600',
    '1001 600',
    '1000 600',
    '1002 666',
  ])
  expect(attributesIn(copy(from, { users }))).toEqual(attributesIn(from))
})

it('a copy for any user is writable for all, except what is private or must not be', () => {
  const from = folderWith({ 'src/app.js': '', 'pg/PG_VERSION': '', 'my.cnf': '' })
  const modes = { src: 0o755, 'src/app.js': 0o644, pg: 0o700, 'pg/PG_VERSION': 0o600, 'my.cnf': 0o644 }
  for (const [path, mode] of Object.entries(modes)) chmodSync(join(from, path), mode)
  const modesIn = (folder: string, paths: string[]) => paths.map((path) => statSync(join(folder, path)).mode & 0o777)
  expect(modesIn(copy(from), Object.keys(modes))).toEqual(Object.values(modes))
  const open = copy(from, { isForAnyUser: true, mounted: ['.', 'pg', 'new'] })
  expect(modesIn(open, [...Object.keys(modes), 'new'])).toEqual([0o777, 0o666, 0o700, 0o600, 0o644, 0o777])
})

it('a path of unknown kind is copied as the file or the folder that it is', () => {
  const from = folderWith({ key: 'mine' })
  expect(readFileSync(copy(join(from, 'key')), 'utf8')).toBe('mine')
  expect(readFileSync(join(copy(from), 'key'), 'utf8')).toBe('mine')
})

it('a socket is found in a folder and in its subfolders', async () => {
  const folder = folderWith({ 'run/pid': '', 'src/app.js': '' })
  const server = createServer().listen(join(folder, 'run/s'))
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  expect(['.', 'run', 'src', 'absent'].map((path) => hasSocket(join(folder, path)))).toEqual([true, true, false, false])
})
