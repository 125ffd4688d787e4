/** Which runs a check-up makes, and what it concludes from them. */
import { describe, expect, it } from 'vitest'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { compareCheckups, describeCheckupChanges } from '@shared/checkup/document/changes'
import { htmlOf } from '../../../src-main/report/html'
import { renderCheckupJunit } from '../../../src-main/report/junit'
import { markdownOf } from '../../../src-main/report/markdown'
import { checkedUp, type Draw, type Drawn } from './drawn'

const LOSS = { values: { lost_writes: 56, linearizable: 'violated' } }

/** Draws this in some rounds of one experiment, unless its plan has earlier faults. */
const only =
  (id: string, drawn: Drawn, rounds = [0, 1, 2]): Draw =>
  (own, round, { timeline }) =>
    own === id && (timeline[0]?.id ?? id) === id && rounds.includes(round) ? drawn : undefined

it('a system that survives everything gets one run for each experiment', async () => {
  const { result, variants } = await checkedUp('etcd')
  expect(variants).toHaveLength(17)
  expect(result.answer).toBe('passed')
  expect(`${result.summary}`).toBe('The system survived 16 of 16 faults.')
  expect(`${result.rows.at(-1)!.sentence}`).toContain('doesn’t prove')
})

it.each([
  [[0], 'Service was back after 2.50 s.'],
  [[2_200], 'Service was back after 300 ms.'],
  [[0, 2_200], 'The longest time without a good answer was 300 ms.'],
])('the good time before and between outages at %j ms is not told as one', async (onsetsMs, sentence) => {
  const drawn = { backMs: 2_500, onsetsMs, values: { 'unavailability.longest': 300 } }
  const { row } = await checkedUp('etcd', only('partial-leader', drawn), { only: ['partial-leader'] })
  expect(`${row('partial-leader').sentence}`).toBe(sentence)
})

it.each([
  [[0], 3_100, 'For 2.70 s, no requests succeeded in time, and service returned only when the fault had ended.'],
  [[3_400], 6_100, 'Service went on during the fault. When it had ended, no requests succeeded in time for 2.70 s.'],
])('an outage from %j ms is placed in or after a fault of 3 s', async (onsetsMs, backMs, sentence) => {
  const drawn = { backMs, onsetsMs, values: { 'unavailability.longest': 2_700 } }
  const { row } = await checkedUp('etcd', only('isolate-follower', drawn), { only: ['isolate-follower'] })
  expect(`${row('isolate-follower').sentence}`).toBe(sentence)
})

it('an early outage does not last until the end of the fault, although requests fail again then', async () => {
  const draw: Draw = (id) =>
    ({
      'crash-leader': { backMs: 1_900 },
      'isolate-leader': { backMs: 4_200, onsetsMs: [0, 4_000], values: { 'unavailability.longest': 2_100 } },
    })[id]
  const { row } = await checkedUp('etcd', draw, { only: ['isolate-leader'] })
  expect(`${row('isolate-leader').sentence}`).toBe('For 2.10 s, no requests succeeded in time.')
})

describe('the run without a fault', () => {
  it.each([
    ['fails twice', only('no-fault', { values: { availability: 0.5 } }), 'open'],
    ['loses a write once', only('no-fault', LOSS, [0]), 'failed'],
    ['is never valid', only('no-fault', { valid: false }), 'open'],
  ])('ends the check-up if it %s', async (_, draw, answer) => {
    const { result, variants } = await checkedUp('etcd', draw)
    expect(new Set(variants)).toEqual(new Set(['no-fault']))
    expect(result.answer).toBe(answer)
    expect(result.rows.slice(1).map(({ state }) => state)).toEqual(Array(17).fill('not-tried'))
  })

  it('is an answer of its own if nothing else is selected', async () => {
    const { result } = await checkedUp('etcd', undefined, { only: ['no-fault'] })
    expect(result.answer).toBe('passed')
    expect(`${result.summary}`).toMatch(/^Only the run without a fault was selected\. .* were good\.$/)
    expect(markdownOf(describeCheckup(result))).not.toContain('Survived')
  })

  it('may be slow once', async () => {
    const { result } = await checkedUp('etcd', only('no-fault', { values: { availability: 0.9 } }, [0]))
    expect(result.answer).toBe('passed')
  })
})

describe('faults last', () => {
  const failover =
    (ms: number): Draw =>
    (id, _, plan) =>
      id === 'crash-leader' ? { backMs: Math.min(ms, Number(plan.timeline[0]!.forMs) + 300) } : undefined

  it.each([
    [300, 3_000, 1],
    [5_500, 10_000, 2],
    [25_000, 39_000, 3],
  ])('for a failover of %d ms: %d ms, after %d probes', async (reactionMs, faultMs, probes) => {
    const { result, plans, variants } = await checkedUp('etcd', failover(reactionMs), { only: ['freeze-leader'] })
    expect(result).toMatchObject({ reaction_ms: reactionMs, fault_ms: faultMs })
    expect(new Set(variants.filter((one) => one.startsWith('crash-leader'))).size).toBe(probes)
    expect(plans[variants.indexOf('freeze-leader')]!.timeline[0]!.forMs).toBe(faultMs)
  })

  it('longer after a probe with a severe finding, which keeps a row of its own', async () => {
    const draw: Draw = (id, round, plan) => ({
      ...failover(5_500)(id, round, plan),
      ...(plan.timeline[0]?.forMs === 3_000 && LOSS),
    })
    const { result, row } = await checkedUp('etcd', draw, { only: ['crash-leader'] })
    expect(result.rows.map(({ id, finding }) => [id, finding])).toEqual([
      ['no-fault', null],
      ['crash-leader-3s', 'lost-writes'],
      ['crash-leader', 'outage'],
    ])
    expect(`${row('crash-leader-3s').name}`).toBe('The leader crashes, for only 3 s')
    expect(row('crash-leader-3s').plan).toContain('for: 3s')
    expect(result).toMatchObject({ reaction_ms: 5_500, answer: 'failed' })
  })

  it('until a rolling restart has reached every node', async () => {
    const slowToStop: Draw = (id, _, plan) =>
      id === 'rolling-restart' && Number(plan.timeline[0]!.forMs) < 17_000 ? { missed: ['n3'] } : undefined
    const { row, variants } = await checkedUp('etcd', slowToStop, { only: ['rolling'] })
    expect(variants.slice(2)).toEqual(['rolling-restart', 'rolling-restart for 24s'])
    expect(row('rolling-restart').state).toBe('survived')
    expect(row('rolling-restart').plan).toContain('for: 24s')
  })

  it('3 s if the system never reacts, which is no failover when the node is back', async () => {
    const { result, row } = await checkedUp('etcd', failover(Infinity), { only: ['crash-leader'] })
    expect(result).toMatchObject({ reaction_ms: null, fault_ms: 3_000 })
    expect(`${row('crash-leader').sentence}`).toContain('only when the fault had ended')
  })
})

describe('a finding', () => {
  it.each([
    [[0, 1, 2], { seen: 2, of: 2, confirmed: true }, 'failed'],
    [[0, 2], { seen: 2, of: 3, confirmed: true }, 'failed'],
    [[0], { seen: 1, of: 3, confirmed: false, only_warm: true }, 'open'],
  ])('in rounds %j counts as %j', async (rounds, count, answer) => {
    const { result, row } = await checkedUp('etcd', only('slow-leader', LOSS, rounds), { only: ['slow-leader'] })
    expect(row('slow-leader').findings).toMatchObject([{ finding: 'lost-writes', ...count }])
    expect(result.answer).toBe(answer)
    expect(markdownOf(describeCheckup(result))).toContain(`${count.seen} of ${count.of}`)
  })

  it('that chance can cause is not confirmed by one run', async () => {
    const draw = only('slow-leader', { values: { 'recovery.from_heal': 20_000 }, backMs: 23_000 }, [0])
    const { result, row } = await checkedUp('etcd', draw)
    expect(row('slow-leader').findings).toMatchObject([{ finding: 'no-recovery', seen: 1, of: 3, confirmed: false }])
    expect(result.answer).toBe('open')
  })

  it('of a lost write counts in an invalid run, and one of an outage does not', async () => {
    const draw: Draw = (id) =>
      ({ 'slow-leader': { ...LOSS, valid: false }, 'mute-leader': { backMs: 9_000, valid: false } })[id]
    const { row } = await checkedUp('etcd', draw)
    expect(row('slow-leader')).toMatchObject({ finding: 'lost-writes', confirmed: true })
    expect(row('mute-leader')).toMatchObject({ state: 'unknown', finding: null })
  })

  it.each([
    ['mute-leader', { notShown: 'it was weaker' }, /no confirmed effect: it was weaker/],
    ['mute-leader', { notShown: 'it was weaker', backMs: 9_000 }, /no confirmed effect/],
    ['rolling-restart', { missed: ['n3'] }, /before n3 had been restarted/],
  ])('needs a fault that has acted, and so does surviving: %s, %j', async (id, drawn, sentence) => {
    const { result, row } = await checkedUp('etcd', only(id, drawn))
    expect(row(id).state).toBe('unknown')
    expect(`${row(id).sentence}`).toMatch(sentence)
    expect(result.answer).toBe('open')
  })

  it('that is not severe passes, and the page begins with the worst', async () => {
    const outage = only('freeze-leader', { backMs: 2_900 })
    expect((await checkedUp('etcd', outage)).result.answer).toBe('passed')
    const { result } = await checkedUp('etcd', (...all) => outage(...all) ?? only('power-cut', LOSS)(...all))
    expect(markdownOf(describeCheckup(result))).toMatch(
      /lose power.*56 acknowledged writes.*\n.*freezes.*2\.90 s.*\n.*No fault/,
    )
    expect(htmlOf(describeCheckup(result, { pathOf: (file) => file }))).toContain('faultline run power-cut.yaml')
    expect(renderCheckupJunit(result)).toMatch(/<testsuite .*skipped="1" tests="17" failures="1" errors="0"/)
  })
})

it('a fault that this computer can’t inject is not tried, and says why', async () => {
  const { result, row, variants } = await checkedUp('etcd', undefined, { refusals: { 'power-cut': 'It needs ext4.' } })
  expect(row('power-cut')).toMatchObject({ state: 'not-tried', sentence: 'It needs ext4.', plan: null })
  expect(variants).not.toContain('power-cut')
  expect(`${result.summary}`).toBe('The system survived 15 of 16 faults. 1 could not be tried.')
})

it('a check-up that was stopped has no answer', async () => {
  const { result } = await checkedUp('etcd', undefined, { stopAfter: 5 })
  expect(result.answer).toBe('open')
  expect(`${result.summary}`).toBe('So far, the system survived 4 of 4 faults. 13 faults have not been tried yet.')
})

describe('a remedy', () => {
  const synced =
    (withSync: (round: number) => Drawn | undefined): Draw =>
    (id, round, plan) =>
      id !== 'power-cut' ? undefined : plan.cluster.described!.settings['sync'] === 'true' ? withSync(round) : LOSS

  it.each([
    ['works', () => undefined, true, 2],
    ['works only once', (round: number) => (round === 1 ? LOSS : undefined), false, 2],
    ['fails', () => LOSS, false, 1],
    ['has no valid run', () => ({ valid: false }), null, 2],
  ])('that %s', async (_, withSync, prevents, runs) => {
    const { result, row } = await checkedUp('http-service', synced(withSync), { only: ['power-cut'] })
    const [remedy] = row('power-cut').findings[0]!.remedies
    expect(remedy).toMatchObject({ settings: { sync: 'true' }, prevents })
    expect(remedy!.runs).toHaveLength(runs)
    expect(markdownOf(describeCheckup(result)).includes('Prevented by sync: true.')).toBe(prevents === true)
  })

  it('that is set already is not tried', async () => {
    const { row } = await checkedUp('http-service', only('power-cut', LOSS), {
      only: ['power-cut'],
      set: ['sync=true'],
    })
    expect(row('power-cut').findings[0]!.remedies).toEqual([])
  })

  it('against an outage does not count if it loses writes instead', async () => {
    const draw: Draw = (id, _, plan) =>
      id !== 'crash-leader'
        ? undefined
        : plan.cluster.described!.settings['downAfter'] === '1s'
          ? LOSS
          : { backMs: 5_500 }
    const { row } = await checkedUp('valkey-sentinel', draw, { only: ['crash-leader'] })
    expect(row('crash-leader').findings[0]!.remedies).toMatchObject([{ prevents: false, leaves: 'lost-writes' }])
  })
})

it('two check-ups differ only in their confirmed findings', async () => {
  const before = await checkedUp('etcd', only('power-cut', LOSS))
  const after = await checkedUp(
    'etcd',
    (...all) => only('slow-leader', LOSS)(...all) ?? only('mute-leader', { backMs: 2_900 }, [0])(...all),
  )
  const changes = compareCheckups(before.result, after.result).rows.filter(({ change }) => change !== 'same')
  expect(changes.map(({ id, change }) => `${id} ${change}`)).toEqual([
    'slow-leader worse',
    'power-cut better',
    'mute-leader unclear',
  ])
  expect(markdownOf(describeCheckupChanges(before.result, after.result))).toContain('MIXED')
  expect(markdownOf(describeCheckupChanges(before.result, before.result))).toContain('NO CHANGE')
})

it('a hiccup when a node returns is no finding, and is not told as a long outage', async () => {
  const hiccup = { backMs: 3_100, values: { 'unavailability.longest': 80 } }
  const { row } = await checkedUp('etcd', only('freeze-follower', hiccup), { only: ['freeze-follower'] })
  expect(row('freeze-follower').state).toBe('promised')
  expect(`${row('freeze-follower').sentence}`).toBe('The longest time without a good answer was 80 ms.')
})

it.each([
  [1 / 3, null],
  [1 / 4, 'degraded'], // the fourth second has only begun
])('with %d of its seconds good, a fault of 3 s has the finding %s', async (slices, finding) => {
  const draw = only('crash-leader', { backMs: 100, values: { 'availability.slices': slices } })
  expect((await checkedUp('etcd', draw, { only: ['crash-leader'] })).row('crash-leader').finding).toBe(finding)
})
