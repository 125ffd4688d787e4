/** Journals are read as they are meant, claim only what they prove, or are refused with the cause. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readJournal } from '../../../src-main/export/journal'

const START_MS = Date.UTC(2026, 2, 4, 9, 30, 0)
const at = (seconds: number): string => new Date(START_MS + seconds * 1_000).toISOString()
const read = (journal: unknown, workflow: string | null = null) =>
  readJournal(JSON.stringify(journal), {
    title: 'Night shift',
    ids: ['crash-1', 'crash_1'],
    span: { fromMs: START_MS, toMs: START_MS + 20_000 },
    workflow,
  })

describe('a time', () => {
  const beganOf = (began: unknown): number => read({ faults: [{ id: 'crash-1', began }] })[0]!.requestedMs - START_MS

  it.each([
    '2026-03-04T09:30:05Z',
    '2026-03-04t09:30:05z',
    '2026-03-04T09:30:05',
    ' 2026-03-04 09:30:05 UTC ',
    '2026-03-04 10:30:05+01',
    '2026-03-04 10:30:05 +0100 CET',
    '2026-03-04T15:00:05+05:30',
    '2026-03-03T23:30:05-10:00',
    '2026-03-04 10:30:05 GMT+1',
    '2026/3/4 9:30:05',
    '2026-03-04 09:30:05,000000000+00:00',
    '20260304T093005Z',
    'Wed, 04 Mar 2026 09:30:05 GMT',
    'Wed Mar  4 09:30:05 UTC 2026',
    'Wed Mar 04 2026 10:30:05 GMT+0100 (Central European Standard Time)',
    'March 4, 2026 1:30:05 PM +04',
    START_MS / 1_000 + 5,
    START_MS + 5_000,
    `${START_MS + 5_000}000000`,
  ])('is read from %s', (began) => expect(beganOf(began)).toBeCloseTo(5_000, 1))

  it('keeps its fraction', () => expect(beganOf('2026-03-04T09:30:05.250500+00:00')).toBeCloseTo(5_250.5, 1))

  it.each([
    ['04.03.2026 09:30:05', 'day and month could be in either order'],
    ['3/4/26 09:30:05', 'day and month could be in either order'],
    ['2026-03-04 10:30:05 CET', 'time zone without its offset'],
    ['Wed Mar 4 10:30:05 IST 2026', 'time zone without its offset'],
    ['2026-02-30T09:30:05Z', 'not a valid date'],
    ['2026-03-04T25:30:05Z', 'not a valid date'],
    ['2026-03-04T09:30:05+99', 'not a valid date'],
    ['2026-03-04', 'not a valid date'],
    ['09:30:05', 'not a valid date'],
    [5, 'not a valid date'],
    [['2026-03-04T09:30:05Z'], 'not a valid date'],
    [null, 'no time in faults[0].began'],
  ])('is refused as %j', (began, cause) => expect(() => beganOf(began)).toThrow(cause))
})

it.each([
  [[null], 'no fault with an id in faults[0]'],
  [[{ id: 'crash-2', began: at(5) }], 'has a fault crash-2, which is not in the plan'],
  [[{ id: 'crash-1', began: at(8), ended: at(5) }], 'ended at 2026-03-04T09:30:05Z, before it began'],
  [[{ id: 'crash-1', began: at(5), end: at(8) }], 'unknown key "end"'],
  [[5, 9].map((second) => ({ id: 'crash-1', began: at(second) })), 'crash-1 twice'],
])('the faults %j are refused', (faults, cause) => expect(() => read({ faults })).toThrow(cause))

it('values of any shape give no internal error', () => {
  const odd = [null, 1, 'a', [], {}, { activity: null, spec: null }, { activity: { provider: { arguments: 1 } } }]
  expect(read({ run: odd, rollbacks: null })).toEqual([])
  expect(() => read({ items: odd })).toThrow('no WorkflowNodes')
})

describe('the journal of the Chaos Toolkit', () => {
  const action = (words: string, second: number, output: object | null = { status: 0, stdout: '{}' }) => ({
    activity: { name: words, provider: { arguments: ['faults.py', ...words.split(' ')] } },
    status: 'succeeded',
    start: at(second),
    end: at(second + 0.25),
    output,
  })
  const [begin, end] = [action('begin crash-1 0', 5), action('end crash-1', 8)]
  const failing = { status: 1, stderr: 'a warning\nn2 still answers after SIGKILL\n' }

  it('proves a fault whose actions succeeded', () => {
    expect(read({ run: [begin, end] })).toMatchObject([
      { effectiveMs: START_MS + 5_250, endedMs: START_MS + 8_250, evidence: { kind: 'applied' } },
    ])
  })

  it.each([
    [[action('begin crash-1 0', 5, failing)], 'the action "begin crash-1 0" failed: n2 still answers after SIGKILL'],
    [[begin, action('begin crash-1 1', 6, { status: 7 })], 'the action "begin crash-1 1" ended with exit code 7'],
    [[action('begin crash-1 0', 5, null)], 'the action "begin crash-1 0" was interrupted, or only a dry run'],
  ])('names an action that did not succeed (%#)', (run, text) => {
    expect(read({ run: [...run, end] })[0]!.evidence).toEqual({ kind: 'failed', text })
  })

  it('ends a fault only when an undo has succeeded', () => {
    const run = [begin, action('end crash-1', 8, failing)]
    expect(read({ run })).toMatchObject([{ endedMs: null, undoFailure: expect.stringContaining('still answers') }])
    expect(read({ run, rollbacks: [action('end', 15)] })[0]!.endedMs).toBe(START_MS + 15_250)
  })
})

describe('the journal of Chaos Mesh', () => {
  const node = (templateName: string, second: number, more: object = {}, status: object = {}) => ({
    kind: 'WorkflowNode',
    metadata: { name: `${templateName}-x7k2p` },
    spec: { templateName, workflowName: 'night-shift', startTime: at(second), deadline: at(second + 3), ...more },
    status,
  })
  const event = (reason: string, message: string, second: number, name = 'crash-1-fault-x7k2p-b4n8q') => ({
    kind: 'Event',
    metadata: { name: `${name}.${(BigInt(START_MS + second * 1_000) * 1_000_000n).toString(16)}` },
    involvedObject: { kind: 'PodChaos', name },
    lastTimestamp: at(Math.floor(second)),
    reason,
    message,
  })
  const applied = (second: number, pod = 'db-1') => event('Applied', `Successfully apply chaos for qa/${pod}`, second)
  const exited = (exitCode: number, stdout = '') => ({
    conditionalBranchesStatus: { context: [JSON.stringify({ exitCode, stdout })] },
  })
  const fault = node('crash-1-fault', 5)
  const evidenceOf = (...items: object[]) => read({ items })[0]!.evidence

  it('proves nothing by a step alone, and says what would', () => {
    expect(evidenceOf(fault)).toEqual({ kind: 'scheduled', text: expect.stringContaining('workflownodes,events') })
    expect(evidenceOf(fault, event('Applied', 'qa/db-1', 5, 'crash-1-fault-zzzzz-b4n8q')).kind).toBe('scheduled')
  })

  it('proves a fault by its event Applied, and takes the exact times from the events', () => {
    const [moment] = read({ items: [event('Recovered', 'qa/db-1', 8.125), fault, applied(5.5)] })
    expect(moment!.evidence).toEqual({ kind: 'applied', text: 'Chaos Mesh applied it to db-1' })
    expect(moment!.effectiveMs - START_MS).toBeCloseTo(5_500, 1)
    expect(moment!.endedMs! - START_MS).toBeCloseTo(8_125, 1)
  })

  it('counts a failure unless the fault was applied after it', () => {
    const failed = (second: number) => event('Failed', 'Failed to apply chaos: no daemon', second)
    expect(evidenceOf(fault, applied(5.25), failed(5.5))).toEqual({
      kind: 'failed',
      text: 'Chaos Mesh reports: Failed to apply chaos: no daemon',
    })
    expect(evidenceOf(fault, applied(5.5), failed(5.25)).kind).toBe('applied')
  })

  it('does not count a fault that came after its deadline, or missed a pod', () => {
    expect(evidenceOf(fault, applied(8.5)).kind).toBe('failed')
    expect(evidenceOf(fault, applied(8.5), event('Recovered', 'qa/db-1', 11)).kind).toBe('applied')
    const named = node('crash-1-fault', 5, { podChaos: { mode: 'all', selector: { pods: { qa: ['db-1', 'db-2'] } } } })
    expect(evidenceOf(named, applied(5)).text).toBe('Chaos Mesh did not apply it to db-2')
    expect(evidenceOf(named, applied(5), applied(5, 'db-2/main')).kind).toBe('applied')
  })

  it('does not count a fault that was still running, since it may have been stopped at once', () => {
    const running = node('crash-1-fault', 5, {}, { conditions: [{ type: 'DeadlineExceed', status: 'False' }] })
    expect(evidenceOf(running, applied(5))).toEqual({ kind: 'failed', text: expect.stringContaining('saved before') })
  })

  it('proves a fault of several objects only if each of them was applied', () => {
    const parallel = node('crash-1-fault', 5, { deadline: undefined, children: ['crash-1--1', 'crash-1--2'] })
    const [first, second] = ['crash-1--1', 'crash-1--2'].map((template) => ({
      ...node(template, 5),
      metadata: { name: `${template}-x7k2p`, labels: { 'chaos-mesh.org/controlled-by': parallel.metadata.name } },
    })) as [object, object]
    const onWeb = event('Applied', 'Successfully apply chaos for qa/web-0', 5.25, 'crash-1--1-x7k2p-b4n8q')
    const onApi = event('Applied', 'Successfully apply chaos for qa/api-0', 5.5, 'crash-1--2-x7k2p-b4n8q')
    expect(read({ items: [parallel, first, second, onWeb, onApi] })).toMatchObject([
      {
        evidence: { kind: 'applied', text: 'Chaos Mesh applied it to web-0; Chaos Mesh applied it to api-0' },
        effectiveMs: expect.closeTo(START_MS + 5_500, 1),
        endedMs: START_MS + 8_000,
      },
    ])
    const early = event('Recovered', 'qa/web-0', 5.75, 'crash-1--1-x7k2p-b4n8q')
    expect(read({ items: [parallel, first, second, onWeb, onApi, early] })).toMatchObject([
      { firstEndedMs: expect.closeTo(START_MS + 5_750, 1), endedMs: START_MS + 8_000 },
    ])
    expect(evidenceOf(parallel, first, second, onWeb).kind).toBe('scheduled')
    expect(evidenceOf(parallel, first, second, onWeb, { ...onApi, reason: 'Failed' }).kind).toBe('failed')
    expect(evidenceOf(parallel, first, onWeb)).toEqual({
      kind: 'failed',
      text: 'the journal lacks its step crash-1--2',
    })
  })

  it('reads the exit code of the task that labels the leader', () => {
    const branches = { conditionalBranches: [{ target: 'crash-1-fault' }] }
    expect(evidenceOf(node('find-leader-1', 4, branches, exited(1, 'pods "db-1" is forbidden')))).toEqual({
      kind: 'failed',
      text: 'the task that labels the leader ended with exit code 1: pods "db-1" is forbidden',
    })
    expect(evidenceOf(node('find-leader-1', 4, branches)).text).toContain('did not finish')
    expect(evidenceOf(node('find-leader-1', 4, branches, exited(0)), fault, applied(5)).kind).toBe('applied')
  })

  it('of an earlier export does not count a fault after a failed task, which may have hit an old leader', () => {
    expect(evidenceOf(node('find-leader', 4, {}, exited(1)), fault, applied(5)).text).toContain('rights.yaml')
    expect(evidenceOf(node('find-leader', 4, {}, exited(0)), fault, applied(5)).kind).toBe('applied')
  })

  it('tells apart ids that are the same in Kubernetes', () => {
    expect(read({ items: [node('crash-1-2-fault', 9)] })).toMatchObject([{ id: 'crash_1' }])
  })

  it("takes the nodes of this plan's Workflow at the time of the history", () => {
    const other = node('crash-1-fault', 2, { workflowName: 'day-shift' })
    const earlier = node('crash-1-fault', -900, { workflowName: 'night-shift-x7k2p' })
    expect(read({ items: [other, earlier, fault] })).toMatchObject([{ requestedMs: START_MS + 5_000 }])
    expect(read({ items: [other, fault] }, 'day-shift')).toMatchObject([{ requestedMs: START_MS + 2_000 }])
    expect(() => read({ items: [other] })).toThrow(
      /covers 2026-03-04T09:30:00Z – 2026-03-04T09:30:20Z.*no Workflow night-shift, only day-shift \(2026-03-04T09:30:02Z/,
    )
    expect(() => read({ items: [fault, node('crash-1-fault', 6, { workflowName: 'night-shift-x7k2p' })] })).toThrow(
      'several Workflows',
    )
  })
})

/** Written by Chaos Mesh's own controller, and shortened. It had no daemon, which a network fault needs. */
it('a real journal of Chaos Mesh proves both crashes, and not the delay that failed', () => {
  const fromMs = Date.parse('2026-12-25T21:15:40Z')
  const moments = readJournal(readFileSync('test/exports/chaos-mesh-journal.json', 'utf8'), {
    title: 'Staging crash',
    ids: ['crash-1', 'crash_1', 'slow'],
    span: { fromMs, toMs: fromMs + 30_000 },
    workflow: null,
  })
  expect(moments.map(({ evidence }) => evidence)).toEqual([
    { kind: 'applied', text: 'Chaos Mesh applied it to etcd-1' },
    { kind: 'applied', text: 'Chaos Mesh applied it to etcd-2' },
    { kind: 'failed', text: expect.stringContaining('Failed to apply chaos: cannot find daemonIP') },
  ])
  // The step's own times are 21:15:52 and 21:15:55.
  const [{ effectiveMs, endedMs }] = moments as [(typeof moments)[number]]
  expect([effectiveMs, endedMs!].map((ms) => Math.floor((ms - fromMs) / 1_000))).toEqual([13, 17])
})
