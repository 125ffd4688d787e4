/** The order of a check-up's runs, its estimate, and its time budget. */
import { describe, expect, it } from 'vitest'
import { previewCheckup } from '../../../src-main/checkup/checkups'
import { checkedUp, type Draw, type Drawn, endMsOf, examined } from './drawn'

const STUCK: Drawn = { values: { 'recovery.from_heal': 20_000 }, backMs: 23_000 }
const only = ['payments', 'stock', 'orders'].flatMap((name) => [`${name}-silent`, `${name}-down`, `${name}-failing`])

describe('the order', () => {
  it('begins with single requests, and a load that fails without a fault ends only the load', async () => {
    const draw: Draw = (id) => (id === 'no-fault' ? { values: { availability: 0.5 } } : {})
    const { runs, row } = await checkedUp('shop', draw)
    expect([...new Set(runs.map(({ variant }) => variant))]).toEqual(['timeouts', 'call-by-call', 'no-fault'])
    expect([row('timeouts').state, row('call-by-call').state]).toEqual(['survived', 'survived'])
  })

  it('of a recheck has only the retests, and no load unless one needs it', async () => {
    const faults = [{ link: 'orders->payments', call: 'POST /charges', nth: 1, fault: 'lost-answer' as const }]
    const again = [
      { weakness: 'a', retest: { kind: 'timeouts' as const, links: ['orders->payments'], requests: ['order'] } },
      { weakness: 'b', retest: { kind: 'call-by-call' as const, request: 'order', faults } },
    ]
    const { allPlans, result } = await checkedUp('shop', undefined, { again })
    expect(allPlans).toMatchObject([
      { timeouts: { links: ['orders->payments'], requests: ['order'] } },
      { callByCall: { faults } },
    ])
    expect(result.answer).toBe('passed')
  })

  it('gives every dependency its likeliest experiment before any gets a rarer one', async () => {
    const { variants } = await checkedUp('shop', undefined, { only })
    const kinds = variants.slice(1).map((one) => one.split('-')[1])
    expect(kinds).toEqual(['silent', 'down', 'failing'].flatMap((kind) => Array(3).fill(kind)))
  })

  it('is that of the preview', async () => {
    const { variants } = await checkedUp('etcd')
    const announced = previewCheckup(await examined('etcd')).experiments.map(({ id }) => id)
    // The runs show that this one is pointless.
    expect(announced.filter((id) => id !== 'slow-leader-long')).toEqual(variants)
  })

  it('lets the services take turns within a rank', async () => {
    const set = ['payReplicas=3']
    const { variants } = await checkedUp('shop', undefined, { only: ['dies'], set })
    expect(variants.indexOf('gateway-dies')).toBeLessThan(variants.indexOf('payments3-dies'))
  })

  it('follows from the stored runs alone', async () => {
    const draw: Draw = (id) => (id === 'payments-down' ? STUCK : undefined)
    const whole = await checkedUp('shop', draw, { only })
    const continued = await checkedUp('shop', draw, { only, stored: whole.runs.slice(0, 6) })
    expect(continued.variants).toEqual(whole.variants)
    expect(continued.result.rows.map(({ state }) => state)).toEqual(whole.result.rows.map(({ state }) => state))
  })

  it('waits 12 s at most for a replica to be replaced, because there is no election', async () => {
    const never: Draw = (id, _, plan) =>
      id === 'payments1-dies' ? { backMs: Number(plan.timeline[0]!.forMs) + 300 } : {}
    const { variants } = await checkedUp('shop', never, { only: ['payments1-dies'], set: ['payReplicas=2'] })
    expect([...new Set(variants)]).toEqual(['no-fault', 'payments1-dies', 'payments1-dies for 12s'])
  })
})

describe('an experiment that follows from earlier runs', () => {
  const LONG = 'slow-leader-long'

  it('can be selected alone, and comes after those that it needs', async () => {
    const draw: Draw = (id) => (id === 'crash-leader' ? { electedMs: 500 } : undefined)
    const { variants } = await checkedUp('etcd', draw, { only: [LONG] })
    expect(variants).toEqual(['no-fault', 'crash-leader', 'slow-leader', LONG])
  })

  it('still runs if those have told nothing', async () => {
    const draw: Draw = (id) => (id === 'slow-leader' ? { notShown: 'it was weaker' } : undefined)
    const { row } = await checkedUp('etcd', draw, { only: [LONG] })
    expect([row('slow-leader').state, row(LONG).state]).toEqual(['unknown', 'survived'])
  })

  it('does not follow from what only a warm system has shown', async () => {
    const runsAfter = async (isShown: (used?: string[]) => boolean) => {
      const draw: Draw = (id, _, __, used) =>
        id === 'crash-leader' ? { electedMs: 500 } : id === 'slow-leader' && isShown(used) ? STUCK : undefined
      return (await checkedUp('etcd', draw, { only: ['slow-leader'] })).variants.includes(LONG)
    }
    const cases = [() => false, (used?: string[]) => used !== undefined, () => true]
    expect(await Promise.all(cases.map(runsAfter))).toEqual([true, true, false])
  })

  it('that they make pointless runs only if a pattern has selected nothing else', async () => {
    expect((await checkedUp('etcd', undefined, { only: [LONG] })).row(LONG).state).toBe('survived')
    expect((await checkedUp('etcd', undefined, { only: ['slow'] })).row(LONG)).toBeUndefined()
  })
})

describe('the estimate', () => {
  const everyThird: Draw = (id) => (id.startsWith('payments') ? STUCK : undefined)

  it.each([2_000, 20_000])(
    'is near the real time after a third of the runs, with a start of %d ms',
    async (startMs) => {
      const { agendas, runs } = await checkedUp('shop', everyThird, { only, startMs })
      const at = Math.ceil(runs.length / 3)
      const ratio = agendas[at]!.leftMs! / (endMsOf(runs.at(-1)!) - endMsOf(runs[at - 1]!))
      expect(ratio).toBeGreaterThan(0.7)
      expect(ratio).toBeLessThan(1.3)
    },
  )

  it('grows with the start time as soon as one run has shown it', async () => {
    const after = async (startMs: number) =>
      (await checkedUp('shop', undefined, { only, startMs, stopAfter: 2 })).agendas
    const [quick, slow] = [await after(2_000), await after(20_000)]
    expect(slow[0]!.leftMs).toBe(quick[0]!.leftMs)
    expect(slow[1]!.leftMs! - quick[1]!.leftMs!).toBeGreaterThan(3 * 18_000)
  })

  it('before any run counts each experiment with its own length, and the confirmations to expect', async () => {
    const of = async (id: string) => previewCheckup(await examined('etcd', { only: [id] }))
    const [short, long] = [await of('freeze-leader'), await of('rolling-restart')]
    expect(long.durationMs - short.durationMs).toBeGreaterThanOrEqual(3_000)
    expect(short.expectedMs).toBeGreaterThan(short.durationMs)
  })
})

describe('a time budget', () => {
  const budgetMs = 60_000

  it('keeps the likeliest experiments, and says what it left out', async () => {
    const { result, row, runs, agendas, variants } = await checkedUp('shop', undefined, { only, budgetMs })
    expect(endMsOf(runs.at(-1)!)).toBeLessThanOrEqual(budgetMs)
    expect(agendas[0]!.leftMs).toBeLessThanOrEqual(budgetMs)
    expect(result).toMatchObject({ end: 'COMPLETED', answer: 'passed' })
    expect(row('stock-silent').state).toBe('survived')
    expect(result.left_out).toContain('stock-failing')
    expect(row('stock-failing').state).toBe('not-tried')
    expect(`${row('stock-failing').sentence}`).toMatch(/^Left out: the time budget/)
    const [tried, left] = [variants.length - 1, result.left_out!.length]
    expect(tried + left).toBe(only.length)
    expect(`${result.summary}`).toMatch(new RegExp(`survived ${tried} of ${tried} faults\\..* left out ${left} faults`))
  })

  it.each([45_000, 60_000, 75_000, 90_000])('of %d ms is kept, whichever experiment finds something', async (ms) => {
    for (const stuck of (await checkedUp('shop', undefined, { only, budgetMs: ms })).variants.slice(1)) {
      const { row, runs, result } = await checkedUp('shop', (id) => (id === stuck ? STUCK : {}), { only, budgetMs: ms })
      expect(endMsOf(runs.at(-1)!)).toBeLessThanOrEqual(ms)
      expect([row(stuck).finding, result.answer]).toEqual(['no-recovery', row(stuck).confirmed ? 'failed' : 'open'])
    }
  })

  it('that allows no fault gives no answer', async () => {
    const { result, runs } = await checkedUp('shop', undefined, { only, budgetMs: 1_000 })
    expect([runs.length, result.answer, result.left_out!.length]).toEqual([1, 'open', only.length + 1])
    expect(`${result.summary}`).toContain(`left out ${only.length} faults`)
  })

  it('that is raised adds only the runs that were left out', async () => {
    const first = await checkedUp('shop', undefined, { only, budgetMs })
    const { result, variants } = await checkedUp('shop', undefined, {
      only,
      budgetMs: 10 * budgetMs,
      stored: first.runs,
    })
    expect(variants).toHaveLength(only.length + 1)
    expect(result).not.toHaveProperty('left_out')
  })

  it('does not count a pause between two parts of a check-up', async () => {
    const { runs } = await checkedUp('shop', undefined, { only, stopAfter: 5 })
    const later = (iso: string) => new Date(Date.parse(iso) + 45_000).toISOString()
    const { report } = runs[4]!
    const paused = {
      ...runs[4]!,
      report: { ...report, started: later(report.started!), load_start: later(report.load_start!) },
    }
    const variantsAfter = async (stored: typeof runs) =>
      (await checkedUp('shop', undefined, { only, budgetMs, stored })).variants
    expect(await variantsAfter(runs.with(4, paused))).toEqual(await variantsAfter(runs))
  })

  it('gives single requests a share of it, and repeats them whole if it is raised', async () => {
    const first = await checkedUp('shop', undefined, { budgetMs: 30_000 })
    expect(first.allPlans[0]!.timeouts!.budgetMs).toBe(12_000)
    const { runs } = await checkedUp('shop', undefined, { stored: first.runs })
    expect(runs.filter(({ report }) => report.timeouts).map(({ variant }) => variant)).toEqual([
      'timeouts in 12s',
      'timeouts',
    ])
  })
})
