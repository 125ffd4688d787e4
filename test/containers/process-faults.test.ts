/** Holds what a run says about containers against what they printed themselves. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { Sandbox } from '../integration/engine/command-line'
import { describeProject } from './heartbeats'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

describe('in a run', () => {
  const PLAN = `faultline: 1
title: t
cluster: { system: ./hearts.yaml }
load: { rate: 10/s }
phases: { warmup: 1s, baseline: 1s, faults: 10s, recovery: 1s, hold: 1s }
timeline:
  - { id: crash, at: 0s, for: 1500ms, fault: crash, target: app }
  - { id: pause, at: 0s, for: 1s, fault: pause, target: deaf }
  - { id: restart, at: 2s, for: 4s, fault: restart, target: deaf, down: 500ms }
  - { id: loop, at: 7s, for: 3s, fault: crash-loop, target: deaf, period: 2s, up: 1500ms }
  - { id: short, at: 9s, for: 100ms, fault: crash, target: pair1 }
  - { id: rolling, at: 0s, for: 7s, fault: rolling-restart, target: pair, down: 100ms }
  - { id: scale, at: 7s, for: 3s, fault: scale, target: pair, to: 3 }
`
  let report: Report
  let summary: string

  beforeAll(async () => {
    const healthcheck = { test: 'test -f /tmp/warm', interval: '1h' }
    describeProject(
      sandbox,
      'hearts',
      {
        app: {
          environment: { PORT: 8080, WARM_AFTER_MS: 700, EXITS: '{ "1": 0, "3": 2500 }' },
          restart: 'always',
          healthcheck,
        },
        deaf: { stop_grace_period: '1s' },
        pair: { environment: { PORT: 8080, STOPS_ON: 'SIGUSR2' }, stop_signal: 'SIGUSR2', deploy: { replicas: 2 } },
        steady: { tty: true, logging: { driver: 'none' } },
      },
      {
        services: {
          app: { port: 8080, speaks: 'http' },
          pair: { port: 8080, speaks: 'http' },
          steady: { ready: { logs: '^start 1 0 \\d+$' } },
        },
        requests: { home: { to: 'app', http: 'GET /' } },
      },
    )
    const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', PLAN), '--trust', '--json')
    expect(stdout, stderr).toContain('"COMPLETED"')
    report = JSON.parse(stdout) as Report
    summary = (await sandbox.run('show', report.run)).stdout.replaceAll(/\s+/g, ' ')
  }, 180_000)

  /** Returns the lines of a node's stored log, with their times since the start of the load. */
  const linesOf = (node: string) =>
    readFileSync(join(sandbox.data, 'runs', report.run, 'logs', `${node}.log`), 'utf8')
      .trim()
      .split('\n')
      .map((line) => line.trim().split(' '))
      .map(([what, life, number, wallMs]) => ({
        what,
        life: Number(life),
        number: Number(number),
        ms: Number(wallMs) - Date.parse(report.load_start!),
      }))
  const msOf = (node: string, life: number, what: string): number =>
    linesOf(node).findLast((line) => line.life === life && line.what === what)!.ms
  const faultOf = (id: string) => report.faults.find((fault) => fault.id === id)!
  const exitsOf = (node: string) =>
    report
      .service_facts!.flatMap((group) => group.facts)
      .filter((fact) => fact.kind === 'exited' && fact.node === node)
      .toSorted((a, b) => a.at_ms - b.at_ms)
  /** Within 500 ms: on a busy machine, a service prints its last line some time before it ends. */
  const near = (ms: number): unknown => expect.closeTo(ms, -3)

  it('a crash is dated by the end of the container, which stays down in spite of restart: always', () => {
    const { effective_ms, undone_ms } = faultOf('crash')
    expect(effective_ms).toEqual(near(msOf('app', 2, 'beat')))
    expect(exitsOf('app')[0]).toMatchObject({ at_ms: near(effective_ms!), signal: 'SIGKILL', by_lab: true })
    // It is earlier if the first request that failed was due just before the exit.
    expect(effective_ms).toBeLessThanOrEqual(exitsOf('app')[0]!.at_ms)
    expect(undone_ms).toBeGreaterThan(3_500)
    expect(msOf('app', 3, 'start')).toBeGreaterThan(undone_ms!)
  })

  it('a crash counts although it ends before the engine has reported the exit', () => {
    expect(faultOf('short').effective_ms).toEqual(near(msOf('pair1', 2, 'beat')))
  })

  it('the policy brings back a container that exits by itself, at the start too, and the exit is reported', () => {
    expect(msOf('app', 1, 'exit')).toBeLessThan(0)
    const [, own] = exitsOf('app')
    expect(own).toMatchObject({ at_ms: near(msOf('app', 3, 'exit')), code: 3, by_lab: false })
    expect(own!.back_ms).toBeGreaterThan(msOf('app', 4, 'start'))
  })

  it('a container is ready when its health check passes, whatever its interval is', () => {
    expect(msOf('app', 2, 'warm')).toBeLessThan(0)
    expect(exitsOf('app')[0]!.back_ms).toBeGreaterThan(msOf('app', 3, 'warm'))
  })

  it('a pause lasts from the last beat before it to the first one after it', () => {
    const beats = linesOf('deaf').filter(({ life }) => life === 1)
    const gapsMs = beats.slice(1).map(({ ms }, at) => ms - beats[at]!.ms)
    const longest = gapsMs.indexOf(Math.max(...gapsMs))
    expect(faultOf('pause')).toMatchObject({
      effective_ms: near(beats[longest]!.ms),
      undone_ms: near(beats[longest + 1]!.ms),
    })
  })

  it('a container that ignores its stop signal is killed after its grace period, and the summary says so', () => {
    expect(report.forced_stops).toEqual([
      { fault: 'restart', node: 'deaf', reason: 'grace', after_ms: 1_000, stop_signal: 'SIGTERM' },
    ])
    expect(faultOf('restart').effective_ms).toEqual(near(msOf('deaf', 1, 'beat')))
    expect(summary).toContain('Check that the application gets and handles SIGTERM.')
  })

  it('a crash loop kills each start', () => {
    expect(exitsOf('deaf').map(({ at_ms }) => at_ms)).toEqual([
      expect.any(Number),
      near(faultOf('loop').effective_ms!),
      expect.any(Number),
    ])
    expect(faultOf('loop').effective_ms).toEqual(near(msOf('deaf', 2, 'beat')))
  })

  it('a rolling restart stops one replica after the other with its stop signal, and scale adds one', () => {
    for (const node of ['pair1', 'pair2', 'pair3'])
      expect(exitsOf(node)[0]).toMatchObject({ at_ms: near(msOf(node, 1, 'stop')), code: 0, by_lab: true })
    expect(msOf('pair2', 1, 'stop')).toBeGreaterThan(msOf('pair1', 2, 'start'))
    expect(msOf('pair3', 1, 'start')).toBeGreaterThan(faultOf('scale').effective_ms!)
  })

  it('a container without a fault starts once, and is measured', () => {
    expect(exitsOf('steady')).toEqual([])
    expect(linesOf('steady').filter(({ what }) => what !== 'beat')).toMatchObject([{ what: 'start' }])
    const { cores_mean, rss_bytes_max } = report.cpu.find(({ process }) => process === 'steady')!
    expect(cores_mean).toBeGreaterThan(0)
    expect(rss_bytes_max).toBeGreaterThan(2 ** 20)
  })

  it.each(['app', 'deaf', 'pair1', 'steady'])('the log of %s has each line of each start once', (node) => {
    for (const lines of Map.groupBy(linesOf(node), ({ life }) => life).values())
      expect(lines.map(({ number }) => number)).toEqual(lines.map((_, at) => at))
  })
})

describe('with hooks', () => {
  const runOf = (name: string, services: Record<string, object>, timeline: string[]) => {
    // Without `port: none`, the survey would wait 15 s for each to open a port.
    const workers = Object.keys(services).map((key) => [key, { port: 'none', ready: { logs: '^start ' } }])
    const web = { environment: { PORT: 8080 } }
    const description = {
      services: { web: { port: 8080, speaks: 'http' }, ...Object.fromEntries(workers) },
      requests: { home: { to: 'web', http: 'GET /' } },
    }
    const plan = `faultline: 1
title: t
cluster: { system: ${describeProject(sandbox, name, { web, ...services }, description)} }
load: { rate: 10/s }
phases: { warmup: 1s, baseline: 1s, faults: 5s, recovery: 1s, hold: 1s }
timeline: [${timeline.join()}]
`
    return sandbox.run('run', sandbox.file(`${name}.plan.yaml`, plan), '--trust', '--json')
  }

  it('pre_stop is part of a planned stop, but not of its grace period; a child without memory is no kill', async () => {
    const stops = { environment: { STOPS_ON: 'SIGTERM' }, stop_grace_period: '2s' }
    const { stdout, stderr } = await runOf(
      'hooks',
      {
        slow: { ...stops, pre_stop: [{ command: ['sleep', '2.5'] }] },
        quits: { ...stops, pre_stop: [{ command: ['sh', '-c', 'kill 1; sleep 60'] }] },
        parent: {
          command: ['sh', '-c', 'test -f /tmp/lives || exec node /heartbeat.mjs; GROWS=1 node /heartbeat.mjs; exit 4'],
          mem_limit: '100m',
          memswap_limit: '100m',
        },
      },
      [
        '{ id: slow, at: 0s, for: 4s, fault: restart, target: slow, down: 100ms }',
        '{ id: quits, at: 0s, for: 4s, fault: restart, target: quits, down: 100ms }',
        '{ id: parent, at: 0s, for: 500ms, fault: crash, target: parent }',
      ],
    )
    expect(stdout, stderr).toContain('"COMPLETED"')
    const report = JSON.parse(stdout) as Report
    const exits = report.service_facts!.flatMap(({ facts }) => facts).filter((fact) => fact.kind === 'exited')
    expect(report.forced_stops).toBeUndefined()
    for (const name of ['slow', 'quits'])
      expect(exits.find(({ node }) => node === name)).toMatchObject({ code: 0, by_lab: true })
    expect(exits.filter(({ node }) => node === 'parent')).toContainEqual(
      expect.objectContaining({ code: 4, by_lab: false }),
    )
    expect(stdout).not.toContain('out_of_memory')
  })

  it('a start that the engine refuses breaks the run, and is no exit of the service', async () => {
    const removesItsUser = {
      user: 'node',
      post_start: [{ command: ['sed', '-i', '/^node:/d', '/etc/passwd'], user: 'root' }],
    }
    const { stdout, stderr } = await runOf('refused', { once: removesItsUser }, [
      '{ id: once, at: 0s, for: 1s, fault: crash, target: once }',
    ])
    expect(stdout + stderr).toMatch(/failed to carry out \\?"start\\?" for once/)
    expect(stdout).not.toMatch(/"COMPLETED"|"code": ?125/)
  })
})

it('a trial names a lack of memory, and does not wait for a health check that cannot pass', async () => {
  const file = describeProject(sandbox, 'hungry', {
    checked: { environment: { PORT: 8080 }, expose: [8080], healthcheck: { test: 'no-such-tool || exit 1' } },
    hungry: { environment: { GROWS: 1 }, mem_limit: '100m', memswap_limit: '100m', depends_on: ['checked'] },
  })
  const { stdout } = await sandbox.run('system', 'try', file, '--trust')
  expect(stdout).toMatch(/checked counts as ready.*no-such-tool: not found/s)
  expect(stdout).toContain('hungry exited (out of memory)')
}, 120_000)
