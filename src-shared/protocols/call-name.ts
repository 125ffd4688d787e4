/** Gives the calls of different requests the same name, although their paths or keys contain different ids. */
import { GRPC_METHOD } from './grpc'

/** Segments with a digit that are part of an API: versions, and a few well-known words. */
const FIXED = /^(?:v\d(?:\.\d+)?(?:(?:alpha|beta)\d*)?|oauth[12]|2fa|s3|ec2|i18n|k8s)$/i
/** Has a digit, an `@` or an escape, is a long hexadecimal word, or is a long token in mixed case. */
const ID = /[\d@%]|^[a-f-]{8,}$|^(?=.*[a-z])(?=(?:.*[A-Z]){5})[\w-]{16,}$/
const HTTP_CALL = /^([A-Z-]+) (\/\S*)( .*)?$/
/** A batch with more different operations is named by the first ones. */
const OPERATIONS_MAX = 3
const SEGMENT_CHARS_MAX = 100
/** a command of Redis with the pattern of its key, such as `HGET user:alice` */
const REDIS_CALL = /^[A-Z.]+(?: [A-Z]+)? [^\s?()]+(?: #\w+)?$/

const NO_WORDS: ReadonlySet<string> = new Set()

/**
 * Returns the name of a recorded call without ids: `GET /orders/7/items` becomes `GET /orders/{id}/items`. The name of
 * an SQL statement or a gRPC call has no values, and stays as it is. So does a name that this function has returned.
 *
 * @param words ids that look like any other word, in lower case: with `alice`, `GET /users/alice` becomes
 *   `GET /users/{id}`, and `GET user:alice` becomes `GET user:*`. The first segment is never taken for one of them
 */
export function callName(request: string, words = NO_WORDS): string {
  const [, method, path, operations = ''] = HTTP_CALL.exec(request) ?? []
  if (path === undefined) return words.size > 0 && REDIS_CALL.test(request) ? withoutWords(request, words) : request
  if (method === GRPC_METHOD) return request
  const named = (segment: string, at: number): string =>
    looksLikeId(segment) || (at > 1 && words.has(segment.toLowerCase())) ? '{id}' : segment
  return `${method} ${path.replace(/[^/]+/g, named)}${operations}`
}

/** Adds the operations of GraphQL or JSON-RPC to the name of an HTTP call: `POST /graphql Gene`, `POST /rpc get+put`. */
export function withOperations(route: string, operations: readonly string[]): string {
  const named = operations.toSorted().slice(0, OPERATIONS_MAX)
  return named.length === 0 ? route : `${route} ${named.join('+')}${operations.length > named.length ? '+…' : ''}`
}

/** Returns the names by which a user can refer to a call. `POST /graphql` stands for all its operations. */
export const namesFor = (name: string): string[] => [...new Set([name, splitOperations(name).route])]

/** Splits the name of an HTTP call into its method with its path, and its operations. */
export function splitOperations(name: string): { route: string; operations: string[] } {
  const [, method, path, operations] = HTTP_CALL.exec(name) ?? []
  if (operations === undefined) return { route: name, operations: [] }
  return { route: `${method} ${path}`, operations: operations.slice(1).split('+') }
}

/** Replaces these words in the pattern of a Redis key, as `keyPattern` does with other values. */
export const withoutWords = (pattern: string, words: ReadonlySet<string>): string =>
  pattern
    .replace(/(?<=[:/|])[^:/| ]+/g, (segment) =>
      words.has(segment.replace(/[{}]/g, '').toLowerCase()) ? '*' : segment,
    )
    .replace(/\*(?:[:/|]\*)+/g, '*')

export const looksLikeId = (segment: string): boolean =>
  segment.length > SEGMENT_CHARS_MAX || (ID.test(segment) && !FIXED.test(segment))
