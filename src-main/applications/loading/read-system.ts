/** Finds and parses the descriptions that plans name, and the parts that descriptions use. */
import { readdirSync, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, extname, resolve } from 'node:path'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { nearestWord } from '@shared/yaml/nearest'
import { asDescription } from '@shared/descriptions/compose/files'
import { withSurvey } from '@shared/descriptions/compose/survey'
import { type FoundSystem, isFileReference, type Systems } from '@shared/descriptions/in-plan'
import { type ParsedDescription, parseDescription, parsePart } from '@shared/descriptions/parse'
import type { FoundPart, OwnParts } from '@shared/descriptions/sections/own-parts'
import { type Part, type Parts, withOwnParts } from '@shared/descriptions/sections/parts'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { inRoot } from '../../setup/places.mjs'
import { findProject } from './projects'
import { withRememberedProtocols } from './seen-protocols'
import { currentSurvey } from './surveys'
import { descriptionBeside } from './compose-files'
import { fileErrorText, readFolder, readTextFile, remembered, sha256Of } from '../../files/text-files'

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
 * Parses a description, whose services may use parts. It has what earlier trials and runs have found out.
 * @param folder of its file, to which the paths of own parts and compose files are relative; absent = it can't use any
 */
export function parseSystem(text: string, folder?: string): ParsedDescription {
  if (folder === undefined) return parseDescription(text, shippedParts)
  const own: OwnParts = (reference) => readOwnPart(reference, folder)
  const parts = withOwnParts(shippedParts, own, (source) => findProject(source, folder))
  const { description, problems } = parseDescription(text, parts)
  const survey = description?.compose && currentSurvey(description, folder)
  const surveyed = survey ? withSurvey(description, survey) : description
  return { description: surveyed && withRememberedProtocols(surveyed, folder), problems }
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
    const written = readTextFile(file)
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
