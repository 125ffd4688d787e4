/** Drafts a named request for each request of a Postman collection. Its scripts are read, and never run. */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { METHODS } from '../../descriptions/named/sent'
import { dataOf, fieldsOf } from '../data'
import { findingsIn, IMPORTED_MAX, named } from '../imported'
import { secretFor } from '../../descriptions/texts/found-secrets'
import { isOtherServer, mainServerOf, requestOrigin, remoteHostOf } from '../servers'
import type { DraftSource, DraftContent } from '../types'
import { Chain } from './chain'
import { collectionIn, environmentIn, type CollectionItem, itemsOf } from './collection'
import { partsOfUrl } from './sent'
import { renewAccount } from './sign-up'
import { CollectionVariables } from './variables'

const { leftOut: omitted, problems } = message.importers

export const looksLikePostman = (text: string): boolean =>
  /^\s*\{/.test(text) && /"(?:item|values|requests)"\s*:\s*\[/.test(text)

/**
 * Reads a collection, with the environments among the other files. An environment adds nothing by itself.
 * @throws FaultlineError `usage` for a file that can't be read
 */
export function readPostman(source: DraftSource, sources: readonly DraftSource[]): DraftContent | null {
  const file = fieldsOf(dataOf(source))
  const beside = () =>
    sources.filter((one) => one !== source && looksLikePostman(one.text)).map((one) => fieldsOf(dataOf(one)))
  const collection = collectionIn(file)
  if (collection === null) {
    if (Array.isArray(file.requests) && 'order' in file)
      throw new FaultlineError('usage', problems.oldCollection(source.name))
    if (environmentIn(file) === null) return null
    if (!beside().some(collectionIn)) throw new FaultlineError('usage', problems.onlyEnvironment(source.name))
    return { services: [], requests: [], leftOut: [] }
  }
  const variables = new CollectionVariables(
    source.name,
    beside().flatMap((one) => environmentIn(one) ?? []),
  )
  const { items: all, disabled } = itemsOf(source.name, collection)
  const items = all.slice(0, IMPORTED_MAX).map((read) => read())
  const servers = serversOf(items, variables)
  const main = mainServerOf([...servers.values()].map(({ server }) => server))
  const reasons = items.map((item) => reasonToLeaveOut(item, servers.get(item)!, main))
  const drafted = items.filter((_, index) => reasons[index] === null)
  renewAccount(drafted)
  const requests = new Chain(drafted, variables)
    .requests()
    .map((request, index) => ({ ...request, origin: requestOrigin(servers.get(drafted[index]!)!.server, main) }))
  const unknown = [...servers.values()].find(({ server }) => server === main)?.unknown ?? []
  const remote = remoteHostOf(main)
  const labelOf = (item: CollectionItem): string => {
    const { server, unknown: lacking } = servers.get(item)!
    return `${item.name || item.method}${server !== main && lacking.length > 0 ? ` (${lacking.join(', ')})` : ''}`
  }
  const leftOut = [
    ...(unknown.length > 0 ? [omitted.unknownServer(unknown)] : []),
    ...(remote === null ? [] : [omitted.server(remote)]),
    ...named(omitted.disabled, disabled),
    ...(['otherHost', 'unknownHost', 'upload', 'otherMethod'] as const).flatMap((reason) =>
      named(omitted[reason], items.filter((_, index) => reasons[index] === reason).map(labelOf)),
    ),
    ...(all.length > IMPORTED_MAX ? [omitted.unread(all.length - IMPORTED_MAX, IMPORTED_MAX)] : []),
    ...named(omitted.dynamic, [...variables.approximated]),
    ...(drafted.some(({ after }) => after.length > 0) ? [omitted.scripts] : []),
  ]
  return findingsIn(source, requests, leftOut)
}

interface ItemServer {
  server: string
  /** the `{{variables}}` in it that have no value */
  unknown: string[]
}

/** A URL that comes from an answer, such as a `Location`, names no server. */
function serversOf(items: readonly CollectionItem[], variables: CollectionVariables): Map<CollectionItem, ItemServer> {
  const sets = items.flatMap(({ after }) => after.flatMap((script) => [...script.sets]))
  const fromAnswers = new Set(sets.flatMap(([name, value]) => (value === null || 'text' in value ? [] : [name])))
  return new Map(
    items.map((item) => {
      const used = new Set<string>()
      const url = variables.fill(item.url, item, (name) => (fromAnswers.has(name) ? '${kept}' : void used.add(name)))
      const { server } = partsOfUrl(url)
      const unknown = [...used].filter((name) => server.includes(secretFor(name))).map((name) => `{{${name}}}`)
      return [item, { server, unknown }]
    }),
  )
}

function reasonToLeaveOut({ method, body }: CollectionItem, { server, unknown }: ItemServer, main: string) {
  if (!METHODS.includes(method)) return 'otherMethod'
  if (body?.mode === 'file') return 'upload'
  if (!isOtherServer(server, main)) return null
  return unknown.length > 0 ? 'unknownHost' : 'otherHost'
}
