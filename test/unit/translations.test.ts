/**
 * Every text that people can see exists in each language. Types ensure this for the catalogue, and these tests for
 * sentences in the code and for texts that ship.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { parse } from 'yaml'
import type { texts as english } from '@shared/languages/en'
import { languageNames } from '@shared/languages/language'
import { catalogue } from '@shared/plan/faults/catalogue'
import { liveMetrics, metrics } from '@shared/plan/metrics'
import { allVerbs } from '../../src-main/cli/verbs'
import { inRoot } from '../../src-main/setup/places.mjs'
import { type SourceText, sourceTexts } from './source-texts'

/** Files whose texts go to logs, to other programs, or to developers. These are in English. */
const ENGLISH_FILES = [
  /^src-main\/(?:burner|node(?!\/http\/admin)|raft|sim(?!\/coverage))\//,
  /^src-main\/workload\/(?!client-programs)/,
  /^src-main\/engine\/(?:telemetry|systems\/links)\//,
  /^src-main\/janitor\/main\.ts/,
  /^src-main\/report\/(?:film\/)?look\.ts/,
  /^src-main\/store\/migrations\.ts/,
  /^src-main\/report\/junit\.ts/,
]

/** Texts that stay as they are. */
const ENGLISH_TEXTS = [
  /^(?:#|faultline: 1\ntitle: Test)/, // a file that is written
  /^\s*(?:(?:SELECT|INSERT|UPDATE|id, comparison,) |\[\.\.\.document|kubectl |curl |sport = |aws awsfis )/, // code, commands, and words to compare
  /^(?:1px solid|not found$|per second$|Vault \(integrated storage\))/, // a style, a page that is missing, a unit
  /^(?:"leader elected"|(?:leader or )?‹1› of followers|\[async, sync\]|faults?: .*)$/, // what to write in a plan
  /^(?:‹1› (?:goes on|begins|ends)|‹1›, exported by Faultline|Observed with Faultline: ‹1›|There is a leader, and Toxiproxy answers|undo all faults)$/, // in an exported experiment
  /^(?:Run it in this folder: chaos run)/, // the same
  /^(?:the body must be \{"add"|The header "Authorization|Unknown path ‹1›\. Use POST|‹1› did not start; it is)/, // answers to HTTP requests
  /^(?:scenario verdicts|recovery table)/, // marks in a page of the handbook
  /^(?:judge: |list of runs: |an object with |This component must|no PDF was requested|the page has no markers|‹1› and ‹2› values: at most)/, // mistakes in the code
  /^(?:the repeat|run ‹1›) was not begun$/, // the same
  /--verdict VERDICT {4}invalid, held/, // a list that is joined in the language
  /^(?:probe|cores|lag|fsync|trip|slowest|silence) ‹1›$/, // names of series
  /^(?:(?:run|comparison) ‹1›: ‹2›\n$|Bearer ‹1›$|(?:faultline|etcd) ‹1›|printf ‹1› |redis-cli -p|‹1› min$)/, // logs, headers, versions, commands
  /^"?‹1›(?: ‹2›)? for ‹\d›"?$|^‹1› over ‹2›$|^‹1›  ‹2› ‹3› on ‹4›$|^at ‹1›: $|^‹1› while ‹2› led$/, // conditions, rules, calls and comments as in a plan
]

/** what is the same in every language: code, markup, options and commands */
const SAME =
  /`[^`]*`|<[^>]*>|--\w[\w-]*(?: [A-Z]+)?|\b(?:faultline|sim) [a-z][^，。）]*|\b(?:when|for|e\.g\.): \w+ \w+/g
const ENGLISH =
  /(?<![\w./=-])[A-Za-z][a-z]+(?:'[a-z]+)? (?:[a-z]{2,}(?![\w=/-])|‹\d+›)|‹\d+›:? [a-z]{3,}(?![\w=/-])|^[A-Z][a-z]+[:.]( |$)/
const isEnglish = (text: string): boolean => ENGLISH.test(text.replaceAll(SAME, ''))

const verbs = await allVerbs()

/** Returns the help of verbs as other languages get it: a line for each text. */
const helpTexts = (): SourceText[] =>
  verbs.flatMap(({ name, help = '', summary }) =>
    [summary, ...help.replaceAll(/\n {20,}|(?<=\S)\n(?=[a-z])/g, ' ').split('\n')].map((text) => ({
      place: `faultline ${name} --help`,
      text,
      isPart: false,
    })),
  )

const languages = Object.keys(languageNames).filter((language) => language !== 'en')

describe.skip.each(languages)('in languages/%s, sentences in the code', (language) => {
  let texts: SourceText[] = []
  let messages: Record<string, string>
  let localized: (text: string) => string

  beforeAll(async () => {
    const help = verbs.map((verb) => verb.help ?? '')
    texts = [
      ...sourceTexts().filter(
        ({ place, text }) =>
          !(place.startsWith('src-main/cli/') && help.some((whole) => whole.split('\n').includes(text))),
      ),
      ...helpTexts(),
    ]
    vi.resetModules() // other files share the modules in English
    vi.stubEnv('FAULTLINE_LANG', language)
    messages = (await import('@shared/languages')).texts.messages as Record<string, string>
    for (const english of Object.keys(messages)) messages[english] = `✓${english.match(/\{\d+\}/g)?.join('✓') ?? ''}✓` // what is still English then has no translation
    localized = (await import('../../src-main/cli/output')).localized
  })
  afterAll(() => {
    vi.resetModules()
    vi.unstubAllEnvs()
  })

  it('have a translation', () => {
    const shown = texts.filter(
      ({ place, text, isPart }) =>
        !isPart &&
        isEnglish(text) &&
        !ENGLISH_FILES.some((file) => file.test(place)) &&
        !ENGLISH_TEXTS.some((pattern) => pattern.test(text)),
    )
    expect(shown.length).toBeGreaterThan(1_000)
    expect(
      shown.filter(({ text }) => isEnglish(localized(text))).map(({ place, text }) => `${place}: ${text}`),
      `add them to src-shared/languages/${language}/messages`,
    ).toEqual([])
  })

  it('have one after a sign', () => {
    const english = Object.keys(messages).find((text) => isEnglish(text) && !text.includes('{'))!
    expect(localized(`  → ${english}`)).toBe('  → ✓✓')
  })

  it('include the words for faults and metrics', () => {
    const faults = catalogue().flatMap(({ help, caution, everyday, parameters }) => [
      help,
      ...everyday,
      ...(caution === null ? [] : [caution]),
      ...parameters.map((parameter) => parameter.help),
    ])
    const all = [...faults, ...[...Object.values(metrics), ...Object.values(liveMetrics)].map(({ help }) => help)]
    expect(
      all.filter((text) => !localized(text).includes('✓')),
      `add them to src-shared/languages/${language}/messages`,
    ).toEqual([])
  })

  it('are as the keys of the translations, of which none is left over', () => {
    const parts = new Set(texts.flatMap(({ text }) => partsOf(text.replaceAll(/‹\d+›/g, '{}'))))
    const isThere = (english: string): boolean =>
      parts.has(english) || parts.has(english.replace(/^\{\} ?| \(\{\}\)$/, '')) // a name before it, or a reason behind it
    expect(
      Object.keys(messages).filter((english) => !isThere(english.replaceAll(/(?:\{\d+\})+/g, '{}'))),
      'remove them, or correct them to what the code says',
    ).toEqual([])
  })

  it('that stay in English are still there', () => {
    expect(ENGLISH_FILES.filter((file) => !texts.some(({ place }) => file.test(place)))).toEqual([])
    expect(ENGLISH_TEXTS.filter((pattern) => !texts.some(({ text }) => pattern.test(text)))).toEqual([])
  })
})

/** Returns the parts of a text that are translated on their own: lines, cells of a table, and sentences. */
function partsOf(text: string): string[] {
  const cells = [text, ...text.split('\n')]
    .flatMap((line) => [line, ...line.split(/ {2,}/)])
    .flatMap((cell) => [cell, cell.replace(/^[^\p{L}\p{N}"“`]\s/u, '')])
  return cells.flatMap((cell) => {
    const sentences = cell.split(/(?<=[.?!])\s+(?=\S)/)
    return [
      cell,
      ...sentences,
      ...sentences.map((_, i) => sentences.slice(i).join(' ')),
      ...sentences.map((_, i) => sentences.slice(0, i + 1).join(' ')),
    ].map((part) => part.trim())
  })
}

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
    const { texts: own } = (await import(`../../src-shared/languages/${language}/index.ts`)) as {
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
