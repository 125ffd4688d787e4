/** Reads plan files and lists the bundled plans. */
import { existsSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { message } from '@shared/languages/message'
import { applyEdits, setValue, valueAt } from '@shared/yaml/edit'
import { parsePlan, type PlanVariant } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { outlineOfSystem, outlineText } from '@shared/plan/sections/services'
import { planDurationMs } from '@shared/plan/time/phases'
import { descriptionFor, withReferences } from '@shared/descriptions/in-plan'
import { resourcePath } from '../lab/processes/paths'
import { FileProblem, type Listing, readFolder, readTextFile, remembered } from '../files/text-files'
import { systemPath, systemsFrom } from '../applications/loading/read-system'

export interface PlanFile {
  file: string
  text: string
  plan: Plan
  variants: PlanVariant[]
}

export interface BundledPlan extends PlanFile {
  /** file name without its extension */
  id: string
  durationMs: number
}

/** The id of the sample plan, which the list starts with. */
export const SAMPLE_PLAN = 'quick'

/** Returns the plans in `resources/plans`: the sample first, the others by title. */
export function bundledPlans(folder = resourcePath('plans')): Listing<BundledPlan> {
  const { found, unreadable } = readFolder(
    folder,
    (name) => name.endsWith('.yaml'),
    (name) => {
      const read = readPlanFile(join(folder, name))
      return { ...read, id: name.replace(/\.yaml$/, ''), durationMs: planDurationMs(read.plan) }
    },
  )
  const sorted = found.toSorted(
    (a, b) => Number(b.id === SAMPLE_PLAN) - Number(a.id === SAMPLE_PLAN) || a.plan.title.localeCompare(b.plan.title),
  )
  return { found: sorted, unreadable }
}

/** @throws FileProblem for a missing or unreadable file, and for a plan with errors */
export const readPlanFile = remembered((file, text): PlanFile => {
  const { plan, variants, problems } = parsePlan(text, systemsFrom(dirname(file)))
  if (plan) return { file, text, plan, variants }
  const [first, ...more] = problems.map((one) => message.archive.file.atLine(one.line, one.message))
  throw new FileProblem(file, more.length === 0 ? first! : message.archive.file.andMore(first!, more.length))
}, readPlanText)

/**
 * Reads a plan, also under the path that one of its variants had in earlier versions.
 * @throws FileProblem
 */
export function readPlanText(file: string): string {
  return variantTextAt(file) ?? readTextFile(file)
}

/** Returns the path under which earlier versions had a variant as a file of its own, beside the plan. */
export const variantPath = (planFile: string, variant: string): string => join(dirname(planFile), `${variant}.yaml`)

/** Returns the text of a plan that is missing under a `variantPath`, or null if there is no such variant. */
export function variantTextAt(path: string): string | null {
  const planFile = join(dirname(path), 'plan.yaml')
  if (existsSync(path) || extname(path) !== '.yaml' || !existsSync(planFile)) return null
  const { variants } = parsePlan(readTextFile(planFile), systemsFrom(dirname(path)))
  return variants.find(({ name }) => name === basename(path, '.yaml'))?.text ?? null
}

/**
 * Returns the text of a plan so that it means the same without its folder and its description: with whole paths, and
 * with the description's nodes, services and requests. A run stores this text.
 */
export function portable(text: string, folder: string): string {
  const whole = withReferences(text, (reference) => systemPath(reference, folder))
  const systems = systemsFrom(folder)
  const { plan } = parsePlan(whole, systems)
  const written = valueAt(whole, 'cluster.nodes')
  const description = plan && descriptionFor(plan, systems)
  if (!plan || !description) return whole
  const outline = outlineOfSystem(description)
  const outlined =
    outline.requests.length === 0
      ? whole
      : applyEdits(whole, [(now) => setValue(now, 'cluster.outline', outlineText(outline))])
  if (outline.services.length > 0 || (written !== null && !/^\d+$/.test(written))) return outlined
  const nodes = plan.cluster.nodes.filter(({ spare }) => !spare) // a fault adds the others
  const isNumbered = nodes.every(({ id, support }, index) => !support && id === `n${index + 1}`)
  const list = nodes.map(({ id, support }) => `{ id: ${id}${support ? ', support: true' : ''} }`).join(', ')
  return applyEdits(outlined, [
    (now) => setValue(now, 'cluster.nodes', isNumbered ? String(nodes.length) : `[${list}]`),
  ])
}
