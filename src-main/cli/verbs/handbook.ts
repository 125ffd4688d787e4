/** `faultline handbook` lists the pages of the handbook, or prints one. */
import { texts } from '@shared/languages'
import { language } from '@shared/languages/language'
import { message } from '@shared/languages/message'
import { Handbook, handbookFolders, type Page } from '../../files/handbook'
import { resourcePath } from '../../lab/processes/paths'
import { definitionList } from '../layout'
import { optionalWord } from '../options'
import type { Output } from '../output'
import { suggesting, usageError } from '../values'
import { verb } from '../verb'

export const handbook = verb({
  example: 'faultline handbook plans | less',
  argument: optionalWord('PAGE', texts.help.verbs.handbook.page, 'page'),
  async run({ argument: wanted, out }) {
    const book = new Handbook(resourcePath('handbook'))
    if (wanted === undefined) return list(book, out)
    const page = find(book, wanted)
    const { title, text } = book.read(page, language)
    out.line(text.trimEnd())
    out.document({ name: page.name, title, text })
  },
})

function list(book: Handbook, out: Output): void {
  const pages = book.pages.map((page) => ({ ...page, title: book.read(page, language).title }))
  const groups = handbookFolders.map((folder) => {
    const rows = pages.filter((page) => page.folder === folder).map(({ name, title }) => [name, title] as const)
    return [texts.commands.handbook.folders[folder], ...definitionList(rows)].join('\n')
  })
  out.line(groups.join('\n\n'))
  out.document({ pages })
}

/** @param wanted a name, or a path as the links between pages have it */
function find(book: Handbook, wanted: string): Page {
  const name = wanted
    .replace(/^.*[\\/]/, '')
    .replace(/\.md$/i, '')
    .toLowerCase()
  const page = book.find(name)
  if (page !== undefined) return page
  const near = book.nearest(name)
  throw usageError(message.commands.handbook.noPage(wanted), suggesting(near, message.commands.handbook.areListed))
}
