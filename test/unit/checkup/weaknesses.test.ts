/** Which weaknesses drawn runs show: a cause needs its evidence, and rows are merged by cause. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { LinkPeriod, RequestImpact } from '@shared/run/figures/impact'
import { CAUSES } from '@shared/vocabulary/checkup'
import { byCause, ofKnown } from '../../../src-main/checkup/weaknesses/merge'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'
import { checkedUp, type Drawn } from './drawn'
import { drawnOf, failed, hangs, LATE, PAYING, REFUSED, type Shown, stops, UNANSWERED } from './shop-runs'

/** @param shown by experiment; a function gets the round */
async function found(shown: Record<string, Shown | ((round: number) => Shown)>) {
  const draw = (id: string, round: number): Drawn => {
    const own = shown[id] ?? {}
    return drawnOf(id, typeof own === 'function' ? own(round) : own)
  }
  const { result, row } = await checkedUp('shop', draw, { only: Object.keys(shown) })
  const weaknesses = result.weaknesses!
  for (const { id, findings } of result.rows)
    for (const { finding } of findings)
      expect(weaknesses.flatMap(({ shown_by }) => shown_by)).toContainEqual({ row: id, finding })
  const [first] = weaknesses
  return {
    result,
    row,
    first: first!,
    ids: weaknesses.map(({ id }) => id),
    said: `${first?.title}. ${first?.sentence}`,
  }
}

const SILENCE = {
  kind: 'stopped-calling',
  service: 'orders',
  called: 'payments',
  at_ms: 3_400,
  again_ms: null,
} as const
const staysBad = (order: Partial<RequestImpact>, more: Shown = {}): Shown => ({
  ...{ after: { requests: { order } }, facts: [SILENCE] },
  ...more,
})

describe('a missing recovery', () => {
  it('names the request, its error and the link, once for all rows that show it', async () => {
    const stuck = staysBad(failed('503 breaker open', 503))
    const { ids, first } = await found({ 'payments-down': stuck, 'payments-failing': stuck })
    expect(ids).toEqual([`never-calls-again:${PAYING}`])
    expect(`${first.sentence}`).toBe(
      'payments was back after 3 s, but orders never called payments again. order still failed 13 s after the fault: “503 breaker open”.',
    )
    expect(first).toMatchObject({ confirmed: true, requests: ['order'], error: '503 breaker open', service: 'orders' })
    expect(first.shown_by).toHaveLength(2)
  })

  it('reads differently if requests wait, and their hanging is not blamed on a timeout', async () => {
    const { ids, said } = await found({ 'payments-failing': staysBad(UNANSWERED, { values: hangs('order') }) })
    expect(ids).toEqual([`blocked:${PAYING}`])
    expect(said).toContain('order still hung without an answer')
  })

  const calling = (links: Partial<LinkPeriod>): Shown => ({
    after: { requests: { order: REFUSED }, links: { [PAYING]: links } },
  })
  it.each<[string, Shown, string]>([
    ['calls go on', calling({}), 'no-recovery:payments'],
    ['calls resume early', staysBad(REFUSED, { facts: [{ ...SILENCE, again_ms: 7_000 }] }), 'no-recovery:payments'],
    ['another link is silent', staysBad(REFUSED, { facts: [{ ...SILENCE, called: 'stock' }] }), 'no-recovery:payments'],
    ['no call could have been seen', calling({ calls: 0, unseen: 'refused' }), 'no-recovery:payments'],
    ['retries fail at once', calling({ calls: 135, failed: 135 }), 'no-recovery:payments'],
    ['no call arrives', calling({ calls: 0 }), `never-calls-again:${PAYING}`],
    ['retries time out', calling({ calls: 135, given_up: 130 }), `lasting-overload:${PAYING}`],
    ['statements are refused', calling({ errors: { '25P02': 40 } }), `aborted-transaction:${PAYING}`],
    ['calls still wait', staysBad(UNANSWERED, { facts: [{ ...SILENCE, waiting: 5 }] }), `dead-connections:${PAYING}`],
  ])('if %s', async (_, shown, id) => expect((await found({ 'payments-down': shown })).ids).toEqual([id]))

  it('is blamed on a process that has died', async () => {
    const exit = { kind: 'exited', service: 'orders', node: 'orders', at_ms: 3_200, code: 1, back_ms: null } as const
    const requests = { order: REFUSED, view: REFUSED }
    const dead = { requests, after: { requests }, facts: [{ ...exit, by_lab: false }], values: { 'exits.final': 1 } }
    const { ids, first } = await found({ 'payments-down': dead })
    expect(ids).toEqual([`died:${PAYING}`])
    expect(first).toMatchObject({ link: PAYING, retest: { kind: 'load', experiment: 'payments-down' } })
  })
})

it('a symptom of a single run adds no weakness to those that came again', async () => {
  const silent = (round: number): Shown => ({
    requests: { view: LATE, ...(round === 0 && { browse: failed('late', undefined, 30) }) },
    values: { 'availability view': 0, ...(round === 0 && { 'availability browse': 30 / 45 }) },
  })
  const { result } = await found({ 'payments-silent': silent })
  expect(result.weaknesses).toMatchObject([{ id: 'crowds-out:payments', requests: ['view'] }])
})

it('a fallback that waits for a timeout each time is told, although every request was good', async () => {
  const requests = { browse: { response_ms: { p50: 305, p99: 310, max: 310 } } }
  const { row } = await found({
    'cache-silent': { requests, links: { 'stock->cache': { timeout: { ms: 300, calls: 40 } } } },
  })
  expect(`${row('cache-silent').sentence}`).toBe(
    'Every request was good. browse stayed good, but typically took 305 ms instead of 3 ms. stock gave up on cache after 300 ms.',
  )
})

it('an outage that outlasts its fault says so', async () => {
  const draw = (id: string) => (id === 'isolate-follower' ? { backMs: 10_600 } : undefined)
  const { row } = await checkedUp('etcd', draw, { only: ['isolate-follower'] })
  expect(`${row('isolate-follower').sentence}`).toMatch(/^For 10\.6 s, .* only 7\.60 s after the fault had ended\.$/)
})

it('lost writes are one weakness for all faults of the leader, and another for a power cut', async () => {
  const ids = ['crash-leader', 'isolate-leader', 'power-cut']
  const { result } = await checkedUp('etcd', (id) => (ids.includes(id) ? { values: { lost_writes: 2 } } : undefined), {
    only: ids,
  })
  expect(result.weaknesses!.map(({ id }) => id).sort()).toEqual(['lost-writes:leader', 'lost-writes:power-cut'])
  expect(result).not.toHaveProperty('matrix')
})

it('what was not examined names unused links, and the experiments without a judged run', async () => {
  const draw = (id: string) => (id === 'no-fault' ? { more: { unused_links: [PAYING] } } : undefined)
  const { result } = await checkedUp('shop', draw, { only: ['payments-down', 'payments-slow', 'cache-down'] })
  const namesOf = (kind: string) => result.not_examined!.filter((one) => one.kind === kind).map(({ names }) => names)
  expect([namesOf('experiments'), namesOf('links'), namesOf('faults')]).toEqual([
    [['payments-down', 'payments-slow']],
    [[PAYING]],
    [[]],
  ])
})

it('the handbook has the evidence of each cause', () => {
  const page = readFileSync(inRoot('resources', 'handbook', 'reference', 'checkup-weaknesses.md'), 'utf8')
  expect(CAUSES.filter((kind) => !page.includes(`\`${kind}:`))).toEqual([])
})

describe('an experiment that follows from another', () => {
  it('gets no second run for a weakness that is confirmed', async () => {
    const { ids, row, result } = await found({
      'payments-failing': staysBad(REFUSED),
      'payments-cut-short': staysBad(REFUSED),
    })
    expect([ids, result.answer]).toEqual([[`never-calls-again:${PAYING}`], 'failed'])
    expect(row('payments-cut-short').findings).toMatchObject([{ confirmed: false, of: 1 }])
    expect(`${row('payments-cut-short').sentence}`).toContain('no further run')
  })

  it('gets one for the same symptom with another cause', async () => {
    const { row } = await found({ 'payments-failing': staysBad(REFUSED), 'payments-cut-short': staysBad(UNANSWERED) })
    expect(row('payments-cut-short').findings).toMatchObject([{ confirmed: true, of: 2 }])
  })
})

describe('acknowledged orders that users go on asking for', () => {
  const exit = { kind: 'exited', service: 'stock', node: 'stock', by_lab: true, at_ms: 3_000, back_ms: 6_000 } as const
  const GONE = failed('404 no such order', 404, 30)

  async function idsOf(acknowledgedMs: number, error = GONE) {
    const file = join(newFolder(), 'shop.yaml')
    const shop = readFileSync(inRoot('resources/systems/shop.yaml'), 'utf8')
    writeFileSync(file, `${shop}\nchecks: { stay: { each: order, then: view } }\n`)
    const around = [{ faults: [], when: null, violations: 9, first_ms: acknowledgedMs, last_ms: 5_000 }]
    const checks = [{ name: 'stay', kind: 'then', each: 'order', verdict: 'violated', summary: 'lost', around }]
    const draw = (id: string): Drawn => {
      if (!id.startsWith('stock')) return drawnOf(id, {})
      const shown = { after: { requests: { view: error } }, facts: id === 'stock-down' ? [exit] : [] }
      const drawn = drawnOf(id, { ...shown, values: { 'check stay': 'violated' } })
      const by_request = [{ name: 'view', errors: [{ ...error.error, status: error.error!.status }] }]
      return { ...drawn, more: { ...drawn.more, checks, by_request } as never }
    }
    const { result } = await checkedUp(file, draw, { only: ['stock-down', 'stock-failing'] })
    return result.weaknesses!.map(({ id }) => id).sort()
  }

  it('are one weakness, and no restart is blamed for what was acknowledged after the exit', async () =>
    expect(await idsOf(4_000)).toEqual(['lost-writes:stay@stock']))

  it('are forgotten in a restart if they were acknowledged before it', async () =>
    expect(await idsOf(2_000)).toEqual(['forgets:stock', 'lost-writes:stay@stock']))

  it('don’t explain other errors that last', async () =>
    expect(await idsOf(4_000, failed('500 broken', 500))).toContain('no-recovery:stock'))
})

it('a missing recovery is one weakness for a service, and hides no outage of a request that has recovered', async () => {
  const shown: Shown = {
    requests: { order: REFUSED, view: REFUSED },
    after: { requests: { order: REFUSED } },
    values: stops('order', 'view'),
  }
  const draw = (id: string) => drawnOf(id, id.startsWith('payments') ? shown : {})
  const { result } = await checkedUp('shop', draw, { only: ['payments-down', 'payments-failing'] })
  expect(result.weaknesses!.map(({ finding, requests }) => [finding, requests])).toEqual([
    ['no-recovery', ['order']],
    ['outage', ['view']],
  ])
})

it('a missing recovery is a weakness of its own if single requests have shown one only on another way', () => {
  const stuck = { finding: 'no-recovery', confirmed: true, shown_by: [] }
  const known = ofKnown({
    ...{ ...stuck, id: 'blocked:orders->db', other_ids: ['no-recovery:db'], kind: 'blocked' },
    ...{ link: 'orders->db', requests: ['order'] },
  } as never)
  const idsWith = (link: string, request: string): string[] => {
    const weakness = { ...stuck, id: 'no-recovery:db', kind: 'no-recovery', requests: [request] } as never
    return [...byCause([known, { weakness, weight: 0, clues: { suspects: [link], isVague: false } }]).keys()]
  }
  expect(idsWith('orders->db', 'order')).toEqual(['blocked:orders->db'])
  expect(idsWith('stock->db', 'view')).toEqual(['blocked:orders->db', 'no-recovery:db'])
})
