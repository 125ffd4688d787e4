/** No daemon outlives its lab, no credential is stored, and no service controls the terminal. */
import { copyFileSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { base64Of } from '@shared/descriptions/texts/secrets'
import { platform } from '../../../src-main/lab/platform'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const sandbox = emptySandbox()

function describing(rest: string): string {
  for (const file of ['service.mjs', 'talkative.mjs'])
    copyFileSync(inRoot('test', 'services', file), join(sandbox.dir, file))
  return sandbox.file('ours.yaml', `system: 1\nname: Ours\n${rest}\n`)
}

const planWith = (timeline: string, faults: string): string =>
  sandbox.file(
    'plan.yaml',
    `faultline: 1\ntitle: t\ncluster: { system: ./ours.yaml }\nload: { rate: 10/s }\ntimeline: [${timeline}]\n` +
      `phases: { warmup: 0s, baseline: 1s, faults: ${faults}, recovery: 1s }\n`,
  )

// Only Linux can mark a process so that its descendants inherit the mark.
describe.runIf(process.platform === 'linux')(
  'a daemon without the environment, folder and output of its service',
  () => {
    const withDaemon = (then: string): string =>
      describing(`requests: { view: GET /health }
services:
  web:
    run: sh -c '(cd /; exec env -i setsid sleep 60 >/dev/null 2>&1) & echo $! >>daemons; ${then}'`)

    function started(): number[] {
      const file = join(sandbox.dir, 'daemons')
      return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1).map(Number) : []
    }
    const running = (): number[] => [...platform.statesOf(started()).keys()]
    afterEach(() => running().forEach((pid) => kill(pid, 'SIGKILL')))

    it('is ended, and its command is told to stay in the foreground', async () => {
      const { code, stdout } = await sandbox.run('system', 'try', withDaemon('sleep 0.2'), '--trust')
      expect(stdout).toContain('left sleep running in the background')
      expect([code, started().length, running()]).toEqual([99, 1, []])
    })

    it('ends with a crash of its service, and with the run', async () => {
      withDaemon('exec node service.mjs')
      const run = sandbox.start([
        'run',
        planWith('{ id: down, at: 0s, for: 1s, fault: crash, target: web }', '2s'),
        '--trust',
      ])
      await until('the service has started again', () => started().length === 2)
      expect(running()).not.toContain(started()[0])
      expect((await run.ended).stdout).not.toContain('foreground')
      expect(running()).toEqual([])
    })

    it('is ended by `clean` after the engine and the janitor were killed', async () => {
      withDaemon('exec node service.mjs')
      const run = sandbox.start(['run', planWith('', '60s'), '--trust'])
      await until('it has lost its environment', () => platform.commandOf(started()[0] ?? 1) === 'sleep 60')
      kill(run.pid, 'SIGSTOP')
      for (const pid of [...sandbox.byEntry('janitor.js'), ...sandbox.byEntry('service.mjs'), run.pid])
        kill(pid, 'SIGKILL')
      await run.ended
      expect(running()).toHaveLength(1)
      expect((await sandbox.run('clean')).code).toBe(0)
      expect([running(), sandbox.leftovers()]).toEqual([[], { processes: [], labs: [] }])
    })
  },
)

it('credentials that a service repeats are neither printed nor stored, and its escapes are not printed', async () => {
  sandbox.file('users.csv', 'email,password\nann@example.com,HIDDEN&password\n')
  const file = describing(`services:
  web: { run: node talkative.mjs, env: { CALLS: "http://\${back}" } }
  back: { run: node talkative.mjs }
lists: { user: users.csv }
requests:
  login: { to: web, http: POST /login, form: { email: "\${user.email}", password: "\${user.password}" }, keep: { token: token, order: order } }
  view: { to: web, http: "GET /orders/\${order}", headers: { Authorization: "Bearer \${token}" } }
  basic: { to: web, http: GET /basic, basicAuth: "\${user.email}:\${user.password}" }
  fail: { to: web, http: POST /fail, headers: { Authorization: Bearer HIDDEN-literal, X-Order: "\${order}" } }`)
  const trial = await sandbox.run('system', 'try', file, '--trust')
  expect(trial.stdout).toContain('500 ${token} /fail Bearer ${Authorization}')
  expect(trial.stdout + trial.stderr).not.toMatch(/(?!\n)\p{Cc}/u)

  const run = await sandbox.run('run', planWith('', '1s'), '--json')
  const log = (name: string): string =>
    readFileSync(join(sandbox.data, 'runs', (JSON.parse(run.stdout) as Report).run, 'logs', `${name}.log`), 'utf8')
  for (const line of ['/orders/order-4711 Bearer ${token}', 'email=ann%40example.com&password=${user.password}'])
    expect(log('web')).toContain(line)
  expect(log('back')).toContain('/sessions/${token}')
  const stored = readdirSync(sandbox.data, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== 'system.yaml') // the copy of the description
    .map((entry): [string, string] => [entry.name, readFileSync(join(entry.parentPath, entry.name), 'latin1')])
  const printed = Object.entries({ trial: trial.stdout, stdout: run.stdout, stderr: run.stderr })
  const hidden = new RegExp(`HIDDEN|${base64Of('ann@example.com:HID')}`.slice(0, -4))
  expect([...printed, ...stored].filter(([, text]) => hidden.test(text)).map(([name]) => name)).toEqual([])
})
