import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { PlanLibrary } from '../../../src-main/plans/plan-library'
import { newFolder } from '../../folder'

const TEXT = 'faultline: 1\ntitle: Mine # kept\n'
let root: string
let library: PlanLibrary

beforeEach(() => {
  root = newFolder()
  library = new PlanLibrary(join(root, 'plans'))
})

it('a new plan gets a name of its own and keeps its text to the byte', () => {
  const first = library.create('Größter Ausfall!', TEXT)
  const second = library.create('Größter Ausfall!', TEXT)
  expect([first.id, second.id]).toEqual(['größter-ausfall.yaml', 'größter-ausfall-2.yaml'])
  expect(library.read(first.id).text).toBe(TEXT)
  expect(library.list().map(({ title }) => title)).toEqual(['Mine', 'Mine'])
})

it('a file that another program changed is overwritten only on demand', () => {
  const { id, version } = library.create('mine', TEXT)
  writeFileSync(join(root, 'plans', id), `${TEXT}seed: 7\n`)
  expect(() => library.save(id, 'faultline: 1\n', version)).toThrow(/changed by another program/)
  expect(library.read(id).text).toContain('seed: 7')
  expect(library.save(id, TEXT, null).text).toBe(TEXT)
})

it('a deleted plan can be restored', () => {
  const { id } = library.create('mine', TEXT)
  library.remove(id)
  expect(library.list()).toEqual([])
  expect(library.restore(id).text).toBe(TEXT)
})

it('an opened file stays where it is, also when it is removed from the list', () => {
  const path = join(root, 'elsewhere.yaml')
  writeFileSync(path, TEXT)
  const { id } = library.open(path)
  expect(library.list()).toMatchObject([{ id, outside: path }])
  library.save(id, `${TEXT}# changed\n`, null)
  expect(readFileSync(path, 'utf8')).toContain('# changed')
  library.remove(id)
  expect(library.list()).toEqual([])
  expect(existsSync(path)).toBe(true)
})

it.each(['../../secret.yaml', '/etc/passwd', 'x.txt', ''])('the id "%s" leads to no file', (id) => {
  expect(() => library.read(id)).toThrow(/There is no plan/)
})

it('a plan with errors and a file that is no text are listed', () => {
  library.create('broken', 'faultline: [')
  const { id } = library.create('binary', TEXT)
  writeFileSync(join(root, 'plans', id), 'a\0b')
  expect(
    library
      .list()
      .map(({ name, errors, unreadable }) => [name, errors > 0, unreadable !== null])
      .toSorted(),
  ).toEqual([
    ['binary', false, true],
    ['broken', true, false],
  ])
})

it.each(['latin1', 'utf16le'] as const)(
  'a file in another encoding (%s) is shown and saved with all its letters',
  (encoding) => {
    const path = join(root, 'elsewhere.yaml')
    const text = TEXT.replace('Mine', 'Müde Knoten')
    writeFileSync(path, Buffer.from(text, encoding))
    const opened = library.open(path)
    expect(opened).toMatchObject({ text, title: 'Müde Knoten' })
    library.save(opened.id, `${opened.text}seed: 7\n`, opened.version)
    expect(readFileSync(path, 'utf8')).toBe(`${text}seed: 7\n`)
  },
)

it('a file whose letters are uncertain is refused, and stays as it is', () => {
  const path = join(root, 'elsewhere.yaml')
  const bytes = Buffer.concat([Buffer.from(TEXT), Buffer.from([0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2])])
  writeFileSync(path, bytes)
  expect(() => library.open(path)).toThrow(/not in UTF-8/)
  expect(readFileSync(path)).toEqual(bytes)
})
