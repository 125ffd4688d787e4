/** The texts in the plans, scenarios and drills that ship exist in each language. Types ensure this for all others. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { texts as english } from '@shared/languages/en'
import { languageNames } from '@shared/languages/language'
import { inRoot } from '../../../src-main/setup/places.mjs'

const languages = Object.keys(languageNames).filter((language) => language !== 'en')

/** Returns the texts for people in a plan, scenario or drill. */
function textsOf(file: string): string[] {
  const {
    title,
    hypothesis,
    drill,
    incident,
    unlike,
    watch = [],
    operator = [],
  } = parse(readFileSync(file, 'utf8'), { logLevel: 'silent' }) as Record<string, never> & {
    watch?: string[]
    operator?: string[]
  }
  const {
    service,
    brief,
    messages = [],
    hints = [],
    cause,
    remedy,
    lesson,
  } = (drill ?? {}) as Record<string, string> & { messages?: { from: string; text: string }[]; hints?: string[] }
  return [
    title,
    hypothesis,
    unlike,
    ...watch,
    ...operator,
    (incident as { what?: string } | undefined)?.what,
    service,
    brief,
    cause,
    remedy,
    lesson,
    ...hints,
    ...messages.flatMap(({ from, text }) => [from, text]),
  ].filter((text): text is string => typeof text === 'string')
}

describe.each(languages)('in languages/%s, the texts of', (language) => {
  it.each(['plans', 'comparisons', 'scenarios', 'drills'])('%s', async (folder) => {
    const { texts: own } = (await import(`../../../src-shared/languages/${language}/index.ts`)) as {
      texts: typeof english
    }
    const files = readdirSync(inRoot('resources', folder), { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.yaml'),
    )
    const texts = files.flatMap((name) => textsOf(join(inRoot('resources', folder), name)))
    expect(texts.length).toBeGreaterThanOrEqual(files.length)
    expect([...new Set(texts)].filter((text) => !Object.hasOwn(own.shipped, text))).toEqual([])
  })
})
