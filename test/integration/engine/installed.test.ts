/**
 * The command as people get it with `npm install`, in a folder that is not a checkout. `test/packages.mjs` also tries
 * the desktop app.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { TrialStep } from '@shared/descriptions/trial'
import { verbNames } from '../../../src-main/cli/verbs'
import { programsOf } from '../../../src-main/applications/loading/located'
import { canRunEngine, OLDEST_NODE } from '../../../src-main/setup/environment.mjs'
import { installedPackage } from '../../../src-main/setup/npm-package.mjs'
import { Sandbox } from './command-line'

const CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url))

/** The stand-in for an HTTPS host needs certificates. */
const STORES = `system: 1
name: Stores
services:
  web: { run: "node -e 'http.createServer((_, r) => r.end()).listen(process.env.PORT, \\"127.0.0.1\\")'", calls: [pay] }
  pay: { host: api.provider.example, answers: { GET /: 200 } }
  pg: { use: postgresql }
  my: { use: mysql }
  kv: { use: valkey }
  docs: { use: mongodb }
requests: { view: { to: web, http: GET / } }
checks:
  pg: { finally: { sql: select 7, in: pg, is: 7 } }
  my: { finally: { sql: select 7, in: my, is: 7 } }
  kv: { finally: { redis: DBSIZE, in: kv, is: 0 } }
  docs: { finally: { mongodb: db.orders.countDocuments(), in: docs, is: 0 } }
`

const sandbox = new Sandbox()
let packed: { filename: string; files: { path: string }[] }
let home: string
beforeAll(() => {
  home = join(sandbox.dir, 'home')
  mkdirSync(home)
  const npm = (args: string[], cwd: string) =>
    execFileSync('npm', [...args, '--ignore-scripts'], { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
  const listing: object = JSON.parse(npm(['pack', '--json', '--pack-destination', sandbox.dir], CHECKOUT))
  packed = Object.values(listing)[0] // a list, and from npm 12 on an object
  npm(
    ['install', '--prefer-offline', '--no-audit', '--no-fund', '--prefix', home, join(sandbox.dir, packed.filename)],
    home,
  )
})
afterAll(() => sandbox.close())

const faultline = (...args: string[]) => sandbox.launch(join(home, 'node_modules/.bin/faultline'), args, {}, home).ended

describe('the npm package', () => {
  it('holds only what runs', () => {
    const folders = new Set(packed.files.map(({ path }) => path.split('/').slice(0, 2).join('/')))
    expect(
      [...folders].filter(
        (folder) =>
          !/^(out\/(main|preload|renderer)|resources\/.*|src-main\/setup|src-shared\/languages|package.json|README.md|LICENSE)$/.test(
            folder,
          ),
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
    const shared = readdirSync(join(home, 'node_modules/faultline/src-shared'), { recursive: true })
    expect(shared.toSorted()).toEqual(['languages', 'languages/en', 'languages/en/setup.mjs'])
  })
})

describe(`under Node ${OLDEST_NODE}, the oldest that it accepts`, () => {
  let node: string
  beforeAll(async () => {
    const found = await installedPackage('node', `${OLDEST_NODE}.0`, { log: () => undefined })
    if ('problem' in found) throw new Error(found.problem)
    node = join(found.folder, 'bin/node')
  })
  const oldest = (...args: string[]) =>
    sandbox.launch(node, [join(home, 'node_modules/.bin/faultline'), ...args], { FAULTLINE_NODE_PATH: '' }, home).ended

  it('every verb loads', async () => {
    expect(await oldest('run', '--help')).toMatchObject({ code: 0, stderr: '' })
    const script = `const [, built, ...verbs] = process.argv
      const { runCommandLine } = await import(built)
      for (const verb of verbs) process.exitCode ||= await runCommandLine([verb, '--help'])`
    const built = join(home, 'node_modules/faultline/out/main/command-line.js')
    const ended = await sandbox.launch(node, ['--input-type=module', '-e', script, built, ...verbNames], {}, home).ended
    expect(ended).toMatchObject({ code: 0, stderr: '' })
    for (const verb of verbNames) expect(ended.stdout).toContain(`Usage: faultline ${verb}`)
  })

  it('`quick` runs to its end, and its report can be written in all text formats', async () => {
    const { stdout, stderr } = await oldest('run', 'quick', '--json')
    const report = JSON.parse(stdout)
    expect(report, stderr).toMatchObject({
      end: 'COMPLETED',
      host: { node: expect.stringContaining(OLDEST_NODE) },
      linearizable: { verdict: 'ok' },
    })
    const formats = 'html,md,csv,junit,json,film'
    expect(await oldest('report', report.run, '--format', formats, '--out', 'reports')).toMatchObject({ code: 0 })
  })

  it('the drivers of the databases and the maker of certificates work', { timeout: 120_000 }, async ({ skip }) => {
    try {
      for (const part of ['postgresql', 'mysql', 'valkey', 'mongodb']) programsOf(part)
    } catch {
      skip('PostgreSQL, MySQL, Redis or MongoDB is not installed')
    }
    const { stdout, code } = await oldest('system', 'try', sandbox.file('stores.yaml', STORES), '--trust', '--json')
    const checks = (JSON.parse(stdout).steps as TrialStep[]).filter(({ step }) => step === 'check')
    expect([code, ...checks.map(({ answer }) => answer)], stdout).toEqual([0, 'ok', 'ok', 'ok', 'ok'])
  })

  it('the simulator runs', async () => {
    expect(await oldest('sim', '--seeds', '1')).toMatchObject({ code: 0 })
  })

  it('the source is checked against the types of that version', () => {
    const { version } = JSON.parse(readFileSync(join(CHECKOUT, 'node_modules/@types/node/package.json'), 'utf8'))
    expect(version.startsWith(`${OLDEST_NODE}.`), version).toBe(true)
  })

  it('versions without N-API 10 are not accepted', () => {
    const versions = ['20.20.2', '22.13.1', '22.14.0', '23.5.0', '23.6.0', '24.0.0']
    expect(versions.filter(canRunEngine)).toEqual(['22.14.0', '23.6.0', '24.0.0'])
  })
})
