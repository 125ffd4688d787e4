/** What a check-up says about `accepted`: the lines to put there, and the entries that had no effect. */
import { texts } from '../../languages'
import { editDistance } from '../../yaml/nearest'
import { acceptanceText } from '../../descriptions/sections/accepted'
import { acceptanceOf, idsAmong } from '../accepted'
import { type Checkup, isJudged } from '../checkup'
import { weaknessesOf } from '../harm'
import type { Weakness } from '../weaknesses'
import { isFileReference } from '../../descriptions/in-plan'
import { code, note, type Section, section } from '../../result/document'

const { page } = texts.checkups
const say = texts.checkupReport

/** Offers the lines that accept the confirmed weaknesses. A system that ships has no description to put them in. */
export function acceptingSection(checkup: Checkup): Section | null {
  const { accepted, subject } = checkup
  const open = weaknessesOf(checkup).filter((one) => one.confirmed && one.accepted === undefined)
  if (open.length === 0 || !isFileReference(subject.system)) return null
  const lines = open.map((one) => `  - ${acceptanceText(acceptanceOf(one, ''))}`)
  const text = [...(accepted ? [] : ['accepted:']), ...lines].join('\n')
  return section('accept', say.accepting.title, [note(say.accepting.paste), code(text)], {
    isBelow: true,
    isTitled: true,
  })
}

/** Says which entries of `accepted` had no effect. */
export function idleEntries({ accepted = [], weaknesses = [], subject, rows }: Checkup): string[] {
  const written = accepted.map(({ weakness }) => weakness)
  const entriesOf = (one: Weakness): string[] => idsAmong(written, one, weaknesses)
  const exceeded = weaknesses.filter((one) => one.accepted === undefined && entriesOf(one).length > 0)
  const isWhole = subject.only.length === 0 && rows.every((row) => isJudged(row) || row.state === 'not-exercised')
  const open = weaknesses.filter((one) => entriesOf(one).length === 0)
  const unmatched = accepted
    .filter(({ state }) => state === 'unmatched')
    .map(({ weakness: typed }) => ({ typed, meant: meantBy(typed, open) }))
  const absent = unmatched.flatMap(({ typed, meant }) => (meant === null ? typed : []))
  return [
    ...exceeded.map(({ id, finding }) => say.accepting.exceeded(id, page.findings[finding!])),
    ...unmatched.flatMap(({ typed, meant }) => (meant === null ? [] : say.accepting.mistyped(typed, meant))),
    ...(absent.length > 0 ? [say.accepting.unmatched(absent, isWhole)] : []),
  ]
}

/** An id that differs by more than this is probably that of another weakness. */
const TYPOS_MAX = 2

/** Returns the id of the weakness that an entry names by its experiment, by its kind alone, by an ambiguous id, or with a typo. */
function meantBy(typed: string, weaknesses: readonly Weakness[]): string | null {
  const isMeant = ({ id, former_id: former, kind, shown_by, ids_under_load: underLoad = [] }: Weakness): boolean =>
    [kind, former].includes(typed.replace(/:\d+$/, '')) ||
    underLoad.includes(typed) ||
    shown_by.some(({ row }) => row === typed) ||
    editDistance(typed, id) <= TYPOS_MAX
  return weaknesses.find(isMeant)?.id ?? null
}
