/**
 * The descriptions that the user edits in the window. Each is a file in the folder in which its commands run.
 *
 * The window refers to one by its id, so it can write only to files that were chosen in a dialog or created here. A new
 * description takes a name that is free, and a file that another program has changed is replaced only on request.
 *
 * A compose file is listed like a description until it has one. It is never written: saving creates a file beside it.
 */
import { cpSync, existsSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { z } from 'zod'
import type { OwnSystem, OwnSystemText, SystemExample, SystemTemplate } from '@shared/api/systems'
import { FaultlineError, writingTo } from '@shared/failure'
import { isComposeFile } from '@shared/file-kinds'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { asYaml, startOf, valueAt } from '@shared/yaml/edit'
import type { FoundProject, Projects } from '@shared/descriptions/compose/found'
import type { ProjectSurvey } from '@shared/descriptions/compose/survey'
import { parseDescription } from '@shared/descriptions/parse'
import type { FoundPart, OwnParts } from '@shared/descriptions/sections/own-parts'
import { withOwnParts } from '@shared/descriptions/sections/parts'
import { jsonOf } from '@shared/text'
import { textOrNothing, WRITTEN_BYTES_MAX } from '../../files/read'
import { replaceFile, unusedPath, writeNew } from '../../files/write'
import { parseSystem, readOwnPart, shippedParts, systemPath } from './read-system'
import { fileErrorText, readTextFile, sha256Of } from '../../files/text-files'
import type { DataFolder } from '../../lab/processes/paths'
import { DESCRIPTION_NAME, descriptionBeside, isComposeAt, starterFor } from './compose-files'
import { draftNameOf, draftSourceAt } from './draft-source'
import { findProject } from './projects'
import { readSurvey } from './surveys'
import { passTrustToEdit } from './trust'

const LISTED_MAX = 50
/** What the description of each example runs, from its folder. */
const PROGRAMS: Record<SystemExample, string[]> = {
  shop: ['shop'],
  'ticket-shop': ['ticket-shop', 'shop'],
  'http-service': ['http-service.mjs'],
}

const entry = z.union([
  z.string().transform((file) => ({ file, isComposeFile: false })), // as earlier versions wrote it
  z.object({ file: z.string(), isComposeFile: z.boolean() }),
])
/** `isComposeFile`: when it was opened. It stays one while it is missing or empty, as during a checkout. */
type Entry = z.infer<typeof entry>

export class SystemLibrary {
  private readonly folder: string

  constructor(private readonly data: DataFolder) {
    this.folder = join(data.root, 'systems')
  }

  /** Returns the descriptions whose files exist, the last opened first. */
  list(): OwnSystem[] {
    return this.entries().flatMap(({ file }) => {
      try {
        return describe(file, readTextFile(file))
      } catch {
        return [] // it returns with its file, for example when a disk is mounted again
      }
    })
  }

  /** Returns the paths of the descriptions, which may be gone. */
  files(): string[] {
    return this.entries().map(({ file }) => file)
  }

  read(id: string): OwnSystemText {
    const file = this.pathOf(id)
    return descriptionBeside(file) === null ? withText(file) : this.open(file)
  }

  /** Reads the team's own parts that a text uses, as if it were the text of this description. */
  partsOf(id: string, text: string): Record<string, FoundPart> {
    const [folder, found] = [dirname(this.pathOf(id)), {} as Record<string, FoundPart>]
    const own: OwnParts = (reference) => (found[reference] ??= readOwnPart(reference, folder))
    parseDescription(text, withOwnParts(shippedParts, own))
    return found
  }

  /** The same for its compose project; null = it names none. */
  projectOf(id: string, text: string): FoundProject | null {
    const folder = dirname(this.pathOf(id))
    let found: FoundProject | null = null
    const project: Projects = (source) => (found = findProject(source, folder))
    parseDescription(
      text,
      withOwnParts(shippedParts, () => null, project),
    )
    return found
  }

  /** Returns the stored survey of that project; null = there is no current one, or the text has errors. */
  surveyOf(id: string, text: string): ProjectSurvey | null {
    const folder = dirname(this.pathOf(id))
    const { description } = parseSystem(text, folder)
    return description?.compose ? readSurvey(description, folder) : null
  }

  /** Adds a description to the list, where it is. */
  open(chosen: string): OwnSystemText {
    const file = descriptionBeside(chosen) ?? chosen
    const opened = withText(file)
    const others = this.entries().filter((other) => other.file !== file && other.file !== chosen)
    this.setEntries([{ file, isComposeFile: opened.isComposeFile }, ...others])
    return opened
  }

  /** Drafts a description from other tools' files, and writes it beside the first one. */
  async draft(paths: readonly string[]): Promise<OwnSystemText> {
    const { draftDescription } = await import('@shared/drafts/draft') // its parsers take time to load
    const folder = dirname(paths[0]!)
    const sources = paths.map((path) => draftSourceAt(path, folder))
    return this.create(folder, draftDescription(draftNameOf(folder), sources, shippedParts).text)
  }

  /** Writes a template into the folder in which its commands will run. */
  fromTemplate(template: SystemTemplate, folder: string): OwnSystemText {
    return this.create(folder, texts.ownSystems.templates[template](asYaml(draftNameOf(folder))))
  }

  /** Copies an example with its programs into the data folder. */
  fromExample(example: SystemExample): OwnSystemText {
    const [shipped, folder] = [systemPath(example, ''), unusedPath(join(this.folder, example))]
    for (const program of PROGRAMS[example])
      writingTo(folder, () => cpSync(join(dirname(shipped), program), join(folder, program), { recursive: true }))
    return this.create(folder, readTextFile(shipped))
  }

  /**
   * @param expected version that the text is based on; null = overwrite whatever is there
   * @param keepsTrust the user has made all changes since that version in a form
   * @throws FaultlineError `busy` when another program has changed the file since
   */
  save(id: string, text: string, expected: string | null, keepsTrust = false): OwnSystemText {
    const { file, isComposeFile: wasComposeFile } = this.entryOf(id)
    if (wasComposeFile || isComposeAt(file)) {
      const created = this.create(dirname(file), text)
      this.forget(id)
      return created
    }
    const before = expected !== null && existsSync(file) ? withText(file) : null
    if (before && before.version !== expected)
      throw new FaultlineError('busy', message.archive.plans.changed(basename(file)), message.ownSystems.chooseVersion)
    replaceFile(file, text)
    if (before && keepsTrust) passTrustToEdit(this.data, file, before.text, text)
    return withText(file)
  }

  /** Removes a description from the list. Its file stays. */
  forget(id: string): void {
    this.setEntries(this.entries().filter(({ file }) => idOf(file) !== id))
  }

  /** @throws FaultlineError `not-found` for a file that the window may not write */
  requireListed(file: string): void {
    this.entryOf(idOf(file))
  }

  /** The same draft is written only once. */
  private create(folder: string, text: string): OwnSystemText {
    const file = join(folder, DESCRIPTION_NAME)
    const isThere = textOrNothing(file, WRITTEN_BYTES_MAX) === text
    return this.open(isThere ? file : writeNew(file, text))
  }

  private pathOf(id: string): string {
    return this.entryOf(id).file
  }

  private entryOf(id: string): Entry {
    const found = this.entries().find(({ file }) => idOf(file) === id)
    if (!found) throw new FaultlineError('not-found', message.ownSystems.notListed)
    return found
  }

  private get listFile(): string {
    return join(this.folder, 'opened.json')
  }

  /** A damaged list counts as empty, which loses no description. */
  private entries(): Entry[] {
    const read = existsSync(this.listFile) ? jsonOf(readFileSync(this.listFile, 'utf8')) : []
    return Array.isArray(read) ? read.flatMap((one) => entry.safeParse(one).data ?? []) : []
  }

  private setEntries(entries: readonly Entry[]): void {
    writingTo(this.folder, () => mkdirSync(this.folder, { recursive: true }))
    replaceFile(this.listFile, JSON.stringify(entries.slice(0, LISTED_MAX)))
  }
}

const idOf = (file: string): string => sha256Of(file).slice(0, 12)

const describe = (file: string, text: string): OwnSystem => ({
  id: idOf(file),
  file,
  name: valueAt(text, 'name')?.replace(/^(["'])(.*)\1$/, '$2') ?? nameWithout(file, text),
  changedMs: statSync(file).mtimeMs,
})

/** A compose project without a name is called after its folder. */
const nameWithout = (file: string, text: string): string =>
  basename(isComposeFile(text) || startOf(text, 'compose') !== null ? dirname(file) : file)

function withText(file: string): OwnSystemText {
  try {
    const written = readTextFile(file)
    const isCompose = isComposeFile(written)
    const text = isCompose ? starterFor(file) : written
    return { ...describe(file, written), text, version: sha256Of(text), isComposeFile: isCompose }
  } catch (error) {
    throw new FaultlineError('not-found', message.drafts.problems.unreadable(file, fileErrorText(error)))
  }
}
