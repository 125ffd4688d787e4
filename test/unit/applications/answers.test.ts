/** Saving the answer to a question of call by call in a description. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { saveAnswer } from '../../../src-main/applications/loading/answers'
import { systemEntryOf, trustVersion } from '../../../src-main/applications/loading/located'
import { systemPath } from '../../../src-main/applications/loading/read-system'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { folderWith } from '../../folder'
import { DESCRIPTION, QUESTION, withQuestion } from '../../questions'
import { judgeRecord } from '../../records/judged'

const { model } = judgeRecord('call-by-call/ticket-shop')
const HEAD = DESCRIPTION.slice(0, DESCRIPTION.indexOf('requests:'))
const ENTRY = '{ finding: done-twice, effect: "orders.revision", because: "fine" }'

function described(text = DESCRIPTION, system?: string) {
  const folder = folderWith({ 'system.yaml': text })
  const [file, data] = [join(folder, 'system.yaml'), dataFolder({ FAULTLINE_DATA: join(folder, 'data') })]
  const answer = (reason = 'fine', isBug = false, question = QUESTION) =>
    saveAnswer(withQuestion(model, system ?? file), { question, isBug, reason }, data)
  return { file, data, answer, read: () => readFileSync(file, 'utf8') }
}

it.each([
  [
    'in short form',
    'requests:\n  order: POST /orders/${uuid}  # writes\n  # reads\n  home: GET /\n',
    `requests:\n  order:\n    http: POST /orders/\${uuid}  # writes\n    intended:\n      - ${ENTRY}\n  # reads\n  home: GET /\n`,
  ],
  [
    'in short form inside braces',
    'requests: { order: POST /orders, home: GET / }\n',
    `requests: { order: { http: POST /orders, intended: [${ENTRY}] }, home: GET / }\n`,
  ],
  [
    'in braces',
    'requests:\n  order: { http: POST /orders } # writes\n',
    `requests:\n  order: { http: POST /orders, intended: [${ENTRY}] } # writes\n`,
  ],
  [
    'that ends with a text of several lines',
    'requests:\n    order:\n        http: POST /orders\n        body: |\n          a\n\n    home: GET /\n',
    `requests:\n    order:\n        http: POST /orders\n        body: |\n          a\n        intended:\n          - ${ENTRY}\n\n    home: GET /\n`,
  ],
  [
    'that ends with a map and a comment',
    'requests:\n  order:\n    http: POST /orders\n    json:\n      a: 1\n  # reads\n  home: GET /\n',
    `requests:\n  order:\n    http: POST /orders\n    json:\n      a: 1\n    intended:\n      - ${ENTRY}\n  # reads\n  home: GET /\n`,
  ],
  [
    'with another entry',
    'requests:\n  order:\n    intended:\n    - finding: lost # mail\n      because: ok\n    http: POST /orders\n',
    `requests:\n  order:\n    intended:\n    - finding: lost # mail\n      because: ok\n    - ${ENTRY}\n    http: POST /orders\n`,
  ],
])('adds the entry to a request %s, and keeps the rest', (_, before, after) => {
  for (const lineEnd of ['\n', '\r\n']) {
    const { answer, read } = described((HEAD + before).replaceAll('\n', lineEnd))
    answer()
    expect(read()).toBe((HEAD + after).replaceAll('\n', lineEnd))
  }
})

it('adds the same answer once, and replaces it by another one', () => {
  const { answer, read } = described()
  expect([answer().isChanged, answer(' fine ').isChanged]).toEqual([true, false])
  answer('it is "billed": 1, # or\n2', true)
  expect(read()).toContain('because: "it is \\"billed\\": 1, # or 2", bug: true }')
  answer()
  expect([read().match(/revision/g)!.length, read().includes('bug: true'), answer().isChanged]).toEqual([
    1,
    false,
    false,
  ])
})

it.each([true, false])('leaves a file as trusted as it was: %s', (isTrusted) => {
  const { file, data, answer } = described()
  const entry = () => systemEntryOf(file, '', data)
  if (isTrusted) trustVersion(file, entry().version, data)
  answer()
  expect(entry().isTrusted).toBe(isTrusted)
})

it('does not trust what has changed since the run', () => {
  const { file, data, answer } = described()
  trustVersion(file, systemEntryOf(file, '', data).version, data)
  writeFileSync(file, DESCRIPTION.replace('web.js', 'other.js'))
  answer()
  expect(systemEntryOf(file, '', data).isTrusted).toBe(false)
})

describe('refuses, and leaves the file as it is,', () => {
  it.each([
    ['a request that another one copies', 'order: &same { http: POST /orders }\n  other: *same', /YAML anchor/],
    ['a request that is a copy', 'other: &same { http: POST /orders }\n  order: *same', /YAML anchor/],
    ['a request that is gone', 'home: GET /', /no longer has the request order/],
    ['a description with an error', 'order: { htp: POST / }', /htp/],
  ])('%s', (_, requests, why) => {
    const text = `${HEAD}requests:\n  ${requests}\n`
    const { answer, read } = described(text)
    expect(answer).toThrow(why)
    expect(read()).toBe(text)
  })

  it('an unknown question, and a reason that is empty or too long', () => {
    const { answer, read } = described()
    expect(() => answer('fine', false, 'other')).toThrow(/has no question other/)
    for (const reason of [' ', 'x'.repeat(501)]) expect(() => answer(reason)).toThrow(/needs a reason/)
    expect(read()).toBe(DESCRIPTION)
  })

  it.each(['ticket-shop', systemPath('ticket-shop', '')])('a system that ships (%#)', (system) =>
    expect(described(DESCRIPTION, system).answer).toThrow(/ships with Faultline/),
  )

  it('a file that is gone', () => {
    const { file, answer } = described()
    rmSync(file)
    expect(answer).toThrow(file)
  })
})
