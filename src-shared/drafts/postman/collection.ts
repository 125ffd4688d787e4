/** Reads a Postman collection (format 2.0 or 2.1) as a flat list of requests, each with what its folders hand down. */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { type Fields, fieldsOf, isFields, listOf, textOf } from '../data'
import { readScript, type Script } from './scripts'

export type Pairs = [name: string, value: string][]

/** A request as the collection has it. Its texts still have their `{{variables}}`. */
export interface CollectionItem {
  name: string
  method: string
  url: string
  /** the values of `:name` in the path */
  pathValues: Map<string, string>
  headers: Pairs
  body: ItemBody | null
  auth: { type: string; settings: Map<string, string>; isInherited: boolean } | null
  /** those of the collection first, and its own last */
  before: Script[]
  after: Script[]
  /** by name, those of its folders too */
  variables: Variable[]
}

export type ItemBody =
  | { mode: 'raw'; text: string; type: string }
  | { mode: 'urlencoded' | 'formdata'; fields: Pairs }
  | { mode: 'graphql'; query: string; variables: string }
  | { mode: 'file' }

export interface Variable {
  name: string
  value: string
  isSecret: boolean
}

type Inherited = Pick<CollectionItem, 'auth' | 'before' | 'after' | 'variables'>

const FOLDERS_DEEP_MAX = 30
/** The content types that Postman sends for the language of a raw body. */
const RAW_TYPES = new Map([
  ['json', 'application/json'],
  ['xml', 'application/xml'],
  ['html', 'text/html'],
  ['javascript', 'application/javascript'],
])

/** Postman's API wraps what its export writes bare. */
export const collectionIn = (file: Fields): Fields | null =>
  [file, fieldsOf(file.collection)].find(({ item }) => Array.isArray(item)) ?? null

/** Returns the variables of an environment or of globals; null = the file is something else. */
export function environmentIn(file: Fields): Variable[] | null {
  const { values } = isFields(file.environment) ? file.environment : file
  return Array.isArray(values) && values.every((one) => 'key' in fieldsOf(one)) ? variablesOf(values) : null
}

/**
 * @returns the enabled requests in their order, each to be read on demand, and the names of the disabled items
 * @throws FaultlineError `usage` if folders are nested too deeply
 */
export function itemsOf(file: string, collection: Fields): { items: (() => CollectionItem)[]; disabled: string[] } {
  const found = { items: [] as (() => CollectionItem)[], disabled: [] as string[] }
  const add = (entry: Fields, above: Inherited, depth: number): void => {
    if (depth > FOLDERS_DEEP_MAX)
      throw new FaultlineError('usage', message.importers.problems.tooDeep(file, FOLDERS_DEEP_MAX))
    if (!isEnabled(entry)) found.disabled.push(textOf(entry.name))
    else if (Array.isArray(entry.item)) {
      const inherited = inheritedBy(entry, entry.auth, above)
      for (const one of entry.item) add(fieldsOf(one), inherited, depth + 1)
    } else if (entry.request) found.items.push(() => itemOf(entry, above))
  }
  add(collection, { auth: null, before: [], after: [], variables: [] }, 0)
  return found
}

function inheritedBy(entry: Fields, auth: unknown, above: Inherited): Inherited {
  const scriptsOf = (kind: string): Script[] =>
    enabled(entry.event)
      .filter(({ listen }) => listen === kind)
      .map(({ script }) => readScript([fieldsOf(script).exec ?? script].flat().map(textOf).join('\n')))
  const type = textOf(fieldsOf(auth).type)
  const written = fieldsOf(auth)[type]
  // Format 2.0 has an object where 2.1 has a list.
  const settings = Array.isArray(written) ? pairsOf(written) : Object.entries(fieldsOf(written))
  const own = { type, isInherited: false, settings: new Map(settings.map(([name, value]) => [name, textOf(value)])) }
  const inherited = above.auth && { ...above.auth, isInherited: true }
  const variables = variablesOf(entry.variable)
  return {
    auth: type === '' || type === 'inherit' ? inherited : type === 'noauth' ? null : own,
    before: [...above.before, ...scriptsOf('prerequest')],
    after: [...above.after, ...scriptsOf('test')],
    variables: variables.length > 0 ? [...above.variables, ...variables] : above.variables,
  }
}

function itemOf(entry: Fields, above: Inherited): CollectionItem {
  const request = isFields(entry.request) ? entry.request : { url: entry.request }
  const method = textOf(request.method).toUpperCase() || 'GET'
  const isPruned = /^(?:GET|HEAD)$/.test(method) && fieldsOf(entry.protocolProfileBehavior).disableBodyPruning !== true
  const lines = textOf(request.header).split('\n')
  return {
    ...inheritedBy(entry, request.auth, above),
    name: textOf(entry.name),
    method,
    url: urlOf(request.url),
    pathValues: new Map(pairsOf(fieldsOf(request.url).variable)),
    headers: [
      ...pairsOf(request.header),
      ...lines.flatMap((line): Pairs => {
        const [, name, value] = /^([\w-]+):(.*)/.exec(line) ?? []
        return name === undefined ? [] : [[name, value!.trim()]]
      }),
    ],
    body: isPruned || !isEnabled(fieldsOf(request.body)) ? null : bodyOf(fieldsOf(request.body)),
  }
}

/** The parts count if there are any, as in Postman: `raw` can be out of date. */
function urlOf(url: unknown): string {
  const { raw = url, protocol, host, port, path, query } = fieldsOf(url)
  if (host === undefined) return textOf(raw).trim()
  const joined = (parts: unknown, separator: string): string =>
    [parts]
      .flat()
      .map((part) => textOf(fieldsOf(part).value ?? part))
      .join(separator)
  const fields = enabled(query).map(({ key, value }) => `${textOf(key)}${value === null ? '' : `=${textOf(value)}`}`)
  return [
    protocol ? `${textOf(protocol)}://` : '',
    joined(host, '.'),
    port ? `:${textOf(port)}` : '',
    path ? `/${joined(path, '/').replace(/^\//, '')}` : '',
    fields.length > 0 ? `?${fields.join('&')}` : '',
  ].join('')
}

function bodyOf(body: Fields): ItemBody | null {
  const { mode } = body
  if (mode === 'file' || (mode === 'formdata' && enabled(body.formdata).some(({ type }) => type === 'file')))
    return { mode: 'file' }
  if (mode === 'urlencoded' || mode === 'formdata')
    return pairsOf(body[mode]).length > 0 ? { mode, fields: pairsOf(body[mode]) } : null
  if (mode === 'graphql') {
    const { query, variables } = fieldsOf(body.graphql)
    return {
      mode,
      query: textOf(query),
      variables: isFields(variables) ? JSON.stringify(variables) : textOf(variables),
    }
  }
  const type = RAW_TYPES.get(textOf(fieldsOf(fieldsOf(body.options).raw).language)) ?? 'text/plain'
  return mode === 'raw' && textOf(body.raw).trim() !== '' ? { mode, text: textOf(body.raw), type } : null
}

const isEnabled = (entry: Fields): boolean => entry.disabled !== true && entry.enabled !== false

const enabled = (list: unknown): Fields[] => listOf(list).map(fieldsOf).filter(isEnabled)

const pairsOf = (list: unknown): Pairs => variablesOf(list).map(({ name, value }) => [name, value])

const variablesOf = (list: unknown): Variable[] =>
  enabled(list)
    .map(({ key, id, value, type }) => ({ name: textOf(key ?? id), value: textOf(value), isSecret: type === 'secret' }))
    .filter(({ name }) => name !== '')
