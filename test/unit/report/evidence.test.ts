/** A good answer needs evidence: for a run, a repeat, a gate and a baseline, whatever became of the single runs. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { headlineOf, summaryOf } from '@shared/result/outcome'
import { describeGate, gateSummary, reasonsOf } from '@shared/result/studies/gate'
import type { RepeatModel } from '@shared/result/studies/repeat'
import { verdictOfRun } from '@shared/run/evidence'
import type { ReportModel } from '@shared/run/report'
import { canChange, gatePlan } from '@shared/run/studies/gate'
import { attemptOf, countedOf } from '@shared/run/studies/repeat'
import { exitOf } from '../../../src-main/cli/summary'
import { baselineOf, requireEvidence } from '../../../src-main/studies/repeat/baseline'
import { renderGateJunit, renderJunit, renderRepeatJunit } from '../../../src-main/report/junit'
import { markdownOf } from '../../../src-main/report/markdown'
import { model } from './model'
import { repeated } from './repeated'

/** What became of a run. The last three say whether an expectation was met; null = it has no value. */
interface Outcome {
  end: 'completed' | 'guard' | 'person' | 'errored'
  isValid: boolean
  isFaultSeen: boolean
  isBaselineBad: boolean
  availability: boolean | null
  latency: boolean | null
  writes: boolean | null
}

const GOOD: Outcome = {
  end: 'completed',
  isValid: true,
  isFaultSeen: true,
  isBaselineBad: false,
  availability: true,
  latency: true,
  writes: true,
}

// The rule in the test's own words.
const wasUsable = (one: Outcome): boolean =>
  one.end === 'completed' && one.isValid && one.isFaultSeen && !one.isBaselineBad
const wasGood = (one: Outcome): boolean => wasUsable(one) && [one.availability, one.latency, one.writes].every(Boolean)
const lostWrites = (one: Outcome): boolean => one.writes === false

function runOf(outcome: Outcome, seed: number, id = `run-${seed}`): ReportModel {
  const value = (held: boolean | null, good: number, bad: number) => ({
    held,
    observed: held === null ? null : held ? good : bad,
  })
  const expectations = [
    { metric: 'availability', expected: '>= 95%', ...value(outcome.availability, 1, 0.5) },
    { metric: 'latency.p50', expected: '<= 10ms', ...value(outcome.latency, 5, 50) },
    { metric: 'lost_writes', expected: '== 0', ...value(outcome.writes, 0, 17) },
  ]
  const course = {
    end: ({ completed: 'COMPLETED', guard: 'CANCELED', person: 'CANCELED', errored: 'ERRORED' } as const)[outcome.end],
    stopped_by: { completed: null, guard: 'guard: availability < 20%', person: 'person', errored: null }[outcome.end],
    valid: outcome.isValid,
    invalid: outcome.isValid ? [] : ['The engine stalled.'],
    faults: [{ ...model.report.faults[0]!, ...(!outcome.isFaultSeen && { not_shown: 'it never started' }) }],
    ...(outcome.isBaselineBad && { bad_baseline: true as const }),
  }
  const verdict = verdictOfRun(course, expectations)
  const report = { ...model.report, ...course, run: id, plan: { ...model.report.plan, seed }, expectations, verdict }
  return { ...model, report: { ...report, summary: summaryOf(report) } }
}

/** Makes a repeat as the engine does: a seed runs until one of its runs counts, or no outcome is left. */
function repeatOf(seeds: readonly (readonly Outcome[])[]): { repeat: RepeatModel; ran: Outcome[] } {
  const [runs, ran]: [ReportModel[], Outcome[]] = [[], []]
  const isDone = (seed: number): boolean =>
    countedOf(
      seed,
      runs.map(({ report }) => attemptOf(report)),
    ) !== null
  for (const [i, outcomes] of seeds.entries())
    for (const outcome of outcomes) {
      if (isDone(i + 1)) break
      runs.push(runOf(outcome, i + 1, `run-${runs.length}`))
      ran.push(outcome)
    }
  return { repeat: repeated(runs, seeds.length), ran }
}

const mostly = <T>(usual: T, ...others: T[]): fc.Arbitrary<T> =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 4 }, { arbitrary: fc.constantFrom(...others), weight: 1 })
const outcomes: fc.Arbitrary<Outcome> = fc.oneof(
  fc.constant(GOOD),
  fc.record({
    end: mostly<Outcome['end']>('completed', 'guard', 'person', 'errored'),
    isValid: mostly(true, false),
    isFaultSeen: mostly(true, false),
    isBaselineBad: mostly(false, true),
    availability: mostly<boolean | null>(true, false, null),
    latency: mostly<boolean | null>(true, false, null),
    writes: mostly<boolean | null>(true, false, null),
  }),
)
const repeats = fc.array(fc.array(outcomes, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 6 })
const RUNS = { numRuns: 500 }

const colorOf = (junit: string): 'green' | 'red' | 'neither' =>
  junit.includes('<failure') ? 'red' : /<error|<skipped/.test(junit) ? 'neither' : 'green'

describe('for any combination of outcomes', () => {
  it('a run is green, in its headline, exit code and JUnit, exactly if it was usable and met everything', () => {
    fc.assert(
      fc.property(outcomes, (outcome) => {
        const run = runOf(outcome, 1)
        const greens = [
          headlineOf(run.report) === 'HELD',
          exitOf(run.report) === 0,
          colorOf(renderJunit(run)) === 'green',
        ]
        expect(greens).toEqual(Array(3).fill(wasGood(outcome)))
      }),
      RUNS,
    )
  })

  it('a repeat holds exactly if every planned run was good, and a lost write in any run refutes it', () => {
    fc.assert(
      fc.property(repeats, (seeds) => {
        const { repeat, ran } = repeatOf(seeds)
        const { verdict } = repeat.result
        expect(verdict === 'HELD').toBe(ran.filter(wasGood).length === seeds.length && !ran.some(lostWrites))
        if (ran.some(lostWrites)) expect(headlineOf(repeat.result)).toBe('NOT HELD')
        const color = { HELD: 'green', NOT_HELD: 'red', INCONCLUSIVE: 'neither' }[verdict]
        expect(colorOf(renderRepeatJunit(repeat))).toBe(color)
      }),
      RUNS,
    )
  })

  it('a gate passes exactly if most planned runs were good and none lost a write, and says why it does not', () => {
    fc.assert(
      fc.property(repeats, (seeds) => {
        const { repeat, ran } = repeatOf(seeds)
        const plan = gatePlan('plan.yaml', repeat.result, null)
        const { answer } = plan
        expect(answer === 'passed').toBe(2 * ran.filter(wasGood).length > seeds.length && !ran.some(lostWrites))
        if (ran.some(lostWrites)) expect([answer, canChange(plan)]).toEqual(['failed', false])
        else if (ran.every(({ isValid }) => !isValid)) expect(answer).toBe('open')
        expect(reasonsOf(plan).length === 0).toBe(answer === 'passed')
        expect(colorOf(renderGateJunit([plan], [repeat]))).toBe(
          { passed: 'green', failed: 'red', open: 'neither' }[answer],
        )
        const summary = markdownOf(describeGate({ answer, summary: gateSummary([plan]), seconds: 1, plans: [plan] }))
        expect(summary.includes('PASSED')).toBe(answer === 'passed')
      }),
      RUNS,
    )
  })

  it('a baseline needs most planned runs to be usable and none to lose a write, and has only their values', () => {
    fc.assert(
      fc.property(repeats, (seeds) => {
        const { repeat, ran } = repeatOf(seeds)
        const usable = ran.filter(wasUsable)
        const save = (): void => requireEvidence(repeat.result)
        if (ran.some(lostWrites)) expect(save).toThrow('A run missed lost_writes')
        else if (2 * usable.length <= seeds.length) expect(save).toThrow(`${usable.length} of ${seeds.length} run`)
        else save()
        const [availability] = baselineOf(repeat, model.report.host).expectations
        if (!ran.some(lostWrites))
          expect(availability?.values ?? []).toHaveLength(usable.filter((one) => one.availability !== null).length)
      }),
      RUNS,
    )
  })
})

describe('a gate', () => {
  const gated = (...seeds: Partial<Outcome>[]): [string, ...string[]] => {
    const { repeat } = repeatOf(seeds.map((one) => [1, 2].map(() => ({ ...GOOD, ...one }))))
    const plan = gatePlan('plan.yaml', repeat.result, null)
    return [plan.answer, ...reasonsOf(plan).map(({ text }) => text)]
  }

  it('fails if a guard stops its runs, although they lose no write', () => {
    expect(gated({ end: 'guard' }, { end: 'guard' })).toEqual([
      'failed',
      'A guard stopped 2 of 2 runs (availability < 20%).',
    ])
  })

  it('has no answer if the fault never acts, although no expectation names the fault', () => {
    expect(gated({ isFaultSeen: false })).toEqual(['open', expect.stringMatching(/^0 of 1 run .*it never started/)])
  })

  it('has no answer from one valid run in five', () => {
    expect(gated({}, ...[1, 2, 3, 4].map(() => ({ isValid: false })))).toEqual([
      'open',
      expect.stringMatching(/^1 of 5 runs was valid and complete.* The engine stalled\.$/),
    ])
  })

  it('fails for the writes that disturbed runs lost, and gives no other reason', () => {
    const lossy = { isValid: false, writes: false }
    expect(gated({}, lossy, lossy)).toEqual([
      'failed',
      expect.stringMatching(/^lost_writes missed its limit in 2 of 3/),
    ])
  })

  it('fails if most runs miss some limit, although each limit is met in most runs', () => {
    const [a, b] = [{ availability: false }, { latency: false }]
    expect(gated(a, a, b, b, {})).toEqual(['failed', expect.stringContaining('together in only 1 of 5 runs')])
  })
})

it('an invalid run says that it lost writes, and is not repeated', () => {
  const outcome = { ...GOOD, isValid: false, writes: false }
  expect(runOf(outcome, 1).report.summary).toBe(
    'INVALID: The engine stalled. No disturbance explains this: lost_writes was 17, expected == 0.',
  )
  expect(repeatOf([[outcome, GOOD]]).ran).toEqual([outcome])
})
