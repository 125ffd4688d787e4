/** Finds what a request asks for beyond its path, since many applications have one path for everything. */
import { graphqlOperations } from '../protocols/rpc/graphql-document'
import { PLACEHOLDER } from '../descriptions/texts/names'
import { keysTo, leavesOf } from './json-leaves'
import type { DraftRequest } from './types'
import { looksRandom } from '../descriptions/texts/words'

export type Asking = Pick<DraftRequest, 'method' | 'path' | 'headers' | 'body'>

export interface DraftOperation {
  /** the one that the service sees: a field or a header can override that of HTTP */
  method: string
  /** of GraphQL or JSON-RPC; the first one names the request */
  procedures: string[]
  /** the values of fields such as `action` */
  actions: string[]
  /** whether it is a query of GraphQL, which only reads */
  isQuery: boolean
}

type Pair = readonly [name: string, value: string]

const OVERRIDE = /^(?:_method|x-(?:http-)?method(?:-override)?)$/i
const ACTION = /^(?:action|method|op|operation|cmd|command|do)$/i
/** In a query, these choose what a script such as `index.php` shows. */
const PAGE = /^(?:page|view|route|controller|module|task)$/i
const WORD = /^[a-z][\w./-]{0,59}$/i
const MULTIPART_FIELD = /; name="([^"\r\n]*)"\r\n(?:[^\r\n]+\r\n){0,3}\r\n([^\r\n]*)/g

export function toDraftOperation({ method, path, headers, body }: Asking): DraftOperation {
  const query = queryOf(path)
  const fields = [...query, ...bodyFields(body)]
  const valuesOf = (pairs: readonly Pair[], wanted: RegExp): string[] =>
    pairs.flatMap(([name, value]) => (wanted.test(name) && WORD.test(value) && !looksRandom(value) ? value : []))
  const documents = fields.flatMap(([name, value]) => (name === 'query' ? value : []))
  const selected = [...documents, body && 'body' in body ? body.body : ''].flatMap((text) =>
    graphqlOperations(text.replace(PLACEHOLDER, '_')),
  )
  const actions = [...valuesOf(fields, ACTION), ...valuesOf(query, PAGE)]
  const isRpc = fields.some(([name]) => name === 'jsonrpc')
  return {
    method: (valuesOf([...Object.entries(headers), ...fields], OVERRIDE)[0] ?? method).toUpperCase(),
    procedures: [
      ...fields.flatMap(([name, value]) => (name === 'operationName' && WORD.test(value) ? value : [])),
      ...selected.flatMap((one) => one.fields),
      ...(isRpc ? actions : []),
    ],
    actions: isRpc ? [] : actions,
    isQuery: selected.length > 0 && selected.every(({ kind }) => kind === 'query'),
  }
}

/** Returns a text that is the same for the repeats of a request with other values. */
export function routeOf(request: Asking): string {
  const { method, procedures, actions } = toDraftOperation(request)
  const path = request.path.split('?')[0]!.replace(PLACEHOLDER, '*')
  const names = queryOf(request.path).map(([name]) => name)
  return [method, path, ...new Set(names.toSorted()), ...new Set([...procedures, ...actions])].join(' ')
}

const queryOf = (path: string): Pair[] => [...new URLSearchParams(/\?(.*)/s.exec(path)?.[1])]

/** Returns the fields of a form, or the values in JSON with their innermost keys. */
export function bodyFields(body: Asking['body']): Pair[] {
  if (body === null) return []
  if ('form' in body)
    return Object.entries(body.form).flatMap(([name, all]) => [all].flat().map((value): Pair => [name, value]))
  // JSON that is sent as a text has placeholders without quotes.
  const text = 'json' in body ? body.json : body.body.replace(PLACEHOLDER, '0')
  const leaves = leavesOf(text)
  if (leaves) return leaves.map((leaf) => [keysTo(leaf).at(-1) ?? '', leaf.value])
  if (!text.startsWith('--')) return [...new URLSearchParams(text)]
  return Array.from(text.matchAll(MULTIPART_FIELD), ([, name, value]) => [name!, value!])
}
