/**
 * The command as people get it with `npm install`, in a folder that is not a checkout. `test/packages.mjs` also tries
 * the desktop app.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Sandbox } from './command-line'

const CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url))
/** the largest size of the npm package; the Chinese font takes 4.7 MB */
const PACKAGE_MB_MAX = 7.5

const sandbox = new Sandbox()
let packed: { size: number; filename: string; files: { path: string }[] }
let home: string
beforeAll(() => {
  home = join(sandbox.dir, 'home')
  mkdirSync(home)
  const npm = (args: string[], cwd: string) =>
    execFileSync('npm', [...args, '--ignore-scripts'], { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
  packed = (JSON.parse(npm(['pack', '--json', '--pack-destination', sandbox.dir], CHECKOUT)) as [typeof packed])[0]
  npm(['install', '--prefer-offline', '--prefix', home, join(sandbox.dir, packed.filename)], home)
})
afterAll(() => sandbox.close())

const faultline = (...args: string[]) => sandbox.launch(join(home, 'node_modules/.bin/faultline'), args, {}, home).ended

describe('the npm package', () => {
  it('is small, and holds only what runs', () => {
    expect(packed.size / 1e6).toBeLessThan(PACKAGE_MB_MAX)
    const folders = new Set(packed.files.map(({ path }) => path.split('/').slice(0, 2).join('/')))
    expect(
      [...folders].filter(
        (folder) =>
          !/^(out\/(main|preload|renderer)|resources\/.*|src-main\/setup|package.json|README.md|LICENSE)$/.test(folder),
      ),
    ).toEqual([])
  })
})

describe('an installed command', () => {
  it('finds what ships by its name, and writes a plan that is valid', async () => {
    expect(await faultline('plan', 'check', 'quick')).toMatchObject({ code: 0 })
    expect(await faultline('plan', 'expand', 'Timeouts.yaml')).toMatchObject({ code: 0 })
    const wrong = await faultline('plan', 'check', 'quik')
    expect(wrong).toMatchObject({ code: 2 })
    expect(wrong.stderr).toContain('Did you mean quick?')
    expect(await faultline('new', 'my plan')).toMatchObject({ code: 0 })
    expect(await faultline('plan', 'check', 'my plan.yaml')).toMatchObject({ code: 0 })
    expect(await faultline('new', 'my plan')).toMatchObject({ code: 2 })
    expect(readdirSync(home)).toContain('my plan.yaml')
  })

  it('runs its own nodes, and needs nothing from the checkout', async () => {
    const up = sandbox.launch(join(home, 'node_modules/.bin/faultline'), ['up', '--nodes', '1'], {}, home)
    await expect.poll(up.stdout).toContain('"toxiproxy"')
    up.child.kill('SIGINT')
    expect(await up.ended).toMatchObject({ code: 0 })
    expect(existsSync(join(home, 'node_modules/faultline/src-shared'))).toBe(false)
  })
})
