/** A check-up as a document: its experiments with the worst first, then each finding with its plan. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import {
  type Checkup,
  type CheckupRow,
  type Finding,
  isSevere,
  isWeakness,
  type RowState,
  type TriedRemedy,
  worstFirst,
} from '../../run/studies/checkup'
import {
  type Block,
  type Document,
  type Inline,
  list,
  note,
  paragraph,
  partsOf,
  type Section,
  section,
  signed,
  strong,
  table,
  type Tone,
  verdictBlock,
  warning,
} from '../document'
import { duration } from '../words/numbers'
import { loweredLoad } from '../words/warm-up'

const say = texts.checkups.page

/** The names of a finding's files in the folder of a check-up. */
export const filesOfRow = ({ id }: Pick<CheckupRow, 'id'>) => ({ plan: `${id}.yaml`, film: `${id}-film.html` })

/** @param hasFiles the films are in the same folder as the document */
export function describeCheckup(checkup: Checkup, { hasFiles = false } = {}): Document {
  const rows = worstFirst(checkup.rows)
  const found = rows.filter(({ state }) => state === 'found')
  const runs = rows.flatMap((row) => [
    ...row.runs,
    ...(row.long_run ? [row.long_run] : []),
    ...row.findings.flatMap(remedyRuns),
  ])
  return {
    title: checkup.title,
    facts: [
      ...(checkup.title.endsWith(checkup.system) ? [] : [checkup.system]),
      ...checkup.subject.set.map((text): Inline => ({ kind: 'code', text })),
      { kind: 'time', iso: checkup.started },
      say.took(duration(checkup.seconds * 1_000), new Set(runs).size),
      checkup.checkup,
    ],
    parts: partsOf([
      [
        'summary',
        null,
        [
          section(
            'experiments',
            say.experiments,
            [
              verdictOf(checkup),
              ...(checkup.invalid ?? []).map((why) => warning(translated(why))),
              tableOf(rows),
              ...notesOf(checkup),
            ],
            { isBelow: true },
          ),
        ],
      ],
      ['findings', say.details, found.map((row) => detailsOf(row, hasFiles))],
      ['method', say.method, methodOf(checkup)],
    ]),
  }
}

const remedyRuns = ({ remedies }: Finding): string[] => remedies.flatMap(({ runs }) => runs)

function verdictOf({ answer, end, rows, summary, warm_up }: Checkup): Block {
  const sentence = grammar.sentences([summary, ...loweredLoad(warm_up)].map((text) => translated(text)))
  if (answer === 'failed') return verdictBlock('bad', say.headlines.failed, sentence)
  if (answer === 'open')
    return verdictBlock('open', end === 'COMPLETED' ? say.headlines.open : say.incomplete, sentence)
  const isClean = !rows.some(isWeakness)
  return verdictBlock(isClean ? 'good' : 'weak', isClean ? say.noFindings : say.headlines.passed, sentence)
}

/** Returns the result of an experiment in a word or two. */
export function resultOf({ state, finding, fault }: Pick<CheckupRow, 'state' | 'finding' | 'fault'>): Inline {
  if (state === 'found') return signed(isSevere(finding!) ? 'bad' : 'weak', say.findings[finding!])
  const text = state === 'survived' && fault === null ? say.works : say.states[state]
  const tone = TONES[state]
  return tone === undefined ? { kind: 'note', text } : signed(tone, text)
}

const TONES: Partial<Record<RowState, Tone>> = { survived: 'good', 'single-point': 'weak', unknown: 'open' }

/** Returns what users would notice in an experiment, and the settings that were seen to prevent it. */
export function noticedOf({ findings, sentence }: CheckupRow): string {
  const sentences = findings.flatMap((one) => [
    translated(one.sentence),
    ...one.remedies.filter(({ prevents }) => prevents).map((remedy) => say.prevented(settingsOf(remedy))),
  ])
  return findings.length === 0 ? translated(sentence) : grammar.sentences(sentences)
}

function tableOf(rows: readonly CheckupRow[]): Block {
  const cells = rows.map((row) => {
    const [worst] = row.findings
    return [translated(row.name), resultOf(row), worst ? say.seen(worst.seen, worst.of) : '', noticedOf(row)]
  })
  return { ...table('experiments', Object.values(say.columns), cells), isMain: true }
}

function notesOf({ promises, unused_links: unused, likely_needs: needs }: Checkup): Block[] {
  const written = Object.entries(needs ?? {}).map(([request, services]) => `${request}: [${services.join(', ')}]`)
  return [
    note(say.limit(duration(promises.within_ms))),
    ...(unused ? [note(say.unused(unused))] : []),
    ...(needs ? [note(say.likelyNeeds(`promises: { needs: { ${written.join(', ')} } }`))] : []),
  ]
}

function detailsOf(row: CheckupRow, hasFiles: boolean): Section {
  const film: Inline[] = hasFiles ? [{ kind: 'link', href: filesOfRow(row).film, text: say.film }, ' · '] : []
  const findings = row.findings.flatMap(({ finding, sentence, confirmed, seen, of, run, remedies }, index) => [
    paragraph([strong(say.findings[finding]), ' · ', translated(sentence)]),
    list([
      (confirmed ? say.confirmed : say.unconfirmed)(seen, of),
      index === 0 && hasFiles ? [...film, { kind: 'run', id: run }] : [say.run, { kind: 'run', id: run }],
      ...remedies.map(remedyText),
    ]),
  ])
  const plan: Block = {
    kind: 'code',
    title: grammar.labelled(say.plan, filesOfRow(row).plan),
    text: row.plan!.trimEnd(),
  }
  return section(`finding-${row.id}`, translated(row.name), [...findings, plan], { summary: resultOf(row) })
}

const settingsOf = ({ settings }: TriedRemedy): string =>
  grammar.and(Object.entries(settings).map(([name, value]) => `${name}: ${value}`))

function remedyText(remedy: TriedRemedy): string {
  const { prevents, leaves, runs } = remedy
  if (!prevents) return (prevents === false ? say.fails : say.unclear)(settingsOf(remedy))
  const rest = leaves === null ? [] : [say.leaves(say.findings[leaves])]
  return grammar.sentences([say.prevents(settingsOf(remedy), runs.length), ...rest])
}

function methodOf({ promises, reaction_ms, fault_ms }: Checkup): Section[] {
  const promised = [
    promises.keeps_writes ? say.keepsWrites : promises.checks ? say.checksHold(promises.checks) : say.dataUnchecked,
    ...(promises.fresh_reads ? [say.freshReads] : []),
    say.within(duration(promises.within_ms)),
    say.outage(duration(promises.outage_ms)),
    ...(promises.waits_ms === undefined ? [] : [say.waits(duration(promises.waits_ms))]),
  ]
  const length = duration(fault_ms)
  const lengths = reaction_ms ? say.reaction(duration(reaction_ms), length) : say.noReaction(length)
  return [
    section('promises', say.promises, [list(promised), note(say.change)], { summary: grammar.sentences(promised) }),
    section('lengths', say.lengths, [list([lengths, say.fresh, say.limits])], { summary: lengths }),
  ]
}
