/** Output never replaces an input or a file of the user, and a failed write changes nothing. */
import {
  appendFileSync,
  chmodSync,
  cpSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { readFileOrStdin } from '../../../src-main/cli/plan-file'
import { LIST_FILE } from '../../../src-main/files/ownership'
import type { FilePurpose } from '../../../src-main/files/recognize'
import { saveRecording } from '../../../src-main/files/recording'
import {
  appender,
  areWritable,
  claimNodeFolders,
  createFile,
  replaceFile,
  requireOutput,
  requireOutputFile,
  writeFiles,
  writeOutputFile,
} from '../../../src-main/files/write'
import { newFolder } from '../../folder'

let dir = ''
let notes = ''
beforeEach(() => {
  dir = newFolder()
  notes = ''
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((notes += String(text))))
})
afterEach(() => void vi.restoreAllMocks())

const at = (name: string): string => join(dir, name)
const textOf = (name: string): string => readFileSync(at(name), 'utf8')
const contents = (): Record<string, string> =>
  Object.fromEntries(readdirSync(dir).flatMap((name) => (name === LIST_FILE ? [] : [[name, textOf(name)]])))
const write = (files: Record<string, string>): string[] =>
  writeFiles(dir, 'result', files, { removesOthers: true }).map((path) => basename(path))

function* untilTheDiskIsFull(): Generator<string> {
  yield 'the first half'
  throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC', syscall: 'write' })
}

it('a result replaces the one before, and removes what is left of it', () => {
  write({ 'report.json': 'first', 'traces.jsonl': 'first' })
  requireOutput(dir, 'result', ['report.json'])
  expect(write({ 'report.json': 'second' })).toEqual(['report.json'])
  expect(contents()).toEqual({ 'report.json': 'second' })
  expect(notes).toBe('')
})

describe.each<[string, string, () => void]>([
  ['a file of the user', 'is not known to be', () => writeFileSync(at('a.json'), 'kept')],
  [
    'an edited file',
    'was changed after',
    () => {
      write({ 'a.json': 'ours' })
      writeFileSync(at('a.json'), 'kept')
    },
  ],
  ['a recorded history', 'another Faultline command', () => writeFiles(dir, 'load', { 'a.json': 'kept' })],
  [
    'a read-only file',
    'is read-only',
    () => {
      write({ 'a.json': 'kept' })
      chmodSync(at('a.json'), 0o444)
    },
  ],
  [
    'a symbolic link',
    'is a symbolic link',
    () => {
      symlinkSync(writeFiles(newFolder(), 'result', { 'a.json': 'kept' })[0]!, at('a.json'))
    },
  ],
  ...(
    [
      ['another spelling', () => `${dir}/../${basename(dir)}/./a.json`],
      ['a symbolic link', (other) => (symlinkSync(at('a.json'), other), other)],
      ['a hard link', (other) => (linkSync(at('a.json'), other), other)],
    ] satisfies [string, (other: string) => string][]
  ).map(([how, pathOf]): [string, string, () => void] => [
    `an input that was read through ${how}`,
    'is an input',
    () => {
      write({ 'a.json': 'kept' })
      readFileOrStdin(pathOf(join(newFolder(), 'other')))
    },
  ]),
])('%s', (_, reason, arrange) => {
  beforeEach(() => void arrange())

  it('is refused before the work', () => {
    expect(() => requireOutput(dir, 'result', ['a.json'])).toThrow(
      expect.objectContaining({ code: 'usage', message: expect.stringContaining(reason) }),
    )
  })

  it('stays after the work, whose file gets the same other name each time', () => {
    expect([write({ 'a.json': 'new' }), write({ 'a.json': 'newer' })]).toEqual([['a-2.json'], ['a-2.json']])
    expect(contents()).toEqual({ 'a.json': 'kept', 'a-2.json': 'newer' })
    expect(notes).toContain(reason)
  })

  it('is not removed with an earlier result', () => {
    write({ 'b.json': 'new' })
    expect(textOf('a.json')).toBe('kept')
  })
})

it('a file of the user with the same content is neither copied nor taken over', () => {
  writeFileSync(at('system.yaml'), 'same')
  expect(write({ 'system.yaml': 'same' })).toEqual(['system.yaml'])
  write({ 'system.yaml': 'other' })
  expect(contents()).toEqual({ 'system.yaml': 'same', 'system-2.yaml': 'other' })
})

it('a hard link keeps the old content, and a file with the name of a draft stays', () => {
  write({ 'a.json': 'first' })
  linkSync(at('a.json'), at('backup'))
  writeFileSync(at('a.json.partial'), 'mine')
  write({ 'a.json': 'second' })
  expect(contents()).toEqual({ 'a.json': 'second', backup: 'first', 'a.json.partial': 'mine' })
})

it('a link to nothing is not written through', () => {
  symlinkSync(at('elsewhere'), at('a.json'))
  write({ 'a.json': 'new' })
  expect(createFile(at('a.json'), 'new')).toBe(false)
  expect(readdirSync(dir).toSorted()).toEqual([LIST_FILE, 'a-2.json', 'a.json'])
})

it('a full disk leaves the earlier result whole, and still replaceable', () => {
  write({ 'a.json': 'first', 'b.json': 'first', 'c.json': 'first' })
  const files = { 'a.json': 'second', 'b.json': untilTheDiskIsFull() }
  expect(() => writeFiles(dir, 'result', files, { removesOthers: true })).toThrow('no space left')
  expect(() => replaceFile(at('a.json'), untilTheDiskIsFull())).toThrow('no space left')
  expect(() => createFile(at('d.json'), untilTheDiskIsFull())).toThrow('no space left')
  expect(contents()).toEqual({ 'a.json': 'first', 'b.json': 'first', 'c.json': 'first' })
  expect(areWritable(dir, 'result', ['a.json', 'b.json'])).toBe(true)
})

it('a damaged list makes no file replaceable', () => {
  write({ 'a.json': 'first' })
  writeFileSync(at(LIST_FILE), '<<<<<<< HEAD')
  expect(write({ 'a.json': 'second' })).toEqual(['a-2.json'])
})

describe('a file that the user names', () => {
  const BASELINE = '{\n  "baseline": 1,\n  "plans": []\n}\n'

  it.each([BASELINE, BASELINE.slice(0, -5), ''])('is replaced by a baseline if it is %j', (before) => {
    writeFileSync(at('b.json'), before)
    requireOutputFile(at('b.json'), 'baseline')
    writeOutputFile(at('b.json'), 'baseline', 'new')
    expect([readdirSync(dir), textOf('b.json')]).toEqual([['b.json'], 'new'])
  })

  it('is refused if it is other JSON, or a folder', () => {
    writeFileSync(at('package.json'), '{"name":"x","baseline":1}')
    expect(() => requireOutputFile(at('package.json'), 'baseline')).toThrow('is not known to be')
    expect(() => requireOutputFile(dir, 'baseline')).toThrow('is a folder')
  })

  it('keeps its link and its permissions', () => {
    writeFileSync(at('shared.json'), BASELINE, { mode: 0o600 })
    symlinkSync('shared.json', at('b.json'))
    expect(writeOutputFile(at('b.json'), 'baseline', 'new')).toBe(at('b.json'))
    expect(lstatSync(at('b.json')).isSymbolicLink()).toBe(true)
    expect([textOf('shared.json'), statSync(at('shared.json')).mode & 0o777]).toEqual(['new', 0o600])
  })
})

describe('a recorded history', () => {
  const save = (text: string, isComplete: boolean, path = at('h.jsonl')): string =>
    basename(saveRecording(path, () => [text], { isComplete, spareDir: dir }))

  it('replaces an earlier one only if it is complete', () => {
    expect([save('a', false), save('b', true), save('c', false), save('d', false)]).toEqual([
      'h.jsonl',
      'h.jsonl',
      'h-2.jsonl',
      'h-3.jsonl',
    ])
    expect(contents()).toEqual({ 'h.jsonl': 'b', 'h-2.jsonl': 'c', 'h-3.jsonl': 'd' })
  })

  it('goes to the data folder if its own folder fails', () => {
    writeFileSync(at('gone'), 'a file now')
    expect(() => save('a', true, at('gone/h.jsonl'))).toThrow(
      expect.objectContaining({ remedy: expect.stringContaining(at('histories/h.jsonl')) }),
    )
    expect(textOf('histories/h.jsonl')).toBe('a')
  })
})

describe('a kept cluster', () => {
  it('appends to its own logs, and not to those of the user', () => {
    const line = '{"resourceLogs":[{"scope":{"name":"faultline"}}]}\n'
    writeFileSync(at('logs.jsonl'), 'mine')
    appender(dir, 'logs.jsonl', 'telemetry')(line)
    appender(dir, 'logs.jsonl', 'telemetry')(line)
    expect(contents()).toEqual({ 'logs.jsonl': 'mine', 'logs-2.jsonl': line + line })
  })

  it('takes its own folders again, and none of the user', () => {
    claimNodeFolders(dir, ['n1'], '--keep')
    for (const node of ['n1', 'lb']) {
      mkdirSync(at(node))
      chmodSync(at(node), 0o755)
      writeFileSync(at(`${node}/app.conf`), 'text')
    }
    claimNodeFolders(dir, ['n1'], '--keep')
    expect(() => claimNodeFolders(dir, ['n1', 'lb'], '--keep')).toThrow(at('lb'))
  })
})

/** `earlier` has what Faultline wrote before folders had lists. The long files are cut off. */
describe.each<[string, FilePurpose, string[]]>([
  ['run', 'result', ['report.json', 'report.html', 'history.jsonl', 'traces.jsonl', 'logs.jsonl']],
  ['run', 'prometheus', ['prometheus.yml', 'prometheus-rules.yml']],
  ['gate', 'gate', ['gate.json', 'summary.md', 'junit.xml']],
  ['gate/Tiny', 'result', ['repeat.json', 'report.html']],
  ['mesh', 'export', ['workflow.yaml']],
  ['toolkit', 'export', ['experiment.yaml', 'faults.json', 'faults.py', 'target.yaml']],
  ['load', 'load', ['history.jsonl']],
])('in the folder %s without a list, the files of a %s', (folder, purpose, names) => {
  beforeEach(() => cpSync(join(import.meta.dirname, 'earlier', folder), dir, { recursive: true }))

  it('are replaced', () => {
    expect(names.filter((name) => !areWritable(dir, purpose, [name]))).toEqual([])
  })

  it.each(names)('are told from a %s of the user', (name) => {
    for (const text of ['# Notes\n\n| a |\n|---|\n', '{"client":"c","op":"get","start_ns":1}\n', '<!doctype html>\n']) {
      writeFileSync(at(name), text)
      expect(areWritable(dir, purpose, [name])).toBe(false)
    }
  })
})

it('without a list, a recorded history and a completed target stay', () => {
  for (const folder of ['run', 'toolkit', 'load'])
    cpSync(join(import.meta.dirname, 'earlier', folder), dir, { recursive: true })
  appendFileSync(at('target.yaml'), '  leader: ./leader.sh\n')
  expect(areWritable(dir, 'result', ['history.jsonl'])).toBe(false)
  expect(areWritable(dir, 'export', ['target.yaml'])).toBe(false)
  rmSync(at('report.json'))
  expect(areWritable(dir, 'result', ['traces.jsonl'])).toBe(false)
})
