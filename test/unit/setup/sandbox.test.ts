// What keeps Chromium from building its sandbox. The kernel's files and `unshare` are fakes in a folder of the test.
import { execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { isSandboxOff, obstacleOnLinux, profileCommand } from '../../../src-main/setup/sandbox.mjs'
import { newFolder } from '../../folder'

const RESTRICTION = 'proc/sys/kernel/apparmor_restrict_unprivileged_userns'
const PROFILE = 'proc/self/attr/apparmor/current'

let folder: string
let electron: string
function write(path: string, content: string): string {
  const file = join(folder, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, content, { mode: 0o755 })
  return file
}
const script = (path: string, commands: string): string => write(path, `#!/bin/sh\n${commands}\n`)
const obstacle = async (program = electron) => {
  const found = await obstacleOnLinux(program, join(folder, 'proc'))
  return found && { message: String(found.message), command: String(found.remedy).split('\n').at(-1)!.trim() }
}

beforeEach(() => {
  folder = realpathSync(newFolder())
  electron = script('dist/electron', `exec '${process.execPath}' "$@"`)
  script('bin/unshare', 'exit 0')
  vi.stubEnv('PATH', `${join(folder, 'bin')}:/usr/bin:/bin`)
})
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it('finds nothing on a kernel without the restriction, or with it turned off', async () => {
  write(PROFILE, 'unconfined\n')
  expect(await obstacle()).toBeNull()
  write(RESTRICTION, '0\n')
  expect(await obstacle()).toBeNull()
})

it.each([PROFILE, 'proc/self/attr/current'])('finds AppArmor if Electron has no profile in %s', async (file) => {
  write(RESTRICTION, '1\n')
  write(file, 'unconfined\n')
  expect(await obstacle()).toEqual({ message: expect.stringContaining('AppArmor'), command: profileCommand(electron) })
})

it('names the real path in the profile, as AppArmor needs it', async () => {
  write(RESTRICTION, '1\n')
  write(PROFILE, 'unconfined\n')
  symlinkSync(join(folder, 'dist'), join(folder, 'link'))
  expect((await obstacle(join(folder, 'link', 'electron')))?.command).toContain(`"${electron}"`)
})

it('finds nothing once Electron has a profile, although other programs get no namespace', async () => {
  write(RESTRICTION, '1\n')
  write(PROFILE, 'faultline-12345678 (unconfined)\n')
  script('bin/unshare', 'exit 1')
  expect(await obstacle()).toBeNull()
})

it('proposes the setuid helper where there are no user namespaces, as in a container', async () => {
  write(RESTRICTION, '1\n')
  write(PROFILE, 'docker-default (enforce)\n')
  script('bin/unshare', 'exit 1')
  const helper = join(folder, 'dist', 'chrome-sandbox')
  expect(await obstacle()).toEqual({
    message: expect.stringContaining('no user namespaces'),
    command: `sudo chown root ${helper} && sudo chmod 4755 ${helper}`,
  })
})

it('accepts a setuid helper only if it belongs to root', async () => {
  script('bin/unshare', 'exit 1')
  chmodSync(write('dist/chrome-sandbox', ''), 0o4755)
  expect((await obstacle()) === null).toBe(process.getuid?.() === 0)
})

it('gives a command that writes and loads one profile, whatever characters the path has', () => {
  const calls = join(folder, 'calls')
  script('bin/sudo', `echo "$@" >> '${calls}'; [ "$1" != tee ] || cat >> '${calls}'`)
  execFileSync('/bin/sh', ['-c', profileCommand(`/home/o'neil/$HOME "a*"/electron`)])
  const lines = readFileSync(calls, 'utf8').trim().split('\n')
  const name = /faultline-\w{8}$/.exec(lines[0]!)![0]
  expect(lines).toEqual([
    `tee /etc/apparmor.d/${name}`,
    String.raw`abi <abi/4.0>, profile ${name} "/home/o'neil/$HOME \042a\052\042/electron" flags=(unconfined) { userns, }`,
    `apparmor_parser --replace /etc/apparmor.d/${name}`,
  ])
})

it('leaves it to users to turn the sandbox off', () => {
  vi.spyOn(process, 'getuid').mockReturnValue(1000)
  vi.stubEnv('ELECTRON_DISABLE_SANDBOX', undefined)
  expect([isSandboxOff(), isSandboxOff(['--no-sandbox'])]).toEqual([false, true])
  vi.stubEnv('ELECTRON_DISABLE_SANDBOX', '1')
  expect(isSandboxOff()).toBe(true)
})
