/** Tells by its name whether a variable, header or field has a secret. Drafts and runs use the same rule. */

const SECRET =
  /(?:pass(?:word|wd|phrase)?|pwd|_pw|token|salt|_auth|__key)$|secret|credential|(?:api|access|account|auth|private|signing|encryption|master|subscription)[_-]?key|^(?:authorization|cookie)$/i
/** Any key in the environment, such as `STRIPE_KEY`. In a request, `projectKey` is only a name. */
const KEY_VARIABLE = /^[A-Z\d_]+(?<!PUBLIC|PUBLISHABLE|CACHE|ROUTING|PARTITION|SORT)_KEY$/
/** as in `user[password]`, `TOKEN_2` and `DB_PASSWORD_PROD` */
const SUFFIX = /(?:\]|_(?:\d+|prod|production|staging|dev|test))$/i

export function isSecretName(name: string): boolean {
  const stem = name.replace(SUFFIX, '')
  return SECRET.test(stem) || KEY_VARIABLE.test(stem)
}
