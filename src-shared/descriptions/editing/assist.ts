/** Completion and help for the editor of descriptions. As for plans, keys and values come from the code that reads them. */
import { type Document, isMap } from 'yaml'
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import {
  type Completions,
  completionsIn,
  type Help,
  pathAt,
  type ReadText,
  valuesOfField,
  wordAt,
} from '../../yaml/completion'
import { readYaml } from '../../yaml/yaml'
import { outlineOfDescription } from '../parse'
import type { Parts } from '../sections/parts'
import { helpOfKey } from './key-help'

const { placeholders } = message.ownSystems.help

export function completionsInDescription(text: string, offset: number, parts: Parts): Completions | null {
  const begun = /\$\{([\w.]*)$/.exec(text.slice(Math.max(0, offset - 80), offset))?.[1]
  if (begun !== undefined) return placeholdersAt(text, offset - begun.length, parts)
  const valuesAt = (path: string, { source }: ReadText) => {
    const field = source.values.get(path)
    return field ? valuesOfField(field) : []
  }
  return completionsIn(
    { read: (probed) => outlineOfDescription(probed, parts), valuesAt, helpOf: helpOfKey },
    text,
    offset,
  )
}

/** Returns the help for the key at this position; null = there is none. */
export function helpInDescription(text: string, offset: number, parts: Parts): Help | null {
  const read = outlineOfDescription(text, parts)
  const path = read && pathAt(read.document, offset)
  const help = read && path !== null ? helpOfKey(path, read.source) : null
  return help === null ? null : { ...wordAt(text, offset), path: path!, text: help }
}

/** Returns what can follow `${` in a service: the addresses of the others, its own values, and the settings. */
function placeholdersAt(text: string, from: number, parts: Parts): Completions | null {
  const document = readYaml(text)
  const [section, own] = ((document && pathAt(document, from)) ?? '').split('.')
  if (!document || section !== 'services') return null
  const hasAddress = (name: string): boolean =>
    document.getIn(['services', name, 'port']) !== 'none' && document.getIn(['services', name, 'once']) !== true
  const services = outlineOfDescription(text, parts)?.source.maps.get('services')?.known // with the containers
  const links = (services ?? keysOf(document, 'services'))
    .filter((name) => name !== own && hasAddress(name))
    .flatMap((name): [string, Text][] => [
      [name, placeholders.address(name)],
      [`${name}.host`, placeholders.host(name)],
      [`${name}.port`, placeholders.linkPort(name)],
      [`${name}.url`, placeholders.url(name)],
    ])
  const all: [string, Text][] = [
    ...links,
    ['port', placeholders.port],
    ['dir', placeholders.dir],
    ['home', placeholders.home],
    ...keysOf(document, 'settings').map((name): [string, Text] => [name, message.descriptions.help.setting(name)]),
  ]
  return { from, options: all.map(([label, help]) => ({ label, help, insert: label })) }
}

function keysOf(document: Document, section: string): string[] {
  const map = document.get(section)
  return isMap(map) ? map.items.map(({ key }) => String(key)) : []
}
