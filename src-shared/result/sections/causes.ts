/** Why it happened: the diagnosis of each incident. */
import { texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import type { Evidence, DiagnosisFinding, Incident, TruthRow } from '../../run/figures/diagnosis'
import { had, type ReportModel } from '../../run/report'
import { countBadIn, type Timeline } from '../../run/timeline'
import {
  type Block,
  type Cell,
  columnsOf,
  type Details,
  facts,
  list,
  note,
  paragraph,
  type Section,
  section,
  strong,
  table,
  type Table,
  type RichText,
  toned,
} from '../document'
import { duration, moment, PERCENT } from '../words/numbers'
import { linkTitle } from '../charts/link-charts'

type Advice = (finding: DiagnosisFinding) => string[]

/** The diagnosis is measured to be right only for clusters. Services have their facts instead. */
export function diagnosis(model: ReportModel): Section | null {
  const { diagnosis: found, report, timeline } = model
  if (found === undefined || had(report, 'services')) return null
  const remediesOf = adviceOf(model)
  const say = words.diagnosis
  const { incidents, truth } = found
  const bad = badIn(timeline, timeline.phases.find(({ phase }) => phase === 'warmup')?.toMs ?? 0, Infinity)
  const causes = new Set(
    incidents.flatMap(({ findings }) => findings.slice(0, 1).map(({ cause }) => say.causes[cause])),
  )
  return section(
    'diagnosis',
    say.title,
    [
      note(say.note),
      incidents.length === 0 && paragraph(texts.grammar.sentences([say.none, ...(bad > 0 ? [say.someBad(bad)] : [])])),
      ...incidents.map((incident, index) => incidentDetails(incident, index, remediesOf, timeline)),
      truth.length > 0 && compared(truth),
    ],
    { summary: say.summary(incidents.length, [...causes]) },
  )
}

/** The diagnosis works in whole seconds, and requests fail a little before and after what it finds. */
const MARGIN_MS = 2_000

/** Advises to start or resume only nodes that were still stopped when the run ended, and to restore only what lasted. */
function adviceOf({ report, timeline }: ReportModel): Advice {
  const urgent = had(report, 'raft') ? texts.remedies : { ...texts.remedies, ...texts.remediesWithoutRaft }
  const isRunning = (node: string): boolean => {
    const state = timeline.nodes.find(({ id }) => id === node)?.spans.at(-1)?.state
    return state !== undefined && state !== 'down' && state !== 'paused'
  }
  return ({ detail, ...finding }) => {
    const place = { ...finding, detail: detail && translated(detail) }
    const afterwards = texts.remediesAfterwards[finding.cause]
    if (afterwards === undefined) return urgent[finding.cause](place)
    const stopped = finding.nodes.filter((node) => !isRunning(node))
    const isOver = finding.links.length > 0 ? finding.toMs < timeline.toMs - MARGIN_MS : stopped.length === 0
    return isOver ? afterwards(place) : urgent[finding.cause]({ ...place, nodes: stopped })
  }
}

/** Returns the number of bad requests in the bins that begin in this time. */
function badIn({ bins }: Timeline, fromMs: number, toMs: number): number {
  return bins.startMs.reduce((sum, ms, bin) => (ms >= fromMs && ms < toMs ? sum + countBadIn(bins, bin) : sum), 0)
}

/** "Slow disk: n3" */
function causeText(finding: DiagnosisFinding): string {
  const [cause, place] = [words.diagnosis.causes[finding.cause], placeText(finding)]
  return place === '' ? cause : texts.grammar.labelled(cause, place)
}

/** The visible line has time, cause, strongest evidence and first action. */
function incidentDetails(incident: Incident, index: number, remediesOf: Advice, timeline: Timeline): Details {
  const say = words.diagnosis
  const { fromMs, toMs, alert, symptom, findings } = incident
  const bad = badIn(timeline, fromMs - MARGIN_MS, toMs + MARGIN_MS)
  const slightEffect = bad === 0 ? say.noSymptom : say.someBad(bad)
  const first = findings[0]
  const evidence = first?.evidence[0] ?? symptom?.evidence[0]
  return {
    kind: 'details',
    id: `incident-${index + 1}`,
    summary: [
      { kind: 'moment', atMs: fromMs },
      strong(first ? causeText(first) : say.unexplained),
      evidence ? evidenceText(evidence) : '',
      first ? (remediesOf(first)[0] ?? '') : '',
    ],
    blocks: [
      facts([
        [
          say.alert,
          alert === null ? say.noAlert : [`${translated(alert.text)} `, { kind: 'moment', atMs: alert.atMs }],
        ],
        [
          say.symptom,
          symptom === null
            ? slightEffect
            : texts.grammar.clauses([
                say.symptoms[symptom.kind],
                words.timeline.interval(moment(symptom.fromMs), moment(symptom.toMs)),
              ]),
        ],
      ]),
      ...(symptom === null ? [] : [evidenceList(symptom.evidence)]),
      ...findings.flatMap((finding, i) =>
        findingBlocks(finding, remediesOf(finding), findings.slice(0, i).flatMap(remediesOf)),
      ),
    ],
  }
}

/** @param earlier advice of the same incident, which is not repeated */
function findingBlocks(finding: DiagnosisFinding, all: readonly string[], earlier: readonly string[]): Block[] {
  const say = words.diagnosis
  const remedies = all.filter((remedy) => !earlier.includes(remedy))
  const known = say.known(
    duration(finding.foundMs - finding.fromMs),
    `${Math.round(finding.agreement * 100)}${PERCENT}`,
  )
  return [
    paragraph([strong(causeText(finding)), { kind: 'note', text: ` ${known}` }]),
    evidenceList(finding.evidence),
    ...(remedies.length === 0 ? [] : [paragraph(strong(say.action)), list(remedies)]),
  ]
}

const evidenceList = (evidence: readonly Evidence[]): Block =>
  list(evidence.map((one): RichText => [`${evidenceText(one)} `, { kind: 'moment', atMs: one.atMs }]))

/** "slowest fsync of n3: 59.4 ms, baseline 2 ms" */
export function evidenceText({ what, value, usual, unit }: Evidence): string {
  if (value === null) return linkTitle(translated(what))
  return texts.grammar.labelled(
    linkTitle(translated(what)),
    `${figure(value, unit)}${usual === null ? '' : words.diagnosis.baseline(figure(usual, unit))}`,
  )
}

function figure(value: number, unit: Evidence['unit']): string {
  if (unit === 'ms') return duration(Number(value.toPrecision(3)))
  const number = String(Number(value.toPrecision(3)))
  if (unit === 'cores') return words.diagnosis.cores(number)
  return number + (unit === '%' ? PERCENT : unit)
}

const PLACES_MAX = 4

/** Lists the affected nodes and links. Of a long list it names the first ones and the number of the others. */
export function placeText({ nodes, links, detail }: Pick<DiagnosisFinding, 'nodes' | 'links' | 'detail'>): string {
  const places = [...nodes, ...links]
  const named =
    places.length > PLACES_MAX
      ? words.diagnosis.more(places.slice(0, PLACES_MAX - 1), places.length - PLACES_MAX + 1)
      : texts.grammar.series(places)
  return linkTitle(detail && named ? texts.grammar.labelled(translated(detail), named) : translated(detail ?? named))
}

function compared(truth: readonly TruthRow[]): Table {
  const say = words.diagnosis
  const rows = truth.map(({ id, cause, said }): Cell[] => [
    { kind: 'fault', id },
    cause === null ? say.noCause : say.causes[cause],
    said === null ? say.nothing : say.causes[said.cause],
    cause === null ? null : toned(said?.isRight ? true : null, say.yes, '', say.no),
    said?.rank ?? null,
    said && said.afterMs < 0 ? say.earlier : (said?.afterMs ?? null),
  ])
  return table(
    'compared',
    columnsOf(say.comparedColumns, {
      fault: null,
      right: null,
      found: null,
      result: null,
      rank: 'count',
      after: 'duration',
    }),
    rows,
    say.compared,
  )
}
