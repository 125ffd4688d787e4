/** The texts of gates. */
import type { GateAnswer } from '../../vocabulary/studies'
import { listed, plural } from './grammar'

export const gates = {
  headline: { passed: 'PASSED', failed: 'FAILED', open: 'INCONCLUSIVE' } satisfies Record<GateAnswer, string>,
  summary: (failed: string[], open: string[], all: number) =>
    failed.length > 0
      ? `${listed(failed)} failed.`
      : open.length > 0
        ? `${listed(open)} ${open.length === 1 ? 'is' : 'are'} inconclusive.`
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
    baseline: 'Saved baseline',
    change: 'Change',
    tolerance: 'Tolerance',
  },
  allMet: 'All expectations were met.',
  mostHeld: 'All expectations were met in more than half of the runs.',
  missed: (name: string, times: string, expected: string, median: string) =>
    `${name} missed its limit in ${times} runs (expected ${expected}, median ${median}).`,
  missedVerdict: (name: string, times: string, expected: string, verdict: string) =>
    `${name} was ${verdict} in ${times} runs (expected ${expected}).`,
  missedByFailures: (name: string, times: string, expected: string, failures: string) =>
    `In ${times} runs, ${name} ${expected} was ${failures}.`,
  undecided: (name: string, held: number, missed: number, planned: number) =>
    `${name} met its limit in ${held} and missed it in ${missed} of ${plural(planned, 'run')}. A decision needs more than half.`,
  fewHeld: (held: number, planned: number) =>
    `All expectations were met together in only ${held} of ${plural(planned, 'run')}. More than half are needed.`,
  /** @param problem of a run, as a sentence */
  tooFew: (usable: number, planned: number, problem: string | null) =>
    `${usable} of ${plural(planned, 'run')} ${usable === 1 || planned === 1 ? 'was' : 'were'} valid and complete, with every fault confirmed. More than half are needed.${problem === null ? '' : ` ${problem}`}`,
  guard: (runs: number, planned: number, guard: string) =>
    `A guard stopped ${runs} of ${plural(planned, 'run')} (${guard}).`,
  notCompared: {
    /** @param titles null = all plans */
    plans: (titles: string[] | null) =>
      titles === null
        ? 'Nothing was compared with a saved baseline.'
        : `${listed(titles)} ${titles.length === 1 ? 'was' : 'were'} not compared with a saved baseline.`,
    expectations: (n: number) =>
      `${plural(n, 'expectation')} ${n === 1 ? 'was' : 'were'} not compared with a saved baseline.`,
    'no baseline':
      'Not compared, because the gate ran without a saved baseline. Only the limits in the plan were checked.',
    'not in baseline':
      'Not compared, because the saved baseline has no plan with this title. Only the limits in the plan were checked.',
    expectation: (name: string) =>
      `${name} was not compared, because the saved baseline has no value for it. Only its limit was checked.`,
  },
  /** `baseline save` */
  saving: {
    used: (title: string, usable: number, planned: number) =>
      `${title}: the saved baseline has the values of ${usable} of ${plural(planned, 'run')}.`,
    refused: (title: string, reason: string) => `"${title}" gets no saved baseline. ${reason}`,
    violated: (names: string[]) => `A run missed ${listed(names)}, so every gate of this version would fail.`,
  },
  worse: (name: string, now: string, before: string, range: string | null) =>
    `${name} is worse than the saved baseline: ${now}, before ${before}.${range === null ? '' : ` The change is ${range} (95 % confidence).`}`,
  unclear: (name: string, now: string, before: string, runs: number | null) =>
    `${name} may be worse than the saved baseline: ${now}, before ${before}. ${runs === null ? 'More runs' : `About ${plural(runs, 'run')}`} would decide.`,
  noExpectations: 'The plan has no expectations, so nothing can be decided.',
  /** @param problem of a run, as a sentence */
  stopped: (problem: string | null) => `The runs can’t decide.${problem === null ? '' : ` ${problem}`}`,
  again: (title: string, runs: number) =>
    `${title}: not passed yet, so ${plural(runs, 'more run')} ${runs === 1 ? 'follows' : 'follow'}.`,
  noBaseline: (title: string) =>
    `The saved baseline has no plan "${title}", so only its limits decide. Save it again to add it.`,
  otherProcessor: (then: string, now: string) =>
    `The saved baseline is from another processor (${then}, here ${now}). Times can differ for this reason.`,
  differs: (title: string, field: string, then: string, now: string) =>
    `The saved baseline of "${title}" can't be used: ${field} was ${then}, and is ${now}.`,
  fields: { os: 'the operating system', cores: 'the number of processor cores', system: 'the system' },
  absent: 'absent',

  errors: {
    showRuns: (repeat: string) => `\`faultline show ${repeat}\` lists its runs.`,
    notABaseline: (file: string) => `${file} is not a saved baseline, or it is damaged.`,
    saveOne: '`faultline baseline save plan.yaml --out baseline.json` writes one.',
    saveAnother: 'Save a new one under these conditions: `faultline baseline save plan.yaml --out baseline.json`.',
  },
}
