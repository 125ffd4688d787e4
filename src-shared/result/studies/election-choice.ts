/** Chooses among configurations whose leaders were crashed in trials, and gives the reason as a message. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { ConfigurationResult, PairResult } from '../../run/studies/comparison'
import { fewestValues } from '../../stats/ranks'
import { ROUND_TRIPS_MIN } from '../../vocabulary/diagnosis'

/**
 * A configuration may hold this many needless elections per minute, which is a single one while they are counted, and
 * still be recommended.
 */
const NEEDLESS_MAX = 3

/** The answer is stored, so it is a message. */
const tell = message.configurations
const time = message.numbers.duration

export interface Recommendation {
  /** null = another one may be better, or none is suitable */
  name: string | null
  provisional: boolean
  sentence: Message
}

/**
 * Returns the fastest configuration that is safe, and the reason in a sentence. Safe means that its election timeout
 * lasts ten round trips, that it held at most one needless election, and that it recovers from most crashes. Among
 * equivalent ones, the calmest wins.
 */
export function answerOf(
  configurations: readonly ConfigurationResult[],
  pairs: readonly PairResult[],
  differenceMs: number,
  stallMs: number,
): Recommendation {
  const { measured, equal, safe, doubts, advice } = suitabilityOf(configurations, stallMs)
  if (measured.length < 2)
    return {
      name: null,
      provisional: false,
      sentence: equal.length > 0 ? message.grammar.sentences([...equal, tell.sameOnly]) : tell.tooFew,
    }
  const { best, sentences } = fastestOf(safe.length > 0 ? safe : measured, pairs, differenceMs)
  const uncounted = measured.filter(({ needless_elections_per_min: perMin }) => perMin === null)
  const missing =
    uncounted.length === 0
      ? []
      : [tell.uncounted(uncounted.length < measured.length ? uncounted.map(({ name }) => name) : [])]
  const only = safe.length === 1 && missing.length === 0 ? [tell.onlySafe(safe[0]!.name)] : []
  const isRecommended = safe.length > 0 && missing.length === 0
  const untested = isRecommended && best !== null && isDescribed(measured) ? [tell.longStalls(stallMs)] : []
  return {
    name: isRecommended ? best : null,
    provisional: missing.length > 0,
    sentence: message.grammar.sentences([
      ...(safe.length > 0 ? only : [tell.noneSafe]),
      ...sentences,
      ...doubts,
      ...equal,
      ...missing,
      ...untested,
      ...(safe.length === 0 && missing.length === 0 ? [advice] : []),
    ]),
  }
}

interface Suitability {
  /** those with trials, without those that repeat another one */
  measured: ConfigurationResult[]
  /** a sentence for each one that repeats another */
  equal: Message[]
  safe: ConfigurationResult[]
  /** why the others are not safe */
  doubts: Message[]
  /** what to try if none is safe */
  advice: Message
}

/** Sorts out the configurations that are not safe, however fast they are. */
export function suitabilityOf(configurations: readonly ConfigurationResult[], stallMs: number): Suitability {
  const all = configurations.filter(({ trials }) => trials > 0)
  const measured = all.filter(({ same_as: same }) => same == null || !all.some(({ name }) => name === same))
  const equal = all.filter((one) => !measured.includes(one)).map(({ name, same_as: same }) => tell.same(name, same!))
  const tooShort = measured.filter((one) => one.election_timeout_ms && one.election_timeout_ms[0] < leastTimeoutMs(one))
  const nervous = measured.filter(
    (one) => !tooShort.includes(one) && (one.needless_elections_per_min ?? 0) > NEEDLESS_MAX,
  )
  const lost = measured.filter((one) => one.first_commit_ms.median === null)
  const doubts = [
    ...(tooShort.length === 0
      ? []
      : [
          tell.tooShort(
            tooShort.map(({ name }) => name),
            [...new Set(tooShort.map(leastTimeoutMs))].map((ms) => time(ms)),
          ),
        ]),
    ...(nervous.length === 0
      ? []
      : [
          tell.nervous(
            nervous.map(({ name }) => name),
            nervous.map((one) => one.needless_elections_per_min!),
            stallMs,
          ),
        ]),
    ...(lost.length === 0 ? [] : [tell.lost(lost.map(({ name }) => name))]),
  ]
  const safe = measured.filter((one) => ![...tooShort, ...nervous, ...lost].includes(one))
  return { measured, equal, safe, doubts, advice: adviceOf(measured, nervous.length > 0 ? stallMs : null) }
}

/**
 * Says what to try if no configuration is safe: a timeout that outlasts the stalls and ten round trips.
 *
 * @param stallMs null = stalls replaced no leader
 */
function adviceOf(measured: readonly ConfigurationResult[], stallMs: number | null): Message {
  const neededMs = Math.max(...measured.map(leastTimeoutMs), ((stallMs ?? 0) * 5) / 4)
  const triedMs = Math.max(...measured.map((one) => one.election_timeout_ms?.[0] ?? 0))
  const shortestMs = Math.ceil((neededMs > triedMs ? neededMs : 2 * triedMs) / STEP_MS) * STEP_MS
  const next = isDescribed(measured) ? tell.tryLonger : tell.tryTimeout(shortestMs, 2 * shortestMs)
  return stallMs === null ? next : message.grammar.sentences([next, tell.orShorterStalls(stallMs)])
}

/** Advised timeouts are multiples of it. */
const STEP_MS = 50

/** Whether a file describes the system. Nobody knows its election timeout then. */
export const isDescribed = (configurations: readonly ConfigurationResult[]): boolean =>
  configurations.some((one) => one.election_timeout_ms === undefined && one.round_trip_ms !== undefined)

const leastTimeoutMs = ({ round_trip_ms: tripMs = 0 }: ConfigurationResult): number => ROUND_TRIPS_MIN * tripMs

/** Returns the fastest of several configurations; `best` is null if another one may be faster. */
function fastestOf(
  compared: readonly ConfigurationResult[],
  pairs: readonly PairResult[],
  differenceMs: number,
): { best: string | null; sentences: Message[] } {
  const [fastest, ...others] = compared.toSorted(
    (a, b) => (a.first_commit_ms.median ?? Infinity) - (b.first_commit_ms.median ?? Infinity),
  )
  const { name } = fastest!
  const rivals = others.map((other) =>
    seenFrom(
      name,
      pairs.find(({ a, b }) => [a, b].includes(name) && [a, b].includes(other.name))!,
    ),
  )
  const those = (answer: PairResult['answer']): PairResult[] => rivals.filter((pair) => pair.answer === answer)
  const [unclear, equivalent, slower] = [those('unclear'), those('equivalent'), those('different')]
  const [trials, fewest] = [Math.min(...compared.map((one) => one.trials)), fewestValues(pairs.length)]
  if (unclear.length > 0 && trials < fewest)
    return {
      best: null,
      sentences: [
        tell.few(
          trials,
          fewest,
          [fastest!, ...others].map((one) => tell.median(one.first_commit_ms.median, one.name)),
        ),
      ],
    }
  if (unclear.length > 0)
    return {
      best: null,
      sentences: [
        tell.unclear([name, ...unclear.map(({ b }) => b)], missingTrials(unclear, compared), atMost(unclear)),
      ],
    }
  const calm = (one: ConfigurationResult): number => one.needless_elections_per_min ?? 0
  const best = [fastest!, ...others.filter((other) => equivalent.some(({ b }) => b === other.name))].reduce((a, b) =>
    calm(b) < calm(a) ? b : a,
  )
  const sentences = [
    ...slower
      .slice(0, 1)
      .map(({ a, b, difference_ms, low, high }) =>
        tell.faster(
          a,
          b,
          difference_ms === null ? null : time(-difference_ms),
          low === null || high === null ? null : [time(-high), time(-low)],
        ),
      ),
    ...(slower.length > 1 ? [tell.fasterToo(slower.slice(1).map(({ b }) => b))] : []),
    ...(equivalent.length > 0 ? [tell.equivalent([name, ...equivalent.map(({ b }) => b)], time(differenceMs))] : []),
  ]
  return { best: best.name, sentences }
}

/**
 * Returns how many more trials would probably decide; null if no effect is visible, because then nothing promises an
 * end.
 */
function missingTrials(unclear: readonly PairResult[], compared: readonly ConfigurationResult[]): number | null {
  const needed = unclear.map(({ trials_needed: trials }) => trials)
  const missing = Math.max(...needed.map((trials) => trials ?? 0)) - Math.min(...compared.map(({ trials }) => trials))
  return needed.includes(null) || missing <= 0 ? null : missing
}

/** Returns the largest difference that the trials so far allow; null if they don't limit it. */
function atMost(unclear: readonly PairResult[]): Message | null {
  const ends = unclear.flatMap(({ low, high }) => [low, high])
  return ends.includes(null) ? null : time(Math.max(...ends.map((ms) => Math.abs(ms!))))
}

/** Turns a pair around if necessary, so that `name` comes first. */
function seenFrom(name: string, pair: PairResult): PairResult {
  if (pair.a === name) return pair
  const minus = (ms: number | null): number | null => (ms === null ? null : -ms)
  return {
    ...pair,
    a: pair.b,
    b: pair.a,
    difference_ms: minus(pair.difference_ms),
    low: minus(pair.high),
    high: minus(pair.low),
    effect: 1 - pair.effect,
  }
}
