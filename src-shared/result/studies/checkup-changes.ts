/** Two check-ups side by side. Only confirmed findings count as a change. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Checkup, type CheckupRow, FINDINGS, isJudged } from '../../run/studies/checkup'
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
} from '../document'
import { noticedOf, resultOf } from './checkup'

const { changes: say, page } = texts.checkups

const CHANGES = ['worse', 'better', 'unclear', 'same'] as const
type Change = (typeof CHANGES)[number]

type Side = Pick<CheckupRow, 'state' | 'finding' | 'confirmed'>

/** What `compare CHECKUP CHECKUP --json` prints. */
export interface CheckupChanges {
  checkups: [before: string, after: string]
  /** the worse ones first; null = that check-up lacks the experiment */
  rows: { id: string; before: Side | null; after: Side | null; change: Change }[]
}

export function compareCheckups(before: Checkup, after: Checkup): CheckupChanges {
  const ids = new Set([...before.rows, ...after.rows].map(({ id }) => id))
  const sideOf = (row?: CheckupRow): Side | null =>
    row ? { state: row.state, finding: row.finding, confirmed: row.confirmed } : null
  const rows = [...ids].map((id) => {
    const [a, b] = [rowIn(before, id), rowIn(after, id)]
    return { id, before: sideOf(a), after: sideOf(b), change: changeOf(a, b) }
  })
  return {
    checkups: [before.checkup, after.checkup],
    rows: rows.toSorted((a, b) => CHANGES.indexOf(a.change) - CHANGES.indexOf(b.change)),
  }
}

const rowIn = ({ rows }: Checkup, id: string): CheckupRow | undefined => rows.find((row) => row.id === id)

/** The worst finding that only one side has decides. */
function changeOf(before?: CheckupRow, after?: CheckupRow): Change {
  if (!before || !after || !isJudged(before) || !isJudged(after)) return 'unclear'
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

export function describeCheckupChanges(before: Checkup, after: Checkup): Document {
  const { rows } = compareCheckups(before, after)
  const count = (change: Change): number => rows.filter((row) => row.change === change).length
  const overall = count('worse') > 0 && count('better') > 0 ? 'mixed' : rows[0]!.change
  const sentence = say.sentence(count('worse'), count('better'), count('same'), count('unclear'))
  const cells = rows.map(({ id, change }): Cell[] => {
    const [a, b] = [rowIn(before, id), rowIn(after, id)]
    const text = say.kinds[change]
    const word: Inline = change === 'same' ? { kind: 'note', text } : { kind: 'tone', tone: TONES[change], text }
    return [translated((b ?? a)!.name), word, a ? resultOf(a) : null, b ? resultOf(b) : null, b ? noticedOf(b) : null]
  })
  const { columns } = say
  const names = [page.columns.experiment, columns.change, columns.before, columns.after, page.columns.noticed]
  const blocks = [
    verdictBlock(TONES[overall], say.headlines[overall], sentence),
    JSON.stringify(before.promises) !== JSON.stringify(after.promises) && warning(say.otherPromises),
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
