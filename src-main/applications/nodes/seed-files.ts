/** Finds the seed files of a service, and makes each readable for the command that loads it. */
import { createReadStream, createWriteStream, readdirSync, statSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { basename, dirname, extname, join, resolve } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Description, Service } from '@shared/descriptions/description'

const say = message.parts

export interface SeedFile {
  /** as the description has it, relative to its folder */
  name: string
  path: string
  /** the key in `loaders`: `.sql`, also for `dump.sql.gz` */
  extension: string
}

const COMPRESSED = /\.gz$/i

/**
 * Returns the files in the order in which they are loaded. A folder gives its files by name, without those that the part
 * can't load, as /docker-entrypoint-initdb.d does.
 *
 * @param home the folder of the description
 * @throws FaultlineError `missing` for an entry that gives no file
 */
export function seedFilesOf({ name: service, part, description }: Service, home: string): SeedFile[] {
  const extensions = Object.keys(description.loaders)
  const fileAt = (name: string): SeedFile => ({
    name,
    path: resolve(home, name),
    extension: extensionOf(name),
  })
  return (part?.seed ?? []).flatMap((entry) => {
    const path = resolve(home, entry)
    if (kindOf(path) === null) throw new FaultlineError('missing', say.noSeed(service, entry, path))
    const names = kindOf(path) === 'folder' ? namesIn(path).map((name) => join(entry, name)) : [entry]
    const files = names
      .map(fileAt)
      .filter((file) => extensions.includes(file.extension) && kindOf(file.path) === 'file')
    if (files.length === 0)
      throw new FaultlineError('missing', say.nothingToLoad(service, entry, part!.name, extensions))
    return files
  })
}

/** Returns the names of the seed files that there are now, or the entries as written if one of them gives no file. */
export function seedNamesOf(service: Service, home: string): string[] {
  try {
    return seedFilesOf(service, home).map(({ name }) => name)
  } catch (error) {
    if (error instanceof FaultlineError) return service.part!.seed
    throw error
  }
}

/** Returns a description without the loaders and programs that these seed files don't need. */
export function neededFor(names: readonly string[], description: Description): Description {
  const isUsed = (extension: string): boolean => names.some((name) => extensionOf(name) === extension)
  const programs = Object.entries(description.programs).filter(
    ([, one]) => one.for.length === 0 || one.for.some(isUsed),
  )
  const loaders = Object.entries(description.loaders).filter(([extension]) => isUsed(extension))
  return { ...description, programs: Object.fromEntries(programs), loaders: Object.fromEntries(loaders) }
}

const extensionOf = (name: string): string => extname(name.replace(COMPRESSED, '')).toLowerCase()

/** Hidden files are left out: macOS puts a `._rows.sql` beside `rows.sql`. */
const namesIn = (folder: string): string[] =>
  reading(folder, () => readdirSync(folder))
    .filter((name) => !name.startsWith('.'))
    .toSorted()

function kindOf(path: string): 'file' | 'folder' | null {
  const stats = reading(path, () => statSync(path, { throwIfNoEntry: false }))
  return stats?.isFile() ? 'file' : stats?.isDirectory() ? 'folder' : null
}

function reading<T>(path: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new FaultlineError('missing', message.drafts.problems.unreadable(path, messageOf(error)))
  }
}

/**
 * Returns the path of a file, or of a copy that is decompressed and has no byte order mark. The copy is UTF-8, also if
 * PowerShell has written the dump as UTF-16.
 *
 * @param folder for the copy, which has the name of the file without `.gz`
 */
export async function plainFileOf({ path }: SeedFile, folder: string): Promise<string> {
  if (!COMPRESSED.test(path) && encodingOf(await beginningOf(path)) === null) return path
  const copy = join(folder, basename(path).replace(COMPRESSED, ''))
  await mkdir(dirname(copy), { recursive: true })
  const steps = [
    createReadStream(path),
    ...(COMPRESSED.test(path) ? [createGunzip()] : []),
    asUtf8,
    createWriteStream(copy),
  ]
  await pipeline(steps as NodeJS.ReadWriteStream[])
  return copy
}

const beginningOf = async (path: string): Promise<Buffer> =>
  Buffer.concat(await createReadStream(path, { end: 2 }).toArray())

const MARKS = { efbbbf: 'utf-8', fffe: 'utf-16le', feff: 'utf-16be' }

/** Returns null without a byte order mark. */
const encodingOf = (bytes: Buffer): string | null =>
  Object.entries(MARKS).find(([mark]) => bytes.toString('hex', 0, 3).startsWith(mark))?.[1] ?? null

/** Only UTF-16 is decoded, since a dump in UTF-8 can contain binary values. */
async function* asUtf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer | string> {
  let decoder: InstanceType<typeof TextDecoder> | null = null
  let isFirst = true
  for await (const chunk of chunks) {
    const encoding = isFirst ? encodingOf(chunk) : null
    isFirst = false
    if (encoding?.startsWith('utf-16')) decoder = new TextDecoder(encoding)
    yield decoder?.decode(chunk, { stream: true }) ?? chunk.subarray(encoding === null ? 0 : 3)
  }
}
