/**
 * `npm start` in a new clone. `npm` and `go` are scripts that never finish on their own, so that the test decides how the
 * set-up ends.
 */
import { cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { inRoot } from '../../src-main/setup/places.mjs'
import { readPins } from '../../src-main/setup/pins.mjs'
import { until } from '../until'
import { emptySandbox, kill, type RunningCommand } from './engine/command-line'

const sandbox = emptySandbox()
const at = (...parts: string[]): string => join(sandbox.dir, ...parts)
const { version } = readPins().toxiproxy
const SET_UP = ['package.json', 'src-main/setup', 'src-shared/languages/en/setup.mjs']

beforeEach(() => {
  for (const part of [...SET_UP, 'resources/pins.json', 'resources/toxiproxy'])
    cpSync(inRoot(part), at('clone', part), { recursive: true })
  for (const folder of ['bin', 'cache/faultline']) mkdirSync(at(folder), { recursive: true })
  const failed = JSON.stringify({ atMs: Date.now(), reason: 'offline' })
  writeFileSync(at('cache', 'faultline', `failed-toxiproxy-${version}.json`), failed)
  // Like the real ones, both have a child, which a signal to them alone would leave behind.
  const program = (name: string, commands: string): void =>
    writeFileSync(at('bin', name), `#!/bin/sh\n/bin/sleep 600 >/dev/null 2>&1 &\n${commands}\n`, { mode: 0o755 })
  program('go', `echo net/http >&2; : > '${at('go-began')}'; wait`)
  program(
    'npm',
    `/bin/mkdir -p node_modules; : > '${at('npm-began')}'
     until [ -e '${at('fail')}' ]; do /bin/sleep 0.1; done
     kill $!; echo 'npm error network' >&2; exit 1`,
  )
})

function launch(): RunningCommand {
  const env = { PATH: at('bin'), XDG_CACHE_HOME: at('cache'), FAULTLINE_TOXIPROXY: '' }
  return sandbox.launch(process.execPath, [at('clone', 'src-main', 'setup', 'start.mjs')], env)
}

async function start(): Promise<RunningCommand> {
  const started = launch()
  await until('both steps have begun', () => existsSync(at('go-began')) && existsSync(at('npm-began')))
  return started
}

const nothingIsLeft = (): Promise<void> =>
  until(
    'no process and no unfinished build is left',
    () =>
      sandbox.processes().length === 0 && readdirSync(at('cache', 'faultline', `toxiproxy-${version}`)).length === 0,
  )

it('builds Toxiproxy while it installs the dependencies, shows both, and ends both if one fails', async () => {
  const started = await start()
  await expect.poll(started.stderr).toMatch(/still .*building Toxiproxy [\d.]+ \(\d+ s, package 1\)/)
  expect(started.stderr()).toMatch(/still .*installing the dependencies \(\d+ s\)/)
  sandbox.file('fail', '')
  expect(await started.ended).toMatchObject({ code: 3, stderr: expect.stringContaining('npm error network') })
  await nothingIsLeft()
})

it.each(['SIGINT', 'SIGTERM', 'SIGKILL'] as const)(
  'leaves nothing running after %s, and installs again at the next start',
  async (signal) => {
    const started = await start()
    kill(started.pid, signal)
    await started.ended
    expect(started.child.signalCode).toBe(signal)
    await nothingIsLeft()

    sandbox.file('fail', '')
    expect((await (await start()).ended).stderr).toContain('installing the dependencies')
  },
)

it('leaves nothing running if it is killed in the moment in which a step begins', async () => {
  writeFileSync(at('bin', 'go'), '#!/bin/sh\nkill -9 $PPID; exec /bin/sleep 600\n')
  const started = launch()
  await started.ended
  expect(started.child.signalCode).toBe('SIGKILL')
  await nothingIsLeft()
})
