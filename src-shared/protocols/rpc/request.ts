/**
 * Recognizes the requests of GraphQL and JSON-RPC by what they send, whatever their path is. The load, the tap and the
 * drafts all ask here.
 */
import { type Fields, isFields, jsonOf } from '../../text'
import { graphqlOperations } from './graphql-document'

export type RpcKind = 'GraphQL' | 'JSON-RPC'

export interface RpcRequest {
  kind: RpcKind
  /** the names of its operations, without values. A batch has several, and a stored query may have none */
  operations: string[]
  /** it is GraphQL without a mutation, so it changes nothing */
  isRead: boolean
}

export interface HttpRequestText {
  /** the path with its query */
  target: string
  contentType: string
  body: string
}

/** The keys under which clients send the id of a query that the server has stored. */
const STORED_IDS = ['documentId', 'doc_id', 'queryId', 'id']
const GRAPHQL_KEYS = ['query', 'operationName', 'variables', 'extensions', ...STORED_IDS]
const JSON_RPC_1_KEYS = ['method', 'params', 'id']
const HAS_PARAMETER = /(?:^|&)(?:query|extensions|variables|operationName|documentId|jsonrpc)=/

const NAME = /^[\w.$:/-]{1,60}$/
/** UUIDs, hashes, long numbers, and numbers that are a part of their own, as in `user.7.get`. */
const VALUE =
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?=[a-f]*\d)[\da-f]{12,}|\d{4,}|(?<=^|[.:/-]|[^_]_)\d+(?![a-z\d])/gi
const HASH = /^(?:sha256:)?([\da-f]{8})[\da-f]{24,}$/i

const STORED_READS_MAX = 10_000

/** Remembers the persisted queries that only read. A client sends the document once, and from then on only its hash. */
export class StoredReads {
  private readonly keys = new Set<string>()

  add(sent: Fields): void {
    const key = storedKey(sent)
    if (key !== null && this.keys.size < STORED_READS_MAX) this.keys.add(key)
  }

  has(sent: Fields): boolean {
    return this.keys.has(storedKey(sent) ?? '')
  }
}

/**
 * @param storedReads absent = a persisted query without its document may be a mutation
 * @returns null for any other request
 */
export function recognizeRpc(
  { target, contentType, body }: HttpRequestText,
  storedReads?: StoredReads,
): RpcRequest | null {
  const inAddress = parametersIn(/\?(.*)/s.exec(target)?.[1] ?? '')
  if (/^application\/graphql\s*(?:;|$)/i.test(contentType) && !/^\s*\{\s*"/.test(body))
    return graphqlIn({ ...inAddress, query: body })
  const sent = /^\s*[[{]/.test(body) ? jsonOf(body) : body ? parametersIn(body) : inAddress
  const recognize = (one: Fields): RpcRequest | null =>
    jsonRpcIn(one) ?? graphqlIn(inAddress ? { ...inAddress, ...one } : one, storedReads)
  const calls = [sent].flat().map((one) => (isFields(one) ? recognize(one) : null))
  const known = calls.filter((one) => one !== null)
  if (known.length === 0) return null
  const operations = [...new Set(known.flatMap((one) => one.operations))]
  return { kind: known[0]!.kind, operations, isRead: calls.every((one) => one?.isRead) }
}

function parametersIn(query: string): Fields | null {
  if (!HAS_PARAMETER.test(query)) return null
  const fields: Fields = Object.fromEntries(new URLSearchParams(query))
  return typeof fields.extensions === 'string' ? { ...fields, extensions: jsonOf(fields.extensions) } : fields
}

/** Version 1.0 has no field `jsonrpc`, but exactly three others. */
function jsonRpcIn(sent: Fields): RpcRequest | null {
  const isOld = Array.isArray(sent.params) && 'id' in sent && hasOnly(sent, JSON_RPC_1_KEYS)
  if (typeof sent.method !== 'string' || !('jsonrpc' in sent || isOld)) return null
  return { kind: 'JSON-RPC', operations: withoutValues(sent.method), isRead: false }
}

function graphqlIn(sent: Fields, storedReads?: StoredReads): RpcRequest | null {
  const { query, operationName } = sent
  const all = typeof query === 'string' ? graphqlOperations(query) : []
  if (all.length === 0) {
    const id = storedId(sent)
    if (id === null) return null
    const hash = HASH.exec(id)?.[1]
    const name = operationName ? withoutValues(operationName) : hash ? [`persisted-${hash}`] : []
    return { kind: 'GraphQL', operations: name, isRead: storedReads?.has(sent) ?? false }
  }
  const chosen = all.find(({ name }) => name === operationName)
  const { name, fields } = chosen ?? all[0]!
  const isRead = (chosen ? [chosen] : all).every(({ kind }) => kind !== 'mutation')
  if (isRead) storedReads?.add(sent)
  return { kind: 'GraphQL', operations: withoutValues(name ?? fields[0]), isRead }
}

/** Returns the id of a persisted query; null = the request isn't one. Many other APIs take an `id` too. */
function storedId(sent: Fields): string | null {
  const persisted = isFields(sent.extensions) ? sent.extensions.persistedQuery : null
  if (isFields(persisted)) return String(persisted.sha256Hash)
  const key = STORED_IDS.find((one) => ['string', 'number'].includes(typeof sent[one]))
  if (key === undefined || !hasOnly(sent, GRAPHQL_KEYS)) return null
  const id = String(sent[key])
  const isSure = 'operationName' in sent || id.startsWith('sha256:')
  return isSure || ('variables' in sent && (key !== 'id' || HASH.test(id))) ? id : null
}

/** Only a hash stands for the same document at every service. A document may have several operations. */
function storedKey(sent: Fields): string | null {
  const hash = HASH.exec(storedId(sent) ?? '')?.[0]
  return hash === undefined
    ? null
    : `${hash} ${typeof sent.operationName === 'string' ? sent.operationName : ''}`.slice(0, 200)
}

const hasOnly = (sent: Fields, keys: readonly string[]): boolean => Object.keys(sent).every((key) => keys.includes(key))

const withoutValues = (name: unknown): string[] =>
  typeof name === 'string' && NAME.test(name) ? [name.replace(VALUE, '*')] : []
