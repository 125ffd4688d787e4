/** `faultline judge` says HELD only for faults that were shown to act within the history. No cluster runs here. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

const START_MS = Date.UTC(2026, 2, 4, 9, 30, 0)
const at = (seconds: number): string => new Date(START_MS + seconds * 1_000).toISOString()

const planOf = (nodes: number, ...more: string[]): string => `faultline: 1
title: Night shift
cluster: { nodes: ${nodes} }
load: { rate: 20/s }
phases: { warmup: 1s, baseline: 4s, faults: 6s, recovery: 9s }
blastRadius: { nodes: 1, allowQuorumLoss: true }
timeline:
  - { id: crash-1, at: 1s, for: 3s, fault: crash, target: n1 }
${more.join('\n')}
expect:
  - { metric: recovery, fault: crash-1, is: "<= 3s" }
  - { metric: linearizable, is: "ok" }
`

interface Load {
  seconds?: number
  /** from which second to which the requests fail, and are missing */
  failing?: [number, number]
  missing?: [number, number]
}

/** 20 writes a second. */
function historyOf({ seconds = 20, failing = [0, 0], missing = [0, 0] }: Load): string {
  const isIn = ([from, to]: [number, number], ms: number): boolean => ms >= from * 1_000 && ms < to * 1_000
  return Array.from({ length: seconds * 20 }, (_, index) => index * 50)
    .filter((ms) => !isIn(missing, ms))
    .map((ms) => {
      const times = `"start_ns":${START_MS + ms}000000,"end_ns":${START_MS + ms + 4}000000`
      return `{"client":"a","key":"k","op":"put","value":"${ms}","outcome":"${isIn(failing, ms) ? 'fail' : 'ok'}",${times}}\n`
    })
    .join('')
}

async function judged(journal: object, load: Load = {}, plan = planOf(3)) {
  const { code, stdout } = await sandbox.call(
    ...['judge', '--json', '--plan', sandbox.file('plan.yaml', plan)],
    ...['--history', sandbox.file('history.jsonl', historyOf(load))],
    ...['--journal', sandbox.file('journal.json', JSON.stringify(journal))],
  )
  const report = JSON.parse(stdout)
  return { code, report, said: report.summary ?? `${report.error.message} ${report.error.remedy}` }
}

const stated = (from: number, to: number, id = 'crash-1') => ({ id, began: at(from), ended: at(to) })
const step = {
  metadata: { name: 'crash-1-fault-x7k2p' },
  spec: { templateName: 'crash-1-fault', workflowName: 'night-shift', startTime: at(6), deadline: at(9) },
}
const event = (reason: string, message: string) => ({
  involvedObject: { kind: 'PodChaos', name: 'crash-1-fault-x7k2p-b4n8q' },
  lastTimestamp: at(6),
  reason,
  message,
})

it('a step of Chaos Mesh is inconclusive without proof, and holds with the proof that the result asks for', async () => {
  expect((await judged({ items: [step] }, {}, planOf(1))).said).toContain('event Applied')
  expect(await judged({ items: [step] })).toMatchObject({
    code: 98,
    said: expect.stringContaining('kubectl get workflownodes,events -o json'),
    report: { verdict: 'INCONCLUSIVE', faults: [{ effective_ms: null }] },
  })
  expect(await judged({ items: [step, event('Applied', 'Successfully apply chaos for qa/db-0')] })).toMatchObject({
    code: 0,
    report: { verdict: 'HELD', faults: [{ effective_ms: 6_000 }] },
  })
})

it('an outage that begins during a step shows its effect, unless Chaos Mesh reports that it hit nothing', async () => {
  const { code, report } = await judged({ items: [step] }, { failing: [6, 8] })
  expect(code).toBe(0)
  expect(report.expectations[0].observed).toBeCloseTo(2_000, -2)
  const missed = event('Failed', 'Failed to select targets: no pod is selected')
  expect(await judged({ items: [step, missed] }, { failing: [6, 8] })).toMatchObject({
    code: 98,
    said: expect.stringContaining('no pod is selected'),
  })
})

it.each<[string, Load]>([
  ['began before it', { failing: [5.5, 8] }],
  ['began after it', { failing: [10, 11] }],
  ['is a single request', { failing: [7, 7.05] }],
])('an outage that %s does not show the effect of a step', async (_, load) => {
  expect(await judged({ items: [step] }, load)).toMatchObject({
    code: 98,
    report: { faults: [{ effective_ms: null }] },
  })
})

it("the only node can't crash without a client noticing, whatever the journal says", async () => {
  expect(await judged({ faults: [stated(6, 9)] }, {}, planOf(1))).toMatchObject({
    code: 98,
    said: expect.stringContaining('it stops every node'),
  })
  expect(await judged({ faults: [stated(6, 9)] }, { failing: [6, 8] }, planOf(1))).toMatchObject({ code: 0 })
})

it.each([
  [-86_400, /journal covers 2026-03-03T09:30:06Z.*history 2026-03-04T09:30:00Z – 2026-03-04T09:30:19.*clocks/],
  [25, /journal covers 2026-03-04T09:30:31Z.*history 2026-03-04T09:30:00Z/],
  [5.5 * 3_600, /probably \+05:30/],
  [-8 * 3_600, /probably -08:00/],
])('a journal that is off by %d s is refused with both spans of time', async (off, said) => {
  expect(await judged({ faults: [stated(6 + off, 9 + off)] })).toMatchObject({
    code: 2,
    said: expect.stringMatching(said),
  })
})

it.each<[string, object[], Load, RegExp]>([
  ['ends early', [stated(6, 9)], { seconds: 15 }, /09:30:00Z – \S+09:30:14.950Z.*09:30:00Z – \S+09:30:20Z/],
  ['ends too soon after a late fault', [stated(16, 19)], {}, /09:30:19.950Z.*09:30:24Z/],
  ['has a gap', [stated(6, 9)], { missing: [5, 10] }, /no request in \S+09:30:04.954Z – \S+09:30:10Z/],
  ['begins too late', [stated(0.5, 3.5)], {}, /no baseline before it/],
  ['has a fault that was cut short', [stated(6, 6.25)], {}, /only 250ms of the planned 3s/],
])('a history that %s is inconclusive', async (_, faults, load, said) => {
  expect(await judged({ faults }, load)).toMatchObject({
    code: 98,
    said: expect.stringMatching(said),
    report: { verdict: 'INCONCLUSIVE' },
  })
})

it('an outage after the planned end counts, and healthy time there does not raise the availability', async () => {
  const faults = [stated(6, 9)]
  expect(await judged({ faults }, { seconds: 40, failing: [21, 40] })).toMatchObject({
    code: 99,
    report: { verdict: 'NOT_HELD', requests: { fail: expect.closeTo(380, -1) } },
  })
  const late = await judged({ faults }, { seconds: 60, failing: [7, 22] })
  expect(late.report.expectations[0].observed).toBeCloseTo(16_000, -2)
  const [planned, longer] = [await judged({ faults }, {}), await judged({ faults }, { seconds: 60 })]
  expect(longer.report.requests).toEqual(planned.report.requests)
})

it('a history without writes is inconclusive, and no report describes a lab that was not there', async () => {
  const reads = historyOf({}).replaceAll(/"op":"put","value":"\d+"/g, '"op":"get","result":null')
  const out = join(sandbox.dir, 'out')
  const { code, stdout } = await sandbox.call(
    ...['judge', '--out', out, '--plan', sandbox.file('plan.yaml', planOf(3))],
    ...['--history', sandbox.file('reads.jsonl', reads)],
    ...['--journal', sandbox.file('journal.json', JSON.stringify({ faults: [stated(6, 9)] }))],
  )
  expect([code, stdout]).toEqual([98, expect.stringContaining('the plan has writes, and the history has none')])
  expect(stdout).not.toMatch(/^n\d /m)
  const html = readFileSync(join(out, 'report.html'), 'utf8')
  expect(html).toContain('This experiment ran elsewhere')
  expect(html).not.toMatch(/loopback|Validity checks|overhead was not measured|faultline run plan|is started/)
})

it('a second fault counts if it came late, and not if it came after the history', async () => {
  const plan = planOf(3, '  - { id: crash-2, at: 5s, for: 1s, fault: crash, target: n2 }')
  const faults = [stated(6, 9), stated(22, 23, 'crash-2')]
  expect(await judged({ faults }, { seconds: 32 }, plan)).toMatchObject({ code: 0 })
  expect(await judged({ faults }, {}, plan)).toMatchObject({
    code: 98,
    said: expect.stringMatching(/09:30:22Z – \S+09:30:23Z, after the history of \S+09:30:00Z/),
  })
})

it('the verdict on services says what Faultline could not see, and has no figures of links', async () => {
  const plan = `faultline: 1
title: Night shift
cluster: { system: shop }
load: { rate: 20/s, mix: { browse: 100 } }
phases: { warmup: 1s, baseline: 4s, faults: 6s, recovery: 9s }
timeline: [{ id: errors, at: 1s, for: 3s, fault: http-error, target: gateway->stock }]
expect:
  - { metric: availability, is: ">= 99%" }
  - { metric: calls, link: gateway->stock, is: "<= 2" }
`
  const history = historyOf({}).replaceAll(/"key":"k","op":"put","value":"\d+"/g, '"op":"browse"')
  const judgedWith = async (journal: object) => {
    const { code, stdout } = await sandbox.call(
      ...['judge', '--json', '--plan', sandbox.file('plan.yaml', plan)],
      ...['--history', sandbox.file('named.jsonl', history)],
      ...['--journal', sandbox.file('journal.json', JSON.stringify(journal))],
    )
    return { code, ...JSON.parse(stdout) }
  }
  const errors = { ...step, spec: { ...step.spec, templateName: 'errors-fault' } }
  expect(
    await judgedWith({ items: [errors, event('Applied', 'Successfully apply chaos for qa/stock-0')] }),
  ).toMatchObject({
    code: 98,
    summary: expect.stringMatching(/clients saw no effect, and Faultline sees no calls between services/),
  })
  expect(await judgedWith({ faults: [stated(6, 9, 'errors')] })).toMatchObject({
    code: 98,
    summary: expect.not.stringMatching(/no effect|could not check/),
    expectations: [{ held: true }, { observed: null, held: null }],
  })
  expect((await judged({ faults: [stated(6, 9)] })).said).not.toContain('settings')
})

it('judges the variant, the values and the seed that are given, in a Workflow that was renamed', async () => {
  const plan = `${planOf(3)}variants: { strict: { "expect[0].is": "<= 1s" } }\n`
  const renamed = { ...step, spec: { ...step.spec, workflowName: 'renamed' } }
  const { code, stdout } = await sandbox.call(
    ...['judge', '--json', '--plan', sandbox.file('plan.yaml', plan), '--workflow', 'renamed'],
    ...['--history', sandbox.file('history.jsonl', historyOf({ failing: [6, 8] }))],
    ...['--journal', sandbox.file('journal.json', JSON.stringify({ items: [renamed] }))],
    ...['--variant', 'strict', '--set', 'title=Changed', '--seed', '4711', '--format', 'md', '--out', sandbox.dir],
  )
  expect([code, JSON.parse(stdout).plan]).toMatchObject([99, { title: expect.stringContaining('Changed'), seed: 4711 }])
  expect(readdirSync(sandbox.dir)).toContainEqual(expect.stringMatching(/\.md$/))
})
