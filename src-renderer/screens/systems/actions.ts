/** What can be done with a system, for the buttons on its page. */
import { withSystem } from '@shared/plan/editing/fitting'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { emptyPlan } from '@shared/plan/templates/new-plan'
import { type Description, namedRequestsOf } from '@shared/descriptions/description'
import type { CallGraph } from '@shared/services/service'
import { isFileReference } from '@shared/descriptions/in-plan'
import { t } from '../../i18n'
import { comparison } from '../../stores/comparison'
import { describedSetup, initialSetup, suitsTrials } from '../../stores/comparisonSetup'
import { descriptions } from '../../stores/descriptions'
import { live } from '../../stores/live'
import { type MainScreen, navigation } from '../../stores/navigation'
import { planner } from '../../stores/planner'
import { OF_SYSTEM, question } from '../../stores/question'
import { systems } from '../../stores/systems'

export interface UsedSystem {
  /** as `cluster.system` in a plan */
  reference: string
  name: string
  /** null = no file describes it */
  description: Description | null
  /** the links that no request has used in a trial; they get no faults */
  unusedLinks?: readonly string[]
}

/** Performs an action, once the system is ready for it. */
export type UseSystem = (action: (system: UsedSystem) => unknown) => void

/** Returns null for a system without services. Until a compose project has run, its links are not known. */
export function graphOfDescription(description: Description | null): CallGraph | null {
  if (!description || description.services.length === 0) return null
  return {
    services: description.services.map(({ name, description: own, calls }) => ({
      name,
      nodes: own.nodes,
      calls: description.compose?.isSurveyed === false ? [] : calls.map(({ to }) => to),
    })),
    entries: [...new Set(namedRequestsOf(description).flatMap(({ to }) => to ?? []))],
  }
}

/** @param nodes ignored for a description, which has its own number */
export async function play({ reference }: UsedSystem, nodes: number): Promise<void> {
  if (await live.start({ playground: { nodes, system: reference } })) navigation.go('live')
}

export async function openPlan(system: UsedSystem): Promise<void> {
  planner.openCopy(titleOf(system), planOf(system))
  if (system.description) await systems.read(system.reference)
  navigation.go('plans')
}

/**
 * Opens Compare with crashes of the leader if the whole system has one, and settings to vary. Otherwise it offers the
 * faults of the system's links.
 * @param from where its Back button leads
 */
export async function compare(system: UsedSystem, from: MainScreen = 'systems'): Promise<void> {
  const { reference, description, unusedLinks = [] } = system
  if (description && isFileReference(reference)) await systems.read(reference)
  if (description && !suitsTrials(reference, description)) {
    const title = t.study.systemTitle(system.name)
    return question.open({ key: OF_SYSTEM, title, text: '', system: { reference, description, unusedLinks } }, from)
  }
  if (comparison.setup.system !== reference)
    comparison.setup = description ? describedSetup(reference, description) : initialSetup(reference)
  question.open(null, from)
}

const titleOf = ({ name }: UsedSystem): string => t.ownSystems.next.planTitle(name)

function planOf(system: UsedSystem): string {
  const { reference, description, unusedLinks } = system
  return description
    ? firstPlan(description, reference, titleOf(system), unusedLinks)
    : withSystem(emptyPlan(), reference, descriptions.value)
}
