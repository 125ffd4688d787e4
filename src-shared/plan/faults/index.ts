/** The list of all faults, and the search by name. */
import { editDistance, nearestWord } from '../../yaml/nearest'
import { clockFaults } from './clock'
import { connectionFaults } from './connection'
import { deployFaults } from './deploy'
import type { FaultDefinition } from './fault'
import { messageFaults } from './message'
import { nameFaults } from './names'
import { operatorFaults } from './operator'
import { partitionFaults } from './partition'
import { processFaults } from './process'
import { resourceFaults } from './resource'
import { singleCallFaults } from './single-calls'
import { slowLinkFaults } from './slow-link'
import { storageFaults } from './storage'
import { trafficFaults } from './traffic'

/**
 * Every fault by its name in plans. The engine's observers (`src-main/faults`) derive their types from this
 * record.
 */
export const faultDefinitions = {
  ...processFaults,
  ...deployFaults,
  ...slowLinkFaults,
  ...partitionFaults,
  ...connectionFaults,
  ...nameFaults,
  ...singleCallFaults,
  ...messageFaults,
  ...storageFaults,
  ...clockFaults,
  ...resourceFaults,
  ...trafficFaults,
  ...operatorFaults,
}

export type FaultKind = keyof typeof faultDefinitions

export interface Fault extends FaultDefinition {
  kind: FaultKind
}

export const faultKinds: readonly Fault[] = (Object.keys(faultDefinitions) as FaultKind[]).map((kind) => ({
  kind,
  ...faultDefinitions[kind],
}))

/** Returns the fault of this name, if there is one: a plan that is being typed or a stored run can have any name. */
export const findFault = (name: unknown): Fault | undefined => faultKinds.find(({ kind }) => kind === name)

/** @throws for a name that is not in the list, as in the records of another version */
export function faultOf(kind: string): Fault {
  const fault = findFault(kind)
  if (!fault) throw new Error(`there is no fault named ${kind}`)
  return fault
}

/** Returns the fault that has this name here or in another tool, or null. */
export function faultCalled(name: string): FaultKind | null {
  const known = withoutPlaces(dashed(name)).find((word) => kindsByName.has(word))
  return known === undefined ? null : kindsByName.get(known)!
}

/** Returns the fault that a name most likely means, even if it is misspelled. Null if none is similar. */
export function faultMeantBy(name: string): FaultKind | null {
  const near = withoutPlaces(dashed(name)).flatMap((word) => {
    const known = nearestWord(word, [...kindsByName.keys()])
    return known !== null && editDistance(word, known) <= Math.max(1, word.length / LETTERS_PER_MISTAKE) ? [known] : []
  })
  return faultCalled(name) ?? kindsByName.get(near[0] ?? '') ?? null
}

/** Many names differ in one short word only: `disk-error` is no correction of `tls-error`. */
const LETTERS_PER_MISTAKE = 6

/** Words with which other tools say where a fault happens, not what happens. */
const PLACES =
  `aws awsfis run ec2 ecs eks ebs rds azure gcp vm k8s kubernetes docker pod container node host server service machine task instance process
  network netem tc tcp http grpc toxiproxy pumba random`.split(/\s+/)

/** Returns a name and what remains of it without its places: `pod-network-loss`, `network-loss`, `loss`. */
function withoutPlaces(name: string): string[] {
  const words = name.split('-')
  const names = [name]
  for (;;) {
    if (words.length > 1 && PLACES.includes(words[0]!)) words.shift()
    else if (words.length > 1 && PLACES.includes(words.at(-1)!)) words.pop()
    else return names
    names.push(words.join('-'))
  }
}

/** Turns `PodKill`, `pod_kill` and `pod kill` into `pod-kill`. */
function dashed(name: string): string {
  return name
    .replace(/([a-z])(?=[A-Z])/g, '$1-')
    .replace(/[\s_:/.-]+/g, '-')
    .toLowerCase()
}

/** A fault's own name wins over other names; among faults with the same other name, the first in the list wins. */
const kindsByName = new Map([
  ...faultKinds
    .toReversed()
    .flatMap(({ kind, alsoCalled, everyday }) =>
      [...everyday, ...alsoCalled].map((name): [string, FaultKind] => [dashed(String(name)), kind]),
    ),
  ...faultKinds.map(({ kind }): [string, FaultKind] => [kind, kind]),
])
