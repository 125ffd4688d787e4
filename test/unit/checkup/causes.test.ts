/** One run that breaks many links names each weakness at its place, and one cause is one entry, whatever has shown it. */
import { describe, expect, it } from 'vitest'
import type { CheckupRow } from '@shared/checkup/checkup'
import type { Weakness } from '@shared/checkup/weaknesses'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { ExpectationResult, Report } from '@shared/run/report'
import { batteryOf } from '../../../src-main/checkup/battery'
import type { Experiment, FaultKeys } from '../../../src-main/checkup/experiments/experiment'
import type { ExperimentRuns } from '../../../src-main/checkup/rows'
import { diagnosisOf } from '../../../src-main/checkup/weaknesses/weaknesses'
import { checkedUp, examined } from './drawn'
import { CALLS, drawnOf, failed, inOtherOrders, LATE, PAYING, REFUSED, type Shown, UNANSWERED } from './shop-runs'

const { text, plan: shop, systems } = await examined('shop')
const model = (await checkedUp('shop', (id) => drawnOf(id, {}), { only: ['payments-down'] })).runs.at(-1)!
const CACHING = 'stock->cache'

interface Trial extends Omit<Shown, 'values'> {
  /** the id of an experiment of the shop, or the faults of one on many links */
  of: string | FaultKeys[]
  missed: Partial<ExpectationResult>[]
}

/** Diagnoses experiments that have had the same run twice. @param worker a service that counts as a worker */
function diagnosed(trials: Trial[], known: Weakness[] = [], worker?: string): Weakness[] {
  const services = shop.cluster.services.map((one) => (one.name === worker ? { ...one, isWorker: true as const } : one))
  const plan = { ...shop, cluster: { ...shop.cluster, services } }
  const control = { ...model.report, ...drawnOf('none', {}).more }
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, control, timeouts: CALLS }
  const attempts = trials.map(({ of, missed, ...shown }) => {
    const experiment =
      typeof of === 'string'
        ? batteryOf(shop).find(({ id }) => id === of)!
        : ({
            ...{ id: 'all', name: 'All', service: null, demand: { kind: 'recovery' } },
            entries: of.map((keys, at) => ({ id: at === 0 ? 'all' : `all-${at}`, keys })),
          } as unknown as Experiment)
    const { id } = experiment
    const report = {
      ...{ ...model.report, continues: undefined, aftermath: [], ...drawnOf(id, shown).more },
      faults: [{ ...model.report.faults[0]!, id, onset_ms: 3_000, restored_not_before_ms: 19_000 }],
      expectations: missed.map((one) => ({ fault: id, expected: '', observed: 13_000, held: false, ...one })),
    } as unknown as Report
    const runs = [1, 2].map(() => ({ ...model, report }))
    return { id, experiment, basis, runs, skipped: null } as unknown as ExperimentRuns
  })
  const rows = attempts.map(({ id }) => ({ id, state: 'found', sentence: '' }) as CheckupRow)
  const conclude = () => diagnosisOf(attempts, rows, basis, known).weaknesses!
  const weaknesses = conclude()
  for (const other of inOtherOrders(conclude)) expect(other).toEqual(weaknesses)
  expect(weaknesses.filter(({ link, service }) => !link && !service)).toEqual([])
  return weaknesses
}

const idsOf = (...given: Parameters<typeof diagnosed>): string[] =>
  diagnosed(...given)
    .map(({ id }) => id)
    .sort()

const known = (id: string, link: string, more: Partial<Weakness> = {}): Weakness => ({
  ...{ id, kind: id.split(':')[0] as Weakness['kind'], title: 'Known', sentence: 'Seen.', run: 'r', confirmed: true },
  ...{ finding: 'degraded', shown_by: [{ row: id, finding: 'degraded' }], requests: ['order'] },
  ...{ link, service: link.split('->')[0]!, retest: { kind: 'timeouts', links: [link], requests: [] }, ...more },
})

const NO_RECOVERY = { metric: 'recovery.from_heal' }
const OUTAGE: FaultKeys[] = [{ fault: 'partition', mode: 'refuse', target: `${PAYING}, ${CACHING}, orders->stock` }]
const silence = (link: string, more = {}) => {
  const [service, called] = link.split('->')
  return { kind: 'stopped-calling', service, called, at_ms: 3_400, again_ms: null, ...more } as const
}
const exit = (service: string, more = {}) =>
  ({ kind: 'exited', service, node: service, at_ms: 3_200, code: 1, by_lab: false, back_ms: null, ...more }) as const
const logged = (service: string, place: string) =>
  ({ kind: 'logged', service, at_ms: 3_200, text: 'Error: x', trace: { service, error: 'Error: x', place } }) as const
const stuck = (facts: Shown['facts'], requests: object, more: Partial<Trial> = {}): Trial => ({
  ...{ of: OUTAGE, missed: [NO_RECOVERY], facts, after: { requests }, ...more },
})

describe('a run that breaks many links', () => {
  it('names each stuck link with its own requests', () => {
    const trial = stuck([silence(PAYING), silence(CACHING)], { order: REFUSED, browse: UNANSWERED })
    expect(diagnosed([trial])).toMatchObject([
      { id: `blocked:${CACHING}`, link: CACHING, requests: ['browse'] },
      { id: `never-calls-again:${PAYING}`, link: PAYING, requests: ['order'], retest: { experiment: 'all' } },
    ])
  })

  it('blames no link that is silent because its request fails at an earlier one', () => {
    const both = stuck([silence(PAYING), silence('orders->stock')], { order: REFUSED })
    expect(idsOf([both])).toEqual(['never-calls-again:orders->stock'])
    const after = { requests: { order: REFUSED }, links: { 'orders->stock': { failed: 45 } } }
    expect(idsOf([stuck([silence(PAYING)], {}, { after })])).toEqual(['no-recovery:all'])
  })

  it('names a dead process beside a stuck link, and blames no link for the dead one', () => {
    const facts = [exit('orders'), silence('gateway->orders'), silence(CACHING)]
    const trial = stuck(facts, { order: REFUSED, view: REFUSED, browse: REFUSED })
    expect(diagnosed([trial])).toMatchObject([
      { id: 'died:orders@all', service: 'orders', requests: ['order', 'view'] },
      { id: `never-calls-again:${CACHING}`, requests: ['browse'] },
    ])
  })

  it('blames the deepest of the links on which calls wait', () => {
    const of = [{ fault: 'dead-connections', target: `gateway->orders, ${PAYING}` }]
    const facts = [silence('gateway->orders', { waiting: 9 }), silence(PAYING, { waiting: 9 })]
    expect(idsOf([stuck(facts, { order: UNANSWERED }, { of })])).toEqual([`dead-connections:${PAYING}`])
  })

  it('names the fault of each deployment at its service', () => {
    const of = ['orders', 'stock', 'gateway'].map((target) => ({ fault: 'rolling-restart', target }))
    const missed = [
      { metric: 'shutdown.killed', places: ['orders', 'gateway'] },
      { metric: 'shutdown.dropped', places: ['orders'] },
      ...['all', 'all-1'].map((fault) => ({ metric: 'failures', fault })),
    ]
    expect(idsOf([{ of, missed }])).toEqual([
      ...['drops-in-deployment:stock', 'ignores-stop:gateway', 'ignores-stop:orders', 'no-drain:orders'],
    ])
  })

  it('leaves its vague entry to an experiment that names the link', () => {
    const dead = stuck([exit('orders')], { order: REFUSED })
    const [only, ...others] = diagnosed([dead, { ...dead, of: 'payments-down' }])
    expect([only!.id, only!.shown_by.map(({ row }) => row), others]).toEqual([
      `died:${PAYING}`,
      ['payments-down', 'all'],
      [],
    ])
  })
})

it.each([
  ['grpc', 0, `dead-connections:${PAYING}`],
  ['grpc', 1, 'no-recovery:all'],
  [undefined, 0, 'no-recovery:all'],
])('calls that were given up on %s with %d new connections give %s', (protocol, connections, id) => {
  const period = { given_up: 40, connections }
  const shown = { links: { [PAYING]: period }, after: { requests: { order: REFUSED }, links: { [PAYING]: period } } }
  const links = drawnOf('all', shown).more!.links!.map((one) => ({ ...one, protocol }))
  const of = [{ fault: 'dead-connections', target: PAYING }]
  expect(idsOf([{ of, missed: [NO_RECOVERY], ...shown, more: { links } as Report }])).toEqual([id])
})

describe('a request that doesn’t call the broken service', () => {
  const suffers = (of: string, requests: NonNullable<Shown['requests']>, links: Shown['links'] = {}): Trial => ({
    ...{ of, requests, links, missed: Object.keys(requests).map((op) => ({ metric: 'availability', op })) },
  })
  const STARVED = { ...UNANSWERED, response_ms: { p50: 2_000, p99: 2_000, max: 2_000 } }
  const blamed = (trial: Trial) => diagnosed([trial]).map(({ id, link }) => `${id} ${link}`)

  it('is crowded out by the link that holds the pool', () => {
    expect(blamed(suffers('payments-slow', { view: LATE }))).toEqual([`crowds-out:payments ${PAYING}`])
    expect(blamed(suffers('payments-slow', { view: STARVED, browse: STARVED }))).toEqual([
      'crowds-out:orders gateway->orders',
    ])
    expect(diagnosed([suffers('payments-slow', { browse: STARVED })])[0]!.other_ids).toEqual(['crowds-out:payments'])
  })

  it('is not crowded out in front if its own calls have waited', () =>
    expect(blamed(suffers('payments-slow', { browse: STARVED }, { 'gateway->stock': { waited_ms: 1_900 } }))).toEqual([
      `crowds-out:payments ${PAYING}`,
    ]))

  it('has one weakness if it also fails while no call waits', () =>
    expect(diagnosed(['payments-silent', 'payments-down'].map((id) => suffers(id, { view: REFUSED })))).toMatchObject([
      { id: 'spreads:payments', service: 'orders', other_ids: ['crowds-out:payments'] },
    ]))
})

describe('a symptom that single requests explain', () => {
  const [hang, fail] = ['response.p90', 'availability'].map((metric) => ({ metric, op: 'order' }))
  const [calls, early, abandoned] = ['calls', 'early_retries', 'abandoned_calls'].map((metric) => ({
    metric,
    link: PAYING,
  }))
  const NEED = known('hard-dependency:payments', PAYING, { is_expected: true })
  const ALL = [
    ...['long-wait', 'head-only-timeout', 'inner-timeout', 'retry-storm', 'retry-after-ignored'].map((kind) =>
      known(`${kind}:${PAYING}`, PAYING),
    ),
    known(`long-wait:${CACHING}`, CACHING, { requests: ['browse'] }),
    known(`fallback-gap:${CACHING}`, CACHING, { requests: ['browse'], other_ids: ['fallback-gap:cache-failing'] }),
    NEED,
  ]
  const browse = { metric: 'availability', op: 'browse' }

  it.each([
    ['payments-silent', hang, UNANSWERED, `long-wait:${PAYING}`],
    ['payments-stalled', hang, UNANSWERED, `head-only-timeout:${PAYING}`],
    ['payments-stalled', abandoned, REFUSED, `inner-timeout:${PAYING}`],
    ['payments-failing', calls, REFUSED, `retry-storm:${PAYING}`],
    ['payments-throttled', early, REFUSED, `retry-after-ignored:${PAYING}`],
    ['payments-silent', fail, UNANSWERED, 'hard-dependency:payments'],
    ['cache-slow', browse, LATE, `long-wait:${CACHING}`],
    ['cache-failing', browse, REFUSED, `fallback-gap:${CACHING}`],
  ])('in %s, %j belongs to that weakness', (of, symptom, impact, id) => {
    const weaknesses = diagnosed([{ of, missed: [symptom!], requests: { order: impact, browse: impact } }], ALL)
    const own = ALL.find((one) => one.id === id)!
    expect(weaknesses.filter((one) => one.shown_by.some(({ row }) => row === of))).toEqual([
      { ...own, shown_by: [...own.shown_by, { row: of, finding: 'degraded' }] },
    ])
    expect(weaknesses).toHaveLength(ALL.length)
  })

  it('is named by itself if they explain it only for another link, request or fault', () => {
    const named = (of: string, symptom: object, others: Weakness[]) =>
      idsOf([{ of, missed: [symptom], requests: { order: REFUSED, browse: REFUSED } }], others)
    expect(named('payments-silent', hang!, [ALL[5]!])).toContain('degraded:payments-silent')
    expect(named('payments-down', fail!, [{ ...NEED, requests: ['view'] }])).toContain('degraded:payments-down')
    expect(named('cache-down', browse, ALL)).toContain('degraded:cache-down')
  })
})

describe('a cause that two sources show', () => {
  const crash = known(`died:${PAYING}`, PAYING, { finding: 'no-recovery' })

  it('is one crash, with the words of the facts and the trace of the load', () =>
    expect(diagnosed([stuck([exit('orders'), logged('orders', 'a.js:1')], { order: REFUSED })], [crash])).toMatchObject(
      [{ id: crash.id, title: 'Known', retest: { kind: 'timeouts' }, logged: { place: 'a.js:1' } }],
    ))

  it('is checked again by single requests and by the load', () => {
    const [both] = diagnosed([stuck([exit('orders'), logged('orders', 'a.js:1')], { order: REFUSED })], [crash])
    expect(both).toMatchObject({ retest: { kind: 'timeouts' }, other_retests: [{ kind: 'load' }] })
  })

  it('is two crashes if their traces lead to different lines, or one is for lack of memory', () => {
    const elsewhere = { ...crash, logged: { service: 'orders', error: 'Error: y', place: 'b.js:2' } }
    expect(idsOf([stuck([exit('orders'), logged('orders', 'a.js:1')], {})], [elsewhere])).toHaveLength(2)
    expect(idsOf([stuck([exit('orders', { out_of_memory: true })], {})], [crash])).toHaveLength(2)
  })

  it('is one worker that never reconnects', () => {
    const idle: Trial = { of: OUTAGE, missed: [{ metric: 'workers.resumed', places: [PAYING, 'orders->stock'] }] }
    expect(diagnosed([idle], [known(`stuck-worker:${PAYING}`, PAYING)], 'orders')).toMatchObject([
      { id: `stuck-worker:${PAYING}`, other_ids: expect.arrayContaining(['stuck-worker:orders@all']) },
    ])
  })

  it('is one caller that stops calling, but not one with a caller of another link', () => {
    const trial = stuck([silence(PAYING)], { order: UNANSWERED }, { of: 'payments-down' })
    expect(idsOf([trial], [known(`never-calls-again:${PAYING}`, PAYING)])).toEqual([`never-calls-again:${PAYING}`])
    expect(idsOf([trial], [known('never-calls-again:orders->stock', 'orders->stock')])).toHaveLength(2)
  })

  it('is one caller that stops calling, also if its connections have died', () => {
    const of = [{ fault: 'dead-connections', target: PAYING }]
    const trial = stuck([silence(PAYING, { waiting: 9 })], { order: UNANSWERED }, { of })
    expect(diagnosed([trial], [known(`blocked:${PAYING}`, PAYING)])).toMatchObject([
      { id: `blocked:${PAYING}`, other_ids: [`dead-connections:${PAYING}`] },
    ])
  })

  const searched = (kind: 'lost-writes' | 'done-twice', fault: string, link: string, request = 'order') =>
    known(`${kind}:${request}:${link}:${fault}`, link, {
      ...{ finding: kind, requests: [request] },
      retest: {
        kind: 'call-by-call',
        request,
        faults: [{ fault, link, call: 'POST /', nth: 1 }],
      } as Weakness['retest'],
    })
  const violated = (of: string, ms: number, more = {}): Trial => {
    const around = [{ faults: [], when: null, violations: 9, first_ms: ms, last_ms: ms + 500 }]
    const checks = [
      { name: 'stay', kind: 'effect', each: 'order', verdict: 'violated', summary: 'lost', around, ...more },
    ]
    const facts = of.endsWith('down') ? [exit(of.split('-')[0]!, { by_lab: true, back_ms: 6_000 })] : []
    return { of, facts, missed: [{ metric: 'check', check: 'stay', observed: 'violated' }], more: { checks } as Report }
  }
  const RESTART = searched('lost-writes', 'restart-callee', PAYING)

  it.each<[string, Trial, Weakness, string, string?]>([
    ['a restart', violated('payments-down', 1_000), RESTART, 'lost-writes:stay@payments'],
    [
      'a lost call',
      violated('payments-failing', 4_000),
      searched('lost-writes', 'lost-call', PAYING),
      'lost-writes:stay@payments',
    ],
    [
      'a killed worker',
      violated('orders-down', 2_000),
      searched('lost-writes', 'kill-before', PAYING),
      'lost-jobs:orders',
      'orders',
    ],
    [
      'a retry',
      violated('payments-slow', 4_000, { doubled: true }),
      searched('done-twice', 'lost-answer', PAYING),
      'done-twice:stay',
    ],
  ])('is one damage to the data by %s', (_, trial, found, id, worker) =>
    expect(diagnosed([trial], [found], worker)).toMatchObject([{ id: found.id, title: 'Known', other_ids: [id] }]),
  )

  it.each<[string, Trial, Weakness]>([
    ['of another request', violated('payments-down', 1_000), searched('lost-writes', 'restart-callee', PAYING, 'view')],
    ['in another service', violated('stock-down', 1_000), RESTART],
    ['after the exit', violated('payments-down', 4_000), RESTART],
    ['before the exit', violated('payments-down', 1_000), searched('lost-writes', 'lost-call', PAYING)],
  ])('is not assumed for a loss %s', (_, trial, found) => expect(idsOf([trial], [found])).toHaveLength(2))

  it.each([
    [404, RESTART, 1],
    [404, searched('lost-writes', 'lost-call', PAYING), 1],
    [404, searched('lost-writes', 'lost-call', CACHING), 2],
    [401, RESTART, 2],
  ])('takes a %d after a restart for the loss of a write to that service: %#', (status, found, entries) => {
    const requests = { order: failed(`${status}`, status) }
    const by_request = [{ name: 'order', errors: [{ error: `${status}`, status, requests: 45 }] }]
    const facts = [exit('payments', { by_lab: true, back_ms: 4_000 })]
    const trial = stuck(facts, requests, { of: 'payments-deploy', more: { by_request } as Report })
    const weaknesses = diagnosed([trial], [found])
    expect(weaknesses.flatMap(({ id, other_ids = [] }) => [id, ...other_ids])).toContain('forgets:payments')
    expect(weaknesses).toHaveLength(entries)
  })

  it('is one wrong answer for the facts, the search and a load', () => {
    const wrong = { finding: 'wrong-answers' } as const
    const found = {
      ...searched('lost-writes', 'lost-call', PAYING),
      ...wrong,
      id: 'wrong-answers:order',
      kind: wrong.finding,
    }
    const trial = {
      of: 'payments-failing',
      requests: { order: REFUSED },
      missed: [{ metric: 'wrong_answers', op: 'order' }],
    }
    expect(diagnosed([trial], [known('wrong-answers:payments', PAYING, wrong), found])).toMatchObject([
      { id: found.id, other_ids: ['wrong-answers:payments'], shown_by: { length: 3 } },
    ])
  })

  it('is one wrong answer if the facts blame an outer caller for it', () => {
    const wrong = { finding: 'wrong-answers', kind: 'wrong-answers' } as const
    const found = { ...searched('lost-writes', 'lost-call', PAYING), ...wrong, id: 'wrong-answers:order' }
    const outer = known('wrong-answers:orders', 'gateway->orders', { ...wrong, other_ids: ['wrong-answers:payments'] })
    expect(diagnosed([], [outer, found])).toMatchObject([{ id: found.id }])
  })

  it('joins no two findings of the search, although a check misses the writes of both', () => {
    const both = [RESTART, searched('lost-writes', 'lost-call', PAYING)]
    const weaknesses = diagnosed([violated('payments-down', 3_000)], both)
    expect(weaknesses.map(({ shown_by }) => shown_by.length)).toEqual([2, 2])
  })
})

describe('a service that exits at its start while a dependency is down', () => {
  const killed = exit('orders', { by_lab: true, at_ms: 3_000, back_ms: 7_000 })
  const exited = exit('orders', { at_ms: 3_500, back_ms: 7_000 })
  const EXITS = { metric: 'exits', places: ['orders'] }

  it.each<[string, Shown['facts'], Partial<ExpectationResult>[], true?]>([
    ['is expected if it works once it is started again', [exited], [EXITS], true],
    ['is a discovery if it can serve without it', [exited], [EXITS, { metric: 'startup.time', held: true }]],
    ['is a discovery if its restart policy gives up', [exited, { ...exited, at_ms: 3_900 }], [EXITS]],
    ['is a discovery if it stays down', [{ ...exited, back_ms: null }], [{ ...EXITS, metric: 'exits.final' }]],
  ])('%s', (_, facts, missed, isExpected) => {
    const found = diagnosed([{ of: 'orders-starts-without-payments', facts: [killed, ...facts!], missed }])
    expect(found.map(({ id, is_expected }) => [id, is_expected])).toEqual([[`no-start:${PAYING}`, isExpected]])
  })
})

it('a few failures of a bystander are named by their symptom', () => {
  const trial = { of: 'payments-slow', requests: { view: failed('late', undefined, 41) } }
  expect(idsOf([{ ...trial, missed: [{ metric: 'availability', op: 'view' }] }])).toEqual(['degraded:payments-slow'])
})
