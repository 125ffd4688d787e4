/** The drills that can be played: those that ship with Faultline, sealed files, recorded runs, and any plan. */
import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { z } from 'zod'
import type { UnreadableFile } from '@shared/api/contract'
import type { DrillBrief, DrillSource } from '@shared/api/drills'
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
import { namedServices } from '@shared/plan/topology/service-names'
import { independentNodes } from '@shared/plan/topology/services'
import { type DrillReference, drillReference } from '@shared/run/drills/drill'
import { namedRequestsOf, servicesAndSteps } from '@shared/system/description'
import { type Systems, withReferences } from '@shared/system/in-plan'
import { jsonOf } from '@shared/text'
import type { Archive } from '../archive'
import {
  fileErrorText,
  portable,
  readFolder,
  readSystem,
  readTextFile,
  remembered,
  sha256Of,
  systemsFrom,
} from '../plans'
import { resourcePath } from '../processes/paths'

export interface Drill {
  brief: DrillBrief
  /** the plan as its author wrote it, with the outline of its system; it never leaves the engine unsealed */
  text: string
  /** those that came in its sealed file */
  references?: DrillReference[]
}

export class DrillLibrary {
  /** drills from sealed files that were opened, by id */
  private readonly opened = new Map<string, Drill>()

  constructor(private readonly planOfRun: Archive['planOf']) {}

  /** Returns the opened drills, then the bundled ones by level. */
  list(): { drills: DrillBrief[]; unreadable: UnreadableFile[] } {
    const { found, unreadable } = bundledDrills()
    const bundled = found.map(({ brief }) => brief).toSorted((a, b) => a.level - b.level)
    return { drills: [...[...this.opened.values()].map(({ brief }) => brief), ...bundled], unreadable }
  }

  /** @throws FaultlineError when there is no such drill, or its plan has errors */
  find(source: DrillSource): Drill {
    if ('text' in source) return drillOf(source.text, idOf(source.text))
    if ('run' in source) return drillOfRun(this.planOfRun(source.run))
    return this.opened.get(source.drill) ?? bundledDrillNamed(source.drill)
  }

  /** Returns the content of a file with which somebody else can play the drill, but not read it by accident. */
  seal(source: DrillSource, referencesOf: (drill: Drill) => DrillReference[]): { name: string; content: string } {
    const drill = this.find(source)
    return { name: drill.brief.service, content: sealed(drill.text, referencesOf(drill)) }
  }

  /** Opens a sealed file, or a plan. @throws FaultlineError when it is neither */
  open(path: string): DrillBrief {
    return this.add(drillIn(path))
  }

  add(drill: Drill): DrillBrief {
    this.opened.set(drill.brief.id, drill)
    return drill.brief
  }
}

/** A recorded run of a drill is the same drill, with the same references. */
export function drillOfRun({ text, drill }: ReturnType<Archive['planOf']>): Drill {
  if (drill === null) return drillOf(text, idOf(text))
  return bundledDrills().found.find(({ brief }) => brief.id === drill) ?? drillOf(withWholeIncident(text), drill)
}

export type PlanChange = (text: string, systems: Systems) => string

/**
 * Reads a drill from a sealed file or a plan file.
 *
 * @param change is applied to a plan file, but not to a sealed one
 * @throws FaultlineError when it is neither
 */
export function drillIn(path: string, change?: PlanChange): Drill {
  const { text, folder } = changedFile(path, change)
  return drillOfText(text, folder)
}

/** Returns the plan of such a file without parsing it, and the folder to which its paths are relative. */
export function planOfDrillIn(path: string, change?: PlanChange): ReturnType<typeof planIn> & { folder: string } {
  const { text, folder } = changedFile(path, change)
  return { ...planIn(text, folder), folder }
}

function changedFile(path: string, change: PlanChange = (text) => text): { text: string; folder: string } {
  const [text, folder] = [textIn(path), dirname(resolve(path))]
  return { text: unsealed(text) === null ? change(text, systemsFrom(folder)) : text, folder }
}

/**
 * Returns the plan of a sealed file, or the text if it is a plan. A sealed plan has the path that its description had on
 * the author's computer. If nothing is there, the longest end of that path at which `folder` has the same system
 * replaces it. `taken` has those files.
 */
function planIn(written: string, folder: string | undefined): { text: string; taken: string[] } {
  const [plan, taken] = [unsealed(written), new Set<string>()]
  if (plan === null || folder === undefined) return { text: plan ?? written, taken: [] }
  const { systems = [] } = sealedFileIn(written)!
  const isSame = (path: string): boolean => existsSync(path) && systems.includes(markOf(path) ?? '')
  const text = withReferences(plan, (reference) => {
    const steps = reference.split('/')
    const ends = steps.map((_, index) => join(folder, ...steps.slice(index)))
    const other = existsSync(reference) ? undefined : ends.find(isSame)
    if (other !== undefined) taken.add(other)
    return other ?? reference
  })
  return { text, taken: [...taken] }
}

/**
 * Returns what is the same for a system in each clone, before and after a survey: its name, services and requests. A
 * compose project may be named after its folder, so its name doesn't count. Null = the file has no description.
 */
function markOf(path: string): string | null {
  const { found } = readSystem(path, homedir())
  if (!('description' in found)) return null
  const { description } = found
  const { name, compose } = description
  const requests = compose?.hasOwnRequests === false ? [] : namedRequestsOf(description)
  const names = [servicesAndSteps(description), requests].map((some) => some.map((one) => one.name).toSorted())
  return sha256Of(JSON.stringify([compose ? null : name, names]))
}

function textIn(path: string): string {
  try {
    return readTextFile(path)
  } catch (error) {
    throw new FaultlineError('usage', message.debriefs.errors.unreadable(basename(path), fileErrorText(error)))
  }
}

/** @param text of a sealed file or a plan. @throws FaultlineError when it is neither */
export function drillOfText(text: string, folder?: string): Drill {
  const id = idOf(unsealed(text) ?? text)
  return { ...drillOf(planIn(text, folder).text, id, folder), references: sealedReferences(text) }
}

/** @throws FaultlineError when no such drill ships */
export function bundledDrillNamed(id: string): Drill {
  const drill = bundledDrills().found.find(({ brief }) => brief.id === id)
  if (!drill) throw new FaultlineError('not-found', message.debriefs.errors.notFound(id), message.debriefs.errors.list)
  return drill
}

const bundledDrill = remembered((file, text): Drill => drillOf(text, basename(file, '.yaml')))

export function bundledDrills(folder = resourcePath('drills')) {
  return readFolder(
    folder,
    (name) => name.endsWith('.yaml'),
    (name) => bundledDrill(`${folder}/${name}`),
  )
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

/**
 * Sealed drill files. The plan is compressed and encrypted, so that nobody reads it by accident, in an editor or a
 * search. The key is part of Faultline: whoever wants to cheat can.
 */
const VERSION = 1
const CIPHER = 'aes-256-gcm'
const PLAN_BYTES_MAX = 1024 * 1024
const key = createHash('sha256').update('faultline drill').digest()

const REFERENCES_MAX = 100

const box = z.object({ iv: z.string(), tag: z.string(), plan: z.string() })
type Box = z.infer<typeof box>
/** The references have a box of their own, which earlier versions ignore. They would tell whether anything happens. */
const sealedFile = box.extend({
  faultlineDrill: z.number(),
  references: box.optional(),
  /** the marks of the descriptions that its plan names */
  systems: z.array(z.string()).optional(),
})

export function sealed(plan: string, references: readonly DrillReference[] = []): string {
  const paths: string[] = []
  withReferences(plan, (reference) => (paths.push(reference), reference))
  const systems = paths.flatMap((path) => markOf(path) ?? [])
  const file: z.infer<typeof sealedFile> = {
    faultlineDrill: VERSION,
    ...boxOf(plan),
    ...(systems.length > 0 && { systems }),
    ...(references.length > 0 && { references: boxOf(JSON.stringify(references.slice(0, REFERENCES_MAX))) }),
  }
  return `${JSON.stringify(file, null, 2)}\n`
}

/**
 * Returns the plan in a sealed file; null if the text is not one.
 * @throws FaultlineError for a damaged file, or one of a newer version
 */
export function unsealed(text: string): string | null {
  const file = sealedFileIn(text)
  return file && contentOf(file)
}

function sealedReferences(text: string): DrillReference[] {
  const boxed = sealedFileIn(text)?.references
  if (!boxed) return []
  const references = z
    .array(drillReference)
    .max(REFERENCES_MAX)
    .safeParse(jsonOf(contentOf(boxed)))
  if (!references.success) throw damaged()
  return references.data
}

function sealedFileIn(text: string): z.infer<typeof sealedFile> | null {
  if (!text.trimStart().startsWith('{')) return null
  const file = sealedFile.safeParse(jsonOf(text))
  if (!file.success) return null
  if (file.data.faultlineDrill !== VERSION)
    throw new FaultlineError('usage', message.debriefs.errors.newerVersion, message.debriefs.errors.update)
  return file.data
}

function boxOf(text: string): Box {
  const iv = randomBytes(12)
  const cipher = createCipheriv(CIPHER, key, iv)
  const content = Buffer.concat([cipher.update(deflateRawSync(text)), cipher.final()])
  return { iv: iv.toString('base64'), tag: cipher.getAuthTag().toString('base64'), plan: content.toString('base64') }
}

function contentOf({ iv, tag, plan }: Box): string {
  try {
    const decipher = createDecipheriv(CIPHER, key, Buffer.from(iv, 'base64'))
    decipher.setAuthTag(Buffer.from(tag, 'base64'))
    const content = Buffer.concat([decipher.update(Buffer.from(plan, 'base64')), decipher.final()])
    return inflateRawSync(content, { maxOutputLength: PLAN_BYTES_MAX }).toString('utf8')
  } catch {
    throw damaged()
  }
}

const damaged = (): FaultlineError =>
  new FaultlineError('usage', message.debriefs.errors.damaged, message.debriefs.errors.askAgain)
