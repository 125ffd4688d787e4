/** The handbook in the window: its links, its pictures and its search, on the pages that ship. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { marked, type Token } from 'marked'
import { describe, expect, it } from 'vitest'
import type { HandbookPage } from '@shared/api/handbook'
import type { Language } from '@shared/languages/language'
import { handbookHandlers } from '../../../src-main/desktop/handbook'
import { Handbook } from '../../../src-main/files/handbook'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { type Chapter, findSection, parsePage, resolveLink } from '../../../src-renderer/handbook/chapter'
import { type Hit, indexChapters } from '../../../src-renderer/handbook/search'
import { newFolder } from '../../folder'

function shellOf(language: Language, root = inRoot('resources/handbook')) {
  const browsed: string[] = []
  const handlers = handbookHandlers(new Handbook(root), language, async (address) => void browsed.push(address))
  return { handlers, browsed, chapters: (handlers['handbook:pages']({}) as HandbookPage[]).map(parsePage) }
}

const addressesIn = (chapters: readonly Chapter[], type: 'link' | 'image') =>
  chapters.flatMap(({ name, sections }) => {
    const found: { page: string; address: string }[] = []
    const collect = (token: Token): void => {
      if (token.type === type) found.push({ page: name, address: token.href as string })
    }
    void marked.walkTokens(
      sections.flatMap(({ tokens }) => tokens),
      collect,
    )
    return found
  })

const page = (folder: string, name: string, text: string, original: string | null = null): Chapter =>
  parsePage({ folder, name, title: name, text, original })
const marks = ({ excerpt }: Hit): string[] => excerpt.flatMap(({ text, isFound }) => (isFound ? text : []))

describe.each(['en', 'zh'] as const)('the pages in %s', (language) => {
  const { handlers, chapters, browsed } = shellOf(language)
  const names = chapters.map(({ name }) => name)
  const links = addressesIn(chapters, 'link')

  it('have the heading that a link names, unless it is English and the page is translated', () => {
    const places = links.flatMap(({ page, address }) => resolveLink(address, page, names) ?? [])
    const missing = places.filter(({ name, anchor }) => {
      const target = chapters[names.indexOf(name)]!
      if (anchor === undefined || findSection(target, anchor)) return false
      return !findSection(page(target.folder, name, target.original ?? target.text), anchor)
    })
    expect(places.length).toBeGreaterThan(50)
    expect(missing).toEqual([])
  })

  it('show all their pictures', () => {
    const pictures = addressesIn(chapters, 'image')
    expect(pictures).not.toEqual([])
    expect(pictures.filter((one) => handlers['handbook:picture'](one) === null)).toEqual([])
  })

  it('open their own links to the web in the browser, and no other address', async () => {
    const outside = links.find(({ address }) => address.startsWith('https://'))!
    for (const one of [
      outside,
      { ...outside, address: 'https://example.com' },
      links.find(({ address }) => address.endsWith('.md'))!,
    ])
      await handlers['handbook:browse'](one)
    expect(browsed).toEqual([outside.address])
  })

  it('are found by their titles', () => {
    const search = indexChapters(chapters)
    expect(
      chapters.filter(({ name, title }) => !search(title).some((hit) => hit.name === name)).map(({ name }) => name),
    ).toEqual([])
  })
})

it('a package has no screenshots, and no page can read a picture that it does not show', () => {
  const root = join(newFolder(), 'handbook')
  cpSync(inRoot('resources/handbook'), root, { recursive: true })
  const [packaged, source] = [shellOf('en', root), shellOf('en')]
  const shot = addressesIn(packaged.chapters, 'image').find(({ address }) => address.includes('screenshots/'))!
  expect(source.handlers['handbook:picture'](shot)).toMatch(/^data:image\/png;base64,/)
  expect(packaged.handlers['handbook:picture'](shot)).toBeNull()
  expect(source.handlers['handbook:picture']({ ...shot, address: '../../packaging/icon.png' })).toBeNull()
})

it('an English anchor leads to the translated heading only if both pages have the same outline', () => {
  const english = '# Plans\n## Load\n## Load\n'
  expect(findSection(page('guides', 'plans', '# 计划\n## 负载\n## 更多\n', english), 'load-1')?.heading).toBe('更多')
  expect(findSection(page('guides', 'plans', '# 计划\n## 更多\n', english), 'load')).toBeUndefined()
})

describe('the search', () => {
  const text = `# Clients\n## Waiting\n${'Other words. '.repeat(30)}A client has three **retries**. <!-- begin -->\n`
  const search = indexChapters([
    page('evidence', 'measured', text),
    page('reference', 'keys', text),
    page('guides', 'howto', text),
    page('guides', 'chinese', '# 超时\n## 取值\n为每条链路设置超时时间（timeout），再重试。\n## 其他\n超过一小时。\n'),
  ])

  it('ranks guides first, and shows the words that it has found', () => {
    const hits = search('retry thre')
    expect(hits.map(({ name, anchor }) => `${name}#${anchor}`)).toEqual([
      'howto#waiting',
      'keys#waiting',
      'measured#waiting',
    ])
    expect(marks(hits[0]!)).toEqual(['three', 'retries'])
  })

  it('finds Chinese words inside a sentence, also in a question', () => {
    expect(search('设置超时').map((hit) => [hit.heading, marks(hit)])).toEqual([['取值', ['设置超时']]])
    expect(search('如何设置超时')[0]?.heading).toBe('取值')
    expect(search('链 timeout').map(marks)).toEqual([['链', 'timeout']])
  })

  it('finds nothing that no reader sees', () => {
    expect(['begin', 'kubernetes', '数据库', '(*', ''].flatMap(search)).toEqual([])
  })
})
