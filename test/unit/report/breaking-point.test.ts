/** `compare` with `find`: which values it tries, and what it concludes from results with a known answer. */
import { expect, it } from 'vitest'
import type { Search } from '@shared/plan/variants/run-comparison'
import { blocksOf } from '@shared/result/document'
import { describeComparison } from '@shared/result/studies/comparison'
import { seededRandom } from '@shared/stats/random'
import { searchDesign } from '../../../src-main/studies/compare/analysis/breaking-point'
import { htmlOf } from '../../../src-main/report/html'
import { comparisonIn, performed, PLAN } from './drawn-study'

const searchOf = (between = '[10ms, 400ms]'): Search =>
  comparisonIn(`${PLAN}compare: { find: timeline.slow.latency, between: ${between} }`)
const usual = searchOf()

/** @param holds null = the run is invalid */
function searched(holds: (ms: number, round: number) => boolean | null, search = usual, stopAfter = 1_000) {
  const draw: Parameters<typeof performed>[2] = (plan, round) => {
    const ms = plan.timeline[0]!.values['latency'] as number
    const values = { availability: holds(ms, round) === false ? 0.5 : 1, 'response.p50': ms, 'response.p99': 2 * ms }
    return { values, valid: holds(ms, round) !== null }
  }
  const { result, runs } = performed(searchDesign(search), search, draw, { stopAfter })
  const at = (name: string | null) => result.configurations.find((one) => one.name === name)!
  return { result, runs, holding: at(result.holds_up_to), breaking: at(result.breaks_from) }
}

it.each([11, 37, 100, 250, 399])(
  'confirms a narrow range around a cliff at %i ms with three runs on each side',
  (cliff) => {
    const { result, runs, holding, breaking } = searched((ms) => ms < cliff)
    expect(result.answer).toBe('found')
    expect([holding.value < cliff, breaking.value >= cliff]).toEqual([true, true])
    expect(holding.value / breaking.value).toBeGreaterThanOrEqual(0.8)
    expect([holding.held, breaking.not_held]).toEqual([3, 3])
    expect(runs.length).toBeLessThanOrEqual(12)
  },
)

it('searches downwards if small values do the harm, in whichever order the ends are written', () => {
  for (const between of ['[10ms, 400ms]', '[400ms, 10ms]']) {
    const { result, holding, breaking } = searched((ms) => ms > 100, searchOf(between))
    expect([holding.value > 100, breaking.value <= 100]).toEqual([true, true])
    expect(`${result.sentence}`).toContain('down to')
  }
})

it('ends at the width that the plan asks for', () => {
  const { holding, breaking } = searched((ms) => ms < 100, searchOf('[10ms, 400ms], difference: 2ms'))
  expect(breaking.value - holding.value).toBeLessThanOrEqual(2)
})

it('widens the range where repeats disagree, and says so', () => {
  const { result, holding, breaking } = searched((ms, round) => ms < 60 || (ms < 150 && round === 0))
  expect([result.answer, holding.value < 60, breaking.value >= 150]).toEqual(['found', true, true])
  expect(`${result.sentence}`).toMatch(/At \d+ms, 1 of 2 runs held/)
})

it('never names a side that was not confirmed, and always ends, whatever the outcomes are', () => {
  const random = seededRandom(1, 'outcomes')
  for (let i = 0; i < 30; i++) {
    const drawn = new Map<string, boolean>()
    const { result, runs, holding, breaking } = searched((ms, round) => {
      if (!drawn.has(`${ms}/${round}`)) drawn.set(`${ms}/${round}`, random() < 0.5)
      return drawn.get(`${ms}/${round}`)!
    })
    expect([result.end, runs.length <= 45]).toEqual(['COMPLETED', true])
    if (holding) expect(holding).toMatchObject({ held: 3, not_held: 0 })
    if (breaking) expect(breaking).toMatchObject({ held: 0, not_held: 3 })
  }
})

it.each<[string, (ms: number) => boolean]>([
  ['breaks only in the middle', (ms) => ms < 40 || ms > 100],
  ['holds only in the middle', (ms) => ms > 40 && ms < 100],
])('says that an outcome is not monotonic if it %s', (_, holds) => {
  const { result } = searched(holds)
  expect(result.answer).toBe('not monotonic')
  expect(`${result.sentence}`).toContain('no single breaking point')
})

it('says if both ends hold, or both break', () => {
  expect(searched(() => true).result).toMatchObject({ answer: 'holds', holds_up_to: '400ms', breaks_from: null })
  expect(searched(() => false).result).toMatchObject({ answer: 'breaks', holds_up_to: null, breaks_from: '10ms' })
})

it('does not take invalid runs for a breaking point', () => {
  const { result } = searched((ms) => (ms < 100 ? true : null))
  expect(result).toMatchObject({ answer: 'open', breaks_from: null })
  expect(`${result.sentence}`).toMatch(/all 3 runs held.* too few runs had a verdict/)
  expect(result.configurations.at(-1)).toMatchObject({ outcome: 'unknown', availability: null })
  expect(searched(() => null).result).toMatchObject({ valid: false, answer: 'open', holds_up_to: null })
})

it('has no range while runs are missing', () => {
  expect(searched((ms) => ms < 100, usual, 7).result).toMatchObject({ answer: 'open', holds_up_to: null })
})

it('draws availability and response time over the value', () => {
  const document = describeComparison({ ...searched((ms) => ms < 100), trials: [] })
  const plots = blocksOf(document).flatMap((block) => (block.kind === 'plot' ? block.plot.id : []))
  expect(plots).toEqual(['availability-curve', 'response-curve'])
  expect(htmlOf(document)).not.toMatch(/NaN|Infinity|undefined/)
})
