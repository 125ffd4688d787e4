/** The end of a check-up in the terminal, on one screen: the headline, the list, and where to go on. */
import type { Checkup } from '@shared/checkup/checkup'
import { factsAbout } from '@shared/checkup/document/checkup'
import { changeLines } from '@shared/checkup/document/earlier'
import { loggedText, remedyOf } from '@shared/checkup/document/entries'
import { adviceFor, verdictOf, warningsOf } from '@shared/checkup/document/weaknesses'
import { harmOf, listedIn } from '@shared/checkup/harm'
import type { Weakness } from '@shared/checkup/weaknesses'
import { grammar, texts, words } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { shortened, widthOf, wrapped } from '@shared/result/words/width'
import { withoutControls } from '@shared/visible'
import { rightAligned, WIDTH } from './layout'
import { linesOf, terminalText } from './summary'

const say = texts.checkupReport

const LINES_MAX = 40
const HEADLINE_LINES_MAX = 8
/** for all remarks below the list */
const REMARK_LINES_MAX = 6

/** How many entries are explained, and how many lines each of their texts may take. The first that fits is used. */
const DETAILS = [
  { entries: 5, lines: Infinity },
  { entries: 4, lines: Infinity },
  { entries: 3, lines: Infinity },
  { entries: 3, lines: 2 },
  { entries: 2, lines: 2 },
  { entries: 2, lines: 1 },
]
type Detail = (typeof DETAILS)[number]

/** @param footer the files and the next commands. They are not wrapped, so that they can be copied */
export function checkupSummary(checkup: Checkup, footer: readonly string[], width = WIDTH): string {
  const listed = listedIn(checkup)
  const head = [
    // As in other summaries, the headline is one line, so that a search in a log finds all of it.
    shortened(withoutControls(linesOf(verdictOf(checkup, { isBrief: true }))[0]!), width * HEADLINE_LINES_MAX),
    [checkup.title, ...factsAbout(checkup).map(terminalText)].join(' · '),
  ]
  const remarks = remarksOn(checkup, width)
  const pageOf = (list: string[]): string[] =>
    [head, list, remarks, footer].flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]))
  const fits = (list: string[]): boolean =>
    pageOf(list).reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / width)), 0) <= LINES_MAX
  const whole = DETAILS.map((detail) => listOf(listed, checkup, detail, width))
  const shorter = listed
    .slice(0, LINES_MAX)
    .map((_, at) => [
      ...listOf(listed.slice(0, at), checkup, DETAILS.at(-1)!, width),
      say.terminal.more(listed.length - at),
    ])
  return pageOf([...whole, ...shorter.reverse()].find(fits) ?? whole.at(-1)!).join('\n')
}

/** Returns the warnings, what has changed since earlier check-ups, and what to do if no entry says that. */
function remarksOn(checkup: Checkup, width: number): string[] {
  const next = listedIn(checkup).some(isOpen) ? '' : adviceFor(checkup)
  const remarks = [
    ...warningsOf(checkup),
    ...changeLines(checkup),
    ...(next === '' ? [] : [`${words.summary.next} ${next}`]),
  ]
  const linesEach = Math.max(1, Math.floor(REMARK_LINES_MAX / remarks.length))
  return remarks.slice(0, REMARK_LINES_MAX).flatMap((text) => clamped(text, width, linesEach))
}

const isOpen = ({ confirmed, accepted }: Weakness): boolean => confirmed && accepted === undefined

function groupOf(weakness: Weakness): string {
  if (isOpen(weakness)) return say.harms[harmOf(weakness)]
  return weakness.accepted === undefined ? say.terminal.unconfirmed : say.terminal.accepted
}

function listOf(listed: readonly Weakness[], checkup: Checkup, detail: Detail, width: number): string[] {
  const indent = `  ${listed.length}. `.length
  return listed.flatMap((weakness, at) => {
    const isExplained = at < detail.entries && weakness.accepted === undefined
    const lines = [
      ...clamped(translated(weakness.title), width - indent, isExplained || detail.lines > 2 ? 2 : 1),
      ...(isExplained ? explanationOf(weakness, checkup) : []).flatMap((text) =>
        clamped(text, width - indent - 2, detail.lines).map((line) => `  ${line}`),
      ),
    ]
    const group = groupOf(weakness)
    return [
      ...(at > 0 && groupOf(listed[at - 1]!) === group ? [] : [group]),
      ...lines.map((line, i) => rightAligned(i === 0 ? `${at + 1}. ` : '', indent) + line),
    ]
  })
}

function explanationOf(weakness: Weakness, checkup: Checkup): string[] {
  const { sentence, logged } = weakness
  const remedy = remedyOf(weakness, checkup)
  return [
    translated(sentence),
    ...(logged ? [grammar.labelled(say.weakness.logged, terminalText(loggedText(logged)))] : []),
    ...(remedy ? [grammar.labelled(remedy.label, remedy.text)] : []),
  ]
}

/** Wraps a text, and ends it with an ellipsis after `linesMax`. It may quote a log, which must not control the terminal. */
function clamped(text: string, width: number, linesMax: number): string[] {
  const lines = wrapped(withoutControls(text), width)
  const kept = lines.length > linesMax ? [...lines.slice(0, linesMax - 1), `${lines[linesMax - 1]}…`] : lines
  return kept.map((line) => shortened(line, width))
}
