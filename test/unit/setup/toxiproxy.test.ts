// Where Toxiproxy is searched, in which order, and what is reported if none is usable.
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { recentFailure, rememberFailure } from '../../../src-main/setup/download.mjs'
import { cachedToxiproxy, findToxiproxy } from '../../../src-main/setup/toxiproxy.mjs'
import { newFolder } from '../../folder'

let folder: string
/** Creates a fake server that only prints a version. */
const server = (path: string, says: string): string => {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, `#!/bin/sh\n${says}\n`)
  chmodSync(path, 0o755)
  return path
}
const onPath = (says: string): string => server(join(folder, 'bin', 'toxiproxy-server'), says)
const inCache = (says: string): string => server(cachedToxiproxy('2.12.0'), says)

beforeEach(() => {
  folder = newFolder()
  mkdirSync(join(folder, 'bin'))
  vi.stubEnv('PATH', join(folder, 'bin'))
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'))
  vi.stubEnv('FAULTLINE_TOXIPROXY', undefined)
})
afterEach(() => {
  vi.unstubAllEnvs()
})

describe('the search for Toxiproxy', () => {
  it('prefers the one set by the user', async () => {
    onPath('echo toxiproxy-server version 2.12.0')
    const named = server(join(folder, 'mine'), 'echo toxiproxy-server version 2.9.0')
    vi.stubEnv('FAULTLINE_TOXIPROXY', named)
    expect(await findToxiproxy({ make: false })).toMatchObject({
      ok: true,
      path: named,
      version: '2.9.0',
      from: 'explicit',
    })
  })
  it('does not replace an unusable one set by the user', async () => {
    onPath('echo toxiproxy-server version 2.12.0')
    vi.stubEnv('FAULTLINE_TOXIPROXY', join(folder, 'absent'))
    const found = await findToxiproxy()
    expect(found).toMatchObject({ ok: false, tried: [{ from: 'explicit', result: expect.stringContaining('ENOENT') }] })
    expect(found).toHaveProperty('remedy', expect.stringContaining('FAULTLINE_TOXIPROXY'))
  })
  it('prefers the PATH to the cache', async () => {
    inCache('echo toxiproxy-server version 2.12.0')
    const path = onPath('echo toxiproxy-server version 2.12.1')
    expect(await findToxiproxy({ make: false })).toMatchObject({ ok: true, path, version: '2.12.1', from: 'path' })
  })
  it.each([
    ['is too old', 'echo toxiproxy-server version 2.5.0', 'is 2.5.0; 2.12.0 or a later 2.x is required'],
    ['does not run', 'echo broken library >&2; exit 127', 'does not run: exit code 127 (broken library)'],
    ['is something else', 'echo hello', 'is not Toxiproxy: its version is "hello"'],
  ])('skips one on the PATH that %s, and reports it', async (_what, says, result) => {
    onPath(says)
    const path = inCache('echo toxiproxy-server version 2.12.0')
    const found = await findToxiproxy({ make: false })
    expect(found).toMatchObject({ ok: true, path, from: 'cache' })
    expect(found.tried[0]).toEqual({ from: 'path', what: join(folder, 'bin', 'toxiproxy-server'), result })
  })
  it('reports all attempts and a remedy if there is none', async () => {
    const found = await findToxiproxy({ make: false })
    expect(found).toMatchObject({ ok: false, tried: [{ from: 'path' }, { from: 'cache', result: 'does not exist' }] })
    expect(found).toHaveProperty('message', expect.stringContaining('toxiproxy-server: not on the PATH'))
    expect(found).toHaveProperty('remedy', expect.stringContaining('2.12.0'))
  })
  it('deletes a broken one in the cache, and does not repeat a download that has just failed', async () => {
    inCache('exit 1')
    rememberFailure('toxiproxy-2.12.0', 'no network')
    const found = await findToxiproxy()
    expect(found).toMatchObject({ ok: false })
    expect(found.tried.map(({ from, result }) => [from, result])).toEqual([
      ['path', 'not on the PATH'],
      ['cache', expect.stringContaining('does not run')],
      ['cache', expect.stringContaining('does not run')],
      ['release', expect.stringContaining('no network (0 min ago')],
      ['build', 'Go is not installed'],
    ])
  })
})

describe('a failed download', () => {
  it('is remembered for some time', () => {
    expect(recentFailure('thing', 60_000)).toBeNull()
    rememberFailure('thing', 'no answer')
    expect(recentFailure('thing', 60_000)).toContain('no answer')
    expect(recentFailure('thing', -1)).toBeNull()
  })
})
