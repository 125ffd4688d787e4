/** The list of a system's weaknesses: one is gone only if a later check-up has examined its place. */
import { describe, expect, it } from 'vitest'
import type { Checkup } from '@shared/checkup/checkup'
import { compareCheckups } from '@shared/checkup/document/changes'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { changesBy, trackWeaknesses } from '@shared/checkup/history/list'
import { presenceOf } from '@shared/checkup/history/presence'
import { conclusionOfRecheck } from '@shared/checkup/history/recheck'
import type { Weakness } from '@shared/checkup/weaknesses'
import { summaryOfRecheck } from '../../../src-main/cli/recheck'
import { renderCheckupJunit } from '../../../src-main/report/junit'
import { markdownOf } from '../../../src-main/report/markdown'
import {
  call,
  checkupWith,
  type Differences,
  fromFacts,
  fromLoad,
  fromSearch,
  graphWith,
  LOST_ANSWER,
  NOTHING,
} from './history'

const WAIT = fromFacts('long-wait')
const STUCK = fromLoad('dead-connections:web->db', 'db-down', { link: 'web->db' })
const TWICE = fromSearch('done-twice:order:web->pay:lost-answer@post-charges')
const ALL = [TWICE, STUCK, WAIT]

const listOf = (...checkups: Checkup[]) => trackWeaknesses(checkups).map(({ known }) => known)
const statesOf = (...checkups: Checkup[]) => Object.fromEntries(listOf(...checkups).map(({ id, state }) => [id, state]))

/** Returns the answer of a later check-up, with its sentence. */
function answerOf(
  weakness: Weakness,
  later: Differences = {},
  shown: Weakness[] = [],
  first: Differences = {},
): string {
  const { answer, sentence } = presenceOf(weakness, checkupWith([weakness], first), checkupWith(shown, later))
  return `${answer}: ${sentence}`
}

describe('a weakness that a later check-up lacks', () => {
  it.each(ALL)('is gone if its place was examined: $id', (weakness) => expect(answerOf(weakness)).toMatch(/^gone/))

  it.each(ALL)('stays open if the check-up has run something else, or was stopped: $id', (weakness) => {
    expect(answerOf(weakness, { coverage: NOTHING, states: {} })).toMatch(/^unknown/)
    const stopped = { coverage: NOTHING, states: { 'db-down': 'waiting' }, end: 'CANCELED' } as Differences
    expect(answerOf(weakness, stopped)).toMatch(/^unknown: .* not complete/)
  })

  it.each(['unknown', 'not-tried', 'not-exercised'] as const)('stays open if its experiment is %s', (state) =>
    expect(answerOf(STUCK, { states: { 'db-down': state } })).toMatch(/^unknown: .* Reason of db-down/),
  )

  it('stays open if only another link, request, call or question was measured', () => {
    const others = [
      [call('web->pay', []), call('web->db')],
      [call('web->pay', []), { ...call('web->pay'), request: 'view' }],
      [call('web->pay', []), { ...call('web->pay'), call: 'GET /rates' }],
      [call('web->pay', ['reset', 'error'])],
    ]
    for (const calls of others) expect(answerOf(WAIT, { coverage: { calls } })).toMatch(/^unknown: .* web->pay/)
    expect(answerOf(WAIT, { coverage: { calls: [call('web->pay', ['silence'])] } })).toMatch(/^gone/)
  })

  it('needs all its earlier questions if any of them can have shown it', () => {
    const calls = [call('web->pay', ['reset', 'error', 'silence'])]
    expect(answerOf(fromFacts('died'), { coverage: { calls } })).toMatch(/^unknown/)
    expect(answerOf(fromFacts('fallback-gap'), { coverage: { uses: [] } })).toMatch(/^unknown/)
    expect(answerOf(fromFacts('fallback-gap'))).toMatch(/^gone/)
  })

  it('stays open if its request now fails without a fault', () =>
    expect(answerOf(WAIT, { coverage: { traced: ['view'], calls: [] } })).toMatch(/^unknown: order failed without/))

  it('is gone if its call has another name, or its request no longer makes it', () => {
    expect(answerOf(WAIT, { coverage: { calls: [{ ...call('web->pay'), call: 'POST /v2' }] } })).toMatch(/^gone/)
    const calls = [call('web->db')]
    expect(answerOf(WAIT, { coverage: { calls } })).toBe('gone: web->pay is no longer used by order.')
    const ofFallback = { coverage: { calls: [{ ...call('web->pay'), is_fallback: true as const }] } }
    expect(answerOf(WAIT, { coverage: { calls } }, [], ofFallback)).toMatch(/^unknown/)
  })

  it('stays open if other faults than its own were tried call by call', () => {
    const after = (faults: (typeof LOST_ANSWER)[] | null, weakness = TWICE) =>
      answerOf(weakness, { coverage: { broken: [{ request: 'order', faults }] } })
    expect(after([LOST_ANSWER])).toMatch(/^gone/)
    expect(after([{ ...LOST_ANSWER, nth: 2 }])).toMatch(/^unknown/)
    expect(after(null, fromSearch('done-twice:late', [{ ...LOST_ANSWER, as: 'silence' }]))).toMatch(/^unknown/)
  })

  it.each([
    [WAIT, fromFacts('died')],
    [fromFacts('head-only-timeout'), WAIT],
    [fromFacts('inner-timeout'), WAIT],
    [WAIT, fromFacts('retry-storm')],
    [STUCK, fromLoad('died:web->db')],
    [TWICE, fromSearch('half-done:order')],
  ])('stays open if a new one can hide it, but not if both were seen together: $id', (weakness, rival) => {
    expect(answerOf(weakness, {}, [rival])).toMatch(`unknown: Another weakness at the same place may hide it: “Title`)
    expect(presenceOf(weakness, checkupWith([weakness, rival]), checkupWith([rival])).answer).toBe('gone')
  })

  it('stays open if a budget has ended the wait early, so that only something expected was seen', () => {
    const calls = [{ ...call('web->pay'), cut_short: ['silence' as const] }]
    const bounded = { ...WAIT, is_expected: true as const }
    expect(answerOf(WAIT, { coverage: { calls } }, [bounded])).toMatch(/^unknown/)
    expect(answerOf(WAIT, { coverage: { calls: [call('web->pay', ['reset'])] } }, [bounded])).toMatch(/^unknown/)
    expect(answerOf(WAIT, {}, [bounded])).toMatch(/^gone: What remains/)
  })

  it('stays open until each kind of run that showed it has run', () => {
    const both = { ...TWICE, other_retests: [STUCK.retest!] }
    expect(answerOf(both, { states: {} })).toMatch(/^unknown: .* db-down/)
    expect(answerOf(both, { coverage: NOTHING })).toMatch(/^unknown: .* POST/)
    expect(answerOf(both)).toMatch(/^gone: .* POST .* db-down/)
  })

  it('stays open if its group has passed a finding on, or no longer breaks its link', () => {
    expect(answerOf(STUCK, { states: { 'db-down': 'nothing-new' } })).toMatch(/^unknown/)
    const ofGroup = { showing: { target: 'web->pay, web->db' } }
    expect(answerOf(STUCK, {}, [], ofGroup)).toBe('unknown: The experiment db-down no longer breaks web->db.')
  })

  it('stays open after a recheck if only a longer load had shown it', () => {
    const subject = { system: 'shop', set: [], only: [], again: [] }
    expect(answerOf({ ...STUCK, retest: undefined }, { subject })).toMatch(/^unknown: .* in use for a while/)
  })

  it('is still there if its users now wait instead of getting an error', () => {
    const stuck = { finding: 'no-recovery' as const, other_ids: ['never-calls-again:web->pay', 'blocked:web->pay'] }
    const [before, now] = ['never-calls-again', 'blocked'].map((kind) => fromFacts(kind, 'web->pay', stuck))
    expect(answerOf(before!, {}, [now!])).toMatch(/^still-there/)
  })

  it('is gone beside a new one at another place, or a milder one', () => {
    expect(answerOf(fromFacts('head-only-timeout'), {}, [{ ...WAIT, is_expected: true }])).toMatch(/^gone/)
    expect(answerOf(WAIT, {}, [fromFacts('died', 'web->db')])).toMatch(/^gone/)
    expect(answerOf(STUCK, {}, [fromLoad('degraded:db', 'db-down', { finding: 'degraded' })])).toMatch(/^gone/)
  })

  it('stays open if the data is no longer checked', () => {
    const lost = fromLoad('lost-writes:orders-stay@db', 'db-down', { finding: 'lost-writes' })
    const promises = { ...checkupWith([]).promises, checks: ['orders-stay'] }
    expect(answerOf(lost, {}, [], { promises })).toMatch(/^unknown: .* lacks orders-stay/)
    const unverified = { states: { 'db-down': 'unverified' } } as Differences
    expect([answerOf(lost, unverified), answerOf(STUCK, unverified)].join()).toMatch(/^unknown.*,gone/)
  })

  it('stays open if it needs earlier faults that did not run, and is doubted if it came only now and then', () => {
    const found = { finding: 'no-recovery', confirmed: true, sentence: '', seen: 2, of: 3, run: 'run', remedies: [] }
    const shownAs = (more: object) => ({ showing: { findings: [{ ...found, ...more }] } }) as Differences
    expect(answerOf(STUCK, {}, [], shownAs({ after: ['pay-down'] }))).toMatch(/^unknown: .* only after pay-down/)
    expect(answerOf(STUCK, {}, [], shownAs({}))).toMatch(/^gone: .* 2 of 3 runs/)
  })

  it('is gone with a remark if the promises have become looser', () =>
    expect(answerOf(WAIT, { promises: { ...checkupWith([]).promises, waits_ms: 60_000 } })).toMatch(/^gone.*longer/))

  it('is obsolete without its link, service, request or experiment', () => {
    const graph = graphWith('db')
    expect(answerOf(WAIT, { graph })).toBe('obsolete: The system no longer has web->pay.')
    expect(answerOf(fromLoad('no-drain:pay', 'db-down', { service: 'pay' }), { graph })).toMatch(/^obsolete.* pay/)
    expect(answerOf(TWICE, { coverage: { requests: ['view'] } })).toMatch(/^obsolete: .* order/)
    expect(answerOf(STUCK, { coverage: { experiments: [] } })).toMatch(/^obsolete: .* db-down/)
  })

  it('is gone for a comparison in the same cases', () => {
    const before = checkupWith(ALL)
    const changes = (after: Checkup) => compareCheckups(before, after).weaknesses!.map(({ change }) => change)
    expect(changes(checkupWith([]))).toEqual(['better', 'better', 'better'])
    expect(changes(checkupWith([], { coverage: NOTHING }))).toEqual(['better', 'unclear', 'unclear'])
  })

  it('takes its row along in a comparison, if single requests have shown it', () => {
    const [weak, fixed] = [checkupWith([WAIT], { showing: { experiment: 'timeouts' } }), checkupWith([])]
    const changeOfRow = (before: Checkup, after: Checkup) =>
      compareCheckups(before, after).rows.find(({ id }) => id === WAIT.shown_by[0]!.row)!.change
    expect([changeOfRow(weak, fixed), changeOfRow(fixed, weak)]).toEqual(['better', 'worse'])
    expect(changeOfRow(weak, checkupWith([], { coverage: NOTHING }))).toBe('unclear')
  })
})

describe('the list', () => {
  it('keeps the numbers, and says when each weakness was first and last seen, and found gone', () => {
    const [a, b, c] = [checkupWith([STUCK, WAIT]), checkupWith([TWICE, WAIT]), checkupWith([], { coverage: NOTHING })]
    const at = ({ checkup, started }: Checkup) => ({ checkup, started })
    expect(listOf(c, a, b)).toMatchObject([
      { number: 3, id: TWICE.id, state: 'open', first_seen: at(b), last_seen: at(b) },
      { number: 2, id: WAIT.id, state: 'open', first_seen: at(a), last_seen: at(b) },
      { number: 1, id: STUCK.id, state: 'gone', last_seen: at(a), ended: at(b) },
    ])
  })

  it('opens a weakness again that comes back, or whose place does', () => {
    const checkups = [checkupWith([WAIT]), checkupWith([]), checkupWith([WAIT])]
    const [back] = listOf(...checkups)
    expect(back).toMatchObject({ number: 1, state: 'open', came_back: { checkup: checkups[2]!.checkup } })
    expect(back).not.toHaveProperty('ended')
    const without = [checkupWith([WAIT]), checkupWith([], { graph: graphWith('db') })]
    expect(statesOf(...without)).toEqual({ [WAIT.id]: 'obsolete' })
    expect(statesOf(...without, checkupWith([], { coverage: NOTHING }))).toEqual({ [WAIT.id]: 'open' })
  })

  it('follows a weakness through its other and former ids', () => {
    const vague = { ...WAIT, id: 'long-wait:*->pay' }
    const exact = [WAIT, fromFacts('long-wait', 'web->db')].map((one) => ({ ...one, other_ids: [vague.id] }))
    const first = checkupWith([vague])
    expect(listOf(first, checkupWith(exact))).toMatchObject(
      [1, 2].map((number) => ({ number, earlier_ids: [vague.id], first_seen: { checkup: first.checkup } })),
    )
    expect(Object.values(statesOf(checkupWith(exact), checkupWith([exact[0]!])))).toEqual(['open', 'gone'])
    const former = 'done-twice:order:web->pay'
    const renamed = [checkupWith([{ ...TWICE, id: former }]), checkupWith([{ ...TWICE, former_id: former }])]
    expect(statesOf(...renamed)).toEqual({ [TWICE.id]: 'open' })
  })

  it('keeps two facts apart that only a load would confuse', () => {
    const storm = fromFacts('retry-storm', 'web->pay', { other_ids: [WAIT.id] })
    expect(statesOf(checkupWith([storm]), checkupWith([WAIT]))).toEqual({ [WAIT.id]: 'open', [storm.id]: 'gone' })
  })

  it('marks what the description accepts today, also if no check-up has examined it since', () => {
    const checkups = [checkupWith([{ ...STUCK, accepted: 'earlier' }, WAIT])]
    const list = trackWeaknesses(checkups, [{ weakness: WAIT.id, because: 'ticket 12' }])
    expect(list.map(({ known }) => [known.id, known.state, known.weakness.accepted])).toEqual([
      [STUCK.id, 'open', undefined],
      [WAIT.id, 'accepted', 'ticket 12'],
    ])
  })

  it('gives no number to what is expected, and calls a weakness gone if only that is left of it', () => {
    const bounded = { ...WAIT, is_expected: true as const }
    expect(listOf(checkupWith([bounded]))[0]).not.toHaveProperty('number')
    expect(listOf(checkupWith([bounded]), checkupWith([WAIT]))).toMatchObject([{ number: 1, state: 'open' }])
    expect(statesOf(checkupWith([WAIT]), checkupWith([bounded]), checkupWith([bounded]))).toEqual({ [WAIT.id]: 'gone' })
  })
})

describe('a result of an earlier version', () => {
  const old = ({ retest: _, ...weakness }: Weakness, row: string): Weakness => ({
    ...weakness,
    shown_by: [{ row, finding: weakness.finding }],
  })
  const OLD: Differences = { coverage: null, matrix: { services: [], requests: [] }, showing: { target: 'pay' } }
  const retestOf = (weakness: Weakness, more = {}) =>
    listOf(checkupWith([weakness], { ...OLD, ...more }))[0]!.weakness.retest

  it('gets its retests from the rows that showed its weaknesses', () => {
    const plan = `callByCall: ${JSON.stringify({ requests: ['order'], faults: [LOST_ANSWER] })}`
    expect(retestOf(old(STUCK, 'db-down'))).toEqual(STUCK.retest)
    expect(retestOf(old(WAIT, 'pay-silent'))).toEqual(WAIT.retest)
    expect(retestOf(old({ ...WAIT, link: undefined }, 'pay-silent'))).toEqual(WAIT.retest)
    expect(retestOf(old(TWICE, 'call-by-call-order'), { showing: { plan } })).toEqual(TWICE.retest)
  })

  it('is answered by today’s facts, and by the experiments of another earlier one', () => {
    const wait = old(WAIT, 'pay-silent')
    const answers = [
      {},
      { coverage: { calls: [call('web->pay', ['reset'])] } },
      { ...OLD, states: { 'pay-silent': 'promised' } },
      OLD,
    ].map((later) => answerOf(wait, later as Differences, [], OLD).split(':')[0])
    expect(answers).toEqual(['gone', 'unknown', 'gone', 'unknown'])
  })
})

describe('a recheck', () => {
  function recheckOf(asked: Weakness[], shown: Weakness[], differences: Differences = {}) {
    const before = trackWeaknesses([checkupWith(ALL)])
    const again = asked.map(({ id, retest }) => ({ weakness: id, retest: retest! }))
    const subject = { system: 'shop', set: [], only: [], again }
    const bare = checkupWith(shown, {
      subject,
      states: {},
      ...differences,
      coverage: { broken: [], ...differences.coverage },
    })
    const compared = {
      ...bare,
      ...changesBy(
        bare,
        before,
        again.map(({ weakness }) => weakness),
      ),
    }
    const result = { ...compared, ...conclusionOfRecheck(compared) }
    return { result, answer: result.answer, page: summaryOfRecheck(describeCheckup(result)) }
  }

  it('passes if the weakness is gone, and counts the others that are open', () => {
    const { answer, page } = recheckOf([WAIT], [])
    expect(answer).toBe('passed')
    expect(page).toMatch(/^\nGONE: Title of long-wait.*no longer show it.*2 other weaknesses are still open/s)
  })

  it('fails with today’s evidence if one is still there', () => {
    const { answer, page, result } = recheckOf(ALL, [{ ...WAIT, sentence: 'It waited today.' }])
    expect(answer).toBe('failed')
    expect(page).toMatch(/^\nSTILL THERE: Weaknesses: 1 still there, 2 without an answer\..*It waited today/s)
    expect(renderCheckupJunit(result)).toMatch(/tests="3" failures="1" errors="2"/)
  })

  it('gives its rows and the marks of its map the numbers of the list', () => {
    const storm = fromFacts('retry-storm', 'web->db')
    const { result } = recheckOf([WAIT], [WAIT, storm])
    const { number } = listOf(checkupWith(ALL)).find(({ id }) => id === WAIT.id)!
    const { blocks } = describeCheckup(result).parts[0]!.sections[0]!
    expect(number).toBeGreaterThan(1)
    expect(blocks.find((one) => one.kind === 'map')!.map.marks).toMatchObject([{ number }, { number: 4 }])
    const { rows } = blocks.find((one) => one.kind === 'table')!
    expect(rows.filter(([, , title]) => [WAIT.title, storm.title].includes(title)).map(([first]) => first)).toEqual([
      String(number),
      '4',
    ])
  })

  it('has no answer if it could not examine the place', () =>
    expect(recheckOf([STUCK], [], { states: { 'db-down': 'unknown' } })).toMatchObject({
      answer: 'open',
      page: expect.stringMatching(/^\nCAN’T TELL: .*Reason of db-down/s),
    }))

  it('shows a new weakness, and fails only for a new severe one', () => {
    const storm = recheckOf([WAIT], [fromFacts('retry-storm', 'web->db')])
    expect(storm.page).toMatch(/^\nGONE, BUT SOMETHING NEW: Weaknesses: 1 gone, 1 new\..*New +Title of retry-storm/s)
    const died = fromFacts('died', 'web->db', { finding: 'no-recovery' })
    const answers = [storm, recheckOf([WAIT], [died]), recheckOf([WAIT], [STUCK])].map(({ answer }) => answer)
    expect(answers).toEqual(['passed', 'failed', 'passed'])
  })
})

it('an ordinary check-up says what is gone, what is back, and what it has not examined', () => {
  const before = trackWeaknesses([checkupWith(ALL), checkupWith([TWICE, STUCK])])
  const now = checkupWith([WAIT], { coverage: { broken: [] } })
  expect(markdownOf(describeCheckup({ ...now, ...changesBy(now, before) }))).toMatch(
    /Gone: Title of dead-conn.*\n.*Back: Title of long-wait.*\n.*not examined this time: Title of .done-twice/,
  )
})

it('a weakness that has joined the one beside it is still there', () => {
  const wait = fromFacts('long-wait', 'web->db')
  const joined = { ...wait, other_ids: [STUCK.id], finding: 'no-recovery' as const }
  const answerWith = (later: Weakness) => presenceOf(STUCK, checkupWith([STUCK, wait]), checkupWith([later])).answer
  expect([answerWith(joined), answerWith(wait)]).toEqual(['still-there', 'gone'])
})
