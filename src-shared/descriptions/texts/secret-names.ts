/** Tells by its name whether a variable, header or field has a secret. Drafts and runs use the same rule. */

/** The name ends with the word, or with one for its repetition. `password_hint` and `boarding_pass` have none. */
const PASSWORD =
  /(?:pass(?:wor[dt]|wd|phrase|code)|kennwort|(?<!re)senha|contrase[nñ]a|(?<!by|com|boarding[_-]?|season[_-]?)pass|pwd|(?:^|_)pw)(?:[\][_-]{0,2}(?:confirm(?:ation)?|again|repeat|retype|verif(?:y|ication)|old|current|new|first|second|plain|hash))?\d?$/i
const SECRET =
  /(?:token|salt|bypass|_auth|__key)$|secret|credential|(?:api|access|account|auth|private|signing|encryption|master|subscription|app|application|consumer|functions|license)[_-]?key|^(?:(?:x-|proxy-)?authorization|x-authentication|cookie)$/i
/** Any key in the environment, such as `STRIPE_KEY`. In a request, `projectKey` is only a name. */
const KEY_VARIABLE = /^[A-Z\d_]+(?<!PUBLIC|PUBLISHABLE|CACHE|ROUTING|PARTITION|SORT)_KEY$/
/** as in `user[password]`, `TOKEN_2` and `DB_PASSWORD_PROD` */
const SUFFIX = /(?:\]|_(?:\d+|prod|production|staging|dev|test))$/i

/** What comes before the credential in a header such as `Authorization`. */
export const AUTH_SCHEME = /^(?:Bearer|Basic|Token|JWT|Api-?Key|OAuth|Bot) +/i

export const isPasswordName = (name: string): boolean => PASSWORD.test(name.replace(SUFFIX, ''))

export function isSecretName(name: string): boolean {
  const stem = name.replace(SUFFIX, '')
  return isPasswordName(name) || SECRET.test(stem) || KEY_VARIABLE.test(stem)
}
