/** Drafts a named request for each request of a Postman collection. Its scripts are read, and never run. */
import { FaultlineError } from '../../../failure'
import { message } from '../../../languages/message'
import { METHODS } from '../../named/sent'
import { namesIn } from '../../texts/names'
import { dataOf, fieldsOf } from '../data'
import { findingsIn, IMPORTED_MAX, isLocal, named } from '../imported'
import type { DraftSource, Findings } from '../types'
import { Chain } from './chain'
import { collectionIn, environmentIn, type Item, itemsOf } from './collection'
import { partsOfUrl } from './sent'
import { renewAccount } from './sign-up'
import { Variables } from './variables'

const { leftOut: omitted, problems } = message.importers

export const looksLikePostman = (text: string): boolean =>
  /^\s*\{/.test(text) && /"(?:item|values|requests)"\s*:\s*\[/.test(text)

/**
 * Reads a collection, with the environments among the other files. An environment adds nothing by itself.
 * @throws FaultlineError `usage` for a file that can't be read
 */
export function readPostman(source: DraftSource, sources: readonly DraftSource[]): Findings | null {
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
  const variables = new Variables(
    source.name,
    beside().flatMap((one) => environmentIn(one) ?? []),
  )
  const { items: all, disabled } = itemsOf(source.name, collection)
  const items = all.slice(0, IMPORTED_MAX).map((read) => read())
  const servers = new Map(
    items.map((item) => [item, partsOfUrl(variables.fill(item.url, item, () => undefined)).server]),
  )
  const main = mainServerOf([...servers.values()])
  const reasons = items.map((item) => reasonToLeaveOut(item, servers.get(item)!, main))
  const drafted = items.filter((_, index) => reasons[index] === null)
  renewAccount(drafted)
  // `localhost` and `127.0.0.1` with the same port are one service.
  const origins = new Map<string, URL>()
  const requests = new Chain(drafted, variables).requests().map((request, index) => {
    const url = URL.parse(servers.get(drafted[index]!)!)
    if (url === null || !isLocal(url)) return request
    if (!origins.has(url.port)) origins.set(url.port, new URL(url.origin))
    return { ...request, origin: origins.get(url.port)! }
  })
  const unknown = namesIn(main).map((name) => name.replace('env.', ''))
  const leftOut = [
    ...(unknown.length > 0 ? [omitted.unknownServer(unknown)] : []),
    ...(unknown.length === 0 && URL.canParse(main) && !isLocal(new URL(main))
      ? [omitted.server(new URL(main).host)]
      : []),
    ...named(omitted.disabled, disabled),
    ...(['otherHost', 'upload', 'otherMethod'] as const).flatMap((reason) =>
      named(
        omitted[reason],
        items.filter((_, index) => reasons[index] === reason).map(({ name, method }) => name || method),
      ),
    ),
    ...(all.length > IMPORTED_MAX ? [omitted.unread(all.length - IMPORTED_MAX, IMPORTED_MAX)] : []),
    ...named(omitted.dynamic, [...variables.approximated]),
    ...(drafted.some(({ after }) => after.length > 0) ? [omitted.scripts] : []),
  ]
  return findingsIn(source, requests, leftOut)
}

/** Returns the server that gets the most requests. One on this computer goes first. */
function mainServerOf(servers: readonly string[]): string {
  const local = servers.filter((one) => isLocal(URL.parse(one)))
  const groups = Map.groupBy(local.length > 0 ? local : servers.filter(Boolean), (one) => one)
  return [...groups.values()].toSorted((a, b) => b.length - a.length)[0]?.[0] ?? ''
}

function reasonToLeaveOut({ method, body }: Item, server: string, main: string) {
  if (!METHODS.includes(method)) return 'otherMethod'
  if (body?.mode === 'file') return 'upload'
  const isKnown = server !== '' && !server.includes('${')
  return isKnown && server !== main && !isLocal(URL.parse(server)) ? 'otherHost' : null
}
