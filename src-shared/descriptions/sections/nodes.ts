/** Reads the keys of a description that say how nodes start. Clusters and services share them. */
import { isMap, isSeq, type Node } from 'yaml'
import { message } from '../../languages/message'
import { describeValue, duration, integer, text } from '../../yaml/field'
import { missing } from '../../yaml/format'
import { openMap, type PlanMap } from '../../yaml/map'
import { type Source, writtenText } from '../../yaml/source'
import { NAME } from '../../services/names'
import type { ByNode, Description, Value } from '../description'
import { CALLER_NAMES } from '../texts/callers'
import { type PlaceholderNames, readText } from '../texts/texts'
import { settingFrom } from './settings'

export const fields = {
  name: text({ help: message.descriptions.help.name, maxLength: 100 }),
  nodes: { ...integer({ help: message.descriptions.help.nodes, min: 1, max: 9 }), initial: 3 },
  readyWithin: {
    ...duration({ help: message.descriptions.help.readyWithin, min: 1_000, max: 600_000, usual: 's' }),
    initial: 60_000,
  },
}

export function readNodes(root: PlanMap, support: readonly string[]): string[] {
  if (isSeq(root.node('nodes'))) return readNames(root, 'nodes', support)
  const ids = Array.from({ length: root.readOr('nodes', fields.nodes) }, (_, index) => `n${index + 1}`)
  const taken = ids.find((id) => support.includes(id))
  if (taken !== undefined) root.source.error('support', message.descriptions.names.takenByNode(taken))
  return ids
}

export function readPorts(root: PlanMap): string[] {
  const ports = root.has('ports') ? readNames(root, 'ports', ['id', 'number', 'dir', 'home', 'key', 'value']) : []
  if (ports.length === 0 && !root.source.isBroken('ports'))
    missing(root, 'ports', message.descriptions.parts.ports, 'ports: [http]')
  return ports
}

/** Reads a list of different names. */
export function readNames(root: PlanMap, key: string, reserved: readonly string[]): string[] {
  const names: string[] = []
  for (const { path, node } of root.items(key)) {
    const name = writtenText(node) ?? ''
    if (!NAME.test(name))
      root.source.error(
        path,
        message.descriptions.names.notName(describeValue(node), message.planFields.node.nameRule),
        null,
        node,
      )
    else if (names.includes(name)) root.source.error(path, message.descriptions.names.givenTwice(name), null, node)
    else if (reserved.includes(name))
      root.source.error(
        path,
        key === 'nodes' ? message.descriptions.names.takenBySupport(name) : message.descriptions.names.reserved(name),
        null,
        node,
      )
    else names.push(name)
  }
  return names
}

export function readChildren(root: PlanMap, run: Description['run']): string[] {
  return root.items('children').flatMap(({ path, node }) => {
    const name = writtenText(node) ?? ''
    if (!/^[\w.+-]+$/.test(name))
      root.source.error(
        path,
        message.descriptions.names.notProgram(describeValue(node)),
        name.split('/').at(-1) || null,
        node,
      )
    else if (Object.hasOwn(run, name))
      root.source.error(path, message.descriptions.names.takenByProcess(name), null, node)
    else return [name]
    return []
  })
}

export function readSettings(root: PlanMap, ports: readonly string[]): Description['settings'] {
  const map = root.openMap('settings')
  return Object.fromEntries(
    (map?.keys ?? []).flatMap((name) => {
      const path = map!.at(name)
      if (!isNewName(name, path, ports, root.source)) return []
      const setting = settingFrom(map!.node(name), (node) => root.source.resolve(node))
      if ('kind' in setting) return [[name, setting]]
      root.source.error(path, setting.problem, setting.suggestion, map!.node(name))
      return []
    }),
  )
}

/** Placeholders name ports, settings and values alike, so each name has one meaning. */
function isNewName(name: string, path: string, taken: readonly string[], source: Source): boolean {
  const isTaken = [...taken, 'id', 'number', 'dir', 'home', 'key', 'value'].includes(name)
  if (!/^[A-Za-z]\w{0,39}$/.test(name)) source.error(path, message.descriptions.names.notWord(name))
  else if (isTaken) source.error(path, message.descriptions.names.takenByPlaceholder(name))
  return !source.isBroken(path)
}

/** Reads how to get each program: a text, or a map that also names a replacement and versions. */
export function readPrograms(root: PlanMap, settings: Description['settings']): Description['programs'] {
  const map = root.openMap('programs')
  const get = text({ help: message.descriptions.help.get, maxLength: 500 })
  const or = text({ help: message.descriptions.help.or, maxLength: 100 })
  return Object.fromEntries(
    (map?.keys ?? []).map((name) => {
      if (!isMap(map!.node(name))) return [name, { get: map!.read(name, get) ?? '', or: null, since: {}, for: [] }]
      const program = map!.map(name, { known: ['get', 'or', 'since', 'for'] })
      const since = readVersions(program.map('since', { known: Object.keys(settings) }), Object.keys(settings))
      const extensions = program.items('for').map(({ node }) => writtenText(node) ?? '')
      return [name, { get: program.read('get', get) ?? '', or: program.readOptional('or', or), since, for: extensions }]
    }),
  )
}

/** Versions are read as written, since `2.10` is not `2.1`. */
function readVersions(map: PlanMap, settings: readonly string[]): Record<string, string> {
  const named = map.keys.filter((setting) => settings.includes(setting))
  return Object.fromEntries(
    named.map((setting) => {
      const version = writtenText(map.node(setting)) ?? ''
      if (!/^\d+(\.\d+)*$/.test(version)) map.source.error(map.at(setting), message.versions.notValid, '2.10')
      return [setting, version]
    }),
  )
}

/** A value can contain the values before it. */
export function readValues(root: PlanMap, names: PlaceholderNames, key = 'values'): Description['values'] {
  const map = root.openMap(key)
  const values: Record<string, Value> = {}
  for (const name of map?.keys ?? []) {
    const path = map!.at(name)
    const known = [...names.known, ...Object.keys(values)]
    if (!isNewName(name, path, names.known, root.source)) continue
    const node = map!.node(name)
    const isJoined = isMap(node) && (node.has('all') || node.has('others'))
    if (key === 'values' && isMap(node) && node.has('callers'))
      values[name] = readForCallers(path, node, { ...names, known })
    else if (isJoined) values[name] = readJoined(path, node, { ...names, known })
    else values[name] = { kind: 'by-node', ...readByNode(path, node, { ...names, known }) }
  }
  return values
}

function readJoined(path: string, node: Node, names: PlaceholderNames): Value {
  const map = openMap(names.source, path, node, { known: ['all', 'others', 'join'] })!
  const isWithItself = map.has('all')
  if (isWithItself && map.has('others')) names.source.error(map.at('others'), message.descriptions.names.allOrOthers)
  return {
    kind: 'joined',
    each: readText(map.at(isWithItself ? 'all' : 'others'), map.node(isWithItself ? 'all' : 'others'), names),
    isWithItself,
    separator: separatorOf(map),
  }
}

function readForCallers(path: string, node: Node, names: PlaceholderNames): Value {
  const map = openMap(names.source, path, node, { known: ['callers', 'join'] })!
  const each = readText(map.at('callers'), map.node('callers'), { ...names, known: [...names.known, ...CALLER_NAMES] })
  return { kind: 'callers', each, separator: separatorOf(map) }
}

const separatorOf = (map: PlanMap): string => (map.has('join') ? (writtenText(map.node('join')) ?? '') : ',')

export function readTexts(
  root: PlanMap,
  key: string,
  names: PlaceholderNames,
  read = readText,
): Record<string, ByNode> {
  const map = root.openMap(key)
  for (const file of key === 'files' ? (map?.keys ?? []) : []) {
    if (/^[\w.-]+$/.test(file) && !/^\.+$/.test(file)) continue
    root.source.error(map!.at(file), message.descriptions.names.notFileName(file), file.split('/').at(-1) || null)
  }
  return Object.fromEntries(
    (map?.keys ?? []).map((name) => [name, readByNode(map!.at(name), map!.node(name), names, read)]),
  )
}

/** Reads one text for all nodes, or a map such as `{ lb: TEXT, else: TEXT }`. */
function readByNode(path: string, node: Node | null, names: PlaceholderNames, read = readText): ByNode {
  if (!isMap(node) || names.nodes.length === 0) return { own: {}, others: read(path, node, names) }
  const map = openMap(names.source, path, node, { known: [...names.nodes, 'else'] })!
  const own = map.keys.filter((id) => id !== 'else').map((id) => [id, read(map.at(id), map.node(id), names)])
  return {
    own: Object.fromEntries(own),
    others: map.has('else') ? read(map.at('else'), map.node('else'), names) : null,
  }
}
