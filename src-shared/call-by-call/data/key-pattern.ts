/** Names a key of Redis without the values in it: `order:17:items` is `order:*:items`. */

const SEGMENTS_MAX = 6
/** `jobs`, `rate-limit`, `userSessions`, `_kombu.binding.celery` or `v2`, but no random token and no hex number */
const NAME =
  /^(?![a-f]{6,}$)(?:[_.{-]{0,2}[A-Za-z][a-z]{0,19}(?:[A-Z][a-z]{2,19}){0,3}(?![A-Za-z])[_}]{0,2}){1,5}$|^v\d$/
/** the words before the value in `celery-task-meta-7f3a` */
const PREFIX = /^(?:(?![a-f]{4,}[_.-])[a-z]{2,20}[_.-]){1,4}/

/** A value that looks like a word, as in `user:alice`, can't be told from a name, and stays. */
export function keyPattern(key: string): string {
  const [first = '', ...rest] = key.split(/([:/|])/, 2 * SEGMENTS_MAX)
  const head = isName(first) ? first : `${(!first.includes('@') && PREFIX.exec(first)?.[0]) || ''}*`
  const tail = rest.map((part, at) => (at % 2 === 0 || isName(part) ? part : '*')).join('')
  const isCut = rest.length === 2 * SEGMENTS_MAX - 1
  return `${head}${tail}${isCut ? '*' : ''}`.replace(/\*(?:[:/|]\*)+/g, '*')
}

const isName = (segment: string): boolean => segment === '' || NAME.test(segment)
