/** The indexes of the texts follow from the files, so a new file of texts changes no other file by hand. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { languageIndexes, writeLanguageIndexes } from '../../../src-main/setup/languages.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

/** Writes these files and their indexes, and returns the catalogue of one language. */
async function catalogueOf(language: string, files: Record<string, string>): Promise<unknown> {
  const folder = newFolder()
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
  writeLanguageIndexes(folder)
  return ((await import(join(folder, language, 'index.ts'))) as { texts: unknown }).texts
}

it('the indexes in the source are up to date (`npm run build` rewrites them)', () => {
  const folder = inRoot('src-shared', 'languages')
  for (const [path, text] of Object.entries(languageIndexes(folder)))
    expect(readFileSync(join(folder, path), 'utf8'), path).toBe(text)
})

it('a file adds the constant that is named after it, or else all its constants', async () => {
  const catalogue = await catalogueOf('en', {
    'en/name.ts': "export const name = 'English'\n",
    'en/plan-checks.ts': "export const helper = 1\nexport const planChecks = { a: 'A' }\n",
    'en/causes.ts': "export const causeNames = { b: 'B' }\nexport const remedies = { c: 'C' }\n",
    'en/setup.mjs': "export const setup = { d: 'D' }\n",
    'en/window/game-day.ts': "export const gameDay = { e: 'E' }\n",
    'en/empty.ts': '',
    'en/.plan-checks.ts.swp': 'export const stray = 1\n',
  })
  expect(catalogue).toEqual({
    planChecks: { a: 'A' },
    causeNames: { b: 'B' },
    remedies: { c: 'C' },
    setup: { d: 'D' },
    window: { gameDay: { e: 'E' } },
  })
})

it('the files in `shipped` make one table', async () => {
  const catalogue = await catalogueOf('zh', {
    'zh/shipped/drills.ts': "export const drills = { Drill: '演练' }\n",
    'zh/shipped/plans.ts': "export const plans = { Plan: '计划' }\n",
  })
  expect(catalogue).toEqual({ shipped: { Drill: '演练', Plan: '计划' } })
})
