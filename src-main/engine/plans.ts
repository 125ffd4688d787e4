/**
 * Reads plan files and lists the bundled plans. A file that can't be read is listed with the reason and does not hide
 * the others.
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, extname, join, resolve } from 'node:path'
import type { UnreadableFile } from '@shared/api/contract'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { applyEdits, setValue, valueAt } from '@shared/plan/editing/edit'
import { parsePlan, type PlanVariant } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { nearestWord } from '@shared/plan/reading/nearest'
import { outlineOfSystem, outlineText } from '@shared/plan/sections/services'
import { planDurationMs } from '@shared/plan/time/phases'
import { asDescription } from '@shared/system/compose/files'
import { withSurvey } from '@shared/system/compose/survey'
import { descriptionFor, type FoundSystem, isFileReference, type Systems, withReferences } from '@shared/system/in-plan'
import { type ParsedDescription, parseDescription, parsePart } from '@shared/system/parse'
import type { FoundPart, OwnParts } from '@shared/system/sections/own-parts'
import { type Part, type Parts, withOwnParts } from '@shared/system/sections/parts'
import { SHIPPED_SYSTEMS } from '@shared/system/shipped'
import { decodeText } from '@shared/text'
import { readRegularFile, WRITTEN_BYTES_MAX } from '../output/read'
import { inRoot } from '../setup/places.mjs'
import { resourcePath } from './processes/paths'
import { findProject } from './systems/described/loading/projects'
import { currentSurvey } from './systems/described/loading/surveys'
import { descriptionBeside } from './systems/described/projects/files'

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

/** The items of a folder, and the files that could not be read. */
export interface Listing<T> {
  found: T[]
  unreadable: UnreadableFile[]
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

/**
 * Reads the entries of a folder in the order of their names.
 *
 * @param isWanted whether to read the entry with this name
 */
export function readFolder<T>(
  folder: string,
  isWanted: (name: string) => boolean,
  read: (name: string) => T,
): Listing<T> {
  const listing: Listing<T> = { found: [], unreadable: [] }
  let names: string[] = []
  try {
    names = readdirSync(folder).filter(isWanted).toSorted()
  } catch (error) {
    listing.unreadable.push({ file: folder, reason: fileErrorText(error) })
  }
  for (const name of names) {
    try {
      listing.found.push(read(name))
    } catch (error) {
      const file = error instanceof FileProblem ? error.file : join(folder, name)
      listing.unreadable.push({ file, reason: fileErrorText(error) })
    }
  }
  return listing
}

/**
 * Returns a function that reads a file, and repeats its last result while the text is the same. The window loads the
 * same lists again and again, and parsing their plans takes a quarter of a second.
 */
export function remembered<T>(read: (file: string, text: string) => T): (file: string) => T {
  const known = new Map<string, { text: string; value: T }>()
  return (file) => {
    const text = readTextFile(file)
    const before = known.get(file)
    if (before?.text === text) return before.value
    const value = read(file, text)
    known.set(file, { text, value })
    return value
  }
}

/** @throws FileProblem for a missing or unreadable file, and for a plan with errors */
export const readPlanFile = remembered((file, text): PlanFile => {
  const { plan, variants, problems } = parsePlan(text, systemsFrom(dirname(file)))
  if (plan) return { file, text, plan, variants }
  const [first, ...more] = problems.map((one) => message.archive.file.atLine(one.line, one.message))
  throw new FileProblem(file, more.length === 0 ? first! : message.archive.file.andMore(first!, more.length))
})

/** @throws FileProblem for everything but a text file that can be decoded */
export function readTextFile(file: string, bytesMax = WRITTEN_BYTES_MAX): string {
  return variantTextAt(file) ?? readDecoded(file, bytesMax)
}

/** For the files that a plan names. Looking for a variant in their place would read that plan again, without end. */
function readDecoded(file: string, bytesMax = WRITTEN_BYTES_MAX): string {
  try {
    const decoded = decodeText(readRegularFile(file, bytesMax))
    if ('problem' in decoded)
      throw new FileProblem(file, message.archive.file.undecodable(decoded.problem, decoded.remedy))
    return decoded.text
  } catch (error) {
    throw error instanceof FileProblem ? error : new FileProblem(file, fileErrorText(error))
  }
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

/** A file that can't be used, with the reason. */
export class FileProblem extends Error {
  constructor(
    readonly file: string,
    readonly reason: Text,
  ) {
    super(`${basename(file)}: ${reason}`)
    this.name = 'FileProblem'
  }
}

/** Returns the hash by which a text is recognized. */
export const sha256Of = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Explains in a few words why a file can't be read. */
export function fileErrorText(error: unknown): Text {
  if (error instanceof FileProblem) return error.reason
  switch ((error as NodeJS.ErrnoException).code) {
    case 'ENOENT':
      return message.archive.file.absent
    case 'EISDIR':
      return message.archive.file.isFolder
    case 'ENOTDIR':
      return message.archive.file.notFolder
    case 'EACCES':
    case 'EPERM':
      return message.archive.file.forbidden
    default:
      return errorText(error)
  }
}

/**
 * Returns how a plan finds the descriptions that it names. Each file is read once.
 *
 * @param folder of the plan, to which its paths are relative
 */
export function systemsFrom(folder: string): Systems {
  const read = new Map<string, FoundSystem>()
  return (reference) => {
    const found = read.get(reference) ?? readSystem(reference, folder).found
    read.set(reference, found)
    return found
  }
}

/** Returns the path of a description. `~` is the user's own folder, as in a shell. */
export const systemPath = (reference: string, folder: string): string =>
  isFileReference(reference)
    ? resolve(
        folder,
        reference.replace(/^~(?=[\\/])/, () => homedir()),
      )
    : inRoot(
        'resources',
        'systems',
        SHIPPED_SYSTEMS.some((name) => name === reference) ? '' : 'parts',
        `${reference}.yaml`,
      )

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

/** Returns what a service can `use`: the files in `resources/systems/parts`, and the systems that ship with `offers`. */
export const shippedParts: Parts = () => {
  const files = readdirSync(inRoot('resources', 'systems', 'parts')).filter((file) => extname(file) === '.yaml')
  const names = [
    ...files.map((file) => basename(file, '.yaml')).toSorted(),
    ...SHIPPED_SYSTEMS.filter((name) => /^offers:/m.test(readTextFile(systemPath(name, '')))),
  ]
  return Object.fromEntries(names.map((name) => [name, readPartFile(systemPath(name, ''))]))
}

const readPartFile = remembered((file, text): Part | null => {
  const { description } = parsePart(text)
  return description && { description, home: dirname(file) }
})

/** Reads a part of the team's own. Never throws. @param folder of the description that uses it */
export function readOwnPart(reference: string, folder: string): FoundPart {
  const { file, text, found } = readReferenced(reference, folder, parsePart, message.ownParts)
  if ('problem' in found) return found
  const version = sha256Of(`${realpathSync(dirname(file))}\0${text}`)
  return { description: found.description, home: dirname(file), own: { file, version } }
}

/**
 * Parses a description, whose services may use parts. A compose project is as its stored survey has found it.
 * @param folder of its file, to which the paths of own parts and compose files are relative; absent = it can't use any
 */
export function parseSystem(text: string, folder?: string): ParsedDescription {
  if (folder === undefined) return parseDescription(text, shippedParts)
  const own: OwnParts = (reference) => readOwnPart(reference, folder)
  const parts = withOwnParts(shippedParts, own, (source) => findProject(source, folder))
  const { description, problems } = parseDescription(text, parts)
  const survey = description?.compose && currentSurvey(description, folder)
  return { description: survey ? withSurvey(description, survey) : description, problems }
}

export interface SystemFile {
  file: string
  /** empty if it can't be used. For a compose file, it is the description that the file stands for */
  text: string
  found: FoundSystem
}

/**
 * Reads the description that a plan names; for a compose file, the one beside it that names it, if there is one.
 * Never throws: `found` says what is wrong.
 */
export function readSystem(reference: string, folder: string): SystemFile {
  const { unreadableDescription, wrongDescription } = message.archive.file
  const beside = isFileReference(reference) ? descriptionBeside(systemPath(reference, folder)) : null
  return readReferenced(
    beside ?? reference,
    folder,
    parseSystem,
    {
      unreadable: unreadableDescription,
      wrong: (name, line, column, problem, _suggestion, more) => wrongDescription(name, line, column, problem, more),
    },
    asDescription,
  )
}

/**
 * Reads the description or the part that another file names.
 * @param meaningOf returns the text that a file stands for
 */
function readReferenced(
  reference: string,
  folder: string,
  parse: (text: string, folder: string) => ParsedDescription,
  say: Pick<typeof message.ownParts, 'unreadable' | 'wrong'>,
  meaningOf = (_name: string, text: string): string => text,
): SystemFile {
  const file = systemPath(reference, folder)
  const refused = (problem: Message, suggestion: string | null) => ({ file, text: '', found: { problem, suggestion } })
  try {
    const written = readDecoded(file)
    const text = meaningOf(basename(file), written)
    const { description, problems } = parse(text, dirname(file))
    const warnings = problems.map((one) => message.archive.file.warning(reference, one.line, one.message))
    if (description) return { file, text, found: { description, warnings } }
    const [first, ...more] = problems.filter(({ severity }) => severity === 'error')
    const { line, column, message: problem, suggestion } = first!
    if (text !== written)
      return refused(message.grammar.labelled(reference, message.input.problem('', problem, suggestion || null)), null) // it has no such line
    return refused(say.wrong(reference, line, column, problem, suggestion, more.length), null)
  } catch (error) {
    return refused(say.unreadable(reference, fileErrorText(error)), nearestFile(reference, file))
  }
}

/** Returns the reference that was probably meant: that of a YAML file with a similar name in the same folder. */
function nearestFile(reference: string, file: string): string | null {
  const { found } = readFolder(dirname(file), (name) => /\.ya?ml$/.test(name), String)
  const near = nearestWord(basename(file), found)
  return near && near !== basename(file) ? reference.slice(0, -basename(file).length) + near : null
}
