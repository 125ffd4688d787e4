/** What a user types who has nothing but a compose project. The tests of a group build on each other, to share its starts. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { folderWith } from '../folder'
import { Sandbox, untilLogged } from '../integration/engine/command-line'
import { smallProject } from '../small-project'
import { until } from '../until'

const PHASES = 'phases: { warmup: 0s, baseline: 1s, faults: 2s, recovery: until recovered or 6s, hold: 1s }'

/** Returns a project in a folder, with a data folder of its own. */
function projectWith(files: Record<string, string>) {
  const [folder, sandbox] = [folderWith(files), new Sandbox()]
  afterAll(() => sandbox.close())
  const compose = join(folder, 'compose.yaml')
  const planWith = (name: string, ...lines: string[]): string => {
    const head = ['faultline: 1', `title: ${name}`, 'cluster: { system: ./compose.yaml }', 'load: { rate: 20/s }']
    writeFileSync(join(folder, `${name}.yaml`), [...head, ...lines, ''].join('\n'))
    return join(folder, `${name}.yaml`)
  }
  return { folder, sandbox, compose, planWith }
}

describe('a project with a page', () => {
  const files = smallProject()
  const { folder, sandbox, compose, planWith } = projectWith(files)

  it('is not started by a list, a check or a refused question, which say that its links are unknown', async () => {
    const listed = await sandbox.run('checkup', compose, '--list')
    expect(listed).toMatchObject({ code: 0, stderr: expect.stringContaining('not known yet') })
    const refused = await sandbox.run('checkup', folder)
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('--trust') })
    expect(refused.stderr).not.toContain('to find its ports')
    expect(sandbox.labFolders()).toEqual([])
  })

  it('is not built for a command that is refused anyway', async () => {
    const refusals = [
      await sandbox.run('new', compose, '--system', compose, '--trust', '--wait'),
      await sandbox.run('up', '--system', folder, '--nodes', '2', '--trust', '--wait'),
    ]
    for (const refused of refusals)
      expect(refused).toMatchObject({ code: 2, stderr: expect.not.stringContaining('find its ports') })
  })

  it('is found by doctor in its folder', async () => {
    expect((await sandbox.run('doctor', folder)).stdout).toMatch(/web.*pay|pay.*web/)
  })

  it('gets a verdict from its folder alone, and its folder stays as it was', async () => {
    const { stdout, stderr } = await sandbox.run('checkup', folder, '--only', 'web-dies', '--trust', '--json')
    expect(stderr).toContain('Found 2 services and 1 link (web->pay).')
    expect(stderr).toMatch(/pages that were found: GET \/ on web\. `faultline record \S*compose\.yaml`/)
    expect(JSON.parse(stdout)).toMatchObject({
      end: 'COMPLETED',
      rows: [{ id: 'no-fault' }, { id: 'web-dies', plan: expect.stringContaining('op: web') }],
    })
    const [control, crash] = JSON.parse(stdout).rows.map(({ runs }: { runs: string[] }) => runs[0])
    expect(JSON.parse((await sandbox.run('show', crash, '--json')).stdout)).toMatchObject({ continues: control })
    expect(readdirSync(folder).toSorted()).toEqual(Object.keys(files).toSorted())
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })

  it('gets a first plan with faults on the link that was found, without another start', async () => {
    const plan = join(folder, 'first.yaml')
    const { stderr } = await sandbox.run('new', plan, '--system', compose, '--trust')
    expect(stderr).toContain('An earlier start found 2 services and 1 link (web->pay).')
    expect(readFileSync(plan, 'utf8')).toContain('target: web->pay')
    expect(await sandbox.run('plan', 'check', plan)).toMatchObject({ code: 0, stderr: '' })
  })

  it('holds only with the value of a variable that outlasts a delay', async () => {
    const plan = planWith(
      'slow-pay',
      PHASES,
      'timeline: [{ id: slow, at: 0s, for: 2s, fault: latency, latency: 300ms, target: web->pay }]',
      'expect: [{ metric: availability, fault: slow, during: fault, is: ">= 50%" }]',
    )
    const asked = ['--vary', 'web.TIMEOUT_MS=150,2000', '--by', 'availability', '--trials', '1']
    const { stdout, stderr } = await sandbox.run('compare', plan, ...asked, '--json')
    expect(JSON.parse(stdout), stderr).toMatchObject({ end: 'COMPLETED' })
    expect(stderr).toMatch(/^web\.TIMEOUT_MS 150 +0 of 1 /m)
    expect(stderr).toMatch(/^web\.TIMEOUT_MS 2000 +1 of 1 /m)
  })

  it('can be played as a drill', async () => {
    const plan = planWith(
      'dead-pay',
      'phases: { warmup: 0s, baseline: 1s, faults: 60s, recovery: 8s }',
      'slos: [{ name: availability, objective: 99%, good: { within: 1s } }]',
      'timeline: [{ id: dead, at: 0s, for: 60s, fault: crash, target: pay }]',
    )
    const going = sandbox.start(['drill', plan, '--trust', '--json'], { FAULTLINE_TEST_DRILL_HEALTHY_MS: '2000' })
    // A single slow request degrades the service too, also before the fault.
    await untilLogged(going, 'Page at')
    going.child.stdin!.write('declare\nsuspect crash pay\nrestart pay\ndone\n')
    const { stdout, stderr } = await going.ended
    expect(JSON.parse(stdout), stderr).toMatchObject({
      truth: [{ id: 'dead', cause: 'crash', nodes: ['pay'], isFelt: true }],
      parts: expect.arrayContaining([{ part: 'diagnosis', earned: 30, of: 30 }]),
    })
  })
})

describe('a project with a link that a variable enables', () => {
  const files = smallProject()
  const composeText = files['compose.yaml']!.replace('TIMEOUT_MS', 'PAYING: "off", TIMEOUT_MS')
  const other = 'services: { idle: { image: no-such-image } }\n'
  const { sandbox, compose, planWith } = projectWith({ ...files, 'compose.yaml': composeText, 'other.yaml': other })

  it('is surveyed again with the value of a plan, and the project of another variant is left alone', async () => {
    expect((await sandbox.run('system', 'try', compose, '--trust')).stdout).toContain('2 services and no links')
    const plan = planWith(
      'paying',
      PHASES,
      'timeline: [{ id: slow, at: 0s, for: 1s, fault: latency, latency: 50ms, target: web->pay }]',
      'expect: [{ metric: availability, is: ">= 50%" }]',
      'variants: { other: { cluster.system: ./other.yaml, cluster.env: {}, timeline: [] } }',
    )
    const { stdout, stderr } = await sandbox.run('run', plan, '--set', 'web.PAYING=on', '--trust', '--json')
    expect(stderr).toContain('Found 2 services and 1 link (web->pay).')
    expect(JSON.parse(stdout), stderr).toMatchObject({ end: 'COMPLETED' })
  })
})

describe('a project without a page', () => {
  const files = { ...smallProject('/orders'), 'system.yaml': 'of the user\n' }
  const { folder, sandbox, compose, planWith } = projectWith(files)

  it('is refused with the command that records requests', async () => {
    const { code, stderr } = await sandbox.run('checkup', compose, '--trust')
    expect(stderr).toMatch(/kiosk has no requests.*\n.*`faultline record \S*compose\.yaml`/)
    expect(code).toBe(2)
  })

  it('can be started without load', async () => {
    const going = sandbox.start(['up', '--system', compose])
    await until('it is up', () => going.stdout().includes('\n') || going.child.exitCode !== null)
    going.child.kill('SIGINT')
    const { code, stdout, stderr } = await going.ended
    expect(code, stderr).toBe(0)
    expect(stdout).toContain('"web"')
  })

  it('gets recorded requests in a new file, which later verbs use without another question', async () => {
    const client = ['node', '-e', 'fetch(process.env.BASE_URL + "/orders")']
    const recorded = await sandbox.run('record', compose, '--json', '--', ...client)
    const description = join(folder, 'system-2.yaml')
    expect(JSON.parse(recorded.stdout), recorded.stderr).toMatchObject({ ok: true, requests: ['get_orders'] })
    expect(recorded.stderr).not.toContain('404')
    expect(readFileSync(description, 'utf8')).toMatch(
      /compose: .*compose\.yaml[^]*^requests:\n {2}get_orders: .*GET \/orders/m,
    )
    for (const [name, text] of Object.entries(files)) expect(readFileSync(join(folder, name), 'utf8')).toBe(text)

    const plan = planWith(
      'slow-pay',
      PHASES,
      'timeline: [{ id: slow, at: 0s, for: 1s, fault: latency, latency: 50ms, target: web->pay }]',
      'expect: [{ metric: availability, op: get_orders, is: ">= 50%" }]',
    )
    const { stdout, stderr } = await sandbox.run('gate', plan, '--repeat', '1', '--json')
    expect(stderr).toContain(`Using ${description}, which describes ${compose}.`)
    expect(JSON.parse(stdout), stderr).toMatchObject({ answer: 'passed' })
  })
})
