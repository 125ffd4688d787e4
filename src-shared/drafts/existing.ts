/** Finds the drafted requests that a description has already, so that recording twice adds only what is new. */
import { isMap, isScalar, isSeq } from 'yaml'
import { readYaml } from '../yaml/yaml'
import { PLACEHOLDER } from '../descriptions/texts/names'
import { routeOf } from './operation'
import type { DraftRequest } from './types'
import { valuesUsedBy, withValuesRenamed } from './writing'

/** A request of a description, which may have errors. */
export interface Existing {
  name: string
  /** null = it names none */
  to: string | null
  route: string
  keep: Record<string, unknown>
  isWithheld: boolean
}

export function existingIn(text: string): Existing[] {
  const requests = readYaml(text)?.get('requests')
  return (isMap(requests) ? requests.items : []).map(({ key, value }) => {
    const written = plainOf(value)
    const { to, http = written, headers, json, form, body, keep = [], weight } = fieldsIn(written)
    const [, method = 'GET', path = ''] = /^(?:([a-z]+) +)?(.*)$/is.exec(typeof http === 'string' ? http : '')!
    const fields = json ?? form
    const content = fields ? { json: JSON.stringify(fields) } : typeof body === 'string' ? { body } : null
    const kept = typeof keep === 'string' || Array.isArray(keep) ? [keep].flat().map((name) => [name, name]) : null
    const texts = Object.entries(fieldsIn(headers)).map(([name, one]) => [name, String(one)])
    return {
      name: String(key),
      to: typeof to === 'string' ? to : null,
      route: routeOf({ method, path, headers: Object.fromEntries(texts), body: content }),
      keep: kept ? Object.fromEntries(kept) : fieldsIn(keep),
      isWithheld: weight === 0,
    }
  })
}

/** Aliases are not followed. */
function plainOf(node: unknown): unknown {
  if (isMap(node)) return Object.fromEntries(node.items.map(({ key, value }) => [String(key), plainOf(value)]))
  return isSeq(node) ? node.items.map(plainOf) : isScalar(node) ? node.value : null
}

const fieldsIn = (value: unknown): Record<string, unknown> => (typeof value === 'object' ? { ...value } : {})

/**
 * A request exists if one with its route goes to the same service. The new ones then use the values that this one
 * keeps. If it lacks one that they need, the request counts as new.
 *
 * @returns all requests with those names of values, and for each that exists its name in the description
 */
export function matchExisting(
  requests: readonly DraftRequest[],
  existing: readonly Existing[],
  targetOf: (request: DraftRequest) => string | null,
): { requests: DraftRequest[]; known: Map<DraftRequest, string> } {
  const byRoute = Map.groupBy(existing, ({ route }) => route)
  const twins = requests.map((request) =>
    (byRoute.get(routeOf(request)) ?? []).filter(({ to }) => to === null || to === (targetOf(request) ?? to)),
  )
  const added = new Set(requests.filter((_, index) => twins[index]!.length === 0))
  for (;;) {
    const needed = new Set([...added].flatMap(valuesUsedBy))
    const awaited = new Set(Array.from(added, ({ after }) => after))
    const [values, keepers, count] = [new Map<string, string>(), new Set<Existing>(), added.size]
    const names = requests.map((request, index) => {
      if (added.has(request)) return undefined
      const kept = Object.entries(request.keep ?? {}).filter(([name]) => needed.has(name))
      if (kept.length === 0 && !awaited.has(request)) return twins[index]![0]!.name
      // Two values of one kind, such as the accounts of a transfer, need two requests.
      const twin = twins[index]!.find(
        (one) => !one.isWithheld && !keepers.has(one) && kept.every(([, from]) => nameIn(one, from) !== undefined),
      )
      if (!twin) return void added.add(request)
      keepers.add(twin)
      for (const [name, from] of kept) values.set(name, nameIn(twin, from)!)
      return twin.name
    })
    if (added.size > count) continue
    const renamed = withValuesRenamed(requests, values)
    const known = renamed.flatMap((one, index) => (names[index] === undefined ? [] : [[one, names[index]] as const]))
    return { requests: renamed, known: new Map(known) }
  }
}

/** Returns the name under which a request keeps the value in a place. */
function nameIn({ keep }: Existing, from: unknown): string | undefined {
  const placeOf = (one: unknown): string => JSON.stringify(one).replace(PLACEHOLDER, '*')
  return Object.keys(keep).find((name) => placeOf(keep[name]) === placeOf(from))
}
