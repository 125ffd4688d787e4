/** The list of results, the score, the debrief and the postmortem of a drill all follow from what really happened. */
import { describe, expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { outlineOf } from '@shared/result/postmortem/postmortem'
import { figuresOf } from '@shared/result/runs'
import type { Hypothesis } from '@shared/run/drills/drill'
import { gameDayResultOf } from '@shared/run/drills/game-day-result'
import type { RunEvent } from '@shared/run/records/event'
import type { DrillCause } from '@shared/vocabulary/diagnosis'
import { judge } from '../../../src-main/judge/judge'
import { markdownOf } from '../../../src-main/report/markdown'
import { fault, load, records, REFUSED } from '../judge/run'
import { RUN } from './game-days'
import { entry, planWith } from './played'

const TOTAL_MS = 150_000

interface Applied {
  /** `added-…` is the game master's, and `action-…` the players' */
  id: string
  /** as in a plan, without the target */
  text: string
  target: string
  fromMs: number
  toMs?: number
}

interface Day {
  faults: Applied[]
  failing?: [fromMs: number, toMs: number][]
  /** in these times, orders are confirmed but not charged */
  unpaid?: [fromMs: number, toMs: number][]
  /** the store loses all of its charges then */
  lostAtMs?: number
  events?: RunEvent[]
  story?: string
  why?: 'held' | 'master'
}

/** Plays in the bookshop, with 100 orders a second. The faults phase begins at 20 s, and the incident ends at 130 s. */
function play({
  faults,
  failing = [],
  unpaid = [],
  lostAtMs = -Infinity,
  events = [],
  story = '',
  why = 'master',
}: Day) {
  const written = planWith(
    faults.map(({ text, target }) => `fault: ${text}, target: "${target}"`),
    story,
    'bookshop',
  )
  const timeline = written.timeline.map((one, i) => ({ ...one, id: faults[i]!.id, atMs: faults[i]!.fromMs - 20_000 }))
  const plan = { ...written, timeline, phases: { ...written.phases, faultsMs: 125_000, recoveryMs: 5_000 } }
  const isIn = (spans: [number, number][], ms: number) => spans.some(([from, to]) => ms >= from && ms < to)
  const operations = load((_, ms) => ({ op: 'order', ...(isIn(failing, ms) && REFUSED) }), TOTAL_MS)
  const { withinMs } = plan.workload.checks!.find(({ name }) => name === 'charged-once')!
  const readings = operations
    .filter(({ start_ns }) => isIn(unpaid, start_ns / 1e6) || start_ns / 1e6 < lostAtMs)
    .map(({ start_ns: startNs, settled_ns: settledNs }) => ({
      ...({ name: 'charged-once', atNs: 0, waitedMs: 4_000, found: 'fails', why: 'no', isDuringLoad: true } as const),
      ...(settledNs / 1e6 + withinMs < lostAtMs && { isRepeated: true as const }),
      request: { label: '', outcome: 'ok' as const, startNs, settledNs },
    }))
  const begun = { what: 'begun', drill: 'd', service: 'Shop', level: 1, onsetMs: 20_000, reference: null } as const
  const all = [
    entry(100, { ...begun, isGameDay: true }),
    ...faults.flatMap(({ id, target, fromMs, toMs }, i) => {
      const stages = { requested: fromMs, acknowledged: fromMs, observed: fromMs, ...(toMs && { undone: toMs }) }
      return fault(id, stages, [target], timeline[i]!.fault)
    }),
    ...events,
    entry(130_000, { what: 'over', why }),
  ].toSorted((a, b) => a.atNs - b.atNs)
  const recorded = records({ events: all, acks: [], operations, readings, closing: { endedNs: 200e9 } })
  const judged = judge({ ...recorded, header: { ...recorded.header, run: RUN } }, plan)
  const model = { ...judged, drill: judged.drill! }
  return {
    model,
    felt: model.drill.truth.flatMap(({ id, isFelt }) => (isFelt ? id : [])),
    points: Object.fromEntries(model.drill.parts.map(({ part, earned }) => [part, earned])),
    debrief: markdownOf(describeRun(model)),
    draft: outlineOf(model).draft,
  }
}

const restarts = (node: string, atMs: number): [Applied, RunEvent] => [
  { id: 'action-restart-1', text: 'restart, down: 0s', target: node, fromMs: atMs, toMs: atMs + 500 },
  entry(atMs, { what: 'action', id: 'action-restart-1', action: 'restart', node, refused: null }),
]

const suspecting = (...causes: [DrillCause, string][]): RunEvent => {
  const hypothesis: Hypothesis = { causes: causes.map(([cause, at]) => ({ cause, nodes: [at] })), text: '' }
  return entry(125_000, { what: 'hypothesis', hypothesis })
}

const REPLICA: Applied = { id: 'host', text: 'crash', target: 'catalog2', fromMs: 20_000 }
const CACHE: Applied = { id: 'host', text: 'crash', target: 'cache', fromMs: 20_000 }
const FROZEN: Applied = { id: 'added-pause-1', text: 'pause', target: 'payments', fromMs: 70_000, toMs: 100_000 }

describe('the time to recovery', () => {
  const RUSH: Applied = { id: 'rush', text: 'spike, rate: 3x', target: 'all', fromMs: 20_000, toMs: 145_000 }
  const [restart, acted] = restarts('gateway', 45_000)

  it.each<[string, Day]>([
    ['a load that outlasts the outage', { faults: [RUSH], failing: [[20_000, 68_000]] }],
    [
      'an action after a short fault',
      { faults: [{ ...RUSH, toMs: 26_000 }, restart], events: [acted], failing: [[20_000, 68_000]] },
    ],
  ])('is the same in the list, the debrief, the postmortem and the team’s file, with %s', (_what, day) => {
    const { model, debrief, draft } = play({ ...day, why: 'held' })
    expect(figuresOf(model)).toMatchObject({ recovery: 'restored', recovery_ms: 48_000 })
    expect(debrief).toContain('Time to recovery: 48 s')
    expect(debrief).not.toMatch(/not restored|longest recovery|without a confirmed recovery|not by /i)
    expect(draft.summary).toContain('The service recovered 48 s after the first sign.')
    expect(gameDayResultOf(model).recovered_ms).toBe(48_000)
  })

  it('is missing if requests failed until the end, and if none did', () => {
    const down = play({ faults: [CACHE], failing: [[20_000, TOTAL_MS]] })
    expect(figuresOf(down.model)).toMatchObject({ recovery: 'not restored', recovery_ms: null })
    expect(down.debrief).toContain('Time to recovery: not recovered')
    expect(figuresOf(play({ faults: [REPLICA] }).model)).toMatchObject({ recovery: 'no impact', recovery_ms: null })
  })

  it('is known if the service has held, also with a few failures just before the end', () => {
    const failing: Day['failing'] = [
      [20_000, 68_000],
      [127_000, 127_040],
    ]
    expect(figuresOf(play({ faults: [CACHE], failing, why: 'held' }).model).recovery).toBe('restored')
  })
})

describe('a harmless scenario', () => {
  const story = 'cause: A replica died., remedy: Declare no incident., lesson: Know your spare capacity.'
  const declared = entry(80_000, { what: 'declared' })
  const [restart, acted] = restarts('catalog2', 85_000)
  const unpaid: Day = { faults: [REPLICA, FROZEN], unpaid: [[70_000, 100_000]], story }

  it('keeps its remedy if the game master adds nothing, or a fault that harms nobody', () => {
    for (const faults of [[REPLICA], [REPLICA, FROZEN]]) {
      const { debrief, felt, points } = play({ faults, story, events: [declared] })
      expect(debrief).toContain('Declare no incident.')
      expect([felt, points['declare']]).toEqual([[], 0])
    }
  })

  it.each<[string, Day]>([
    ['leaves orders unpaid', unpaid],
    ['makes requests fail', { ...unpaid, unpaid: [], failing: [[70_000, 100_000]] }],
  ])('is an incident if an added fault %s, and only that fault is its cause', (_what, day) => {
    const { debrief, draft, felt, points } = play({ ...day, events: [declared, suspecting(['pause', 'payments'])] })
    expect(felt).toEqual([FROZEN.id])
    expect(points).toMatchObject({ declare: 20, diagnosis: 30 })
    expect(debrief).not.toMatch(/Declare no incident|spare capacity|Crash on catalog2 since/)
    expect(debrief).toMatch(/Added by the game master: .* on payments.*By the book: Declare an incident/s)
    expect(draft.causes).toMatch(/^- .* on payments.*\n- Crash on catalog2, from 20 s\. No damage was traced to it\./)
  })

  it('makes a declaration before the added fault a false alarm', () => {
    const { model, points } = play({ ...unpaid, events: [entry(30_000, { what: 'declared' })] })
    expect([points['declare'], gameDayResultOf(model).declaration]).toEqual([0, 'false-alarm'])
  })

  it('credits no restart for the end of an added fault', () => {
    const { draft } = play({ ...unpaid, faults: [REPLICA, FROZEN, restart], events: [acted] })
    expect(draft.helped).not.toContain('Restart')
    expect(draft.helped).toMatch(/requests met the objective again.*on payments/)
    expect(draft.unhelpful).toMatch(/No clear change 15 s after “Restart catalog2”/)
  })

  it('credits no restart between the end of that fault and the last late reading', () => {
    const [late, lateAct] = restarts('catalog2', 102_000)
    expect(play({ ...unpaid, faults: [REPLICA, FROZEN, late], events: [lateAct] }).draft.helped).not.toContain(
      'Restart',
    )
  })

  it('blames no restart for the beginning of an added fault', () => {
    const [early, earlyAct] = restarts('catalog2', 60_000)
    const { draft } = play({ ...unpaid, faults: [REPLICA, early, FROZEN], events: [earlyAct] })
    expect(draft.unhelpful).toContain('Requests met the objective before “Restart catalog2” (at 60 s), and for 10 s')
  })
})

describe('stored data that is lost without a failed request', () => {
  const story = 'remedy: Declare no incident.'
  const WIPED: Applied = { id: 'added-crash-1', text: 'crash', target: 'payments', fromMs: 70_000, toMs: 72_000 }
  const events = [entry(80_000, { what: 'declared' }), suspecting(['crash', 'payments'])]

  it('is the damage of the fault that began then, and of no other', () => {
    const { felt, points, debrief, draft } = play({ faults: [REPLICA, WIPED], lostAtMs: 70_000, story, events })
    expect([felt, points]).toMatchObject([[WIPED.id], { declare: 20, diagnosis: 30 }])
    expect(debrief).not.toMatch(/noticed nothing|Declare no incident/)
    expect(debrief).toContain('The data of 7,000 requests was stored and then lost.')
    expect(draft.summary).toMatch(/“charged-once” found .* violations/)
    expect(draft.causes).toMatch(/^- Crash on payments[^.]*\n- Crash on catalog2, from 20 s\. No damage/)
  })

  it('is an incident if a planned fault has destroyed only what was stored before it', () => {
    const { felt, points, debrief } = play({ faults: [CACHE], lostAtMs: 20_000 })
    expect([felt, points['declare']]).toEqual([['host'], 0])
    expect(debrief).not.toContain('noticed nothing')
  })

  it('is not reported if the same faults lose nothing', () => {
    const { felt, debrief } = play({ faults: [REPLICA, WIPED], story, events })
    expect(felt).toEqual([])
    expect(debrief).toMatch(/users noticed nothing.*Declare no incident/s)
    expect(debrief).not.toContain('Lost data')
  })

  it('is the players’ doing if it followed their restart', () => {
    const [restart, acted] = restarts('payments', 90_000)
    const { felt, debrief } = play({ faults: [REPLICA, restart], lostAtMs: 90_000, events: [acted] })
    expect(felt).toEqual([])
    expect(debrief).toMatch(/what you did affected users.*9,000 requests/s)
  })

  it('is not blamed on a later fault if another one acted then', () => {
    expect(play({ faults: [REPLICA, WIPED], lostAtMs: 40_000, story, events }).felt).toEqual([REPLICA.id])
  })

  it('is not blamed on a fault that had ended, but is still reported', () => {
    const { felt, debrief } = play({ faults: [{ ...REPLICA, toMs: 30_000 }], lostAtMs: 90_000 })
    expect(felt).toEqual([])
    expect(debrief).toContain('Stored data was lost, but the loss was not traced to a fault.')
  })
})

describe('a harmful scenario', () => {
  const story = 'remedy: Restart the cache., answers: [{ cause: cold-cache, at: cache }]'
  const [restart, acted] = restarts('cache', 40_000)
  const both: Day = {
    faults: [CACHE, restart, FROZEN],
    failing: [[20_000, 43_000]],
    unpaid: [[70_000, 100_000]],
    story,
  }

  it('credits the restart that ended it, and keeps its remedy beside an added fault', () => {
    const { felt, draft, debrief } = play({ ...both, events: [acted] })
    expect(felt).toEqual(['host', FROZEN.id])
    expect(draft.helped).toContain('3 s after “Restart cache” (at 40 s), requests met the objective again.')
    expect(debrief).toMatch(/Declare an incident.*For the planned scenario: Restart the cache\./)
  })

  it('blames no added fault that changed nothing', () => {
    const { felt, draft } = play({
      ...{ ...both, unpaid: [], events: [acted] },
      faults: [CACHE, { ...FROZEN, fromMs: 30_000, toMs: 41_000 }, restart],
    })
    expect(felt).toEqual(['host'])
    expect(draft.helped).toContain('after “Restart cache”')
  })

  it('has an author’s answer that doesn’t stand for an added fault', () => {
    const earned = (...causes: [DrillCause, string][]) =>
      play({ ...both, events: [acted, suspecting(...causes)] }).points['diagnosis']
    expect(earned(['cold-cache', 'cache'])).toBe(15)
    expect(earned(['cold-cache', 'cache'], ['pause', 'payments'])).toBe(30)
  })
})

describe('the points for a diagnosis', () => {
  const RIGHT: [DrillCause, string] = ['crash', 'cache']
  const SECOND: [DrillCause, string] = ['latency', 'payments']
  const WRONG: [DrillCause, string] = ['overload', 'mailer']
  const SLOW: Applied = { id: 'slow', text: 'latency, latency: 1s', target: 'payments', fromMs: 20_000 }
  const earned = (faults: Applied[], ...causes: [DrillCause, string][]) =>
    play({ faults, failing: [[20_000, 60_000]], events: [suspecting(...causes)] }).points['diagnosis']

  it('are those of an average guess if two causes are named for one', () => {
    expect([earned([CACHE], RIGHT), earned([CACHE], WRONG), earned([CACHE], RIGHT, WRONG)]).toEqual([30, 0, 15])
  })

  it('need both of two real causes', () => {
    const two = [CACHE, SLOW]
    expect([earned(two, RIGHT, SECOND), earned(two, RIGHT), earned(two, RIGHT, WRONG)]).toEqual([30, 15, 15])
    expect(earned(two, RIGHT, SECOND, WRONG)).toBe(20)
  })

  it('are not reduced by naming a real fault that did no harm', () => {
    const events = [suspecting(['pause', 'payments'], ['crash', 'catalog2'])]
    expect(play({ faults: [REPLICA, FROZEN], failing: [[70_000, 100_000]], events }).points['diagnosis']).toBe(30)
  })
})
