/** When the incident of a drill is over. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { IncidentWatch } from '../../../src-main/drills/incident'

const { plan } = parsePlan(
  `faultline: 1
title: T
phases: { warmup: 0s, baseline: 10s, faults: 3m, recovery: 1m }
timeline: [{ id: crash, at: 0s, fault: crash, target: leader }]
slos: [{ name: a, objective: 99%, good: { outcome: ok } }]
`,
  noDescriptions,
)

/** Returns when and why the incident is over. @param goodAt ratio of good requests at a time in s */
function play(goodAt: (second: number) => number, declaredFromS = Infinity): [number, string] {
  const incident = new IncidentWatch(plan!)
  for (let ms = 0; ; ms += 200) {
    const over = incident.update(ms, goodAt(ms / 1_000), ms / 1_000 >= declaredFromS)
    if (over) return [ms / 1_000, over]
  }
}

it('is over when the service has held for a while after a declaration', () => {
  const [atS, why] = play((s) => (s > 20 && s < 60 ? 0.3 : 1), 30)
  expect(why).toBe('held')
  expect(atS).toBeGreaterThan(80)
  expect(atS).toBeLessThan(90)
})

it('gives more time to notice an incident that heals itself', () => {
  const [atS, why] = play((s) => (s > 20 && s < 60 ? 0.3 : 1))
  expect(why).toBe('held')
  expect(atS).toBeGreaterThan(115)
})

it('is not over at once if a few requests fail after a long good time', () => {
  const [atS] = play((s) => (s > 80 && s < 81 ? 0.85 : 1), 30)
  expect(atS).toBeGreaterThanOrEqual(105)
})

it('is not over while requests fail again, although their long mean meets the objective', () => {
  const [atS, why] = play((s) => (s > 20 && s < 60 ? 0.3 : s > 82 && s < 86 ? 0.95 : 1), 30)
  expect(why).toBe('held')
  expect(atS).toBeGreaterThan(89)
})

it.each([
  ['nobody fixes it', (s: number) => (s > 20 ? 0.3 : 1)],
  ['nothing happens', () => 1],
  ['a single request is slow now and then', (s: number) => (Math.round(s * 5) % 100 === 0 ? 0.97 : 1)],
  ['it was bad only before the first fault', (s: number) => (s < 5 ? 0 : 1)],
])('lasts until time is up if %s', (_what, goodAt) => {
  expect(play(goodAt, 30)).toEqual([190, 'time'])
})
