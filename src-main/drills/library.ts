/** The drills that can be played: those that ship with Faultline, sealed files, findings, runs, and any plan. */
import { homedir } from 'node:os'
import { basename, dirname, resolve } from 'node:path'
import type { UnreadableFile } from '@shared/api/contract'
import type { DrillSource, OpenedDrill } from '@shared/api/drills'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { capabilitiesOf } from '@shared/plan/capabilities'
import { totalRatePerS } from '@shared/plan/load/loads'
import { parsePlan } from '@shared/plan/parse'
import type { Slo } from '@shared/plan/plan'
import { drillPlan, drillSectionOf, SLOWEST_PACE, withWholeIncident } from '@shared/plan/templates/drill'
import { actionsFor } from '@shared/plan/templates/drill-actions'
import { longestDurationMs } from '@shared/plan/time/phases'
import { namedServices } from '@shared/services/names'
import { independentNodes } from '@shared/plan/topology/services'
import type { DrillReference } from '@shared/run/drills/drill'
import type { Systems } from '@shared/descriptions/in-plan'
import type { DrillBrief } from '@shared/run/drills/live'
import type { Archive } from '../run/archive/archive'
import { systemsFrom } from '../applications/loading/read-system'
import { fileErrorText, readFolder, remembered, sha256Of } from '../files/text-files'
import { portable, readPlanText } from '../plans/plan-files'
import { resourcePath } from '../lab/processes/paths'
import { loadFindingPlan } from './findings'
import { type Relocated, relocated, type DescriptionSearch, sealedSystems } from './own-system'
import { readSealed, type SealedDrill, sealedText } from './sealed'

export interface Drill {
  brief: DrillBrief
  /** the plan as its author wrote it, with the outline of its system; it never leaves the engine unsealed */
  text: string
  /** the reference runs that came in its sealed file */
  references?: DrillReference[]
}

export class DrillLibrary {
  /** drills from sealed files that were opened, by id */
  private readonly opened = new Map<string, Drill>()

  constructor(private readonly archive: Pick<Archive, 'planOf' | 'store'>) {}

  /** Returns the opened drills, then the bundled ones by level. */
  list(): { drills: DrillBrief[]; unreadable: UnreadableFile[] } {
    const { found, unreadable } = bundledDrills()
    const bundled = found.map(({ brief }) => brief).toSorted((a, b) => a.level - b.level)
    return { drills: [...[...this.opened.values()].map(({ brief }) => brief), ...bundled], unreadable }
  }

  /** @throws FaultlineError when there is no such drill, or its plan has errors */
  find(source: DrillSource): Drill {
    if ('text' in source) return drillOf(source.text, idOf(source.text))
    if ('checkup' in source) return drillOfText(loadFindingPlan(this.archive.store, source.checkup, source.finding))
    if ('run' in source) return drillOfRun(this.archive.planOf(source.run))
    return this.opened.get(source.drill) ?? bundledDrillNamed(source.drill)
  }

  /** Returns the content of a file with which somebody else can play the drill, but not read it by accident. */
  seal(source: DrillSource, referencesOf: (drill: Drill) => DrillReference[]): { name: string; content: string } {
    const drill = this.find(source)
    return { name: drill.brief.service, content: sealed(drill.text, referencesOf(drill), drill.brief.id) }
  }

  /** Opens a sealed file or a plan, unless its system is missing. @throws FaultlineError when it is neither */
  open(path: string, search: DescriptionSearch): OpenedDrill {
    const { missing } = planOfDrillIn(path, undefined, search)
    return missing ? { missing } : { brief: this.add(drillIn(path, undefined, search)) }
  }

  add(drill: Drill): DrillBrief {
    this.opened.set(drill.brief.id, drill)
    return drill.brief
  }
}

/** A recorded run of a drill is the same drill, with the same references. */
export function drillOfRun({ text, drill }: ReturnType<Archive['planOf']>): Drill {
  if (drill === null) return drillOf(text, idOf(text))
  return findBundledDrill(drill) ?? drillOf(withWholeIncident(text), drill)
}

export type PlanChange = (text: string, systems: Systems) => string

/**
 * Reads a drill from a sealed file or a plan file.
 *
 * @param change is applied to a plan file, but not to a sealed one
 * @param search for the system of a sealed one
 * @throws FaultlineError when it is neither
 */
export function drillIn(path: string, change?: PlanChange, search: DescriptionSearch = {}): Drill {
  const { text, folder, file } = planOfDrillIn(path, change, search)
  if (file === null) return drillOf(text, idOf(text), folder)
  try {
    return drillOfSealed(file, text)
  } catch (error) {
    // The error would name the target of a fault.
    if (search.named === undefined || !(error instanceof FaultlineError)) throw error
    throw new FaultlineError('usage', message.ownDrills.system.notFitting(search.named))
  }
}

/** Returns the plan of such a file without parsing it, and the folder to which its paths are relative. */
export function planOfDrillIn(
  path: string,
  change: PlanChange = (text) => text,
  search: DescriptionSearch = {},
): Relocated & { folder: string; file: SealedDrill | null } {
  const [text, folder] = [textIn(path), dirname(resolve(path))]
  const file = readSealed(text)
  if (file) return { ...relocated(file.plan, file.systems, folder, search), folder, file }
  return { text: change(text, systemsFrom(folder)), taken: [], missing: null, folder, file }
}

function textIn(path: string): string {
  try {
    return readPlanText(path)
  } catch (error) {
    throw new FaultlineError('usage', message.debriefs.errors.unreadable(basename(path), fileErrorText(error)))
  }
}

/** @param text of a sealed file or a plan. @throws FaultlineError when it is neither */
export function drillOfText(text: string, folder?: string): Drill {
  const file = readSealed(text)
  return file ? drillOfSealed(file) : drillOf(text, idOf(text), folder)
}

/** @param text its plan with the paths of this computer */
const drillOfSealed = ({ plan, id, references }: SealedDrill, text = plan): Drill => ({
  ...drillOf(text, id ?? idOf(plan)),
  references,
})

/** Returns the content of a sealed file. */
export const sealed = (plan: string, references: DrillReference[] = [], id?: string): string =>
  sealedText({ plan, id, references, systems: sealedSystems(plan) })

/** @throws FaultlineError when no such drill ships */
export function bundledDrillNamed(id: string): Drill {
  const drill = findBundledDrill(id)
  if (!drill) throw new FaultlineError('not-found', message.debriefs.errors.notFound(id), message.debriefs.errors.list)
  return drill
}

/** Reads only this drill, since reading all of them takes seconds. */
export const findBundledDrill = (id: string): Drill | undefined =>
  bundledDrills(undefined, (name) => name === `${id}.yaml`).found[0]

const bundledDrill = remembered((file, text): Drill => drillOf(text, basename(file, '.yaml')))

export function bundledDrills(folder = resourcePath('drills'), isWanted = (name: string) => name.endsWith('.yaml')) {
  return readFolder(folder, isWanted, (name) => bundledDrill(`${folder}/${name}`))
}

/** The id of a drill without a name: the same for the same plan. */
const idOf = (text: string): string => `plan-${sha256Of(text).slice(0, 12)}`

/** @param folder to which the path of a description is relative */
function drillOf(written: string, id: string, folder = homedir()): Drill {
  const text = portable(written, folder)
  const here = systemsFrom(folder)
  // A drill can be read and sealed without its description. Only its start needs that.
  const systems: Systems = (reference) => {
    const found = here(reference)
    return found && 'description' in found ? found : null
  }
  const prepared = drillPlan(text, systems, 1, SLOWEST_PACE)
  if (!prepared) {
    const problem = parsePlan(text, here).problems.find(({ severity }) => severity === 'error')
    throw new FaultlineError(
      'usage',
      message.debriefs.errors.notPlayable(problem?.line ?? 1, problem?.message ?? ''),
      message.debriefs.errors.openInPlanner,
    )
  }
  const { plan } = prepared
  const { service, level, brief } = drillSectionOf(plan)
  const slo = plan.slos[0]
  return {
    text,
    brief: {
      id,
      service,
      level,
      brief,
      system: plan.cluster.system,
      nodes: plan.cluster.nodes.filter(({ id, spare }) => !spare || !independentNodes(plan.cluster).includes(id))
        .length,
      services: namedServices(plan.cluster).length,
      actions: actionsFor(capabilitiesOf(plan)),
      requestsPerS: totalRatePerS(plan),
      objective: slo ? objectiveText(slo) : null,
      durationMs: longestDurationMs(plan) - plan.phases.recoveryMs,
    },
  }
}

const objectiveText = ({ objective, good }: Slo): Message =>
  message.debriefs.objective(Number((objective * 100).toPrecision(8)), good.withinMs)
