/**
 * How often `compare` with `by` names a false winner or misses a true one, with drawn results. The handbook states the
 * rates that `FAULTLINE_COMPARISONS=4000 npm run test:unit comparison-rates` prints.
 */
import { expect, it } from 'vitest'
import type { FigureComparison } from '@shared/plan/variants/run-comparison'
import { seededRandom } from '@shared/stats/random'
import { figureDesign } from '../../../src-main/studies/compare/analysis/figures'
import { comparisonIn, performed, PLAN } from './drawn-study'

const WANTED = process.env['FAULTLINE_COMPARISONS']
const DRAWS = Number(WANTED ?? 200)
/** Chance moves a share of 5 % by this much in one case of 700. */
const CHANCE = 3 * Math.sqrt((0.05 * 0.95) / DRAWS)

const normal = (random: () => number): number =>
  Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random())
/** Each has a standard deviation of 1. */
const noises: Record<string, (random: () => number) => number> = {
  normal,
  skewed: (random) => Math.log(1 - random()),
  'three values': (random) => 1.225 * Math.floor(3 * random()),
}

interface Case {
  noise: string
  rounds: number
  /** in standard deviations of the noise: how much seeds differ, and how far the first configuration is ahead */
  seeds: number
  lead: number
}

/** Returns the share of comparisons with a winner; with a lead, only the right one counts. */
function winners({ noise, rounds, seeds, lead }: Case): number {
  const comparison = comparisonIn<FigureComparison>(
    `${PLAN.replace('90%', '1%')}compare: { vary: { load.client.retry.times: [2, 0] }, by: availability, trials: ${rounds} }`,
  )
  const [first] = comparison.configurations
  const random = seededRandom(1, `${noise}/${rounds}/${seeds}/${lead}`)
  const names = Array.from({ length: DRAWS }, () => {
    const ofSeeds = Array.from({ length: rounds }, () => seeds * normal(random))
    return performed(figureDesign(comparison), comparison, (plan, round) => {
      const points = ofSeeds[round]! + noises[noise]!(random) + (plan === first!.plan ? lead : 0)
      return { values: { availability: Math.round(5_000 + 100 * points) / 10_000 } }
    }).result.recommendation.name
  })
  const share = names.filter((name) => (lead === 0 ? name !== null : name === first!.name)).length / DRAWS
  if (WANTED) process.stdout.write(`${JSON.stringify({ noise, rounds, seeds, lead, share })}\n`)
  return share
}

const cases = Object.keys(noises).flatMap((noise) =>
  (WANTED ? [4, 6, 10] : [6]).flatMap((rounds) => [0, 5].map((seeds) => ({ noise, rounds, seeds }))),
)

it.each(cases)('$rounds rounds with $noise noise and a seed effect of $seeds', { timeout: 600_000 }, (one) => {
  const [wrong, found] = [0, 3].map((lead) => winners({ ...one, lead }))
  expect(wrong).toBeLessThanOrEqual(0.05 + CHANCE)
  if (one.rounds >= 6) expect(found).toBeGreaterThanOrEqual(0.75)
})
