/** What a check-up says about earlier weaknesses: the first page of a recheck, and a section in any other check-up. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import {
  advice,
  type Block,
  type Cell,
  type Document,
  list,
  note,
  type Section,
  section,
  signed,
  table,
  type Tone,
  type VerdictBlock,
  verdictBlock,
  warning,
} from '../../result/document'
import { shellWord } from '../../result/words/shell'
import type { Presence } from '../../vocabulary/checkup'
import type { Checkup, CheckupSubject } from '../checkup'
import { weaknessesOf } from '../harm'
import type { EarlierWeakness } from '../history/history'
import { askedIn, isRecheck, metIn } from '../history/recheck'
import { weaknessSectionId } from './entries'
import { mapOf } from './map'

const say = texts.recheck

const TONES: Record<Presence, Tone> = { 'still-there': 'bad', unknown: 'open', obsolete: 'open', gone: 'good' }

/** Returns the command that checks the open weaknesses of a system again. */
export const recheckCommand = ({ system, set }: Pick<CheckupSubject, 'system' | 'set'>): string =>
  ['faultline', 'checkup', system, ...set.flatMap((value) => ['--set', value]), '--again'].map(shellWord).join(' ')

/** Adds the earlier weaknesses to the document of a check-up. In a recheck, they replace its first page. */
export function withEarlier(document: Document, checkup: Checkup): Document {
  const [first, ...rest] = document.parts
  const [opening, ...others] = first!.sections
  const sections = isRecheck(checkup)
    ? [answersOf(checkup), ...evidenceAmong(others, checkup)]
    : [opening!, ...sinceEarlier(checkup), ...others]
  return { ...document, parts: [{ ...first!, sections }, ...rest] }
}

/** Returns the headline of a recheck, its map, and a row for each answer. */
export function answersOf(checkup: Checkup): Section {
  const { earlier = [], new_weaknesses: added = [], invalid = [], weaknesses = [], numbers } = checkup
  const alsoGone = earlier.filter(({ answer, is_asked }) => answer === 'gone' && !is_asked)
  const answered = [...askedIn(checkup), ...alsoGone]
  const ids = [...answered, ...metIn(checkup)].map(({ id }) => id)
  // Earlier versions didn't store the numbers of the system's list.
  const numberOf = (id: string): number | undefined => (numbers ? numbers[id] : ids.indexOf(id) + 1)
  const rows = [
    ...answered.map(({ id, answer, title, sentence }): Cell[] => [
      numberOf(id)?.toString() ?? null,
      signed(TONES[answer], answer === 'unknown' && checkup.end === 'CANCELED' ? say.notYet : say.answers[answer]),
      translated(title),
      translated(sentence),
    ]),
    ...metIn(checkup).map(({ id, title, sentence }): Cell[] => [
      numberOf(id)?.toString() ?? null,
      signed('bad', added.includes(id) ? say.isNew : say.isBack),
      translated(title),
      translated(sentence),
    ]),
  ]
  const standing = answered.filter(({ answer }) => answer === 'still-there')
  const marked = [...standing, ...metIn(checkup)].flatMap(({ id }) => {
    const [weakness, number] = [weaknesses.find((one) => one.id === id), numberOf(id)]
    return weakness && number ? { weakness, number } : []
  })
  const verdict = verdictOfRecheck(checkup)
  const blocks = [
    { ...verdict, lines: [verdict.sentence] },
    mapOf(checkup, marked, texts.checkupReport.map.rows),
    ...invalid.map((why) => warning(translated(why))),
    {
      ...table('answers', [texts.checkupReport.summary.columns.number, ...Object.values(say.columns)], rows),
      isMain: true as const,
    },
    closingOf(checkup),
  ]
  return section('verdict', texts.checkupReport.summary.title, blocks, { isBelow: true })
}

function verdictOfRecheck(checkup: Checkup): VerdictBlock {
  const asked = askedIn(checkup)
  const isSingle = asked.length === 1 && metIn(checkup).length === 0
  const sentence = isSingle ? say.single(translated(asked[0]!.title)) : translated(checkup.summary)
  if (asked.some(({ answer }) => answer === 'still-there')) return verdictBlock('bad', say.headlines.still, sentence)
  if (asked.some(({ answer }) => answer !== 'gone'))
    return verdictBlock(
      'open',
      checkup.end === 'COMPLETED' ? say.headlines.unknown : texts.checkups.page.incomplete,
      sentence,
    )
  if (metIn(checkup).length === 0) return verdictBlock('good', say.headlines.gone, sentence)
  return verdictBlock(checkup.answer === 'failed' ? 'bad' : 'weak', say.headlines.replaced, sentence)
}

/** Counts the open weaknesses that the recheck didn't look for, so that its answer isn't taken for that of the system. */
function closingOf({ earlier = [], end, answer: overall }: Checkup): Block | null {
  const isOpen = ({ answer, is_asked, is_back }: EarlierWeakness): boolean =>
    !is_asked && !is_back && (answer === 'unknown' || answer === 'still-there')
  const open = earlier.filter(isOpen).length
  if (end !== 'COMPLETED') return null
  return open > 0 ? note(say.othersOpen(open)) : overall === 'passed' ? advice(say.wholeCheckup) : null
}

/** Keeps the sections of the weaknesses that the answers name. Their numbers would differ from those of the list. */
function evidenceAmong(sections: readonly Section[], checkup: Checkup): Section[] {
  const named = [...askedIn(checkup).filter(({ answer }) => answer === 'still-there'), ...metIn(checkup)]
  return weaknessesOf(checkup).flatMap(({ id, title }, at) => {
    const own = sections.find((one) => one.id === weaknessSectionId(at + 1))
    return own && named.some((one) => one.id === id) ? { ...own, title: translated(title) } : []
  })
}

/** Further weaknesses of one answer are only counted. */
const NAMED_MAX = 3

/** Returns a line for each kind of change since the earlier check-ups: gone, back, not examined, obsolete. */
export function changeLines({ earlier = [] }: Checkup): string[] {
  const groups = [
    [say.since.gone, earlier.filter(({ answer }) => answer === 'gone')],
    [say.since.back, earlier.filter(({ is_back }) => is_back)],
    [say.since.unknown, earlier.filter(({ answer }) => answer === 'unknown')],
    [say.since.obsolete, earlier.filter(({ answer }) => answer === 'obsolete')],
  ] as const
  return groups.flatMap(([label, some]) => {
    const titles = some.slice(0, NAMED_MAX).map(({ title }) => translated(title))
    const more = some.length > NAMED_MAX ? [say.since.more(some.length - NAMED_MAX)] : []
    return some.length === 0 ? [] : grammar.labelled(label, grammar.separate([...titles, ...more]))
  })
}

function sinceEarlier(checkup: Checkup): Section[] {
  const lines = changeLines(checkup)
  return lines.length === 0
    ? []
    : [section('earlier', say.since.title, [list(lines)], { isBelow: true, isTitled: true })]
}
