/** No file, pipe or device of a user fills the memory or blocks a command. */
import { execFileSync, spawn } from 'node:child_process'
import { truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readHistory } from '@shared/run/records/history'
import { readInPieces, readFileOrStdin } from '../../../src-main/cli/plan-file'
import { readTextFile } from '../../../src-main/files/text-files'
import { MIB, readInput, textOrNothing, TooLarge } from '../../../src-main/files/read'
import { certificatesOf, rowsOf } from '../../../src-main/load/named/files'
import { newFolder } from '../../folder'

function fileOf(bytes: number): string {
  const file = join(newFolder(), 'file')
  writeFileSync(file, '')
  truncateSync(file, bytes)
  return file
}

function pipe(): string {
  const path = join(newFolder(), 'pipe')
  execFileSync('mkfifo', [path])
  return path
}

const ofRegularFiles = [readTextFile, certificatesOf, (file: string) => rowsOf('user', { file }, ['user'])]

it('a file may be as large as the limit, and no larger', () => {
  for (const bytes of [0, 1, 2 * MIB]) expect(readInput(fileOf(bytes), 2 * MIB).length).toBe(bytes)
  expect(() => readInput(fileOf(2 * MIB + 1), 2 * MIB)).toThrow(TooLarge)
})

it('a file of 20 GB is refused by every reader', () => {
  const file = fileOf(20e9)
  for (const read of [...ofRegularFiles, readFileOrStdin, () => readFileOrStdin(file, 'journal')])
    expect(() => read(file)).toThrow(/is larger than \d+ Mi?B/)
  expect(textOrNothing(file)).toBe('')
})

it('a device without an end is refused, also as a history', () => {
  expect(() => readFileOrStdin('/dev/zero')).toThrow("/dev/zero can't be read: it is larger than 4 MiB.")
  expect(readHistory(readInPieces('/dev/zero'), () => undefined)).toMatchObject({ line: 1 })
})

it('only the command line reads pipes and devices', () => {
  for (const read of ofRegularFiles)
    for (const path of [pipe(), '/dev/zero']) expect(() => read(path)).toThrow('not a file')
})

it('a pipe to which nothing writes is refused', () => {
  expect(() => readFileOrStdin(pipe())).toThrow('it is a pipe to which nothing was written')
})

it('a pipe is read to its end, although its writer pauses', () => {
  const path = pipe()
  spawn('sh', ['-c', '{ printf one; sleep 0.1; printf two; } >"$0"', path], { stdio: 'ignore' })
  expect(readFileOrStdin(path)).toBe('onetwo')
})
