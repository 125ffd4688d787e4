/** `faultline handbook NAME` finds a page for every name that was released, or that a text of the product shows. */
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { Handbook, handbookFolders } from '../../../src-main/files/handbook'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { shownCommands } from '../../shown-commands'

/** Stored results, drafted descriptions and users' notes have these names. Never remove one. */
const RELEASED = `architecture beyond checkup checkup-results clients clusters command-line compare contributing
  description-keys diagnosis drills elections etcd faults faults-measured fidelity gate glossary
  linearizability macos plan-keys plans reports requests scenarios services simulator slos systems
  telemetry throughput tutorial verbs which-timeout window
  call-by-call calls-measured checkup-experiments checkup-weaknesses compose drafts drill-course effects game-days
  limits parts protocols raft start third-parties timeout-values timeouts timeouts-measured
  decisions drill-rules gate-rules nodes plan-sections trust`.split(/\s+/)
const RELEASED_IN_CHINESE = `beyond call-by-call checkup checkup-experiments checkup-weaknesses compare compose drafts
  drills effects faults game-days gate limits parts plans protocols requests services start systems third-parties
  timeout-values timeouts tutorial which-timeout window`.split(/\s+/)

const CHINESE = /\p{Script=Han}/u
const book = new Handbook(inRoot('resources/handbook'))

it.each(RELEASED)('the released name %s leads to a page, which is Chinese if it was', (name) => {
  const page = book.find(name)!
  expect(book.read(page, 'en').title).toMatch(/^[ -~]+$/)
  expect(book.read(page, 'zh').title).toMatch(RELEASED_IN_CHINESE.includes(name) ? CHINESE : /./)
})

it.each([
  ['game-days', 'Game days'],
  ['etcd', 'Real etcd'],
  ['telemetry', 'Traces, logs and Prometheus'],
  ['simulator', 'The simulator'],
  ['elections', 'Elections: time without a leader'],
  ['throughput', 'Throughput compared with etcd'],
  ['macos', 'macOS'],
])('the former page %s is found as the section "%s", and is suggested but not listed', (name, title) => {
  expect(book.read(book.find(name)!, 'en').text).toContain(`\n## ${title}\n`)
  expect(book.nearest(name.slice(0, 3))).toBe(name)
  expect(book.names).not.toContain(name)
})

it('lists every page, and the tutorial first', () => {
  const files = handbookFolders.flatMap((folder) =>
    readdirSync(inRoot('resources/handbook', folder)).map((file) => `${folder}/${file}`),
  )
  expect(book.pages.map(({ folder, name }) => `${folder}/${name}.md`).sort()).toEqual(
    files.filter((file) => file.endsWith('.md')).sort(),
  )
  expect(book.names[0]).toBe('tutorial')
})

it('no two pages have the same name', () => {
  expect(book.names).toEqual([...new Set(book.names)])
})

it('texts name only pages that exist', () => {
  const named = shownCommands().filter(({ words: [verb, page = ''] }) => verb === 'handbook' && /^[a-z]/.test(page))
  expect(named.length).toBeGreaterThanOrEqual(10)
  expect(named.filter(({ words }) => !book.names.includes(words[1]!))).toEqual([])
})
