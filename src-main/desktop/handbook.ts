/** Handles the page's requests about the handbook. It reads and opens only what a page of the handbook links to. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, extname, join } from 'node:path'
import type { Handlers } from '@shared/api/contract'
import type { handbookChannels } from '@shared/api/handbook'
import type { Language } from '@shared/languages/language'
import type { Handbook, Page } from '../files/handbook'
import { FILE_TYPES } from './pages'

/** @param browse opens an address in the user's browser */
export function handbookHandlers(
  book: Handbook,
  language: Language,
  browse: (address: string) => Promise<void>,
): Pick<Handlers<'shell'>, keyof typeof handbookChannels> {
  /** Returns the page if it links to this address. */
  function linking(name: string, address: string): Page | undefined {
    const page = book.find(name)
    return page && book.read(page, language).text.includes(`](${address})`) ? page : undefined
  }
  return {
    'handbook:pages': () =>
      book.pages.map((page) => {
        const [own, english] = [book.read(page, language), book.read(page, 'en')]
        return { ...page, ...own, original: own.text === english.text ? null : english.text }
      }),
    'handbook:picture': ({ page: name, address }) => {
      const [page, type] = [linking(name, address), FILE_TYPES[extname(address)]]
      if (!page || !type?.startsWith('image/')) return null
      const path = join(dirname(book.fileOf(page, language)), address)
      return existsSync(path) ? `data:${type};base64,${readFileSync(path, 'base64')}` : null
    },
    'handbook:browse': async ({ page, address }) => {
      if (address.startsWith('https://') && linking(page, address)) await browse(address)
    },
  }
}
