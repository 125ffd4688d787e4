/** Describes a comparison of configurations whose leaders were crashed in trials. */
import { configurationWords as say, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import type { Comparison, ConfigurationResult, ElectionTrial } from '../../run/studies/comparison'
import { ROUND_TRIPS_MIN } from '../../vocabulary/diagnosis'
import { NOISE } from '../../vocabulary/studies'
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
import { scorecardPlot } from '../charts/scorecard'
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
} from '../document'
import { duration, factor } from '../words/numbers'
import { isDescribed, suitabilityOf } from './election-choice'
import { type StudyHeadline, drawn, firstPage } from './first-page'

const answers = texts.comparisonAnswers

/** etcd's recommendation for the p99 of an fsync */
const HEALTHY_FSYNC_MS = 10

/** @param trials those that count, for the charts */
export function describeConfigurations(comparison: Comparison, trials: readonly ElectionTrial[]): Document {
  const { title, started, seed, system } = comparison
  const { sections, questions } = say
  const curves = curvesOf(comparison, trials)
  const whenMeasured = (plot: (all: typeof curves) => Plot | null): Block | null =>
    curves.length === 0 ? null : drawn(plot(curves))
  const bothSides = bothSidesPlot(comparison)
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
          firstPage(answerOf(comparison), {
            end: endOf(comparison),
            warnings: warningsOf(comparison),
            picture: drawn(bothSides) ?? whenMeasured(recoveredPlot),
            glance: [glanceTable(comparison), note(answers.elections.medians)],
          }),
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
          section(
            'answer',
            sections.answer,
            [configurationTable(comparison), whenMeasured(() => heatmapPlot(cellsOf(comparison)))],
            { summary: answers.allFigures },
          ),
          section('reasons', answers.sections.reasons, [paragraph(translated(comparison.recommendation.sentence))]),
          section('pairs', sections.pairs, pairs(comparison)),
          section('trials', sections.trials, [
            bothSides && whenMeasured(recoveredPlot),
            whenMeasured(trialsPlot),
            whenMeasured(slowestPlot),
          ]),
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

/** Returns null if all configurations are safe. Otherwise their speed alone would favour one that is not. */
function bothSidesPlot(comparison: Comparison): Plot | null {
  const { configurations, recommendation, limit_ms: limitMs, stall_ms: stallMs = NOISE.stallMs } = comparison
  const { measured, safe } = suitabilityOf(configurations, stallMs)
  if (safe.length === measured.length) return null
  const { direction } = answers.scorecard
  const times = measured.map(({ first_commit_ms: { median } }) => ({
    value: median,
    text: median === null ? say.beyond(duration(limitMs)) : duration(median),
  }))
  const elections = measured.map((one) => {
    const value = one.needless_elections_per_min ?? null
    const text = value === null ? '–' : factor(value)
    return safe.includes(one)
      ? { value, text }
      : { value, text: texts.grammar.noted(text, answers.scorecard.notRecommended), isMet: false }
  })
  return scorecardPlot(
    measured.map(({ name }) => name),
    recommendation.name,
    [
      { title: direction(say.columns.commit, false), scores: times },
      { title: direction(say.columns.needless, false), scores: elections },
    ],
  )
}

function answerOf(comparison: Comparison): StudyHeadline {
  const { valid, recommendation, configurations, stall_ms: stallMs = NOISE.stallMs } = comparison
  const { headlines, next, elections } = answers
  const { measured, equal, safe, doubts, advice } = suitabilityOf(configurations, stallMs)
  const stored = { sentences: [translated(recommendation.sentence)], story: [elections.broken] }
  if (!valid) return { ...stored, tone: 'invalid', headline: say.headlines.invalid, next: [next.again] }
  if (isProvisional(comparison)) {
    const step = isOutdated(comparison) ? next.again : next.finish
    return { ...stored, tone: 'open', headline: say.headlines.provisional, next: [step] }
  }
  const winner = configurations.find(({ name }) => name === recommendation.name)
  if (winner) {
    const answer = winnerOf(comparison, winner, safe, measured.length)
    return { ...answer, story: [elections.broken, ...doubts.map(translated)] }
  }
  if (measured.length < 2 && equal.length > 0)
    return { ...stored, tone: 'open', headline: headlines.equal, next: [next.otherValues] }
  if (measured.length < 2 || safe.length > 0)
    return { ...stored, tone: 'open', headline: headlines.unclear, next: [next.moreTrials] }
  const sentences = doubts.map(translated)
  return { ...stored, tone: 'bad', headline: headlines.none, sentences, next: [translated(advice)] }
}

/** A winner is only called better if no other safe configuration is as fast. */
function winnerOf(
  { pairs: all, recommendation, stall_ms: stallMs = NOISE.stallMs }: Comparison,
  winner: ConfigurationResult,
  safe: readonly ConfigurationResult[],
  among: number,
): Omit<StudyHeadline, 'story'> {
  const { headlines, next, elections } = answers
  const timeOf = ({ first_commit_ms: { median } }: ConfigurationResult): number => median ?? Infinity
  const answerAgainst = ({ name }: ConfigurationResult) =>
    all.find(({ a, b }) => [a, b].includes(winner.name) && [a, b].includes(name))?.answer
  const others = safe.filter((one) => one !== winner).toSorted((a, b) => timeOf(a) - timeOf(b))
  const asFast = others.filter((one) => answerAgainst(one) === 'equivalent').map(({ name }) => name)
  const slower = others.filter((one) => answerAgainst(one) === 'different' && timeOf(one) > timeOf(winner))
  const own = duration(timeOf(winner))
  return {
    tone: 'good',
    headline:
      slower.length === others.length ? headlines.winner(winner.name, among) : headlines.recommended(winner.name),
    sentences: [
      slower[0] ? elections.recovered(own, duration(timeOf(slower[0])), slower[0].name) : elections.recoveredIn(own),
      ...(others.length === 0 ? [say.onlySafe(winner.name)] : []),
      ...(asFast.length > 0 ? [elections.asFast(asFast)] : []),
      elections.untested(stallMs),
    ],
    next: [
      (Object.keys(winner.settings).length === 0 ? next.keep : next.use)(winner.name),
      ...(recommendation.settings.length > 0 ? [elections.translated(say.sections.settings)] : []),
    ],
    settings: winner.settings,
  }
}

function endOf(comparison: Comparison): string {
  const crashes = comparison.configurations.reduce((sum, { trials }) => sum + trials, 0)
  return texts.grammar.clauses([say.end(crashes, duration(comparison.seconds * 1_000)), ...conditionsOf(comparison)])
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

const warningsOf = (comparison: Comparison): string[] =>
  [...comparison.invalid, ...comparison.warnings, ...(isOutdated(comparison) ? [say.outdated] : [])].map(translated)

/** Keeps the time that decides, and the counts that are not 0 for all configurations. */
function glanceTable(comparison: Comparison): Table {
  const { columns, rows } = configurationTable(comparison)
  const { configuration, commit, censored, needless } = say.columns
  const isShown = columns.map(
    ({ name }, i) =>
      [configuration, commit].includes(name) || ([censored, needless].includes(name) && rows.some((row) => row[i])),
  )
  const shown = <T>(all: readonly T[]): T[] => all.filter((_, i) => isShown[i])
  return table('glance', shown(columns), rows.map(shown), answers.sections.glance)
}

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
