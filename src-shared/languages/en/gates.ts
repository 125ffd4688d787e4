/** The texts of gates. */
import type { GateAnswer } from '../../run/gate'
import { listed, plural } from '../../result/grammar'

export const gates = {
  headline: { passed: 'PASSED', failed: 'FAILED', open: 'NO ANSWER' } satisfies Record<GateAnswer, string>,
  summary: (failed: string[], open: string[], all: number) =>
    failed.length > 0
      ? `${listed(failed)} failed.`
      : open.length > 0
        ? `${listed(open)} ${open.length === 1 ? 'has' : 'have'} no answer.`
        : all === 1
          ? 'The plan passed.'
          : `All ${all} plans passed.`,
  end: (plans: number, runs: number, time: string) => `${plural(plans, 'plan')}, ${plural(runs, 'run')}, ${time}`,
  title: 'Gate',
  columns: {
    answer: 'Answer',
    plan: 'Plan',
    held: 'Held',
    why: 'Reason',
    expectation: 'Expectation',
    expected: 'Expected',
    met: 'Met',
    median: 'Median',
    baseline: 'Baseline',
    change: 'Change',
  },
  allMet: (of: number): string => (of === 0 ? 'No run counts.' : 'All expectations were met.'),
  missed: (name: string, times: string, expected: string, median: string) =>
    `${name} missed its limit in ${times} runs (expected ${expected}, median ${median}).`,
  noValue: (name: string, times: string) => `${name} was decided in only ${times} runs.`,
  worse: (name: string, now: string, before: string, range: string) =>
    `${name} is worse than the baseline: ${now}, before ${before}. The change is ${range} (95 % confidence).`,
  unclear: (name: string, now: string, before: string, runs: number | null) =>
    `${name} may be worse than the baseline: ${now}, before ${before}. ${runs === null ? 'More runs' : `About ${plural(runs, 'run')}`} would decide.`,
  noExpectations: 'The plan has no expectations, so nothing can be decided.',
  /** @param problem of a run, as a sentence */
  stopped: (problem: string | null) => `The runs can’t decide.${problem === null ? '' : ` ${problem}`}`,
  again: (title: string, runs: number) => `${title}: not passed yet, so ${plural(runs, 'more run')} follow.`,
  noBaseline: (title: string) =>
    `The baseline has no plan "${title}", so only its limits decide. Save the baseline again to add it.`,
  otherProcessor: (then: string, now: string) =>
    `The baseline is from another processor (${then}, here ${now}). Times can differ for this reason.`,
  differs: (title: string, field: string, then: string, now: string) =>
    `The baseline of "${title}" can't be used: ${field} was ${then}, and is ${now}.`,
  fields: { os: 'the operating system', cores: 'the number of processor cores', system: 'the system' },
  absent: 'absent',
}
