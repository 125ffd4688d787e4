import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { logError, loggedErrors } from '../../../src-main/lab/processes/error-log'
import { root } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

function logged(error: unknown) {
  const folder = newFolder()
  logError('engine', error, folder)
  expect(readFileSync(join(folder, 'errors.log'), 'utf8')).not.toMatch(/hunter2|mallory/)
  return loggedErrors(folder)[0]!
}

it('keeps the ids of an expected failure and the code of the system, but no value', () => {
  const text = message.reading.cannotWrite('/home/mallory', "ENOSPC: no space left, write '/home/mallory/hunter2'")
  const { what } = logged(new FaultlineError('missing', message.grammar.sentences([text, 'hunter2'])))
  expect(what).toEqual(['reading.cannotWrite', 'ENOSPC'])
})

it('keeps the kind and the place of an internal error', () => {
  const { what, stack } = logged(new TypeError("Cannot read properties of undefined (reading 'hunter2')"))
  expect(what).toEqual(['TypeError', 'Cannot read properties of undefined'])
  expect(stack[0]).toMatch(/^test\/unit\/engine\/error-log\.test\.ts:\d+:\d+$/)
})

it.each([
  ['a text', 'password=hunter2'],
  ['an object', { password: 'hunter2' }],
  ['a name and a code', Object.assign(new Error(), { name: 'mallory', code: 'hunter2' })],
  ['a message that looks like a call', new Error(`title:\n    at hunter2 (${root}/mallory.yaml:1:1)`)],
  ['a call in a file of the user', Object.assign(new Error(), { stack: '    at hunter2 (/home/mallory/a.js:1:1)' })],
])('keeps nothing of %s', (_what, error) => expect(logged(error).what).toEqual([]))

it('stays small, and keeps the newest errors', () => {
  const folder = newFolder()
  for (let count = 0; count < 4_000; count++) logError('window', 'EPIPE', folder)
  logError('window', 'ENOSPC', folder)
  expect(readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)).toBeLessThan(270_000)
  expect(loggedErrors(folder).at(-1)?.what).toEqual(['ENOSPC'])
})

it('creates no data folder', () => {
  const folder = join(newFolder(), 'data')
  logError('command line', 'EPIPE', folder)
  expect([existsSync(folder), loggedErrors(folder)]).toEqual([false, []])
})
