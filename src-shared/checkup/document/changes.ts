/** Two check-ups side by side. Only confirmed findings count as a change. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Checkup, type CheckupRow, hasNoLoad, isJudged } from '../checkup'
import { examinationOf } from '../history/examination'
import { matchesOf, presenceOf } from '../history/presence'
import type { Weakness } from '../weaknesses'
import {
  type Cell,
  type Document,
  type Inline,
  partsOf,
  section,
  table,
  type Tone,
  verdictBlock,
  warning,
} from '../../result/document'
import { findingRank, FINDINGS } from '../../vocabulary/checkup'
import { noticedOf, resultOf } from './rows'
import { symptomOf } from './entries'

const { changes: say, page } = texts.checkups
const { changes: named, summary } = texts.checkupReport

const CHANGES = ['worse', 'better', 'unclear', 'same'] as const
type Change = (typeof CHANGES)[number]

type Side = Pick<CheckupRow, 'state' | 'finding' | 'confirmed'>
type Symptom = Pick<Weakness, 'finding' | 'confirmed' | 'accepted'>

/** What `compare CHECKUP CHECKUP --json` prints. */
export interface CheckupChanges {
  checkups: [before: string, after: string]
  /** the worse ones first; null = that check-up lacks the experiment */
  rows: { id: string; before: Side | null; after: Side | null; change: Change }[]
  /** the same for the weaknesses; absent = a check-up of an earlier version names none */
  weaknesses?: { id: string; before: Symptom | null; after: Symptom | null; change: Change }[]
}

export function compareCheckups(before: Checkup, after: Checkup): CheckupChanges {
  const ids = new Set([...before.rows, ...after.rows].map(({ id }) => id))
  const sideOf = (row?: CheckupRow): Side | null =>
    row ? { state: row.state, finding: row.finding, confirmed: row.confirmed } : null
  const pairs = before.weaknesses && after.weaknesses && pairsOf(before, after)
  const rows = [...ids].map((id) => {
    const [a, b] = [rowIn(before, id), rowIn(after, id)]
    return { id, before: sideOf(a), after: sideOf(b), change: a && b ? changeOf(a, b) : changeOfLone((a ?? b)!, pairs) }
  })
  return {
    checkups: [before.checkup, after.checkup],
    rows: worseFirst(rows),
    ...(pairs && {
      weaknesses: pairs.map(({ id, before: a, after: b, change }) => ({
        id,
        before: symptomIn(a),
        after: symptomIn(b),
        change,
      })),
    }),
  }
}

const worseFirst = <T extends { change: Change }>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => CHANGES.indexOf(a.change) - CHANGES.indexOf(b.change))

/** A weakness in both check-ups, or in one of them. */
type Pair = { id: string; before?: Weakness | undefined; after?: Weakness | undefined; change: Change }

function pairsOf(before: Checkup, after: Checkup): Pair[] {
  const kept = (before.weaknesses ?? []).flatMap((one): Omit<Pair, 'change'>[] => {
    const matches = matchesOf(one, before, after)
    return matches.length === 0
      ? [{ id: one.id, before: one }]
      : matches.map((now) => ({ id: now.id, before: one, after: now }))
  })
  const added = (after.weaknesses ?? []).filter((one) => !kept.some((pair) => pair.after === one))
  const rank = (one?: Weakness): number => (one ? findingRank(one.finding) : Infinity)
  const pairs = [...added.map((one): Omit<Pair, 'change'> => ({ id: one.id, after: one })), ...kept]
  return worseFirst(
    pairs.map((pair): Pair => {
      const { before: a, after: b } = pair
      if (rank(a) === rank(b)) return { ...pair, change: 'same' }
      const [worse, own, other, change] =
        rank(a) < rank(b) ? ([a!, before, after, 'better'] as const) : ([b!, after, before, 'worse'] as const)
      // A milder symptom counts only where the worse one was looked for.
      const isClear =
        a && b
          ? examinationOf(worse, own, other).isExamined && !hasSymptom(other, worse)
          : presenceOf(worse, own, other).answer === 'gone'
      return { ...pair, change: worse.confirmed && isClear ? change : 'unclear' }
    }),
  )
}

/** Whether the experiments that show the worst symptom of a weakness have it in this check-up too. */
const hasSymptom = (checkup: Checkup, { shown_by, finding }: Weakness): boolean =>
  shown_by.some(
    (shown) => shown.finding === finding && rowIn(checkup, shown.row)?.findings.some((one) => one.finding === finding),
  )

const symptomIn = (one?: Weakness): Symptom | null =>
  one ? { finding: one.finding, confirmed: one.confirmed, ...(one.accepted && { accepted: one.accepted }) } : null

const rowIn = ({ rows }: Checkup, id: string): CheckupRow | undefined => rows.find((row) => row.id === id)

/** Judges a row that only one side has. Without a load, a row stands for one weakness, and comes and goes with it. */
function changeOfLone(row: CheckupRow, pairs: readonly Pair[] = []): Change {
  const isShown = (one?: Weakness): boolean => one?.shown_by.some((shown) => shown.row === row.id) ?? false
  const own = hasNoLoad(row) ? pairs.find(({ before, after }) => isShown(before) || isShown(after)) : undefined
  return own?.change ?? 'unclear'
}

/** The worst finding that only one side has decides. */
function changeOf(before: CheckupRow, after: CheckupRow): Change {
  if (!isJudged(before) || !isJudged(after)) return 'unclear'
  for (const kind of FINDINGS) {
    const [a, b] = [before, after].map(({ findings }) => findings.find(({ finding }) => finding === kind))
    if ((a === undefined) === (b === undefined)) continue
    return !(a ?? b)!.confirmed ? 'unclear' : a ? 'better' : 'worse'
  }
  return 'same'
}

const TONES: Record<Change | 'mixed', Tone> = {
  worse: 'bad',
  better: 'good',
  mixed: 'weak',
  unclear: 'open',
  same: 'good',
}

const wordFor = (change: Change, text = say.kinds[change]): Inline =>
  change === 'same' ? { kind: 'note', text } : { kind: 'tone', tone: TONES[change], text }

export function describeCheckupChanges(before: Checkup, after: Checkup): Document {
  const { rows } = compareCheckups(before, after)
  const weaknesses = before.weaknesses && after.weaknesses ? pairsOf(before, after) : []
  const count = (change: Change): number => rows.filter((row) => row.change === change).length
  const has = (change: Change): boolean => [...rows, ...weaknesses].some((one) => one.change === change)
  const overall = has('worse') && has('better') ? 'mixed' : CHANGES.find(has)!
  const added = weaknesses.filter((one) => one.change === 'worse' && !one.before).length
  const gone = weaknesses.filter((one) => one.change === 'better' && !one.after).length
  const sentence = texts.grammar.sentences([
    ...(added + gone > 0 ? [named.count(added, gone)] : []),
    say.sentence(count('worse'), count('better'), count('same'), count('unclear')),
  ])
  const cells = rows.map(({ id, change }): Cell[] => {
    const [a, b] = [rowIn(before, id), rowIn(after, id)]
    return [
      translated((b ?? a)!.name),
      wordFor(change),
      a ? resultOf(a) : null,
      b ? resultOf(b) : null,
      b ? noticedOf(b) : null,
    ]
  })
  const ofWeaknesses = weaknesses.map(({ id, before: a, after: b, change }): Cell[] => {
    const text = change === 'unclear' || (a && b) ? say.kinds[change] : a ? named.gone : named.new
    return [id, wordFor(change, text), a ? symptomOf(a) : null, b ? symptomOf(b) : null, translated((b ?? a)!.title)]
  })
  const { columns } = say
  const weaknessNames = [
    texts.checkupReport.weakness.id,
    columns.change,
    columns.before,
    columns.after,
    summary.columns.weakness,
  ]
  const names = [page.columns.experiment, columns.change, columns.before, columns.after, page.columns.noticed]
  const blocks = [
    verdictBlock(TONES[overall], say.headlines[overall], sentence),
    JSON.stringify(before.promises) !== JSON.stringify(after.promises) && warning(say.otherPromises),
    weaknesses.length > 0 && {
      ...table('weaknesses', weaknessNames, ofWeaknesses, named.title),
      isMain: true as const,
    },
    { ...table('changes', names, cells), isMain: true as const },
  ]
  const factOf = (label: string, { checkup, system, subject }: Checkup): string =>
    texts.grammar.labelled(label, texts.grammar.series([checkup, system, ...subject.set]))
  return {
    title: say.title(before.title, after.title),
    facts: [factOf(columns.before, before), factOf(columns.after, after)],
    parts: partsOf([['summary', null, [section('changes', page.experiments, blocks, { isBelow: true })]]]),
  }
}
