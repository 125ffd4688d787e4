/** Finds and reads the pages of the handbook. A page has a name, such as `plans`, that is unique among all folders. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Language } from '@shared/languages/language'
import { resourcePath } from '../engine/processes/paths'

/** in the order in which they are listed */
export const handbookFolders = ['guides', 'reference', 'evidence', 'contributors'] as const

export interface Page {
  folder: (typeof handbookFolders)[number]
  name: string
}

export class Handbook {
  readonly pages: readonly Page[]

  constructor(private readonly root = resourcePath('handbook')) {
    this.pages = handbookFolders.flatMap((folder) =>
      readdirSync(join(root, folder))
        .filter((file) => file.endsWith('.md'))
        .map((file) => ({ folder, name: basename(file, '.md') })),
    )
  }

  get names(): string[] {
    return this.pages.map(({ name }) => name)
  }

  find(name: string): Page | undefined {
    return this.pages.find((page) => page.name === name)
  }

  /** Returns a page in this language, or in English if it is not translated. */
  read({ folder, name }: Page, language: Language): { title: string; text: string } {
    const translated = join(this.root, language, folder, `${name}.md`)
    const text = readFileSync(existsSync(translated) ? translated : join(this.root, folder, `${name}.md`), 'utf8')
    return { title: /^# (.*)$/m.exec(text)?.[1] ?? '', text }
  }
}
