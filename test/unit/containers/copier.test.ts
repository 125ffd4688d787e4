/** The program that copies mounted paths, and the look at them that comes first. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { hasSocket } from '../../../src-main/engine/systems/described/containers/user-project'
import { folderWith, newFolder } from '../../folder'

declare const COPIER_SCRIPT: string

function copy(from: string, { isForAnyUser = false, mounted = ['.'] } = {}): string {
  const to = join(newFolder(), 'copy')
  const order = { copies: [{ path: from, from, to, empty: [], mounted }], bytesMax: 100, filesMax: 100, isForAnyUser }
  execFileSync(process.execPath, ['-e', COPIER_SCRIPT, JSON.stringify(order)])
  return to
}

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
