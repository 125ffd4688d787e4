/**
 * Reads the scenarios in `resources/scenarios`. Each is an incident that happened, reproduced by one plan with two
 * variants:
 * `bad` ends NOT HELD, `good` ends HELD. `scenario.yaml` describes the incident, `plan.yaml` is the plan.
 */
import { join } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { PlanVariant } from '@shared/plan/parse'
import type { Verdict } from '@shared/run/report'
import { FileProblem, readFolder, type Listing } from '../../files/text-files'
import { readPlanFile, readPlanText } from '../../plans/plan-files'
import { resourcePath } from '../../lab/processes/paths'

const line = z.string().trim().min(1)

const description = z.strictObject({
  title: line,
  incident: z.strictObject({ what: line, when: line, source: z.array(z.url()).min(1) }),
  /** how the plan differs from the incident, e.g. shortened or on another system; null = it doesn't */
  unlike: line.nullable(),
  /** what to look for in Live and in the report */
  watch: z.array(line).min(1),
  operator: z.array(line).min(1),
  faults: z.array(line).min(1),
  tells: z.strictObject({
    /** the two configurations in a few words */
    bad: line,
    good: line,
    /** metrics that differ between the configurations; the plan has an expectation for each */
    metrics: z.array(line).min(1),
  }),
})

export type ScenarioDescription = z.infer<typeof description>

export const configurations = ['bad', 'good'] as const
export type ScenarioConfiguration = (typeof configurations)[number]

export const wantedVerdict: Record<ScenarioConfiguration, Verdict> = { bad: 'NOT_HELD', good: 'HELD' }

export interface Scenario extends ScenarioDescription {
  /** name of its folder, e.g. `01-partial-partition` */
  id: string
  /** the scenario's number in the list of incidents */
  number: number
  /** path of its plan */
  file: string
  plans: Record<ScenarioConfiguration, PlanVariant>
}

const SCENARIO_FOLDER = /^(\d\d)-[a-z0-9-]+$/

/** All scenarios in the order of their numbers. */
export function scenarios(folder = resourcePath('scenarios')): Listing<Scenario> {
  return readFolder(
    folder,
    (name) => SCENARIO_FOLDER.test(name),
    (id) => readScenario(folder, id),
  )
}

/** @throws FileProblem that names the wrong file */
function readScenario(folder: string, id: string): Scenario {
  const file = join(folder, id, 'scenario.yaml')
  const read = description.safeParse(yamlOf(file))
  if (!read.success) throw new FileProblem(file, z.prettifyError(read.error))
  const plan = readPlanFile(join(folder, id, 'plan.yaml'))
  const variant = (name: ScenarioConfiguration): PlanVariant => {
    const found = plan.variants.find((one) => one.name === name)
    if (!found) throw new FileProblem(plan.file, message.scenarios.variantMissing(name))
    return found
  }
  return {
    ...read.data,
    id,
    number: Number(SCENARIO_FOLDER.exec(id)![1]),
    file: plan.file,
    plans: { bad: variant('bad'), good: variant('good') },
  }
}

/** Returns the paths of the plan values that differ between the configurations. */
export const differingPaths = ({ plans }: Pick<Scenario, 'plans'>): string[] => [
  ...new Set(configurations.flatMap((which) => plans[which].paths)),
]

function yamlOf(file: string): unknown {
  const text = readPlanText(file)
  try {
    return parse(text)
  } catch (error) {
    throw new FileProblem(file, messageOf(error))
  }
}
