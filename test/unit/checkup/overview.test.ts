/** What a system's page knows: the figures of links, the list, places on the map, and the edits that it makes. */
import { describe, expect, it } from 'vitest'
import { evidenceOf } from '@shared/checkup/document/evidence'
import { listedIn } from '@shared/checkup/harm'
import { trackWeaknesses } from '@shared/checkup/history/list'
import { listEntries } from '@shared/checkup/overview/entries'
import { askedQuestions, measuredLinks } from '@shared/checkup/overview/overview'
import { placeOnMap } from '@shared/checkup/document/map'
import { withAcceptance } from '@shared/descriptions/editing/accepted'
import { parsePlan } from '@shared/plan/parse'
import { linkNames } from '@shared/plan/topology/services'
import { readSystem, systemsFrom } from '../../../src-main/applications/loading/read-system'
import { checkedPlan, systemPlanText } from '../../../src-main/plans/system-plan'
import { actionsOnLink, breakingPlan } from '../../../src-renderer/screens/systems/overview/breaking'
import { placeOnRing, WHOLE_CLUSTER } from '../../../src-renderer/screens/systems/overview/marks'
import { judgeCheckupRecord, judgeRecord } from '../../records/judged'

describe('the figures of a link', () => {
  const call = (request: string, ms: number | null) => ({
    ...{ link: 'web->api', call: `GET /${request}`, request },
    waits: { answer: { ms } },
  })
  const run = (
    id: string,
    calls: ReturnType<typeof call>[],
    requests = calls.map(({ request }) => request),
    made = calls,
  ) => ({
    run: id,
    started: id,
    timeouts: {
      links: [{ link: 'web->api', protocol: 'http', calls }],
      requests: requests.map((name) => ({ name, calls: made.filter(({ request }) => request === name) })),
    },
  })
  const whole = run('whole', [call('a', null), call('b', 2_000)])

  it.each([
    ['follow a fix', [run('again', [call('a', 3_000)]), whole], 3_000],
    ['keep the longer timeout of a call that was not checked again', [run('again', [call('a', 500)]), whole], 2_000],
    ['still lack a timeout if another call has got one', [run('again', [call('b', 500)]), whole], null],
    [
      'keep a call that a budget has left out',
      [run('again', [call('b', 500)], ['a', 'b'], [call('a', 0)]), whole],
      null,
    ],
    [
      'leave out a call in the background',
      [run('again', [call('a', 500), { ...call('b', null), is_late: true }])],
      500,
    ],
    ['count it if there is no other', [run('again', [{ ...call('b', null), is_late: true }])], null],
    ['forget a call that its request no longer makes', [run('again', [call('b', 500)], ['a', 'b']), whole], 500],
  ])('%s', (_, runs, ms) => {
    expect(measuredLinks(runs)).toMatchObject([{ link: 'web->api', run: 'again', timeout_ms: ms }])
  })

  it.each([
    [500, 'whole'],
    [3_000, 'again'],
  ])('have the time of the run that measured the longest timeout: %d ms', (ms, timeoutMeasured) =>
    expect(measuredLinks([run('again', [call('a', ms)]), whole])).toMatchObject([{ timeoutMeasured }]),
  )
})

it('a question stays until a whole search of its request no longer asks it', () => {
  const search = (run: string, questions: object[], left: number) => ({
    run,
    effects: { questions, requests: [{ name: 'order', footprint: {}, not_tried: left }] },
  })
  const first = search('first', [{ request: 'order', entry: { effect: 'revision' } }], 0)
  expect(askedQuestions([search('stopped', [], 3), first])).toMatchObject([{ run: 'first' }])
  expect(askedQuestions([search('whole', [], 0), first])).toEqual([])
})

it('what a check-up in progress finds is listed once, and also if it had been gone', () => {
  const { checkup } = judgeCheckupRecord('weaknesses/retry-storm')
  const known = trackWeaknesses([checkup]).map((one) => one.known)
  const statesWith = (weaknesses: typeof known) =>
    listEntries({ weaknesses, questions: [] }, null, { result: checkup, early: listedIn(checkup) }).map(
      (one) => one.state,
    )
  expect(statesWith([])).toEqual(['found'])
  expect(statesWith(known)).toEqual(['open'])
  expect(statesWith(known.map((one) => (one.state === 'open' ? { ...one, state: 'gone' } : one)))).toEqual(['found'])
})

it('a weakness of single requests that no waterfall explains shows what users got', () => {
  const [weakness] = listedIn(judgeCheckupRecord('weaknesses/never-calls-again').checkup)
  const { model } = judgeRecord('weaknesses/never-calls-again')
  expect(evidenceOf(weakness!, model)).toMatchObject([
    { kind: 'table', rows: expect.arrayContaining([expect.arrayContaining([weakness!.requests[0]])]) },
  ])
})

it.each([
  [{ link: 'web->db' }, 'web->db'],
  [{ service: 'db2' }, 'db'],
  [{ link: 'users->db' }, 'db'],
  [{ link: 'db->removed' }, 'db'],
  [{}, 'web'],
])('the weakness at %o stands at %s', (weakness, place) => {
  const services = [
    { name: 'db', nodes: ['db1', 'db2'], calls: [] },
    { name: 'web', nodes: ['web'], calls: ['db'] },
  ]
  expect(placeOnMap(weakness, { services, entries: ['web'] })).toBe(place)
})

it('every weakness of a cluster has a place on its ring', () => {
  const places = [{ service: 'n2' }, { service: 'removed' }, {}].map((one) => placeOnRing(one, ['n1', 'n2', 'n3']))
  expect(places).toEqual(['n2', WHOLE_CLUSTER, WHOLE_CLUSTER])
})

describe('accepting a weakness', () => {
  const entry = { weakness: 'long-wait:a->b', finding: 'outage', because: 'it’s "fine": #1, [really]' } as const

  it.each(['system: 1 # mine\n', 'system: 1\naccepted:\n  - { weakness: other, because: x } # why\nname: A\n'])(
    'can be undone without a trace in %j',
    (text) => {
      const accepted = withAcceptance(text, [], entry)!
      expect(accepted).toContain('  - { weakness: long-wait:a->b, finding: outage, because: "it’s')
      expect(withAcceptance(accepted, [entry.weakness], null)).toBe(text)
    },
  )

  it('replaces the entry that a worse symptom has exceeded', () => {
    const text = `accepted:\n  - { weakness: ${entry.weakness}, because: old }\n`
    expect(withAcceptance(text, [entry.weakness], entry)).toMatch(/^accepted:\n[^\n]*outage[^\n]*\n$/)
  })

  it('changes no value that depends on the entry', () => {
    expect(withAcceptance('accepted:\n  - { weakness: a, because: &why x }\nname: *why\n', ['a'], null)).toBeNull()
  })
})

it.each(['shop', 'ticket-shop'])('each fault that is offered for a link of %s gives a valid plan', (system) => {
  const { description } = readSystem(system, '.').found
  const services = description.services.map(({ name, calls }) => ({ name, calls: calls.map(({ to }) => to) }))
  const plans = linkNames({ services }).flatMap((link) =>
    actionsOnLink(link, description).map((fault) => breakingPlan(system, description, link, fault)),
  )
  expect(plans.length).toBeGreaterThan(20)
  const errorsOf = (text: string) =>
    parsePlan(text, systemsFrom('.')).problems.filter(({ severity }) => severity === 'error')
  expect(plans.flatMap(errorsOf).map(({ message }) => String(message))).toEqual([])
})

it('a link is broken with the values that the page shows', () => {
  const { description } = readSystem('shop', '.').found
  const text = breakingPlan('shop', description, 'orders->payments', actionsOnLink('orders->payments', description)[0]!)
  const planWith = (...set: string[]) =>
    checkedPlan(
      systemPlanText({ system: 'shop', set }, '.', () => text),
      '.',
    ).plan
  const [usual, other] = [planWith(), planWith('payTimeout=777ms', 'seed=5')]
  expect(JSON.stringify(usual.cluster.described)).not.toContain('777')
  expect(JSON.stringify(other.cluster.described!.settings)).toContain('777')
  expect(other).toMatchObject({ seed: 5, timeline: [{ id: usual.timeline[0]!.id }] })
})
