/**
 * The debrief of a drill, from made-up records: the leader’s disk is slow from 20 s on, and requests fail until the
 * trainee acts.
 */
import { describe, expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { blocksOf, plain } from '@shared/result/document'
import type { Debrief, DrillEntry, DrillReference } from '@shared/run/drills/drill'
import { type DrillResult, drillResultOf } from '@shared/run/drills/drill-result'
import type { RunEvent } from '@shared/run/records/event'
import { judge } from '../../../src-main/judge/judge'
import { textFormats } from '../../../src-main/report/formats'
import { atNs, crash, fault, load, plan, records, REFUSED, role } from '../judge/run'

const reference: DrillReference = { seed: 1, unattended: 1_500, byTheBook: 300, visibleMs: 0, pageMs: null }
const entry = (ms: number, of: DrillEntry): RunEvent => ({ kind: 'drill', atNs: atNs(ms), entry: of })
const begun = (more: Partial<Extract<DrillEntry, { what: 'begun' }>> = {}) =>
  entry(100, { what: 'begun', drill: '01', service: 'Orders', level: 1, onsetMs: 20_000, reference, ...more })
const suspects = (ms: number, cause: 'slow-disk' | 'disk-full' | 'latency', nodes: string[]) =>
  entry(ms, { what: 'hypothesis', hypothesis: { causes: [{ cause, nodes }], text: '' } })
const declared = (ms: number) => entry(ms, { what: 'declared' })
const acts = (ms: number) =>
  entry(ms, { what: 'action', id: 'action-transfer-1', action: 'transfer', node: 'n2', refused: null })

/** Requests fail from 20 s until `fixedMs`. */
function debrief(
  entries: readonly RunEvent[],
  fixedMs: number,
  isFaulty = true,
): { drill: Debrief; points: Record<string, number | null>; result: DrillResult } {
  const slow = { ...crash('slow', 5_000, null), fault: 'fsync-slow', values: { delayMs: 700 } }
  const events = [
    role(-500, 'n1', 'leader', 1, 'n1'),
    ...(isFaulty
      ? fault('slow', { requested: 20_000, acknowledged: 20_000, observed: 20_050 }, ['n1'], 'fsync-slow')
      : []),
    ...entries,
    entry(45_000, { what: 'over', why: 'held' }),
  ]
  const operations = load((_operation, ms) => (isFaulty && ms >= 20_000 && ms < fixedMs ? REFUSED : {}))
  const model = judge(records({ events, operations }), plan({ timeline: isFaulty ? [slow] : [] }))
  const document = describeRun(model)
  expect(document.parts[0]!.sections.map(({ id }) => id)).toEqual(['debrief', 'timeline', 'damage', 'story'])
  expect(blocksOf(document).some((block) => block.kind === 'table' && block.id === 'story')).toBe(true)
  expect(plain(document.title)).not.toBe('')
  return {
    drill: model.drill!,
    result: drillResultOf(model.drill!, { ...model, report: { run: '20261123-213805-k3f9' } }, ' Ada  L. '),
    points: Object.fromEntries(model.drill!.parts.map(({ part, earned }) => [part, earned])),
  }
}

describe('a debrief', () => {
  it('gives all points for a quick and right remedy', () => {
    const { drill, points } = debrief(
      [begun(), declared(22_000), suspects(22_500, 'slow-disk', ['n1']), acts(22_900)],
      23_000,
    )
    expect(drill.truth).toMatchObject([{ id: 'slow', cause: 'slow-disk', nodes: ['n1'], isFelt: true }])
    expect(drill.damage.trainee).toBe(300)
    expect(points).toEqual({ declare: 20, diagnosis: 30, damage: 40, process: 10 })
    expect(drill.total).toBe(100)
  })

  it('judges a wrong diagnosis apart from the rest', () => {
    const { points } = debrief([begun(), declared(22_000), suspects(22_500, 'disk-full', ['n3']), acts(22_900)], 23_000)
    expect(points).toEqual({ declare: 20, diagnosis: 10, damage: 40, process: 10 }) // the kind, storage, is right
  })

  it('counts what was lost until the remedy, and an action without a thought', () => {
    const { drill, points } = debrief(
      [begun(), acts(28_000), entry(29_000, { what: 'hint', number: 1, text: 'Look at the disks.' })],
      29_000,
    )
    expect(drill.damage.trainee).toBe(900)
    expect(points).toEqual({ declare: 0, diagnosis: 0, damage: 20, process: -5 })
  })

  it('shows an action that harms below zero', () => {
    expect(
      debrief([begun({ reference: { ...reference, unattended: 1_900 } }), declared(22_000)], 45_000).points['damage'],
    ).toBe(-15) // 2,500 instead of 1,900 user-seconds
  })

  it('rewards who keeps calm when nothing is wrong', () => {
    const calm = { onsetMs: null, reference: { ...reference, unattended: 0, byTheBook: null } }
    const nothing = entry(40_000, { what: 'hypothesis', hypothesis: { causes: [], text: '' } })
    expect(debrief([begun(calm), nothing], 0, false).drill.total).toBe(100)
    expect(
      debrief([begun(calm), declared(30_000), suspects(31_000, 'latency', ['n1'])], 0, false).points,
    ).toMatchObject({ declare: 0, diagnosis: 0, damage: 40 })
  })

  it('can be saved like any report', () => {
    const model = judge(
      records({ events: [begun(), declared(22_000), entry(45_000, { what: 'over', why: 'held' })] }),
      plan(),
    )
    for (const format of ['html', 'md', 'csv'] as const)
      expect(textFormats[format](model)).toContain('What told you that it was real?')
    expect(JSON.parse(textFormats.json(model))).toMatchObject({ drill: { drill: '01', service: 'Orders' } })
  })

  it('tells nothing if the trainee gave up before the first fault', () => {
    const model = judge(records({ events: [begun(), entry(10_000, { what: 'over', why: 'trainee' })] }), plan())
    expect(model.drill).toMatchObject({ total: null, void: { kind: 'early' }, cause: null, truth: [] })
  })

  it('is void when the lab failed', () => {
    const { drill } = { drill: judge(records({ events: [begun()], closing: { end: 'ERRORED' } }), plan()).drill! }
    expect(drill).toMatchObject({ total: null, void: { kind: 'lab', reason: 'the run failed' } })
  })

  it('leaves the damage out without a reference', () => {
    const { drill, points } = debrief(
      [begun({ reference: null }), declared(22_000), suspects(22_500, 'slow-disk', ['n1'])],
      23_000,
    )
    expect(points['damage']).toBeNull()
    expect(drill.total).toBe(100)
  })
})

describe('the result that a trainee hands back', () => {
  it('has the figures of the debrief', () => {
    const { result } = debrief([begun(), declared(22_000), suspects(22_500, 'slow-disk', ['n1']), acts(22_900)], 23_000)
    expect(result).toMatchObject({
      trainee: 'Ada L.',
      points: 100,
      declaration: 'declared',
      declared_ms: 2_000,
      failures: [{ cause: 'slow-disk', named: true }],
      damage: { trainee: 300, unattended: 1_500 },
    })
  })

  it('names no cause for a related one', () => {
    const { result } = debrief([begun(), suspects(22_500, 'disk-full', ['n1'])], 30_000)
    expect(result).toMatchObject({ declaration: 'missed', failures: [{ cause: 'slow-disk', named: false }] })
  })

  it('has no time for an alarm before the fault, or without one', () => {
    const alarm = { declaration: 'false-alarm', declared_ms: null }
    expect(debrief([begun(), declared(10_000)], 30_000).result).toMatchObject(alarm)
    expect(debrief([begun({ onsetMs: null }), declared(30_000)], 0, false).result).toMatchObject(alarm)
    expect(debrief([begun({ onsetMs: null })], 0, false).result).toMatchObject({ declaration: 'calm', failures: [] })
  })
})
