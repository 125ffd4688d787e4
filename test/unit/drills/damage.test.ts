/** The damage of a drill: harm behind good answers, an early end, and disturbances by the lab. */
import { describe, expect, it } from 'vitest'
import { debrief, story } from '@shared/result/sections/debrief'
import { declaredAfterMs, whyNoReference } from '@shared/run/drills/drill'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { LabSample } from '@shared/run/records/event'
import { atNs } from '../judge/run'
import { entry, failing, type Play, planWith, played } from './played'

const GREEN = failing(0, 0)

describe('a request with a good answer', () => {
  const plan = planWith(['fault: pause, target: mailer'], '', 'ticket-shop')
  const readingsOf = (name: string, fromMs: number, toMs: number, more: Partial<CheckReading>): CheckReading[] =>
    GREEN.filter(({ start_ns }) => start_ns >= fromMs * 1e6 && start_ns < toMs * 1e6).map((one) => ({
      ...{
        name,
        atNs: 0,
        waitedMs: 20_000,
        found: 'fails' as const,
        why: 'wrong',
        isDuringLoad: true as const,
        ...more,
      },
      request: { label: '', outcome: 'ok', startNs: one.start_ns, settledNs: one.settled_ns },
    }))
  const doubled = (fromMs: number, toMs: number) => readingsOf('charged-once', fromMs, toMs, { rows: 2 })
  const play = (readings: CheckReading[], more: Play = {}) =>
    played(plan, { hit: [['mailer']], operations: GREEN, readings, ...more })

  it('is damage if it was charged twice, and its fault was felt', () => {
    const { drill, model } = play(doubled(21_000, 28_000))
    expect(drill).toMatchObject({ damage: { trainee: 700 }, truth: [{ isFelt: true }] })
    expect(drill.signals).toEqual([{ atMs: 21_000, kind: 'harm', text: 'charged-once' }])
    expect(JSON.stringify(story(model))).toContain('violates the check charged-once')
    const harmed = model.drillSeconds!.requests.filter(({ bad }) => bad.some(Boolean))
    expect(harmed.map(({ name }) => name)).toEqual(['order'])
    const once = readingsOf('charged-once', 21_000, 28_000, { found: 'holds', rows: 1 })
    expect(play(once).drill).toMatchObject({ damage: { trainee: 0 }, truth: [{ isFelt: false }], signals: [] })
  })

  it('is damage if its job was late, but not if the job still had time at the end', () => {
    expect(play(readingsOf('ticket-is-mailed', 20_000, 45_000, {})).drill.damage.trainee).toBe(500)
    expect(play(readingsOf('ticket-is-mailed', 20_000, 45_000, { waitedMs: 19_000 })).drill.damage.trainee).toBe(0)
  })

  it('is damage if its data was lost later, also if it came before the fault, but is no outage', () => {
    const { drill, model } = play(readingsOf('ticket-is-mailed', 10_000, 22_000, { isRepeated: true }))
    expect(drill).toMatchObject({ damage: { trainee: 1_200 }, signals: [] })
    expect(model.drillSeconds!.requests.flatMap(({ bad }) => bad).some(Boolean)).toBe(false)
    const kept = readingsOf('ticket-is-mailed', 10_000, 22_000, { isRepeated: true, found: 'holds' })
    expect(play(kept).drill.damage.trainee).toBe(0)
  })

  it('counts once, also with a bad answer or two violations', () => {
    const both = [...doubled(20_000, 22_000), ...readingsOf('ticket-is-mailed', 20_000, 22_000, {})]
    expect(play(both, { operations: failing(20_000, 21_000) }).drill.damage.trainee).toBe(200)
  })

  it('is damage if it caused a call too many', () => {
    const check = { name: 'once', kind: 'one-call', each: 'order', link: 'a->b', call: 'POST /c', withinMs: 0 } as const
    const call = {
      link: 'a->b',
      protocol: 'http',
      tookMs: 1,
      ending: 'answered',
      request: 'POST /c',
      status: 201,
    } as const
    const damage = (repeatsMs: number[]): number => {
      const timesMs = [...GREEN.map(({ start_ns }) => start_ns / 1e6), ...repeatsMs]
      const calls = timesMs.map((ms) => ({ ...call, atNs: atNs(ms + 1) }))
      const counted = { ...plan, workload: { ...plan.workload, checks: [check] } }
      return played(counted, { hit: [['mailer']], operations: GREEN, calls }).drill.damage.trainee
    }
    expect([damage([21_000, 21_001, 30_000]), damage([])]).toEqual([3, 0])
  })

  it('can be declared from the first message about it', () => {
    const says = (ms: number) => entry(ms, { what: 'message', from: 'Support', text: 'Twice!' })
    const events = [says(20_500), says(40_000), entry(43_000, { what: 'declared' })]
    expect(declaredAfterMs(play(doubled(21_000, 28_000), { events }).drill)).toBe(3_000)
  })

  it('blames no fault for what an action of the trainee did', () => {
    const events = [entry(30_000, { what: 'action', id: 'action-1', action: 'restart', node: 'queue', refused: null })]
    expect(play(doubled(29_900, 30_100), { events }).drill.truth).toMatchObject([{ isFelt: false }])
  })

  it('still harms users at the end', () => {
    const over = { atMs: 30_000, why: 'trainee' } as const
    expect(play(doubled(21_000, 30_000), { over }).points['damage']).toBe(0)
    expect(play(doubled(21_000, 26_000), { over }).points['damage']).toBe(40)
  })
})

const plan = planWith(['fault: crash, target: cache'])
const play = (more: Play) => played(plan, { hit: [['cache']], ...more })

describe('who ends a drill', () => {
  const ended = (atMs: number, more: Play = {}) => play({ over: { atMs, why: 'trainee' }, ...more })

  it('while requests fail has avoided no damage', () => {
    expect(ended(24_000).points['damage']).toBe(0)
    expect(JSON.stringify(debrief(ended(24_000).model))).toContain('no points for damage avoided')
    expect(ended(29_000).points['damage']).toBe(40)
  })

  it('before the fault could show has avoided none, unless the drill is calm', () => {
    expect(ended(24_000, { operations: GREEN, reference: { visibleMs: 8_000 } }).points['damage']).toBe(0)
    expect(ended(24_000, { operations: GREEN, reference: { unattended: 0, byTheBook: null } }).points['damage']).toBe(
      40,
    )
  })
})

describe('a stall of the lab', () => {
  const stall = (atMs: number, ms: number): LabSample[] => [
    { atNs: atNs(atMs), process: 'engine', cpuMs: 0, rssBytes: 0, loopLagMsMax: ms },
  ]

  it('leaves a drill valid if no request failed near it, and is mentioned', () => {
    const { drill, model } = play({ labSamples: stall(35_000, 318) })
    expect(model.report.valid).toBe(false)
    expect(drill).toMatchObject({ void: null, total: play({}).drill.total, disturbance: { damage: 0, points: 0 } })
    expect(JSON.stringify(debrief(model))).toMatch(/The lab was disturbed.*318/)
    expect(play({}).drill.disturbance).toBeUndefined()
  })

  it('voids a drill only if it can have cost more than a few points', () => {
    const operations = failing(20_000, 35_000)
    const [short, long] = [318, 3_000].map((ms) => play({ operations, labSamples: stall(30_000, ms) }).drill)
    expect(short).toMatchObject({ void: null, disturbance: { damage: 164, points: 3 } })
    expect(long).toMatchObject({ void: { kind: 'lab' }, total: null })
    expect(whyNoReference(short!, null, 100, '')).toBeNull()
    expect(whyNoReference({ ...long!, void: null }, null, 100, '')).not.toBeNull()
  })

  it('voids a calm drill in which it looks like an incident', () => {
    const calm = { operations: failing(29_000, 30_200), reference: { unattended: 0, byTheBook: null } }
    expect(play({ ...calm, labSamples: stall(30_000, 900) }).drill.total).toBeNull()
  })
})

it('a drill whose fault had no effect is void', () => {
  expect(play({ hit: [], operations: GREEN }).drill.void).toMatchObject({ kind: 'lab' })
  expect(play({ operations: GREEN }).drill.void).toBeNull()
})
