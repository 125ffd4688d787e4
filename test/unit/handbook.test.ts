/**
 * The handbook and the READMEs: every link leads somewhere, and every quoted label or message exists.
 * `cli/commands.test.ts` checks their commands.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { inRoot } from '../../src-main/setup/places.mjs'
import { stepsOf } from '../tutorial'

const SOURCES = ['src-main', 'src-shared', 'src-renderer']

const filesIn = (folder: string, name: RegExp): string[] =>
  readdirSync(inRoot(folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => name.test(file))
    .map((file) => join(folder, file))

const read = (file: string): string => readFileSync(inRoot(file), 'utf8')
const withoutBlocks = (text: string): string => text.replaceAll(/^ *```[\s\S]*?^ *```/gm, '')

const files = [...SOURCES, 'test'].flatMap((folder) => filesIn(folder, /\.(ts|vue|mjs|cjs)$/)).map((file) => `/${file}`)
const handbook = filesIn('resources/handbook', /\.md$/)
const pages = [
  'README.md',
  ...handbook,
  ...[...SOURCES, 'test', 'resources'].flatMap((folder) => filesIn(folder, /(^|[\\/])README\.md$/)),
]

/** Returns the anchors of a page's headings, as GitHub forms them. */
function anchorsOf(text: string): string[] {
  const found: string[] = []
  for (const [, heading = ''] of withoutBlocks(text).matchAll(/^#+ (.*)$/gm)) {
    const anchor = heading
      .toLowerCase()
      .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-')
    const earlier = found.filter((other) => other.replace(/-\d+$/, '') === anchor).length
    found.push(earlier === 0 ? anchor : `${anchor}-${earlier}`)
  }
  return found
}

describe.each([...new Set(pages)])('%s', (page) => {
  const text = withoutBlocks(read(page))

  it('links to existing files and headings', () => {
    const links = [...text.matchAll(/\]\(([^)\s]+)[^)]*\)|(?:src|href)="([^"]+)"/g)].map(
      ([, inline, tag]) => inline ?? tag!,
    )
    const broken = links
      .filter((link) => !/^[a-z]+:/.test(link))
      .filter((link) => {
        const [path = '', anchor] = link.split('#')
        const target = path === '' ? page : join(dirname(page), path)
        return !existsSync(inRoot(target)) || (anchor !== undefined && !anchorsOf(read(target)).includes(anchor))
      })
    expect(broken).toEqual([])
  })

  it('names existing files of the project', () => {
    const named = [...text.matchAll(/`((?:src-main|src-shared|src-renderer|test|resources)\/[\w./-]+)`/g)].map(
      ([, path = '']) => path,
    )
    const sources = [...text.matchAll(/`([\w./-]+\.(?:ts|vue|mjs|cjs))`/g)].map(([, path = '']) =>
      path.replace(/^(\.\.?\/)+/, ''),
    )
    expect([
      ...named.filter((path) => !existsSync(inRoot(path))),
      ...sources.filter((path) => !files.some((file) => file.endsWith(`/${path}`))),
    ]).toEqual([])
  })
})

it('the index lists every page', () => {
  const index = read('resources/handbook/README.md')
  const names = handbook.map((page) => relative('resources/handbook', page)).filter((name) => name !== 'README.md')
  expect(names.filter((name) => !index.includes(`](${name})`))).toEqual([])
})

it('the Chinese tutorial has the files and commands of the English one', () => {
  expect(stepsOf('zh/guides/tutorial.md')).toEqual(stepsOf('guides/tutorial.md'))
})

/** The sources as one line of text, with `…` for every part that a program fills in. */
const sources = SOURCES.flatMap((folder) => filesIn(folder, /\.(ts|vue|mjs)$/))
  .map(read)
  .join('\n')
  .replaceAll(/\$\{[^}]*\}|\{\w+\}/g, '…')
  .replaceAll(/\s+/g, ' ')

it('the handbook quotes labels and messages as the product shows them', () => {
  const quotes = handbook.flatMap((page) =>
    [
      ...withoutBlocks(read(page))
        .replaceAll(/`[^`\n]*`/g, '')
        .matchAll(/["“](\p{Lu}[^"”\n]*)["”]/gu),
    ].map(([, quote = '']) => ({ page, quote })),
  )
  expect(quotes.length).toBeGreaterThanOrEqual(5)
  expect(quotes.filter(({ quote }) => !sources.includes(quote))).toEqual([])
})
