/** In the lists of plans and scenarios, a file that can't be used is reported with the reason, and the others stay. */
import { execFileSync } from 'node:child_process'
import { chmodSync, cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeEach, describe, expect, it } from 'vitest'
import { bundledPlans, SAMPLE_PLAN } from '../../../src-main/plans/plan-files'
import { scenarios } from '../../../src-main/studies/scenarios/scenario'
import { newFolder } from '../../folder'

const resources = fileURLToPath(new URL('../../../resources', import.meta.url))
let folder: string
beforeEach(() => (folder = newFolder()))

describe('the list of plans', () => {
  const unusable: [string, RegExp, (path: string) => void][] = [
    ['a plan with a syntax error', /^line \d+: /, (path) => writeFileSync(path, 'faultline: 1\ntitle: "open\n')],
    [
      'a plan with errors',
      /^line \d+: .*and \d+ more/,
      (path) => writeFileSync(path, 'faultline: 1\ntitel: x\nphasen: 1\n'),
    ],
    ['an empty file', /empty/, (path) => writeFileSync(path, '')],
    ['a folder with the name of a plan', /not a file/, (path) => mkdirSync(path)],
    [
      'a binary file',
      /not a text file/,
      (path) => writeFileSync(path, Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 1, 2, 0xff])),
    ],
    ['a link to a deleted file', /does not exist/, (path) => symlinkSync(join(folder, 'deleted'), path)],
  ]
  if (process.platform !== 'win32') {
    unusable.push(['a pipe, which would never end', /not a file/, (path) => execFileSync('mkfifo', [path])])
    if (process.getuid?.() !== 0) {
      unusable.push([
        'a file without read permission',
        /no permission/,
        (path) => (writeFileSync(path, ''), chmodSync(path, 0)),
      ])
    }
  }

  it.each(unusable)('reports %s and keeps the others', (_name, reason, make) => {
    cpSync(join(resources, 'plans', 'quick.yaml'), join(folder, 'quick.yaml'))
    make(join(folder, 'bad.yaml'))
    const { found, unreadable } = bundledPlans(folder)
    expect(found.map(({ id }) => id)).toEqual(['quick'])
    expect(unreadable).toEqual([{ file: join(folder, 'bad.yaml'), reason: expect.stringMatching(reason) }])
  })

  it('reports a folder that does not exist', () => {
    const missing = join(folder, 'plans')
    expect(bundledPlans(missing)).toEqual({ found: [], unreadable: [{ file: missing, reason: 'it does not exist' }] })
  })

  it('has all bundled plans, with the sample first', () => {
    const { found, unreadable } = bundledPlans(join(resources, 'plans'))
    expect(unreadable).toEqual([])
    expect(found[0]?.id).toBe(SAMPLE_PLAN)
  })
})

describe('the list of scenarios', () => {
  const good = '01-partial-partition'
  const broken = '02-minority-leader'
  beforeEach(() => {
    for (const id of [good, broken]) cpSync(join(resources, 'scenarios', id), join(folder, id), { recursive: true })
  })

  it.each([
    ['scenario.yaml', 'title: [open'],
    ['scenario.yaml', 'title: x\n'],
    ['plan.yaml', 'faultline: 1\ntitel: x\n'],
    ['plan.yaml', 'faultline: 1\ntitle: x\n'],
    ['plan.yaml', null],
  ])('reports an unusable %s (%j) and keeps the other scenarios', (name, text) => {
    const file = join(folder, broken, name)
    if (text === null) rmSync(file)
    else writeFileSync(file, text)
    const { found, unreadable } = scenarios(folder)
    expect(found.map(({ id }) => id)).toEqual([good])
    expect(unreadable.map((problem) => [basename(problem.file), problem.reason !== ''])).toEqual([[name, true]])
  })
})
