/** The experiments of a check-up in its document: a word and a sentence for each, and the runs and plan of each finding. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type CheckupRow, type CheckupSubject, type Finding, hasNoLoad, type TriedRemedy } from '../checkup'
import { shownFinding, showsOnlyExpected, weaknessTone } from '../harm'
import type { Weakness } from '../weaknesses'
import {
  type Block,
  type Inline,
  list,
  paragraph,
  type Section,
  section,
  signed,
  strong,
  table,
  type Tone,
} from '../../result/document'
import { shellWord } from '../../result/words/shell'
import type { RowState } from '../../vocabulary/checkup'

const say = texts.checkups.page

/** The names of a finding's files in the folder of a check-up. */
export const filesOfRow = ({ id }: Pick<CheckupRow, 'id'>) => ({ plan: `${id}.yaml`, film: `${id}-film.html` })

/** Returns the command that runs one experiment of a check-up. */
export const checkupCommand = ({ system, set }: CheckupSubject, experiment: string): string =>
  ['faultline', 'checkup', system, ...set.flatMap((value) => ['--set', value]), '--only', experiment]
    .map(shellWord)
    .join(' ')

/** Returns the result of an experiment in a word or two. */
export function resultOf(row: Pick<CheckupRow, 'state' | 'finding' | 'fault'> & { findings?: Finding[] }): Inline {
  const { state, fault, findings: [worst = row] = [] } = row
  if (state === 'found') return signed(weaknessTone(worst), say.findings[shownFinding(worst)!])
  const text = state === 'survived' && fault === null ? say.works : say.states[state]
  const tone = TONES[state]
  return tone === undefined ? { kind: 'note', text } : signed(tone, text)
}

const TONES: Partial<Record<RowState, Tone>> = {
  survived: 'good',
  'single-point': 'weak',
  unknown: 'open',
  unverified: 'open',
}

/** Returns what users would notice in an experiment, and the settings that were seen to prevent it. */
export function noticedOf({ findings, sentence }: CheckupRow): string {
  const sentences = findings.flatMap((one) => [translated(one.sentence), ...preventedBy(one)])
  return findings.length === 0 ? translated(sentence) : grammar.sentences(sentences)
}

/** Returns a sentence for each remedy that was seen to prevent a finding. */
export const preventedBy = ({ remedies }: Finding): string[] =>
  remedies.filter(({ prevents }) => prevents).map((remedy) => say.prevented(settingsOf(remedy)))

export function tableOf(rows: readonly CheckupRow[], weaknesses?: readonly Weakness[]): Block {
  const cells = rows.map((row) => {
    const [worst] = row.findings
    const result: Inline = showsOnlyExpected(row, weaknesses) ? { kind: 'note', text: say.asExpected } : resultOf(row)
    return [
      translated(row.name),
      result,
      worst && !hasNoLoad(row) ? say.seen(worst.seen, worst.of) : '',
      noticedOf(row),
    ]
  })
  return { ...table('experiments', Object.values(say.columns), cells), isMain: true }
}

/** @param hasRuns the reader can open the runs */
export function detailsOf(row: CheckupRow, hasRuns: boolean): Section {
  const findings = row.findings.flatMap((found) => {
    const { sentence, confirmed, seen, of, run, remedies } = found
    const items = [
      ...(hasNoLoad(row) ? [] : [(confirmed ? say.confirmed : say.unconfirmed)(seen, of)]),
      ...(hasRuns ? [[say.run, { kind: 'run', id: run }] as const] : []),
      ...remedies.map(remedyText),
    ]
    const what = paragraph([strong(say.findings[shownFinding(found)]), ' · ', translated(sentence)])
    return items.length > 0 ? [what, list(items)] : [what]
  })
  const title = grammar.labelled(say.plan, filesOfRow(row).plan)
  const plan: Block[] = row.plan === null ? [] : [{ kind: 'code', title, text: row.plan.trimEnd() }]
  return section(`finding-${row.id}`, translated(row.name), [...findings, ...plan], { summary: resultOf(row) })
}

const settingsOf = ({ settings }: TriedRemedy): string =>
  grammar.and(Object.entries(settings).map(([name, value]) => `${name}: ${value}`))

function remedyText(remedy: TriedRemedy): string {
  const { prevents, leaves, runs } = remedy
  if (!prevents) return (prevents === false ? say.fails : say.unclear)(settingsOf(remedy))
  const rest = leaves === null ? [] : [say.leaves(say.findings[leaves])]
  return grammar.sentences([say.prevents(settingsOf(remedy), runs.length), ...rest])
}
