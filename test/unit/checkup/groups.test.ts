/** Which members of a group run by themselves, and which row then has the finding. */
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { checkedUp, type Drawn } from './drawn'
import { controlWith, factsWith, FRAIL, type Shown, waiting } from './frail'

async function checked(drawn: Record<string, Drawn>, shown: Shown = {}, options: Parameters<typeof checkedUp>[2] = {}) {
  const starts = [
    { service: 'api', took_ms: 500, links: ['api->db', 'api->cache'] },
    { service: 'edge', took_ms: 500, links: [] },
  ]
  const all: Record<string, Drawn> = {
    timeouts: { more: { timeouts: factsWith(shown) } },
    'no-fault': { more: { ...controlWith(shown), starts } },
    ...drawn,
  }
  const result = await checkedUp(FRAIL, (id) => all[id], options)
  return { ...result, ran: (pattern: RegExp) => result.variants.filter((id) => pattern.test(id)) }
}

/** The requests of one name go on failing after a fault. */
function stuck(fault: string, name: string): Drawn {
  const requests = [{ name, total: 45, good: 0, response_ms: {}, error: { error: '500', status: 500, requests: 45 } }]
  const aftermath = [{ fault, from_ms: 6_000, to_ms: 19_000, requests, links: [] }]
  return { values: { 'recovery.from_heal': 20_000 }, backMs: 23_000, more: { aftermath } as unknown as Report }
}

const [GROUP, MEMBER] = ['all-dead-connections', 'cache-dead-connections']

it('a group that passes stands in for its members', async () => {
  const { ran, result } = await checked({})
  expect(ran(/dead-connections|outage|starts-without|dies|down/)).toEqual([GROUP, 'all-outage'])
  expect(result.answer).toBe('passed')
})

describe('a finding of a group', () => {
  it('is confirmed and named by one run of the member whose requests still fail', async () => {
    const { ran, row, result } = await checked({ [GROUP]: stuck(GROUP, 'look'), [MEMBER]: stuck(MEMBER, 'look') })
    expect(ran(/dead-connections/)).toEqual([GROUP, MEMBER])
    expect(row(MEMBER)).toMatchObject({ finding: 'no-recovery', confirmed: true })
    expect(row(GROUP)).toMatchObject({ state: 'nothing-new', findings: [], runs: { length: 1 } })
    expect(`${row(GROUP).sentence}`).toContain(`named under ${MEMBER}`)
    expect(result.weaknesses!.map(({ shown_by }) => shown_by.map((one) => one.row))).toEqual([[MEMBER]])
  })

  it('is not looked for on a link that only passes on the errors of one further down', async () => {
    const { more, ...rest } = stuck(GROUP, 'look')
    const links = [
      { link: 'edge->api', calls: 45, failed: 45, given_up: 0, received_bytes: 900 },
      { link: 'api->cache', calls: 0, failed: 0, given_up: 0, received_bytes: 0 },
    ]
    const group = { ...rest, more: { aftermath: [{ ...more!.aftermath![0], links }] } as Report }
    const shown = { calls: { 'edge->api': waiting(null) } }
    const { ran, row } = await checked({ [GROUP]: group, [MEMBER]: stuck(MEMBER, 'look') }, shown)
    expect(row(GROUP).target).toContain('edge->api')
    expect(ran(/dead-connections/)).toEqual([GROUP, MEMBER])
  })

  it('stays its own if no member shows it', async () => {
    const { ran, row } = await checked({ [GROUP]: stuck(GROUP, 'look') })
    expect(ran(/dead-connections/)).toEqual([GROUP, MEMBER, GROUP])
    expect(row(GROUP)).toMatchObject({ finding: 'no-recovery', confirmed: true })
  })

  it('leaves the answer open until the member has run', async () => {
    const stopAfter = ['timeouts', 'call-by-call', 'no-fault', GROUP].length
    const { row, result } = await checked({ [GROUP]: stuck(GROUP, 'look') }, {}, { stopAfter })
    expect([row(GROUP).state, row(MEMBER).state, result.answer]).toEqual(['unknown', 'waiting', 'open'])
  })

  it('is also found after a long outage that a short one has not shown', async () => {
    const { row } = await checked({
      'all-outage': stuck('all-outage', 'save'),
      'db-outage': stuck('db-outage', 'save'),
    })
    expect(row('db-outage')).toMatchObject({ finding: 'no-recovery', confirmed: true })
  })
})

describe('a group whose records name the links of several members', () => {
  const silence = (called: string) =>
    ({ kind: 'stopped-calling', service: 'api', called, at_ms: 3_400, again_ms: null, waiting: 9 }) as const
  const waitingFor = (...services: string[]): Drawn => {
    const [look, save] = ['look', 'save'].map((name) => stuck(GROUP, name)) as [Drawn, Drawn]
    const [after] = look.more!.aftermath!
    const aftermath = [{ ...after, requests: [...after!.requests, ...save.more!.aftermath![0]!.requests] }]
    return { ...look, more: { aftermath, service_facts: [{ facts: services.map(silence) }] } as Report }
  }

  it('confirms them all with one more run of its own', async () => {
    const { ran, row, result } = await checked({ [GROUP]: waitingFor('db', 'cache') })
    expect(ran(/dead-connections/)).toEqual([GROUP, GROUP])
    expect(row(GROUP)).toMatchObject({ finding: 'no-recovery', confirmed: true })
    expect(result.weaknesses!.map(({ id, confirmed }) => [id, confirmed])).toEqual([
      ['dead-connections:api->cache', true],
      ['dead-connections:api->db', true],
    ])
  })

  it('leaves them to the members if it names only one', async () => {
    const { ran } = await checked({ [GROUP]: waitingFor('db') })
    expect(ran(/dead-connections/).slice(0, 3)).toEqual([GROUP, 'db-dead-connections', MEMBER])
  })

  it('gives a link without a timeout one entry, which tells of both symptoms', async () => {
    const { result } = await checked({ [GROUP]: waitingFor('db', 'cache') }, { calls: { 'api->db': waiting(null) } })
    expect(result.weaknesses!.map(({ id }) => id).sort()).toEqual(['dead-connections:api->cache', 'long-wait:api->db'])
    const merged = result.weaknesses!.find(({ kind }) => kind === 'long-wait')!
    expect(merged).toMatchObject({ finding: 'no-recovery', confirmed: true })
    expect(merged.other_ids).toContain('dead-connections:api->db')
    expect(`${merged.sentence}`).toMatch(/still waiting for db.*9 earlier calls/)
    expect(`${merged.advice}`).toMatch(/deadline.*keepalive/)
  })
})

it('the only member of a group takes its turn, before the deployments', async () => {
  const { ran } = await checked({})
  expect(ran(/payments-failing|deploy/)[0]).toBe('payments-failing')
})

describe('a caller that single requests have shown not to reconnect', () => {
  const lasts = { watched_ms: 8_000, calls_again: false, user: { got: 'error', status: 500, after_ms: 5 } }
  const shown = {
    calls: { 'api->db': { after: { reset: { attempts: 1, fallbacks: [], lasts } } } },
  } as unknown as Shown
  const SPIKE = 'spike'
  const silence = { kind: 'stopped-calling', service: 'api', called: 'db', at_ms: 3_400, again_ms: null }
  const again = stuck(SPIKE, 'save')
  const drawn = { [SPIKE]: { ...again, more: { ...again.more, service_facts: [{ facts: [silence] }] } as Report } }

  it('is not tried with dead connections', async () =>
    expect((await checked({}, shown)).ran(/dead-connections/)).toEqual([MEMBER]))

  it.each([
    [[], 1],
    [['timeouts', SPIKE], 2],
  ])('with --only %j, gets %d runs of a load that shows the same', async (only, runs) => {
    const { ran, result } = await checked(drawn, shown, { only })
    expect(ran(/^spike$/)).toHaveLength(runs)
    expect(result.weaknesses).toMatchObject([{ id: 'never-calls-again:api->db', confirmed: true }])
    expect(result.answer).toBe('failed')
  })
})

it('a group that stalls the computer twice leaves the answer to its members', async () => {
  const { ran, result } = await checked({ [GROUP]: { valid: false } })
  expect(ran(/dead-connections/)).toEqual([GROUP, GROUP, 'db-dead-connections', MEMBER])
  expect(result.answer).toBe('passed')
})

it('all members run if their group could not be judged', async () => {
  const { ran } = await checked({ [GROUP]: { notShown: 'it was weaker' } })
  expect(ran(/^(db|cache)-dead-connections/)).toEqual(['db-dead-connections', MEMBER])
})

describe('when all services restart', () => {
  it('one that exits starts without each of its dependencies in turn', async () => {
    const exits = { values: { exits: 1 }, places: ['api'] }
    const { ran, row } = await checked({ 'all-restart': exits, 'api-starts-without-db': exits })
    expect(ran(/starts-without/)).toEqual(['api-starts-without-db', 'api-starts-without-cache'])
    expect([row('all-restart').state, row('api-starts-without-db').confirmed]).toEqual(['nothing-new', true])
  })

  it('so does one that was not ready, because the wait for one dependency hides what it does without another', async () => {
    const waited = { kind: 'exited', service: 'api', node: 'api', at_ms: 3_010, by_lab: true, back_ms: 9_000 }
    const { ran } = await checked({ 'all-restart': { more: { service_facts: [{ facts: [waited] }] } as Report } })
    expect(ran(/starts-without/)).toEqual(['api-starts-without-db', 'api-starts-without-cache'])
  })

  it('a wrong answer points at the crashes of the services that its request uses, and at no start', async () => {
    const { ran } = await checked({ 'all-restart': { values: { 'wrong_answers save': 9 } } })
    expect(ran(/starts-without|down|dies/)).toEqual(['api-down', 'edge-dies'])
  })

  it.each([
    ['in the group', { 'all-restart': { backMs: 3_000 } }, []],
    [
      'by its own crash if the group has a finding',
      { 'all-restart': { values: { exits: 1 }, places: ['api'] }, 'edge-dies': { backMs: 3_000 } },
      ['edge-dies'],
    ],
  ])('the only replica that users call is a single point of failure, %s', async (_, drawn, crashes) => {
    const { ran, result } = await checked(drawn)
    expect(result.weaknesses!.map(({ id }) => id)).toContain('single-point:edge')
    expect(ran(/dies/)).toEqual(crashes)
  })
})

it.each([
  [null, ['orders-silent']],
  [300, []],
])('with a timeout of %s ms, a remedy brings %j', async (ms, ids) => {
  const sound = factsWith({ calls: { 'edge->api': waiting(ms) } })
  const timeouts = JSON.parse(
    JSON.stringify(sound).replaceAll('edge->api', 'gateway->orders').replaceAll('"pay"', '"order"'),
  )
  timeouts.links = [timeouts.links[0], ...['gateway->stock', 'orders->stock'].map((link) => ({ link, calls: [] }))]
  timeouts.requests = [{ ...timeouts.requests[0], to: 'gateway', calls: timeouts.requests[0].calls.slice(0, 1) }]
  const { variants } = await checkedUp('shop', (id) => (id === 'timeouts' ? { more: { timeouts } } : undefined))
  expect(variants.filter((id) => /^(orders|stock)-silent/.test(id))).toEqual(ids)
})
