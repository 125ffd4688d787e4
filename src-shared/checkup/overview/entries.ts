/** The one list of a system's page: weaknesses in each state, questions, and what a check-up in progress has found. */
import { type Description, namedRequestsOf } from '../../descriptions/description'
import type { Text } from '../../languages/text'
import type { Tone } from '../../result/document'
import { ENTRY_STATES, type EntryState } from '../../vocabulary/checkup'
import { type Intended, isSameCase } from '../../workload/intended'
import type { CheckupProgress } from '../checkup'
import { listedIn, weaknessTone } from '../harm'
import type { KnownWeakness } from '../history/history'
import type { Weakness } from '../weaknesses'
import type { AskedQuestion, Overview } from './overview'

interface Listed extends Pick<Weakness, 'link' | 'service' | 'title'> {
  /** unique in the list */
  key: string
  state: EntryState
  /** stands for it on the map: its number, or a sign if it has none */
  sign: string
  tone: Tone
}

export type Entry = Listed &
  (
    | { kind: 'known'; known: KnownWeakness }
    /** `weakness`: null = the run that shows it has not ended */
    | { kind: 'found'; weakness: Weakness | null }
    | ({ kind: 'question'; answer: Intended | null } & AskedQuestion)
  )

/**
 * Returns the entries in the order of their states. Expected weaknesses are nothing to work on, so they are left out.
 * @param progress of a check-up of this system with the same values
 */
export function listEntries(
  overview: Pick<Overview, 'weaknesses' | 'questions'> | null,
  description: Description | null,
  progress: Pick<CheckupProgress, 'result' | 'early'> | null,
): Entry[] {
  const known = (overview?.weaknesses ?? []).flatMap(entryOfKnown)
  const found = progress ? entriesOfProgress(progress) : []
  const isAmong = (entries: readonly Entry[], { key }: Entry): boolean => entries.some((one) => hasKey(one, key))
  const standing = known.filter(({ state }) => state === 'open' || state === 'accepted')
  const news = found.filter((one) => !isAmong(standing, one))
  const questions = (overview?.questions ?? []).map((asked) => entryOfQuestion(asked, description))
  return [...news, ...known.filter((one) => !isAmong(news, one)), ...questions].toSorted(
    (a, b) => ENTRY_STATES.indexOf(a.state) - ENTRY_STATES.indexOf(b.state),
  )
}

/** A weakness can get another id when a further experiment shows it. */
export const hasKey = (entry: Entry, key: string): boolean =>
  entry.key === key ||
  (entry.kind === 'known' && [...entry.known.earlier_ids, ...(entry.known.weakness.other_ids ?? [])].includes(key))

/** Whether somebody still has to act on it. Only these are marked on the map. */
export const isPending = (entry: Entry): boolean =>
  entry.kind === 'question'
    ? !entry.answer || entry.answer.bug === true
    : entry.state === 'found' || entry.state === 'open'

const placed = ({ link, service, title }: Pick<Weakness, 'link' | 'service'> & { title: Text }) => ({
  ...(link !== undefined && { link }),
  ...(service !== undefined && { service }),
  title,
})

const toneOf = (weakness: Weakness): Tone => (weakness.confirmed ? weaknessTone(weakness) : 'open')

function entryOfKnown(known: KnownWeakness): Entry[] {
  const { id: key, state, number, weakness } = known
  if (state === 'expected') return []
  const tone = state === 'open' ? toneOf(weakness) : state === 'gone' ? 'good' : 'open'
  return [{ kind: 'known', known, key, state, sign: String(number), tone, ...placed(weakness) }]
}

function entriesOfProgress({ result, early = [] }: Pick<CheckupProgress, 'result' | 'early'>): Entry[] {
  const listed = listedIn(result).filter(({ accepted }) => accepted === undefined)
  const common = { kind: 'found', state: 'found', sign: '!' } as const
  return [
    ...listed.map((weakness) => ({
      ...common,
      key: weakness.id,
      weakness,
      tone: toneOf(weakness),
      ...placed(weakness),
    })),
    ...early
      .filter(({ id }) => !result.weaknesses?.some((one) => one.id === id))
      .map((one) => ({ ...common, key: one.id, weakness: null, tone: 'weak' as const, ...placed(one) })),
  ]
}

function entryOfQuestion(asked: AskedQuestion, description: Description | null): Entry {
  const { id, request, entry, faults, question: title } = asked.question
  const written = description && namedRequestsOf(description).find(({ name }) => name === request)?.intended
  const answer = written?.find((one) => isSameCase(one, entry)) ?? null
  return {
    ...{ kind: 'question', ...asked, answer, key: `question:${asked.run}:${id}`, title, link: faults[0]!.link },
    ...{ state: answer ? 'answered' : 'question', sign: '?', tone: answer?.bug ? 'weak' : 'open' },
  }
}
