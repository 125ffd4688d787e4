/** The weaknesses on the first page of a check-up: the headline, a section for each, and the lines that accept them. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { editDistance } from '../../plan/reading/nearest'
import { type Checkup, type CheckupRow, isJudged, isSevere, isWeakness } from '../../run/studies/checkup'
import type { Weakness } from '../../run/studies/weaknesses'
import { isFileReference } from '../../system/in-plan'
import {
  type Block,
  code,
  facts,
  type Inline,
  note,
  paragraph,
  present,
  type Section,
  section,
  signed,
  strong,
  table,
  verdictBlock,
  warning,
} from '../document'
import { shellWord } from '../words/shell'
import { loweredLoad } from '../words/warm-up'
import { filesOfRow, preventedBy } from './checkup-rows'

const { page } = texts.checkups
const say = texts.checkupReport

/** Returns the weaknesses with the worst first, and the accepted ones last. */
const weaknessesOf = ({ weaknesses = [] }: Checkup): Weakness[] =>
  weaknesses.toSorted((a, b) => Number(a.accepted !== undefined) - Number(b.accepted !== undefined))

/** Counts the confirmed weaknesses that are not accepted, and names the worst. */
export function verdictOf(checkup: Checkup): Block {
  const { answer, end, summary, warm_up } = checkup
  const all = weaknessesOf(checkup)
  const open = all.filter(({ accepted }) => accepted === undefined)
  const confirmed = open.filter((one) => one.confirmed)
  const [unconfirmed, accepted] = [open.length - confirmed.length, all.length - open.length]
  const [worst] = confirmed
  const sentence = grammar.sentences([
    ...(worst ? [say.summary.worst(translated(worst.title), confirmed.length)] : []),
    ...(unconfirmed > 0 ? [(worst ? say.summary.unconfirmed : say.summary.noneConfirmed)(unconfirmed)] : []),
    ...(accepted > 0 ? [say.summary.accepted(accepted)] : []),
    ...(worst && end !== 'COMPLETED' ? [say.summary.incomplete] : []),
    ...(all.length > 0 ? [] : [summary, ...loweredLoad(warm_up)].map((text) => translated(text))),
  ])
  if (worst) return verdictBlock(answer === 'failed' ? 'bad' : 'weak', say.summary.headline(confirmed.length), sentence)
  if (answer === 'failed') return verdictBlock('bad', page.headlines.failed, sentence)
  if (answer === 'open')
    return verdictBlock('open', end === 'COMPLETED' ? page.headlines.open : page.incomplete, sentence)
  if (!checkup.weaknesses && checkup.rows.some(isWeakness)) return verdictBlock('weak', page.headlines.passed, sentence)
  if (unconfirmed > 0) return verdictBlock('weak', say.summary.unconfirmedOnly, sentence)
  if (checkup.left_out) return verdictBlock('open', say.summary.soFar, sentence)
  return verdictBlock('good', accepted > 0 ? say.summary.onlyAccepted : page.noFindings, sentence)
}

/** Returns what follows the headline: the count of experiments if it had no room there, and a list of several weaknesses. */
export function overviewOf(checkup: Checkup): Block[] {
  const all = weaknessesOf(checkup)
  const tally = [checkup.summary, ...loweredLoad(checkup.warm_up)].map((text) => translated(text))
  const rows = all.map((one, i) => [String(i + 1), symptomOf(one), translated(one.title)])
  return present<Block>([
    all.length > 0 && paragraph(grammar.sentences(tally)),
    ...idleEntries(checkup).map(warning),
    all.length > 1 && table('weaknesses', Object.values(say.summary.columns), rows),
  ])
}

/** Says which entries of `accepted` had no effect. */
function idleEntries({ accepted = [], weaknesses = [], subject, rows }: Checkup): string[] {
  const idsIn = (state: string): string[] => accepted.filter((one) => one.state === state).map((one) => one.weakness)
  const exceeded = weaknesses.filter(({ id }) => idsIn('exceeded').includes(id))
  const isWhole = subject.only.length === 0 && rows.every((row) => isJudged(row) || row.state === 'not-exercised')
  const open = weaknesses.filter(({ id }) => !accepted.some(({ weakness }) => weakness === id))
  const unmatched = idsIn('unmatched').map((typed) => ({ typed, meant: meantBy(typed, open) }))
  const absent = unmatched.flatMap(({ typed, meant }) => (meant === null ? typed : []))
  return [
    ...exceeded.map(({ id, finding }) => say.accepting.exceeded(id, page.findings[finding!])),
    ...unmatched.flatMap(({ typed, meant }) => (meant === null ? [] : say.accepting.mistyped(typed, meant))),
    ...(absent.length > 0 ? [say.accepting.unmatched(absent, isWhole)] : []),
  ]
}

/** An id that differs by more than this is probably that of another weakness. */
const TYPOS_MAX = 2

/** Returns the id of the weakness that an entry names by its experiment, by its kind alone, or with a typo. */
function meantBy(typed: string, weaknesses: readonly Weakness[]): string | null {
  const isMeant = ({ id, kind, shown_by }: Weakness): boolean =>
    typed === kind || shown_by.some(({ row }) => row === typed) || editDistance(typed, id) <= TYPOS_MAX
  return weaknesses.find(isMeant)?.id ?? null
}

/** Returns the worst symptom of a weakness, and says if it is accepted or not confirmed. */
export function symptomOf({ kind, finding, confirmed, accepted }: Weakness): Inline {
  const usual = kind === 'single-point' ? page.states['single-point'] : say.weakness.withoutSymptom
  const name = finding === null ? usual : page.findings[finding]
  if (accepted !== undefined) return { kind: 'note', text: grammar.noted(name, say.weakness.isAccepted) }
  if (!confirmed) return signed('open', grammar.noted(name, say.weakness.unconfirmed))
  return signed(finding !== null && isSevere(finding) ? 'bad' : 'weak', name)
}

/** @param pathOf returns where a file of the check-up is; null = its files are not at hand */
export function weaknessSections(checkup: Checkup, pathOf: ((file: string) => string) | null): Section[] {
  const words = say.weakness
  return weaknessesOf(checkup).map((weakness, i, all) => {
    const { id, shown_by, advice, accepted } = weakness
    const shown = shown_by.map(({ row: rowId, finding }) => {
      const row = checkup.rows.find((one) => one.id === rowId)!
      return { row, found: row.findings.find((one) => one.finding === finding) }
    })
    const worst = shown.filter(
      ({ found }) => found?.finding === weakness.finding && found.confirmed === weakness.confirmed,
    )
    const { row, found } = worst.find((one) => one.row.runs.includes(weakness.run)) ?? worst[0] ?? shown[0]!
    const [noticed, evidence] = [translated(found?.sentence ?? row.sentence), translated(weakness.sentence)]
    const experiment = translated(row.name)
    const remedies = new Set(shown.flatMap((one) => (one.found ? preventedBy(one.found) : [])))
    const experiments = [...Map.groupBy(shown, (one) => one.row.id)].map(([rowId, [first]]) =>
      first!.found ? grammar.noted(rowId, page.seen(first!.found.seen, first!.found.of)) : rowId,
    )
    const blocks = [
      facts([
        [words.symptom, symptomOf(weakness)],
        accepted !== undefined && [words.accepted, accepted],
        // What the evidence says is not repeated.
        !evidence.includes(noticed) && [
          words.noticed,
          evidence.includes(experiment) ? noticed : grammar.labelled(experiment, noticed),
        ],
        [words.evidence, evidence],
        remedies.size > 0 && [words.measured, grammar.sentences([...remedies])],
        advice !== undefined && [words.advice, words.general(translated(advice))],
        [words.experiments, grammar.series(experiments)],
        [words.id, code(id)],
      ]),
      paragraph([strong(words.again), code(commandFor(row, checkup, pathOf))]),
    ]
    const title = words.title(all.length > 1 ? i + 1 : null, translated(weakness.title))
    return section(`weakness-${i + 1}`, title, blocks, { isBelow: true, isTitled: true })
  })
}

/** Only a row with a finding has a file, and only its plan misses an expectation. */
function commandFor(row: CheckupRow, { subject }: Checkup, pathOf: ((file: string) => string) | null): string {
  const words =
    pathOf && row.state === 'found'
      ? ['run', pathOf(filesOfRow(row).plan)]
      : [
          'checkup',
          subject.system,
          ...subject.set.flatMap((value) => ['--set', value]),
          '--only',
          row.experiment ?? row.id,
        ]
  return ['faultline', ...words.map(shellWord)].join(' ')
}

/** Offers the lines that accept the confirmed weaknesses. A system that ships has no description to put them in. */
export function acceptingSection({ weaknesses = [], accepted, subject }: Checkup): Section | null {
  const open = weaknesses.filter((one) => one.confirmed && one.accepted === undefined)
  if (open.length === 0 || !isFileReference(subject.system)) return null
  const lines = open.map(({ id, finding }) => {
    const weakness = /^\w[\w:>.+/-]*\w$/.test(id) ? id : JSON.stringify(id)
    return `  - { weakness: ${weakness},${finding === null ? '' : ` finding: ${finding},`} because: "" }`
  })
  const text = [...(accepted ? [] : ['accepted:']), ...lines].join('\n')
  return section('accept', say.accepting.title, [note(say.accepting.paste), code(text)], {
    isBelow: true,
    isTitled: true,
  })
}
