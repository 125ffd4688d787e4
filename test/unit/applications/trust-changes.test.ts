/** After an edit, the question shows what differs from the list that a person has read. */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterEach, expect, it, vi } from 'vitest'
import type { DisclosedItem, Disclosure } from '@shared/descriptions/disclosure'
import { changesOf, foldingOf } from '@shared/descriptions/disclosure-changes'
import { trustedDescription } from '../../../src-main/cli/trust'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { systemEntryOf, trustVersion } from '../../../src-main/applications/loading/located'
import { newFolder } from '../../folder'

afterEach(() => vi.unstubAllEnvs())

const USE = { nodes: [], settings: {} }
const HEAD = 'system: 1\nname: Orders\nports: [http]\nclient: { write: { http: "PUT /${key}", ok: "^200" } }\n'

function edited() {
  const folder = newFolder()
  vi.stubEnv('FAULTLINE_DATA', join(folder, 'data'))
  const [data, file] = [dataFolder(), join(folder, 'ours.yaml')]
  const entry = (path = file) => systemEntryOf(path, folder, data, USE)
  return {
    ...{ folder, data, file, entry },
    write: (text: string, path = file) => writeFileSync(path, HEAD + text),
    accept: () => trustVersion(file, entry().version, data, USE),
    changes: () =>
      changesOf(entry().lastShown!, entry().runs).flatMap(({ items }) =>
        items.map(({ kind, before, now }) => `${kind} ${(now ?? before)!.name}`),
      ),
  }
}

it('still asks after an edit, and names what is new, changed and removed', () => {
  const { entry, write, accept, changes } = edited()
  write('run: { server: ./server }\nenv: { A: a, B: b, C: c }\n')
  expect(entry().lastShown).toBeNull()
  accept()
  write('run: { server: ./server --debug }\nenv: { A: a, C: c, D: d }\n')
  expect(entry().isTrusted).toBe(false)
  expect(changes()).toEqual(['changed server', 'added D', 'removed B'])
  accept()
  expect(changes()).toEqual([])
})

it('folds nothing that was accepted unseen with --trust', async () => {
  const { file, entry, write, accept, changes } = edited()
  write('run: { server: ./server }\n')
  await trustedDescription(file, true, USE)
  expect(entry().lastShown).toBeNull()
  accept()
  write('run: { server: ./server }\nenv: { UNSEEN: a }\n')
  await trustedDescription(file, true, USE)
  write('run: { server: ./server }\nenv: { UNSEEN: a, NEW: b }\n')
  expect(changes()).toEqual(['added UNSEEN', 'added NEW'])
})

it('shows everything for a copy, and if the record is damaged', () => {
  const { folder, data, entry, write, accept } = edited()
  write('run: { server: ./server }\n')
  accept()
  write('run: { server: ./server }\n', join(folder, 'copy.yaml'))
  expect(entry(join(folder, 'copy.yaml')).lastShown).toBeNull()
  const records = join(data.root, 'trusted-systems')
  for (const damaged of ['[{', '[7]']) {
    writeFileSync(
      join(
        records,
        readdirSync(records).find((name) => name.endsWith('.json'))!,
      ),
      damaged,
    )
    expect(entry().lastShown).toBeNull()
  }
})

const fileWith = (lines: string[]): Disclosure => [{ section: 'files', items: [{ name: 'a.conf', text: '', lines }] }]

it('shows the lines of a file that differ, with two lines around them', () => {
  const [section] = changesOf(fileWith([...'abcdefghij']), fileWith([...'abcdeXghij']))
  const shown = section!.items[0]!.lines.map((line) => ('count' in line ? line.count : `${line.kind} ${line.text}`))
  expect(shown).toEqual([3, 'same d', 'same e', 'removed f', 'added X', 'same g', 'same h', 2])
})

it('the earlier file and the lines that are shown give the new file', () => {
  const lines = fc.array(fc.constantFrom(...'abc'), { maxLength: 30 })
  fc.assert(
    fc.property(lines, lines, (before, now) => {
      const shown = changesOf(fileWith(before), fileWith(now))[0]?.items[0]!.lines
      const rest = [...before]
      const rebuilt = shown?.flatMap((line) => {
        if (line.kind === 'added') return line.text
        const taken = rest.splice(0, line.kind === 'skipped' ? line.count : 1)
        return line.kind === 'removed' ? [] : taken
      })
      expect(rebuilt ?? before).toEqual(now)
    }),
  )
})

it('every item was either read before in its section, or is shown as a change', () => {
  const word = fc.constantFrom('a', 'b')
  const items = fc.array(fc.record({ name: word, text: word, note: word }), { maxLength: 4 })
  const lists = fc.tuple(items, items).map(([commands, env]): Disclosure => [
    { section: 'commands', items: commands },
    { section: 'env', items: env },
  ])
  fc.assert(
    fc.property(lists, lists, (before, now) => {
      for (const [index, { section, items: own }] of now.entries()) {
        const changes = changesOf(before, now).find((one) => one.section === section)?.items ?? []
        const seen: (DisclosedItem | null)[] = [...before[index]!.items, ...changes.map((one) => one.now)]
        expect(seen).toEqual(expect.arrayContaining(own))
      }
    }),
  )
})

it('never folds the access to this computer, and opens the rest if there are no changes to show', () => {
  const host = { section: 'host' as const, items: [] }
  const files = { section: 'files' as const, items: [] }
  const now = [files, host]
  expect(foldingOf(now, [files])).toEqual({ unfolded: [host], folded: [files], startsOpen: false })
  expect(foldingOf(now, [])).toEqual({ unfolded: [host], folded: [files], startsOpen: true })
  expect(foldingOf(now, null)).toMatchObject({ unfolded: now, folded: [] })
})
