import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { planOfInterval } from '@shared/plan/templates/excerpt'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { inRoot } from '../../../src-main/setup/places.mjs'

const read = (name: string): string => readFileSync(inRoot('resources', 'plans', name), 'utf8')

it('keeps the faults of the interval, at their times', () => {
  const { plan, problems } = parsePlan(planOfInterval(read('leader-crash.yaml'), 15_000, 25_000), noDescriptions)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(plan!.timeline.map(({ id, atMs, forMs }) => [id, atMs, forMs])).toEqual([['crash-1', 2_000, 5_000]])
  expect(plan!.phases.faultsMs).toBe(10_000)
})

it('removes expectations about faults that are left out', () => {
  const text = planOfInterval(read('leader-crash.yaml'), 25_000, 30_000)
  expect(text).toContain('metric: availability')
  expect(text).not.toContain('crash-1')
})

it.each(readdirSync(inRoot('resources', 'plans')))('the whole fault phase of %s is a valid plan', (name) => {
  const text = read(name)
  const { phases } = parsePlan(text, noDescriptions).plan!
  const fromMs = phases.warmupMs + phases.baselineMs
  const { problems } = parsePlan(planOfInterval(text, fromMs, fromMs + phases.faultsMs), noDescriptions)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
})
