import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { substitute } from '@shared/plan/expand'
import type { Schedule } from '@shared/plan/schedule'
import type { RunEvent } from '@shared/run/records/event'
import type { Report } from '@shared/run/report'
import { openStore } from '../../../src-main/store/store'
import { emptySandbox } from './command-line'
import { reportsElsewhere, reportsHere } from './elsewhere'
import { expectNothingLeft, midRun, slowPlan } from './mid-run'
import { misfits, readTraces } from './spans'

const sandbox = emptySandbox()

const PLAN = `
faultline: 1
title: leader crash, short
hypothesis: Writes come back.
seed: 11
cluster: { nodes: 5 }
load: { rate: 100/s, keys: 20 }
phases: { warmup: 1s, baseline: 2s, faults: 5s, recovery: 7s }
timeline:
  - { id: crash-1, at: 1s, for: 2s, fault: crash, target: leader }
slos: [{ name: answered, objective: 99.9% }]
alerts: [{ burn: 2x, long: 2s, short: 400ms }]
expect:
  - { metric: recovery, fault: crash-1, is: "<= 10s" }
  - { metric: elections, is: ">= 1" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
traces: { sample: 10% }
`

describe('run', () => {
  it('crashes the leader, loses nothing, proves the cleanup, and can be opened again', async () => {
    const file = sandbox.file('plan.yaml', PLAN)
    const out = join(sandbox.dir, 'out')
    const ended = await sandbox.run('run', file, '--out', out, '--json')
    expect(ended.stderr, 'the story').toMatch(
      /The load starts on 5 nodes[^]*The crash of n\d begins[^]*is the new leader/,
    )
    expect(ended.stderr, 'the log needs --verbose').not.toMatch(/\(pid \d+\)|PreVote/)
    const report = JSON.parse(ended.stdout) as Report
    expect(report).toMatchObject({ end: 'COMPLETED', verdict: 'HELD', lost_writes: 0, linearizable: { verdict: 'ok' } })
    // on a busy machine the run may be invalid, but its verdict is the same
    expect(ended.code).toBe(report.valid ? 0 : 98)
    expect(report.cleanup.done).toBe(report.cleanup.of)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })

    const [fault] = report.faults
    expect(fault!.targets).toHaveLength(1)
    expect(fault!.requested_ms).toBeGreaterThanOrEqual(fault!.planned_ms!)
    expect(fault!.effective_ms).toBeGreaterThanOrEqual(fault!.requested_ms!)
    expect(fault!.elected_ms).toBeGreaterThan(fault!.effective_ms!)
    expect(fault!.undone_ms).toBeGreaterThan(fault!.elected_ms!)
    const { requests } = report
    expect(requests.ok + requests.fail + requests.unknown).toBe(requests.total)
    expect(requests.total).toBeGreaterThan(1_000)

    expect(JSON.parse(readFileSync(join(out, 'report.json'), 'utf8'))).toEqual(report)
    expect(readFileSync(join(out, 'report.html'), 'utf8')).toContain(report.run)
    const history = join(out, 'history.jsonl')
    const checked = await sandbox.call('check', history, '--json')
    expect(checked.code).toBe(0)
    expect(JSON.parse(checked.stdout)).toMatchObject({ verdict: 'ok' })

    // all failed requests are traced, and a sample of the others; each acknowledged write can be followed to the disks
    const traces = readTraces(join(out, 'traces.jsonl'))
    const clients = traces.map((spans) => spans.find(({ service }) => service === 'client')!.attributes)
    const failed = readFileSync(history, 'utf8')
      .split('\n')
      .filter((line) => /"outcome":"(fail|unknown)"/.test(line))
    expect(clients.filter((client) => client['faultline.kept'] === 'error')).toHaveLength(failed.length)
    const followed = traces.flatMap((spans) =>
      spans
        .filter(({ name, attributes }) => name === 'put' && attributes['faultline.answer'] === 'done')
        .map(({ service }) => misfits(spans, service)),
    )
    expect(followed.length).toBeGreaterThan(20)
    expect(followed.filter((problems) => problems.length > 0)).toEqual([])

    const listed = JSON.parse((await sandbox.call('runs', '--json')).stdout) as { runs: { run: string }[] }
    expect(listed.runs.map(({ run }) => run)).toEqual([report.run])
    expect(JSON.parse((await sandbox.call('show', report.run, '--json')).stdout)).toEqual(report)
    const written = await sandbox.call(
      'report',
      report.run,
      '--format',
      'html,json',
      '--out',
      join(sandbox.dir, 'again'),
      '--json',
    )
    const { files } = JSON.parse(written.stdout) as { files: string[] }
    expect(files.filter((file) => file.includes(report.run))).toHaveLength(2)
    expect(
      JSON.parse(
        readFileSync(
          files.find((file) => file.endsWith('.json'))!,
          'utf8',
        ),
      ),
    ).toEqual(report)
    // a copy of the database gives the same reports a month later on another machine, byte for byte
    expect(await reportsElsewhere(sandbox, report.run)).toEqual(await reportsHere(sandbox, report.run))

    // the measuring overhead was measured and stored
    expect(report.calibration).toMatchObject({ hops: [{ path: 'client' }, { path: 'peer' }], missing: [] })
    for (const { direct_ms, proxied_ms } of report.calibration!.hops) expect(direct_ms.n).toBe(proxied_ms.n)
    expect(report.calibration!.fsync_ms!.p50).toBeGreaterThan(0)
    expect(report.calibration!.timer_lag_ms!.n).toBeGreaterThan(10)

    // the dry run with the recorded roles makes the same calls as the run
    const dry = JSON.parse((await sandbox.call('plan', 'expand', file, '--json')).stdout) as Schedule
    const store = openStore(join(sandbox.data, 'faultline.db'))
    const { events, probes } = store.loadRecords(report.run)
    const { diagnosis } = store.loadModel(report.run)!
    store.close()
    // the alert fired during the run, at the same time as in the report
    expect(fault!.alert_ms).toBeGreaterThanOrEqual(fault!.effective_ms!)
    const loadStartNs = events.find(({ kind }) => kind === 'load-start')!.atNs
    const firedMs = events.flatMap((event) =>
      event.kind === 'alert' && event.state === 'fired' ? Math.round((event.atNs - loadStartNs) / 1e6) : [],
    )
    if (report.valid) expect(firedMs).toEqual(report.alerts!.map(({ fired_ms }) => fired_ms))
    const requested = events.find(
      (event): event is RunEvent & { kind: 'fault' } => event.kind === 'fault' && event.stage === 'requested',
    )!
    expect(requested.calls).toEqual([{ method: 'SIGNAL', path: fault!.targets[0], body: 'SIGKILL' }])
    expect(substitute(dry.schedule[0]!.calls, requested.roles!)).toEqual(requested.calls)
    expect(substitute(dry.schedule[0]!.undo, requested.roles!)).toEqual(requested.undo)

    // each node is probed once per second over a direct connection; these probes and the nodes' own reports are enough
    // to diagnose the crash
    expect(
      probes.filter(({ node, way }) => node === fault!.targets[0] && way === 'straight').map(({ failure }) => failure),
    ).toContain('refused')
    expect(diagnosis!.truth).toMatchObject([{ id: 'crash-1', cause: 'crash', said: { cause: 'crash', isRight: true } }])
  })

  it('is refused beside another run, and with --allow-concurrent both are invalid; Ctrl-C ends it with everything undone', async () => {
    const { going, ports } = await midRun(sandbox, slowPlan(120, '0s', '118s'))
    const file = sandbox.file(
      'beside.yaml',
      'faultline: 1\ntitle: beside\ncluster: { nodes: 1 }\nload: { rate: 20/s }\nphases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }\n',
    )
    const refused = await sandbox.run('run', file, '--json')
    expect(refused.code).toBe(3)
    expect(JSON.parse(refused.stdout)).toMatchObject({ error: { code: 'busy' } })
    const beside = await sandbox.run('run', file, '--json', '--allow-concurrent')
    expect(beside.code).toBe(98)
    going.child.kill('SIGINT')
    going.child.kill('SIGINT')
    const ended = await going.ended
    expect(ended.code).toBe(130)
    const canceled = JSON.parse(ended.stdout) as Report
    expect(canceled).toMatchObject({ end: 'CANCELED', stopped_by: 'person' })
    expect(canceled.cleanup.done).toBe(canceled.cleanup.of)
    for (const { valid, invalid } of [canceled, JSON.parse(beside.stdout) as Report]) {
      expect(valid).toBe(false)
      expect(invalid.join()).toContain('Another run was measuring')
    }
    await expectNothingLeft(sandbox, { ports })
  })
})

describe('bad input', () => {
  it('is reported with line, column and a suggested fix, exit code 2', async () => {
    const file = sandbox.file('plan.yaml', PLAN.replace('fault: crash, target: leader', 'fault: crush, target: leader'))
    const checked = await sandbox.call('plan', 'check', file, '--json')
    expect(checked.code).toBe(2)
    const { ok, problems } = JSON.parse(checked.stdout) as {
      ok: boolean
      problems: { line: number; column: number; suggestion: string }[]
    }
    expect(ok).toBe(false)
    expect(problems).toHaveLength(1)
    expect(problems[0]).toMatchObject({ line: 10, path: 'timeline[0].fault' })
    expect(problems[0]!.suggestion).toContain('crash')
    const run = await sandbox.run('run', file, '--json')
    expect(run.code).toBe(2)
    expect(JSON.parse(run.stdout)).toMatchObject({ error: { code: 'usage', problems } })
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })

  it.each([
    [['compare', '/nowhere.yaml'], "can't be read"],
    [['report', 'x', '--format', 'pfd'], 'Did you mean "pdf"?'],
    [['rnu', 'x'], 'Did you mean "run"'],
    [['run'], 'Usage: faultline run'],
    [['run', '/nowhere.yaml'], "can't be read"],
    [['show', 'no-such-run'], 'no run "no-such-run"'],
    [['check', '/nowhere.jsonl'], "can't be read"],
  ])('%j → exit 2, %s', async (words, says) => {
    const ended = await sandbox.call(...words)
    expect(ended.code).toBe(2)
    expect(ended.stderr).toContain(says)
  })
})
