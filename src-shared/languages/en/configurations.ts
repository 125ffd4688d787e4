/** The texts of comparisons of configurations. */
import { NOISE } from '../../vocabulary/studies'
import { listed, plural } from './grammar'
import { duration } from './numbers'

const notRecommended = (names: string[]): string =>
  `${listed(names)} ${names.length === 1 ? 'is' : 'are'} not recommended`

export const configurations = {
  headlines: { provisional: 'PROVISIONAL', invalid: 'INVALID' },
  end: (trials: number, time: string) => `${plural(trials, 'trial')} in ${time}`,
  trialsOf: (trials: number) => `${plural(trials, 'trial')} of each configuration`,
  /** @param added shortest and longest, by the configured delays; null = no delays */
  roundTrips: (added: [string, string] | null) =>
    added === null
      ? 'no added network delay'
      : `round trips of ${added[0] === added[1] ? added[0] : added.join(' to ')} between nodes`,
  fsyncs: (p99: string) => `fsyncs of ${p99} (p99)`,
  sections: {
    answer: 'Answer',
    settings: 'Settings for other systems',
    price: 'Needless elections',
    pairs: 'Every pair',
    trials: 'Trials',
    method: 'Method',
    repeat: 'Settings of the configurations',
  },
  questions: { use: 'Which settings should I use?', sure: 'How sure is this?', how: 'How was it measured?' },
  columns: {
    configuration: 'Configuration',
    trials: 'Trials',
    leader: 'New leader',
    commit: 'First write',
    range: '95 % interval',
    p90: 'p90',
    max: 'Slowest',
    censored: 'Not recovered',
    needless: 'Needless elections per minute',
  },
  pairColumns: {
    a: 'Configuration',
    b: 'Compared with',
    difference: 'Difference',
    range: '95 % interval',
    p: 'p (Holm)',
    effect: 'Slower trial',
    answer: 'Answer',
    needed: 'Trials needed',
  },
  answers: { different: 'different', equivalent: 'equivalent', unclear: 'unclear' },
  beyond: (limit: string) => `> ${limit}`,
  /** Names a common unit once: "130 to 170 ms". */
  between: (low: string, high: string) =>
    `${low.replace(/ \S+$/, (unit) => (high.endsWith(unit) ? '' : unit))} to ${high}`,
  pairNote: (difference: string) =>
    `Differences of the time to the first committed write. Different: the Mann–Whitney test gives p < 0.05 after Holm’s correction for the number of pairs. Equivalent: two one-sided tests show a difference below ${difference}. “Slower trial” is the probability that a trial of the first configuration takes longer.`,
  control: (name: string, difference: string, p: string, isFine: boolean) =>
    `Control: a second cluster with the settings of ${name} ran along. It differed by ${difference} (p = ${p}), ${isFine ? 'which is within chance' : 'although nothing else differs. So treat small differences between configurations as errors of the measurement'}.`,
  /** @param isTransferred whether the system can transfer its leadership */
  price: (isTransferred: boolean, stallMs: number) =>
    `Counted on healthy clusters without any crash, while messages were delayed by up to ${2 * NOISE.delayMs} ms. Every ${NOISE.roundMs / 1_000} s, the leader’s process was stopped for ${stallMs} ms, and then a follower’s, as by a slow disk or a busy host. ${isTransferred ? 'Before that, leadership was transferred, which isn’t counted, so that all nodes drew new election timeouts. ' : ''}Each needless election interrupts writes.`,
  since: (system: string, version: string) => `${system}, version ${version} or later`,
  conditions: (name: string, measured: string, longestTrip: string | null, longestFsync: string) =>
    `For ${name}, measured with ${measured}. Use a longer timeout if ${longestTrip === null ? '' : `your round trips exceed ${longestTrip}, a tenth of the shortest timeout, or if `}your fsyncs take more than ${longestFsync} (p99).`,
  disturbed: (trials: number, example: string) =>
    `${plural(trials, 'trial')} ran although something disturbed them, for example: ${example}. Random order spreads this over all configurations, but differences are harder to find.`,
  drift:
    'All configurations became slower or faster together during the comparison. Something else on the computer changed, so run it again before you rely on small differences.',
  method: [
    'Each trial kills the leader of an idle, healthy cluster (SIGKILL) at a random moment between two heartbeats. It ends when a client’s write to the new leader is committed.',
    'Trials run in blocks. Each block has one trial of every configuration, in random order, so that changes on the computer affect all of them. Disturbed blocks are repeated.',
    'All other clusters are suspended during a trial.',
    'The trial is the unit of all statistics. A trial without a new leader within the time limit is kept and ranks last.',
  ],
  /** for described systems, whose clusters can't wait for their next trial */
  freshMethod: [
    'Each trial starts a new cluster and kills its leader (SIGKILL) at a random moment. It ends when the new leader has acknowledged a client’s write. Then the whole cluster is ended, so a pause that the system needs between two failovers never delays a trial.',
    'Trials run in blocks. Each block has one trial of every configuration, in random order, so that changes on the computer affect all of them. Disturbed blocks are repeated.',
    'The nodes are asked every 50 ms which of them leads, so the times include up to 50 ms.',
    'The trial is the unit of all statistics. A trial without a new leader within the time limit is kept and ranks last.',
  ],
  plots: {
    time: 'time since the crash of the leader',
    recovered: {
      title: 'Recovered trials',
      y: 'share of trials',
      caption:
        'Share of trials whose first write was committed by this time. A point marks the median. A curve that stays below 100 % has trials without a result.',
    },
    slowest: {
      title: 'Slowest trials',
      y: 'not recovered yet',
      caption:
        'Share of trials that had not recovered yet, on a logarithmic scale. It shows rare, slow elections, such as split votes.',
    },
    trials: {
      title: 'All trials',
      caption: 'A point is a trial. The box contains the middle half of them, with a line at the median.',
    },
    price: {
      title: 'Recovery and needless elections',
      y: 'needless elections per minute',
      caption: 'Configurations near the bottom left recover fast and rarely hold needless elections.',
    },
    grid: {
      title: 'Median of every combination',
      caption: 'Median time to the first committed write. Slower cells have a stronger colour.',
    },
  },
  tooFew: 'There are too few trials to compare.',
  /** @param ms null = most trials did not recover */
  median: (ms: number | null, name: string) => `${ms === null ? 'unknown' : duration(ms)} (${name})`,
  /** @param fewest that can prove a difference */
  few: (trials: number, fewest: number, medians: string[]) =>
    `${plural(trials, 'trial')} of each configuration can’t prove a difference: at least ${fewest} are needed. The medians so far are ${listed(medians)}.`,
  /** Earlier versions stored this and `nervous` without the length of the stalls. */
  longStalls: (stallMs: number = NOISE.stallMs) =>
    `Processes stalled for ${stallMs} ms at most in this comparison. A healthy leader that stalls for longer than a short timeout is replaced too.`,
  invalid: 'The measurement was disturbed, so no configuration is recommended.',
  same: (a: string, b: string) => `${a} has the same settings as ${b}, so any difference between them is chance.`,
  sameOnly: 'There is nothing else to compare.',
  unclear: (names: string[], missing: number | null, atMost: string | null) => {
    const open = `No clear winner yet among ${listed(names)}`
    if (missing !== null) return `${open}: about ${plural(missing, 'more trial')} of each would probably decide it.`
    return `${open}: no difference is visible${atMost === null ? '' : `, and if there is one, it is at most ${atMost} (95 %)`}.`
  },
  faster: (a: string, b: string, by: string | null, range: [string, string] | null) =>
    `${a} recovers ${by === null ? 'faster' : `${by} faster`} than ${b}${range === null ? '' : ` (95 %: ${range[0]} to ${range[1]})`}.`,
  fasterToo: (names: string[]) => `It is also faster than ${listed(names)}.`,
  equivalent: (names: string[], difference: string) =>
    `${listed(names)} are equivalent: they differ by less than ${difference}.`,
  onlySafe: (name: string) => `${name} is the only one that recovers from crashes and keeps healthy leaders.`,
  lost: (names: string[]) => `${notRecommended(names)}: most crashes left no leader until the time limit.`,
  noneSafe: 'None of these configurations is recommended.',
  tooShort: (names: string[], least: string[]) =>
    `${notRecommended(names)}: an election timeout has to last at least ten round trips, which is ${listed(least, 'or')} here.`,
  nervous: (names: string[], perMin: number[], stallMs: number = NOISE.stallMs) =>
    `${notRecommended(names)}: without any crash, ${listed(perMin.map((count) => count.toLocaleString('en')))} healthy leaders per minute were replaced while messages were late and processes stalled for ${stallMs} ms.`,
  tryTimeout: (shortestMs: number, longestMs: number) => `Try ${shortestMs}–${longestMs} ms next.`,
  tryLonger: 'Try a longer timeout next.',
  orShorterStalls: (stallMs: number) =>
    `If your processes never stall for ${stallMs} ms, compare again with a shorter stall (\`compare.stall\`).`,
  outdated:
    'An earlier version of Faultline counted needless elections without stalled processes. Compare again before you use these timeouts.',
  uncounted: (names: string[]) =>
    `This is provisional: needless elections${names.length === 0 ? '' : ` of ${listed(names)}`} have not been counted, and short timeouts may replace healthy leaders.`,

  progress: {
    blockRepeated: (block: number, reason: string) => `Block ${block} is repeated: ${reason}`,
    suspended: 'the computer was suspended or its clock was changed',
    busy: (cores: string) => `the computer was busy: only ${cores} cores were free during elections`,
    clusterReplaced: (reason: string) => `A cluster is replaced: ${reason}`,
    notCleanedUp: (what: string) => `The clean-up is incomplete: ${what}`,
  },

  errors: {
    inProgress: 'A comparison or a check-up is already in progress in this window.',
    waitOrStop: 'Wait until it ends, or stop it.',
    notFound: (id: string) => `There is no comparison "${id}".`,
    cutOff: (comparison: string) => `Comparison ${comparison} was cut off.`,
    continue: 'Continue it to get a result.',
    inSettings: (problem: string) => `These settings have an error: ${problem}.`,
    didYouMean: (suggestion: string) => `Did you mean ${suggestion}?`,
    nothingToCompare: 'The plan has nothing to compare.',
    addSection: 'Add a `compare` section.',
    noLeader: 'the cluster has no leader that could be killed',
    unsteadyLeader: "the cluster can't keep a leader",
    survivedKill: (node: string) => `${node} did not exit after SIGKILL`,
    notHealthy: 'the cluster did not become healthy again',
  },
}
