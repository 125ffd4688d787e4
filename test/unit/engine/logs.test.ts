/** What a message quotes from the log of a process that has failed. */
import { spawnSync } from 'node:child_process'
import { appendFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { logTail } from '../../../src-main/engine/processes/logs'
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

it('quotes the last lines of a log without an error', () => {
  expect(logTail(logWith('one\r\ntwo\r\n\r\nthree\r\nfour\r\n'))).toBe('two | three | four')
})

it('reads only the end of a log that is larger than any string', () => {
  const file = logWith('')
  truncateSync(file, 600e6) // takes no space on the disk
  appendFileSync(file, '\nthe reason\n')
  expect(logTail(file, 1)).toBe('the reason')
})
