/** Tells the values that are plainly no secret: amounts, switches, words, options, paths, and addresses without credentials. */

/** A scheme and a host, after an account that has no password, or a host with a dot; then a port. */
const ORIGIN =
  /^(?:[a-z][a-z\d+:]{0,30}:\/\/(?:[\w.-]{0,63}:@|@)?[\w.-]{0,253}|(?:[a-z\d-]{1,63}\.){1,9}[a-z]{2,12})(?::\d{1,5})?(?=\/|$)/
const PATH = /^(?:(?:~|\.{0,2})\/[\w./~-]*)?$/
/** as the token in the path of a webhook */
const RANDOM = /^(?:.{20,}|(?=.*\d).{12,})$/
/** A colon comes before a port or a tag, and an `@` before a domain. Otherwise they may belong to an account. */
const BETWEEN_WORDS = /[-_./*=+]|:(?=\d{1,5}(?!\w)|latest$)|@(?=[a-z-]{1,63}\.)/
/** as `production`, `INFO`, `keepAlive`, `30s` and `Xmx512m` */
const WORD = /^(?:[A-Z]{1,10}|[a-z]{0,14}(?:[A-Z][a-z]{2,14}){0,3})(?:\d{1,4}[a-z]?)?$/
const AMOUNT = /^(?:\d{1,12}(?:[A-Za-z]{1,3}|%)?|(?:\d{1,4}[a-z]{1,2}){2,3})$/

export const isPlainValue = (value: string): boolean => value.split(/[\s,;'"]|&&|\|\|/).every(isPlainWord)

function isPlainWord(text: string): boolean {
  const path = text.replace(ORIGIN, '')
  return PATH.test(path)
    ? !path.split(/[\W_]/).some((piece) => RANDOM.test(piece))
    : text.split(BETWEEN_WORDS).every((piece) => WORD.test(piece) || AMOUNT.test(piece))
}
