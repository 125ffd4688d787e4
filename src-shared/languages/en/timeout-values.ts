/** From measured timeouts to better values: the range of each, and the comparison of values for one link. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

const percent = (ratio: number) => `${Number((100 * ratio).toFixed(2))} %`
const makeComparable = (service: string) =>
  `To compare values, let ${service} read it from a variable, such as TIMEOUT_MS, and set that variable in your compose file or description.`

export const timeoutValues = {
  title: (link: string) => `Which timeout for ${link}?`,
  percent,
  slowing: (call: string, latencyMs: number) => `slowing ${call} to a P99 of ${duration(latencyMs)}`,
  help: {
    waits: 'how long a user may wait for an error; by default `promises.waits` of the description',
    latency: 'the P99 or P99.9 of a link in production, such as `{ web->payments: 200ms }`',
    slow: 'measures only this call: while its dependency hangs, and while it has the stated latency',
  },
  verb: {
    latency: "a link's P99 or P99.9 in production, e.g. web:pay=200ms; with --link, the time alone",
    link: 'compare values for the timeout of this link, e.g. web:pay; needs --latency',
    values: "the values to compare, e.g. 300ms,1s,3s (default: today's, and two from the range)",
    reused: (run: string) => `The system is unchanged since ${run}, so its timeouts are taken from there.`,
    measuring: (links: readonly string[]) => `Measuring ${listed(links)} first, to find the setting and its range.`,
    comparing: (name: string, valuesMs: readonly number[]) =>
      `Comparing ${listed(valuesMs.map(duration))} for ${name}.`,
    continue: 'The same command continues the comparison.',
    ended: (number: number, of: number, value: string) => `Run ${number} of ${of}, ${value}: done`,
  },
  errors: {
    slowNeedsLink: 'slow needs exactly one link under links, and its latency',
    notAgainst: '--link compares values, and --against two measurements. Use one of the two.',
    needsLink: '--values needs --link, such as --link web:pay',
    notLatency: (typed: string) => `--latency ${typed} names no link. Write it as LINK=TIME, such as web:pay=200ms.`,
    needsLatency: (link: string) => `The comparison needs the latency of ${link} in production.`,
    stateLatency: "Add its P99 or P99.9 from your monitoring, such as --latency 200ms. This computer's is no guide.",
    notMeasured: (link: string) => `The timeout of ${link} was not measured, so there is nothing to compare.`,
    seeResult: 'The result of the measurement says why, under what was not measured.',
    noTimeout: (link: string, watchedMs: number) => `${link} showed no timeout within ${duration(watchedMs)}.`,
    setTimeout: (service: string) =>
      `If it has a longer one, raise --longest. If not, add one. ${makeComparable(service)}`,
    addTimeout: (service: string) =>
      `Add one that ${service} reads from a variable, such as TIMEOUT_MS, and set that variable in your compose file or description.`,
    inCode: (service: string, link: string, ms: number) =>
      `No variable of ${service} was found for the timeout of ${duration(ms)} on ${link}, so it is probably in the code, or a library's default.`,
    makeComparable,
    notSlowable: (link: string) =>
      `Values for ${link} can't be compared: no request makes a call on it that the lab can read.`,
    count: (most: number) => `Name 2 to ${most} different values.`,
    valuesCount: (most: number) => `--values takes at most ${most} different values.`,
    valuesRange: (ms: number, minMs: number, maxMs: number) =>
      `--values takes times from ${duration(minMs)} to ${duration(maxMs)}, not ${duration(ms)}.`,
    notContinued: 'This comparison of values was interrupted before it had a result.',
    startAgain: 'Start it again from the result of the timeouts.',
    notWhole: (name: string, ms: number, value: string, valueMs: number) =>
      `${name} can't express ${duration(ms)}. It is a whole number, and ${value} means ${duration(valueMs)}.`,
  },
  /** why a link is measured before its values are compared */
  first: {
    changed: (file: string) => `${file} has changed, so the lab first measures this timeout again.`,
    incomplete: 'The last measurement is incomplete, so the lab first measures this timeout again.',
    unproven: (names: string[]) => `The lab first checks whether ${listed(names, 'or')} sets this timeout.`,
  },
  changes: {
    title: 'What to change',
    columns: { link: 'Link', today: 'Timeout', range: 'Range', source: 'Set by' },
    today: (ms: number, side: 'short' | 'long' | null) => `${duration(ms)}${side ? `, too ${side}` : ''}`,
    none: (watchedMs: number) => `none within ${duration(watchedMs)}`,
    empty: 'empty',
    range: (lowerMs: number | null, upperMs: number | null): string => {
      if (lowerMs === null) return upperMs === null ? 'unknown' : `at most ${duration(upperMs)}`
      return upperMs === null ? `at least ${duration(lowerMs)}` : `${duration(lowerMs)} to ${duration(upperMs)}`
    },
    inCode: 'no variable found',
    notSought: 'not checked',
    limit: (by: 'outer' | 'promise' | 'default-promise', outer: string, ms: number): string =>
      by === 'outer'
        ? `${outer} gives up after ${duration(ms)}`
        : `users may wait ${duration(ms)} for an error (${by === 'promise' ? 'as the description promises' : 'only the default'})`,
    upper: (ms: number, limit: string, attempts: number, pausesMs: number, fallbackMs: number) =>
      `The upper end is ${duration(ms)}, rounded down: ${limit}, and ${listed([
        plural(attempts, 'attempt'),
        ...(pausesMs > 0 ? [`${duration(pausesMs)} of pauses`] : []),
        ...(fallbackMs > 0 ? [`${duration(fallbackMs)} for the fallback`] : []),
        'the other work',
      ])} must fit into 90 % of that.`,
    noUpper: 'No user or outer call waits for it, so there is no upper end.',
    lower: (ms: number, latencyMs: number) =>
      `The lower end is ${duration(ms)}: the latency of ${duration(latencyMs)} in production, with padding.`,
    whatHelps: (outer: string | null, limitMs: number | null, attempts: number) =>
      `No timeout fits. ${listed(
        [
          `Raise ${outer === null ? 'promises.waits' : `the timeout of ${outer}`}${limitMs === null ? '' : ` to ${duration(limitMs)}`}`,
          ...(attempts > 0 ? [`make only ${plural(attempts, 'attempt')}`] : []),
          limitMs === null ? 'retry less' : 'make the dependency faster',
        ],
        'or',
      )}.`,
    failedBefore: (ms: number) => `It is a fallback, so ${duration(ms)} of that have passed before it starts.`,
    shared: (name: string, links: readonly string[]) =>
      `${name} also sets the timeout of ${listed(links)}, so the range is what they have in common.`,
    sharedUnstated: (links: readonly string[]) =>
      `The lower end may be higher, because no latency is stated for ${listed(links)}.`,
    sharedNested: (name: string, links: readonly string[]) =>
      `${name} also sets the timeout of ${listed(links)}, and one of these calls waits for another. Give the inner one a shorter timeout of its own.`,
    unmeasuredOuter: (links: readonly string[]) =>
      `The upper end may be lower, because ${listed(links)} was not measured.`,
    edit: (place: string, old: string, wanted: string) => `In ${place}, change “${old}” to “${wanted}”.`,
    editUnplaced: (kind: 'variable' | 'setting', name: string, service: string, old: string, value: string) =>
      `Change the ${kind} ${name} of ${service} from ${old} to ${value}. No single line of your files has this value.`,
    tooCoarse: (name: string) =>
      `${name} can't express a value in the range, or may be read as whole seconds. It needs a finer unit.`,
    editCode: (service: string, ms: number | null) =>
      `No variable was found that sets it. It is probably in the code of ${service}, or a library's default${ms === null ? '' : `: change it to ${duration(ms)}`}. ${makeComparable(service)}`,
    setOne: (service: string, ms: number | null) =>
      `Set a timeout${ms === null ? '' : ` of ${duration(ms)}`} in ${service}.`,
    unknownLower:
      "A lower end is unknown until you state the link's P99 or P99.9 in production. This computer's latency is no guide. For example:",
    compare: 'To compare values for a link, give its latency in production:',
  },
  answers: {
    open: 'Not all values were measured.',
    notMeasured: (ms: number, why: string | null) =>
      `The run with ${duration(ms)} gave no figures. ${why ?? 'Its requests did not all make the call, or its budget was used up.'}`,
    best: (ms: number, lost: number, waitedMs: number) =>
      `With ${duration(ms)}, ${percent(lost)} of the good answers were lost, and the wait for a hanging dependency was ${duration(waitedMs)}.`,
    loses: (ms: number, lost: number) => `${duration(ms)} is too short: it lost ${percent(lost)} of the good answers.`,
    waits: (ms: number, waitedMs: number) => `${duration(ms)} is too long: the wait was ${duration(waitedMs)}.`,
    uneven: (shortMs: number, shortLost: number, longMs: number, longLost: number) =>
      `The result is inconclusive: ${duration(longMs)} lost ${percent(longLost)} of the good answers, but the shorter ${duration(shortMs)} only ${percent(shortLost)}. The computer may have been busy.`,
    littlePadding: (lowerMs: number) => `It has less padding than the lower end of ${duration(lowerMs)}.`,
    todayFits: (ms: number) => `Today's ${duration(ms)} fits too.`,
    same: (lost: number, waitedMs: number) =>
      `Each lost about ${percent(lost)} of the good answers, and waited about ${duration(waitedMs)} for a hanging dependency.`,
    notApplied: (name: string, ms: number, measuredMs: number | null) =>
      `With ${name} at ${duration(ms)}, ${measuredMs === null ? 'the caller was still waiting after that time' : `the timeout was ${duration(measuredMs)}`}.`,
    outerFirst: (link: string) => `An outer caller gives up before ${link} does.`,
  },
  plot: {
    title: 'Both costs of each value',
    caption: (promisedMs: number | null) =>
      `Shorter bars are better on both sides.${promisedMs === null ? '' : ` The dashed line is the ${duration(promisedMs)} that users may wait.`}`,
    lostSeries: 'good answers lost while it is slow',
    waitedSeries: 'time waited while it hangs',
    row: (ms: number, isToday: boolean, isBest: boolean) =>
      `${isBest ? '✓ ' : ''}${duration(ms)}${isToday ? ' (today)' : ''}`,
    lost: (lost: number) => `${percent(lost)} lost`,
    waited: (ms: number) => `${duration(ms)} waited`,
  },
  document: {
    headline: (answer: 'change' | 'keep' | 'none-fits' | 'no-difference' | 'open', name: string, ms: number): string =>
      ({
        change: `Set ${name} to ${duration(ms)}`,
        keep: `Keep ${name} at ${duration(ms)}`,
        'none-fits': 'None of these values fits',
        'no-difference': "These values don't differ",
        open: 'No answer yet',
      })[answer],
    story: (call: string, latencyMs: number) =>
      `With each value, ${call} hung once, and was then slow but healthy, with a P99 of ${duration(latencyMs)}.`,
    next: (answer: 'change' | 'keep' | 'none-fits' | 'no-difference' | 'open', range: string | null): string => {
      if (answer === 'keep') return 'Change nothing.'
      if (answer === 'open') return 'Let the comparison finish, or start it again.'
      if (answer === 'no-difference') return 'Find what limits this wait: the code of the caller, or an outer timeout.'
      return range === null
        ? 'The range is empty; the note below says what would help.'
        : `Compare values in the range: ${range}.`
    },
    alsoSets: (links: readonly string[]) =>
      `This also changes the timeout of ${listed(links)}, which was not compared.`,
    assumed: (ms: number) =>
      `This assumes a P99 of ${duration(ms)}. If the link is slower in production, compare again with its real latency.`,
    columns: {
      value: 'Value',
      lost: 'Good answers lost',
      waited: 'Time waited',
      timeout: 'Measured timeout',
      attempts: 'Attempts',
    },
    withHidden: (lost: number, hidden: number) => `${percent(lost)} (${percent(hidden)} hidden)`,
    waited: (ms: number, got: 'usual' | 'other' | 'error' | 'none' | null): string => {
      if (got === null) return `${duration(ms)}, by the caller only`
      return got === 'none'
        ? `more than ${duration(ms)}`
        : `${duration(ms)}, then ${got === 'error' ? 'an error' : 'an answer'}`
    },
    hidden: 'Hidden: the user got an answer all the same, as from a fallback. That is no good answer of this link.',
    retries:
      'Each retry was as slow as its first attempt. If slow answers are independent in production, retries lose fewer.',
    range: (range: string) => `Range: ${range}.`,
    measurement: 'timeouts',
    method: (latencyMs: number, medianMs: number, lostMax: number) => [
      'Each value has a run on a fresh system, which gets one request at a time. So the result shows no effects of load, such as a pool that runs out.',
      'First, no attempt of the call gets an answer. The time waited lasts until the user has an answer or an error.',
      `Then the answers are delayed. Their times are log-normal, with a median of ${duration(medianMs)} and a P99 of ${duration(latencyMs)}. Production may have a longer tail.`,
      'Each request stands for a slice of these times: 5 % up to the P90, 1 % up to the P99, 0.1 % up to the P99.9, and 0.02 % beyond. A loss is exact to half a slice.',
      `The answer is the shortest value in the range that loses at most ${percent(lostMax)} of the good answers. Without one, it is the longest such value below the range.`,
    ],
  },
  form: {
    title: 'Compare values',
    link: 'Link',
    latency: 'Latency in production',
    assumed: (ms: number) =>
      `The latency of ${duration(ms)} is an assumption. If you know the link's P99 from your monitoring, enter that.`,
    proposed: 'chosen by the lab',
    measuring: 'Measuring this timeout. The comparison starts right after that.',
    values: 'Values',
    start: 'Compare values',
    other: 'New comparison',
  },
}
