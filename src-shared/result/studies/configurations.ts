/** Describes the comparison of configurations: the answer in a sentence, and the whole result as a document. */
import { configurationWords as say, texts, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { ROUND_TRIPS_MIN } from '../../plan/topology/round-trips'
import type { Comparison, ConfigurationResult, PairResult, ElectionTrial } from '../../run/studies/comparison'
import { NOISE } from '../../run/studies/noise'
import { fewestValues } from '../../stats/ranks'
import {
  cellsOf,
  curvesOf,
  heatmapPlot,
  type Plot,
  priceOfSpeedPlot,
  recoveredPlot,
  slowestPlot,
  trialsPlot,
} from '../charts/plot'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  type Document,
  list,
  note,
  paragraph,
  partsOf,
  section,
  table,
  type Table,
  type Tone,
  verdictBlock,
  warning,
} from '../document'
import { duration } from '../words/numbers'

/**
 * A configuration may hold this many needless elections per minute, which is a single one while they are counted, and
 * still be recommended.
 */
const NEEDLESS_MAX = 3

/** etcd's recommendation for the p99 of an fsync */
const HEALTHY_FSYNC_MS = 10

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
  const all = configurations.filter(({ trials }) => trials > 0)
  const measured = all.filter(({ same_as: same }) => same == null || !all.some(({ name }) => name === same))
  const equal = all.filter((one) => !measured.includes(one)).map(({ name, same_as: same }) => tell.same(name, same!))
  if (measured.length < 2)
    return {
      name: null,
      provisional: false,
      sentence: equal.length > 0 ? message.grammar.sentences([...equal, tell.sameOnly]) : tell.tooFew,
    }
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
      ...(safe.length === 0 && missing.length === 0 ? [adviceOf(measured, nervous.length > 0 ? stallMs : null)] : []),
    ]),
  }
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
const isDescribed = (configurations: readonly ConfigurationResult[]): boolean =>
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

/** @param trials those that count, for the charts */
export function describeConfigurations(comparison: Comparison, trials: readonly ElectionTrial[]): Document {
  const { title, started, seed, system } = comparison
  const { sections, questions } = say
  const curves = curvesOf(comparison, trials)
  const drawn = (plot: Plot | null): Block | null => plot && { kind: 'plot', plot }
  const whenMeasured = (plot: (all: typeof curves) => Plot | null): Block | null =>
    curves.length === 0 ? null : drawn(plot(curves))
  const isOfFile = isDescribed(comparison.configurations)
  return {
    title: translated(title),
    facts: [
      { kind: 'time', iso: started },
      [`${words.facts.comparison} `, code(comparison.comparison)],
      [`${words.facts.seed} `, code(String(seed))],
      system,
    ],
    parts: partsOf([
      [
        'summary',
        null,
        [
          section('answer', sections.answer, [
            verdict(comparison),
            ...warnings(comparison),
            configurationTable(comparison),
            whenMeasured(recoveredPlot),
            whenMeasured(() => heatmapPlot(cellsOf(comparison))),
          ]),
        ],
      ],
      [
        'use',
        questions.use,
        [
          section('settings', sections.settings, settingsBlocks(comparison)),
          section('price', sections.price, [
            drawn(priceOfSpeedPlot(comparison)),
            note(say.price(!isOfFile, comparison.stall_ms ?? NOISE.stallMs)),
          ]),
        ],
      ],
      [
        'sure',
        questions.sure,
        [
          section('pairs', sections.pairs, pairs(comparison)),
          section('trials', sections.trials, [whenMeasured(trialsPlot), whenMeasured(slowestPlot)]),
        ],
      ],
      [
        'how',
        questions.how,
        [
          section('method', sections.method, [list(isOfFile ? say.freshMethod : say.method)]),
          section('configurations', sections.repeat, [settingsTable(comparison)]),
        ],
      ],
    ]),
  }
}

function verdict(comparison: Comparison): Block {
  const { valid, recommendation, configurations, seconds } = comparison
  const { headlines } = say
  const { name, sentence } = recommendation
  const [tone, headline]: [Tone, string] = !valid
    ? ['invalid', headlines.invalid]
    : isProvisional(comparison)
      ? ['open', headlines.provisional]
      : name === null
        ? ['open', headlines.open]
        : ['good', texts.grammar.labelled(headlines.winner, name)]
  const crashes = configurations.reduce((sum, { trials }) => sum + trials, 0)
  const end = texts.grammar.clauses([say.end(crashes, duration(seconds * 1_000)), ...conditionsOf(comparison)])
  return verdictBlock(tone, headline, translated(sentence), end)
}

/**
 * Earlier versions counted needless elections without stalls, or not at all, so what they recommended may replace
 * healthy leaders.
 */
const isOutdated = ({ recommendation: { name, provisional } }: Comparison): boolean =>
  provisional === undefined && name !== null
const isProvisional = (comparison: Comparison): boolean =>
  comparison.recommendation.provisional === true || isOutdated(comparison)

/** Returns the conditions under which the result holds: the network and the disk. */
function conditionsOf({ configurations, recommendation, fsync_p99_ms: fsyncMs }: Comparison): string[] {
  const winner = configurations.find(({ name }) => name === recommendation.name)
  const trips = (winner ? [winner] : configurations).flatMap(({ round_trip_ms: ms }) => ms ?? [])
  const [shortest, longest] = [Math.min(...trips), Math.max(...trips)]
  return [
    ...(trips.length === 0 ? [] : [say.roundTrips(longest === 0 ? null : [duration(shortest), duration(longest)])]),
    ...(fsyncMs == null ? [] : [say.fsyncs(duration(fsyncMs))]),
  ]
}

const warnings = (comparison: Comparison): Block[] =>
  [...comparison.invalid, ...comparison.warnings, ...(isOutdated(comparison) ? [say.outdated] : [])].map((text) =>
    warning(translated(text)),
  )

function configurationTable({ configurations, limit_ms }: Comparison): Table {
  const time = (ms: number | null, { trials }: ConfigurationResult): Cell =>
    ms === null && trials > 0 ? say.beyond(duration(limit_ms)) : ms
  const columns = columnsOf(say.columns, {
    configuration: null,
    trials: 'count',
    leader: 'duration',
    commit: 'duration',
    range: null,
    p90: 'duration',
    max: 'duration',
    censored: 'count',
    needless: 'factor',
  })
  return table(
    'configurations',
    columns,
    configurations.map((one): Cell[] => {
      const {
        name,
        trials,
        leaderless_ms: leader,
        first_commit_ms: commit,
        censored,
        needless_elections_per_min: needless,
      } = one
      return [
        name,
        trials,
        time(leader.median, one),
        time(commit.median, one),
        rangeOf(commit.low, commit.high),
        time(commit.p90, one),
        time(commit.max, one),
        censored,
        needless,
      ]
    }),
  )
}

const rangeOf = (low: number | null, high: number | null): Cell =>
  low === null && high === null ? null : say.between(duration(low), duration(high))

/** Returns the settings to paste, with the conditions under which they are right. */
export function settingsBlocks(comparison: Comparison, systems = Infinity): Block[] {
  const { configurations, recommendation } = comparison
  const winner = configurations.find(({ name }) => name === recommendation.name)
  if (!winner || isProvisional(comparison) || recommendation.settings.length === 0) return []
  const measured = texts.grammar.clauses([say.trialsOf(winner.trials), ...conditionsOf(comparison)])
  const longestTrip = winner.election_timeout_ms && duration(winner.election_timeout_ms[0] / ROUND_TRIPS_MIN)
  return [
    paragraph(
      say.conditions(
        winner.name,
        measured,
        longestTrip ?? null,
        duration(Math.max(HEALTHY_FSYNC_MS, comparison.fsync_p99_ms ?? 0)),
      ),
    ),
    ...recommendation.settings
      .slice(0, systems)
      .flatMap(({ system, since, text, limits }): Block[] => [
        { kind: 'code', title: since === undefined ? translated(system) : say.since(translated(system), since), text },
        note(translated(limits)),
      ]),
  ]
}

function pairs({ pairs: all, control, difference_ms }: Comparison): (Block | null)[] {
  if (all.length === 0) return []
  const columns = columnsOf(say.pairColumns, {
    a: null,
    b: null,
    difference: 'duration',
    range: null,
    p: null,
    effect: 'share',
    answer: null,
    needed: 'count',
  })
  const rows = all.map((pair): Cell[] => [
    pair.a,
    pair.b,
    pair.difference_ms,
    rangeOf(pair.low, pair.high),
    pText(pair.p_adjusted),
    pair.effect,
    say.answers[pair.answer],
    pair.trials_needed,
  ])
  return [
    table('pairs', columns, rows),
    note(say.pairNote(duration(difference_ms))),
    control &&
      paragraph(
        say.control(control.a, duration(control.difference_ms), pText(control.p_adjusted), control.p_adjusted >= 0.05),
      ),
  ]
}

export const pText = (p: number): string => (p < 0.001 ? '< 0.001' : String(Number(p.toPrecision(2))))

export function settingsTable({
  configurations,
}: {
  configurations: Pick<ConfigurationResult, 'name' | 'settings'>[]
}): Table {
  const paths = [...new Set(configurations.flatMap((one) => Object.keys(one.settings)))]
  const rows = configurations.map(({ name, settings: values }): Cell[] => [
    name,
    ...paths.map((path) =>
      path in values ? code(JSON.stringify(values[path]).replaceAll('"', '').replaceAll(',', ', ')) : null,
    ),
  ])
  return table('varied', [say.columns.configuration, ...paths], rows)
}
