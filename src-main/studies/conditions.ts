/** What all measurements of a study have in common: seeds, computer and software. It continues only with the same. */
import { FaultlineError } from '@shared/failure'
import { listed } from '@shared/languages/en/grammar'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { problemsWithSeed } from '@shared/plan/validation/check'
import { planDifferences } from '@shared/plan/variants/difference'
import type { StudyRecord } from '@shared/run/studies/study'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { equivalentsOf, withoutAccepted } from '@shared/descriptions/sections/accepted'
import { ownFilesOf } from '@shared/descriptions/sections/own-parts'
import { readSystem } from '../applications/loading/read-system'
import { sha256Of } from '../files/text-files'
import { locateToxiproxy } from '../lab/processes/toxiproxy'
import { hostWith } from '../run/host'
import { type LocatedSystem, locateSystem } from '../systems'
import { loadPlanDescription } from '../applications/loading/located'
import { provideEtcd } from '../applications/nodes/commands'
import { filesOf, Programs } from './programs'

const say = message.repeats

/** Bounds the search when a study has several descriptions that end with many comments. */
const COMBINATIONS_MAX = 1_000

export type Conditions = Pick<StudyRecord, 'planText' | 'seeds' | 'conditions'>

/** Whether a recorded hash stands for the descriptions as they are now. */
export type DescriptionCheck = (hash: unknown) => boolean

/**
 * Returns `count` seeds from `first` on. Seeds with which a plan has errors are left out, because its faults would
 * begin at moments that clash.
 */
export function seedsFor(plans: readonly Plan[], first: number, count: number): { seeds: number[]; leftOut: number[] } {
  const [seeds, leftOut]: [number[], number[]] = [[], []]
  for (let seed = first; seeds.length < count; seed++) {
    if (leftOut.length > count || !Number.isSafeInteger(seed))
      throw new FaultlineError('usage', say.errors.badSeeds(first), say.errors.otherSeed)
    ;(plans.every((plan) => problemsWithSeed(plan, seed).length === 0) ? seeds : leftOut).push(seed)
  }
  return { seeds, leftOut }
}

/**
 * Returns the conditions, and the files that have to stay as they are while the study runs.
 *
 * @param systems one for each plan
 * @throws FaultlineError if Toxiproxy is missing; the reason of `signal`
 */
export async function conditionsOf(
  plans: readonly Plan[],
  systems: readonly Omit<LocatedSystem, 'create'>[],
  signal?: AbortSignal,
): Promise<{ conditions: Conditions['conditions']; watched: Programs[]; isSameDescription: DescriptionCheck }> {
  const toxiproxy = await locateToxiproxy()
  const files = plans.flatMap(({ cluster }, i) =>
    cluster.described ? filesOf(loadPlanDescription(cluster.described), cluster.services) : [systems[i]!.program!],
  )
  const programs = await Programs.read(distinct(files), signal)
  const images = systems.flatMap(({ imagesVersion }) => imagesVersion ?? [])
  const described = plans.flatMap(({ cluster }) =>
    cluster.described ? readSystem(cluster.described.reference, '.').file : [],
  )
  const parts = systems.flatMap((system) => (system.described ? ownFilesOf(system.described.description) : []))
  const texts = distinct(systems.flatMap((system) => system.described?.text ?? []))
  const versions = [
    ...parts.map(({ version }) => version),
    ...systems.flatMap((system) => system.described?.description.compose?.version ?? []),
  ]
  return {
    conditions: {
      ...hostWith(toxiproxy.version, listed(distinct(systems.map(({ name }) => name)))),
      ...(texts.length > 0 && { description: hashOf([...texts.map(withoutAccepted), ...versions]) }),
      programs: images.length === 0 ? programs.hash : sha256Of([programs.hash, ...distinct(images)].join('\n')),
      ...(images.length > 0 && { sources: programs.hash }),
    },
    watched: [programs, await Programs.read(distinct([...described, ...parts.map(({ file }) => file)]))],
    isSameDescription: descriptionCheckOf(texts, versions),
  }
}

/**
 * Returns the conditions that are known without building an image or running anything of a description. So the name of
 * a described system is missing. Of containers, only the `sources` are known, and not their images.
 *
 * @throws FaultlineError if a description or a program is missing, or has errors
 */
export async function foreseeConditions(
  plans: readonly Plan[],
): Promise<{ conditions: Conditions['conditions']; isSameDescription: DescriptionCheck }> {
  const systems: Omit<LocatedSystem, 'create'>[] = []
  for (const { cluster, loads } of plans) {
    if (!cluster.described) systems.push(await locateSystem(cluster, loads))
    else {
      const { text, description } = loadPlanDescription(cluster.described)
      await provideEtcd(description)
      systems.push({ name: '', described: { text, description }, imagesVersion: description.compose ? '' : undefined })
    }
  }
  const { conditions, isSameDescription } = await conditionsOf(plans, systems)
  if (systems.some(({ described }) => described)) delete conditions['system']
  if ('sources' in conditions) delete conditions['programs']
  return { conditions, isSameDescription }
}

/**
 * Also accepts the hashes of earlier versions, which included the comments and empty lines at the end of a description.
 * @param versions of the files that the descriptions name
 */
export function descriptionCheckOf(texts: readonly string[], versions: readonly string[]): DescriptionCheck {
  let hashes: Set<unknown> | undefined
  return (hash) => {
    hashes ??= new Set([texts, ...combinationsOf(texts)].map((some) => hashOf([...some, ...versions])))
    return hashes.has(hash)
  }
}

/** Returns lists with one equivalent of each text. */
function combinationsOf(texts: readonly string[]): string[][] {
  let combinations: string[][] = [[]]
  for (const text of texts) {
    const equivalents = [...equivalentsOf(text)]
    combinations = combinations.slice(0, COMBINATIONS_MAX).flatMap((some) => equivalents.map((one) => [...some, one]))
  }
  return combinations
}

const hashOf = (texts: readonly string[]): string => sha256Of(distinct(texts).join('\n'))

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)]

/** The first runs of a study may have shown what a service speaks, which the outline in a plan then says. */
const withoutProtocols = (planText: string): string => planText.replaceAll(/"speaks": "\w+"/g, '')

/** Names what differs, for a sentence; empty = nothing. Comparisons of earlier versions recorded no conditions. */
export function differencesOf(stopped: Conditions, wanted: Conditions, isSameDescription?: DescriptionCheck): Text[] {
  const { programs } = say.differences
  const names: Record<string, Message> = { ...say.differences, programs, sources: programs }
  const isKnown = Object.keys(stopped.conditions).length > 0
  const isSame = (name: string): boolean =>
    stopped.conditions[name] === wanted.conditions[name] ||
    (name === 'sources' && !(name in stopped.conditions && name in wanted.conditions)) ||
    (name === 'description' && isSameDescription?.(stopped.conditions[name]) === true)
  const changed = Object.keys({ ...stopped.conditions, ...wanted.conditions }).filter(
    (name) => isKnown && !isSame(name),
  )
  return [
    ...(withoutProtocols(stopped.planText) === withoutProtocols(wanted.planText)
      ? []
      : [
          say.planDiffers(planDifferences([stopped.planText, wanted.planText], noDescriptions).map(({ path }) => path)),
        ]),
    ...(stopped.seeds[0] === wanted.seeds[0] ? [] : [say.differences.seed]),
    ...(stopped.seeds.length === wanted.seeds.length ? [] : [say.differences.count]),
    ...new Set(changed.map((name) => names[name] ?? name)),
  ]
}
