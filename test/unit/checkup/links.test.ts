/** Which experiments on links and under load a system gets after its first runs, and what they expect. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { LinkResult } from '@shared/run/figures/impact'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { CallTimeouts, Reaction } from '@shared/timeouts/timeouts'
import { batteryOf } from '../../../src-main/checkup/battery'
import type { EarlierResults } from '../../../src-main/checkup/experiments/experiment'
import { planOf } from '../../../src-main/checkup/plans'
import { selectExperiments } from '../../../src-main/checkup/selection'
import { checkedUp, examined } from './drawn'
import { FRAIL, NAMES, seenWith, type Shown, waiting } from './frail'

const { text, plan, systems } = await examined(FRAIL)

/** Returns an experiment with its plan, as `--only` would run it. */
function named(id: string, shown: Shown = {}) {
  const seen = seenWith(shown)
  const experiment = batteryOf(plan, seen).find((one) => one.id === id)!
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, ...seen }
  const { timeline, expect: limits } = parsePlan(planOf(experiment, basis), systems).plan!
  return {
    experiment,
    faults: timeline.map(({ fault, target, values }) => [fault, target.text, values['latency'] ?? values['rate']]),
    scopesOf: (metric: string) => limits.filter((one) => one.metric === metric).map(({ op, link }) => op ?? link),
    limitOf: (metric: string, link: string) => limits.find((one) => one.metric === metric && one.link === link)?.value,
  }
}

/** Returns the ids of the experiments that run under load without being named. */
const chosen = (shown: Shown = {}): string[] =>
  batteryOf(plan, seenWith(shown)).flatMap(({ id, entries, onlyIfNamed }) =>
    onlyIfNamed || entries.length === 0 ? [] : id,
  )

const paying = (call: Partial<CallTimeouts>, more: Shown = {}): Shown => ({ calls: { 'api->payments': call }, ...more })
const UNMEASURED: Shown = { unmeasured: ['api->payments', 'api->db'] }
const STUCK = { missed: [{ metric: 'recovery.from_heal' }] }
const reacting = (more: object): Reaction => ({
  attempts: 1,
  total: 1,
  pauses_ms: [],
  repeated_on: [],
  fallbacks: [],
  ...more,
})
const LASTS = reacting({ lasts: { watched_ms: 5_000 } })

it('a sound system gets a load only for what needs a crowd or time', () =>
  expect(chosen()).toEqual([
    ...['edge-deploy', 'api-deploy', 'payments-failing', 'payments-deploy', 'db-restarts', 'cache-restarts'],
    ...['all-dead-connections', 'all-stores-failing', 'all-restart', 'all-outage'],
    ...['spike', 'spike-with-delays', 'spike-with-errors'],
  ]))

it('every experiment can be named, whatever earlier runs have shown', () => {
  const idsAfter = (seen?: EarlierResults) => batteryOf(plan, seen).flatMap(({ id, members }) => (members ? [] : id))
  const broken = paying({ after: { reset: LASTS } }, { runs: { spike: STUCK, 'db-restarts': STUCK } })
  for (const shown of [{}, UNMEASURED, broken]) expect(idsAfter(seenWith(shown))).toEqual(idsAfter())
})

it('a link that single requests have not measured keeps its experiments', () => {
  const kinds = ['down', 'silent', 'slow', 'throttled', 'stalled', 'cut-short', 'garbled', 'too-late']
  expect(chosen(UNMEASURED)).toEqual(expect.arrayContaining([...kinds.map((kind) => `payments-${kind}`), 'db-errors']))
  expect(chosen(UNMEASURED)).not.toContain('cache-silent')
})

it('a request that uses none of the failing services of a group has to go on working', () =>
  expect(named('all-stores-failing').scopesOf('unavailability.longest')).toEqual(['pay', 'about']))

describe('bad answers', () => {
  it('are not tried on a link that no request uses', () => {
    expect(chosen({ unmeasured: ['api->backup'] }).filter((id) => id.startsWith('backup'))).toEqual([])
  })

  it('may make users wait for Retry-After, but may not be repeated early', () => {
    const { scopesOf } = named('payments-throttled')
    expect([scopesOf('early_retries'), scopesOf('response.p90')]).toEqual([['api->payments'], []])
  })

  it('that stall may leave no calls open for nobody', () => {
    expect(named('payments-stalled').scopesOf('abandoned_calls')).toEqual(['api->payments'])
    expect(named('api-stalled').scopesOf('abandoned_calls')).toEqual([]) // only users call edge
  })

  it('last longer if a cache keeps most calls from them', () => {
    expect(chosen({ ...UNMEASURED, usual: { 'api->payments': 1 } })).toContain('payments-prolonged')
    expect(chosen(UNMEASURED)).not.toContain('payments-prolonged')
  })

  it('of a database limit its statements and connections, but not those of another one', () => {
    const { limitOf } = named('db-errors')
    expect([limitOf('calls', 'api->db'), limitOf('connections', 'api->db')]).toEqual([7.5, 7.5])
    expect(limitOf('calls', 'api->cache')).toBeUndefined()
  })
})

it('an experiment that nobody has named leaves out the limits that single requests have judged', () => {
  const seen = seenWith(paying({ after: { error: reacting({ user: { is_wrong: true } }) } }))
  const limitsOf = (only: string[]): string[] => {
    const experiment = selectExperiments(plan, { only }, seen).experiments.find(({ id }) => id === 'payments-failing')!
    const written = planOf(experiment, { text, plan, description: null, faultMs: 3_000, ...seen })
    return parsePlan(written, systems).plan!.expect.map(({ metric, op, link }) => `${metric} ${op ?? link}`)
  }
  const judged = ['calls api->payments', 'response.p90 pay', 'unavailability.longest pay', 'wrong_answers pay']
  expect(limitsOf(['payments-failing'])).toEqual(expect.arrayContaining(judged))
  expect(limitsOf([]).filter((limit) => judged.includes(limit))).toEqual([])
  expect(limitsOf([])).toEqual(expect.arrayContaining(['unavailability.longest look', 'wrong_answers look']))
})

it('a broker refuses messages only if it gets some that it can refuse, also in a spike', () => {
  const asBroker = (more: Partial<LinkResult>) => ({
    ...UNMEASURED,
    links: { 'api->db': { protocol: 'amqp' as const, ...more } },
  })
  const planned = batteryOf(plan, seenWith(asBroker({}))).find(({ id }) => id === 'db-errors')!
  expect(planned.entries[0]!.keys).toMatchObject({ fault: 'broker-error', error: 'nack' })
  const shown = asBroker({ unrefusable: true })
  expect(chosen(shown)).not.toContain('db-errors')
  expect(named('spike-with-errors', shown).faults.map(([, target]) => target)).toEqual([
    'users',
    'api->payments',
    'api->cache',
  ])
})

describe('connections die', () => {
  const dead = (shown?: Shown) => named('all-dead-connections', shown).experiment.links

  it('unless an HTTP client has shown that it closes them', () => {
    expect(dead()).toEqual(['api->db', 'api->cache'])
    expect(dead(paying(waiting(null)))).toContain('api->payments')
    expect(named('payments-dead-connections').scopesOf('unavailability.longest')).toEqual([])
  })

  it('although a gRPC client gives up calls, since it keeps its connection', () =>
    expect(dead({ links: { 'api->payments': { protocol: 'grpc' } } })).toContain('api->payments'))
})

it('a long outage leaves out gRPC, and what has not recovered from a short one', () => {
  const away = (shown: Shown) => named('all-outage', shown).experiment.links
  expect(away({})).toEqual(['api->payments', 'api->db', 'api->cache'])
  expect(away({ links: { 'api->payments': { protocol: 'grpc' } }, runs: { 'db-restarts': STUCK } })).toEqual([
    'api->cache',
  ])
})

it('a link whose caller exits at a reset gets no load that would show the same', () => {
  const ids = chosen({ calls: { 'api->db': { after: { reset: reacting({ exited: ['api'] }) } } } })
  expect(ids.filter((id) => /^(db|cache)-|stores/.test(id))).toEqual(['cache-failing', 'cache-restarts'])
})

describe('delays around a timeout', () => {
  it.each([
    [2_000, [1_600, 2_500]],
    [1_000, [800, 1_400]],
    [5_000, [2_400, 6_250]],
    [null, [2_400, 3_750]],
  ])('of %s ms are %j', (ms, delays) => {
    const delayOf = (kind: string) => named(`payments-${kind}`, paying(waiting(ms))).faults[0]![2]
    expect(['just-in-time', 'too-late'].map(delayOf)).toEqual(delays)
  })

  it.each([
    ['a long timeout', waiting(1_400), true],
    ['no timeout', waiting(null), true],
    ['a short one', waiting(300), false],
    ['a short one that blocks other requests', { blocks_others: true }, true],
    ['a call that nobody waits for', { ...waiting(null), is_late: true }, false],
  ] as const)('may crowd out other requests with %s', (_, call, is) =>
    expect(chosen(paying(call)).includes('payments-just-in-time')).toBe(is),
  )

  it('crowd out nothing if every request uses the service', () =>
    expect(chosen({ calls: { 'edge->api': waiting(null) } })).not.toContain('api-just-in-time'))

  it('act on the answers, and judge only the requests that don’t use the link', () => {
    const { faults, scopesOf } = named('payments-too-late', paying(waiting(1_000)))
    expect(faults).toEqual([['latency', 'payments->api', 1_400]])
    expect([scopesOf('response.p90'), scopesOf('wrong_answers')]).toEqual([NAMES.slice(1), NAMES])
  })
})

describe('a fallback', () => {
  const brokenIn = (id: string, shown?: Shown) => named(id, shown).faults.map(([, target]) => target)

  it('is the link that a single request has taken instead', () => {
    const reset = reacting({ fallbacks: [{ link: 'api->db', call: 'SELECT' }] })
    expect(brokenIn('cache-fallback', { calls: { 'api->cache': { after: { reset } } } })).toEqual([
      'api->cache',
      'api->db',
    ])
  })

  it('is otherwise a link that no request uses', () =>
    expect(brokenIn('payments-fallback')).toEqual(['api->payments', 'api->backup']))
})

describe('more load', () => {
  it('comes with faults on the last links in use, and stays below their timeouts', () => {
    expect(named('spike-with-delays', paying(waiting(2_000))).faults).toEqual([
      ['spike', 'users', { times: 10 }],
      ['latency', 'payments->api', 500],
      ['latency', 'db->api', 240],
      ['latency', 'cache->api', 240],
    ])
  })

  it('is not combined with anything from which the system has not recovered', () => {
    const brokenAfter = (shown: Shown) => named('spike-with-errors', shown).faults.map(([, target]) => target)
    expect(brokenAfter({})).toEqual(['users', 'api->payments', 'api->db', 'api->cache'])
    expect(brokenAfter(paying({ after: { error: LASTS } }, { runs: { 'db-failing': STUCK } }))).toEqual([
      'users',
      'api->cache',
    ])
    expect(chosen({ runs: { spike: STUCK } }).filter((id) => id.startsWith('spike'))).toEqual(['spike'])
  })

  it.each([
    [45, 'not-exercised', /^The system kept up with .* It was not overloaded/],
    [9, 'promised', /80 % of the pay requests failed.* back 1 s after the fault had ended/],
  ])('with %i good answers of 45 is %s', async (good, state, sentence) => {
    const drawn = { requests: { pay: { good } }, ...(good < 45 && { backMs: 5_000 }) }
    const { row } = await checkedUp(FRAIL, (id) => (id === 'spike' ? drawn : undefined), {
      only: ['spike'],
      stopAfter: 20,
    })
    expect([row('spike').state, String(row('spike').sentence)]).toEqual([state, expect.stringMatching(sentence)])
  })
})

it('only the last service of a chain answers 200 with an error', () => {
  expect(named('payments-garbled').scopesOf('wrong_answers')).toEqual(NAMES)
  expect(batteryOf(plan).flatMap(({ kind, service }) => (kind === 'garbled' ? service! : []))).toEqual([
    'payments',
    'backup',
  ])
})
