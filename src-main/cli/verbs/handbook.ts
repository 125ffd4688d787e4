import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { texts } from '@shared/languages'
import { language } from '@shared/languages/language'
import { message } from '@shared/languages/message'
import { nearestWord } from '@shared/plan/nearest'
import { resourcePath } from '../../engine/processes/paths'
import { aligned } from '../layout'
import { optionalWord } from '../options'
import { suggesting, usageError } from '../values'
import { verb } from '../verb'

const INDEX = 'README'

export const handbook = verb({
  example: 'faultline handbook plans | less',
  argument: optionalWord('PAGE', texts.help.verbs.handbook.page, 'page'),
  async run({ argument: wanted, out }) {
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
      throw usageError(message.commands.handbook.noPage(wanted), suggesting(near, message.commands.handbook.areListed))
    }
    const text = read(page)
    out.line(text.trimEnd())
    out.document({ name: page, title: titleOf(text), text })
  },
})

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
