/** Finds the records, reads their files, and unpacks their databases. Node runs this file without a build. */
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { parse } from 'yaml'

export const REPOSITORY = join(import.meta.dirname, '..', '..')

/** A record has this path in the place of `REPOSITORY`. */
export const REPOSITORY_IN_RECORDS = '/faultline-repository'

/** What a record's file says. A plan has these keys under `x-record`. */
export interface RecordFile {
  /** the words after `faultline`, with paths from the top of the repository; absent = it can't be renewed */
  command?: string
  /** what its runs may be, although the tool otherwise refuses that */
  allows?: ('invalid' | 'errored')[]
  /** of a check-up: the description, from the top of the repository; absent = the one that the check-up has read */
  system?: string
  /** of a check-up: what is wrong with the system */
  planted?: string
  /** of a check-up: the ids that it must name */
  weaknesses?: string[]
}

/** @param name such as `raft/leader-crash` */
export const recordPath = (name: string, ending: 'yaml' | 'db.br'): string =>
  join(import.meta.dirname, `${name}.${ending}`)

/** Returns the names of the records in a folder, or of all. A description beside them is not a record. */
export const listRecords = (folder = '*'): string[] =>
  globSync(`${folder}/*.yaml`, { cwd: import.meta.dirname })
    .map((path) => path.replace(/\.yaml$/, ''))
    .filter((name) => !/^system: 1$/m.test(readFileSync(recordPath(name, 'yaml'), 'utf8')))
    .toSorted()

export function readRecordFile(name: string): RecordFile {
  const file = parse(readFileSync(recordPath(name, 'yaml'), 'utf8')) as RecordFile & { 'x-record'?: RecordFile }
  return 'faultline' in file ? { command: `run test/records/${name}.yaml`, ...file['x-record'] } : file
}

/** Writes the database of a record into a folder, as `faultline.db`, and returns its path. */
export function unpackRecord(name: string, folder: string): string {
  const path = join(folder, 'faultline.db')
  writeFileSync(path, brotliDecompressSync(readFileSync(recordPath(name, 'db.br'))))
  return path
}
