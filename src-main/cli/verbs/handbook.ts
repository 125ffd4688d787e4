import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { language } from '@shared/languages/language'
import { nearestWord } from '@shared/plan/nearest'
import { resourcePath } from '../../engine/processes/paths'
import { aligned } from '../summary'
import type { Verb } from '../verb'

const INDEX = 'README'

export const handbook: Verb = {
  name: 'handbook',
  usage: '[PAGE]',
  summary: 'list the pages of the handbook, or print one',
  example: 'faultline handbook plans | less',
  words: [0, 1],
  accepts: ['page'],
  async run({ positionals: [wanted], out }) {
    const pages = handbookPages()
    if (wanted === undefined) {
      const all = pages.map((name) => ({ name, title: titleOf(read(name)) }))
      out.line(aligned(all.map(({ name, title }) => [name, title])).join('\n'))
      out.document({ pages: all })
      return
    }
    const page = wanted
      .replace(/^.*[\\/]/, '')
      .replace(/\.md$/i, '')
      .toLowerCase()
    if (!pages.includes(page)) {
      const near = pages.find((name) => name.startsWith(page)) ?? nearestWord(page, pages)
      throw new FaultlineError(
        'usage',
        `The handbook has no page "${wanted}".`,
        near ? `Did you mean ${near}?` : '`faultline handbook` lists the pages.',
      )
    }
    const text = read(page)
    out.line(text.trimEnd())
    out.document({ name: page, title: titleOf(text), text })
  },
}

export const handbookPages = (): string[] =>
  readdirSync(resourcePath('handbook'))
    .filter((name) => name.endsWith('.md') && name !== `${INDEX}.md`)
    .map((name) => name.replace(/\.md$/, ''))

/** Returns a page in the language of this process, or in English if it is not translated. */
function read(page: string): string {
  const own = resourcePath('handbook', language, `${page}.md`)
  return readFileSync(existsSync(own) ? own : resourcePath('handbook', `${page}.md`), 'utf8')
}

const titleOf = (text: string): string => /^# (.*)$/m.exec(text)?.[1] ?? ''
