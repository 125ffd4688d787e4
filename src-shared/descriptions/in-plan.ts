/**
 * A described system as a plan names it: `cluster: { system: ./ours.yaml, settings: { … } }`. Whoever reads the plan's
 * text hands in a way to find the description, so that this code needs no files.
 */
import { isMap, isScalar, isSeq, type Node, type Pair, type Scalar, visit } from 'yaml'
import type { Message } from '../languages/text'
import type { PlanMap } from '../yaml/map'
import { writtenText } from '../yaml/source'
import { readYaml } from '../yaml/yaml'
import type { Description } from './description'
import { fieldOf, type SettingTexts, settingText } from './sections/settings'

/** Finds a description by its name or path. Null = it can't be looked up here, so what depends on it isn't checked. */
export type Systems = (reference: string) => FoundSystem | null
export type FoundSystem =
  | { description: Description; warnings?: Message[] }
  | { problem: Message; suggestion: string | null }

/**
 * Finds no description. It is for the plan that a run has stored, which has its nodes, services and requests in its
 * text: today's description may be another one.
 */
export const noDescriptions: Systems = () => null

/** A word with a slash or a point names a file. */
export const isFileReference = (reference: string): boolean => /[\\/.]/.test(reference)

/** Returns null if the description can't be looked up, or can't be used. */
export function descriptionFor(
  { cluster: { described } }: { cluster: { described: { reference: string } | null } },
  systems: Systems,
): Description | null {
  const found = described && systems(described.reference)
  return found && 'description' in found ? found.description : null
}

/**
 * Returns the settings of a plan as texts. A value that reaches a program with its unit stays as it was typed. With the
 * description at hand, all others have one form, so that equal configurations have equal texts.
 */
export function readPlanSettings(cluster: PlanMap, found: FoundSystem | null): SettingTexts {
  if (found && 'description' in found) {
    const { settings } = found.description
    for (const warning of found.warnings ?? []) cluster.source.warn(cluster.at('system'), warning)
    const map = cluster.map('settings', { known: Object.keys(settings) })
    const texts = JSON.stringify({ ...found.description, accepted: [] })
    return Object.fromEntries(
      Object.entries(settings).map(([name, setting]) => {
        const field = fieldOf(name, setting)
        const value = map.readOr(name, field)
        if (!new RegExp(String.raw`\$\{(?:[^{}]*\.)?${name}\}`).test(texts)) return [name, field.format(value)]
        const written = map.source.isBroken(map.at(name)) ? null : writtenText(map.node(name))
        return [name, written === null ? setting.text : settingText(setting, written, value)]
      }),
    )
  }
  if (found) {
    cluster.source.error(cluster.at('system'), found.problem, found.suggestion, cluster.node('system'))
    cluster.source.leaveUnknown(cluster.at('nodes')) // the description names them
  }
  const map = cluster.openMap('settings')
  return Object.fromEntries((map?.keys ?? []).map((name) => [name, writtenText(map!.node(name)) ?? '']))
}

/**
 * Changes every path of a description in a plan's text, also those in variants and comparisons. The rest of the text
 * stays as it is.
 *
 * @param change returns the new path
 */
export function withReferences(text: string, change: (reference: string) => string): string {
  const found: Scalar[] = []
  visit(readYaml(text), {
    Pair(_, { key, value }, path) {
      const name = writtenText(key as Node | null)
      const around = path.findLast((one) => !isMap(one)) as Pair | undefined
      const isSystem =
        name === 'cluster.system' ||
        (name === 'system' && writtenText((around?.key ?? null) as Node | null) === 'cluster')
      if (isSystem)
        found.push(
          ...(isSeq(value) ? value.items : [value]).filter(
            (one): one is Scalar => isScalar(one) && isFileReference(writtenText(one) ?? ''),
          ),
        )
    },
  })
  return found
    .toReversed()
    .reduce(
      (now, scalar) =>
        now.slice(0, scalar.range![0]) + JSON.stringify(change(writtenText(scalar)!)) + now.slice(scalar.range![1]),
      text,
    )
}
