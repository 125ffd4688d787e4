/**
 * Identifies the code that a system runs, so that a study never mixes runs from before and after an edit.
 *
 * A script's imports can't be known without running it. So all source files count that are in the folder of the
 * description, or in that of a script which it names. An unrelated edit there only costs the runs so far. Of a
 * container, the mounted files count here, and its image in `conditions.ts`.
 */
import { createHash } from 'node:crypto'
import { createReadStream, type Dirent, readdirSync, statSync } from 'node:fs'
import { dirname, extname, isAbsolute, join, normalize, resolve } from 'node:path'
import { clientProgramOf, isApplication, isContainer, textFor } from '@shared/descriptions/description'
import { parseCommand, isComplete } from '@shared/descriptions/texts/command'
import { fill, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { type Configured, contextsOf, type NodeLayout, wholeContext } from '@shared/descriptions/texts/contexts'
import { mountsOf } from '../applications/compose/user-project'
import { findPrograms, programsFolder } from '../applications/nodes/commands'

const SOURCE = /\.([cm]?[jt]s|py|rb|php|pl|lua|sh|go|rs|java|kt|scala|clj|exs?|erl|beam|class|jar|dll|so|node|wasm)$/
const CONFIG = /\.(conf|cfg|ini|toml|ya?ml|properties|xml|env)$/
/** `/dev/stdout` can be a file, but it is the lab's own output. */
const OF_KERNEL = /^\/(dev|proc|sys)\//
/** Bounds the search if a description is in a folder with much else, such as the home folder. */
const ENTRIES_MAX = 20_000
/** A larger file is data rather than a program. */
const BYTES_MAX = 500e6
/** stands for the description's folder, whose path may contain the signs that separate words */
const HOME = '\0'

/** Returns the paths of a described system's programs, of the files that it names, and of the source files there. */
export function filesOf(configured: Configured, shape?: NodeLayout): string[] {
  const { home } = configured
  const contexts = contextsOf({ ...configured, home: HOME }, shape)
  const words = [...new Set([...contexts, wholeContext({ ...configured, home: HOME }, contexts)])].flatMap(wordsIn)
  const applications = contextsOf(configured, shape).filter(({ service }) => isApplication(service))
  const paths = words.map((word) => normalize(word.replace(HOME, () => home))).filter((path) => isAbsolute(path))
  const relative = applications.flatMap((context) =>
    wordsIn(context).map((word) => resolve(programsFolder(context), word)),
  )
  const mounted = mountedPathsOf(configured)
  const named = [
    ...findPrograms(configured, shape).values(),
    ...paths,
    ...[...relative, ...mounted].filter(isCode),
  ].filter((path) => !OF_KERNEL.test(path) && statOf(path)?.isFile())
  const folders = [
    home,
    ...applications.map(programsFolder),
    ...named.filter((path) => SOURCE.test(path)).map((path) => dirname(path)),
    ...words.filter((word) => word.startsWith(HOME)).map((word) => join(home, word.slice(HOME.length))),
  ]
  return [...new Set([...named, ...filesIn(folders, [SOURCE]), ...filesIn(mounted, [SOURCE, CONFIG])])].toSorted()
}

/** Returns the user's files and folders that containers see, themselves or as a copy. */
function mountedPathsOf(configured: Configured): string[] {
  if (!configured.description.compose) return []
  const { services, copies } = mountsOf(configured)
  const readOnly = Object.values(services)
    .flat()
    .flatMap((mount) => (mount.kind === 'host' && mount.reason === 'read-only' ? mount.written.source! : []))
  return [...readOnly, ...copies.flatMap(({ path, empty }) => (empty.includes('.') ? [] : path))]
}

/** The contents of some files at one moment. */
export class Programs {
  private constructor(
    /** the hash of all contents */
    readonly hash: string,
    /** the files that a run is not expected to write, by path */
    private readonly watched: Map<string, { stamp: string; hash: string }>,
  ) {}

  /** @param signal ends the reading with its reason */
  static async read(files: readonly string[], signal?: AbortSignal): Promise<Programs> {
    const [all, watched] = [createHash('sha256'), new Map<string, { stamp: string; hash: string }>()]
    for (const file of files) {
      const [stamp, own] = [stampOf(file), createHash('sha256')]
      for await (const chunk of contentOf(file)) {
        signal?.throwIfAborted()
        for (const hash of [all, own]) hash.update(chunk)
      }
      all.update('\0')
      if (isCode(file)) watched.set(file, { stamp, hash: own.digest('hex') })
    }
    return new Programs(all.digest('hex'), watched)
  }

  /**
   * Returns the path of a file that has another content now; null = none has. It reads only files that were written
   * since the last call. A build that writes the same content again changes nothing.
   */
  async changed(): Promise<string | null> {
    for (const [file, known] of this.watched) {
      const stamp = stampOf(file)
      if (stamp === known.stamp) continue
      if ((await Programs.read([file])).watched.get(file)?.hash !== known.hash) return file
      known.stamp = stamp
    }
    return null
  }
}

/** Whether a file is a program, a script or a configuration. Commands also name logs and data, which runs write. */
export const isCode = (path: string): boolean =>
  SOURCE.test(path) || CONFIG.test(path) || extname(path) === '' || (Number(statOf(path)?.mode) & 0o100) !== 0

/** Changes whenever a file is written, replaced or removed. */
function stampOf(file: string): string {
  const { ino, size, mtimeMs, ctimeMs } = statOf(file) ?? {}
  return `${ino} ${size} ${mtimeMs} ${ctimeMs}`
}

/** A huge or unreadable file counts by its size and time of change. */
async function* contentOf(file: string): AsyncGenerator<Buffer | string> {
  const { size = 0, mtimeMs } = statOf(file) ?? {}
  const outline = `${size} ${mtimeMs}`
  try {
    yield* size > BYTES_MAX ? [outline] : createReadStream(file)
  } catch {
    yield outline
  }
}

/** Returns what could be a path in commands, variables and config files, also inside `--jar=…` or `sh -c '…'`. */
function wordsIn(context: PlaceholderContext): string[] {
  if (isContainer(context.service)) return [] // its paths are not those of this computer
  const { run, env, files } = context.description
  const client = clientProgramOf(context.description)
  const placed = { ...context, places: context.places.map((place) => ({ ...place, dir: '.' })) }
  return context.places.flatMap(({ id }) =>
    [
      ...[run, env, files].flatMap((texts) => Object.values(texts).flatMap((by) => textFor(by, id) ?? [])),
      ...(client ? [client.command] : []),
    ].flatMap((text) => [
      ...(isComplete(text) ? parseCommand(text, placed, id) : []),
      ...fill(text, placed, id).split(/[\s"'=:,;()]+/),
    ]),
  )
}

/** Searches the nearest folders first, and leaves out installed packages and hidden folders. */
function filesIn(roots: readonly string[], kinds: readonly RegExp[]): string[] {
  const [folders, found] = [new Set(roots), [] as string[]]
  let entries = 0
  for (const folder of folders) {
    for (const entry of entriesOf(folder)) {
      if (++entries > ENTRIES_MAX) return found
      const path = join(folder, entry.name)
      if (entry.isDirectory()) {
        if (!/^(\.|node_modules$|site-packages$)/.test(entry.name)) folders.add(path)
      } else if (kinds.some((kind) => kind.test(entry.name)) && statOf(path)?.isFile()) found.push(path)
    }
  }
  return found
}

/** Returns nothing for a word that is not the path of a folder that can be read. */
function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch {
    return []
  }
}

/** Returns undefined for a word that is not the path of anything that can be reached. */
function statOf(path: string): ReturnType<typeof statSync> {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}
