/** Finds the description that a plan names, and checks that it can run here. */
import { dirname, resolve } from 'node:path'
import type { SystemEntry, SystemUse } from '@shared/api/systems'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Mixes } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import type { Search } from '@shared/plan/variants/run-comparison'
import { ALL_HOSTS } from '@shared/descriptions/compose/outside-hosts'
import { withLinksOf } from '@shared/descriptions/compose/survey'
import { type Description, withSendable } from '@shared/descriptions/description'
import { isFileReference } from '@shared/descriptions/in-plan'
import { entriesOf, problemWith, withEnv } from '@shared/plan/sections/env'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { type Configured, contextsOf } from '@shared/descriptions/texts/contexts'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { findEngine } from '../../lab/containers/engine'
import type { SystemFactory } from '../../cluster/system'
import { readSystem } from './read-system'
import { dataFolder, type DataFolder } from '../../lab/processes/paths'
import { provideImages } from '../compose/images'
import { findPrograms, provideEtcd, replacementsIn } from '../nodes/commands'
import { otherFoldersOf } from '../nodes/folders'
import { describedSystem } from '../system'
import { disclosureOf } from './disclosure'
import { mistake, settingsOf } from './setting-texts'
import {
  allowsAllHosts,
  isTrusted,
  lastShown,
  mayRun,
  newValuesIn,
  rememberShown,
  type Reviewed,
  reviewedOf,
  trust,
  versionOf,
} from './trust'
import { expectVersions } from './versions'

/** @throws FaultlineError that says what to correct, in the plan or in the description */
export async function locateDescribed(
  { described, nodes, services }: Pick<Plan['cluster'], 'described' | 'nodes' | 'services'>,
  loads: Mixes,
): Promise<{
  name: string
  create: SystemFactory
  described: { text: string; description: Description }
  imagesVersion: string | undefined
  otherFolders: string[]
}> {
  const { reference } = described!
  const { text, reviewed, ...configured } = loadPlanDescription(described!)
  const description = withLinksOf(configured.description, services)
  const options = { ...configured, description }
  if (!mayRun(dataFolder(), reviewed)) {
    const { file } = reviewed
    const newValues = newValuesIn(dataFolder(), reviewed)
    const [problem, remedy] =
      newValues.length > 0
        ? [message.planEnv.notAccepted(reference, newValues), message.planEnv.startAgain]
        : [message.systems.untrusted(reference), message.systems.howToTrust(reference)]
    throw new FaultlineError('untrusted', problem, remedy, { file, use: useOf({ described, nodes }) })
  }
  if (description.client.kind === 'none' && loads.length > 0)
    throw new FaultlineError('usage', message.services.run.noClient(description.name))
  await provideEtcd(description)
  const images = await provideImages(options)
  const replacements = replacementsIn(findPrograms(options, services), description)
  await expectVersions(contextsOf(options, services))
  return {
    name: replacements.length === 0 ? description.name : `${description.name} (${replacements.join(', ')})`,
    create: describedSystem(options, Secrets.of(withSendable(description, loads), process.env), loads),
    described: { text, description },
    imagesVersion: images?.version,
    otherFolders: otherFoldersOf(description),
  }
}

export const useOf = ({ described, nodes }: Pick<Plan['cluster'], 'described' | 'nodes'>): SystemUse => ({
  nodes: nodes.map(({ id }) => id),
  settings: described?.settings ?? {},
  ...(described?.env && { env: described.env }),
})

/**
 * Reads the description that a plan names, with the plan's settings and variables.
 * @throws FaultlineError that says what to correct
 */
export function loadPlanDescription({
  reference,
  ...use
}: NonNullable<Plan['cluster']['described']>): Configured & { text: string; reviewed: Reviewed } {
  const { file, text, found } = readSystem(reference, '.')
  if ('problem' in found) throw mistake(found.problem, found.suggestion)
  return { ...configure({ file, text, isShipped: !isFileReference(reference) }, found.description, use), text }
}

/**
 * Reads a description, with its own settings unless `use` has others.
 * @throws FaultlineError `untrusted` until a person has accepted its commands
 */
export function trustedAt(file: string, data: DataFolder, use?: SystemUse): Configured & { text: string } {
  const { reviewed, ...configured } = loadPlanDescription({
    reference: file,
    settings: use?.settings ?? {},
    ...(use?.env && { env: use.env }),
  })
  if (!mayRun(data, reviewed))
    throw new FaultlineError('untrusted', message.systems.untrusted(file), null, { file, ...(use && { use }) })
  return configured
}

/**
 * Applies the choices of a plan to a description. Also returns what a person has to accept before it runs.
 *
 * @param settingLabel how a message names a setting
 * @throws FaultlineError for an unknown setting or variable, or a wrong value
 */
export function configure(
  own: Reviewed,
  description: Description,
  { settings, env }: Omit<SystemUse, 'nodes'>,
  settingLabel = (name: string): string => `cluster.settings.${name}`,
): Configured & { reviewed: Reviewed } {
  for (const [service, name, value] of entriesOf(env)) {
    const wrong = problemWith(description, service, name, value)
    if (wrong) throw mistake(message.grammar.labelled(`${service}.${name}`, wrong.problem), wrong.suggestion)
  }
  const reviewed = reviewedOf(own, description, env)
  const { compose } = description
  const isOpen = compose && allowsAllHosts(dataFolder(), reviewed)
  return {
    description: withEnv(isOpen ? { ...description, compose: { ...compose, allow: [ALL_HOSTS] } } : description, env),
    home: dirname(resolve(own.file)),
    settings: settingsOf(description, settings, settingLabel),
    reviewed,
  }
}

/**
 * Returns the paths of the programs that a system runs.
 * @throws FaultlineError `missing` that says how to get the first one that is not installed
 */
export function programsOf(reference: string): string[] {
  const { description, home, settings } = loadPlanDescription({ reference, settings: {} })
  return [...findPrograms({ description, home, settings }).values()]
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
  const own = { file, text, isShipped: !isFileReference(reference) }
  const configured = description && configure(own, description, use ?? { settings: {} })
  const reviewed = configured?.reviewed ?? own
  return {
    reference,
    file,
    name: description?.name ?? null,
    found,
    runs: configured && use ? disclosureOf(configured, use.nodes, use.env) : [],
    lastShown: configured && use ? lastShown(data, file) : null,
    isTrusted: mayRun(data, reviewed),
    newValues: newValuesIn(data, reviewed),
    version: versionOf(file, reviewed.text),
    missing: description === null ? null : missingProgram(isFileReference(reference) ? file : reference),
  }
}

/** Adds what is missing if a compose project has no container engine. */
export async function withEngineChecked(entry: SystemEntry): Promise<SystemEntry> {
  const { found, missing } = entry
  if (missing !== null || !('description' in found) || !found.description.compose) return entry
  return { ...entry, missing: await findEngine().then(() => null, missingFrom) }
}

export const shippedSystems = (data: DataFolder): SystemEntry[] =>
  SHIPPED_SYSTEMS.map((name) => systemEntryOf(name, '', data))

/** Accepts the commands of a description. @throws FaultlineError if the file isn't the one that a person has seen */
export function trustVersion(file: string, version: string, data: DataFolder, use?: SystemUse): void {
  const { text: written, found } = readSystem(file, '.')
  const own = { file, text: written, isShipped: false }
  const configured = 'description' in found ? configure(own, found.description, use ?? { settings: {} }) : null
  const { text } = configured?.reviewed ?? own
  if (versionOf(file, text) !== version)
    throw new FaultlineError('untrusted', message.systems.changedMeanwhile(file), message.systems.reviewAgain, { file })
  if (!isTrusted(data, file, text)) trust(data, file, text)
  if (configured && use) rememberShown(data, file, disclosureOf(configured, use.nodes, use.env))
}

/** Returns the search so that the answers for its two ends also count for each value that it tries between them. */
export function withTrustOfEnds(search: Search, data: DataFolder): Search {
  if (!search.path.startsWith('cluster.env.')) return search
  const reviewedIn = ({ plan }: { plan: Plan }): Reviewed => loadPlanDescription(plan.cluster.described!).reviewed
  const at: Search['at'] = (value) => {
    const configuration = search.at(value)
    if (!configuration || value < Math.min(...search.between) || value > Math.max(...search.between))
      return configuration
    // The ends are read last, so that a file that changes meanwhile gets no trust.
    const reviewed = reviewedIn(configuration)
    if (mayRun(data, reviewed)) return configuration
    const ends = search.configurations.map(reviewedIn)
    const isOpen = ends.every((end) => allowsAllHosts(data, end))
    if (ends.every((end) => mayRun(data, end))) trust(data, reviewed.file, reviewed.text, isOpen)
    return configuration
  }
  return { ...search, at }
}

function missingProgram(reference: string): SystemEntry['missing'] {
  try {
    programsOf(reference)
    return null
  } catch (error) {
    return missingFrom(error)
  }
}

function missingFrom(error: unknown): SystemEntry['missing'] {
  if (error instanceof FaultlineError) return { message: error.text, remedy: error.remedy }
  throw error
}
