/** The first page of comparisons: who won, what was broken, what users noticed, and what to do. */
import type { Situation } from '../../vocabulary/studies'
import { capital, listed, plural } from './grammar'

const situations: Record<Situation, string> = {
  dead: 'a dependency that never answers',
  slow: 'a dependency that is merely slow',
}

export const comparisonAnswers = {
  headlines: {
    winner: (name: string, among: number) => `${name} is ${among > 2 ? 'best' : 'better'}`,
    recommended: (name: string) => `${name} is recommended`,
    unclear: 'No clear winner',
    equal: 'No difference that matters',
    none: 'None is good enough',
    oneRunEach: 'One run each',
    otherTests: 'The tests differ',
  },
  sections: { glance: 'At a glance', reasons: 'Reasons and conditions', charts: 'More charts' },
  allFigures: 'every figure of every configuration',

  /** @param scope such as "during the freeze of stock" */
  figure: (name: string, scope: string[]) => [name, ...scope].join(' '),
  scope: {
    of: (name: string) => `for ${name}`,
    link: (link: string) => `on ${link}`,
    named: (name: string) => `“${name}”`,
    phase: (phase: string) => (phase === 'faults' ? 'during the faults' : `in the ${phase} phase`),
  },
  column: (figure: string, expected: string | null) =>
    `${capital(figure)}${expected === null ? '' : ` (expected ${expected})`}`,
  medians: (hasExpectations: boolean) =>
    `Figures are medians of the runs.${hasExpectations ? ' A run held if it met every expectation of the plan.' : ''}`,

  faults: {
    lasting: (fault: string, time: string, parameters: string) =>
      `${fault} (${time}${parameters === '' ? '' : `, ${parameters}`})`,
    more: (faults: number) => plural(faults, 'more fault'),
    inEachRun: (faults: string[]) => `Each run included ${listed(faults)}.`,
  },

  held: (held: number, of: number, rival: string, rivalHeld: number, rivalOf: number, among: number) =>
    `It held in ${held} of ${plural(of, 'run')}, and ${among > 2 ? `the next best, ${rival},` : rival} in ${rivalHeld} of ${rivalOf}.`,
  noticed: (figure: string, own: string, name: string, other: string, rival: string) =>
    `The ${figure} was ${own} with ${name}, and ${other} with ${rival}.`,
  price: (figure: string, own: string, other: string, rival: string) =>
    `The price: the ${figure} was ${own}, against ${other} with ${rival}.`,
  untested: (missing: Situation[]) => `Not tested: ${missing.map((one) => situations[one]).join(', and ')}.`,
  unfelt: (situation: Situation, faults: string[]) =>
    `Not tested: ${situations[situation]}, because ${listed(faults)} had no visible effect on requests.`,
  otherTests: (paths: string[]) =>
    `The configurations differ in ${listed(paths)}, so one may just have had the easier test.`,
  tooEarly: 'Too few runs have ended to compare anything.',
  onlyThese: 'Not tested: other faults, loads and values.',
  equivalent: (names: string[], figure: string, difference: string) =>
    `With ${listed(names)}, the ${figure} differs by less than ${difference}.`,
  unclear: (names: string[]) => `Between ${listed(names)}, the difference could be chance, or is too small to matter.`,
  tooFew: (runs: number, fewest: number) =>
    `${plural(runs, 'run')} of each can’t show a winner: that takes at least ${fewest}.`,
  closest: (name: string, unmet: string[]) =>
    `${name} comes closest, but did not meet ${unmet.length === 1 ? 'the expectation' : 'the expectations'} for ${listed(unmet.map((one) => `the ${one}`))}.`,
  unmet: (figure: string, value: string, expected: string) => `${figure} (${value}, expected ${expected})`,

  next: {
    use: (name: string) => `Use ${name}.`,
    keep: (name: string) => `Keep the settings of ${name}, which are the plan’s own.`,
    addMissing: (name: string) =>
      `Test what is missing: compare again with --add-missing, or with “Add what is missing” in the window. If ${name} still wins, use it.`,
    aim: (name: string, faults: string[]) =>
      `Strengthen ${listed(faults)}, or aim at the call that has this timeout, and compare again. If ${name} still wins, use it.`,
    inEnvironment: (service: string) => `In the environment of ${service}, set:`,
    inPlan: 'In a plan, write:',
    onCommandLine: 'On the command line, add:',
    sameTest: 'To choose a setting, compare configurations that have the same faults, load, network and expectations.',
    either: (names: string[]) => `Choose ${listed(names, 'or')}, whichever suits you for other reasons.`,
    otherValues: 'Compare values that differ.',
    moreRuns: (runs: number) => `Change nothing yet. Compare again with more runs: --trials ${runs}.`,
    moreTrials: 'Change nothing yet. Compare again with more trials, or with values that are further apart.',
    tryValue: (name: string, value: string) => `Compare again with ${name} ${value}.`,
    finish: 'Let the comparison finish before you change anything. If it was stopped, start it again to continue.',
    again: 'Don’t rely on these figures. Remove the cause that is named above, and compare again.',
    stayWithin: (name: string, value: string) =>
      `Rely on the system only as far as ${name} ${value}. If you expect worse, improve it and search again.`,
    readValues: 'Rely only on the values that held in the table below.',
    wider: 'Search again in a wider range.',
    milder: 'Search again among milder values.',
    confirm: 'Search again with more runs on each side (--trials).',
  },

  elections: {
    broken:
      'In each trial, the leader of an idle cluster was killed, and clients could not write until another took over.',
    recovered: (own: string, other: string, rival: string) =>
      `After a crash of the leader, writes worked again in ${own}, against ${other} with ${rival}.`,
    recoveredIn: (own: string) => `After a crash of the leader, writes worked again in ${own}.`,
    asFast: (names: string[]) => `${listed(names)} ${names.length === 1 ? 'is' : 'are'} just as fast.`,
    untested: (stallMs: number) => `Not tested: a cluster under load, and stalls of more than ${stallMs} ms.`,
    translated: (section: string) => `“${section}” has it for etcd, Consul, Kafka and others.`,
    medians: '“First write” is the median time from the crash until a write succeeded again.',
  },

  /** of stored runs and repeats, which are named by letters */
  stored: {
    verdicts: (runs: string[]) => `${runs.join('; ')}.`,
    held: (name: string, held: number, of: number, rival: string, rivalHeld: number, rivalOf: number) =>
      `${name} held in ${held} of ${plural(of, 'run')}, and ${rival} in ${rivalHeld} of ${rivalOf}.`,
    mixed: 'Each is better in another figure.',
    chance: 'No difference is larger than chance could explain.',
    tooSmall: 'The differences are too small to matter.',
    paired: (figure: string, name: string) => `Between runs with the same seed, the ${figure} was better with ${name}.`,
    fewUsable: (name: string, usable: number, planned: number) =>
      `${name} is ahead, but too few of its runs are usable to show a winner: ${usable} of ${planned}.`,
    makeUsable: 'Open that repeat to see why its runs are not usable. Remove the cause, and repeat it.',
    unfit: (name: string) =>
      `${name} is ahead, but it did not hold in most runs, or a run proved a defect such as a lost write.`,
    makeFit: 'Open that repeat to see which expectations it missed. Fix the cause, and compare again.',
    samePlan: 'The plans are the same, so the cause lies in the system or in the computer.',
    otherTest: 'The plans differ in their faults, load or expectations, so one may just have had the easier test.',
    oneRunEach: 'One run each is no statistical proof: a difference may be chance.',
    repeatEach: (runs: number) =>
      `Before you rely on a difference, run each plan with --repeat ${runs}, and compare the two repeats.`,
    prefer: (name: string, options: string) => `Use the settings of ${name}${options === '' ? '.' : `: ${options}`}`,
    findCause: 'Find out what changed between the two, such as the code or the computer.',
    sameTest: 'To choose between them, repeat both with the same faults, load and expectations.',
    weigh: 'Decide which of these figures matters more to your users.',
    noReason: 'These runs give no reason to prefer either. More runs can show smaller differences.',
    runAgain: 'Repeat the invalid run on a quiet computer, and compare again.',
  },

  scorecard: {
    title: 'What decides',
    caption: (hasLimits: boolean) =>
      `Bars are medians, scaled by column.${hasLimits ? ' Dashed lines are the expected limits, and ✕ marks a miss.' : ''}`,
    direction: (figure: string, isMoreBetter: boolean) => `${figure} (${isMoreBetter ? 'more' : 'less'} is better)`,
    missedIn: (missed: number, of: number) => `missed in ${missed} of ${of}`,
    notRecommended: 'not recommended',
  },
  values: {
    title: (figure: string) => `${capital(figure)} in each run`,
    caption: 'A point is a run. Runs without a value are not drawn.',
  },
}
