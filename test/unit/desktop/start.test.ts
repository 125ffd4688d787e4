/** The language of a process is fixed when its first module with texts loads. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'

it('the entry point of the app loads none of our modules before it has set the language of the settings', () => {
  const source = readFileSync(inRoot('src-main', 'desktop', 'start.ts'), 'utf8')
  const imported = [...source.matchAll(/^import .* from '(.*)'$/gm)].map(([, name]) => name)
  expect(imported.filter((name) => !/^(node:|electron$)/.test(name!))).toEqual([])
})
