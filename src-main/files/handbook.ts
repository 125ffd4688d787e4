/** Finds and reads the pages of the handbook. A page has a name, such as `plans`, that is unique among all folders. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Language } from '@shared/languages/language'
import { nearestWord } from '@shared/yaml/nearest'

/** in the order in which they are listed */
export const handbookFolders = ['guides', 'reference', 'evidence', 'contributors'] as const

export interface Page {
  folder: (typeof handbookFolders)[number]
  name: string
}

/** Pages of earlier releases that are now sections of another page. Their names lead to that page. */
const MERGED_INTO = new Map([
  ['game-days', 'drills'],
  ['etcd', 'clusters'],
  ['telemetry', 'clusters'],
  ['simulator', 'raft'],
  ['elections', 'raft'],
  ['throughput', 'raft'],
  ['macos', 'limits'],
  ['timeout-values', 'timeouts'],
])

/** a row of the index, such as `| [Plans](guides/plans.md) |` */
const INDEX_ROW = /^\| \[[^\]]+\]\((\w+)\/([\w-]+)\.md\)/gm

export class Handbook {
  /** in the order of the index, which is the order in which to read them */
  readonly pages: readonly Page[]

  constructor(private readonly root: string) {
    const rows = readFileSync(join(root, 'README.md'), 'utf8').matchAll(INDEX_ROW)
    this.pages = [...rows].map(([, folder, name]) => ({ folder: folder as Page['folder'], name: name! }))
  }

  get names(): string[] {
    return this.pages.map(({ name }) => name)
  }

  find(name: string): Page | undefined {
    const present = MERGED_INTO.get(name) ?? name
    return this.pages.find((page) => page.name === present)
  }

  /** Returns the name that was probably meant by one that leads to no page. */
  nearest(name: string): string | null {
    const known = [...this.names, ...MERGED_INTO.keys()].sort()
    return known.find((one) => one.startsWith(name)) ?? nearestWord(name, known)
  }

  /** Returns the file of a page in this language, or the English one if it is not translated. */
  fileOf({ folder, name }: Page, language: Language): string {
    const translated = join(this.root, language, folder, `${name}.md`)
    return existsSync(translated) ? translated : join(this.root, folder, `${name}.md`)
  }

  read(page: Page, language: Language): { title: string; text: string } {
    const text = readFileSync(this.fileOf(page, language), 'utf8')
    return { title: /^# (.*)$/m.exec(text)?.[1] ?? '', text }
  }
}
