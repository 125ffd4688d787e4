/** The blameless postmortem of a drill: what was measured, and what people wrote about it. */
import { drillWords, grammar, texts, words } from '../../languages'
import type { Text as StoredText } from '../../languages/text'
import { translated } from '../../languages/translated'
import { type Debrief, entriesOf } from '../../run/drills/drill'
import { type DrillModel, ServiceHistory, totalOf } from '../../run/drills/outages'
import { type ActionItem, type Postmortem, type WrittenPart, writtenParts } from '../../run/drills/postmortem'
import { holdersOf } from '../../run/drills/teamwork'
import { withoutControls } from '../../visible'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  type Document,
  facts,
  list,
  note,
  paragraph,
  partsOf,
  present,
  type Section,
  section,
  table,
  type RichText,
  warning,
} from '../document'
import { reasonText } from '../words/logs'
import { count, roughShare } from '../words/numbers'
import { chronicle, picture } from './chronicle'
import { draftOf, violationTexts } from './draft'
import { roughly, tenths } from './words'

const say = texts.postmortems

/** A postmortem before anybody has written in it. */
export interface Outline extends Pick<Document, 'title' | 'facts'> {
  /** with their measured blocks. Those whose id is a `WrittenPart` also get a text, and `actions` the action items */
  sections: Section[]
  draft: Record<WrittenPart, string>
}

export const isWritten = (id: string): id is WrittenPart => writtenParts.some((part) => part === id)

export function outlineOf(model: DrillModel): Outline {
  const { drill, report, startedAt } = model
  const history = new ServiceHistory(model)
  const measured: Record<keyof typeof say.titles, () => (Block | null | false)[]> = {
    summary: () => [labWarning(drill)],
    impact: () => [...impact(model, history), ...violationTexts(history).map(paragraph), picture(model, history)],
    causes: () => [],
    detection: () => [detection(drill, history)],
    chronicle: () => [chronicle(drill, history), note(say.timeline.note)],
    helped: () => [],
    unhelpful: () => [],
    actions: () => [],
  }
  const isEarly = drill.void?.kind === 'early'
  const people = [...new Set(holdersOf(drill).map(({ name }) => withoutControls(name)))].toSorted()
  return {
    title: say.named(translated(drill.service)),
    facts: [
      { kind: 'time', iso: startedAt },
      drill.isGameDay ? say.gameDay : say.drill,
      [`${words.facts.run} `, code(report.run)],
      ...(people.length === 0 ? [] : [say.people(people)]),
    ],
    sections: (Object.keys(measured) as (keyof typeof measured)[])
      .filter((id) => !isEarly || id === 'summary' || id === 'actions')
      .map((id) => section(id, say.titles[id], measured[id](), { isTitled: true })),
    draft: draftOf(drill, history),
  }
}

/** Leaves out the sections in which nothing is written or measured. */
export function describePostmortem(model: DrillModel, { texts: written, actionItems }: Postmortem): Document {
  const { sections, draft, ...head } = outlineOf(model)
  const own = (id: string): Block[] =>
    isWritten(id) ? blocksOfText(written[id] ?? draft[id]) : id === 'actions' ? [actionTable(actionItems)] : []
  const filled = sections.map((one) => ({ ...one, blocks: [...one.blocks, ...own(one.id)] }))
  return { ...head, parts: partsOf([['postmortem', null, filled]]) }
}

function labWarning({ void: isVoid, disturbance }: Debrief): Block | null {
  const sentence = (reason: StoredText): string => words.outcome.asSentences([translated(reason)])
  if (isVoid?.kind === 'lab') return warning(say.labFailed(sentence(isVoid.reason)))
  return disturbance?.damage ? warning(say.disturbed(disturbance.damage, sentence(disturbance.reason))) : null
}

function impact({ drill, badRequests = [] }: DrillModel, history: ServiceHistory): Block[] {
  const { impact: whole, outages } = history
  if (whole === null) return [paragraph(say.impact.none)]
  const requests = history.affectedRequests
  const { due, bad } = totalOf(requests)
  const rows = requests
    .filter(({ name }) => name !== '')
    .toSorted((a, b) => b.bad - a.bad)
    .map((one): Cell[] => {
      // Requests with wrong data were answered well, so a rare error must not stand for them.
      const least = history.violations.length > 0 ? one.bad / 2 : 0
      const commonest =
        one.bad > 0 &&
        badRequests.find(({ op, bins }) => op === one.name && bins.reduce((sum, [, n]) => sum + n, 0) >= least)
      return [
        one.name,
        one.due,
        one.bad,
        one.due === 0 ? null : one.bad / one.due,
        commonest ? reasonText(commonest) : null,
      ]
    })
  const columns = { name: null, due: 'count', bad: 'count', share: 'roughShare', reason: null } as const
  return present<Block>([
    {
      kind: 'figures',
      figures: [
        {
          name: say.impact.length,
          quantity: 'duration',
          value: roughly(history.affectedMs),
          note: whole.isOver ? say.impact.outages(outages.length) : say.impact.notOver,
        },
        { name: say.impact.bad, quantity: 'count', value: bad, note: say.impact.of(count(due), roughShare(bad / due)) },
        { name: drillWords.damage.title, quantity: 'count', value: drill.damage.trainee, note: say.impact.userSeconds },
      ],
    },
    rows.length > 0 && table('postmortem-requests', columnsOf(say.impact.columns, columns), rows),
    note(say.impact.note(roughShare(history.objective))),
  ])
}

function detection({ signals, entries }: Debrief, { impact: whole, fromMs }: ServiceHistory): Block {
  const signMs = whole?.fromMs
  const timed = (atMs: number | undefined): RichText => {
    if (atMs === undefined) return say.detection.none
    const at = { kind: 'moment', atMs: tenths(atMs) } as const
    if (signMs === undefined || atMs === signMs) return at
    const relation = atMs > signMs ? say.detection.after : say.detection.before
    return [at, grammar.noted('', relation(roughly(Math.abs(atMs - signMs))))]
  }
  return facts([
    [say.detection.sign, timed(signMs)],
    [say.detection.page, timed(signals.find(({ kind }) => kind === 'page')?.atMs)],
    [say.detection.message, timed(entriesOf(entries, 'message').find(({ atMs }) => atMs >= fromMs)?.atMs)],
    [say.detection.declaration, timed(entriesOf(entries, 'declared')[0]?.atMs)],
  ])
}

function actionTable(items: readonly ActionItem[]): Block {
  const rows = items
    .map(({ what, owner, due }) => [what, owner, due].map((text) => withoutControls(text).trim() || null))
    .filter((row) => row.some(Boolean))
  if (rows.length === 0) return note(say.actions.none)
  return table('action-items', columnsOf(say.actions.columns, { what: null, owner: null, due: null }), rows)
}

const ITEM = /^[-*•]\s+/

/** Each line is a paragraph, or an item of a list if it begins with a dash. Nothing else has a meaning. */
function blocksOfText(text: string): Block[] {
  const blocks: Block[] = []
  for (const line of withoutControls(text)
    .split('\n')
    .map((one) => one.trim())
    .filter(Boolean)) {
    const last = blocks.at(-1)
    if (!ITEM.test(line)) blocks.push(paragraph(line))
    else if (last?.kind === 'list') last.items = [...last.items, line.replace(ITEM, '')]
    else blocks.push(list([line.replace(ITEM, '')]))
  }
  return blocks
}
