/** A made-up drill on the shop: 100 requests per second, the first fault at 20 s, and the end at 45 s. */
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { DrillEntry, DrillReference } from '@shared/run/drills/drill'
import type { RunEvent } from '@shared/run/records/event'
import type { DrillCause } from '@shared/vocabulary/diagnosis'
import { judge } from '../../../src-main/judge/judge'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import type { RunRecords } from '../../../src-main/store/records'
import { atNs, fault, load, records, REFUSED } from '../judge/run'

export const entry = (ms: number, of: DrillEntry): RunEvent => ({ kind: 'drill', atNs: atNs(ms), entry: of })
export const suspects = (cause: DrillCause, ...nodes: string[]): RunEvent =>
  entry(23_000, { what: 'hypothesis', hypothesis: { causes: [{ cause, nodes }], text: '' } })

/** Returns a load whose requests fail in this time. */
export const failing = (fromMs: number, toMs: number) =>
  load((_operation, ms) => ({ op: 'order', ...(ms >= fromMs && ms < toMs && REFUSED) }))

export function planWith(faults: readonly string[], drill = '', system = 'shop'): Plan {
  const text = `
faultline: 1
title: Made up
cluster: { system: ${system} }
load: { rate: 100/s, arrivals: constant }
phases: { warmup: 5s, baseline: 15s, faults: 26s, recovery: 10s }
timeline: [${faults.map((text, i) => `{ id: f${i}, at: 0s, ${text} }`).join(', ')}]
slos: [{ name: availability, objective: 99%, good: { within: 500ms } }]
drill: { service: Shop, level: 1, brief: A shop., ${drill} }
`
  const { plan, problems } = parsePlan(text, systemsFrom('.'))
  if (!plan) throw new Error(JSON.stringify(problems))
  return plan
}

export interface Play extends Partial<Omit<RunRecords, 'closing'>> {
  /** the targets of each fault */
  hit?: string[][]
  over?: { atMs: number; why: 'held' | 'time' | 'trainee' }
  reference?: Partial<DrillReference>
}

export function played(plan: Plan, { hit = [], events = [], over, reference, ...more }: Play = {}) {
  const measured = { seed: 1, unattended: 2_500, byTheBook: 500, visibleMs: 0, pageMs: null, ...reference }
  const stages = { requested: 20_000, acknowledged: 20_000, observed: 20_000 }
  const all = [
    entry(100, { what: 'begun', drill: 'd', service: 'Shop', level: 1, onsetMs: 20_000, reference: measured }),
    ...hit.flatMap((targets, i) => fault(`f${i}`, stages, targets, plan.timeline[i]!.fault)),
    ...events,
    entry(over?.atMs ?? 45_000, { what: 'over', why: over?.why ?? 'time' }),
  ]
  const model = judge(records({ events: all, acks: [], operations: failing(20_000, 25_000), ...more }), plan)
  const drill = model.drill!
  return { model, drill, points: Object.fromEntries(drill.parts.map(({ part, earned }) => [part, earned])) }
}
