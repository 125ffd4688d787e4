/**
 * Draws gates from recorded runs: some become the baseline, others the runs of a change. `runs.json` has what the gate
 * needs of each run.
 */
import { repeatOf } from '@shared/result/studies/repeat-summary'
import type { Report } from '@shared/run/report'
import { type GateBaseline, canChange, gatePlan, type Tolerance } from '@shared/run/studies/gate'
import type { Repeat } from '@shared/run/studies/repeat'
import { seededRandom } from '@shared/stats/random'
import type { GateAnswer } from '@shared/vocabulary/studies'

const NOBODY = { os: '', cpu: '', cores: 0 }

export interface Size {
  /** runs of the baseline, and of a gate before its repetition */
  baseline: number
  gate: number
}

/** @param before runs for the baseline; `now` may be the same ones, which are then never drawn twice */
export function drawnGates(
  before: readonly Report[],
  now: readonly Report[],
  gates: number,
  { baseline: size, gate }: Size,
  tolerance?: Partial<Tolerance>,
): Record<GateAnswer, number> & { repeated: number } {
  const random = seededRandom(1, 'gates')
  const found = { passed: 0, failed: 0, open: 0, repeated: 0 }
  for (let i = 0; i < gates; i++) {
    const old = shuffled(before, random)
    const runs = before === now ? old.slice(size) : shuffled(now, random)
    const { title, expectations } = repeated(old.slice(0, size))
    const baseline: GateBaseline = { title, saved: '', host: NOBODY, planText: '', expectations }
    let result = gatePlan('', repeated(runs.slice(0, gate)), baseline, tolerance)
    if (canChange(result)) {
      found.repeated++
      result = gatePlan('', repeated(runs.slice(0, 2 * gate)), baseline, tolerance)
    }
    found[result.answer]++
  }
  return found
}

/** A gate has the first seeds of its baseline. Here the runs of a pair have nothing in common, which helps it least. */
const repeated = (reports: readonly Report[]): Repeat =>
  repeatOf(
    { repeat: '', title: '', started: '', end: 'COMPLETED', seeds: reports.map((_, seed) => seed) },
    reports.map((report, seed) => ({ ...report, plan: { ...report.plan, seed } })),
  )

function shuffled<T>(items: readonly T[], random: () => number): T[] {
  const drawn = [...items]
  for (let i = drawn.length - 1; i > 0; i--) {
    const j = Math.floor(random() * (i + 1))
    ;[drawn[i], drawn[j]] = [drawn[j]!, drawn[i]!]
  }
  return drawn
}
