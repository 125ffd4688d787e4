/** The planner's document: random edits of text, timeline and forms, and how unsaved changes are kept. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { FaultlineError } from '@shared/failure'
import { addItem, removeValue, setValue } from '@shared/yaml/edit'
import { PlanLibrary } from '../../../src-main/plans/plan-library'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { allDrafts, moveDraft } from '../../../src-renderer/stores/drafts'
import { newFolder } from '../../folder'

const EDITS = 1_000
/** after this many edits the text begins again, since few edits apply to a text that has become invalid */
const EDITS_OF_A_TEXT = 25
const SNIPPETS = [
  '\n',
  '  ',
  '#',
  '"',
  ': ',
  '{',
  '}',
  '[',
  '- { id: x-1, at: 1s, fault: crash, target: any }\n',
  'é',
  '\t',
  '&a',
  '*a',
  '---\n',
  '1e999',
  '',
]
const PATHS = [
  'timeline[0].at',
  'timeline[0].for',
  'timeline[1].at',
  'timeline[0].target',
  'cluster.nodes',
  'cluster.raft.electionTimeout',
  'load.rate',
  'phases.faults',
  'title',
  'expect[0]',
  'nothing.here',
]
const VALUES = ['1s', '250ms', '5', 'leader', '[200ms, 400ms]', '300/s', 'a: b', '"', '']

const place = fc.double({ min: 0, max: 1, noNaN: true })
const anyEdit = fc.oneof(
  fc.record({
    kind: fc.constant('text' as const),
    at: place,
    length: fc.nat(12),
    insert: fc.constantFrom(...SNIPPETS),
  }),
  fc.record({ kind: fc.constant('set' as const), path: fc.constantFrom(...PATHS), value: fc.constantFrom(...VALUES) }),
  fc.record({ kind: fc.constant('remove' as const), path: fc.constantFrom(...PATHS) }),
  fc.record({
    kind: fc.constant('add' as const),
    item: fc.constantFrom('{ id: new-1, at: 3s, fault: pause, target: follower }', ': ['),
  }),
  fc.record({ kind: fc.constant('undo' as const) }),
  fc.record({ kind: fc.constant('redo' as const) }),
)

const TEXT = 'faultline: 1\ntitle: Mine # kept\n'
let folder: string
let library: PlanLibrary

/** Answers the planner's requests from a real library. */
const answers: Record<
  string,
  (request: { id: string; name: string; text: string; version: string | null }) => unknown
> = {
  'library:read': ({ id }) => library.read(id),
  'library:create': ({ name, text }) => library.create(name, text),
  'library:save': ({ id, text, version }) => library.save(id, text, version),
}

beforeEach(() => {
  folder = newFolder()
  library = new PlanLibrary(folder)
  const kept = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
    removeItem: (key: string) => kept.delete(key),
  })
  vi.stubGlobal('addEventListener', () => {})
  const answer = async (channel: string, request: never): Promise<unknown> => {
    try {
      return { ok: true, value: answers[channel]!(request) }
    } catch (error) {
      const { code, message, remedy } = error as FaultlineError
      return { ok: false, error: { code, message, remedy } }
    }
  }
  vi.stubGlobal('window', { faultline: { call: answer } })
})
afterEach(() => {
  vi.unstubAllGlobals()
})

/** Opens the planner as after a start of the window: only its storage remains. */
async function started() {
  vi.resetModules()
  const { planner } = await import('../../../src-renderer/stores/planner')
  vi.stubGlobal('document', { documentElement: { lang: 'en' }, querySelector: () => null }) // the editor reads the nonce of the page
  await planner.reopen()
  return planner
}

it('survives 1,000 random edits', async () => {
  const planner = await started()
  const sample = readFileSync(inRoot('resources/plans/leader-crash.yaml'), 'utf8')
  for (const [i, edit] of fc.sample(anyEdit, { numRuns: EDITS }).entries()) {
    if (i % EDITS_OF_A_TEXT === 0) planner.openCopy('sample', sample)
    const before = planner.text
    if (edit.kind === 'undo' || edit.kind === 'redo') {
      planner[edit.kind]()
      continue
    }
    if (edit.kind === 'text') {
      const from = Math.floor(edit.at * before.length)
      planner.dispatch(
        planner.state!.update({
          changes: { from, to: Math.min(before.length, from + edit.length), insert: edit.insert },
          userEvent: 'input.paste',
        }),
      )
    } else if (edit.kind === 'set') planner.edit((text) => setValue(text, edit.path, edit.value))
    else if (edit.kind === 'remove') planner.edit((text) => removeValue(text, edit.path))
    else planner.edit((text) => addItem(text, 'timeline', edit.item))
    const after = planner.text
    if (after === before) continue
    planner.undo()
    expect(planner.text).toBe(before)
    planner.redo()
    expect(planner.text).toBe(after)
    expect(allDrafts()[0]?.text).toBe(after)
  }
})

it('every change can be undone, however many there are', async () => {
  const planner = await started()
  planner.openCopy('mine', TEXT)
  for (let i = 0; i < 500; i++) planner.edit((text) => setValue(text, 'seed', `${i}`))
  while (planner.canUndo) planner.undo()
  expect(planner.text).toBe(TEXT)
})

const longer = (text: string) => setValue(text, 'phases.faults', '40s')

it('unsaved changes survive a restart, and Undo leads back to the saved text', async () => {
  const { id } = library.create('mine', TEXT)
  const planner = await started()
  await planner.open(id)
  planner.edit(longer)
  const again = await started()
  expect(again.text).toContain('faults: 40s')
  again.undo()
  expect([again.text, again.isChanged]).toEqual([TEXT, false])
})

it('a file that another program has changed is not overwritten, even after a restart', async () => {
  const { id } = library.create('mine', TEXT)
  const planner = await started()
  await planner.open(id)
  planner.edit(longer)
  writeFileSync(join(folder, id), `${TEXT}seed: 7\n`)
  const again = await started()
  expect([await again.save(), again.failure?.code]).toEqual([false, 'busy'])
  expect(library.read(id).text).toContain('seed: 7')

  const own = again.text
  await again.reload()
  expect([again.text, again.isChanged, again.failure]).toEqual([`${TEXT}seed: 7\n`, false, null])
  again.undo()
  expect(again.text).toBe(own)
})

it('a file keeps its line ends', async () => {
  const windows = TEXT.replaceAll('\n', '\r\n')
  const { id } = library.create('mine', windows)
  const planner = await started()
  await planner.open(id)
  expect(planner.isChanged).toBe(false)
  planner.edit((text) => setValue(text, 'title', 'Yours'))
  await planner.save()
  expect([library.read(id).text, planner.isChanged]).toEqual([windows.replace('Mine', 'Yours'), false])
})

it('text that was typed just before the planner closes is kept', async () => {
  const planner = await started()
  vi.useFakeTimers()
  planner.openCopy('mine', TEXT)
  planner.dispatch(planner.state!.update({ changes: { from: 0, insert: '# typed\n' }, userEvent: 'input.type' }))
  planner.close()
  vi.runAllTimers()
  vi.useRealTimers()
  expect(allDrafts()[0]?.text).toBe(`# typed\n${TEXT}`)
})

it('an example is kept only if it was changed, and no unsaved plan is ever dropped', async () => {
  const planner = await started()
  for (let i = 0; i < 30; i++) {
    planner.openExample('looked at', TEXT)
    planner.openExample(`changed ${i}`, TEXT)
    planner.edit(longer)
  }
  planner.close()
  expect(allDrafts().map(({ name }) => name)).toEqual(Array.from({ length: 30 }, (_, i) => `changed ${29 - i}`))
})

it('unsaved changes follow a renamed plan, and are not those of a new plan with the old name', async () => {
  const { id } = library.create('mine', TEXT)
  const planner = await started()
  await planner.open(id)
  planner.edit(longer)
  planner.close()
  const renamed = library.rename(id, 'yours')
  moveDraft(id, renamed.id)
  await planner.open(library.create('mine', TEXT).id)
  expect(planner.text).toBe(TEXT)
  await planner.open(renamed.id)
  expect(planner.text).toContain('faults: 40s')
})

it('a dialog leaves the plan as it was that is open in the planner', async () => {
  const planner = await started()
  planner.openCopy('mine', TEXT)
  const close = planner.openInDialog('other', 'faultline: 1\n')
  planner.edit(longer)
  close()
  await planner.reopen()
  expect([planner.text, allDrafts().length]).toEqual([TEXT, 1])
})

it('a removed fault takes only its own expectations along, also while the text has errors', async () => {
  const planner = await started()
  const about = '  - { metric: recovery, fault: crash-1, is: "<= 2s" }\n'
  const own = `${TEXT}timeline:\n  - { id: crash-1, at: 1s, for: 2s, fault: crash, target: leader }\nexpect:\n${about}  - { metric: linearizable, is: "ok" }\n`
  planner.openCopy('Mine', own)
  expect(planner.isValid).toBe(true)
  planner.change(own.replace('expect:\n', 'expect:\n  - { metric: elections, is: "maybe" }\n'))
  expect(planner.isValid).toBe(false)
  expect(planner.removeFault('timeline[0]', 'crash-1')).toBe(true)
  expect(planner.text).toContain('elections')
  expect(planner.text).toContain('linearizable')
  expect(planner.text).not.toContain('crash-1')
})

it('a new plan is saved under its title, and a dropped file keeps its name', async () => {
  const planner = await started()
  planner.openNew()
  planner.edit((text) => setValue(text, 'title', 'Slow, then down'))
  await planner.save()
  expect(planner.file?.id).toBe('slow-then-down.yaml')
  planner.openCopy('from mail', TEXT)
  planner.edit((text) => setValue(text, 'title', 'Another title'))
  expect(planner.name).toBe('from mail')
})
