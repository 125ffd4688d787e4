/** The texts of repeats. */
import type { Tally } from '../../vocabulary/studies'
import { listed, plural } from './grammar'
import { results } from './results'

const openRuns = (n: number): string => (n === 0 ? '' : `${n === 1 ? 'One run has' : `${n} runs have`} no verdict.`)

function outcome({ held, not_held: notHeld, of }: Tally): string {
  if (notHeld > 0) return `not held in ${notHeld} of ${plural(of, 'run')}`
  return held === 0 ? `no verdict after ${plural(of, 'run')}` : `held in ${held} of ${plural(of, 'run')}`
}

export const repeats = {
  /** in the list of runs */
  entry: (tally: Tally) =>
    `${outcome(tally)}${tally.of < tally.planned ? ` (${tally.planned} planned)` : ''}; figures are medians`,
  headline: (tally: Tally) => outcome(tally).toUpperCase(),
  invalidHeadline: 'INVALID',
  /** @param missed the expectations that were not met */
  summary: ({ held, not_held: notHeld, of, planned }: Tally, missed: string[]) =>
    [
      notHeld > 0
        ? `The expectations were not met in ${notHeld} of ${plural(of, 'run')}${missed.length === 0 ? '' : `: ${listed(missed)}`}.`
        : held === of && of > 0
          ? `The expectations were met in ${['the only run', 'both runs'][of - 1] ?? `all ${of} runs`}.`
          : held === 0
            ? 'No run has a verdict.'
            : `The expectations were met in ${held} of ${plural(of, 'run')}.`,
      held + notHeld === 0 ? '' : openRuns(of - held - notHeld),
      of < planned ? `${planned} runs were planned.` : '',
    ]
      .filter(Boolean)
      .join(' '),
  missed: (name: string, times: number) => `${name} missed ${times === 1 ? 'once' : `${times} times`}`,
  end: (runs: number, seeds: string) => `${plural(runs, 'run')} with ${seeds}`,
  seeds: (first: number, last: number) => (first === last ? `seed ${first}` : `seeds ${first} to ${last}`),
  stopped:
    'The repeat was stopped before its last run. To continue it, start the same plan with the same number of runs.',
  failed: (why: string | null) => `The repeat ended early. ${why ?? ''}`.trim(),
  /** how sure the share of runs is */
  share: (low: string, high: string) =>
    `In the long run, between ${low} and ${high} of such runs hold (95 % confidence).`,
  /** @param failing the largest share of failures that fits the result */
  unseen: (of: number, failing: string) =>
    `${of === 1 ? 'One run' : `${of} runs`} without a failure can’t rule out that up to ${failing} of all runs fail.`,
  fewRuns: 'A median has a 95 % interval only from six runs on.',
  leftOut: (seeds: number[]) =>
    `Left out, because the plan has errors with ${seeds.length === 1 ? 'this seed' : 'these seeds'}: ${listed(seeds.map(String))}.`,
  again: (seed: number) => `The last run was disturbed, so seed ${seed} runs again.`,
  /** @param paths of the values that differ; none = only the text does */
  planDiffers: (paths: string[]) => (paths.length === 0 ? 'text of the plan' : `plan (${listed(paths)})`),
  /** what else can differ between a repeat and the one that was stopped */
  differences: {
    ...results.comparison.hostParts,
    raft: 'version of Faultline',
    count: 'number of runs',
    description: 'description of the system',
    system: 'version of the system',
    programs: 'programs of the system',
  },
  sections: {
    answer: 'Answer',
    expectations: 'Expectations',
    runs: 'Runs',
    method: 'Method',
    values: 'Values of every run',
    plan: 'Plan',
  },
  questions: { sure: 'How sure is this?', repeat: 'How can I repeat it?', records: 'What exactly was measured?' },
  columns: {
    expectation: 'Expectation',
    expected: 'Expected',
    held: 'Met',
    median: 'Median',
    range: '95 % interval',
    worst: 'Worst',
  },
  runColumns: { verdict: 'Verdict', run: 'Run', seed: 'Seed', reason: 'Reason' },
  expected: (condition: string, met: number, missed: number, of: number) =>
    `expected ${condition}, ${met + missed === 0 ? 'not decided in any run' : `met in ${met} of ${plural(of, 'run')}`}`,
  /** Runs without a verdict neither met nor missed it. */
  metIn: (met: number, missed: number, of: number) =>
    met + missed === 0 ? 'undecided' : `${met} of ${of}${met + missed < of ? `, ${of - met - missed} undecided` : ''}`,
  heldIn: (held: number, of: number) => `${held} of ${of}`,
  notReached: 'not reached',
  from: (low: string) => `${low} or more`,
  replaced: 'Disturbed, so it ran again with the same seed.',
  stoppedRun: 'Stopped by the user. It does not count.',
  method: [
    'One run is one trial: each has its own seed and starts its own cluster. Requests of different runs are never mixed.',
    'A disturbed run is repeated once with the same seed, and both are listed. A run that did not hold is never repeated.',
    'An expectation counts as met only in a valid and complete run in which every fault was confirmed. A lost write or a history that is not linearizable counts in every run.',
    'The share of runs that hold has an exact binomial interval (Clopper–Pearson). It covers only runs with a verdict.',
    'The interval of a median lies between two of the measured values (binomial with p = ½). It needs six runs.',
    'The worst value is the worst that was observed. Other runs can be worse.',
  ],
  comparison: {
    columns: { metric: 'Median of', difference: 'Difference', range: '95 % interval', p: 'p (Holm)' },
    held: 'Runs that held',
    changed: (name: string, a: string, b: string) => `${name} ${a} → ${b}`,
    unchanged: 'no difference beyond chance',
    method:
      'Each run is one value. Runs with the same seed are compared in pairs, and all runs by the Mann–Whitney test. The interval belongs to the test with the stronger evidence. With p < 0.05, chance hardly explains the difference.',
    tooFew: (runs: number) => `No difference can be proven with fewer than ${runs} runs each.`,
    pairsOnly: 'Repeats can only be compared in pairs.',
  },
  chart: {
    title: 'Good requests in every run',
    caption: (width: string, left: number) =>
      `Each row is a run, on one time axis. The line shows the share of good requests over ${width}, from 0 to 100 %, and a box shows when a fault was in force.${left === 0 ? '' : ` ${plural(left, 'more run')} that held ${left === 1 ? 'is' : 'are'} not drawn.`}`,
    time: 'time since load start',
    row: (sign: string, seed: number) => `${sign} seed ${seed}`,
    lowest: (row: string, share: string) => `${row}: ${share} at its lowest`,
  },

  errors: {
    badSeeds: (first: number) => `The plan has errors with most seeds from ${first} on.`,
    otherSeed: 'Choose another seed, or leave more time between its random faults.',
  },
}
