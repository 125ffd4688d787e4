/** `recovery: until recovered` and `phases.hold` in plans. */
import { describe, expect, it } from 'vitest'
import { completionsAt } from '@shared/plan/editing/assist'
import { applyEdits } from '@shared/yaml/edit'
import { withRoom } from '@shared/plan/editing/timeline-edit'
import { understood } from '@shared/plan/editing/typed'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan } from '@shared/plan/templates/drill'
import { expectedDurationMs, holdMsOf, planDurationMs } from '@shared/plan/time/phases'
import { calmMsOf, steadyMsOf } from '@shared/plan/time/until-recovered'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { validPlan } from './valid-plan'

const CRASH = '{ id: crash, at: 0s, fault: crash, target: leader }'

const textOf = (recovery: string, { more = '', fault = CRASH, expects = '{ metric: recovery, is: "<= 2s" }' } = {}) =>
  `faultline: 1
title: Open
phases:
  warmup: 1s
  baseline: 2s
  faults: 3s
  recovery: ${recovery}
timeline: [${fault}]
expect: [${expects}]
${more}`

const problemsOf = (text: string) =>
  parsePlan(text, noDescriptions).problems.map(({ severity, path, message, suggestion }) => ({
    severity,
    path,
    message: String(message),
    suggestion,
  }))

describe('the syntax', () => {
  it.each([
    ['until recovered', 30_000],
    ['until-recovered', 30_000],
    ['untilRecovered', 30_000],
    ['Until Recovered', 30_000],
    ['until recovered or 20s', 20_000],
    ['until recovered, at most 1m', 60_000],
    ['until recovered (max 1m30s)', 90_000],
    ['until recovered within 8s', 8_000],
    ['until recovered 12s', 12_000],
  ])('reads "%s" with its limit', (written, recoveryMs) => {
    expect(problemsOf(textOf(written))).toEqual([])
    expect(validPlan(textOf(written)).phases).toMatchObject({ recoveryMs, untilRecovered: true })
  })

  it.each([
    ['until recoverd', 'until recovered'],
    ['unitl recovered or 20s', 'until recovered or 20s'],
    ['until healthy', 'until recovered'],
    ['auto', 'until recovered'],
    ['{ until: recovered, limit: 20s }', 'until recovered or 20s'],
    ['until recovered or 20', 'until recovered or 20s'],
    ['until recovered or 2h', 'until recovered or 1h'],
    ['until recovered or 3s', 'until recovered or 7s'],
    ['20', '20s'],
  ])('answers "%s" with "%s"', (written, suggestion) => {
    expect(problemsOf(textOf(written))).toMatchObject([{ severity: 'error', path: 'phases.recovery', suggestion }])
  })

  it('explains a comma between braces, and that the baseline is fixed', () => {
    const withPhases = (phases: string) => problemsOf(`faultline: 1\ntitle: a\nphases: { ${phases} }`)
    expect(withPhases('recovery: until recovered, at most 20s')).toMatchObject([
      { path: 'phases.recovery', message: expect.stringContaining('a comma ends the value') },
    ])
    expect(withPhases('baseline: until steady')).toMatchObject([
      { path: 'phases.baseline', message: expect.stringContaining('needs a duration'), suggestion: '10s' },
    ])
  })

  it('is completed in the editor, understood in the form, and kept when the planner makes room', () => {
    const text = textOf('un')
    expect(completionsAt(text, text.indexOf(': un') + 4, noDescriptions)!.options.map(({ label }) => label)).toContain(
      'until recovered',
    )
    expect(understood(textOf('8s'), 'phases.recovery', 'until recovered or 20', noDescriptions)?.value).toBe(
      'until recovered or 20s',
    )
    const late = textOf('until recovered', { fault: CRASH.replace('at: 0s', 'phase: recovery, at: 39s, for: 1s') })
    expect(applyEdits(late, [withRoom(noDescriptions)])).toContain('recovery: until recovered or 40s')
  })
})

it('the limit is the most that a run takes; estimates and the dry run know that it may end sooner', () => {
  const [open, fixed] = [validPlan(textOf('until recovered')), validPlan(textOf('30s'))]
  expect([planDurationMs(open), expectedDurationMs(open), expectedDurationMs(fixed)]).toEqual([36_000, 11_000, 36_000])
  expect(expand(open, 1)).toMatchObject({ duration_ms: 36_000, earliest_end_ms: 6_000 })
  expect(expand(fixed, 1)).not.toHaveProperty('earliest_end_ms')
})

it('a drill has fixed phases and the usual hold', () => {
  const { phases } = drillPlan(textOf('until recovered\n  hold: 1s'), noDescriptions, 1)!.plan
  expect(Object.keys(phases)).toEqual(['warmupMs', 'baselineMs', 'faultsMs', 'recoveryMs'])
})

it('a hold is never shorter than three election timeouts, and sets the shortest recovery phase', () => {
  expect(holdMsOf(validPlan(textOf('4s\n  hold: 2s')))).toBe(2_000)
  expect(problemsOf(textOf('7s\n  hold: 10s'))).toMatchObject([{ severity: 'error', suggestion: '12s' }])
  const slow = 'cluster: { raft: { electionTimeout: [500ms, 1s] } }'
  expect(holdMsOf(validPlan(textOf('7s\n  hold: 2s', { more: slow })))).toBe(3_000)
})

it('a system is watched for as long as its timers, its clients’ breaker and its alerts need', () => {
  const planWith = (more: string) => validPlan(textOf('until recovered', { more }))
  expect(calmMsOf(planWith(''))).toBe(1_000)
  expect(calmMsOf(planWith('cluster: { raft: { electionTimeout: [500ms, 1s] } }'))).toBe(3_000)
  expect(calmMsOf(planWith('cluster: { system: valkey-sentinel }'))).toBe(5_000)
  expect(calmMsOf(planWith('load: { client: { breaker: { open: 8s } } }'))).toBe(9_000)
  const slo = 'slos: [{ name: a, objective: 99%, good: { outcome: ok }, alerts: [{ burn: 2x, long: 20s, short: 8s }] }]'
  expect([steadyMsOf(planWith('')), steadyMsOf(planWith(slo))]).toEqual([5_000, 8_000])
})

describe('plan check', () => {
  const more = 'slos: [{ name: a, objective: 99%, good: { outcome: ok } }]'

  it.each([
    ['{ metric: availability, is: ">= 90%" }', 'phase: faults'],
    ['{ metric: latency.p99, fault: crash, is: "<= 1s" }', 'during: fault'],
    ['{ metric: goodput, phase: recovery, is: ">= 10/s" }', null],
    ['{ metric: slo, slo: a, is: "met" }', null],
  ])('warns that %s depends on the length of the run', (expects, suggestion) => {
    expect(problemsOf(textOf('until recovered', { expects, more }))).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('depends on the length of the run'), suggestion },
    ])
  })

  it.each([
    '{ metric: availability, phase: faults, is: ">= 90%" }',
    '{ metric: availability, fault: crash, during: fault, is: ">= 90%" }',
    '{ metric: unavailability.longest, is: "<= 1s" }',
  ])('accepts %s', (expects) => {
    expect(problemsOf(textOf('until recovered', { expects, more }))).toEqual([])
  })

  it('warns of a comparison by a figure that depends on the length of the run', () => {
    const warningsBy = (by: string) =>
      problemsOf(
        textOf('until recovered', {
          more: `compare: { vary: { cluster.nodes: [3, 5] }, by: ${by}, against: recovery }`,
        }),
      )
    expect(warningsBy('availability')).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('availability depends on') },
    ])
    expect(warningsBy('{ metric: availability, phase: faults }')).toEqual([])
  })

  it.each(['recovery', '{ metric: availability, phase: faults }'])(
    'has no warning for the default price of %s',
    (by) => {
      const more = `compare: { vary: { cluster.nodes: [3, 5] }, by: ${by} }`
      expect(problemsOf(textOf('until recovered', { more }))).toEqual([])
    },
  )

  it('warns of a fault that never lets the phase end', () => {
    expect(
      problemsOf(textOf('until recovered', { fault: CRASH.replace('at: 0s', 'at: 0s, until: end') })),
    ).toMatchObject([
      { severity: 'warning', path: 'timeline[0]', message: expect.stringContaining('always runs to its limit') },
    ])
  })
})
