/** Finds the drill that a command names: a built-in one, a file, a recorded run, or a weakness of a check-up. */
import { existsSync } from 'node:fs'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { nearestWord } from '@shared/yaml/nearest'
import type { Archive } from '../run/archive/archive'
import { findingDrills, loadFindingPlan } from '../drills/findings'
import {
  bundledDrills,
  findBundledDrill,
  type Drill,
  drillIn,
  drillOfRun,
  drillOfText,
  type PlanChange,
  planOfDrillIn,
} from '../drills/library'
import { referencesIn } from '../drills/own-system'
import { systemsFrom } from '../applications/loading/read-system'
import { SystemLibrary } from '../applications/loading/library'
import { projectIn } from '../applications/compose/preparation/prepare'
import type { Store } from '../store/store'
import { aligned } from './layout'
import { note, type Output } from './output'
import { type Permissions, prepareForLoad, systemNamed } from './projects'
import { suggesting, usageError } from './values'

const say = texts.ownDrills.finding
const refusal = { ...message.commands.drill, ...message.ownDrills }

/** The values of `--finding` and `--system`. */
interface Choice extends Permissions {
  finding: number | undefined
  system: string | undefined
}

export const isCheckup = (name: string, store: Store): boolean => store.studies.load(name)?.kind === 'checkup'

/**
 * Returns the drill once its system is prepared.
 * @param change is applied to a plan, but not to a bundled or sealed drill
 */
export async function chosenDrill(name: string, archive: Archive, change: PlanChange, choice: Choice): Promise<Drill> {
  const { finding, system } = choice
  if (finding !== undefined && !isCheckup(name, archive.store))
    throw usageError(refusal.finding.needsCheckup(name), refusal.finding.areListed)
  if (finding === undefined && existsSync(name)) return drillOfFile(name, archive, change, choice)
  if (system !== undefined) throw usageError(refusal.system.onlySealed)
  const read = (): Drill =>
    finding === undefined
      ? findDrill(name, archive, change)
      : drillOfText(change(loadFindingPlan(archive.store, name, finding), systemsFrom('.')))
  await prepareForLoad(projectIn(read().text, '.'), choice)
  return read() // its survey may have changed the system
}

async function drillOfFile(path: string, { data }: Archive, change: PlanChange, choice: Choice): Promise<Drill> {
  const named = choice.system === undefined ? undefined : systemNamed(choice.system)
  const search = { folder: process.cwd(), opened: new SystemLibrary(data).files(), named }
  const { text, folder, file, taken, missing } = planOfDrillIn(path, change, search)
  if (named !== undefined && (file === null || referencesIn(text).length === 0))
    throw usageError(refusal.system.onlySealed)
  if (missing) throw usageError(refusal.system.missing(missing.name, missing.path), refusal.system.nameIt)
  for (const one of taken) note(texts.commands.drill.takesSystem(one))
  await prepareForLoad(projectIn(text, folder), choice)
  return drillIn(path, change, search)
}

/** Returns a recorded run as a drill, or one that ships. */
export function findDrill(
  name: string,
  archive: Pick<Archive, 'planOf'> & { store: Pick<Store, 'hasRun'> },
  change: PlanChange,
): Drill {
  if (archive.store.hasRun(name)) {
    const { text, drill } = archive.planOf(name)
    const changed = change(text, systemsFrom('.'))
    return drillOfRun({ text: changed, drill: changed === text ? drill : null })
  }
  const drill = findBundledDrill(name)
  if (drill) return drill
  const near = nearestWord(
    name,
    bundledDrills().found.map(({ brief }) => brief.id),
  )
  throw usageError(refusal.unknown(name), suggesting(near, refusal.areListed))
}

/** Lists the weaknesses of a check-up, each with the reason if it makes no drill. */
export function listFindings(checkup: string, store: Store, out: Output): void {
  const findings = findingDrills(store, checkup).map((one, i) => ({
    finding: i + 1,
    id: one.weakness.id,
    title: one.weakness.title,
    refusal: 'refusal' in one ? one.refusal : null,
  }))
  const rows = findings.flatMap((one) => [
    [String(one.finding), translated(one.title)],
    ...(one.refusal ? [['', say.noDrill(translated(one.refusal))]] : []),
  ])
  out.line(rows.length === 0 ? say.none : aligned(rows).join('\n'))
  const first = findings.find((one) => one.refusal === null)
  if (first) out.line(`\n${say.hint(checkup, first.finding)}`)
  out.document({ checkup, findings })
}
