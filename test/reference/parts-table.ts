/** Writes the table of the parts that ship, with the defaults of their settings. */
import { ACCOUNT } from '@shared/descriptions/sections/known-as'
import { shippedParts } from '../../src-main/applications/loading/read-system'
import { code, paragraphs, table } from './markdown'

const HEADS = {
  en: ['`use`', 'nodes', '`settings`', 'also offers'],
  zh: ['`use`', '节点数', '`settings`', '还提供'],
}
/** The page names these once, below the table. */
const COMMON: readonly string[] = ['url', 'password', ...ACCOUNT]

export function partsTable(language: keyof typeof HEADS): string {
  const rows = Object.entries(shippedParts()).map(([name, part]) => {
    const { nodes, settings, offers } = part!.description
    const defaults = Object.entries(settings).map(([key, { text }]) => code(`${key}: ${text}`))
    const offered = Object.keys(offers).filter((key) => !COMMON.includes(key))
    return [code(name), String(nodes.length), defaults.join(', '), offered.map((key) => code(`.${key}`)).join(', ')]
  })
  return paragraphs([table(HEADS[language], rows)])
}
