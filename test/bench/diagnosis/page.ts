/** The tables of `resources/handbook/diagnosis.md`, from runs on record. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { words } from '@shared/languages'
import type { ReportModel } from '@shared/run/report'
import type { ScoredDiagnosis } from '@shared/run/diagnosis'
import { withMarked } from '../../../src-main/engine/scenarios/table'
import { configurations, scenarios } from '../../../src-main/engine/scenarios/scenario'
import { recorded } from './recorded'
import { confusion, type Score, score } from './score'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const PAGE = join(root, 'resources/handbook/diagnosis.md')

export interface Entry {
  name: string
  file: string
  /** of the plan in the file; absent = the plan as written */
  variant?: string
  text: string
  kind: 'scenario' | 'control' | 'hard'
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
  ]
}

interface Row extends Entry {
  seed: number
  model: ReportModel
}

/** @returns what is not on record */
export function writePage(
  database: string,
  seeds: Readonly<Record<Entry['kind'], number>>,
): (Entry & { seed: number })[] {
  const wanted = entries().map((entry) => ({ ...entry, seed: seeds[entry.kind] }))
  const models = recorded(database, wanted)
  const rows = wanted.flatMap((entry, index): Row[] => (models[index] ? [{ ...entry, model: models[index] }] : []))
  let page = readFileSync(PAGE, 'utf8')
  for (const [name, text] of Object.entries({
    'diagnosis score': scores(rows),
    'diagnosis confusion': confusions(rows),
  }))
    page = withMarked(page, name, text)
  writeFileSync(PAGE, page)
  return wanted.filter((_, index) => models[index] === null)
}

const diagnosisOf = ({ model }: Row): ScoredDiagnosis => model.diagnosis!
const of = (rows: readonly Row[], kind: Entry['kind']): Row[] => rows.filter((row) => row.kind === kind)
const ratio = (value: number | null): string => (value === null ? '–' : value.toFixed(2))
const inSeconds = (ms: number | null): string => (ms === null ? '–' : `${(ms / 1_000).toFixed(1)} s`)
const table = (head: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')

function scores(rows: readonly Row[]): string {
  const [all, hard, controls] = [of(rows, 'scenario'), of(rows, 'hard'), of(rows, 'control')]
  const valid = all.filter(({ model }) => model.report.valid)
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
