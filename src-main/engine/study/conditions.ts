/** What all measurements of a study have in common: seeds, computer and software. It continues only with the same. */
import { FaultlineError } from '@shared/failure'
import { listed } from '@shared/languages/en/grammar'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { problemsWithSeed } from '@shared/plan/validation/check'
import { planDifferences } from '@shared/plan/variants/difference'
import type { StudyRecord } from '@shared/run/studies/study'
import { noDescriptions } from '@shared/system/in-plan'
import { withoutAccepted } from '@shared/system/sections/accepted'
import { ownFilesOf } from '@shared/system/sections/own-parts'
import { readSystem, sha256Of } from '../plans'
import { locateToxiproxy } from '../processes/toxiproxy'
import { hostWith } from '../run/host'
import type { LocatedSystem } from '../systems'
import { descriptionFor } from '../systems/described/loading/located'
import { filesOf, Programs } from './programs'

const say = message.repeats

export type Conditions = Pick<StudyRecord, 'planText' | 'seeds' | 'conditions'>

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
  systems: readonly LocatedSystem[],
  signal: AbortSignal,
): Promise<{ conditions: Conditions['conditions']; watched: Programs[] }> {
  const toxiproxy = await locateToxiproxy()
  const files = plans.flatMap(({ cluster }, i) =>
    cluster.described ? filesOf(descriptionFor(cluster.described), cluster.services) : [systems[i]!.program!],
  )
  const programs = await Programs.read(distinct(files), signal)
  const images = systems.flatMap(({ imagesVersion }) => imagesVersion ?? [])
  const described = plans.flatMap(({ cluster }) =>
    cluster.described ? readSystem(cluster.described.reference, '.').file : [],
  )
  const parts = systems.flatMap((system) => (system.described ? ownFilesOf(system.described.description) : []))
  const descriptions = distinct([
    ...systems.flatMap((system) => (system.described ? withoutAccepted(system.described.text) : [])),
    ...parts.map(({ version }) => version),
    ...systems.flatMap((system) => system.described?.description.compose?.version ?? []),
  ])
  return {
    conditions: {
      ...hostWith(toxiproxy.version, listed(distinct(systems.map(({ name }) => name)))),
      ...(descriptions.length > 0 && { description: sha256Of(descriptions.join('\n')) }),
      programs: images.length === 0 ? programs.hash : sha256Of([programs.hash, ...distinct(images)].join('\n')),
    },
    watched: [programs, await Programs.read(distinct([...described, ...parts.map(({ file }) => file)]))],
  }
}

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)]

/** Names what differs, for a sentence; empty = nothing. Comparisons of earlier versions recorded no conditions. */
export function differencesOf(stopped: Conditions, wanted: Conditions): Text[] {
  const names: Record<string, Message> = say.differences
  const isKnown = Object.keys(stopped.conditions).length > 0
  const changed = Object.keys({ ...stopped.conditions, ...wanted.conditions }).filter(
    (name) => isKnown && stopped.conditions[name] !== wanted.conditions[name],
  )
  return [
    ...(stopped.planText === wanted.planText
      ? []
      : [
          say.planDiffers(planDifferences([stopped.planText, wanted.planText], noDescriptions).map(({ path }) => path)),
        ]),
    ...(stopped.seeds[0] === wanted.seeds[0] ? [] : [say.differences.seed]),
    ...(stopped.seeds.length === wanted.seeds.length ? [] : [say.differences.count]),
    ...changed.map((name) => names[name] ?? name),
  ]
}
