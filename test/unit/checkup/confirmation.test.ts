/** Which runs of a check-up may be warm, and what confirms a finding. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { checkedUp, type Draw, type Drawn } from './drawn'

const OUTAGE: Drawn = { requests: { view: { good: 0 } }, values: { 'unavailability.longest view': 3_000 } }
const STUCK: Drawn = { values: { 'recovery.from_heal': 20_000 }, backMs: 23_000 }
const LOSS: Drawn = { values: { lost_writes: 56 } }
const BAD_BEFORE: Drawn = { more: { bad_baseline: true } }

/** In this order: the first is likelier. */
const [EARLIER, LATER] = ['payments-silent', 'payments-down']

/** Returns the result, and the runs after the first two as `variant` or `variant (warm)`. */
async function ofPair(draw: Draw) {
  const all = await checkedUp('shop', draw, { only: [EARLIER, LATER] })
  const runs = all.runs.filter(({ report }) => !report.timeouts)
  const ran = runs.map(({ variant, report }) => (report.continues ? `${variant} (warm)` : variant))
  return { ...all, runs, ran: ran.slice(2) }
}

const ifLater =
  (draw: (isWarm: boolean, round: number) => Drawn | false): Draw =>
  (id, round, plan, used) =>
    (id === LATER && plan.timeline.length === 1 && draw(used !== undefined, round)) || undefined

it('the run without a fault is fresh, and the first run of each experiment is warm', async () => {
  const { runs } = await checkedUp('etcd')
  expect(runs.map(({ report }) => report.continues)).toEqual([
    undefined,
    ...runs.slice(0, -1).map(({ report }) => report.run),
  ])
})

it('a finding is confirmed at once on a fresh system, which the next experiment uses', async () => {
  const { runs, row } = await ofPair((id) => (id === EARLIER ? OUTAGE : undefined))
  expect(runs.map(({ variant, report }) => [variant, report.continues])).toEqual([
    ['no-fault', undefined],
    [EARLIER, 'run-1'],
    [EARLIER, undefined],
    [LATER, 'run-3'],
  ])
  expect(row(EARLIER).findings).toMatchObject([{ confirmed: true, seen: 2, of: 2, run: 'run-3' }])
})

it('remedies run on fresh systems', async () => {
  const draw: Draw = (id, _, plan) =>
    id === 'power-cut' && plan.cluster.described!.settings['sync'] !== 'true' ? LOSS : {}
  const { runs } = await checkedUp('http-service', draw, { only: ['power-cut'] })
  const remedies = runs.filter(({ variant }) => variant.includes(' with '))
  expect(remedies.map(({ report }) => report.continues)).toEqual([undefined, undefined])
})

it('a lost write on a fresh system needs no second run, unless a remedy is to be judged by it', async () => {
  const lossIn = async (system: string) =>
    (
      await checkedUp(system, (id) => (id === 'power-cut' ? LOSS : {}), { only: ['power-cut'], keepsSystems: false })
    ).row('power-cut')
  expect((await lossIn('etcd')).findings).toMatchObject([{ confirmed: true, seen: 1, of: 1 }])
  expect((await lossIn('http-service')).findings).toMatchObject([{ confirmed: true, seen: 2, of: 2 }])
})

it.each([
  ['was bad before its fault', { ...OUTAGE, ...BAD_BEFORE }],
  ['was disturbed', { ...OUTAGE, valid: false }],
  ['had a fault that no request met', { notShown: 'no call', unexercised: true } as const],
])('a warm run that %s is repeated fresh, and blames nobody', async (_, drawn) => {
  const { ran, row, result } = await ofPair(ifLater((isWarm) => isWarm && drawn))
  expect(ran).toEqual([`${LATER} (warm)`, LATER])
  expect(row(LATER)).toMatchObject({ state: 'survived', findings: [], runs: ['run-4'] })
  expect(result.answer).toBe('passed')
})

it('degraded service that shows once beside a confirmed outage gets no run of its own', async () => {
  const both = { ...OUTAGE, values: { ...OUTAGE.values, 'response.p90 order': 2_500 } }
  const { ran, row } = await ofPair(ifLater((isWarm) => (isWarm ? OUTAGE : both)))
  expect(ran).toHaveLength(2)
  expect(row(LATER).findings).toMatchObject([{ confirmed: true }, { finding: 'degraded', confirmed: false }])
})

it.each([
  ['degraded service', { values: { 'response.p90 order': 2_500 } }, 2],
  ['an outage', OUTAGE, 3],
])('what a fresh system doesn’t repeat gets a third run, unless it is degraded service: %s', async (_, drawn, runs) => {
  const { row } = await ofPair((id, round) => (id === EARLIER && round === 0 ? drawn : undefined))
  expect(row(EARLIER)).toMatchObject({ confirmed: false, runs: { length: runs } })
})

describe('a finding that the fresh system does not show', () => {
  const [TOGETHER, WITHOUT] = [`${LATER} after ${EARLIER}`, `${EARLIER} without ${LATER}`]
  const afterEarlier =
    (drawn: Drawn): Draw =>
    (id, _, plan, used) =>
      id === LATER && [...(used ?? []), plan.timeline[0]!.id].includes(EARLIER) ? drawn : undefined

  it('needs both faults if they show it together, and neither does alone', async () => {
    const { ran, row, result } = await ofPair(afterEarlier(STUCK))
    expect(ran).toEqual([`${LATER} (warm)`, LATER, TOGETHER, LATER, WITHOUT])
    expect(row(LATER).findings[0]).toMatchObject({
      finding: 'no-recovery',
      confirmed: true,
      after: [EARLIER],
      run: 'run-5',
    })
    expect(`${row(LATER).sentence}`).toContain('only after “payments doesn’t answer” on the same system')
    expect(result).toMatchObject({ answer: 'failed', rows: { length: 4 } })
    const [first, second] = parsePlan(row(LATER).plan!, systemsFrom('.')).plan!.timeline
    expect([first!.id, second!.id]).toEqual([EARLIER, LATER])
    expect(second!.atMs).toBeGreaterThanOrEqual(Number(first!.forMs) + 2_000)
  })

  it.each([
    ['an outage', OUTAGE, [], 'passed'],
    ['a missing recovery', STUCK, [LATER], 'open'],
  ])('stays unconfirmed if they don’t: %s', async (_, drawn, more, answer) => {
    const { ran, row, result } = await ofPair(ifLater((isWarm) => isWarm && drawn))
    expect(ran).toEqual([`${LATER} (warm)`, LATER, TOGETHER, ...more])
    expect(row(LATER).findings[0]).toMatchObject({ confirmed: false, only_warm: true })
    expect(`${row(LATER).sentence}`).toContain('seen only on a system that earlier experiments had used')
    expect(row(LATER).plan).not.toContain(EARLIER)
    expect(result.answer).toBe(answer)
  })

  it('does not need the earlier fault if it comes now and then without it', async () => {
    const { row } = await ofPair((id, round) => (id === LATER && round !== 1 ? OUTAGE : undefined))
    expect(row(LATER).findings).toMatchObject([{ confirmed: true, seen: 2, of: 3 }])
    expect(row(LATER).findings[0]).not.toHaveProperty('after')
    expect(row(LATER).plan).not.toContain(EARLIER)
  })

  it('is not blamed on the later fault if the earlier one causes it with a delay', async () => {
    const { row, ran } = await ofPair((id, ...rest) =>
      id === `${EARLIER}-later` ? OUTAGE : afterEarlier(OUTAGE)(id, ...rest),
    )
    expect(ran.slice(-2)).toEqual([WITHOUT, WITHOUT])
    expect(row(LATER)).toMatchObject({ state: 'survived', findings: [] })
    expect(row(`${EARLIER}-later`)).toMatchObject({ finding: 'outage', confirmed: true, fault: 'partition' })
    expect(`${row(`${EARLIER}-later`).name}`).toBe('Some time after “payments doesn’t answer”')
  })

  it('is tried with two earlier faults at most: the last one, and one on the same service', async () => {
    const only = ['payments-silent', 'stock-silent', 'orders-silent', 'stock-down', 'payments-slow']
    const draw: Draw = (id, _, __, used) => (id === 'payments-slow' && used ? OUTAGE : undefined)
    const { variants } = await checkedUp('shop', draw, { only })
    expect(variants.filter((one) => one.includes(' after '))).toEqual([
      'payments-slow after payments-silent, stock-down',
    ])
  })

  it('stays a lost write if the earlier faults alone only degrade the service later', async () => {
    const draw: Draw = (id, _, plan, used) =>
      plan.title.includes('Some time after')
        ? { values: { availability: 0.9 } }
        : id === 'slow-leader' && (used || plan.timeline.length > 1)
          ? LOSS
          : {}
    const { row, result } = await checkedUp('etcd', draw, { only: ['power-cut', 'slow-leader'] })
    expect(row('power-cut-later')).toMatchObject({ finding: 'degraded', confirmed: true })
    expect([row('slow-leader').finding, result.answer]).toEqual(['lost-writes', 'failed'])
  })

  it('can follow a power cut of the whole cluster', async () => {
    const draw: Draw = (id, _, plan, used) => (id === 'slow-leader' && (used || plan.timeline.length > 1) ? LOSS : {})
    const { row } = await checkedUp('etcd', draw, { only: ['power-cut', 'slow-leader'] })
    expect(row('slow-leader').findings).toMatchObject([{ confirmed: true, after: ['crash-leader', 'power-cut'] }])
  })
})

describe('an experiment whose runs tell nothing', () => {
  const ofEarlier = (draw: (round: number) => Drawn | false) =>
    checkedUp('shop', (id, round) => (id === EARLIER && draw(round)) || undefined, {
      only: [EARLIER, LATER],
      keepsSystems: false,
    })

  it.each([
    ['the system was bad before the fault', BAD_BEFORE],
    ['the computer was busy', { valid: false }],
  ])('gets a last try at the end if %s', async (_, drawn) => {
    const { variants, result } = await ofEarlier((round) => round < 2 && drawn)
    expect(variants.slice(-2)).toEqual([LATER, EARLIER])
    expect(result.answer).toBe('passed')
  })

  it('gets none if its fault has twice had no effect', async () => {
    const { row, result } = await ofEarlier(() => ({ notShown: 'it was weaker' }))
    expect([row(EARLIER).state, row(EARLIER).runs.length, result.answer]).toEqual(['unknown', 2, 'open'])
  })

  it('ends after two runs if this computer can’t send its load, which leaves the answer as it is', async () => {
    const tooSlow = { valid: false, more: { fidelity: { gates: [{ passed: false }] } } } as Drawn
    const { variants, row, result } = await checkedUp('shop', (id) => (id === 'spike' ? tooSlow : {}), {
      only: ['*spike', LATER],
    })
    expect(variants.filter((one) => one === 'spike')).toHaveLength(2)
    expect([row('spike').state, result.answer]).toEqual(['not-exercised', 'passed'])
  })

  it('does not use up the three chances of a finding', async () => {
    const { row } = await ofEarlier((round) => [OUTAGE, BAD_BEFORE, {}, OUTAGE][round]!)
    expect(row(EARLIER).findings).toMatchObject([{ confirmed: true, seen: 2, of: 3 }])
  })
})

it.each([
  ['ticket-shop', ['deploy', 'starts', 'restarts', 'spike', 'db-silent']],
  ['etcd', ['leader', 'rolling']],
])('each experiment of %s can follow earlier ones in one plan', async (system, only) => {
  const late: Drawn = { values: { 'recovery.from_heal': 100_000 }, backMs: 100 }
  // Every other system stays fit, so that there are earlier faults.
  const draw: Draw = (id, _, __, used) => (used && used.length > 1 && id !== 'crash-leader' ? late : undefined)
  const { result, variants } = await checkedUp(system, draw, { only })
  const unconfirmed = result.rows.filter(({ findings }) => findings[0]?.only_warm).map(({ id }) => id)
  expect(unconfirmed.length).toBeGreaterThan(2)
  expect(unconfirmed.filter((id) => !variants.some((one) => one.startsWith(`${id} after `)))).toEqual([])
})

it('two runs that have missed different limits confirm nothing', async () => {
  const misses = [{ 'response.p90 order': 2_500 }, { 'availability view': 0.5 }, {}]
  const { row } = await ofPair(ifLater((_, round) => ({ values: misses[round] })))
  expect(row(LATER).findings).toMatchObject([{ finding: 'degraded', confirmed: false, of: 3 }])
})

it.each([
  [{ recovery_ms: 2_000, limit_ms: 13_000 }, 'survived'],
  [undefined, 'unknown'],
])('a recovery too brief to time counts only if the run has ended steady: %j', async (ended_early, state) => {
  const { row } = await ofPair(ifLater(() => ({ values: { 'recovery.from_heal': 'unknown' }, more: { ended_early } })))
  expect(row(LATER).state).toBe(state)
})

it.each([true, false])(
  'a crash that only a filled store suffers from is confirmed after a longer load: %s',
  async (comes) => {
    const draw: Draw = (id, _, plan, used) =>
      id === 'cache-down' && (used || (comes && plan.timeline[0]!.atMs)) ? STUCK : {}
    const row = (await checkedUp('shop', draw, { only: ['cache-down'] })).row('cache-down')
    expect([row.confirmed, row.plan!.includes('at: 15s'), `${row.sentence}`.includes('more of load')]).toEqual([
      comes,
      comes,
      comes,
    ])
    expect(row.findings[0]).not.toHaveProperty('after')
  },
)

it.each([
  ['single-point', true],
  ['survived', false],
])('a worker is %s as a fresh system shows it', async (state, hurtsAlways) => {
  const draw: Draw = (id, _, __, used) => (id === 'mailer-dies' && (used || hurtsAlways) ? { backMs: 100 } : undefined)
  const { row } = await checkedUp('ticket-shop', draw, { only: ['mailer-dies'] })
  expect(row('mailer-dies')).toMatchObject({ state, runs: { length: 2 } })
})

it('an experiment that could not be judged stays so if the budget has no time for its last try', async () => {
  const draw: Draw = (id) => (id === EARLIER ? BAD_BEFORE : undefined)
  const { row, result } = await checkedUp('shop', draw, { only: [EARLIER, LATER], budgetMs: 58_000 })
  expect(row(EARLIER)).toMatchObject({ state: 'unknown', runs: { length: 2 } })
  expect(result.answer).toBe('open')
})

it('an outage whose length no limit has measured is not said to have lasted 0 ms', async () => {
  const draw: Draw = (id) => (id === 'orders-starts-without-stock' ? { backMs: 9_000 } : undefined)
  const { row } = await checkedUp('shop', draw, { only: ['orders-starts-without-stock'] })
  expect(`${row('orders-starts-without-stock').sentence}`).toContain('Service was back after 9')
})

it.each([
  ['could not', [true, true]],
  ['could', [false, false]],
])('half the spike is tried for twice as long if this computer %s send the whole', async (can, expected) => {
  const busy = { valid: false, more: { fidelity: { gates: [{ passed: false }] } } } as Drawn
  const usual = { more: { goodput: { asked_per_s: 45 } } } as Drawn
  const draw: Draw = (id) => (id === 'spike' && can === 'could not' ? busy : usual)
  const { variants, plans } = await checkedUp('shop', draw, { only: [] })
  const isLonger = plans.some(({ timeline }) => timeline[0]?.forMs === 8_000)
  expect([variants.includes('spike-lower'), isLonger]).toEqual(expected)
})
