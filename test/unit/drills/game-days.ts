/** Made-up drills whose answers are known: 100 requests a second, and a slow disk from 20 s on. */
import type { DrillEntry } from '@shared/run/drills/drill'
import type { DrillModel } from '@shared/run/drills/outages'
import type { RunEvent } from '@shared/run/records/event'
import type { DrillAction } from '@shared/vocabulary/drills'
import { judge } from '../../../src-main/judge/judge'
import type { RunClosing } from '../../../src-main/store/records'
import { atNs, crash, fault, load, plan, records, REFUSED, role } from '../judge/run'

export const RUN = '20261123-213805-k3f9'

export type Move = [atMs: number, entry: DrillEntry]

export const ROLES: Move = [
  16_000,
  { what: 'roles', roles: { commander: 'Ada', operator: 'Bo', communicator: '陈静' } },
]
export const acts = (atMs: number, action: DrillAction, node = ''): Move => [
  atMs,
  { what: 'action', id: `action-${action}-${atMs}`, action, node, refused: null },
]
export const says = (atMs: number, text: string): Move => [atMs, { what: 'status', text }]

export interface Played {
  moves?: Move[]
  /** in these times, this share of the requests fails */
  failing?: [fromMs: number, toMs: number, share?: number][]
  /** null = there is no fault */
  faultUntilMs?: number | null
  overMs?: number
  isGameDay?: boolean
  closing?: Partial<RunClosing>
}

const TOTAL_MS = 120_000

export function played(how: Played = {}): DrillModel {
  const { moves = [], failing = [], faultUntilMs = TOTAL_MS, overMs = 100_000, isGameDay = true, closing } = how
  const onsetMs = faultUntilMs === null ? null : 20_000
  const begun = { what: 'begun', drill: '01', service: 'Orders', level: 1, onsetMs, reference: null } as const
  const all: Move[] = [
    [100, { ...begun, ...(isGameDay && { isGameDay }) }],
    ...moves,
    [overMs, { what: 'over', why: 'master' }],
  ]
  const stages = { requested: 20_000, acknowledged: 20_000, observed: 20_000, undone: faultUntilMs ?? 0 }
  const events = [
    role(-500, 'n1', 'leader', 1, 'n1'),
    ...(onsetMs === null ? [] : fault('slow', stages, ['n1'], 'fsync-slow')),
    ...all.map(([ms, entry]): RunEvent => ({ kind: 'drill', atNs: atNs(ms), entry })),
  ]
  const fails = (ms: number): boolean =>
    failing.some(([fromMs, toMs, share = 1]) => ms >= fromMs && ms < toMs && (ms % 100) / 100 < share)
  const operations = load((_operation, ms) => (fails(ms) ? REFUSED : {}), TOTAL_MS)
  const slow = { ...crash('slow', 5_000, null), fault: 'fsync-slow', values: { delayMs: 700 } }
  const recorded = records({ events, operations, closing: { endedNs: atNs(TOTAL_MS + 1_000), ...closing } })
  const phases = { ...plan().phases, faultsMs: 100_000, recoveryMs: 5_000 }
  const model = judge(
    { ...recorded, header: { ...recorded.header, run: RUN } },
    plan({ phases, timeline: onsetMs === null ? [] : [slow] }),
  )
  return { ...model, drill: model.drill! }
}
