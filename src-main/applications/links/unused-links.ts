/** Remembers the links that no request used in the last `system try`, so that a first plan spends no time on them. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { equivalentsOf, withoutAccepted } from '@shared/descriptions/sections/accepted'
import { replaceFile } from '../../files/write'
import type { DataFolder } from '../../lab/processes/paths'
import { versionOf } from '../loading/trust'

export function rememberUnusedLinks(data: DataFolder, file: string, text: string, links: readonly string[]): void {
  const record = recordOf(data, file, withoutAccepted(text))
  mkdirSync(dirname(record), { recursive: true, mode: 0o700 })
  replaceFile(record, links.map((link) => `${link}\n`).join(''))
}

/** Returns null if this text of the description has not been tried. Earlier versions hashed the end of the file too. */
export function unusedLinksOf(data: DataFolder, file: string, text: string): string[] | null {
  for (const equivalent of equivalentsOf(text)) {
    const record = recordOf(data, file, equivalent)
    if (existsSync(record)) return readFileSync(record, 'utf8').split('\n').filter(Boolean)
  }
  return null
}

const recordOf = (data: DataFolder, file: string, text: string): string =>
  join(data.root, 'unused-links', versionOf(file, text))
