/** What is kept of the log of a process, and what a message quotes from it. */
import { spawnSync } from 'node:child_process'
import { appendFileSync, closeSync, openSync, statSync, truncateSync, writeFileSync, writeSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { logTail } from '../../../src-main/lab/processes/logs'
import { CUT_ABOVE_BYTES, cutLogs, readLogEnds, readLogFrom } from '../../../src-main/lab/janitor/log-limit'
import { newFolder } from '../../folder'

function logWith(text: string): string {
  const file = join(newFolder(), 'n1.log')
  writeFileSync(file, text)
  return file
}

it('quotes the error that ended a Node program, not its stack and version', () => {
  const { stderr } = spawnSync(process.execPath, ['-e', 'fs.readFileSync("/no/such/config")'], { encoding: 'utf8' })
  const tail = logTail(logWith(stderr))
  expect(tail).toMatch(/^Error: ENOENT: no such file or directory, open '\/no\/such\/config' \| … \| /)
  expect(tail).not.toMatch(/Node\.js|\bat /)
})

it('quotes the argument that a program has rejected, not the end of its usage', () => {
  const usage = `Usage:\n${'  --level  one of info, error, fatal\n'.repeat(100)}`
  expect(logTail(logWith(`flag provided but not defined: -fast\n${usage}`))).toMatch(/^flag .* -fast \| … \| /)
})

it('quotes the last lines of a log without an error', () => {
  expect(logTail(logWith('one\r\ntwo\r\n\r\nthree\r\nfour\r\n'))).toBe('two | three | four')
})

it('reads only the end of a log that is larger than any string', () => {
  const file = logWith('')
  truncateSync(file, 600e6) // takes no space on the disk
  appendFileSync(file, '\nthe reason\n')
  expect(logTail(file, 1)).toBe('the reason')
})

it.each([0, 100, 300_000, 1_000_000])('leaves a log of %i bytes whole', (size) => {
  const text = Array.from({ length: size / 10 }, (_, index) => `${index}\n`.padStart(10)).join('')
  const file = logWith(text)
  cutLogs(dirname(file))
  expect(readLogEnds(file).toString() === text).toBe(true)
})

it('keeps the start and the end of a log that a process goes on writing, and says how much is missing', () => {
  const file = logWith('the first line\n')
  const handle = openSync(file, 'a')
  for (let turn = 0; turn < 10; turn++) {
    writeSync(handle, `${'x'.repeat(99)}\n`.repeat(30_000))
    writeSync(handle, `turn ${turn}\n`)
    cutLogs(dirname(file))
    expect(statSync(file).size).toBeLessThanOrEqual(CUT_ABOVE_BYTES)
  }
  expect(logTail(file, 1)).toBe('turn 9') // directly after a cut
  writeSync(handle, 'the last line\n')
  closeSync(handle)
  const log = readLogEnds(file).toString()
  expect(log.length).toBeLessThanOrEqual(2 ** 20)
  expect(log.split('\n').filter((line) => !/^x*$/.test(line))).toEqual([
    'the first line',
    '[Faultline cut about 29 MB from this log here]',
    'turn 9',
    'the last line',
  ])
})

it('gives each run on a system its own part of a log, also after the log was cut', () => {
  const file = logWith('first run\n')
  const first = readLogFrom(file, 0)
  appendFileSync(file, `second run\n${`${'x'.repeat(99)}\n`.repeat(50_000)}its end\n`)
  cutLogs(dirname(file))
  const second = readLogFrom(file, first.toByte)
  appendFileSync(file, 'third run\n')
  const lines = ({ text }: { text: Buffer }) =>
    String(text)
      .split('\n')
      .filter((line) => !/^x*$/.test(line))
  expect([first, second, readLogFrom(file, second.toByte)].map(lines)).toEqual([
    ['first run'],
    ['second run', '[Faultline cut about 3.95 MB from this log here]', 'its end'],
    ['third run'],
  ])
})
