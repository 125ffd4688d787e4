/** The first part of a drill's result: what happened, how the trainee did, and questions to think about. */
import { drillWords as say, grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import { isAdded } from '../../plan/templates/drill-actions'
import type { Debrief, DrillEntry } from '../../run/drills/drill'
import { type DrillModel, isDrill, ServiceHistory } from '../../run/drills/outages'
import type { ReportModel } from '../../run/report'
import {
  type Cell,
  columnsOf,
  facts,
  type Figure,
  note,
  type Section,
  section,
  table,
  type RichText,
} from '../document'
import { roughly, trueFaultName } from '../postmortem/words'
import { scoreTone } from '../runs'
import { entryText } from '../words/drill-words'
import { moment } from '../words/numbers'
import { evidenceText } from './causes'

const causeText = (cause: Debrief['truth'][number]['cause']): string =>
  cause === null ? say.unknownCause : words.diagnosis.causes[cause]

export function debrief(model: ReportModel): Section | null {
  if (!isDrill(model)) return null
  const { drill } = model
  const { total, why, parts, disturbance } = drill
  const felt = drill.truth.filter(({ isFelt }) => isFelt)
  // An author's answer names the problem, and the faults may only have triggered it.
  const answer = drill.answers?.[0]
  const [added, planned] = [felt.filter(({ id }) => isAdded(id)), felt.filter(({ id }) => !isAdded(id))]
  const fromMs = Math.min(...planned.map((fault) => fault.fromMs))
  const problems = answer && planned.length > 0 ? [{ ...answer, fromMs }, ...added] : felt
  const told = problems.map((one) => say.felt(causeText(one.cause), grammar.and(one.nodes), moment(one.fromMs)))
  const happened = felt.length === 0 ? withoutFelt(drill) : grammar.sentences(told)
  const known = drill.void?.kind === 'early' ? [] : [...explanation(drill), ...loss(drill), ...recovery(model)]
  const figures = parts.map(({ part, earned, of }): Figure => ({
    name: say.parts[part],
    quantity: 'count',
    value: earned,
    note: earned === null ? say.notMeasured : say.of(of),
  }))
  return section('debrief', say.title, [
    total === null
      ? {
          kind: 'verdict',
          headline: say.void,
          tone: 'invalid',
          sign: '!',
          sentence:
            drill.void?.kind === 'lab'
              ? say.voidSentence(words.outcome.asSentences([translated(drill.void.reason)]))
              : say.early,
          lines: [drill.void?.kind === 'lab' ? texts.opening.line.invalid : say.early],
          end: '',
        }
      : {
          kind: 'verdict',
          headline: say.points(total),
          tone: scoreTone(total),
          sign: '',
          sentence: happened,
          lines: [
            happened,
            ...told
              .slice(0, 1)
              .map((first) => (told.length > 1 ? texts.opening.line.firstOf(told.length, first) : first)),
          ],
          end: say.over[why ?? 'null'],
        },
    drill.void?.kind !== 'early' && { kind: 'figures', figures },
    total !== null &&
      drill.damage.isUnfinished &&
      drill.damage.reference &&
      happened !== say.harmed &&
      note(say.unfinished),
    total !== null &&
      disturbance &&
      note(say.disturbed(words.outcome.asSentences([translated(disturbance.reason)]), disturbance.points)),
    known.length > 0 && facts(known),
  ])
}

/** Says what happened if no damage was traced to a fault. */
function withoutFelt({ damage: { trainee, lost, isUnfinished }, entries }: Debrief): string {
  if (trainee > 0 && entries.some(({ what }) => what === 'action')) return say.harmed
  if (lost !== undefined) return say.lost.untraced
  return isUnfinished ? say.notYetFelt : say.calm
}

type Fact = readonly [name: string, text: string]

/** The author's texts are about the planned faults. If users felt only added ones, the author's advice is wrong. */
function explanation({ truth, cause, remedy, lesson }: Debrief): Fact[] {
  const written = (name: string, text: string | null): Fact[] => (text === null ? [] : [[name, translated(text)]])
  const added = truth.filter(({ id }) => isAdded(id))
  const advice = [...written(say.remedy, remedy), ...written(say.lesson, lesson)]
  if (added.length === 0) return [...written(say.happened, cause), ...advice]
  const named = added.map((fault) =>
    (fault.isFelt ? say.added.felt : say.added.unfelt)(trueFaultName(fault), moment(fault.fromMs)),
  )
  const happened: Fact[] = [...written(say.added.planned, cause), [say.added.title, grammar.sentences(named)]]
  if (!added.some(({ isFelt }) => isFelt)) return [...happened, ...advice]
  const isPlannedFelt = truth.some(({ id, isFelt }) => isFelt && !isAdded(id))
  const planned = isPlannedFelt && remedy !== null ? [say.added.plannedRemedy(translated(remedy))] : []
  return [
    ...happened,
    [say.remedy, grammar.sentences([say.added.remedy, ...planned])],
    ...(isPlannedFelt ? written(say.lesson, lesson) : []),
  ]
}

const loss = ({ damage: { lost } }: Debrief): Fact[] =>
  lost === undefined ? [] : [[say.lost.title, say.lost.requests(lost)]]

function recovery(model: DrillModel): Fact[] {
  const { impact, recoveryMs } = new ServiceHistory(model)
  const { gameDays } = texts.postmortems
  return impact ? [[gameDays.recovery, recoveryMs === null ? gameDays.notRecovered : roughly(recoveryMs)]] : []
}

export function damage({ drill, report }: ReportModel): Section | null {
  if (!drill || drill.void?.kind === 'early') return null
  const { trainee, reference } = drill.damage
  const rows: Cell[][] =
    reference === null
      ? []
      : [
          [say.damage.nobody, reference.unattended],
          [say.damage.you, trainee],
          ...(reference.byTheBook === null ? [] : [[say.damage.byTheBook, reference.byTheBook]]),
        ]
  return section(
    'damage',
    say.damage.title,
    [
      reference && table('damage', [say.damage.who, { name: say.damage.userSeconds, quantity: 'count' }], rows),
      note(reference ? say.damage.note : drill.isGameDay ? say.damage.ofGameDay : say.damage.none(report.run)),
    ],
    { isBelow: true },
  )
}

interface Moment {
  atMs: number
  what: RichText
  question: string
}

/** Truth, signals and the trainee's moves in one order, with questions that begin with *what* and *how*. */
export function story({ drill }: ReportModel): Section | null {
  if (!drill || drill.void?.kind === 'early') return null
  const moments: Moment[] = [
    ...drill.truth.map(({ fault, nodes, fromMs, id }) => ({
      atMs: fromMs,
      what: [{ kind: 'fault', id }, say.story.fault(fault, grammar.and(nodes))] as RichText,
      question: '',
    })),
    ...drill.signals.map(({ atMs, kind, text, evidence }) => ({
      atMs,
      what: say.story.signals[kind](evidence ? evidenceText(evidence) : translated(text)),
      question: '',
    })),
    ...drill.entries.flatMap((entry) => entryMoment(entry, entry === firstOf(entry.what, drill))),
    ...unseen(drill),
  ]
  const rows = moments.toSorted((a, b) => a.atMs - b.atMs).map((one): Cell[] => [one.atMs, one.what, one.question])
  return section(
    'story',
    say.story.title,
    [table('story', columnsOf(say.story.columns, { time: 'moment', what: null, question: null }), rows)],
    { isBelow: true },
  )
}

/** Returns the move of a kind that gets its question. The first looks are routine, and a team doesn't ask for its hints. */
const firstOf = (kind: DrillEntry['what'], { entries, onsetMs, isGameDay }: Debrief): DrillEntry | undefined =>
  kind === 'hint' && isGameDay
    ? undefined
    : entries.find(({ what, atMs }) => what === kind && (kind !== 'look' || atMs >= (onsetMs ?? 0)))

function entryMoment(entry: Debrief['entries'][number], hasQuestion: boolean): Moment[] {
  const what = entryText(entry)
  if (what === null) return []
  const { questions } = say.story
  const question =
    hasQuestion && entry.what in questions ? questions[entry.what as Exclude<keyof typeof questions, 'unseen'>] : ''
  return [{ atMs: entry.atMs, what, question }]
}

/** A sign that the trainee did not react to for this long was probably not on the screen. */
const UNSEEN_MS = 60_000

function unseen({ signals, entries, onsetMs, overMs }: Debrief): Moment[] {
  const first = signals.find(({ kind }) => kind !== 'leader' && kind !== 'harm')
  if (!first) return []
  const reactedMs =
    entries.find(
      ({ what, atMs }) =>
        atMs >= (onsetMs ?? first.atMs) && (what === 'declared' || what === 'hypothesis' || what === 'action'),
    )?.atMs ?? overMs
  return reactedMs - first.atMs < UNSEEN_MS
    ? []
    : [{ atMs: first.atMs + UNSEEN_MS, what: '', question: say.story.questions.unseen(moment(first.atMs)) }]
}
