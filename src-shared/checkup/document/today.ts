/**
 * Opens the report of a check-up with the state of its system today. The check-up follows as it was measured, and each
 * figure has the time of its own measurement.
 */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import {
  type Block,
  type Cell,
  type Document,
  facts,
  type Inline,
  note,
  present,
  type Section,
  section,
  signed,
  table,
  type VerdictBlock,
  verdictBlock,
} from '../../result/document'
import { linkText } from '../../result/timeouts/phrases'
import type { ValuesResult } from '../../run/studies/value-comparison'
import type { Checkup } from '../checkup'
import { listedIn } from '../harm'
import { type Entry, hasKey, listEntries } from '../overview/entries'
import type { SystemToday } from '../overview/overview'
import { weaknessSectionId } from './entries'

const say = texts.recheck.today
const { states } = texts.recheck.list

type Known = Extract<Entry, { kind: 'known' }>

/** Returns the document as it is if the check-up says all that is known. @param document that of the check-up */
export function withToday(document: Document, checkup: Checkup, today?: SystemToday): Document {
  if (!today) return document
  const entries = listEntries({ ...today, questions: [] }, null, null).filter((one) => one.kind === 'known')
  if (!hasNews(checkup, entries, today)) return document
  const [first, ...rest] = document.parts
  const [opening, ...others] = first!.sections
  const bySection = new Map(
    listedIn(checkup).map(({ id }, at) => [weaknessSectionId(at + 1), entries.find((one) => hasKey(one, id))]),
  )
  const sections: Section[] = [
    section(
      'today',
      say.title,
      [verdictOfToday(entries, checkup), ...weaknessTable(entries), ...timeoutTables(today)],
      { isBelow: true },
    ),
    {
      ...opening!,
      isTitled: true,
      title: say.checkup,
      blocks: [note([say.asMeasured, ' ', timeOf(checkup)]), ...opening!.blocks],
    },
    ...others.map((one) => withState(one, bySection.get(one.id))),
  ]
  return { ...document, parts: [{ ...first!, sections }, ...rest] }
}

function hasNews(checkup: Checkup, entries: readonly Known[], { links, comparisons }: SystemToday): boolean {
  const runs = checkup.rows.flatMap((row) => row.runs)
  const isAsReported = ({ key, known: { ended, last_seen: seen, weakness } }: Known): boolean =>
    ended
      ? ended.started <= checkup.started
      : seen.checkup === checkup.checkup &&
        weakness.accepted === checkup.weaknesses?.find(({ id }) => id === key)?.accepted
  return comparisons.length > 0 || links.some(({ run }) => !runs.includes(run)) || !entries.every(isAsReported)
}

function weaknessTable(entries: readonly Known[]): Block[] {
  const rows = entries.map((entry): Cell[] => {
    const { ended, last_seen: seen, weakness } = entry.known
    const evidence = translated((ended ?? weakness).sentence)
    const text =
      entry.state === 'accepted'
        ? grammar.sentences([evidence, grammar.labelled(states.accepted, weakness.accepted!)])
        : evidence
    return [signed(entry.tone, states[entry.known.state]), translated(entry.title), timeOf(ended ?? seen), text]
  })
  return rows.length > 0 ? [table('today', Object.values(say.columns), rows)] : []
}

/** It is never green: only a whole check-up shows that a fix has broken nothing else. */
function verdictOfToday(entries: readonly Known[], checkup: Checkup): VerdictBlock {
  const open = entries.filter(({ state }) => state === 'open')
  const tone = (['bad', 'weak'] as const).find((one) => open.some((entry) => entry.tone === one)) ?? 'open'
  const { end, left_out, answer, blind_spots } = checkup
  const isPartial = end !== 'COMPLETED' || left_out !== undefined
  const isUndecided = answer === 'open' || blind_spots !== undefined || (answer === 'failed' && !hasConfirmed(checkup))
  return verdictBlock(
    tone,
    say.headline(open.length),
    grammar.sentences([say.sources, ...(isPartial ? [say.partial] : []), ...(isUndecided ? [say.undecided] : [])]),
  )
}

const hasConfirmed = ({ weaknesses = [] }: Checkup): boolean => weaknesses.some(({ confirmed }) => confirmed)

function timeoutTables({ links, comparisons }: SystemToday): Block[] {
  const measured = links.map((one): Cell[] => [
    one.link,
    translated(linkText(one)),
    timeOf({ started: one.timeoutMeasured }),
  ])
  const compared = comparisons.map((one): Cell[] => [one.link, adviceOf(one), timeOf(one)])
  return present<Block>([
    measured.length > 0 && table('timeouts-today', Object.values(say.measured), measured),
    compared.length > 0 && table('values-compared', Object.values(say.compared), compared),
  ])
}

function adviceOf({ configurations, recommendation, setting, ...result }: ValuesResult): string {
  const words = texts.timeoutValues.document
  const best = configurations.find(({ name }) => name === recommendation.name)
  return grammar.sentences([
    texts.recheck.single(words.headline(recommendation.answer, setting.name, best?.value_ms ?? 0)),
    translated(recommendation.sentence),
    ...(result.is_latency_assumed ? [words.assumed(result.latency_ms)] : []),
  ])
}

/** Marks the section of a weakness with its state today. */
function withState(own: Section, entry: Known | undefined): Section {
  if (!entry) return own
  const { state, ended, last_seen: seen } = entry.known
  const now = facts([
    [say.title, signed(entry.tone, states[state])],
    [say.columns.checked, timeOf(ended ?? seen)],
  ])
  return { ...own, title: ended ? grammar.noted(own.title, states[state]) : own.title, blocks: [now, ...own.blocks] }
}

const timeOf = ({ started }: { started: string }): Inline => ({ kind: 'time', iso: started })
