/**
 * Remembers which descriptions a person has accepted. Trust belongs to a text at its place: in another folder,
 * `./server` and `${home}` mean other programs.
 */
import { existsSync, mkdirSync, readFileSync, realpathSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { packed, unpacked } from '@shared/languages/text'
import type { PlanEnv } from '@shared/plan/plan'
import type { Description } from '@shared/descriptions/description'
import { disclosure, type Disclosure } from '@shared/descriptions/disclosure'
import { parseDescription } from '@shared/descriptions/parse'
import { freeTextsIn } from '@shared/plan/sections/env'
import { equivalentsOf, withoutAccepted } from '@shared/descriptions/sections/accepted'
import { ownFilesOf } from '@shared/descriptions/sections/own-parts'
import { visible } from '@shared/visible'
import { replaceFile } from '../../files/write'
import { parseSystem } from './read-system'
import { sha256Of } from '../../files/text-files'
import type { DataFolder } from '../../lab/processes/paths'
import { accessOf } from '../compose/user-project'
import { seedNamesOf } from '../nodes/seed-files'

/** The last line of a record. Earlier versions wrote none. */
const ONLY_ALLOWED = 'containers reach only the allowed hosts\n'

/** What a person accepts. */
export interface Reviewed {
  file: string
  text: string
  /** all of it ships with Faultline, so nobody is asked */
  isShipped: boolean
  /** returns texts that differ from `text` only in comments and empty lines; earlier versions recorded one of these */
  equivalents?: () => string[]
  /** present if it has values of a plan: the short paths of their variables, and what is left without them */
  ofPlan?: { variables: string[]; rest: Reviewed }
}

/**
 * Adds to the text of a description what else decides which code runs: its own parts, the names of its seed files, its
 * compose project with the real paths of its mounts, and a plan's free texts for variables. Its accepted weaknesses
 * decide nothing of that, and are left out.
 */
export function reviewedOf(whole: Reviewed, description: Description, env?: PlanEnv): Reviewed {
  const own = withoutAccepted(whole.text)
  const including = (more: readonly unknown[]): Reviewed => {
    const added = more.length === 0 ? '' : `\0${JSON.stringify(more)}`
    return {
      file: whole.file,
      text: own + added,
      isShipped: whole.isShipped && more.length === 0,
      equivalents: () => [...equivalentsOf(whole.text)].map((text) => text + added),
    }
  }
  const home = dirname(resolve(whole.file))
  const seeds = description.services.flatMap((service) => seedNamesOf(service, home))
  const parts = [...ownFilesOf(description).map(({ version }) => version), ...seeds]
  if (description.compose) parts.push(description.compose.fingerprint, ...accessOf({ description, home }))
  const values = Object.entries(freeTextsIn(description, env))
  if (values.length === 0) return including(parts)
  const variables = values.map(([path]) => visible(path))
  return { ...including([...parts, ...values]), ofPlan: { variables, rest: including(parts) } }
}

/** Returns the variables whose values are the only reason to ask; none if the description itself isn't accepted. */
export const newValuesIn = (data: DataFolder, { ofPlan }: Reviewed): string[] =>
  ofPlan && mayRun(data, ofPlan.rest) ? ofPlan.variables : []

export const mayRun = (data: DataFolder, { file, text, isShipped, equivalents }: Reviewed): boolean =>
  isShipped || isTrusted(data, file, text) || (equivalents?.() ?? []).some((other) => isTrusted(data, file, other))

/** Identifies a text at its place. */
export const versionOf = (file: string, text: string): string => sha256Of(`${placeOf(file)}\0${text}`)

export const isTrusted = (data: DataFolder, file: string, text: string): boolean =>
  existsSync(recordOf(data, versionOf(file, text))) || wasTrustedByText(data, file, text)

/**
 * Whether the answer is from a version in which containers could reach every host. They still can, until the project or its
 * description changes. A plan's variables change neither.
 */
export function allowsAllHosts(data: DataFolder, reviewed: Reviewed): boolean {
  const records = [reviewed, reviewed.ofPlan?.rest ?? []]
    .flat()
    .flatMap(({ text, equivalents }) => [text, ...(equivalents?.() ?? [])])
    .map((text) => recordOf(data, versionOf(reviewed.file, text)))
  return records.some((record) => existsSync(record) && !readFileSync(record, 'utf8').endsWith(ONLY_ALLOWED))
}

/** The record has the path, for people who look into the data folder. @param isOpen see `allowsAllHosts` */
export function trust(data: DataFolder, file: string, text: string, isOpen = false): void {
  mkdirSync(dirname(recordOf(data, '-')), { recursive: true, mode: 0o700 })
  replaceFile(recordOf(data, versionOf(file, text)), `${placeOf(file)}\n${isOpen ? '' : ONLY_ALLOWED}`)
}

/**
 * Keeps the list that a person has just read and accepted, so that the next question can show what has changed. An
 * answer without a question, such as `--trust`, must not call this: nobody has read that list.
 */
export function rememberShown(data: DataFolder, file: string, shown: Disclosure): void {
  mkdirSync(dirname(shownRecordOf(data, file)), { recursive: true, mode: 0o700 })
  replaceFile(shownRecordOf(data, file), JSON.stringify(packed(shown)))
}

/** Returns the list that a person last accepted for the file at this place; null = there is none, or it is damaged. */
export function lastShown(data: DataFolder, file: string): Disclosure | null {
  const record = shownRecordOf(data, file)
  if (!existsSync(record)) return null
  try {
    return disclosure.safeParse(unpacked(JSON.parse(readFileSync(record, 'utf8')))).data ?? null
  } catch (error) {
    if (error instanceof SyntaxError) return null
    throw error
  }
}

/**
 * Lets the answer for a description count for another text of it, which runs the same commands.
 * @param heir the file with that text, in the same folder
 * @param env the variables of a plan, if the answer was given for them too
 */
export function passTrustOn(
  data: DataFolder,
  file: string,
  before: string,
  after: string,
  heir = file,
  env?: PlanEnv,
): void {
  const { description } = parseSystem(before, dirname(file))
  const reviewed = (text: string): Reviewed => reviewedOf({ file, text, isShipped: false }, description!, env)
  if (!description || !mayRun(data, reviewed(before))) return
  trust(data, heir, reviewed(after).text, allowsAllHosts(data, reviewed(before)))
  const shown = heir === file ? null : lastShown(data, file)
  if (shown) rememberShown(data, heir, shown)
}

/**
 * Lets the answer for a description count after a person has changed it in a form. Its own parts, seed files and compose
 * project count as they were accepted, so a change to any of them is still asked about.
 */
export function passTrustToEdit(data: DataFolder, file: string, before: string, after: string): void {
  const { description } = parseSystem(before, dirname(file))
  // An answer that allows all hosts ends with any change, and only the question tells of that.
  if (description && !allowsAllHosts(data, reviewedOf({ file, text: before, isShipped: false }, description)))
    passTrustOn(data, file, before, after)
}

const recordOf = (data: DataFolder, hash: string): string => join(data.root, 'trusted-systems', hash)
const shownRecordOf = (data: DataFolder, file: string): string => recordOf(data, `${sha256Of(placeOf(file))}.json`)

/** Links are followed for the folder, but not for the file: commands start from the folder of the link. */
function placeOf(file: string): string {
  const folder = dirname(resolve(file))
  return join(existsSync(folder) ? realpathSync(folder) : folder, basename(file))
}

/**
 * Earlier versions named a record after the text alone, and showed only the commands as they are written. Such an
 * answer still counts at the place where it was given, if there was nothing else to see.
 */
function wasTrustedByText(data: DataFolder, file: string, text: string): boolean {
  const record = recordOf(data, sha256Of(text))
  if (!existsSync(record) || placeOf(readFileSync(record, 'utf8').replace(/\n$/, '')) !== placeOf(file)) return false
  const { description } = parseDescription(text)
  if (!description || description.services.length > 0) return false
  const { env, files, values, programs, settings, run, client } = description
  const commands = [
    ...Object.entries(run).flatMap(([name, { own, others }]) => [name, ...Object.values(own), others ?? '']),
    client.kind === 'program' ? client.command : '',
  ]
  return (
    [env, files, values].every((part) => Object.keys(part).length === 0) &&
    Object.values(programs).every(({ or }) => or === null) &&
    Object.values(settings).every(({ kind }) => kind !== 'choice') &&
    commands.every((command) => visible(command) === command)
  )
}
