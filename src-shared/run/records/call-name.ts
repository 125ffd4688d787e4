/** Gives the calls of different requests the same name, although their paths contain different ids. */

/** Segments with a digit that are part of an API: versions, and a few well-known words. */
const FIXED = /^(?:v\d(?:\.\d+)?(?:(?:alpha|beta)\d*)?|oauth[12]|2fa|s3|ec2|i18n|k8s)$/i
/** Has a digit, an `@` or an escape, is a long hexadecimal word, or is a long token in mixed case. */
const ID = /[\d@%]|^[a-f-]{8,}$|^(?=.*[a-z])(?=(?:.*[A-Z]){5})[\w-]{16,}$/
const HTTP_CALL = /^([A-Z-]+) (\/.*)$/
const SEGMENT_CHARS_MAX = 100

/**
 * Returns the name of a recorded call without ids: `GET /orders/7/items` becomes `GET /orders/{id}/items`. The name of
 * a statement has no values, and stays as it is. So does a name that this function has returned.
 *
 * An id that is a plain word, as in `/users/alice`, can't be told from the rest of the path.
 */
export function callName(request: string): string {
  const [, method, path] = HTTP_CALL.exec(request) ?? []
  if (path === undefined) return request
  const isId = (segment: string): boolean =>
    segment.length > SEGMENT_CHARS_MAX || (ID.test(segment) && !FIXED.test(segment))
  return `${method} ${path.replace(/[^/]+/g, (segment) => (isId(segment) ? '{id}' : segment))}`
}
