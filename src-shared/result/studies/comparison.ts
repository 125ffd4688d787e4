/** Describes the result of any comparison as a document. That of leader crashes is in `configurations.ts`. */
import { configurationWords, texts, words } from '../../languages'
import type { Text } from '../../languages/text'
import { translated } from '../../languages/translated'
import { shortPath } from '../../plan/variants/comparison'
import { blindSpotNotices } from '../../run/blind-spots'
import type { ComparisonOutcome } from '../../run/studies/comparison'
import type {
  BreakingPoint,
  ComparedConfiguration,
  FigureResult,
  MeasuredVariant,
  Spread,
  TriedValue,
} from '../../run/studies/run-comparison'
import type { Plot } from '../charts/plot'
import { scorecardPlot } from '../charts/scorecard'
import { curvePlot, figureGrid, seriesPlot, tradeOffPlot } from '../charts/study-plots'
import {
  type Block,
  code,
  type Document,
  list,
  note,
  paragraph,
  partsOf,
  present,
  section,
  type Section,
  type Tone,
} from '../document'
import { duration } from '../words/numbers'
import { glanceBlocks, pairBlocks, resultTable, runTable } from './comparison-tables'
import { describeConfigurations, settingsTable } from './configurations'
import { figureAnswer } from './figure-answer'
import { scoreColumns } from './figure-scores'
import { type StudyHeadline, drawn, firstPage } from './first-page'
import { describeValues } from './timeout-values'

const say = texts.studies.document
const answers = texts.comparisonAnswers
const { headlines, questions, sections } = configurationWords

export function describeComparison({ result, trials }: ComparisonOutcome): Document {
  if ('find' in result) return describeSearch(result)
  if ('link' in result) return describeValues(result)
  return 'by' in result ? describeFigures(result) : describeConfigurations(result, trials)
}

function describeFigures(result: FigureResult): Document {
  const { recommendation, configurations, warnings, faults } = result
  const early = configurations.filter((one) => one.stopped_early).map((one) => one.name)
  const names = configurations.map(({ name }) => name)
  const picture = scorecardPlot(names, recommendation.name, scoreColumns(result))
  const overTime = [seriesPlot(result, 'availability'), seriesPlot(result, 'slowest_ms')]
  const charts = present([figureGrid(result), tradeOffPlot(result), ...overTime])
  const heading = configurationWords.columns.configuration
  const figuresOf = ({ figure, against }: ComparedConfiguration): (Spread | null)[] => [figure, against]
  return documentOf(result, {
    answer: figureAnswer(result),
    warnings,
    picture,
    glance: glanceBlocks(heading, configurations, figuresOf, faults),
    evidence: [
      section(
        'results',
        say.results,
        [
          resultTable(heading, configurations, figuresOf),
          note(say.ranges),
          early.length > 0 && note(say.stoppedEarly(early)),
        ],
        { summary: answers.allFigures },
      ),
      section('charts', answers.sections.charts, charts.map(drawn)),
      section('reasons', answers.sections.reasons, [
        paragraph(translated(recommendation.sentence)),
        paragraph(translated(recommendation.conditions)),
      ]),
      section('pairs', say.pairs, pairBlocks(result)),
    ],
    method: say.figureMethod,
  })
}

function describeSearch(result: BreakingPoint): Document {
  const { find, configurations } = result
  const figuresOf = (one: TriedValue): (Spread | null)[] => [one.availability, one.response_p50, one.response_p99]
  const [picture = null, ...charts] = present([curvePlot(result, 'availability'), curvePlot(result, 'response')])
  return documentOf(result, {
    answer: searchAnswer(result),
    warnings: [],
    picture,
    glance: glanceBlocks(shortPath(find), configurations, (one) => [one.availability, one.response_p99]),
    evidence: [
      section('results', say.results, [resultTable(find, configurations, figuresOf), note(say.ranges)], {
        summary: answers.allFigures,
      }),
      section('charts', answers.sections.charts, charts.map(drawn)),
    ],
    method: say.searchMethod,
  })
}

function searchAnswer(result: BreakingPoint): StudyHeadline {
  const { valid, answer, end, find, holds_up_to: holds, breaks_from: breaks } = result
  const { next } = answers
  const looks: Record<BreakingPoint['answer'], [Tone, string, string]> = {
    found: ['good', say.headlines.found(holds ?? '', breaks ?? ''), next.stayWithin(shortPath(find), holds ?? '')],
    'not monotonic': ['open', say.headlines.notMonotonic, next.readValues],
    holds: ['good', say.headlines.holds, next.wider],
    breaks: ['bad', say.headlines.breaks, next.milder],
    open:
      end === 'COMPLETED' ? ['open', say.headlines.open, next.confirm] : ['open', headlines.provisional, next.finish],
  }
  const [tone, headline, step] = valid ? looks[answer] : (['invalid', headlines.invalid, next.again] as const)
  return {
    tone,
    headline,
    sentences: [translated(result.sentence)],
    story: [translated(result.conditions)],
    next: [step],
  }
}

interface Contents {
  answer: StudyHeadline
  warnings: readonly Text[]
  picture: Plot | null
  glance: readonly Block[]
  evidence: readonly Section[]
  method: readonly string[]
}

function documentOf(result: FigureResult | BreakingPoint, contents: Contents): Document {
  const { title, started, comparison, seed, system, seconds, invalid } = result
  const { answer, warnings, picture, glance, evidence, method } = contents
  const configurations: readonly MeasuredVariant[] = result.configurations
  const runs = configurations.reduce((sum, { trials }) => sum + trials, 0)
  const first = firstPage(answer, {
    end: say.end(runs, duration(seconds * 1_000)),
    warnings: [...invalid, ...blindSpotNotices(result), ...warnings].map(translated),
    picture: drawn(picture),
    glance,
  })
  return {
    title: translated(title),
    facts: [
      { kind: 'time', iso: started },
      [`${words.facts.comparison} `, code(comparison)],
      [`${words.facts.seed} `, code(String(seed))],
      system,
    ],
    parts: partsOf([
      ['summary', null, [first]],
      ['sure', questions.sure, [...evidence, section('runs', texts.repeats.sections.runs, [runTable(configurations)])]],
      [
        'how',
        questions.how,
        [
          section('method', sections.method, [list(method)]),
          section('configurations', sections.repeat, ['by' in result && settingsTable(result)]),
        ],
      ],
    ]),
  }
}
