/** The texts of studies: their progress, comparisons by a figure, and searches for a breaking point. */
import type { Situation, StudyKind } from '../../vocabulary/studies'
import { capital, listed, plural } from './grammar'

const names: Record<StudyKind, string> = {
  repeat: 'repeat',
  trials: 'comparison',
  figures: 'comparison',
  search: 'search',
  checkup: 'check-up',
}
const unit = (kind: StudyKind): string => (kind === 'trials' ? 'trial' : 'run')
/** Results decide how many runs a comparison, a search and a check-up take. */
const rough: Record<StudyKind, string> = {
  repeat: '',
  trials: '',
  figures: 'at most ',
  search: 'about ',
  checkup: 'about ',
}

const situations: Record<Situation, string> = {
  dead: 'something is dead and gives no answer',
  slow: 'something is merely slow',
}
const costs: Record<Situation, string> = {
  dead: 'the cost of a timeout that is too long',
  slow: 'the cost of a timeout that is too short',
}
const lack = (situation: Situation, unjudged: string | null): string =>
  `${unjudged === null ? `the plan has no situation in which ${situations[situation]}` : `neither the figure nor an expectation covers ${unjudged}, in which ${situations[situation]}`}, so ${costs[situation]} stays unseen`

export const studies = {
  continued: (kind: StudyKind, id: string, done: number, of: number) =>
    `Continuing ${names[kind]} ${id}, which was ${kind === 'repeat' ? 'stopped' : 'interrupted'} after ${done} of ${rough[kind]}${plural(of, unit(kind))}.`,
  begunAnew: (kind: StudyKind, id: string, what: string[]) =>
    `Starting a new ${names[kind]}. The stopped ${names[kind]} ${id} can’t be continued, because it differs in: ${listed(what)}.`,
  cannotContinue: (id: string, what: string[]) =>
    `${id} can’t be continued: ${what.length === 0 ? 'it is complete, or in progress elsewhere' : `it differs in ${listed(what)}`}.`,
  startAgain: (kind: StudyKind) => `Start a new ${names[kind]}.`,
  stoppedAtStart: (kind: StudyKind) => `The ${names[kind]} was stopped before it measured anything.`,
  failed: (kind: StudyKind, why: string) => `The ${names[kind]} ended with an error: ${why}`,
  failedTwice: (why: string) =>
    `A run failed twice with the same seed. To continue, start the same plan with the same number of runs. ${why}`,
  programChanged: (kind: StudyKind, file: string) =>
    `${file} changed during the ${names[kind]}, which was stopped so that it doesn’t mix two versions. Only ${unit(kind)}s that ended before the change are kept.`,
  afterChange: 'Start again to measure the new version, or undo the change to continue with the old one.',
  falseStart: 'The system was no longer steady after the run before, so this run is repeated on a fresh one.',
  waiting: 'Another run is measuring on this computer. The next run starts when it ends.',

  /** in the list of results */
  list: {
    /** @param runs 0 in a comparison of leader crashes, which has trials instead */
    entry: (kind: StudyKind, runs: number) => `${capital(names[kind])}${runs === 0 ? '' : ` · ${plural(runs, 'run')}`}`,
    narrowed: (kind: StudyKind, found: number, runs: number) =>
      `${capital(names[kind])} · ${found} of ${plural(runs, 'run')}`,
    seed: (seed: number) => `seed ${seed}`,
    /** how a further run of a check-up differs from the first run of its experiment */
    variants: {
      for: (name: string, time: string) => `${name}, for ${time}`,
      at: (name: string, time: string) => `${name}, ${time} after the start`,
      with: (name: string, settings: string) => `${name}, with ${settings}`,
      after: (name: string, others: string) => `${name}, after: ${others}`,
      without: (name: string, other: string) => `${name}, without: ${other}`,
    },
    needed: (run: string, kind: StudyKind, id: string) =>
      `Run ${run} is a part of ${names[kind]} ${id}, whose result rests on it. Nothing was deleted.`,
    deleteWhole: (kind: StudyKind, id: string, runs: number) =>
      `Delete the ${names[kind]} with its ${plural(runs, 'run')}: faultline runs ${id} --delete. Or add --keep-results to delete only the records of the run.`,
    lost: (kind: StudyKind, id: string, lost: number, runs: number) =>
      `Warning: ${names[kind]} ${id} has lost ${lost} of its ${plural(runs, 'run')}. Its result stays, but deleted runs can no longer be opened, and continuing it measures them again. To delete it too: faultline runs ${id} --delete`,
    deleted: (kind: StudyKind, id: string, runs: number) =>
      `Deleted ${names[kind]} ${id}${runs === 0 ? '' : ` with its ${plural(runs, 'run')}`}.`,
    unfold: '`faultline runs ID` lists the runs of a check-up, a comparison or a repeat.',
    needs: (kind: StudyKind, title: string, runs: number) =>
      `The ${names[kind]} “${title}” needs ${runs === 1 ? 'one of the selected runs: its result rests on it' : `${runs} of the selected runs: its result rests on them`}.`,
    whole: (kind: StudyKind, runs: number) => `Delete the whole ${names[kind]}, with its ${plural(runs, 'run')}`,
  },

  progress: {
    /** @param time null = not known yet */
    estimate: (kind: StudyKind, count: number, time: string | null) =>
      `${capital(`${count === 1 ? '' : rough[kind]}${plural(count, unit(kind))}`)}: ${time === null ? 'the time is known after the first one' : `about ${time}`}`,
    /** @param of null = it is only estimated, and no further one is expected */
    current: (kind: StudyKind, number: number, of: number | null) =>
      `${capital(unit(kind))} ${number}${of === null ? '' : ` of ${rough[kind]}${of}`}`,
    left: (time: string) => `about ${time} left`,
    overdue: 'taking longer than expected',
    /** @param variant empty in a repeat */
    ended: (number: number, of: number, variant: string, seed: number, summary: string) =>
      `Run ${number} of ${of}, ${variant === '' ? '' : `${variant}, `}seed ${seed}: ${summary}`,
    steps: {
      starting: 'Starting',
      measuring: 'Measuring',
      calm: 'Counting needless elections',
      stopping: 'Stopping…',
      cleanup: 'Cleaning up',
      ended: 'Done',
    },
  },

  fields: {
    runs: 'runs of each configuration',
    confirmations: 'runs that confirm each side of the breaking point',
    find: 'path of the value to search, such as timeline.slow-1.latency',
    stall: 'how long processes stall while needless elections are counted',
  },

  checks: {
    needs: (key: string, other: string) => `${key} needs ${other}`,
    notWith: (key: string, other: string) => `${key} has no effect together with ${other}`,
    needsFigure: (path: string) =>
      `${path} has no effect here: trials use only the cluster and its zones. To run the whole plan, name a figure, such as by: availability`,
    noEffect: (path: string) => `${path} has no effect on the runs of a comparison`,
    noItem: (list: string, name: string, known: string[]) => `${list} has no entry "${name}", only ${listed(known)}`,
    notFigure: (found: string) => `expected a metric, or a map with a metric and its scope, but found ${found}`,
    noLimit: 'a figure to compare has no limit: write limits under expect',
    notNumber: (metric: string) => `${metric} is not a number, so it can’t rank configurations: write it under expect`,
    notDifference: (found: string, example: string) => `expected a difference such as ${example}, but found ${found}`,
    needsEnds: 'a search needs two values, its lowest and its highest',
    sameEnds: 'both ends are the same value',
    notNumbers: (path: string) =>
      `a search needs two numbers with the same kind of unit: list other values of ${path} under vary`,
    needsExpectations: 'a search looks for the value at which expectations stop holding, but the plan has none',
    missing: (situation: Situation, unjudged: string | null) =>
      `${lack(situation, unjudged)}, and no timeout can be recommended. --add-missing adds it`,
    notVaried: (typed: string) =>
      `--vary needs a path and its values, such as load.client.readTimeout=500ms,2s, but got "${typed}".`,
  },

  answers: {
    nothingYet: 'No usable run has ended yet.',
    ahead: (name: string) => `Runs are missing, so nothing is proven. So far, ${name} ranks first.`,
    invalid: 'Too few runs were usable, so no configuration is recommended.',
    tooFewUsable: (name: string, usable: number, of: number, why: string) =>
      `${name} has a result in only ${usable} of ${plural(of, 'run')}. ${why}`,
    noValue: (metric: string) =>
      `The others have no value for ${metric}, for example because they had too few requests.`,
    first: (name: string) => `${name} ranks above every other configuration, beyond chance.`,
    firstAndHeld: (name: string, held: number, of: number) =>
      `${name} held in ${held} of ${plural(of, 'run')} and ranks above every other configuration, beyond chance.`,
    figures: (figure: string, best: string, second: string, name: string) =>
      `Its ${figure} is ${best}, against ${second} for ${name}.`,
    roundsWon: (name: string, rival: string, won: number, of: number) =>
      `With the same seed, ${name} was ahead of ${rival} in ${won} of ${plural(of, 'round')}.`,
    price: (figure: string, own: string, other: string, name: string) =>
      `The price: its ${figure} is ${own}, against ${other} for ${name}.`,
    unfit: (unfit: string[]) => `${listed(unfit)} did not meet the expectations.`,
    equivalent: (all: string[], metric: string, difference: string) =>
      `${listed(all)} are equivalent: their ${metric} differs by less than ${difference}.`,
    unclear: (all: string[]) =>
      `No clear winner among ${listed(all)}: chance could explain their order, or the difference is too small to matter.`,
    tooFewRuns: (fewest: number) => `No clear winner: that takes at least ${fewest} runs of each configuration.`,
    noneFits: 'No configuration meets the expectations.',
    closest: (name: string, unmet: string[]) => `${name} comes closest, and does not meet ${listed(unmet)}.`,
    tryValue: (path: string, value: string) => `Try it with ${path} ${value} next.`,
    tryOther:
      'The compared values point to no better one: vary another value, or check whether the limit can be met at all.',
    missing: (situation: Situation, unjudged: string | null) =>
      `No timeout is recommended: ${lack(situation, unjudged)}.`,
    unfelt: (situation: Situation, faults: string[]) =>
      `No timeout is recommended: ${listed(faults)} neither slowed nor failed requests, so ${costs[situation]} stays unseen. Aim it at what the timeout waits for.`,
    otherTests: (paths: string[]) => `Nothing is recommended, because the tests differ in ${listed(paths)}.`,
    otherFaults:
      'These configurations differ in their faults. A better rank can mean a milder fault, not a better setting.',
  },

  search: {
    /** @param isDownwards small values do the harm */
    found: (path: string, holds: string, breaks: string, runs: number, isDownwards: boolean) =>
      `The expectations hold with ${path} ${isDownwards ? 'down' : 'up'} to ${holds}, and break from ${breaks} ${isDownwards ? 'down' : 'on'}: in ${runs} of ${runs} runs on each side.`,
    missed: (value: string, missed: string[]) =>
      `At ${value}, ${listed(missed)} missed ${missed.length === 1 ? 'its limit' : 'their limits'}.`,
    guarded: (value: string) => `At ${value}, a guard stopped the runs.`,
    notMonotonic: (path: string, holding: string[], breaking: string[]) =>
      `There is no single breaking point of ${path}: the expectations hold at ${listed(holding)}, and break at ${listed(breaking)}. Repeats confirmed that the outcome changes more than once.`,
    holdsEverywhere: (path: string, least: string, most: string, values: number) =>
      `The expectations hold at both ends, with ${path} ${least} and ${most}, and at all ${values} values that were tried. Search a wider range.`,
    breaksEverywhere: (path: string, least: string, most: string, values: number) =>
      `The expectations break at both ends, with ${path} ${least} and ${most}, and at all ${values} values that were tried. Search among milder values.`,
    noRange: 'No range was confirmed on both sides.',
    unfinished: 'Runs are missing, so the range is not final.',
    holdsAt: (value: string, runs: number) => `At ${value}, all ${runs} runs held.`,
    breaksAt: (value: string, runs: number) => `At ${value}, none of ${runs} runs held.`,
    mixed: (value: string, held: number, of: number) => `At ${value}, ${held} of ${of} runs held.`,
    undecided: (values: string[], why: string) => `At ${listed(values)}, too few runs had a verdict. ${why}`.trim(),
  },

  conditions: {
    /** @param parameters those that differ from their defaults; may be empty */
    fault: (fault: string, target: string, time: string, parameters: string) =>
      `${fault}${target === '' ? '' : ` on ${target}`} for ${time}${parameters === '' ? '' : ` (${parameters})`}`,
    monkey: 'random faults',
    /** @param delay on every link; null = none */
    all: (system: string, nodes: number, rate: string, delay: string | null, faults: string[]) =>
      `Measured on ${system} with ${plural(nodes, 'node')}, ${delay === null ? 'no added network delay' : `${delay} of delay on every link`} and a load of ${rate}. ${faults.length === 0 ? 'No faults' : `Faults: ${faults.join('; ')}`}. The answer says nothing about other loads, other faults, or values that were not tried.`,
  },

  spread: { none: 'unknown', failed: 'a failed request' },

  document: {
    headlines: {
      found: (holds: string, breaks: string) => `HOLDS AT ${holds}, BREAKS AT ${breaks}`,
      notMonotonic: 'NOT MONOTONIC',
      holds: 'HOLDS AT BOTH ENDS',
      breaks: 'BREAKS AT BOTH ENDS',
      open: 'NO BREAKING POINT CONFIRMED',
    },
    end: (runs: number, time: string) => `${plural(runs, 'run')} in ${time}`,
    results: 'Results',
    pairs: 'The first against the others',
    held: 'Held',
    runs: 'Runs',
    p: 'p (adjusted)',
    ranges:
      'Medians of the runs. In brackets: the 95 % interval, or with fewer than six runs the lowest and the highest value.',
    stoppedEarly: (early: string[]) => `${listed(early)} had clearly lost, and got fewer runs.`,
    pairNote: (metric: string, difference: string) =>
      `Differences of ${metric}. Different: the runs, in pairs with the same seed or all against all, give an adjusted p < 0.05. Equivalent: two one-sided tests show a difference below ${difference}.`,
    figureMethod: [
      'Each run follows the plan’s load and timeline on a system of its own. The run is the unit of all statistics.',
      'Runs take place in rounds, with one seed for each round and the configurations in random order. A disturbed run is repeated once, and an invalid run gives no figure.',
      'A run that missed an expectation ranks below all others. Otherwise the figure decides.',
      'A configuration is recommended if it held in most runs and beats each other one with p < 0.05. This is decided once, after the last run.',
      'Two tests share those 5 %. One compares the runs of each round (Wilcoxon’s signed ranks, or a paired t-test if fewer than six rounds differ), and one all runs (Mann–Whitney).',
      'From its third run on, a configuration gets no more runs while all of its runs are far behind all of the best one’s.',
    ],
    searchMethod: [
      'Each run follows the plan’s load and timeline on a system of its own. A disturbed run is repeated once, and an invalid run gives neither a verdict nor a figure.',
      'The search tries five values from end to end, and then halves the range in which the outcome changes.',
      'Both sides of the range are repeated with other seeds. If a repeat has another outcome, that side moves outwards.',
      'A few runs confirm a side, but prove no rate: a value that fails one run in five passes three runs half of the time.',
      'Values between those that were tried can have another outcome.',
    ],
  },

  plots: {
    tradeOff: {
      title: 'The trade-off',
      caption: (isTop: boolean, isRight: boolean) =>
        `A point is the median of a configuration, and its lines are the ranges from the table. The best place is at the ${isTop ? 'top' : 'bottom'} ${isRight ? 'right' : 'left'}.`,
    },
    grid: {
      title: (figure: string) => `Every combination: ${figure}`,
      caption: 'Medians of the runs. Worse cells have a stronger colour.',
      held: (held: number, of: number) => `held in ${held} of ${of}`,
    },
    availability: {
      title: 'Good requests over time',
      caption: 'The middle run of each configuration at each moment. A box shows when a fault was planned.',
    },
    slowest_ms: {
      title: 'Longest wait over time',
      caption:
        'The slowest request, whether it succeeded or failed, in the middle run of each configuration at each moment. A low line can mean that requests failed quickly.',
    },
    availabilityCurve: {
      title: 'Availability at each value',
      caption: 'Green points held in all runs, orange ones in none. The box is the range of the breaking point.',
    },
    responseCurve: {
      title: 'Response time at each value',
      caption: 'How long requests waited, whether they succeeded or failed. A P99 needs 100 requests.',
    },
  },
}
