/** Finds the description that a plan names, and checks that it can run here. */
import { dirname } from 'node:path'
import type { SystemEntry, SystemUse } from '@shared/api/systems'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { nearestWord } from '@shared/plan/reading/nearest'
import type { Description } from '@shared/system/description'
import { isFileReference } from '@shared/system/in-plan'
import { readSetting, type SettingTexts, settingText } from '@shared/system/sections/settings'
import { SHIPPED_SYSTEMS } from '@shared/system/shipped'
import { type Configured, scenesOf } from '@shared/system/texts/scenes'
import { Secrets } from '@shared/system/texts/secrets'
import type { SystemFactory } from '../../../cluster/system'
import { readSystem, readTextFile, systemPath } from '../../../plans'
import { dataFolder, type DataFolder } from '../../../processes/paths'
import { findPrograms, provideEtcd, replacementsIn } from '../nodes/commands'
import { otherFoldersOf } from '../nodes/folders'
import { describedSystem } from '../system'
import { disclosureOf } from './disclosure'
import { isTrusted, trust, versionOf } from './trust'
import { expectVersions } from './versions'

/** @throws FaultlineError that says what to correct, in the plan or in the description */
export async function locateDescribed({
  described,
  nodes,
  services,
}: Pick<Plan['cluster'], 'described' | 'nodes' | 'services'>): Promise<{
  name: string
  create: SystemFactory
  description: string
  otherFolders: string[]
}> {
  const { reference } = described!
  const { text, isShipped, ...options } = descriptionFor(described!)
  const { description } = options
  if (!isShipped && !isTrusted(dataFolder(), systemPath(reference, '.'), text))
    throw new FaultlineError('untrusted', message.systems.untrusted(reference), message.systems.howToTrust(reference), {
      file: systemPath(reference, '.'),
      use: useOf({ described, nodes }),
    })
  if (description.client.kind === 'none')
    throw new FaultlineError('usage', message.services.run.noClient(description.name))
  await provideEtcd(description)
  const replacements = replacementsIn(findPrograms(options, services), description)
  await expectVersions(scenesOf(options, services))
  return {
    name: replacements.length === 0 ? description.name : `${description.name} (${replacements.join(', ')})`,
    create: describedSystem(options, Secrets.of(description, process.env)),
    description: text,
    otherFolders: otherFoldersOf(description),
  }
}

export const useOf = ({ described, nodes }: Pick<Plan['cluster'], 'described' | 'nodes'>): SystemUse => ({
  nodes: nodes.map(({ id }) => id),
  settings: described?.settings ?? {},
})

/**
 * Reads the description that a plan names, and the plan's settings.
 * @throws FaultlineError that says what to correct
 */
export function descriptionFor({
  reference,
  settings: written,
}: NonNullable<Plan['cluster']['described']>): Configured & { text: string; isShipped: boolean } {
  const { file, text, found } = readSystem(reference, '.')
  if ('problem' in found)
    throw new FaultlineError(
      'usage',
      message.systems.sentence(found.problem),
      found.suggestion ? message.systems.didYouMean(found.suggestion) : null,
    )
  const { description } = found
  const settings = settingsOf(description, written, (name) => `cluster.settings.${name}`)
  return { description, home: dirname(file), settings, text, isShipped: !isFileReference(reference) }
}

/**
 * Returns the paths of the programs that a system runs.
 * @throws FaultlineError `missing` that says how to get the first one that is not installed
 */
export function programsOf(reference: string): string[] {
  const { description, home, settings } = descriptionFor({ reference, settings: {} })
  return [...findPrograms({ description, home, settings }).values()]
}

/**
 * Returns the text of every setting.
 *
 * @param written the values that differ from the defaults
 * @param settingLabel how a message names a setting
 * @throws FaultlineError for an unknown setting or a wrong value
 */
export function settingsOf(
  { settings }: Description,
  written: Readonly<Record<string, string>>,
  settingLabel: (setting: string) => string,
): SettingTexts {
  const texts = Object.fromEntries(Object.entries(settings).map(([name, { text }]) => [name, text]))
  for (const [name, value] of Object.entries(written)) {
    const setting = Object.hasOwn(settings, name) ? settings[name] : undefined
    if (!setting) {
      const near = nearestWord(name, Object.keys(settings))
      throw new FaultlineError(
        'usage',
        message.systems.noSuchSetting(settingLabel(name)),
        near ? message.systems.didYouMean(near) : message.systems.settingsAre(Object.keys(settings)),
      )
    }
    const reading = readSetting(name, setting, value)
    if (!reading.ok)
      throw new FaultlineError(
        'usage',
        message.systems.sentence(message.grammar.labelled(settingLabel(name), reading.message)),
        reading.suggestion ? message.systems.didYouMean(reading.suggestion) : null,
      )
    texts[name] = settingText(setting, value, reading.value)
  }
  return texts
}

/**
 * Returns what the window knows of a description before it runs.
 *
 * @param folder to which a path is relative
 * @param use adds all that it would run, for the question whether to trust it
 */
export function systemEntryOf(reference: string, folder: string, data: DataFolder, use?: SystemUse): SystemEntry {
  const { file, text, found } = readSystem(reference, folder)
  const description = 'description' in found ? found.description : null
  return {
    reference,
    file,
    name: description?.name ?? null,
    found,
    runs:
      description && use
        ? disclosureOf(
            {
              description,
              home: dirname(file),
              settings: settingsOf(description, use.settings, (name) => `cluster.settings.${name}`),
            },
            use.nodes,
          )
        : [],
    isTrusted: !isFileReference(reference) || isTrusted(data, file, text),
    version: versionOf(file, text),
    missing: description === null ? null : missingProgram(isFileReference(reference) ? file : reference),
  }
}

export const shippedSystems = (data: DataFolder): SystemEntry[] =>
  SHIPPED_SYSTEMS.map((name) => systemEntryOf(name, '', data))

/** Accepts the commands of a description. @throws FaultlineError if the file isn't the one that a person has seen */
export function trustVersion(file: string, version: string, data: DataFolder): void {
  const text = readTextFile(file)
  if (versionOf(file, text) !== version)
    throw new FaultlineError('untrusted', message.systems.changedMeanwhile(file), message.systems.reviewAgain, { file })
  trust(data, file, text)
}

function missingProgram(reference: string): SystemEntry['missing'] {
  try {
    programsOf(reference)
    return null
  } catch (error) {
    if (error instanceof FaultlineError) return { message: error.text, remedy: error.remedy }
    throw error
  }
}
