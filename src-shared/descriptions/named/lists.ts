/** Reads `lists`: the values and rows from which requests take theirs. */
import { isMap, isScalar, isSeq, type Node } from 'yaml'
import { message } from '../../languages/message'
import { describeValue } from '../../yaml/field'
import { openAnyMap, type PlanMap } from '../../yaml/map'
import { type Source, writtenText } from '../../yaml/source'
import type { ListItem, List } from './request'

/** Whether a list or a kept value can have this name. If not, that is reported. */
export function isFreeName(map: PlanMap, name: string, taken: readonly string[]): boolean {
  const problem = !/^[A-Za-z]\w{0,39}$/.test(name)
    ? message.descriptions.names.notWord(name)
    : taken.includes(name)
      ? message.descriptions.names.takenByPlaceholder(name)
      : null
  if (problem) map.source.error(map.at(name), problem, null, map.keyNode(name))
  return problem === null
}

export function readLists(root: PlanMap, taken: readonly string[]): Record<string, List> {
  const map = root.openMap('lists')
  const names = (map?.keys ?? []).filter((name) => isFreeName(map!, name, taken))
  return Object.fromEntries(names.map((name) => [name, readList(map!, name)]))
}

/** Returns the placeholders of the lists whose items are written in the description. */
export const namesOfLists = (lists: Record<string, List>): string[] =>
  Object.entries(lists).flatMap(([name, list]) =>
    'file' in list ? [] : (columnsOf(list.items[0])?.map((column) => `${name}.${column}`) ?? [name]),
  )

const columnsOf = (item: ListItem | Record<string, ListItem> | undefined): string[] | null =>
  typeof item === 'object' ? Object.keys(item).toSorted() : null

function readList(lists: PlanMap, name: string): List {
  const { source } = lists
  const node = lists.node(name)
  const file = writtenText(node)?.trim()
  if (file) return { file }
  if (!isSeq(node) || node.items.length === 0) {
    source.error(lists.at(name), message.requests.read.notList(describeValue(node)), '[red, green] | users.csv', node)
    return { items: [] }
  }
  const written = lists.items(name)
  const items = written.map(({ path, node: item }) => (isMap(item) ? readRow : readItem)(source, path, item))
  const other = items.findIndex((item) => String(columnsOf(item)) !== String(columnsOf(items[0])))
  if (other !== -1) source.error(written[other]!.path, message.requests.read.otherColumns)
  return { items }
}

function readRow(source: Source, path: string, node: Node | null): Record<string, ListItem> {
  const row = openAnyMap(source, path, node)!
  return Object.fromEntries(row.keys.map((column) => [column, readItem(source, row.at(column), row.node(column))]))
}

/** A number such as `01067` or `1.10` stays the text that it is, since it would change as a number. */
function readItem(source: Source, path: string, node: Node | null): ListItem {
  const written = writtenText(node)
  if (written === null) source.error(path, message.requests.read.notItem(describeValue(node)), null, node)
  const value = isScalar(node) ? node.value : null
  const isTyped = (typeof value === 'boolean' || Number.isFinite(value)) && String(value) === written
  return isTyped ? (value as ListItem) : (written ?? '')
}
