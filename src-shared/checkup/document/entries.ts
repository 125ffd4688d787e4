/** The entries of a check-up: a section for each weakness that it lists, and one for those that are expected. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Checkup, type CheckupRow, hasNoLoad } from '../checkup'
import { isExpected, listedIn, shownFinding, weaknessesOf, weaknessTone } from '../harm'
import type { LoggedError, Weakness } from '../weaknesses'
import {
  type Block,
  code,
  facts,
  type Inline,
  note,
  paragraph,
  type Section,
  section,
  signed,
  strong,
  table,
} from '../../result/document'
import { shellWord } from '../../result/words/shell'
import { checkupCommand, filesOfRow, preventedBy } from './rows'

const { page } = texts.checkups
const say = texts.checkupReport

/** What the reader of a check-up can reach from it. Without `evidenceOf`, that includes its runs. */
export interface Reach {
  /** returns where a plan of the check-up is, as seen from the reader; absent = its files are not at hand */
  pathOf?: (file: string) => string
  /** returns what stands for the run of a weakness in a file, such as its chart and its film */
  evidenceOf?: (weakness: Weakness) => Block[]
}

/** Returns the experiments that show a weakness, what users noticed in the worst of them, and what was seen to prevent it. */
export function shownBy(weakness: Weakness, { rows, weaknesses = [] }: Checkup) {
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

/** Returns the tested remedy of a weakness, or else the usual one; null = it has neither. */
export function remedyOf(weakness: Weakness, checkup: Checkup): { label: string; text: string } | null {
  const { remedies } = shownBy(weakness, checkup)
  if (remedies.length > 0) return { label: say.weakness.measured, text: grammar.sentences(remedies) }
  return weakness.advice === undefined ? null : { label: say.weakness.advice, text: translated(weakness.advice) }
}

/** Quotes an error and the application's own line, and says where that is. */
export function loggedText({ service, error, place, code: line }: LoggedError): Inline[] {
  const where = say.weakness.loggedBy(service, place ?? null)
  return [code(error), ` · ${where}`, ...(line === undefined ? [] : [' · ', code(line)])]
}

/** Returns the worst symptom of a weakness, and says if it is accepted or not confirmed. */
export function symptomOf(weakness: Weakness): Inline {
  const usual = weakness.kind === 'single-point' ? page.states['single-point'] : say.weakness.withoutSymptom
  const finding = shownFinding(weakness)
  return rated(finding === null ? usual : page.findings[finding], weakness)
}

/** Gives a word about a weakness the tone of its symptom. */
export function rated(name: string, weakness: Weakness): Inline {
  const { confirmed, accepted } = weakness
  if (accepted !== undefined) return { kind: 'note', text: grammar.noted(name, say.weakness.isAccepted) }
  if (!confirmed) return signed('open', grammar.noted(name, say.weakness.unconfirmed))
  return signed(weaknessTone(weakness), name)
}

/** Lists the expected weaknesses in short. They have ids, so that a description can accept them. */
export function expectedSection(checkup: Checkup): Section | null {
  const rows = weaknessesOf(checkup)
    .filter(isExpected)
    .map(({ id, title, accepted }) => {
      const reason = accepted === undefined ? null : grammar.labelled(say.weakness.isAccepted, accepted)
      return [reason === null ? translated(title) : grammar.noted(translated(title), reason), code(id)]
    })
  if (rows.length === 0) return null
  const blocks = [table('expected', Object.values(say.expected.columns), rows), note(say.expected.why)]
  return section('expected', say.expected.title, blocks, { isBelow: true, isTitled: true })
}

export const weaknessSectionId = (number: number): string => `weakness-${number}`

export function weaknessSections(checkup: Checkup, { pathOf, evidenceOf }: Reach): Section[] {
  const words = say.weakness
  return listedIn(checkup).map((weakness, i, all) => {
    const { id, run, advice: usual, accepted, requests, logged, link, service } = weakness
    const { shown, row, experiment, symptom, noticed, isShared, remedies } = shownBy(weakness, checkup)
    const evidence = translated(weakness.sentence)
    const experiments = [...Map.groupBy(shown, (one) => one.row.id)].map(([rowId, [first]]) => {
      const { row: own, found } = first!
      if (hasNoLoad(own)) return own.experiment ?? rowId
      return found ? grammar.noted(rowId, page.seen(found.seen, found.of)) : rowId
    })
    const place = link ?? service
    // What the evidence says is not repeated. Without a load, it is all that was seen.
    const addsSymptom = !isShared && !hasNoLoad(row) && !evidence.includes(symptom)
    const blocks = [
      facts([
        [words.symptom, symptomOf(weakness)],
        accepted !== undefined && [words.accepted, accepted],
        requests.length > 0 && [words.requests, grammar.series(requests)],
        place !== undefined && [words.place, place],
        addsSymptom && [words.noticed, evidence.includes(experiment) ? symptom : noticed],
        [words.evidence, evidence],
        logged && [words.logged, loggedText(logged)],
        remedies.length > 0 && [words.measured, grammar.sentences(remedies)],
        usual !== undefined && [words.advice, texts.opening.advice.general(translated(usual))],
        [words.experiments, grammar.series([...new Set(experiments)])],
        [words.id, code(id)],
        !evidenceOf && [words.run, { kind: 'run', id: run }],
      ]),
      ...(evidenceOf?.(weakness) ?? []),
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
