/** The tables of `resources/handbook/evidence/diagnosis.md`, from runs on record. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { words } from '@shared/languages'
import type { ScoredDiagnosis } from '@shared/run/figures/diagnosis'
import type { ReportModel } from '@shared/run/report'
import { configurations, scenarios } from '../../../src-main/studies/scenarios/scenario'
import { withMarked } from '../../../src-main/studies/scenarios/table'
import { planOf, recorded } from './recorded'
import { confusion, type Score, score } from './score'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const PAGE = join(root, 'resources/handbook/evidence/diagnosis.md')

export interface Entry {
  name: string
  file: string
  /** of the plan in the file; absent = the plan as written */
  variant?: string
  text: string
  kind: 'scenario' | 'control' | 'hard' | 'described'
}

/** Everything that is scored; the plans in `practice` are what thresholds were tuned on, and are not. */
export function entries(): Entry[] {
  const plansIn = (folder: string, kind: Entry['kind']): Entry[] => {
    const path = join(root, 'test/bench/diagnosis', folder)
    return readdirSync(path)
      .toSorted()
      .map((name) => ({
        name: name.replace('.yaml', ''),
        file: join(path, name),
        text: readFileSync(join(path, name), 'utf8'),
        kind,
      }))
  }
  return [
    ...scenarios(join(root, 'resources/scenarios')).found.flatMap(({ number, file, plans }) =>
      configurations.map((which): Entry => ({
        name: `${String(number).padStart(2, '0')} ${which}`,
        file,
        variant: which,
        text: plans[which].text,
        kind: 'scenario',
      })),
    ),
    ...plansIn('hard', 'hard'),
    ...plansIn('controls', 'control'),
    ...plansIn('described', 'described'),
  ]
}

interface Row extends Entry {
  seed: number
  model: ReportModel
}

/** The page has tables for Faultline's own nodes and etcd, and one for described systems. */
export type Part = 'raft' | 'described'

const partOf = ({ text }: Entry): Part => (planOf(text).cluster.system === 'described' ? 'described' : 'raft')

/** Writes the tables of one part, if any of its runs is on record. @returns what is not on record */
export function writePage(
  database: string,
  seeds: Readonly<Record<Entry['kind'], number>>,
  part: Part,
): (Entry & { seed: number })[] {
  const wanted = entries()
    .filter((entry) => partOf(entry) === part && (part === 'raft' || entry.kind === 'described'))
    .map((entry) => ({ ...entry, seed: seeds[entry.kind] }))
  const models = recorded(database, wanted)
  const rows = wanted.flatMap((entry, index): Row[] => (models[index] ? [{ ...entry, model: models[index] }] : []))
  let page = readFileSync(PAGE, 'utf8')
  const tables =
    part === 'raft'
      ? { 'diagnosis score': scores(rows), 'diagnosis confusion': confusions(rows) }
      : { 'diagnosis described': `${bySystem(rows)}\n\n${confusions(rows.filter(isValid))}` }
  for (const [name, text] of Object.entries(tables)) page = withMarked(page, name, text)
  if (rows.length > 0) writeFileSync(PAGE, page)
  return wanted.filter((_, index) => models[index] === null)
}

const diagnosisOf = ({ model }: Row): ScoredDiagnosis => model.diagnosis!
const of = (rows: readonly Row[], kind: Entry['kind']): Row[] => rows.filter((row) => row.kind === kind)
const isValid = ({ model }: Row): boolean => model.report.valid
const ratio = (value: number | null): string => (value === null ? '–' : value.toFixed(2))
const inSeconds = (ms: number | null): string => (ms === null ? '–' : `${(ms / 1_000).toFixed(1)} s`)
const table = (head: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')

function scores(rows: readonly Row[]): string {
  const [all, hard, controls] = [of(rows, 'scenario'), of(rows, 'hard'), of(rows, 'control')]
  const valid = all.filter(isValid)
  const line = (name: string, runsOf: readonly Row[], found: Score): (string | number)[] => [
    name,
    runsOf.length,
    found.incidents,
    ratio(found.first),
    ratio(found.firstThree),
    ratio(found.precision),
    ratio(found.recall),
    inSeconds(found.medianMs),
    inSeconds(found.slowestMs),
    found.falseAlarms,
  ]
  const sets: [string, Row[], Score][] = [
    ['scenarios', all, score(all.map(diagnosisOf))],
    ...(valid.length === all.length
      ? []
      : [['of these, valid runs', valid, score(valid.map(diagnosisOf))] satisfies [string, Row[], Score]]),
    ['of these, noticed by clients', all, score(all.map(diagnosisOf), ({ isFelt }) => isFelt)],
    ['similar faults', hard, score(hard.map(diagnosisOf))],
    ['controls', controls, score(controls.map(diagnosisOf))],
  ]
  return table(
    ['', 'runs', 'incidents', 'AC@1', 'AC@3', 'precision', 'recall', 'known after', 'slowest', 'false alarms'],
    sets.map((set) => line(...set)),
  )
}

/** Only valid runs count. A system whose programs are not installed has no row. */
function bySystem(rows: readonly Row[]): string {
  const lines = [...Map.groupBy(rows.filter(isValid), ({ text }) => /system: ([\w-]+)/.exec(text)![1]!)].map(
    ([system, own]) => {
      const all = own.map(diagnosisOf)
      const healthy = own.filter(({ model }) => model.faults.length === 0).map(diagnosisOf)
      const faults = all.flatMap(({ truth }) => truth)
      const { medianMs, falseAlarms } = score(all)
      return [
        `\`${system}\``,
        faults.length,
        faults.length === 0 ? '–' : faults.filter(({ said }) => said?.isRight).length,
        inSeconds(medianMs),
        falseAlarms,
        healthy.length === 0 ? '–' : healthy.flatMap(({ incidents }) => incidents).length,
      ]
    },
  )
  return table(['system', 'faults', 'named first', 'known after', 'false alarms', 'incidents in a healthy run'], lines)
}

/** Per cause: how many faults were named right, and what the others were taken for. */
function confusions(rows: readonly Row[]): string {
  const found = confusion(rows.map(diagnosisOf))
  const items = [...found].map(([cause, said]) => {
    const all = [...said.values()].reduce((sum, one) => sum + one, 0)
    const others = [...said]
      .filter(([other]) => other !== cause)
      .map(([other, times]) => `${other === '' ? 'nothing' : words.diagnosis.causes[other]} ${times}`)
    return `${words.diagnosis.causes[cause]} ${said.get(cause) ?? 0}/${all}${others.length === 0 ? '' : ` (${others.join(', ')})`}`
  })
  return `${items.join(' · ')}.`
}
