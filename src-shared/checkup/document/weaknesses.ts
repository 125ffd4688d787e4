/** The weaknesses on the first page of a check-up: the headline, a section for each, and the lines that accept them. */
import { grammar, texts } from '../../languages'
import { message } from '../../languages/message'
import { translated } from '../../languages/translated'
import { editDistance } from '../../yaml/nearest'
import { blindSpotAdvice, tellWithBlindSpots } from '../../run/blind-spots'
import { formerIdAmong } from '../accepted'
import { type Checkup, type CheckupRow, isJudged, isWeakness } from '../checkup'
import type { Weakness } from '../weaknesses'
import { isFileReference } from '../../descriptions/in-plan'
import {
  advice,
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
} from '../../result/document'
import { shellWord } from '../../result/words/shell'
import { loweredLoad } from '../../result/words/warm-up'
import { isSevere } from '../../vocabulary/checkup'
import { checkupCommand, filesOfRow, preventedBy } from './rows'

const { page } = texts.checkups
const say = texts.checkupReport

/** What the reader of a check-up can reach from it. Without `evidenceOf`, that includes its runs. */
export interface Reach {
  /** returns where a plan of the check-up is, as seen from the reader; absent = its files are not at hand */
  pathOf?: (file: string) => string
  /** returns what stands for a run in a file, such as its chart and its film */
  evidenceOf?: (run: string) => Block[]
}

/** Returns the weaknesses with the worst first, and the accepted ones last. */
export const weaknessesOf = ({ weaknesses = [] }: Checkup): Weakness[] =>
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
    ...(worst ? [] : blindSpotsIn(checkup)),
    ...(worst ? [say.summary.worst(translated(worst.title), confirmed.length), openingOf(worst, checkup)] : []),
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
  if (checkup.blind_spots) return verdictBlock('weak', say.summary.partlyJudged, sentence)
  return verdictBlock('good', accepted > 0 ? say.summary.onlyAccepted : page.noFindings, sentence)
}

/** Further blind spots stand with what was not examined. */
export const BLIND_SPOTS_MAX = 3

function blindSpotsIn({ blind_spots: all = [] }: Checkup): string[] {
  const more = all.length > BLIND_SPOTS_MAX ? [message.blindSpots.more(all.length - BLIND_SPOTS_MAX)] : []
  return all.length === 0
    ? []
    : [translated(tellWithBlindSpots({ blind_spots: all.slice(0, BLIND_SPOTS_MAX) }, more, true))]
}

/** The symptom of a missing recovery names neither the requests nor their error, but its evidence does. */
const openingOf = (worst: Weakness, checkup: Checkup): string =>
  worst.finding === 'no-recovery' ? translated(worst.sentence) : shownBy(worst, checkup).noticed

/** More weaknesses would push the rest off the first page. Each has its own section anyway. */
const LISTED_MAX = 10

/** Returns what follows the headline: the map, what to do, a list of several weaknesses, and the count of experiments. */
export function overviewOf(checkup: Checkup): Block[] {
  const all = weaknessesOf(checkup)
  const tally = [checkup.summary, ...loweredLoad(checkup.warm_up)].map((text) => translated(text))
  const next = adviceFor(checkup)
  // Without a weakness to name, the headline has begun with the blind spots.
  const hasNews = all.some(({ confirmed, accepted }) => confirmed && accepted === undefined)
  const rows = all.slice(0, LISTED_MAX).map((one, i) => [String(i + 1), symptomOf(one), translated(one.title)])
  return present<Block>([
    mapOf(checkup),
    next !== '' && advice(next),
    ...(hasNews ? blindSpotsIn(checkup) : []).map(warning),
    ...idleEntries(checkup).map(warning),
    all.length > 1 && table('weaknesses', Object.values(say.summary.columns), rows),
    all.length > LISTED_MAX && note(say.summary.more(all.length - LISTED_MAX)),
    all.length > 0 && note(grammar.sentences(tally)),
  ])
}

/** Marks the confirmed weaknesses whose place is known. */
function mapOf(checkup: Checkup): Block | null {
  const { graph } = checkup
  if (graph === undefined || graph.services.length < 2) return null
  const serviceOf = (name?: string) =>
    graph.services.find((one) => one.name === name || one.nodes.includes(name!))?.name
  const marks = weaknessesOf(checkup).flatMap(({ link, service, finding, confirmed }, i) => {
    const place = link ?? serviceOf(service)
    return place && confirmed ? { place, number: i + 1, isSevere: finding !== null && isSevere(finding) } : []
  })
  return { kind: 'map', map: { graph, marks, users: texts.liveServices.users, caption: say.map(marks.length > 0) } }
}

/** Returns '' if there is nothing to say, as before the end of a check-up without a weakness. */
function adviceFor(checkup: Checkup): string {
  const open = weaknessesOf(checkup).filter(({ accepted }) => accepted === undefined)
  const worst = open.find(({ confirmed }) => confirmed)
  if (worst === undefined && checkup.end !== 'COMPLETED') return ''
  if (worst === undefined) return open.length > 0 ? say.next.unconfirmed : withoutWeakness(checkup)
  const { remedies } = shownBy(worst, checkup)
  const general = worst.advice === undefined ? [] : [texts.opening.advice.general(translated(worst.advice))]
  return grammar.sentences([
    ...(open.length > 1 ? [say.next.worst] : []),
    ...(remedies.length > 0 ? remedies : general),
  ])
}

function withoutWeakness(checkup: Checkup): string {
  const usual = checkup.answer === 'passed' && !checkup.left_out ? say.next.none : say.next.open
  return translated(blindSpotAdvice(checkup) ?? usual)
}

/** Returns the experiments that show a weakness, what users noticed in the worst of them, and what was seen to prevent it. */
function shownBy(weakness: Weakness, { rows, weaknesses = [] }: Checkup) {
  const shown = weakness.shown_by.map(({ row: id, finding }) => {
    const row = rows.find((one) => one.id === id)!
    return { row, found: row.findings.find((one) => one.finding === finding) }
  })
  const worst = shown.filter(
    ({ found }) => found?.finding === weakness.finding && found.confirmed === weakness.confirmed,
  )
  const { row, found } = worst.find((one) => one.row.runs.includes(weakness.run)) ?? worst[0] ?? shown[0]!
  const [experiment, symptom] = [translated(row.name), translated(found?.sentence ?? row.sentence)]
  const remedies = [...new Set(shown.flatMap((one) => (one.found ? preventedBy(one.found) : [])))]
  // The sentence of a finding also has the symptoms of the other weaknesses behind it.
  const isShared = weaknesses.some(
    ({ id, shown_by }) =>
      id !== weakness.id && shown_by.some((one) => one.row === row.id && one.finding === found?.finding),
  )
  const noticed = say.weakness.inExperiment(experiment, symptom)
  return { shown, row, experiment, symptom, noticed, isShared, remedies }
}

/** Says which entries of `accepted` had no effect. */
function idleEntries({ accepted = [], weaknesses = [], subject, rows }: Checkup): string[] {
  const idsIn = (state: string): string[] => accepted.filter((one) => one.state === state).map((one) => one.weakness)
  const written = accepted.map(({ weakness }) => weakness)
  const entryOf = (one: Weakness): string | null =>
    written.includes(one.id) ? one.id : formerIdAmong(written, one, weaknesses)
  const exceeded = weaknesses.filter((one) => idsIn('exceeded').some((id) => id === entryOf(one)))
  const isWhole = subject.only.length === 0 && rows.every((row) => isJudged(row) || row.state === 'not-exercised')
  const open = weaknesses.filter((one) => entryOf(one) === null)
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

/** Returns the id of the weakness that an entry names by its experiment, by its kind alone, by a former id, or with a typo. */
function meantBy(typed: string, weaknesses: readonly Weakness[]): string | null {
  const isMeant = ({ id, former_id: former, kind, shown_by }: Weakness): boolean =>
    [kind, former].includes(typed.replace(/:\d+$/, '')) ||
    shown_by.some(({ row }) => row === typed) ||
    editDistance(typed, id) <= TYPOS_MAX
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

export const weaknessSectionId = (number: number): string => `weakness-${number}`

export function weaknessSections(checkup: Checkup, { pathOf, evidenceOf }: Reach): Section[] {
  const words = say.weakness
  return weaknessesOf(checkup).map((weakness, i, all) => {
    const { id, run, advice: usual, accepted } = weakness
    const { shown, row, experiment, symptom, noticed, isShared, remedies } = shownBy(weakness, checkup)
    const evidence = translated(weakness.sentence)
    const experiments = [...Map.groupBy(shown, (one) => one.row.id)].map(([rowId, [first]]) =>
      first!.found ? grammar.noted(rowId, page.seen(first!.found.seen, first!.found.of)) : rowId,
    )
    const blocks = [
      facts([
        [words.symptom, symptomOf(weakness)],
        accepted !== undefined && [words.accepted, accepted],
        // What the evidence says is not repeated.
        !isShared && !evidence.includes(symptom) && [words.noticed, evidence.includes(experiment) ? symptom : noticed],
        [words.evidence, evidence],
        remedies.length > 0 && [words.measured, grammar.sentences(remedies)],
        usual !== undefined && [words.advice, texts.opening.advice.general(translated(usual))],
        [words.experiments, grammar.series(experiments)],
        [words.id, code(id)],
        !evidenceOf && [words.run, { kind: 'run', id: run }],
      ]),
      ...(evidenceOf?.(run) ?? []),
      paragraph([strong(words.again), code(commandFor(row, checkup, pathOf))]),
    ]
    const title = words.title(all.length > 1 ? i + 1 : null, translated(weakness.title))
    return section(weaknessSectionId(i + 1), title, blocks, { isBelow: true, isTitled: true })
  })
}

/** Only a row with a finding has a file, and only its plan misses an expectation. */
function commandFor(row: CheckupRow, { subject }: Checkup, pathOf: Reach['pathOf']): string {
  if (!pathOf || row.state !== 'found' || row.plan === null) return checkupCommand(subject, row.experiment ?? row.id)
  return `faultline run ${shellWord(pathOf(filesOfRow(row).plan))}`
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
