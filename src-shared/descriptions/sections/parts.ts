/** Reads a service that is a part, such as `use: valkey`. A part is a description of its own. */
import { message } from '../../languages/message'
import { choice, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import { replicaIds } from '../../services/names'
import type { Projects } from '../compose/found'
import { type ByNode, type Description, type Service, serviceOfNodes } from '../description'
import { isFileReference } from '../in-plan'
import { fill, knownNames } from '../texts/placeholders'
import { readText } from '../texts/texts'
import { readAccount } from './accounts'
import { findOwnPart, type OwnParts, type Part } from './own-parts'
import { brokenRules } from './rules'
import { readSeed } from './seed'
import { readSetting, type SettingTexts, settingText, valuesOf } from './settings'

const say = message.services.description

export type { Part }

export interface Parts {
  /** Returns the parts that ship, by name; null = its file has an error. It is called only where a part is needed. */
  (): Readonly<Record<string, Part | null>>
  /** absent = the description has no folder */
  own?: OwnParts
  /** absent = the description has no folder */
  project?: Projects
}

export const withOwnParts = (shipped: Parts, own: OwnParts, project?: Projects): Parts =>
  Object.assign(() => shipped(), { own, ...(project && { project }) })

/** Returns null after reporting a problem. */
export function readPart(name: string, map: PlanMap, whole: Description, parts: Parts): Service | null {
  const found = findPart(map, parts)
  if (!found) return null
  const [partName, part] = found
  const description = renamed(part.description, name)
  readAccount(map, partName, description)
  const given = map.map('settings', { known: Object.keys(description.settings) })
  const known = knownNames({ ports: [], settings: whole.settings, values: {} }).filter((word) =>
    Object.hasOwn(whole.settings, word.split('.')[0]!),
  )
  const names = { source: map.source, nodes: [], known }
  const settings = Object.fromEntries(given.keys.map((key) => [key, readText(given.at(key), given.node(key), names)]))
  const service: Service = {
    ...serviceOfNodes(name, description),
    part: {
      name: partName,
      home: part.home,
      ...(part.own && { own: part.own }),
      offered: Object.keys(description.offers),
      settings,
      seed: readSeed(map, partName, description),
    },
  }
  if (!map.source.isBroken(given.path))
    for (const { key, problem, suggestion } of settingsOfPart(service, whole, {}).problems)
      map.source.error(key === null ? given.path : given.at(key), problem, suggestion)
  return service
}

/** Reads `use`. Returns null after reporting a problem. */
function findPart(map: PlanMap, parts: Parts): [name: string, Part] | null {
  const written = writtenText(map.node('use')) ?? ''
  if (isFileReference(written)) {
    const own = findOwnPart(written, map, parts.own)
    return own && [written, own]
  }
  const all = parts()
  const names = partsByName(all)
  const help = say.help.use
  const inLowerCase = written.toLowerCase()
  const options = [...names.keys()].map((one) => (one === inLowerCase ? written : one))
  const word = map.read('use', options.length > 0 ? choice({ help, options }) : text({ help, maxLength: 60 }))
  if (word === undefined) return null
  const name = names.get(inLowerCase)
  const part = name === undefined ? null : all[name]
  if (!part) map.source.error(map.at('use'), say.partNotHere(word))
  return part ? [name!, part] : null
}

/** Returns the name of each part by all that `use` accepts for it, in lower case: `valkey` for `redis`. */
export function partsByName(all: ReturnType<Parts>): Map<string, string> {
  const own = Object.keys(all)
  const others = own.flatMap((name) => (all[name]?.description.knownAs?.names ?? []).map((other) => [other, name]))
  return new Map([...own.map((name) => [name, name]), ...others].map(([word, name]) => [word!.toLowerCase(), name!]))
}

/**
 * Returns the text of every setting of a part, and what is wrong with them.
 *
 * @param chosen the settings of the whole description, which those of the part may name; absent ones have their default
 */
export function settingsOfPart({ description, part }: Service, whole: Description, chosen: SettingTexts) {
  const defaults = ({ settings }: Description): SettingTexts =>
    Object.fromEntries(Object.entries(settings).map(([name, setting]) => [name, setting.text]))
  const places = [{ id: '', dir: '', ports: {} }]
  const context = { description: whole, home: '', places, settings: { ...defaults(whole), ...chosen } }
  const settings = defaults(description)
  const wrong = Object.entries(part!.settings).flatMap(([key, written]) => {
    const [setting, value] = [description.settings[key]!, fill(written, context, '')]
    const reading = readSetting(key, setting, value)
    if (!reading.ok) return [{ key, problem: reading.message, suggestion: reading.suggestion }]
    settings[key] = settingText(setting, value, reading.value)
    return []
  })
  const broken = brokenRules(description, valuesOf(description.settings, settings), description.nodes.length)
  return {
    settings,
    problems: [...wrong, ...broken.map(({ message: problem }) => ({ key: null, problem, suggestion: null }))],
  }
}

/** Names the nodes of a part after its service: n1 becomes db1. */
function renamed(description: Description, service: string): Description {
  const ids = replicaIds(service, description.nodes.length)
  const idOf = (old: string): string => ids[description.nodes.indexOf(old)] ?? old
  const json = JSON.stringify(description).replace(/\$\{(\w+)\./g, (_, old: string) => `\${${idOf(old)}.`)
  const copy = JSON.parse(json, (key, value: ByNode['own']) =>
    key === 'own' ? Object.fromEntries(Object.entries(value).map(([old, own]) => [idOf(old), own])) : value,
  ) as Description
  return {
    ...copy,
    nodes: ids,
    ready: copy.ready.map((check) => ({ ...check, node: check.node && idOf(check.node) })),
    client: { kind: 'none', node: null, port: description.client.port },
  }
}
